import { rm, writeFile } from 'node:fs/promises';
import { expect, test } from '@playwright/test';
import { CHANGED_LABEL, withChangedEngine } from './changed-engine.js';
import { press, status } from './fixtures.js';

const PAGE = new URL('../../www/dist/gossip-workshop.html?instead=engine', import.meta.url).href;
const note = (page) => page.getByRole('complementary', { name: 'Engine in use' });

async function choose(page, folder) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, 'Load pkg folder')]);
  await chooser.setFiles(folder);
}

test('a page opened from disk runs the engine in a chosen folder, and can go back', ({ page }) =>
  withChangedEngine(async (folder) => {
    await page.goto(PAGE);
    await choose(page, folder);
    await expect(note(page)).toContainText('Running your engine');
    await expect(status(page)).toContainText('4 of 4');
    await page.keyboard.press('s');
    await expect(page.locator('#side')).toContainText(CHANGED_LABEL);
    await press(page, 'Use the prebuilt engine');
    await expect(page.locator('#side')).toContainText('Redis Cluster');
  }));

test('a folder without a working engine is refused, and the page keeps running', ({ page }) =>
  withChangedEngine(async (folder, [, wasm]) => {
    await page.goto(PAGE);
    await writeFile(wasm, 'not wasm');
    await choose(page, folder);
    await expect(note(page)).toContainText('Could not load the engine');
    await rm(wasm);
    await choose(page, folder);
    await expect(note(page)).toContainText('needs the _bg.wasm');
    await press(page, 'Kill');
    await expect(status(page)).toContainText('1 down');
  }));
