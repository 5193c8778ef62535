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
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
      # The tools are the slow part of a cold run; the lock names their versions.
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cargo/gossip-workshop-tools
            ~/.cargo/registry
          key: cargo-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'xtask/src/tools.rs') }}
      - run: .ci/run
