name: Set up
description: Installs Node.js, and restores downloaded crates and compiled tools.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: 20.20.2
        cache: npm
    - uses: actions/cache@v5
      with:
        path: |
          ~/.cargo/registry
          target/tools
        key: ${{ github.job }}-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'crates/dev/xtask/src/tools.rs') }}
        restore-keys: ${{ github.job }}-${{ runner.os }}-
