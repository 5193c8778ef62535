// Free play answers the latest action, for the eye, the keyboard, the remote and a screen reader.
import { words } from '../../../www/words/words.js';
import { recordAnnouncements } from './captions.js';
import { speedUpClock } from './clock.js';
import { expect, expectAccessible, expectCaption, openRun, press, status, test } from './fixtures.js';
import { settled, stepOf } from './lesson.js';

const caption = (page) => page.getByRole('heading', { level: 1 });
const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });

test.beforeEach(({ page }) => speedUpClock(page));

test('a kill is asked and answered once, and the earlier question comes back by key @journey', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6\nat 0s inject 1 pizza');
  await expect(caption(page)).toContainText('All six say pizza.');
  await page.evaluate(recordAnnouncements);
  await node(page, 3).click();
  const answer = 'All five know that node 3 is dead.';
  await expect(caption(page)).toHaveText(answer);
  await expect(status(page)).toContainText(/5 of 5 know that node 3 is dead, [\d.]+ s after the kill/);
  await expect(node(page, 1)).toHaveText(/3 is dead$/);
  await expect(page.getByRole('list', { name: words.storyLines.title }).locator('> li > button')).toHaveText([
    /^Injected pizza at node 1: all 6 in [\d.]+\ss$/,
    /^Killed node 3: all 5 marked it dead in [\d.]+\ss$/,
  ]);
  await expectAccessible(page);
  const announced = await page.evaluate(() => window.announced);
  expect([announced[0], announced.at(-1)]).toEqual(['You killed node 3. When does everyone know?', answer]);
  expect(announced).toEqual([...new Set(announced)]);
  await page.keyboard.press('Backspace');
  await expect(caption(page)).toContainText('All six say pizza.');
  await page.getByRole('button', { name: /^Killed node 3/ }).click();
  await expect(caption(page)).toHaveText(answer);
});

test('SWIM that stays split after Heal offers Join, which the remote presses @exhaustive', async ({ page }) => {
  await openRun(
    page,
    'protocol swim\nnodes 6\nat 0s partition 1-3 | 4-6\nat 90s heal\n# stands at 91000000 us, digest 0123456789abcdef',
  );
  await press(page, 'Close');
  await expect(caption(page)).toContainText(words.question.waiting.join);
  await expect(page.getByRole('button', { name: 'Join', exact: true })).toBeVisible();
  await page.keyboard.press('PageDown');
  await press(page, 'Play');
  await expect(caption(page)).toHaveText('All six see everyone.');
});

test('Partition cuts off a master or the leader, and Heal ends a client’s reply @exhaustive', async ({ page }) => {
  await openRun(page, 'protocol redis\nnodes 6');
  await press(page, 'Partition');
  await expectCaption(page, 'You cut off node 1. Which side serves clients?');
  await expect(node(page, 4)).toContainText('serves');
  await expect(node(page, 1)).toContainText('refuses');
  await node(page, 1).focus();
  await page.locator('#deck [data-action=own], #deck [data-action=get]').click();
  await expectCaption(page, /CLUSTERDOWN/);
  await press(page, 'Heal');
  await expect(caption(page)).toContainText('No node refuses clients anymore.');

  await openRun(page, 'protocol consul\nnodes 6');
  const leader = await page.getByRole('button', { name: /^Node \d,.*leader/ }).getAttribute('data-node');
  await press(page, 'Partition');
  await expectCaption(page, `You cut off node ${leader}. Which side has a leader?`);
});

test('an action during a lesson is answered as in free play', async ({ page }) => {
  const step = stepOf('swim', 'first');
  await page.goto(`index.html${step.hash}`);
  await settled(page, step.key);
  await node(page, 2).click();
  await expectCaption(page, 'You killed node 2. When does everyone know?');
  await expect(status(page)).toContainText('that node 2 is dead');
  await press(page, words.lesson.return);
  await settled(page, step.key);
  await expect(status(page)).not.toContainText('the kill');
});

test('Forward plays a paused question to its next step, whose caption has the same size', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6');
  await press(page, 'Pause');
  await node(page, 3).click();
  await expect(caption(page)).toHaveText('You killed node 3. When does everyone know?');
  const size = await caption(page).evaluate((element) => getComputedStyle(element).fontSize);
  const last = page.getByRole('list', { name: 'Events' }).getByRole('listitem').last();
  for (const [step, text] of [
    ['probe failed', 'probes node 3'],
    ['suspect node 3', 'Suspicions spread by gossip'],
  ]) {
    await page.keyboard.press('PageDown');
    await expect(last).toContainText(step);
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
    await expect(caption(page)).toContainText(text);
    await expect(caption(page)).toHaveCSS('font-size', size);
  }
  await press(page, 'Play');
  await expect(caption(page)).toHaveText('All five know that node 3 is dead.');
});

test('the remote walks back and forth through the steps, and a bar returns to its round @exhaustive', async ({
  page,
}) => {
  await openRun(page, 'protocol swim\nnodes 6\nat 0s kill 3');
  await expect(caption(page)).toHaveText('All five know that node 3 is dead.');
  const current = page.getByRole('list', { name: 'Events' }).locator('[aria-current=true]');
  for (const [key, step] of [
    ['PageUp', 'timer ran out'],
    ['PageUp', 'confirmation'],
    ['PageDown', 'timer ran out'],
  ]) {
    await page.keyboard.press(key);
    await expect(current).toContainText(step);
  }
  await expect(status(page)).toContainText('1 of 5 knows');

  await openRun(page, 'protocol rumor\nnodes 50\nset clock rounds\nat 0s inject 1 pizza');
  await expect(caption(page)).toContainText('All 50 say pizza.');
  await press(page, 'Round 1: 2 nodes');
  await expect(status(page)).toContainText('2 of 50 say pizza');
  await expect(page.getByRole('button', { name: /^Round \d+: 50 nodes/ })).toBeVisible();
  await expectAccessible(page);
});
