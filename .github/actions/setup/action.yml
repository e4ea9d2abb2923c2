name: Set up
description: Installs Rust and Node.js, and prepares the tools for the page.

inputs:
  page:
    description: Whether the job builds the page, which needs an x64 Ubuntu runner.
    default: "true"
  conda:
    description: Whether xtask may install tools from conda-forge, which no lock file covers.
    default: "true"

runs:
  using: composite
  steps:
    - name: Install the toolchain in rust-toolchain.toml
      shell: bash
      run: rustup toolchain install --no-self-update
    # The native binary needs Node.js too, to bundle the files for Node.js programs.
    - uses: actions/setup-node@v6
      with:
        node-version: 26
        cache: npm
        cache-dependency-path: |
          package-lock.json
          web/nodejs/package-lock.json
    - if: inputs.page == 'true'
      uses: actions/cache@v5
      with:
        path: |
          ~/.cargo/registry
          target/tools
        key: ${{ github.job }}-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'crates/dev/xtask/src/tools.rs') }}
        restore-keys: ${{ github.job }}-${{ runner.os }}-
    # Without it, xtask skips actionlint, compiles Trunk and cargo-deny, and uses a slower wasm-opt of another version.
    - name: Install micromamba
      if: inputs.page == 'true' && inputs.conda == 'true'
      shell: bash
      run: |
        "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/micromamba" --override-channels --channel conda-forge micromamba
        echo "$RUNNER_TEMP/micromamba/bin" >> "$GITHUB_PATH"
