// Back returns to all that was on screen before a detour.
import words from '../../../www/words/en.js';
import { dropFile, expect, openRun, press, status, test } from './fixtures.js';
import { lessonOf } from './lesson.js';
import { compareSetting, enterSetting } from './what-if.js';

const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });

test('Back returns to what was done in a lesson after another one was opened', async ({ page }) => {
  await page.goto('index.html#lesson=four-nodes&step=1');
  await expect(page.locator('.lesson[data-step="four-nodes/1"]')).toBeVisible();
  await node(page, 3).click();
  await expect(page.getByText(words.lesson.strayed)).toBeVisible();
  await page.keyboard.press('m');
  await page.locator('#course li').getByText(lessonOf('whispers').words.name).click();
  await expect(page).toHaveURL(/lesson=whispers/);
  await page.goBack();
  await expect(page).toHaveURL(/lesson=four-nodes/);
  await expect(page.getByText(words.lesson.strayed)).toBeVisible();
  await expect(node(page, 3)).toHaveText(/down/);
});

test('Back returns to what was done in a lesson after the lesson has gone on', async ({ page }) => {
  await page.goto('index.html#lesson=four-nodes&step=1');
  await expect(page.locator('.lesson[data-step="four-nodes/1"]')).toBeVisible();
  await node(page, 3).click();
  await press(page, words.lesson.return);
  await expect(node(page, 3)).not.toHaveText(/down/);
  await page.goBack();
  await expect(page.getByText(words.lesson.strayed)).toBeVisible();
  await expect(node(page, 3)).toHaveText(/down/);
});

test('Back returns to what was done in the editor after a failed test has taken the stage', async ({ page }) => {
  await page.goto('index.html#write');
  await node(page, 3).click();
  await expect(node(page, 3)).toHaveText(/down/);
  await press(page, words.program.run);
  await expect(status(page)).toContainText('of 2 ');
  await page.goBack();
  await expect(node(page, 3)).toHaveText(/down/);
});

test('Previous run returns to what was done before the program was edited, and keeps the edit', async ({ page }) => {
  const editor = page.getByRole('textbox', { name: words.program.editor });
  await page.goto('index.html#write');
  await node(page, 3).click();
  await expect(node(page, 3)).toHaveText(/down/);
  await editor.fill(`${await editor.inputValue()}\n# note`);
  await press(page, words.program.run);
  await expect(status(page)).toContainText('of 2 ');
  await press(page, 'More');
  await page.locator('[data-action=goBack]').click();
  await expect(node(page, 3)).toHaveText(/down/);
  await expect(editor).toHaveValue(/# note/);
});

test('a reload returns to both sides of This run, and Back closes it without losing a command @exhaustive', async ({
  page,
}) => {
  const right = page.locator('.versus.right');
  await openRun(page, 'protocol rumor\nnodes 9\nseed 1\nat 0s inject 1 pizza');
  await compareSetting(page, 'fanout', '5');
  await page.reload();
  await expect(right).toHaveText('fanout 5');
  await node(page, 3).first().click();
  const expectComparison = async () => {
    await expect(right).toBeVisible();
    await expect(right).toHaveText('fanout 5');
    await expect(node(page, 3)).toHaveText([/down/, /down/]);
  };
  await expectComparison();
  await page.reload();
  await expectComparison();
  await page.goBack();
  await expect(right).toBeHidden();
  await expect(node(page, 3)).toHaveText([/down/]);
  await page.goBack();
  await expect(node(page, 3)).not.toHaveText(/down/);
});

test('after Back and a reload, Redo returns to the later run', async ({ page }) => {
  await page.goto('index.html?nodes=7');
  await expect(status(page)).toContainText('of 7 ');
  await dropFile(page, 'run.gossip', 'gossip 4\nnodes 9\n');
  await expect(status(page)).toContainText('of 9 ');
  await page.goBack();
  await expect(status(page)).toContainText('of 7 ');
  await page.reload();
  await expect(status(page)).toContainText('of 7 ');
  await press(page, words.top.more);
  await press(page.locator('#more'), words.replay.redo(words.replay.newRun));
  await expect(status(page)).toContainText('of 9 ');
});

test('a reload reopens the Lab, Back closes it, and a closed Lab costs no Back', async ({ page }) => {
  const lab = page.getByRole('dialog', { name: words.lab.title });
  await page.goto('index.html?nodes=7');
  await expect(status(page)).toContainText('of 7 ');
  await dropFile(page, 'run.gossip', 'gossip 4\nnodes 9\n');
  await expect(status(page)).toContainText('of 9 ');
  await page.keyboard.press('q');
  await expect(lab).toBeVisible();
  await page.reload();
  await expect(lab).toBeVisible();
  await page.goBack();
  await expect(lab).toBeHidden();
  await expect(status(page)).toContainText('of 9 ');
  await page.goForward();
  await press(lab, words.notice.close);
  // The browser reports that a dialog has closed only with its next frame.
  await page.waitForFunction(() => !history.state['gossip-workshop.dialog']);
  await page.evaluate(() => history.back());
  await expect(status(page)).toContainText('of 7 ');
});

test('in a lesson, a reload returns to both sides of This run, and Back to the step @exhaustive', async ({ page }) => {
  const caption = page.getByRole('heading', { level: 1 });
  await page.goto('index.html#lesson=split-and-heal&step=3');
  await expect(caption).toHaveText(/^By round 7/);
  await page.keyboard.press(',');
  await enterSetting(page, 'fanout', '3');
  await expect(page.locator('.versus.right')).toHaveText('fanout 3');
  await page.reload();
  await expect(caption).toHaveText('Fanout 1 versus fanout 3.');
  await expect(page.locator('.this-run .result b')).toHaveText(['4 of 8', '4 of 8']);
  await page.goBack();
  await expect(caption).toHaveText(/^By round 7/);
  await expect(page).toHaveURL(/lesson=split-and-heal&step=3/);
});

test('with What if open, the remote’s Forward never moves the paused lesson', async ({ page }) => {
  await page.goto('index.html#lesson=swim&step=5');
  await expect(page.locator('.lesson')).toBeVisible();
  // The first press begins Present, and the second opens What if.
  for (const _ of ['Present', 'What if']) await page.keyboard.press('F5');
  await expect(page.locator('#what-if-loss')).toHaveValue(/^0/);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.versus.right')).toHaveText('packet loss 10%');
  for (const _ of ['pauses', 'resumes']) {
    const before = await page.locator('#deck [data-action=play]').textContent();
    await page.keyboard.press('PageDown');
    await expect(page.locator('#deck [data-action=play]')).not.toHaveText(before);
  }
  await expect(page.locator('.versus.right')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page).toHaveURL(/lesson=swim&step=5/);
});
