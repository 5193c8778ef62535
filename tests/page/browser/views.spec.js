// The workbench's tabs, and the views in them.
import { readFile } from 'node:fs/promises';
import words from '../../../www/words/en.js';
import { expect, expectAccessible, openRun, press, selectTab, status, test } from './fixtures.js';

const tab = (page, name) => page.getByRole('tab', { name, exact: true });
const panel = (page) => page.locator('#views[role=tabpanel]');
const links = (page) => panel(page).locator('[data-edge]');
const handle = (page, node) => page.getByRole('button', { name: new RegExp(`^Link node ${node}:`) });

async function openTab(page, scenario, name, query) {
  await openRun(page, scenario, query);
  await page.keyboard.press('s');
  await tab(page, name).click();
}

test('the tabs work by keyboard, and closing the workbench closes the views @journey', async ({ page }) => {
  await openTab(page, 'protocol swim\nnodes 5\nat 0s kill 3', 'Cluster');
  await tab(page, 'Cluster').focus();
  for (const name of ['Code', 'Sequence', 'State', 'Chart', 'Topology']) {
    await page.keyboard.press('ArrowRight');
    await expect(tab(page, name)).toBeFocused();
    await expect(page.getByRole('tabpanel', { name }).locator(`[data-view=${name.toLowerCase()}] > svg`)).toBeVisible();
  }
  await expectAccessible(page);
  await page.keyboard.press('s');
  await expect(page.locator('.view')).toHaveCount(0);
  await expect(page.locator('#stage')).toBeVisible();
});

test('State follows the timeline and checks the nodes it is asked for', async ({ page }) => {
  await openTab(page, 'protocol rumor\nnodes 4\nat 100ms inject 1 "<b>pie"', 'State');
  await expect(panel(page)).toContainText('<b>pie');
  await page.getByRole('slider', { name: 'Timeline' }).press('Home');
  await expect(panel(page)).not.toContainText('pie');
  const focus = page.getByLabel(words.workbench.options.focus);
  await focus.fill('2, 9');
  await focus.press('Enter');
  await expect(focus).toHaveAccessibleDescription(/from 1 to 4/);
  await expect(focus).toHaveAttribute('aria-invalid', 'true');
  await focus.fill('2, 4');
  await focus.press('Enter');
  await expect(panel(page).getByRole('img')).toHaveAccessibleName('State of nodes 2 and 4');
  await panel(page).locator('[data-node="4"]').click();
  await expect(status(page)).toContainText(words.status.down(1));
});

test('a drag adds a link and the keyboard removes one, keeping the positions and the actions', async ({ page }) => {
  await openTab(page, 'protocol rumor\nnodes 6\ntopology star\nat 0s kill 5', 'Topology');
  await expect(links(page)).toHaveCount(5);
  const position = await handle(page, 3).boundingBox();
  await handle(page, 2).dragTo(handle(page, 3));
  await expect(links(page)).toHaveCount(6);
  await page.mouse.move(0, 0);
  expect(await handle(page, 3).boundingBox()).toEqual(position);
  await handle(page, 1).press('Enter');
  await handle(page, 4).press('Enter');
  await expect(links(page)).toHaveCount(5);
  await expect(page.getByRole('combobox', { name: 'Topology' })).toHaveValue('lists 1:2,3,5,6 2:1,3 3:1,2 4: 5:1 6:1');
  await expect(status(page)).toContainText(words.status.down(1));
});

test('a locked topology cannot be edited', async ({ page }) => {
  await openTab(page, 'protocol rumor\nnodes 6\ntopology ring', 'Topology', '?lock=topology');
  // No view has handles until the run's graphs are listed.
  await expect(page.locator('.view-options').getByLabel(words.workbench.options.graph)).toBeVisible();
  await expect(page.locator('.view[aria-busy=false] [data-edge]')).toHaveCount(6);
  await expect(handle(page, 1)).toHaveCount(0);
});

test('a view is saved as a labeled, slide-sized figure', async ({ page }) => {
  await openTab(page, 'protocol cassandra\nnodes 6\nat 0s kill 3', 'Chart');
  await expect(panel(page)).toContainText('threshold');
  await press(page, 'Share');
  await selectTab(page, words.share.tabs.figure);
  const saved = async (name) => {
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
    return readFile(await download.path());
  };
  const svg = String(await saved(words.share.svg));
  expect(svg).toContain('threshold');
  expect(svg).not.toContain('var(--');
  const png = await saved(words.share.png);
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1920, 1080]);
});

test('on a phone the settings and the log are bottom sheets', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openTab(page, 'protocol swim\nnodes 5\nat 0s kill 3', 'State');
  await expect(panel(page)).toBeInViewport({ ratio: 1 });
  await press(page, 'Settings');
  await expect(page.getByLabel('Protocol', { exact: true })).toBeInViewport();
  await press(page, 'Close');
  await tab(page, 'Log').click();
  await expect(page.getByRole('tabpanel', { name: 'Log' })).toContainText(/kill 3|node 3/i);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});

test('Chart draws the spread beside the theory and the run before', async ({ page }) => {
  await openTab(page, 'protocol rumor\nnodes 100\nset clock rounds\nat 0s inject 1', 'Chart');
  await expect(panel(page).locator('[data-line="theory"]')).toBeVisible();
  await page.getByLabel('Nodes', { exact: true }).press('ArrowUp');
  await expect(page.getByLabel('Nodes', { exact: true })).toHaveValue('101');
  await press(page, words.actions.newRun[0]);
  await expect(panel(page).locator('[data-line="100 nodes"]')).toBeAttached();
});
