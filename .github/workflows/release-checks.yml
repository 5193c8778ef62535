# Runs the checks that are too slow for every push. Publishes nothing.
name: release checks

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install 1.100 --profile minimal && rustup default 1.100
      - uses: actions/setup-python@v6
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # The tools are the slow part of a cold run; the lock names their versions.
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/gossip-workshop-tools
            ~/.cargo/registry
          key: release-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'xtask/src/tools.rs') }}
      # The committed page is renewed only for a release.
      - run: cargo xtask release --skip page
        env:
          # A missing browser fails its step instead of skipping it.
          REQUIRE_BROWSERS: 1
