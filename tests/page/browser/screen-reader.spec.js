// What a blind student hears, and where the keyboard's focus goes.
import { words } from '../../../www/words/words.js';
import { recordAnnouncements } from './captions.js';
import { speedUpClock } from './clock.js';
import { expect, openRun, status, test } from './fixtures.js';
import { finishStep, lessonOf, settled, stepOf } from './lesson.js';

const caption = (page) => page.getByRole('heading', { level: 1 });
const button = (page, name) => page.getByRole('button', { name, exact: true });
const action = (page, name) => page.locator(`[data-action=${name}]:visible`);
const node = (page, id) => page.locator(`.handle[data-node="${id}"]`);
const announcer = (page) => page.locator('#spoken-lesson');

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

test('a question and its verdict are each one announcement, and the focus leads through them', async ({ page }) => {
  const id = 'kill-node-3';
  const [first, question, answer] = ['first', 'question', 'answer'].map((role) => stepOf(id, role));
  const next = button(page, words.lesson.next);
  await page.goto('index.html');
  await action(page, 'lessons').press('Enter');
  await page.locator('#course li button', { hasText: lessonOf(id).words.name }).press('Enter');
  await expect(next).toBeFocused();
  await finishStep(page, first.key);
  await page.evaluate(recordAnnouncements);
  await page.keyboard.press('Enter');
  await finishStep(page, question.key);
  const asked = await page.locator('.question legend').textContent();
  const [a, b, c] = await page.locator('.question bdi').allTextContents();
  await expect(announcer(page)).toHaveText(`${asked} A: ${a}. B: ${b}. C: ${c}.`);
  await expect(next).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('radio').first()).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(next).toBeFocused();
  await page.locator('.lesson-marks button').nth(answer.place).click();
  await settled(page, answer.key);
  await expect(announcer(page)).toContainText(`${words.lesson.incorrect} ${b}. ${words.lesson.answer} ${a}.`);
  expect((await page.evaluate(() => window.announced)).filter((text) => text.includes(asked))).toHaveLength(1);
});

test('the page has an overview, and its status line is plain text', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6\nat 0s kill 3');
  const { introduction, cluster, actions } = words.overview;
  await expect(page.getByText(introduction)).toBeAttached();
  await expect(page.getByRole('heading', { level: 2 })).toHaveText([cluster, words.storyLines.title, actions]);
  await expect(status(page)).toHaveRole('paragraph');
});

test('a node’s name gives its whole set', async ({ page }) => {
  await openRun(page, 'protocol anti-entropy\nset merge or-set\nat 0s inject 1 milk\nat 0.1s inject 1 eggs');
  await expect(node(page, 1)).toContainText(words.about.says('milk, eggs'));
});

test('a busy cluster renames one node at a time, and the rest on pause', async ({ page }) => {
  await speedUpClock(page);
  await openRun(page, 'protocol rumor\nnodes 200\nset stop never');
  const unaware = page.locator('.handle', { hasText: words.about.unknowing });
  await page.locator('.handles').evaluate((host) => {
    window.batches = [];
    const observer = new MutationObserver(({ length }) => window.batches.push(length));
    observer.observe(host, { childList: true, characterData: true, subtree: true });
  });
  await page.keyboard.press('i');
  await expect(status(page)).toContainText('200 of 200 know');
  // A change of layout renames all nodes at once, so this looks for a streak.
  await expect.poll(() => page.evaluate(() => `,${window.batches},`)).toContain(',1,1,1,1,1,1,1,1,');
  await page.keyboard.press(' ');
  await expect(unaware).toHaveCount(0);
});

test('a new system and a dialog announce themselves', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6');
  await page.keyboard.press(';');
  await button(page, 'Serf').press('Enter');
  await expect(page.locator('#spoken-system')).toHaveText('Serf, 6 nodes');
  await button(page, words.top.more).press('Enter');
  await action(page, 'help').press('Enter');
  await expect(page.locator('dialog[open] .dialog-announcer')).toHaveText(words.dialogOpened('Help', ''));
  await page.keyboard.press('Escape');
  await expect(button(page, words.top.more)).toBeFocused();
});

test('the focus moves from a disabled button to its neighbor, and from a card to its node', async ({ page }) => {
  await page.goto('index.html');
  await node(page, 3).press('Enter');
  await expect(action(page, 'restart')).toBeEnabled();
  await action(page, 'restart').press('Enter');
  await expect(action(page, 'antiEntropy')).toBeFocused();
  await node(page, 2).focus();
  await button(page, words.card.button(2)).press('Enter');
  await expect(page.locator('#card')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(node(page, 2)).toBeFocused();
});

test('single-key shortcuts stay off after a reload, while Space still pauses', async ({ page }) => {
  const toggle = async () => {
    await button(page, words.top.more).click();
    await action(page, 'shortcuts').click();
  };
  await openRun(page, 'protocol swim\nnodes 6');
  await toggle();
  await openRun(page, 'protocol swim\nnodes 6');
  await expect(button(page, words.actions.pause[0])).toBeVisible();
  await page.keyboard.press('k');
  await page.keyboard.press(' ');
  await expect(button(page, words.actions.play[0])).toBeVisible();
  await expect(status(page)).toContainText('6 of 6 up');
  await toggle();
  await page.keyboard.press('k');
  await expect(status(page)).toContainText('5 of 6 up');
});

test('running clocks are silent, and the editor says how to leave it', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6');
  await page.keyboard.press('s');
  const timeline = page.getByRole('slider', { name: words.timeline.name });
  await expect(timeline).toHaveAttribute('aria-valuetext');
  await timeline.focus();
  const spoken = await timeline.getAttribute('aria-valuetext');
  const clock = timeline.locator('.now');
  await expect(clock).not.toHaveText(await clock.textContent());
  await expect(timeline).toHaveAttribute('aria-valuetext', spoken);
  await page.keyboard.press('h');
  const editor = page.getByRole('textbox', { name: words.program.editor });
  await expect(editor).toHaveAccessibleDescription(words.program.wayOut);
  await expect(page.locator('.moment output')).toHaveAttribute('aria-hidden', 'true');
});

test('a dialog keeps the keys after reading has moved the focus out of it', async ({ page }) => {
  await openRun(page, 'nodes 4');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('the stage has no empty groups or regions', async ({ page }) => {
  await openRun(page, 'nodes 4');
  const zones = page.getByRole('group', { name: words.stage.zones });
  await expect(zones.or(page.getByRole('region', { name: words.sorted.name }))).toHaveCount(0);
});

test('a caption with a glossary term and a takeaway are each announced once', async ({ page }) => {
  await speedUpClock(page);
  await page.goto('index.html?lesson=tombstones');
  await finishStep(page, stepOf('tombstones', 'first').key);
  await page.evaluate(recordAnnouncements);
  const expectAnnouncedOnce = async (step) => {
    await page.locator('.lesson-marks button').nth(step.place).click();
    await settled(page, step.key);
    await expect(caption(page)).toHaveText(step.caption);
    const text = await caption(page).textContent();
    expect((await page.evaluate(() => window.announced)).filter((one) => one.includes(text))).toHaveLength(1);
  };
  await expectAnnouncedOnce(stepOf('tombstones', ({ name }) => name === 'delete'));
  await expect(caption(page).locator('.term-mark')).toBeVisible();
  await expectAnnouncedOnce(stepOf('tombstones', 'last'));
});

test('a lesson’s result is not repeated after the takeaway if it was just the caption', async ({ page }) => {
  const [answer, last] = ['answer', 'last'].map((role) => stepOf('tombstones', role));
  await speedUpClock(page);
  await page.goto('index.html?lesson=tombstones');
  await page.locator('.lesson-marks button').nth(answer.place).click();
  await expect(announcer(page)).toContainText(words.lesson.answer);
  await page.evaluate(recordAnnouncements);
  await button(page, words.lesson.next).click();
  await expect(caption(page)).toHaveText(last.caption);
  // The result would be announced before the takeaway is withdrawn.
  await expect(page.locator('#spoken-caption')).toBeEmpty();
  const announced = await page.evaluate(() => window.announced);
  expect(announced).toEqual([...new Set(announced)]);
});
