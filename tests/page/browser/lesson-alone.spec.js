// What a learner needs when no teacher is there: explained terms, a second look at a step, and a task to try.
import words from '../../../www/words/en.js';
import { expect, expectAccessible, expectCaption, test } from './fixtures.js';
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
