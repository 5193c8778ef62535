import { defineConfig } from '@playwright/test';
import { existsSync } from 'node:fs';
import { SITE } from './tests/page/browser/build-site.js';
import { EXHAUSTIVE } from './tests/page/sampling.js';

// No browser here calls home, and none needs a GPU: software drawing is the same everywhere.
const QUIET = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--force-color-profile=srgb',
];

// What `cargo xtask test` found, else the machine's, else the one that Playwright installed.
const CHROMIUM = process.env.CHROMIUM || ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium', '/usr/bin/google-chrome'].find(existsSync);

const OUTSIDE_SAMPLE = EXHAUSTIVE ? [] : [/@exhaustive/];

export default defineConfig({
  testDir: 'tests/page/browser',
  grepInvert: OUTSIDE_SAMPLE,
  globalSetup: './tests/page/browser/build-site.js',
  // `cargo xtask test` sets the variable.
  forbidOnly: Boolean(process.env.TEST_EXCEPTIONS_FILE),
  // Most of a test is waiting for a run that goes by the clock, so two share the cores well; more would stall each other.
  workers: 2,
  // Tests wait for states, so these limits only end a test that has failed, on however slow a machine.
  timeout: 300_000,
  expect: { timeout: 60_000 },
  reporter: [['list'], ['./tests/page/browser/exceptions-reporter.js']],
  use: {
    actionTimeout: 60_000,
    viewport: { width: 1280, height: 720 },
    deviceScaleFactor: 1,
    screenshot: 'only-on-failure',
    launchOptions: { executablePath: CHROMIUM, args: QUIET },
  },
  projects: [
    // What differs from a double click (loading, workers, addresses, files) again on the built page: tests tagged @disk.
    // It comes first because it plays the whole course, which would otherwise end the run with one worker idle.
    { name: 'disk', grep: /@disk/, use: { baseURL: new URL('.', import.meta.url).href } },
    // Most tests: the current sources over HTTP, bundled as the tests start, so that an edit needs no other build.
    {
      name: 'page',
      grepInvert: [/@modules|@disk-only/, ...OUTSIDE_SAMPLE],
      use: { baseURL: `http://127.0.0.1:${process.env.PAGE_PORT}/${SITE}/` },
    },
    { name: 'modules', grep: /@modules/, use: { fullFrameRate: true, baseURL: `http://127.0.0.1:${process.env.PAGE_PORT}/` } },
  ],
  // The server takes a free port and says which, so that two clones can be tested at once.
  webServer: { command: 'node scripts/serve.mjs 0', wait: { stdout: /127\.0\.0\.1:(?<page_port>\d+)/ } },
});
