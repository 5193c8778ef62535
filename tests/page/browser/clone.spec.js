// A clone opens from a double click: before anything was built, after no more than `wasm-pack build`, and whatever an older version left.
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import words from '../../../www/words/en.js';
import { expect, lenientTest as test, linkTo, press, status } from './fixtures.js';

const root = fileURLToPath(new URL('../../..', import.meta.url));
let clone;

test.beforeAll(async () => {
  clone = await mkdtemp(join(tmpdir(), 'gossip-clone-'));
  const filter = (source) => source !== join(root, 'www/dist');
  for (const path of ['index.html', 'gossip-workshop.html', 'built.js', 'www']) {
    await cp(join(root, path), join(clone, path), { recursive: true, filter });
  }
});
test.afterAll(() => rm(clone, { recursive: true }));

/** As wasm-pack leaves it. */
async function packed() {
  await cp(join(root, 'pkg'), join(clone, 'pkg'), { recursive: true });
  await writeFile(join(clone, 'pkg/.gitignore'), '*');
}

/** As the page's own build leaves it. @param {string | Buffer} text @param {number} at */
async function built(text, at) {
  await mkdir(join(clone, 'www/dist'), { recursive: true });
  await writeFile(join(clone, 'www/dist/gossip-workshop.html'), text);
  await writeFile(join(clone, 'www/dist/built.js'), `self.builtAt = ${at}`);
}

for (const [when, prepare, hasLocalBuild] of [
  ['before any build', async () => {}, false],
  ['after plain wasm-pack build', packed, true],
  ['after an engine that is newer than the page', async () => {
    await packed();
    await built(await readFile(join(root, 'www/dist/gossip-workshop.html')), 9e9);
  }, true],
  ['over a page of an older version', async () => {
    await writeFile(join(clone, 'pkg/.gitignore'), '// bundled');
    await built('an older page', 1);
  }, false],
  ['over what says of no page when it was built', async () => {
    await rm(join(clone, 'www/dist/built.js'));
    await writeFile(join(clone, 'www/dist/app.js'), 'document.getElementById("status").textContent = "an older page"');
  }, false],
]) {
  test(`a clone opens ${when}, ${hasLocalBuild ? 'and offers to load the build' : 'without a note'}`, async ({ page }) => {
    await prepare();
    const errors = [];
    page.on('pageerror', (error) => errors.push(String(error)));
    await page.goto(`${pathToFileURL(clone)}/${linkTo('gossip 2\nnodes 9\n', '?theme=dark')}`);
    const note = page.getByRole('complementary', { name: words.localEngine.title });
    await expect(status(page)).toContainText(words.status.up(9, 9));
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    expect(page.url()).not.toContain('instead');
    if (hasLocalBuild) {
      await expect(note).toContainText(words.actions.loadEngine[0]);
      await press(page, 'Dismiss');
    }
    await expect(note).toBeHidden();
    expect(errors).toEqual([]);
  });
}

test('index.html without its neighbors, as inside a ZIP file, says to extract the folder', async ({ page }) => {
  const alone = join(clone, 'zip/index.html');
  await cp(join(root, 'index.html'), alone);
  await page.goto(pathToFileURL(alone).href);
  await expect(page.getByText('extract the whole folder')).toBeVisible();
});
