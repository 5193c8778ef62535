// The notice for a run that a limit of the simulator has changed.
import words from '../../../www/words/en.js';
import { expect, linkTo, press, status, test } from './fixtures.js';
import { raiseSetting } from './what-if.js';

test('a run that reaches a limit of the simulator says so in a line that opens the details', async ({ page }) => {
  const commands = 'at 0s kill 2; at 1ms restart 2';
  await page.goto(linkTo(`gossip 6; protocol swim; nodes 40; seed 1; set latency 0.1ms; ${commands}`, '?present'));
  const line = page.getByRole('button', { name: words.notice.limitLine });
  const details = page.getByText(words.notice.limits['join-contacts']);
  await expect(line).toBeInViewport();
  await expect(details).toBeHidden();
  const deck = await page.locator('#deck').boundingBox();
  expect((await line.boundingBox()).y).toBeCloseTo(deck.y + deck.height, 0);
  await line.click();
  await expect(details).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(details).toBeHidden();
  await press(page, words.actions.newRun[0]);
  await expect(line).toHaveCount(0);
});

test('What if says how many of its runs reached a limit', async ({ page }) => {
  // The restart reaches the limit, and What if repeats a restart only if the link forbids its own experiment.
  const scenario = 'gossip 6; protocol swim; nodes 40; set latency 1ms; at 0s kill 2,3; at 1s restart 2';
  await page.goto(linkTo(scenario, '?only=whatIf'));
  await expect(status(page)).toContainText('of 40');
  await press(page, words.actions.whatIf[0]);
  await raiseSetting(page, 'nodes');
  // There are 20 runs with each value.
  await expect(page.locator('#what-if-panel')).toContainText(words.notice.limitedRuns(40));
});
