# Checks the course, and publishes it on GitHub Pages.
# Before the first push, set the source under Settings > Pages to "GitHub Actions".
name: Publish

on:
  push:
    branches: [main, master]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages

jobs:
  build:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # The package isn't on the npm registry, so the repository has a copy.
      - name: Install Orrery
        run: |
          set -- ./.github/orrery-playground-*.tgz
          if [ "$#" != 1 ] || [ ! -f "$1" ]; then
            echo "::error::Put exactly one orrery-playground-VERSION.tgz, from an Orrery release, in .github/"
            exit 1
          fi
          npm install --global "$1"
      - run: orrery-playground lesson check scenes
        if: hashFiles('scenes/**') != ''
      - run: orrery-playground course check . --verdicts
      - run: orrery-playground course build . --out site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

  deploy:
    needs: build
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
