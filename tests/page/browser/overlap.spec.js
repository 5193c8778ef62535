// Actions that come before the answer to the previous one.
import { resumeClock, stepUntil } from './clock.js';
import { expect, openRun, status, test } from './fixtures.js';

test('an update outlives its source, two kills share a question, and Undo splits them', async ({ page }) => {
  const click = (node) => page.getByRole('button', { name: new RegExp(`^Node ${node},`) }).click();
  const shows = (text) => async () => expect(await status(page).textContent()).toContain(text);
  const togglePlay = () => page.keyboard.press('.');
  await openRun(page, 'protocol swim\nnodes 6\nat 0s inject 1 pizza\n# stands at 80000 us, digest 0123456789abcdef');
  await page.getByRole('button', { name: 'Close' }).click();
  await click(1);
  await expect(status(page)).toContainText(/of 5 says? pizza/);
  await stepUntil(page, togglePlay, shows('0 of 5 know that node 1 is dead'));
  await togglePlay();
  await resumeClock(page);
  await expect(page.getByRole('button', { name: 'Injected pizza at node 1: all 5' })).toBeVisible();
  await click(3);
  await expect(status(page)).toContainText('0 of 4 know that nodes 1 and 3 are dead');
  await page.keyboard.press('ControlOrMeta+z');
  await expect(status(page)).toContainText('0 of 5 know that node 1 is dead');
});
