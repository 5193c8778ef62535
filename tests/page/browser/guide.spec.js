// What a new teacher reads first: “Your first ten minutes”, and Help.
import words from '../../../www/words/en.js';
import { tokensOf } from '../../project/docs/manual.js';
import { speedUpClock } from './clock.js';
import { expect, status, test } from './fixtures.js';
import { GUIDE } from './guide.js';

test('every step of “Your first ten minutes” works, in the order of its pictures', async ({ page }) => {
  await speedUpClock(page);
  await page.goto('index.html');
  const pictures = [];
  for (const { picture, follow } of GUIDE) {
    await test.step(picture, () => follow(page, async () => pictures.push(`images/guide/${picture}.webp`)));
  }
  expect(tokensOf('docs/first-ten-minutes.md', 'image').map(({ href }) => href)).toEqual(pictures);
});

test('Help begins with the gestures', async ({ page }) => {
  await page.goto('index.html');
  await expect(status(page)).toContainText('round');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog').locator('section').first()).toContainText(words.help.gestures[0]);
});
