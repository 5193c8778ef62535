// What a blind student hears, and where the keyboard's focus goes.
import { words } from '../../../www/words/words.js';
import { recordAnnouncements } from './captions.js';
import { speedUpClock } from './clock.js';
import { expect, test } from './fixtures.js';
import { settled, stepOf } from './lesson.js';

const caption = (page) => page.getByRole('heading', { level: 1 });

test('the opening announces each caption once, and no status line', async ({ page }) => {
  await speedUpClock(page);
  await page.goto('index.html');
  await page.locator('.deck .proposed').focus();
  await page.evaluate(recordAnnouncements);
  await page.keyboard.press('Enter');
  const last = words.story.killIt(4, words.news[0], 3);
  await expect(caption(page)).toHaveText(last);
  await expect(page.getByRole('button', { name: 'Inject', exact: true })).toBeFocused();
  const announced = await page.evaluate(() => window.announced);
  expect(announced.at(-1)).toBe(last);
  expect(announced).toEqual([...new Set(announced)]);
  expect(announced.filter((text) => text.startsWith('round'))).toEqual([]);
});

test('a question is announced and takes the focus, and locking an answer does not drop it', async ({ page }) => {
  const [first, question] = [stepOf('four-nodes', 'first'), stepOf('four-nodes', 'question')];
  expect(question.place).toBe(first.place + 1);
  await page.goto(`index.html${first.hash}`);
  await settled(page, first.key);
  await page.evaluate(recordAnnouncements);
  await page.getByRole('button', { name: words.lesson.next, exact: true }).press('Enter');
  await settled(page, question.key);
  await expect(page.locator('fieldset.question')).toBeFocused();
  const asked = await page.locator('fieldset.question legend').textContent();
  expect((await page.evaluate(() => window.announced)).filter((text) => text.includes(asked))).toHaveLength(1);
  await page.keyboard.press('Tab');
  await expect(page.getByRole('radio').first()).toBeFocused();
  await page.keyboard.press(' ');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('radio')).toHaveCount(0);
  await expect(page.locator('body :focus')).toHaveCount(1);
});
