// Opens files in Firefox from disk, under the rules that an ordinary Firefox has: `FIREFOX=... node firefox.mjs FILE...`
// Firefox's rules for local files differ from Chromium's, and Playwright drives only a patched Firefox.
import assert from 'node:assert/strict';
import { pathToFileURL } from 'node:url';
import { launch } from 'puppeteer-core';
import { CHANGED_LABEL, withChangedEngine } from './changed-engine.js';
import { playLongDeck, SLIDE_TOOLS, writeLongDeck } from './slide-deck.js';
import { everyNth } from '../sampling.js';

const TIMEOUT_MS = 120_000;
// Puppeteer relaxes the rule that this test is about.
const STRICT = { 'security.fileuri.strict_origin_policy': true };
// NS_BINDING_ABORTED: index.html may start loading its font before it moves on to the built page.
const CANCELED_FONT = /^downloadable font: download failed .* status=2152398850 /;

const browser = await launch({
  browser: 'firefox',
  executablePath: process.env.FIREFOX,
  extraPrefsFirefox: STRICT,
  timeout: TIMEOUT_MS,
});
try {
  for (const file of process.argv.slice(2)) await opens(file);
  await withChangedEngine((_, files) => loadsEngine(process.argv.at(-1), files));
  for (const tool of everyNth(2, Object.keys(SLIDE_TOOLS))) await playsDeck(tool);
} finally {
  await browser.close();
}

/** @param {string} file */
async function opens(file) {
  const page = await browser.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  const errors = [];
  page.on('pageerror', ({ message }) => CANCELED_FONT.test(message) || errors.push(message));
  await page.goto(pathToFileURL(file).href);
  await page.waitForFunction(() => /\d/.test(document.querySelector('#status')?.textContent))
    .catch(() => errors.push('the status line never stated a run'));
  const sentence = await page.$eval('#status', (status) => status.textContent.trim());
  console.log(`${file}: ${sentence}`);
  if (errors.length > 0) throw new Error(`${file}: ${errors.join('; ')}`);
  await page.close();
}

/** @param {string} file  The one-file page. @param {string[]} files  Of a changed engine. */
async function loadsEngine(file, files) {
  const page = await browser.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.goto(`${pathToFileURL(file).href}?instead=engine`);
  // The page rewrites its address as it starts, which must not count as the reload below.
  await page.waitForSelector('.handle');
  const picker = await page.$('#engine-folder');
  // The driver passes the folder's files one by one.
  await picker.evaluate((input) => void Object.assign(input, { webkitdirectory: false, multiple: true }));
  await Promise.all([page.waitForNavigation(), picker.uploadFile(...files)]);
  await page.waitForSelector('.handle');
  await page.keyboard.press('s');
  await page.waitForFunction((label) => document.getElementById('side').textContent.includes(label), {}, CHANGED_LABEL);
  console.log(`${file}: runs the engine from a chosen pkg/`);
}

/** @param {keyof SLIDE_TOOLS} tool */
async function playsDeck(tool) {
  const page = await browser.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  const errors = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.goto(await writeLongDeck(tool, 'target/decks/firefox'));
  await playLongDeck(tool, {
    press: (key) => page.keyboard.press(key),
    inDeck: (script, argument) => page.evaluate(script, argument),
    inFrame: async (index, script) => (await (await page.$$('iframe'))[index].contentFrame()).evaluate(script),
  });
  assert.deepEqual(errors, []);
  console.log(`${tool}: the cluster plays on slides 2, 9 and 20`);
  await page.close();
}
