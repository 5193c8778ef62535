// A held key acts once. Only single-stepping and sliders repeat.
import words from '../../../www/words/en.js';
import { dropFile, expect, openRun, status, test } from './fixtures.js';

/** Sends one keydown and eight repeats, then gives any extra action time to show. */
async function hold(page, key) {
  for (let count = 0; count < 9; count += 1) {
    await page.keyboard.down(key);
    await page.waitForTimeout(30);
  }
  await page.keyboard.up(key);
  await page.waitForTimeout(500);
}

test('a held shortcut or button kills one node', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 8');
  await hold(page, 'k');
  await expect(status(page)).toContainText(words.status.down(1));
  await page.getByRole('button', { name: 'Kill', exact: true }).focus();
  await hold(page, 'Enter');
  await expect(status(page)).toContainText(words.status.down(2));
  await hold(page, 'k');
  await expect(status(page)).toContainText(words.status.down(3));
});

test('a held arrow key keeps stepping', async ({ page }) => {
  await openRun(page, 'nodes 4\nat 10ms kill 1\nat 20ms kill 2\nat 30ms kill 3');
  await expect(status(page)).toContainText(words.status.down(3));
  await expect(async () => {
    await page.keyboard.down('ArrowLeft');
    expect(await status(page).textContent()).toContain(words.status.down(0));
  }).toPass({ intervals: [50], timeout: 60_000 });
});

test('a held key of a remote moves a lesson by one step @exhaustive', async ({ page }) => {
  await page.goto('index.html');
  await expect(status(page)).toContainText('of 4');
  await dropFile(page, 'talk.md', [...'ABCDEFGH'].map((title) => `# ${title}\n`).join('\n---\n\n'));
  await expect(page.locator('#sentence')).toHaveText('B');
  const step = async () => Number((await page.locator('.lesson').getAttribute('data-step')).split('/').at(-1));
  for (const [index, key] of ['PageDown', 'ArrowRight', 'ArrowDown', ' '].entries()) {
    await hold(page, key);
    await expect.poll(step).toBe(index + 2);
  }
});
