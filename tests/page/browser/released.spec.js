// The files, links and browser storage of release 612d7fbc.
import { readdirSync, readFileSync } from 'node:fs';
import { unpack } from '../../../www/session/link.js';
import words from '../../../www/words/en.js';
import { dropFile, expect, expectCaption, status, test } from './fixtures.js';
import { sample } from './sampling.js';

const FOLDER = new URL('../../fixtures/released/612d7fb/', import.meta.url);
const released = (name) => readFileSync(new URL(name, FOLDER), 'utf8');
const RUNS = readdirSync(FOLDER).filter((name) => name.endsWith('.gossip'));
const LINKS = released('links.txt').trim().split('\n');
/** The corrections that change a run, by protocol. */
const CORRECTIONS = { consul: 'every join address', riak: 'a coordinator that responds' };

async function openOtherRun(page) {
  await page.goto('index.html?nodes=7');
  await expect(status(page)).toContainText('of 7 ');
}

async function expectReplay(page, scenario) {
  const correction = CORRECTIONS[/^protocol (\w+)/m.exec(scenario)[1]];
  if (correction) await expect(page.getByRole('alert')).toContainText(correction);
  else await expectCaption(page, words.share.same);
}

test('the files of release 612d7fbc replay, or name their correction @sampled', async ({ page }) => {
  for (const name of sample(6, RUNS, 1)) {
    await openOtherRun(page);
    await dropFile(page, name, released(name));
    await expectReplay(page, released(name));
  }
});

test('the links of release 612d7fbc replay, or name their correction @sampled', async ({ page }) => {
  for (const link of sample(
    6,
    LINKS.filter((hash) => hash.startsWith('#run=')),
  )) {
    await page.goto('about:blank');
    await page.goto(`index.html${link}`);
    await expectReplay(page, await unpack(link));
  }
});

test('a lesson link of release 612d7fbc opens', async ({ page }) => {
  await page.goto(`index.html${LINKS.at(-1)}`);
  await expect(page.locator('body')).toContainText('Node 3 crashes');
});

test('the lesson, draft and preferences that release 612d7fbc stored are kept', async ({ page }) => {
  const stored = JSON.parse(released('localStorage.json'));
  await page.addInitScript((items) => Object.assign(localStorage, items), stored);
  await openOtherRun(page);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.keyboard.press('m');
  await page.locator('.my-lessons').getByText('Tea in Serf').first().click();
  await expect(page.locator('body')).toContainText('Node 3 crashes');
  await page.goto('index.html#write');
  await expect(page.getByRole('textbox', { name: words.program.editor })).toHaveValue(stored['program:anti-entropy']);
});
