# Publishes the one-file page: what a visitor gets is what a teacher can carry on a stick.
name: pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

concurrency:
  group: pages

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  publish:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 30
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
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
      - uses: actions/configure-pages@v6
        id: pages
      # A link to the page shows a picture wherever it is pasted; that needs the whole address.
      - run: cargo xtask build
        env:
          SITE: ${{ steps.pages.outputs.base_url }}
      - run: install -D www/dist/gossip-workshop.html site/index.html && cp docs/page.png site/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deployment
        uses: actions/deploy-pages@v5
