// A student alone: a task's answer, an explained wrong prediction, and coming back after a reload or on another day.
import words from '../../../www/words/en.js';
import { expect, expectAccessible, press, test } from './fixtures.js';
import { finishStep, lessonOf, settled, stepOf } from './lesson.js';

const PROGRESS = 'gossip-workshop.lessons';
const mainButton = (page) => page.locator('.lesson .ways .default');

async function openStep(page, id, role) {
  const step = stepOf(id, role);
  await page.goto(`index.html${step.hash}`);
  await settled(page, step.key);
  return step;
}

/** Locks in lesson 1's second option, which is wrong, and finishes the step after the question. */
async function predictWrongly(page) {
  const question = await openStep(page, 'four-nodes', 'question');
  await page.keyboard.press('b');
  await page.keyboard.press('Enter');
  await finishStep(page, question.nextKey);
  return question;
}

async function jumpToEnd(page) {
  await page.locator('.lesson-marks button').last().click();
  await settled(page, stepOf('four-nodes', 'last').key);
}

test('a student continues on the next visit, has the wrong prediction explained, and reviews it @exhaustive', async ({
  page,
}) => {
  const { name, options, question } = lessonOf('four-nodes').words;
  await page.goto('index.html');
  // This is all that earlier releases stored.
  await page.evaluate((key) => localStorage.setItem(key, 'whispers'), PROGRESS);
  const { place, nextKey } = await predictWrongly(page);
  await expect(page).toHaveURL(new RegExp(`step=${place + 2}`));
  await page.goto('index.html');
  await press(page, words.course.title);
  await press(page, words.course.resume(name, place + 2));
  await settled(page, nextKey);
  await jumpToEnd(page);
  await expect(mainButton(page)).toHaveText(words.lesson.seeWhy);
  await expect(page).toHaveURL(new RegExp(`${stepOf('four-nodes', 'last').hash}$`));
  await page.reload();
  await expect(mainButton(page)).toHaveText(words.lesson.seeWhy);
  await expect(page.locator('.lesson-summary')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.lesson-summary')).toContainText(words.lesson.mispredicted(options.some, options.few));
  await expect(mainButton(page)).toHaveText(words.lesson.nextLesson);

  await press(page, words.course.title);
  await press(page, words.review.title);
  await expect(page.locator('#review summary')).toHaveText([name, lessonOf('whispers').words.name]);
  await expect(page.locator('#review h3')).toHaveText([words.review.missed, words.review.others]);
  await page.locator('#review summary').first().click();
  const entry = page.locator('#review details').first();
  await expect(entry.getByText(question)).toBeVisible();
  await expect(entry.locator('dl')).toBeHidden();
  await expect(entry.getByRole('listitem')).toHaveText(Object.values(options));
  await expect(entry).not.toContainText(lessonOf('four-nodes').words.next);
  await entry.getByText(words.lesson.showAnswer).click();
  await expect(entry.locator('dl')).toBeVisible();
  for (const text of [options.some, options.few, '71% of 2,000 runs'])
    await expect(entry.locator('dl')).toContainText(text);
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  page.once('dialog', (dialog) => dialog.accept());
  await press(page, words.course.forget);
  await expect(page.getByRole('button', { name: words.review.title })).toHaveCount(0);
  const stored = await page.evaluate(() => Object.entries(localStorage));
  expect(stored.filter(([key, value]) => key.startsWith(PROGRESS) && value)).toEqual([]);
});

test('in Present, a wrong prediction leads on to the next lesson, and is not stored', async ({ page }) => {
  await openStep(page, 'four-nodes', 'question');
  await page.keyboard.press('F5');
  await page.keyboard.press('b');
  await page.keyboard.press('Enter');
  await finishStep(page, stepOf('four-nodes', 'question').nextKey);
  await jumpToEnd(page);
  await expect(mainButton(page)).toHaveText(words.lesson.nextLesson);
  expect(await page.evaluate((key) => localStorage.getItem(`${key}.mistakes`), PROGRESS)).toBeNull();
});

test('a reload keeps a wrong prediction in a lesson that was finished before', async ({ page }) => {
  await page.goto('index.html');
  await page.evaluate((key) => localStorage.setItem(key, 'four-nodes'), PROGRESS);
  const { nextKey } = await predictWrongly(page);
  await expect(page).toHaveURL(/step=3/);
  await page.reload();
  await settled(page, nextKey);
  await page.keyboard.press('PageDown');
  await finishStep(page, stepOf('four-nodes', 'answer').key);
  await expect(page.locator('.answer')).toContainText(words.lesson.incorrect);
});

for (const id of ['replica-takes-over', 'tombstones']) {
  test(`a reload keeps the task of ${id}, with its answer and the next lesson`, async ({ page }) => {
    const { nextAnswer } = lessonOf(id).words;
    await openStep(page, id, 'last');
    await press(page, words.lesson.playOn);
    await page.getByRole('button', { name: words.lesson.showAnswer }).waitFor();
    await page.reload();
    await expect(page.locator('#sentence')).toContainText(words.lesson.playOn);
    await expect(page.getByText(nextAnswer)).toHaveCount(0);
    await press(page, words.lesson.showAnswer);
    await expect(page.getByText(nextAnswer)).toBeVisible();
    await expectAccessible(page);
    await press(page, words.lesson.nextLesson);
    await page.locator(`.lesson[data-step$="/1"]`).waitFor();
    await press(page, words.lesson.leave);
    await expect(page.locator('.lesson')).toBeHidden();
  });
}

test('the lesson on loss offers its challenge, where an error’s underline goes with the next edit', async ({
  page,
}) => {
  await page.goto('index.html');
  await page.evaluate(() => localStorage.setItem('challenge', 'broadcast'));
  const last = await openStep(page, 'lost', 'last');
  await press(page, words.lesson.challenge);
  const editor = page.getByRole('textbox', { name: words.program.editor });
  await expect(editor).toHaveValue(/how do lost updates come back/);
  const counter = `ticks = 0
def on_write(key, value): pass
def on_message(sender, message): pass
def on_tick():
    ticks += 1
`;
  await editor.fill(counter);
  await press(page, words.program.run);
  await expect(page.locator('.prism-code-editor .wrong')).toHaveCount(1);
  await editor.fill(counter.replace('    ticks', '    global ticks\n    ticks'));
  await expect(page.locator('.prism-code-editor .wrong')).toHaveCount(0);
  await press(page, words.notice.close);
  await settled(page, last.key);
});
