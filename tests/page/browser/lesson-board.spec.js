import { COURSE } from '../../../www/lessons/course.js';
import { packPlan, single } from '../../../www/lessons/plans/plan.js';
import words from '../../../www/words/en.js';
import { block } from '../lessons/markdown.js';
import { expect, expectAccessible, press, status, test } from './fixtures.js';
import { finishStep, settled, stepOf } from './lesson.js';

const PHONE = { width: 390, height: 844 };

/** Returns the first step of the course that shows the stage and a panel that `isWanted` accepts. */
function stageBeside(isWanted) {
  for (const lesson of COURSE) {
    const place = lesson.steps.findIndex(({ show = lesson.show ?? [], phone = lesson.phone, asks }) => {
      return show.length === 2 && show[0] === 'stage' && isWanted(show[1].kind) && !phone && !asks;
    });
    if (place >= 0) return stepOf(lesson.id, (_, index) => index === place);
  }
  throw new Error('no lesson has such a step');
}

test('on a phone, the cluster stays in view above a panel, and in place of code', async ({ page }) => {
  await page.setViewportSize(PHONE);
  const [stage, view] = [page.locator('#stage'), page.locator('.lesson-panels .view')];
  for (const isCode of [false, true]) {
    const step = stageBeside((kind) => (kind === 'code') === isCode);
    await page.goto(`index.html${step.hash}`);
    await finishStep(page, step.key);
    await expect(stage).toBeInViewport({ ratio: 0.99 });
    await expect(view).toBeVisible({ visible: !isCode });
  }
});

test('on a short phone, a panel that does not fit scrolls, and says so @exhaustive', async ({ page }) => {
  await page.setViewportSize({ ...PHONE, height: 600 });
  const first = block('inject 1 pizza\nview stage, state');
  const markdown = ['# Cards', block('gossip 4\nnodes 4'), '## Four cards.', first, '## The end.'].join('\n\n');
  await page.goto(`index.html#${await packPlan(single(markdown))}`);
  const [column, cue] = [page.locator('.lesson-panels'), page.locator('.lesson-scroll-cue')];
  await expect(cue).toBeInViewport();
  await cue.click();
  await expect.poll(() => column.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
});

test('a step mark leads to its step, and Summary opens and closes on the last', async ({ page }) => {
  const { id, steps } = COURSE[0];
  const last = stepOf(id, 'last');
  await page.goto(`index.html#lesson=${id}`);
  const marks = page.getByRole('navigation', { name: words.lesson.steps }).getByRole('button');
  await expect(marks).toHaveCount(steps.length);
  await marks.last().click();
  await settled(page, last.key);
  await expect(marks.last()).toHaveAttribute('aria-current', 'step');
  await expect(page.locator('#sentence')).toHaveText(last.caption);
  const summary = page.getByRole('region', { name: words.lesson.summary });
  await expect(summary).toBeHidden();
  await press(page, words.lesson.summary);
  await expect(summary).toBeVisible();
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(summary).toBeHidden();
  await marks.first().press('Enter');
  await settled(page, `${id}/1`);
});

test('a long lesson lists its steps, and leaves the remote free after a click', async ({ page }) => {
  const captions = Array.from({ length: 20 }, (_, i) => `## Step ${i + 1} says this.`);
  const markdown = ['# Long', block('gossip 4\nnodes 4'), ...captions].join('\n\n');
  await page.goto(`index.html#${await packPlan(single(markdown))}`);
  const list = page.getByRole('combobox', { name: words.lesson.steps });
  await list.focus();
  await list.dispatchEvent('pointerdown');
  await list.selectOption({ index: 16 });
  await expect(page.locator('#sentence')).toHaveText('Step 17 says this.');
  await page.keyboard.press('PageDown');
  await expect(list).toHaveValue('18. Step 18 says this.');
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
  await settled(page, stepOf(id, 'last').key);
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
