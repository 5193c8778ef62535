// The page loads its lessons, tools and languages when they are first needed, and loses nothing meanwhile.
import { readFileSync } from 'node:fs';
import de from '../../../www/words/de.js';
import words from '../../../www/words/en.js';
import { dropFile, expect, press, status, test } from './fixtures.js';

const BUILT_PAGE = 'www/dist/gossip-workshop.html';
const LESSON = readFileSync(new URL('../../fixtures/released/2bcfa64/lesson-from-run.md', import.meta.url), 'utf8');
const LOAD_FAILURE = words.notice.notLoaded('').split('(')[0];

/** Counts the characters of the scripts that the one-file page runs, and lets a test hold back its unpacking. */
function watchChunks() {
  window.codeLength = 0;
  const { append } = Element.prototype;
  Element.prototype.append = function (...nodes) {
    if (nodes[0]?.tagName === 'SCRIPT') window.codeLength += nodes[0].textContent.length;
    append.apply(this, nodes);
  };
  const { text } = Response.prototype;
  Response.prototype.text = async function () {
    await window.held?.promise;
    return text.call(this);
  };
}

const hold = (page) =>
  page.evaluate(() => {
    window.held = Promise.withResolvers();
  });
const release = (page) => page.evaluate(() => window.held.resolve());

async function openBuiltPage(page) {
  await page.addInitScript(watchChunks);
  await page.goto(BUILT_PAGE);
  await expect(status(page)).toContainText('of 4 ');
}

test('the opening has all of its buttons, and runs under a third of the code @disk-only', async ({ page }) => {
  await openBuiltPage(page);
  await expect(page.locator('#top [data-action=lessons]')).toBeVisible();
  await expect(page.locator('#top [data-action=share]')).toBeVisible();
  await page.keyboard.press('i');
  await expect(status(page)).toContainText('know');
  const [used, all] = await page.evaluate(async () => {
    const unpack = ({ content }) => {
      const bytes = Uint8Array.from(atob(content.textContent), (character) => character.charCodeAt(0));
      return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).text();
    };
    const chunks = await Promise.all([...document.querySelectorAll('[id^=packed-][id$=".js"]')].map(unpack));
    return [window.codeLength, chunks.join('').length];
  });
  expect(used).toBeGreaterThan(0);
  expect(used).toBeLessThan(all / 3);
});

test('keys and a dropped file take effect, in order, once their code has loaded @disk-only', async ({ page }) => {
  await openBuiltPage(page);
  await hold(page);
  for (const key of ['s', 's', 's', 'm']) await page.keyboard.press(key);
  await expect(page.locator('#course')).toHaveCount(0);
  await release(page);
  await expect(page.locator('#course')).toBeVisible();
  await expect(page.locator('#top > [data-action=workbench]')).toHaveAttribute('aria-pressed', 'true');

  await page.reload();
  await expect(page.locator('#timeline')).toBeVisible();
  await hold(page);
  await dropFile(page, 'lesson.md', LESSON);
  await release(page);
  await expect(page.locator('.lesson[data-step$="/1"]')).toBeVisible();
});

test('a lesson’s link does not open after the user has gone back from it @disk-only', async ({ page }) => {
  await openBuiltPage(page);
  await hold(page);
  await page.goto(`${BUILT_PAGE}#lesson=four-nodes&step=1`);
  await page.goBack();
  await release(page);
  await page.keyboard.press('m');
  await expect(page.locator('#course')).toBeVisible();
  await expect(page.locator('.lesson')).toBeHidden();
  expect(new URL(page.url()).hash).toBe('');
});

test('a later choice wins over one that waits for its code @disk-only', async ({ page }) => {
  await openBuiltPage(page);
  await hold(page);
  await page.goto(`${BUILT_PAGE}#cluster=consul`);
  await page.goBack();
  for (const language of [de, words]) {
    await press(page, words.top.more);
    await page.getByRole('button', { name: language.name }).click();
  }
  await dropFile(page, 'lesson.md', LESSON);
  await dropFile(page, 'run.txt', 'gossip 4\nnodes 50\nseed 9\n');
  await release(page);
  await expect(status(page)).toContainText('of 50 ');
  await expect(page.getByText(words.lesson.strayed)).toBeVisible();
  await expect(page.locator('dialog[open]')).toHaveCount(0);
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
});

test('what cannot be loaded is reported, and the run goes on @modules', async ({ context }) => {
  // The fixture's page would fail the test for the failed requests.
  const page = await context.newPage();
  await page.goto('index.html');
  await expect(status(page)).toContainText('of 4 ');
  await page.route('**/www/**', (route) => route.abort());
  const attempts = [
    () => page.keyboard.press('m'),
    () => page.keyboard.press('s'),
    () => page.keyboard.press('q'),
    () => press(page, words.top.more).then(() => press(page, de.name)),
    () => dropFile(page, 'node.py', 'def start():\n  pass\n'),
    () => page.goto('index.html#cluster=consul'),
  ];
  for (const attempt of attempts) {
    await attempt();
    await expect(page.getByRole('alert')).toContainText(LOAD_FAILURE);
    await page.getByRole('alert').getByRole('button', { name: words.notice.close }).click();
    await expect(page.getByRole('alert')).toBeHidden();
  }
  await page.keyboard.press('i');
  await expect(status(page)).toContainText('know');
});

test('a worker that fails before the page has loaded is reported @modules', async ({ context }) => {
  const page = await context.newPage();
  await context.route('**/www/worker.js', (route) => route.abort());
  await page.goto('index.html');
  await expect(page.getByRole('alert')).toContainText(/could not start.*Reload the page/);
});

test('a module that is lost at startup suggests a reload @modules', async ({ context }) => {
  const page = await context.newPage();
  await page.route('**/www/app.js', (route) => route.abort());
  await page.goto('index.html');
  await expect(page.getByRole('alert')).toContainText('Reload the page');
});
