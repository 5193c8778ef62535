import words from '../../../www/words/en.js';
import { speedUpClock } from './clock.js';
import { expect, expectAccessible, expectCaption, openRun, press, status, test } from './fixtures.js';
import { ANY, patternOf } from './text.js';

async function ask(page) {
  await page.keyboard.press('/');
  await page.getByRole('dialog').getByText(words.card.why).click();
}

test('a belief is explained, and dropping its message leaves the node stale @exhaustive', async ({ page }) => {
  await openRun(page, 'protocol mail\nnodes 3\nset latency 1s\nat 0s inject 2 pizza\nat 0s inject 3');
  await expect(status(page)).toContainText(words.status.know(3, 3));
  await ask(page);
  const headline = page.getByRole('heading', { level: 1 });
  await page.getByRole('combobox', { name: 'Belief' }).selectOption(words.why.claims.has('“pizza”'));
  await expect(headline).toHaveText(words.why.questions.has(1, '“pizza”'));
  await expectAccessible(page);

  await page.getByRole('button', { name: /^2 → 1 .*delivered/ }).press('Enter');
  await press(page, words.card.message.rewindAndDrop);
  await expectCaption(page, patternOf(words.why.dropped(ANY, 2, 1)));
  await press(page, 'Play');
  await ask(page);
  await page.getByRole('combobox', { name: 'Belief' }).selectOption(words.why.claims.lacks('“pizza”'));
  await expect(page.locator('[data-delivery=dropped]')).toHaveCount(1);
  await page.getByRole('combobox', { name: 'Belief' }).press('Escape');
  await expect(page.locator('#stage')).toBeVisible();
});

test('larger text still shows the whole chain', async ({ page }) => {
  await speedUpClock(page);
  await openRun(page, 'protocol swim\nnodes 6\nat 0s kill 3', '?text=1.5');
  await expect(status(page)).toContainText(words.status.found(1, 1));
  await press(page, 'Pause');
  await ask(page);
  await expect(page.locator('[data-view=sequence] [data-message]').first()).toBeAttached();
  await expect(page.locator('[data-view=sequence]')).not.toHaveClass(/scrolls/);
});

test('the question replaces an earlier message at once', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6');
  await page.keyboard.press('Control+Shift+z');
  await expectCaption(page, words.replay.idle.redo);
  await ask(page);
  await expect(page.locator('[data-view=sequence] svg')).toBeAttached();
  expect(await page.getByRole('heading', { level: 1 }).textContent()).toMatch(/^Why does/);
});
