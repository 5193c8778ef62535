// The title names the system and its size, and its menu changes both.
import { words } from '../../../www/words/words.js';
import { speedUpClock } from './clock.js';
import { expect, expectAccessible, expectCaption, newProfile, openRun, press, status, test } from './fixtures.js';
import { settled, stepOf } from './lesson.js';
import { sample, variant } from './sampling.js';
import { chooseSetting, enterSetting } from './what-if.js';

const title = (page) => page.locator('#title');
const opener = (page) => title(page).getByRole('button');
const menu = (page) => page.getByRole('dialog', { name: words.actions.title[0] });
const option = (page, name) => menu(page).getByRole('button', { name: new RegExp(`^${name}( ✓)?$`) });

async function choose(page, name) {
  await opener(page).click();
  await option(page, name).click();
}

test('each choice starts a run, and is one step in the history @journey', async ({ page }) => {
  await page.goto('index.html');
  await expect(opener(page)).toHaveText('Rumor mongering · 4 nodes');
  await choose(page, 'Redis Cluster');
  await expect(opener(page)).toHaveText('Redis Cluster · 6 nodes');
  await choose(page, '12');
  await expect(status(page)).toContainText('of 12 ');
  await choose(page, '12');
  await expect(menu(page)).toBeHidden();
  for (const text of ['Redis Cluster · 6 nodes', 'Rumor mongering · 4 nodes']) {
    await page.goBack();
    await expect(opener(page)).toHaveText(text);
  }
});

test('a size waits for Inject and shows the doubling, the next size recalls it, and rounds have no latency @exhaustive', async ({
  page,
}) => {
  await speedUpClock(page);
  await page.goto('index.html');
  await choose(page, '50');
  await expectCaption(page, words.title.nowRounds);
  await expect(status(page)).toContainText(words.status.nothing);
  await expect(page.locator('#deck .proposed')).toHaveText('Inject');
  await press(page, 'Inject');
  await expect(page.getByRole('button', { name: 'Round 2: 4 nodes' })).toBeVisible();
  await expect(status(page)).toContainText('50 of 50 say pizza');
  const last = await page.getByRole('button', { name: /: 50 nodes$/ }).textContent();
  await choose(page, '1,000');
  await expect(page.getByText(`Previous run: 50 nodes took ${/\d+/.exec(last)} rounds`)).toBeVisible();
  await choose(page, '50');
  await expect(opener(page)).toContainText('50 nodes');
  await page.keyboard.press(',');
  await expect(page.locator('[data-setting=loss]')).toBeVisible();
  await expect(page.locator('[data-setting=latency]')).toHaveCount(0);
  const ignoredLatency = await chooseSetting(page, 'latency');
  await expect(ignoredLatency).toBeDisabled();
  await expect(ignoredLatency).toHaveAttribute('placeholder', words.whatIf.noLatency.placeholder);
  await enterSetting(page, 'nodes', '4');
  await expect(page.getByText(words.whatIf.usesTimers)).toBeVisible();
  await press(page, words.actions.keepSetting[0]);
  // The key would close What if while Keep is still waiting for the engine.
  await expect(page.locator('#top > [data-action=undo]')).toHaveText('Undo: 4 nodes');
  await page.keyboard.press(',');
  const latency = await chooseSetting(page, 'latency');
  await expect(latency).toBeEnabled();
  await expect(latency).toHaveValue('700–900 ms');
});

for (const nodes of [4, 6, 12]) {
  test(`after a visit to SWIM, node 3 of ${nodes} still needs anti-entropy`, variant(nodes === 6), async ({ page }) => {
    await speedUpClock(page);
    await page.goto('index.html');
    await choose(page, 'SWIM');
    await expect(opener(page)).toHaveText('SWIM · 6 nodes');
    await choose(page, 'Rumor mongering');
    await expect(opener(page)).toHaveText('Rumor mongering · 6 nodes');
    await choose(page, String(nodes));
    await expect(opener(page)).toHaveText(`Rumor mongering · ${nodes} nodes`);
    const third = page.getByRole('button', { name: /^Node 3,/ });
    await third.click();
    await press(page, 'Inject');
    await expect(status(page)).toContainText(/No sends left|Nobody is spreading/i);
    await press(page, 'Restart');
    await expect(page.locator('#sentence')).toContainText(words.story.lacks([3], 'pizza'));
    await expect(page.locator('#deck .proposed')).toHaveText('Anti-entropy');
    await expect(third).not.toContainText(words.about.says('pizza'));
    await press(page, 'Anti-entropy');
    await expect(third).toContainText(words.about.says('pizza'));
  });
}

test('by keyboard, a size over the limit is refused with the limit, and dismissing kills no node', async ({ page }) => {
  await openRun(page, 'protocol redis\nnodes 6');
  await page.keyboard.press(';');
  await expect(option(page, 'Redis Cluster')).toBeFocused();
  await expectAccessible(page);
  await menu(page).getByRole('textbox').fill('3,000');
  await page.keyboard.press('Enter');
  await expect(menu(page)).toContainText('up to 2000 nodes, not 3000');
  await menu(page).getByRole('textbox').fill('9');
  await page.keyboard.press('Enter');
  await expect(opener(page)).toHaveText('Redis Cluster · 9 nodes');

  await opener(page).click();
  await expect(menu(page)).toBeVisible();
  const { x, y, height } = await page.getByRole('button', { name: /^Node 1,/ }).boundingBox();
  await page.mouse.click(x + 20, y + height - 20);
  await expect(menu(page)).toBeHidden();
  await page.keyboard.press('k');
  await expect(status(page)).toContainText(words.status.up(8, 9));
});

test('the title stays in Present, where a remote reaches it through What if', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 6');
  for (const key of ['p', 'F5']) await page.keyboard.press(key);
  await expect(title(page)).toHaveCSS('opacity', '1');
  await expect(async () => {
    await page.keyboard.press('PageUp');
    expect(await opener(page).evaluate((element) => getComputedStyle(element).outline)).toMatch(/solid 4px/);
  }).toPass({ intervals: [0] });
  await page.keyboard.press('PageDown');
  await expect(option(page, 'SWIM')).toBeFocused();
  for (const key of ['PageUp', 'PageDown']) await page.keyboard.press(key);
  await expect(opener(page)).toHaveText('Serf · 6 nodes');
});

test('a phone shows the whole menu', async ({ browser, baseURL }) => {
  const page = await newProfile(browser, { baseURL, hasTouch: true, viewport: { width: 390, height: 844 } });
  await openRun(page, 'nodes 4');
  await opener(page).tap();
  await expect(menu(page).getByText(words.title.note)).toBeInViewport({ ratio: 1 });
  await option(page, 'Riak').tap();
  await expect(opener(page)).toHaveText('Riak · 8 nodes');
});

test('a link can fix the size or the system, and a lesson or an embed offers no choice @sampled', async ({ page }) => {
  await openRun(page, 'nodes 5', '?lock=nodes');
  await opener(page).click();
  await expect(menu(page).getByRole('group', { name: words.title.nodes })).toHaveCount(0);
  await option(page, 'Dynamo').click();
  await expect(opener(page)).toHaveText('Dynamo · 5 nodes');

  await openRun(page, 'nodes 5', '?lock=protocol,topology');
  await opener(page).click();
  await expect(menu(page).getByRole('group')).toHaveCount(1);

  for (const query of sample(3, ['?lock=all', '?only=inject,kill', '?hide=settings', '?embed', '?hide=title'])) {
    await openRun(page, 'nodes 5', query);
    await page.keyboard.press(';');
    await expect(title(page)).toContainText('Push gossip · 5 nodes');
    await expect(title(page).locator('p')).toBeVisible({ visible: !/embed|title/.test(query) });
    await expect(menu(page)).toHaveCount(0);
  }

  const step = stepOf('four-nodes', 'first');
  await page.goto(`index.html${step.hash}`);
  await settled(page, step.key);
  await expect(title(page)).toBeEmpty();
  await page.keyboard.press('k');
  await expect(title(page).locator('p')).toHaveText('Push gossip · 4 nodes');
});

test('a shape is two clicks away, reaches everyone, and is recalled by the next @exhaustive', async ({ page }) => {
  await speedUpClock(page);
  await page.goto('index.html');
  await choose(page, 'Tree');
  await expect(opener(page)).toHaveText('Push gossip · 4 nodes · tree');
  await choose(page, '50');
  await expect(opener(page)).toContainText('50 nodes');
  await press(page, 'Inject');
  await expect(status(page)).toContainText('50 of 50 say pizza');
  const last = await page.getByRole('button', { name: /: 50 nodes$/ }).textContent();
  await choose(page, 'More…');
  await expect(option(page, 'Cube')).toBeFocused();
  await expectAccessible(page);
  await option(page, 'Random').click();
  await expect(opener(page)).toHaveText('Push gossip · 50 nodes · random graph');
  await expect(page.getByText(`Previous run: the tree took ${/\d+/.exec(last)} rounds`)).toBeVisible();
});

test('What if changes the stop rule with the shape, and says so', async ({ page }) => {
  await openRun(page, 'set stop sends\nset k 7\nset latency 700ms..900ms');
  await page.keyboard.press(',');
  const topology = await chooseSetting(page, 'topology');
  await topology.selectOption('star');
  await expect(page.locator('#what-if').getByText(words.whatIf.stopRule())).toBeVisible();
  await expect(opener(page)).toHaveText('Push gossip · 4 nodes · star');
});

test('Reset settings clears a storm’s settings, which choosing the same system keeps', async ({ page }) => {
  await page.goto('index.html?present&protocol=serf');
  await press(page, 'Rolling restart…');
  await press(page, 'Start a storm');
  await expect(title(page)).toContainText('kB/s');
  await choose(page, 'Serf');
  await expect(menu(page)).toBeHidden();
  await expect(title(page)).toContainText('kB/s');
  await choose(page, words.title.reset);
  await expect(opener(page)).toHaveText('Serf · 50 nodes');
});

test('the menu adds a node, and the title counts it', async ({ page }) => {
  await openRun(page, 'nodes 6\ntopology line\nset fanout 2');
  await choose(page, 'Add a node');
  await expect(opener(page)).toHaveText('Push gossip · 7 nodes · line fanout 2 · latency 10ms–100ms · 1 more');
});

test('a stored run with a topology that its system ignored opens as a mesh, and offers no shapes', async ({ page }) => {
  await openRun(page, 'protocol redis\nnodes 6\ntopology ring');
  await expect(opener(page)).toHaveText('Redis Cluster · 6 nodes');
  await opener(page).click();
  await expect(option(page, 'SWIM')).toBeVisible();
  await expect(option(page, 'Ring')).toHaveCount(0);
});
