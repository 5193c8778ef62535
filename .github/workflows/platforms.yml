# Tests macOS and Windows. This is not part of ci.yml, so that pages.yml never waits for it.
name: platforms

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install 1.100 --profile minimal && rustup default 1.100
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/gossip-workshop-tools
            ~/.cargo/registry
          key: cargo-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'xtask/src/tools.rs') }}
      - run: cargo xtask demo
      # Before the build, so that the tests unpack the committed engine, as they do in a fresh clone.
      - run: cargo xtask test
      - run: cargo xtask build
      # In a shallow checkout, everything counts as changed.
      - name: Check the golden digests, and that the page opens
        run: cargo xtask test quick
      - name: Run real nodes
        if: ${{ !cancelled() }}
        run: cargo xtask test real
