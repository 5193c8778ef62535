name: ci

on:
  # pages.yml calls this for every push to main.
  workflow_call:
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install 1.95 --profile minimal && rustup default 1.95
      - uses: actions/setup-node@v7
        with:
          node-version: 20
          cache: npm
      # The tools are the slow part of a cold run; the lock names their versions.
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/gossip-workshop-tools
            ~/.cargo/registry
          key: cargo-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'xtask/src/tools.rs') }}
      - run: .ci/run
        env:
          # A missing browser fails its step instead of skipping it.
          REQUIRE_BROWSERS: 1

  semver:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          # The baseline is an earlier commit.
          fetch-depth: 0
      - run: rustup toolchain install 1.95 --profile minimal && rustup default 1.95
      - uses: actions/cache@v6
        with:
          path: ~/.cargo/gossip-workshop-tools
          key: semver-${{ runner.os }}-${{ hashFiles('xtask/src/tools.rs') }}
      - run: cargo xtask semver

  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    # A failure here fails a pull request, but does not keep pages.yml from publishing.
    continue-on-error: ${{ github.event_name != 'pull_request' }}
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install 1.95 --profile minimal && rustup default 1.95
      - uses: actions/setup-node@v7
        with:
          node-version: 20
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
