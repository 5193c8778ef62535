// The story of a run stays on screen, and the lecturer can go back to any part of it.
import { words } from '../../../www/words/words.js';
import { speedUpClock } from './clock.js';
import { expect, expectAccessible, expectCaption, openRun, press, status, test } from './fixtures.js';

const CAP = `protocol dynamo
nodes 6
seed 1
at 0.304851s partition 1-3 | 4-6
at 1.18263s put 5 item pizza
at 9.654953s put 2 item soup
at 11.124574s get 5
at 12.625098s heal
at 15.129641s get 5
# stands at 16000000 us, digest 0123456789abcdef`;
const CAP_LINES = [
  /^Split 1–3 from 4–6/,
  'Added pizza at node 5: accepted',
  'Added soup at node 2: accepted',
  'Read at node 5: only pizza, stale',
  /^Healed the network: all 3 have both in [\d.]+\ss$/,
  'Read at node 5: pizza and soup',
];

const caption = (page) => page.getByRole('heading', { level: 1 });
const story = (page) => page.getByRole('list', { name: words.storyLines.title });
const lines = (page) => story(page).locator('> li > button');
const current = (page) => story(page).locator('[aria-current=step]');

async function openCap(page) {
  await openRun(page, CAP);
  // The digest is made up, and a notice says so.
  await press(page, 'Close');
}

/** Presses a key until a line is the current one. */
async function walkTo(page, key, line, text) {
  await expect(async () => {
    await page.keyboard.press(key);
    await expect(line).toHaveText(text, { timeout: 500 });
  }).toPass({ intervals: [0] });
}

test.beforeEach(({ page }) => speedUpClock(page));

test('the CAP story fits beside the cluster, and a click or the remote returns to any line @exhaustive', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openCap(page);
  await expect(lines(page)).toHaveText(CAP_LINES);
  for (const line of await lines(page).all()) await expect(line).toBeInViewport({ ratio: 0.99 });
  expect(await story(page).evaluate((list) => parseFloat(getComputedStyle(list).fontSize))).toBeGreaterThanOrEqual(22);

  await lines(page).nth(3).click();
  await expect(caption(page)).toContainText('Stale read at node 5');
  await expect(story(page).locator('> [data-later] > button')).toHaveText(CAP_LINES.slice(4));
  await expectAccessible(page);
  await page.keyboard.press('Backspace');
  await expect(current(page)).toHaveText(CAP_LINES[2]);
  await walkTo(page, 'PageUp', current(page), CAP_LINES[0]);
  await walkTo(page, 'PageDown', current(page), CAP_LINES[5]);
  await expect(caption(page)).toContainText('Fresh read at node 5');
});

test('a phone shows the current line, which opens the story as a sheet', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openCap(page);
  const line = page.getByTitle(words.storyLines.open);
  await expect(line).toHaveText(CAP_LINES[5]);
  await line.click();
  await expect(lines(page)).toHaveText(CAP_LINES);
  await expect(story(page)).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
  await lines(page).nth(3).click();
  await expect(story(page)).toBeHidden();
  await expect(line).toHaveText(CAP_LINES[3]);
  await expect(caption(page)).toContainText('Stale read at node 5');
  await walkTo(page, 'PageUp', line, CAP_LINES[2]);
});

test('a consequence gets a line, and takes the caption once', async ({ page }) => {
  const script = 'at 0s partition 1-3 | 4-6\nat 0s inject 5 pizza\nat 1s inject 2 sushi\nat 1s heal';
  await openRun(page, `protocol anti-entropy\nnodes 6\nseed 1\n${script}`);
  const lost = words.storyLines.lossCaptions.version('pizza', 'sushi');
  await expectCaption(page, lost);
  await expect(caption(page)).toContainText('All six say sushi.');
  await expect(status(page)).toContainText('6 of 6 say sushi');
  await press(page, 'Lost pizza to sushi');
  await expect(caption(page)).toHaveText(lost);
});
