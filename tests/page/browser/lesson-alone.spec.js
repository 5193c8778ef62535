// What a learner needs when no teacher is there: explained terms, a second look at a step, and a task to try.
import words from '../../../www/words/en.js';
import { expect, expectAccessible, expectCaption, press, status, test } from './fixtures.js';
import { finishStep, lessonOf, settled, stepOf } from './lesson.js';

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a new term explains itself by tap, hover and keyboard, except in Present', async ({ page }) => {
    const step = stepOf('dynamo', ({ name }) => name === 'write');
    await page.goto(`index.html${step.hash}`);
    await settled(page, step.key);
    const mark = page.locator('#sentence .term-mark');
    const tip = page.getByRole('tooltip');
    await expect(mark).toHaveText(['quorum']);
    for (const open of ['tap', 'hover', 'focus']) {
      await mark[open]();
      await expect(tip).toContainText(words.glossary.terms.quorum.definition);
      await expect(tip).toBeInViewport({ ratio: 1 });
      if (open === 'focus') await expectAccessible(page);
      await page.keyboard.press('Escape');
      await expect(tip).toBeHidden();
      await mark.blur();
    }
    await page.keyboard.press('F5');
    await expect(page.locator('.term-mark')).toHaveCount(0);
    await expect(page.locator('#sentence')).toHaveText(step.caption);
  });
});

test('Page Up plays the previous step again, with both of its sentences', async ({ page }) => {
  const [step, next] = ['dead', 'kill'].map((wanted) => stepOf('one-master', ({ name }) => name === wanted));
  await page.goto(`index.html${next.hash}`);
  await settled(page, next.key);
  await page.keyboard.press('PageUp');
  await expectCaption(page, lessonOf('one-master').words.steps.dead[0]);
  await finishStep(page, step.key);
  await expect(page.locator('#sentence')).toHaveText(step.caption);
});

test('“Your turn” continues the run with the task on screen, one press before the next lesson', async ({ page }) => {
  const last = stepOf('kill-node-3', 'last');
  const task = words.lesson.tryNext(lessonOf('kill-node-3').words.next);
  await page.goto(`index.html${last.hash}`);
  await settled(page, last.key);
  await press(page, words.lesson.summary);
  await page.locator('.lesson-summary').waitFor();
  const [stage, summary] = await Promise.all(
    ['#stage', '.lesson-summary'].map((one) => page.locator(one).boundingBox()),
  );
  expect(stage.x + stage.width).toBeLessThanOrEqual(summary.x + 1);
  await press(page, task);
  await page.getByRole('button', { name: /^Node 2,/ }).click();
  await expect(status(page)).toContainText(words.status.down(2));
  await expect(page.getByText(task)).toBeVisible();
  await page.keyboard.press('PageDown');
  await page.locator('.lesson[data-step="restart-node-3/1"]').waitFor();
});

test('a task that changes a setting opens What if', async ({ page }) => {
  const last = stepOf('ask-any-node', 'last');
  await page.goto(`index.html${last.hash}`);
  await settled(page, last.key);
  await press(page, words.lesson.playOn);
  await expect(page.locator('html')).toHaveAttribute('data-what-if');
  await expect(page.getByText(lessonOf('ask-any-node').words.next)).toBeVisible();
});

test('“Your turn” leaves What if open', async ({ page }) => {
  const last = stepOf('ask-any-node', 'last');
  const task = words.lesson.tryNext(lessonOf('ask-any-node').words.next);
  await page.goto(`index.html${last.hash}`);
  await settled(page, last.key);
  await press(page, words.lesson.summary);
  await page.keyboard.press(',');
  await expect(page.locator('html')).toHaveAttribute('data-what-if');
  await press(page, task);
  await expect(page.locator('.lesson-task')).toHaveText(task);
  await expect(page.locator('html')).toHaveAttribute('data-what-if');
});

test('a slider’s turn ends when the slider goes, and the lesson offers the way back', async ({ page }) => {
  const last = stepOf('thousand', 'last');
  await page.goto(`index.html${last.hash}`);
  await settled(page, last.key);
  await press(page, words.lesson.playOn);
  await expect(page.locator('#lesson-slider')).toBeFocused();
  await page.locator('#lesson-slider').blur();
  await page.keyboard.press(',');
  await expect(page.getByRole('button', { name: words.lesson.return })).toBeVisible();
  await expect(page.getByText(lessonOf('thousand').words.next)).toBeHidden();
  await press(page, words.lesson.return);
  await expect(page.locator('#lesson-slider')).toBeVisible();
});

test('another system ends the turn, and Page Down returns to the lesson', async ({ page }) => {
  const last = stepOf('kill-node-3', 'last');
  await page.goto(`index.html${last.hash}`);
  await settled(page, last.key);
  await press(page, words.lesson.playOn);
  await expect(page.locator('.lesson-task')).toBeVisible();
  await page.locator('#title button').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Redis Cluster', exact: true }).click();
  await expect(page.locator('#title')).toContainText('Redis Cluster');
  await expect(page.locator('.lesson-task')).toBeHidden();
  await page.keyboard.press('PageDown');
  await expect(page.locator('html')).toHaveAttribute('data-lesson');
  await settled(page, last.key);
});

test('the menu starts the short plan', async ({ page }) => {
  await page.goto('index.html');
  await press(page, words.course.title);
  await press(page, words.plans.preset('10'));
  await page.locator('.lesson[data-step="four-nodes/1"]').waitFor();
  await expect(page).toHaveURL(/#plan=/);
});
