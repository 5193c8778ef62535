import { valueText } from '../../../www/lessons/task/variation.js';
import { words } from '../../../www/words/words.js';
import { expect, expectAccessible, test } from './fixtures.js';
import { lessonOf, settled, stepOf } from './lesson.js';

const { slider: declared } = lessonOf('tombstones');
const last = stepOf('tombstones', 'last');
const { values, initial } = declared;

test('the slider reruns the lesson by keyboard and pointer, and leaves the remote free', async ({ page }) => {
  await page.goto(`index.html${last.hash}`);
  const slider = page.locator('#lesson-slider');
  const result = page.locator('.lesson-result');
  await expect(slider).toHaveAttribute('aria-valuetext', valueText(initial));
  await slider.press('ArrowLeft');
  await expect(result).toContainText(valueText(values[values.indexOf(initial) - 1]));
  await expect(slider).toBeFocused();
  await slider.click({ position: { x: 2, y: 10 } });
  await expect(result).toContainText(valueText(values[0]));
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(last.caption);
  await expectAccessible(page);
  await slider.press('ArrowUp');
  await settled(page, `tombstones/${last.place}`);
});

test('the address follows the slider, and a value or a step that is gone still opens the lesson', async ({ page }) => {
  await page.goto('index.html#lesson=tombstones&step=99&value=gone');
  const slider = page.locator('#lesson-slider');
  await expect(slider).toHaveAttribute('aria-valuetext', valueText(initial));
  await slider.press('Home');
  await expect.poll(() => new URL(page.url()).hash).toBe(`${last.hash}&value=${values[0]}`);
  await expect(page.locator('.lesson-result')).toContainText(valueText(values[0]));
  const result = await page.locator('.lesson-result').textContent();
  await page.reload();
  await expect(slider).toHaveAttribute('aria-valuetext', valueText(values[0]));
  await expect(page.locator('.lesson-result')).toHaveText(result);
});

test('a released link to the storm’s slider still sets it', async ({ page }) => {
  await page.goto('index.html#lesson=storm&step=8&value=3');
  await expect(page.locator('#lesson-slider')).toHaveAttribute('aria-valuetext', '3');
});

test('a task’s slider keeps the focus after a drag, Enter locks it in, and the remote still leads on', async ({
  page,
}) => {
  await page.goto(`index.html${last.hash}&task`);
  await settled(page, last.key);
  const slider = page.locator('#lesson-slider');
  await page.getByRole('button', { name: words.lesson.lock }).waitFor();
  await slider.click(); // The middle is 30 s, one short of the goal.
  await page.keyboard.press('Enter');
  await expect(page.locator('.lesson-solution')).toContainText(words.lesson.incorrect);
  await page.keyboard.press('ArrowRight');
  await expect(slider).toHaveAttribute('aria-valuetext', valueText('35s'));
  await page.keyboard.press('Enter');
  await expect(page.locator('.lesson-solution[aria-live]')).toContainText(`${words.lesson.reached} 35 s`);
  await page.keyboard.press('PageDown');
  await page.locator('.lesson[data-step="poisoned/1"]').waitFor();
});

test('in Present, a task’s slider leaves Right to the remote', async ({ page }) => {
  await page.goto(`index.html${last.hash}&task`);
  await page.getByRole('button', { name: words.lesson.lock }).waitFor();
  await page.keyboard.press('F5');
  await page.locator('#lesson-slider').click();
  await page.keyboard.press('ArrowRight');
  await page.locator('.lesson[data-step="poisoned/1"]').waitFor();
});
