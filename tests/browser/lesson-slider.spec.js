import words from '../../www/words/en.js';
import { expect, expectAccessible, status, test } from './fixtures.js';
import { stepOf } from './lesson.js';

test('the slider reruns the lesson by keyboard and pointer, and leaves the remote free', async ({ page }) => {
  await page.goto(`index.html${stepOf('thousand', 'last').hash}`);
  const slider = page.locator('#lesson-slider');
  const caption = page.getByRole('heading', { level: 1 });
  await expect(slider).toHaveAttribute('aria-valuetext', '1,000');
  const step = await page.locator('.lesson').getAttribute('data-step');
  await slider.press('ArrowLeft');
  await expect(caption).toContainText('300');
  await expect(status(page)).toContainText(words.status.know(300, 300));
  await expect(slider).toBeFocused();
  await slider.click({ position: { x: 2, y: 10 } });
  await expect(status(page)).toContainText(words.status.know(10, 10));
  await expect(page.getByRole('img', { name: /, 10\b/ })).toBeVisible();
  await expectAccessible(page);
  await slider.press('ArrowUp');
  await expect(page.locator('.lesson')).not.toHaveAttribute('data-step', step);
  await expect(status(page)).toContainText(words.status.know(10_000, 10_000));
});
