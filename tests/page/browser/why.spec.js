import words from '../../../www/words/en.js';
import { expect, expectAccessible, expectCaption, openRun, press, status, test } from './fixtures.js';
import { ANY, patternOf } from './text.js';

async function ask(page) {
  await page.keyboard.press('/');
  await page.getByRole('dialog').getByText(words.card.why).click();
}

test('a belief is explained, and dropping its message leaves the node stale', async ({ page }) => {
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
