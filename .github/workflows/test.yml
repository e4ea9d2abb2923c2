# Publishes the page of main once it has passed a short browser test, and runs every test beside that.
# In the repository's settings, set Pages > Source to GitHub Actions.
name: Test

on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# A newer commit replaces the run, so that it neither waits for the long tests nor is overtaken by an older page.
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

env:
  # The runner's `chromium` is a development snapshot, and has no AppArmor profile for its sandbox.
  CHROME: /usr/bin/google-chrome

jobs:
  page:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
      pages: read
    steps:
      # This fails at once if Pages isn't set up.
      - id: pages
        uses: actions/configure-pages@v6
      - uses: actions/checkout@v6
      # Every build tool comes from Cargo.lock or a package-lock.json, so an untouched fork keeps building.
      - uses: ./.github/actions/setup
        with:
          conda: false
      - name: Install the fonts that the layout tests expect
        run: sudo apt-get update && sudo apt-get install --yes fonts-dejavu-core fonts-liberation
      - run: cargo xtask build
        env:
          ORRERY_SITE: ${{ steps.pages.outputs.base_url }}
      - name: Test each main use of that page
        run: cargo xtask test --skip native,build
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: page
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/setup
      - name: Install the kubectl of the simulated release
        run: |
          curl --fail --silent --show-error --location --create-dirs \
            --output target/tools/bin/kubectl https://dl.k8s.io/release/v1.36.0/bin/linux/amd64/kubectl
          chmod +x target/tools/bin/kubectl
      - name: Install WebKit, and the fonts that the layout tests expect
        run: sudo apt-get update && sudo apt-get install --yes webkit2gtk-driver xvfb fonts-dejavu-core fonts-liberation
      - run: cargo xtask test --full
