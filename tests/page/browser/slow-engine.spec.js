// The user acts while a request to the engine is pending. The fixture fails a test if the page throws.
import words from '../../../www/words/en.js';
import { dropFile, expect, openRun, press, selectTab, status, test } from './fixtures.js';
import { holdRequests, releaseRequests, untilHeld } from './workers.js';

test('Step through works before the first run has opened', async ({ page }) => {
  await page.addInitScript(holdRequests, ['create']);
  await page.goto('index.html#write');
  await untilHeld(page, 'create');
  await press(page, words.stepper.open);
  await releaseRequests(page, ['create']);
  await expect(page.locator('.debugger [aria-current]')).toBeVisible();
});

test('a smaller run can open while the workbench reads a node that it lacks', async ({ page }) => {
  const side = page.getByRole('complementary', { name: 'Details' });
  await openRun(page, 'protocol swim\nnodes 9');
  await page.keyboard.press('s');
  await page.getByRole('button', { name: /^Node 9,/ }).click({ modifiers: ['Shift'] });
  await expect(side).toContainText('Node 9, up');
  await page.evaluate(holdRequests, ['reports', 'create']);
  await untilHeld(page, 'reports');
  await dropFile(page, 'small.gossip', 'gossip 4\nnodes 3\n');
  await untilHeld(page, 'create');
  await releaseRequests(page, ['reports', 'create']);
  await expect(status(page)).toContainText('of 3 ');
  await expect(side).toBeHidden();
});

test('the nodes of the Topology view never move when a link is added', async ({ page }) => {
  const handle = (node) => page.getByRole('button', { name: new RegExp(`^Link node ${node}:`) });
  const links = page.locator('#views [data-edge]');
  await openRun(page, 'protocol rumor\nnodes 6\ntopology star');
  await page.keyboard.press('s');
  await page.getByRole('tab', { name: 'Topology', exact: true }).click();
  await expect(links).toHaveCount(5);
  await expect(handle(3)).toBeVisible();
  await page.locator('#views').evaluate((panel) => {
    window.positions = new Set();
    const record = () => {
      const { x, y, width, height } = panel.querySelector('[aria-label^="Link node 3:"]').getBoundingClientRect();
      window.positions.add(`${Math.round(x + width / 2)} ${Math.round(y + height / 2)}`);
    };
    record();
    new MutationObserver(record).observe(panel, { subtree: true, childList: true, attributes: true });
  });
  await page.evaluate(holdRequests, ['advance', 'create']);
  await untilHeld(page, 'advance');
  await handle(2).dragTo(handle(3));
  await untilHeld(page, 'create');
  // The old run's last frame makes the view ask for its graph, and the new run answers.
  await page.evaluate(holdRequests, ['graph']);
  await releaseRequests(page, ['advance']);
  await untilHeld(page, 'graph');
  await releaseRequests(page, ['create', 'graph']);
  await expect(links).toHaveCount(6);
  await expect(page.locator('.view.outdated')).toHaveCount(0);
  expect(await page.evaluate(() => [...window.positions])).toHaveLength(1);
});

test('a reload and Back keep the last action on screen, without asking the engine', async ({ page }) => {
  const node = (number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });
  const kill = async (number) => {
    await page.evaluate(holdRequests, ['setup']);
    await node(number).click();
    await expect(node(number)).toHaveText(/down/);
  };
  await page.goto('index.html?nodes=7');
  await kill(3);
  await page.reload();
  await expect(node(3)).toHaveText(/down/);
  await kill(4);
  await dropFile(page, 'other.gossip', 'gossip 4\nnodes 9\n');
  await expect(status(page)).toContainText('of 9 ');
  await page.goBack();
  await expect(status(page)).toContainText(words.status.up(5, 7));
});

for (const [when, kind] of [
  ['before its run has opened', 'setup'],
  ['while its first frame is drawn', 'look'],
]) {
  test(`a video can be canceled ${when}`, async ({ page }) => {
    await openRun(page, 'nodes 4\nat 0s inject 1 pizza');
    await press(page, 'Pause');
    await press(page, 'Share');
    await selectTab(page, words.share.tabs.figure);
    const record = page.getByRole('button', { name: words.share.video, exact: true });
    await expect(record).toBeVisible();
    await page.evaluate(holdRequests, [kind]);
    await record.click();
    await untilHeld(page, kind);
    await press(page, words.share.cancelVideo('0%'));
    await expect(record).toBeVisible();
    await expect(page.getByRole('dialog').getByRole('alert')).toHaveCount(0);
  });
}
