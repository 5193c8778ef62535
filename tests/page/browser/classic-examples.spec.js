// A lecturer reaches each classic example from the first screen, in at most six clicks and without the workbench.
// The merge has a file of its own.
import { expect, status, test } from './fixtures.js';

const MAX_CLICKS = 6;
const SLOW = { timeout: 90_000 };

/** Opens the first screen in Present, and chooses a system. Returns ways to click that count the clicks. */
async function choose(page, system) {
  let clicks = 0;
  const click = (locator) => {
    clicks += 1;
    expect(clicks).toBeLessThanOrEqual(MAX_CLICKS);
    return locator.click();
  };
  const press = (name, within = page) => click(within.getByRole('button', { name, exact: true }));
  async function pick(name) {
    await click(page.locator('#title').getByRole('button'));
    await press(name, page.getByRole('dialog'));
    await expect(page.getByRole('dialog')).toBeHidden();
  }
  await page.goto('index.html?present');
  await pick(system);
  await expect(page.locator('#title')).toContainText(system);
  return { press, pick, caption: page.getByRole('heading', { level: 1 }) };
}

test('the central server', async ({ page }) => {
  const { press, pick } = await choose(page, 'Central server');
  await pick('50');
  await expect(status(page)).toContainText('49 requests per second at the master');
  await press('Kill');
  await press('Inject');
  await expect(page.locator('.story')).toContainText('stuck at 1 of 49');
  await expect(page.locator('.note.load')).toHaveText('Requests per second at the master: 0');
});

test('a gossip storm, and the same seed at the slow pace @exhaustive', async ({ page }) => {
  test.slow();
  const { press, caption } = await choose(page, 'Serf');
  await press('Rolling restart…');
  await press('Start a storm');
  await expect(page.locator('.queue-title')).toContainText('Nodes whose queue makes acks late');
  await expect(page.getByRole('button', { name: 'Try slow restarts' })).toBeVisible(SLOW);
  const [, victims] = /(\d\d) running nodes were/.exec(await caption.innerText());
  await press('Try slow restarts');
  await expect(status(page)).toContainText(
    `Fast restarts: ${victims} running nodes were marked dead; Slow restarts: 0`,
  );
  await expect(page.locator('.note.load')).toContainText(/Restarted [2-9] of 47 nodes, 2\ss apart/);
  await expect(page.locator('.queue-chart')).toContainText(/Fast: up to [34]\d\s*Slow: up to [1-3]\b/);
});

test('a phone starts the storm from More, and a remote confirms it', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const { press } = await choose(page, 'SWIM');
  await press('More');
  await press('Rolling restart…');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.below-strip')).toContainText('queues too long');
});

test('split views @exhaustive', async ({ page }) => {
  test.slow();
  const { press, caption } = await choose(page, 'SWIM');
  await press('Partition');
  await expect(caption).toHaveText('All six are running, and each side says that the other is dead.', SLOW);
  await expect(page.locator('[data-node="1"]')).toHaveAccessibleName(/4–6 are dead/);
});

test('a Cassandra join', async ({ page }) => {
  const { pick } = await choose(page, 'Cassandra');
  await pick('Add a node');
  await expect(page.locator('.story')).toContainText(/Node 7 told node [123]/);
  await expect(page.locator('[data-node="1"]')).toHaveAccessibleName(/seed/);
});

test('a Consul lookup @exhaustive', async ({ page }) => {
  test.slow();
  const { press, caption } = await choose(page, 'Consul');
  await press('Register');
  await expect(page.locator('.story')).toContainText('Updated web at 4');
  await press('Kill');
  await press('Look up');
  await expect(page.locator('.story')).toContainText('on 1, 4, 7 (4 is stale)');
  await expect(caption).toContainText('All seven know that node 4 is dead', SLOW);
  // The leader's change takes one more message to reach the other servers.
  const round = async () => Number(/round (\d+)/i.exec(await status(page).textContent())[1]);
  await expect.poll(round, SLOW).toBeGreaterThan((await round()) + 1);
  await press('Look up');
  await expect(caption).toHaveText('Node 5 asks where web runs. The answer leaves out node 4.');
});

test('heartbeats', async ({ page }) => {
  const { press } = await choose(page, 'Gossiped heartbeats');
  await press('Kill');
  await expect(page.getByRole('button', { name: /\d is silent/ })).toHaveCount(3);
});
