// What a learner needs when no teacher is there: explained terms, a second look at a step, and a task to try.
import words from '../../../www/words/en.js';
import { afterCaption, resumeClock, stepUntil } from './clock.js';
import { expect, expectAccessible, expectCaption, press, status, test } from './fixtures.js';
import { finishStep, lessonOf, settled, stepOf } from './lesson.js';
import { recordCanvasText } from './text-boxes.js';

const [MOUSE, TOUCH] = [0, 1];

function taskOf(id, device = MOUSE) {
  const task = lessonOf(id).words.next.replace(/\{(\w+)\}/g, (_, name) => words.lesson.gestures[name][device]);
  return words.lesson.tryNext(task);
}

async function openLastStep(page, id) {
  const last = stepOf(id, 'last');
  await page.goto(`index.html${last.hash}`);
  await settled(page, last.key);
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a task names the gesture for a touch screen', async ({ page }) => {
    await openLastStep(page, 'swim');
    await press(page, words.lesson.playOn);
    await expect(page.locator('#sentence')).toHaveText(taskOf('swim', TOUCH));
  });

  test('no label covers a node in Dynamo’s task', async ({ page }) => {
    await page.addInitScript(recordCanvasText);
    await openLastStep(page, 'dynamo');
    await press(page, words.lesson.playOn);
    await expect(page.locator('#sentence')).toHaveText(taskOf('dynamo', TOUCH));
    await page.getByRole('button', { name: /^Node 3,/ }).click();
    // The bar's button would pick a random node.
    await page.getByRole('button', { name: /^Node 1,/ }).click({ button: 'right' });
    await page.locator('button:not(#deck *)').getByText('Add to cart').click();
    const labelsAndDiscs = () =>
      page.locator('#stage').evaluate((stage) => {
        const { x, y } = stage.getBoundingClientRect();
        const texts = [...stage.querySelectorAll('canvas')].flatMap((canvas) => canvas.texts ?? []);
        const boxes = [...stage.querySelectorAll('.handle')].map((handle) => handle.getBoundingClientRect());
        return {
          labels: texts.filter(({ text }) => /[a-z]/.test(text)),
          discs: boxes.map(({ left, top, width }) => [left - x + width / 2, top - y + width / 2, width / 2]),
        };
      });
    await expect.poll(async () => (await labelsAndDiscs()).labels.map(({ text }) => text)).toContain('has a hint');
    const { labels, discs } = await labelsAndDiscs();
    const covers = ({ left, right, top, bottom }, [x, y, radius]) =>
      Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom)) < radius;
    expect(discs).toHaveLength(8);
    expect(labels.filter((label) => discs.some((disc) => covers(label, disc)))).toEqual([]);
  });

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
  const task = taskOf('kill-node-3');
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
  await expect(page.locator('.lesson-task')).toContainText(task.replace(words.lesson.tryNext(''), ''));
  await expect(page.locator('.lesson-task')).toBeVisible();
  await page.keyboard.press('PageDown');
  await page.locator('.lesson[data-step="restart-node-3/1"]').waitFor();
});

test('the first task shows all five results beside its open answer @exhaustive', async ({ page }) => {
  await openLastStep(page, 'four-nodes');
  await press(page, words.lesson.playOn);
  await press(page, words.lesson.showAnswer);
  for (const key of '>>') await page.keyboard.press(key);
  const results = page.locator('.story > ol > li > button b');
  for (let count = 0; count < 5; count++) {
    await press(page, words.actions.inject[0]);
    await expect(results.nth(count)).toContainText('all 4 in');
  }
  for (const [width, height] of [
    [1366, 768],
    [1093, 500],
  ]) {
    await page.setViewportSize({ width, height });
    for (const result of await results.all()) await expect(result).toBeInViewport({ ratio: 0.95 });
  }
});

test('free play suggests no next action until the task is left', async ({ page }) => {
  const proposed = page.locator('#deck .proposed');
  await openLastStep(page, 'partners');
  await press(page, words.lesson.playOn);
  await expect(page.locator('#sentence')).toHaveText(taskOf('partners'));
  await page.getByRole('button', { name: /^Node 5,/ }).click();
  await expectCaption(page, /You killed node 5/);
  expect(await page.locator('#sentence').textContent()).not.toContain(words.question.injectAgain);
  await expect(proposed).toHaveCount(0);
  await press(page, words.lesson.leave);
  await expect(proposed).toHaveCount(1);
});

test('a task starts in its own run, wherever the slider was', async ({ page }) => {
  await openLastStep(page, 'lost');
  await page.locator('#lesson-slider').fill('0');
  await expect(page).toHaveURL(/value=0/);
  await press(page, words.lesson.playOn);
  await expect(page.locator('#sentence')).toHaveText(taskOf('lost'));
  await expect(status(page)).toContainText(words.status.know(13, 16));
  await expect(page.locator('#deck [data-action=antiEntropy]')).toHaveAttribute('aria-pressed', 'false');
});

test('a caption says “You” only about what the user did', async ({ page }) => {
  await openLastStep(page, 'split-and-heal');
  await press(page, words.lesson.playOn);
  // This raises no question, so the one about the lesson's last action stays on the stage.
  await press(page, words.top.more);
  await press(page, words.actions.antiEntropy[0]);
  await expectCaption(page, words.did.antiEntropy(false));
  await afterCaption(page, (options) => expect(page.locator('#sentence')).toContainText(words.values.sushi, options));
  await expect(page.locator('#sentence')).not.toContainText('You');
  await page.getByRole('button', { name: /^Node 2,/ }).click();
  await expect(page.locator('#sentence')).toContainText(words.did.killed([2]));
});

test('a reload does not turn the lesson’s actions into the user’s', async ({ page }) => {
  await openLastStep(page, 'split-and-heal');
  await press(page, words.lesson.playOn);
  await press(page, words.top.more);
  await press(page, words.actions.antiEntropy[0]);
  await expectCaption(page, words.did.antiEntropy(false));
  await page.reload();
  await expect(page.locator('#sentence')).toContainText(words.values.sushi);
  await expect(page.locator('#sentence')).not.toContainText('You');
});

test('one node’s view has its caption during a task', async ({ page }) => {
  await openLastStep(page, 'swim');
  await press(page, words.lesson.playOn);
  await expect(page.locator('#sentence')).toHaveText(taskOf('swim'));
  await page.keyboard.press('y');
  await expect(page.locator('#sentence')).not.toHaveText(taskOf('swim'));
  await expect(page.locator('.lesson-task span')).toHaveText(taskOf('swim'));
});

test('a task keeps the view that shows its result, until the lesson is left', async ({ page }) => {
  await openLastStep(page, 'merkle');
  await press(page, words.lesson.playOn);
  await expect(page.locator('#views [data-view=topology]')).toBeVisible();
  await press(page, words.lesson.leave);
  await expect(page.locator('#stage')).toBeVisible();
});

test('a question waits until its step has played', async ({ page }) => {
  const question = stepOf('replica-takes-over', 'question');
  const before = stepOf('replica-takes-over', (_, place) => place === question.place - 1);
  await page.goto(`index.html${before.hash}`);
  await settled(page, before.key);
  const watch = lessonOf('replica-takes-over').words.steps[question.name][0];
  await stepUntil(
    page,
    () => page.keyboard.press('PageDown'),
    async () => expect(await page.locator('#sentence').textContent()).toBe(watch),
  );
  await expect(page.getByRole('radio')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await resumeClock(page);
  await expect(page.getByRole('radio')).toHaveCount(question.asks.length);
  await expect(page.locator('#sentence')).toHaveText(question.caption);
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
  await expect(page.locator('#sentence')).toHaveText(taskOf('kill-node-3'));
  await page.locator('#title button').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Redis Cluster', exact: true }).click();
  await expect(page.locator('#title')).toContainText('Redis Cluster');
  await expect(page.getByText(taskOf('kill-node-3'))).toHaveCount(0);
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
