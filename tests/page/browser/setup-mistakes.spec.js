// A server or a build that the page cannot use leads to the prebuilt page, with a note that names the cause.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import words from '../../../www/words/en.js';
import { withChangedEngine } from './changed-engine.js';
import { expect, press, status, lenientTest as test } from './fixtures.js';

const say = words.localEngine;
const note = (page) => page.getByRole('complementary', { name: say.title });

test('a server that sends JavaScript as text/plain is named', async ({ page }) => {
  await page.route('**/*.js', async (route) => {
    await route.fulfill({ response: await route.fetch(), contentType: 'text/plain; charset=utf-8' });
  });
  await page.goto('index.html');
  await expect(note(page)).toContainText(say.wrongContentType('text/plain'));
  await expect(status(page)).toContainText(words.status.up(4, 4));
});

test('a served build for the web target is named', async ({ page }) => {
  await page.route('**/pkg/*_bg.js', (route) => route.fulfill({ status: 404 }));
  await page.goto('index.html');
  await expect(note(page)).toContainText(say.wrongTarget);
  await expect(status(page)).toContainText(words.status.up(4, 4));
  await press(page, 'Kill');
  await expect(status(page)).toContainText(words.status.down(1));
  await expect(note(page), 'an error outlasts the first action').toBeVisible();
});

test('a chosen build for the web target is refused, even beside the bindings of an earlier build', ({ page }) =>
  withChangedEngine(async (folder) => {
    await writeFile(join(folder, 'changed.js'), 'export { initSync, __wbg_init as default };');
    await page.goto('www/dist/gossip-workshop.html?instead=engine');
    await page.locator('#engine-folder').setInputFiles(folder);
    await expect(page.getByRole('alert')).toContainText(say.wrongTarget);
  }));

test('a chosen build from an earlier release is refused, and the page keeps running', ({ page }) =>
  withChangedEngine(async (folder, [glue]) => {
    const bindings = await readFile(glue, 'utf8');
    await writeFile(glue, bindings.replace('export function version(', 'function missing('));
    await page.goto('www/dist/gossip-workshop.html?instead=engine');
    await page.locator('#engine-folder').setInputFiles(folder);
    await expect(page.getByRole('alert')).toContainText(say.outdated);
    await expect(status(page)).toContainText(words.status.up(4, 4));
  }));
