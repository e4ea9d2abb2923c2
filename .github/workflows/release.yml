# Turns a version tag into a draft release with the single HTML file, the npm package and the native
# binaries. A maintainer publishes the draft, after which an immutable release accepts no more files.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, flags: --web }
          - { os: ubuntu-24.04, flags: --musl }
          - { os: ubuntu-24.04-arm, flags: --musl }
          - { os: macos-15, flags: "" }
          - { os: macos-15-intel, flags: "" }
          - { os: windows-2025, flags: "" }
    runs-on: ${{ matrix.os }}
    defaults:
      run:
        shell: bash
    steps:
      # The version is a hash of the sources, so every platform needs the same line endings.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v6
      - uses: ./.github/actions/setup
        with:
          page: ${{ matrix.flags == '--web' }}
      - name: Install musl
        if: matrix.flags == '--musl'
        run: |
          sudo apt-get update
          sudo apt-get install --yes musl-tools
          rustup target add "$(uname -m)-unknown-linux-musl"
      - run: cargo xtask release target/assets ${{ matrix.flags }}
      - name: Check that the archived binary runs
        if: matrix.flags != '--web'
        working-directory: target
        run: |
          tar -xzf assets/*.tar.gz
          ./orrery lesson check ../content/lessons/self-heal.yaml
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.os }}${{ matrix.flags }}
          path: target/assets
          if-no-files-found: error

  draft:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: assets
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" assets/* --draft --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
