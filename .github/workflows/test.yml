# Runs the tests, and on main publishes the page that passed them. In the repository's settings, set
# Pages > Source to GitHub Actions.
name: Test

on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# One run per branch at a time, so that an older commit can't deploy after a newer one.
concurrency:
  group: test-${{ github.ref }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    env:
      # The runner's `chromium` is a development snapshot, and has no AppArmor profile for its sandbox.
      CHROME: /usr/bin/google-chrome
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
      - if: github.ref == 'refs/heads/main'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    if: github.ref == 'refs/heads/main'
    needs: test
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
