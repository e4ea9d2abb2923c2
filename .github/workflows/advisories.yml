# Checks the Rust dependencies against the RustSec advisories. An advisory can appear without a commit,
# so this also runs every week, and it doesn't hold up the tests or the page.
name: Advisories

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/setup
      - name: Install the pinned cargo-deny, and check licenses, bans and sources
        run: cargo xtask test --only deny
      - name: Check advisories
        run: PATH="$PWD/target/tools/bin:$PWD/target/tools/conda/bin:$PATH" cargo deny check advisories
