// The server and watcher of `cargo xtask dev`. The test stands in for the compiler, and edits files in its own folder.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { DevServer } from '../../../scripts/dev/server.mjs';
import { watchSources } from '../../../scripts/dev/watch.mjs';
import { ENGINE_FOLDER } from '../lessons/engine.js';
import { expect, lenientTest, press, status } from './fixtures.js';

const ENGINE = fileURLToPath(ENGINE_FOLDER);

const test = lenientTest.extend({
  dev: async ({ page }, use, testInfo) => {
    const sources = testInfo.outputPath();
    for (const folder of ['src', 'www']) await mkdir(join(sources, folder));
    const server = new DevServer(fileURLToPath(new URL('../../..', import.meta.url)));
    const url = await server.listen(0);
    const builds = [];
    const build = () => new Promise((pass, fail) => builds.push({ pass: () => pass(ENGINE), fail }));
    const stopWatching = await watchSources(sources, server, build);
    await page.goto(`${url}?protocol=swim&nodes=7`);
    await use({ builds, save: (path) => writeFile(join(sources, path), String(builds.length)) });
    await stopWatching();
    await server.close();
  },
});

test('the development server keeps the run across edits and compile errors', async ({ page, dev }) => {
  const errors = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  const notice = page.locator('#dev-notice');
  const expectReload = (act) => Promise.all([page.waitForEvent('load'), act()]);
  await expect(notice).toContainText('The first build');
  dev.builds[0].pass();
  await expect(status(page)).toContainText('of 7');
  await press(page, 'Kill');
  await expect(status(page)).toContainText('1 down');

  await dev.save('src/lib.rs');
  await expect(notice).toHaveText('Building the engine…');
  dev.builds[1].fail(new Error('expected `Vec<u8>`'));
  await expect(notice).toContainText(/previous engine is still running.*Vec<u8>/s);

  await expectReload(() => dev.save('www/app.js'));
  await expect(status(page)).toContainText('1 down');
  await expect(notice).toContainText('Vec<u8>');
  expect(dev.builds).toHaveLength(2);

  await dev.save('src/lib.rs');
  await expect(notice).toHaveText('Building the engine…');
  await expectReload(dev.builds[2].pass);
  await expect(status(page)).toContainText('1 down');
  await expect(notice).toBeHidden();
  expect(errors).toEqual([]);
});

test('a save during a build starts another build after it', async ({ page, dev }) => {
  await dev.save('src/lib.rs');
  await page.waitForTimeout(500);
  expect(dev.builds).toHaveLength(1);
  dev.builds[0].fail(new Error('half written'));
  await expect.poll(() => dev.builds.length).toBe(2);
});
