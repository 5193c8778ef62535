import { COURSE } from '../../www/lessons/course.js';
import words from '../../www/words/en.js';
import { expect, press, status, test } from './fixtures.js';
import { finishStep, stepOf } from './lesson.js';

test('on a phone, the last step scrolls as one column, with its views whole', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('index.html#lesson=dynamo&step=99');
  await expect(page.locator('.lesson-board .view > svg').first()).toBeVisible();
  await expect(page.locator('.lesson-board .view.scrolls')).toHaveCount(0);
  for (const part of await page.locator('.lesson-takeaway > div').all()) {
    await part.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    await expect(part).toBeInViewport({ ratio: 0.99 });
  }
});

test('on a phone, a dense middle step scrolls as one column, and says so', async ({ page }) => {
  // Shorter than most phones, so that the step overflows even if the lesson gets lighter.
  await page.setViewportSize({ width: 390, height: 600 });
  const step = stepOf('cassandra', ({ reveals, show }) => reveals && show.length > 1);
  await page.goto(`index.html${step.hash}`);
  await finishStep(page, step.key);
  const [column, cue] = [page.locator('.lesson-panels'), page.locator('.lesson-scroll-cue')];
  await expect(column.locator('.view > svg')).toHaveCount(step.show.length);
  await expect(column.locator('.view.scrolls')).toHaveCount(0);
  await expect(cue).toBeInViewport();

  await cue.click();
  await expect(column.locator('.view').last()).toBeInViewport({ ratio: 0.99 });
  await expect(cue).toBeHidden();

  await column.press('ArrowUp');
  await expect(cue).toBeVisible();
  await expect(page.locator('.lesson')).toHaveAttribute('data-step', step.key);
});

test('the stage is never black after a resize', async ({ page }) => {
  await page.goto('index.html');
  await expect(status(page)).toContainText('round');
  // This observer runs after the stage's own, and before the next frame is drawn.
  const corner = await page.locator('#stage').evaluate(
    (stage) =>
      new Promise((resolve) => {
        stage.style.width = '500px';
        const context = stage.querySelector('canvas').getContext('2d');
        new ResizeObserver(() => resolve([...context.getImageData(0, 0, 1, 1).data])).observe(stage);
      }),
  );
  expect(corner).toEqual([255, 255, 255, 255]);
});

test("the speaker's view does not move a lesson behind a dialog", async ({ page }) => {
  const { id } = COURSE[0];
  await page.goto(`index.html#lesson=${id}&step=99`);
  await expect(page.locator('.lesson-takeaway')).toBeVisible();
  await press(page, words.top.more);
  const [speaker] = await Promise.all([page.waitForEvent('popup'), press(page, words.speaker.title)]);
  const next = speaker.getByRole('button', { name: words.lesson.next });
  await expect(next).toBeEnabled();
  await page.keyboard.press('m');
  await expect(next).toBeDisabled();
  // The key travels as a message, which must arrive before the dialog closes.
  await page.evaluate(() => addEventListener('message', ({ data }) => (window.hasKey ||= Boolean(data?.press))));
  await speaker.keyboard.press('PageDown');
  await page.waitForFunction(() => window.hasKey);
  await page.keyboard.press('Escape');
  await expect(next).toBeEnabled();
  await expect(page.locator('.lesson')).toHaveAttribute('data-step', new RegExp(`^${id}/`));
});
