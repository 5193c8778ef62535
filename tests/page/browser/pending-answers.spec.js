// A later Back or link wins over whatever was still waiting for a worker.
import { words } from '../../../www/words/words.js';
import { expect, openRun, press, status, test } from './fixtures.js';
import { settled, stepOf } from './lesson.js';
import { variant } from './sampling.js';
import { answer, raiseSetting, showResults } from './what-if.js';
import { holdRequests, releaseRequests, untilHeld } from './workers.js';

const action = (page, name) => page.getByRole('button', { name: words.actions[name][0], exact: true }).click();

/** Opens 4 nodes, and keeps 5 in What if. */
async function openTwoRuns(page) {
  await openRun(page, 'protocol rumor\nnodes 4\nset interval 10s\nat 0s inject 1');
  await page.keyboard.press(',');
  await raiseSetting(page, 'nodes');
  await press(page, words.actions.keepSetting[0]);
  await expect.poll(() => page.evaluate(() => history.state['gossip-workshop.origin'])).not.toBe('');
  await expect(status(page)).toContainText('of 5 ');
}

async function showDetails(page) {
  await page.keyboard.press(',');
  await raiseSetting(page, 'loss');
  await showResults(page);
  await action(page, 'resultDetails');
  await expect(page.locator('.before .dot').first()).toBeVisible();
}

/** Releases a request. A kill takes its turn after the action that made it, so that action has ended by then. */
async function release(page, request) {
  await releaseRequests(page, [request]);
  // The title's menu takes all keys until the earlier run is back.
  await expect(status(page)).toContainText('of 4 ');
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press('k');
  await expect(status(page)).toContainText(words.status.down(1));
}

/** The request that is held back, and what the user does to make it. */
const PENDING = {
  'two changes in What if': [
    'prepareChange',
    async (page) => {
      await raiseSetting(page, 'fanout');
      await raiseSetting(page, 'fanout');
    },
  ],
  'All values': ['sweepable', (page) => action(page, 'allValues')],
  'This run': ['create', (page) => answer(page, 'own').click()],
  'a size from the title': [
    'check',
    async (page) => {
      await page.locator('#title button').click();
      await page.getByRole('button', { name: '50', exact: true }).click();
    },
  ],
  'New run': ['check', (page) => action(page, 'newRun')],
  'a link in the Topology tab': [
    'parse',
    async (page) => {
      const handle = (node) => page.getByRole('button', { name: new RegExp(`^Link node ${node}:`) });
      await page.keyboard.press('s');
      await page.getByRole('tab', { name: 'Topology', exact: true }).click();
      await handle(2).dragTo(handle(3));
    },
  ],
};

const IN_TRIAL = ['two changes in What if', 'All values', 'This run'];

for (const [index, [name, [request, act]]] of Object.entries(PENDING).entries()) {
  test(`Back wins over ${name}`, variant(index % 3 === 0), async ({ page }) => {
    await openTwoRuns(page);
    if (IN_TRIAL.includes(name)) await showDetails(page);
    await page.evaluate(holdRequests, [request]);
    await act(page);
    await untilHeld(page, request);
    // The first Back closes What if, and the second leaves the run.
    if (IN_TRIAL.includes(name)) await page.goBack();
    await page.goBack();
    await release(page, request);
    await expect(status(page)).toContainText('of 4 ');
    await expect(page.locator('#title')).not.toContainText(/fanout|loss/);
    await expect(page.locator('dialog[open], html[data-compare]')).toHaveCount(0);
  });
}

test('a lesson link wins over a change in What if @exhaustive', async ({ page }) => {
  const step = stepOf('four-nodes', 'first');
  await openTwoRuns(page);
  await page.keyboard.press(',');
  await page.evaluate(holdRequests, ['prepareChange']);
  await raiseSetting(page, 'fanout');
  await untilHeld(page, 'prepareChange');
  await page.evaluate((hash) => location.assign(hash), step.hash);
  await settled(page, step.key);
  await release(page, 'prepareChange');
  await expect(status(page)).toContainText('of 4 ');
  await expect(page.locator('#what-if')).toBeHidden();
});
