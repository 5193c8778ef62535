// The notice for a run that a limit of the simulator has changed.
import words from '../../../www/words/en.js';
import { expect, linkTo, press, status, test } from './fixtures.js';

test('a run that reaches a limit of the simulator says so once', async ({ page }) => {
  const commands = 'at 0s kill 2; at 1ms restart 2';
  await page.goto(linkTo(`gossip 6; protocol swim; nodes 40; seed 1; set latency 0.1ms; ${commands}`));
  const notice = page.getByRole('alert');
  await expect(notice).toContainText(words.notice.limits['join-contacts'], { timeout: 20_000 });
  await notice.getByRole('button', { name: words.notice.close }).click();
  await expect(status(page)).not.toHaveText((await status(page).textContent()) ?? '');
  await expect(notice).toBeHidden();
});

test('What if says how many of its runs reached a limit', async ({ page }) => {
  await page.goto(linkTo('gossip 6; protocol swim; nodes 40; set latency 1ms; at 0s kill 2,3; at 1s restart 2'));
  await expect(status(page)).toContainText('of 40');
  await press(page, words.actions.whatIf[0]);
  await expect(page.locator('#what-if-panel')).toContainText(words.notice.limitedRuns(20));
});
