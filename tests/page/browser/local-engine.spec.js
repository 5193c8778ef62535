import { rm, writeFile } from 'node:fs/promises';
import words from '../../../www/words/en.js';
import { CHANGED_LABEL, withChangedEngine } from './changed-engine.js';
import { expect, press, status, lenientTest as test } from './fixtures.js';
import { ANY, patternOf } from './text.js';

const PAGE = new URL('../../../www/dist/gossip-workshop.html?instead=engine', import.meta.url).href;
const note = (page) => page.getByRole('complementary', { name: words.localEngine.title });

async function choose(page, folder) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, words.localEngine.load)]);
  await chooser.setFiles(folder);
}

test('a page opened from disk runs the engine in a chosen folder, and can go back', ({ page }) =>
  withChangedEngine(async (folder) => {
    await page.goto(PAGE);
    await choose(page, folder);
    await expect(note(page)).toContainText(patternOf(words.localEngine.running(ANY)));
    await expect(status(page)).toContainText('4 of 4');
    await page.keyboard.press('s');
    await expect(page.locator('#side')).toContainText(CHANGED_LABEL);
    await press(page, words.localEngine.useBuiltIn);
    await expect(page.locator('#side')).toContainText('Redis Cluster');
  }));

test('a folder without a working engine is refused, and the page keeps running', ({ page }) =>
  withChangedEngine(async (folder, [, wasm]) => {
    await page.goto(PAGE);
    await writeFile(wasm, 'not wasm');
    await choose(page, folder);
    await expect(note(page)).toContainText(patternOf(words.localEngine.failed(ANY)));
    await rm(wasm);
    await choose(page, folder);
    await expect(note(page)).toContainText(words.localEngine.missing);
    await press(page, 'Kill');
    await expect(status(page)).toContainText(words.status.down(1));
  }));
