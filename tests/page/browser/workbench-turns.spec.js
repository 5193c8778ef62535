// What keeps the workbench for its timeline, and default cases that must be whole on a laptop's screen.
import { words } from '../../../www/words/words.js';
import { expect, expectAccessible, openRun, press, status, test } from './fixtures.js';
import { chooseSetting } from './what-if.js';

test.use({ viewport: { width: 1366, height: 768 } });

const SWIM = 'protocol swim\nnodes 6\nat 0s kill 1';
const label = (action) => words.actions[action][0];
const timeline = (page) => page.getByRole('slider', { name: words.timeline.name });

async function openWhatIfOverWorkbench(page, scenario) {
  await openRun(page, scenario);
  await page.keyboard.press('s');
  await expect(timeline(page)).toBeVisible();
  await page.keyboard.press(',');
  await expect(timeline(page)).toBeHidden();
}

test('the workbench takes over both sides of This run, and their Close covers no heading', async ({ page }) => {
  await openWhatIfOverWorkbench(page, SWIM);
  await page.keyboard.press('v');
  await (await chooseSetting(page, 'protocol')).selectOption('heartbeat');
  await expect(page.locator('#twin')).toBeVisible();
  await expectAccessible(page);
  await press(page, label('workbench'));
  await expect(timeline(page)).toBeVisible();
  await expect(page.locator('#what-if')).toBeHidden();
  const heading = page.locator('.versus.right');
  await expect(heading).toHaveText('All-to-all heartbeats');
  const headingEnd = await heading.evaluate((element) => {
    const range = document.createRange();
    range.selectNodeContents(element);
    return range.getBoundingClientRect().right;
  });
  expect(headingEnd).toBeLessThan((await page.locator('.versus-close').boundingBox()).x);
  await press(page, words.notice.close);
  await expect(heading).toBeHidden();
  await expect(timeline(page)).toBeVisible();
});

test('a failure that is kept brings the workbench back, and stands beside the cluster @exhaustive', async ({
  page,
}) => {
  await openWhatIfOverWorkbench(page, 'protocol swim\nnodes 5\nat 0s kill 2');
  await press(page, words.top.more);
  await press(page, label('findFailure'));
  await press(page, label('startSearch'));
  await press(page, label('keepFailure'));
  const steps = page.locator('#details .find-failure').getByRole('listitem');
  await expect(steps.last()).toHaveText(/declares node \d dead/);
  await expect(timeline(page)).toBeVisible();
  await expectAccessible(page);
  await page.reload();
  await expect(steps.last()).toBeVisible();
  await press(page, label('closeSearch'));
  await expect(steps).toHaveCount(0);
  await expect(timeline(page)).toBeVisible();
});

test('on a phone, a found failure stays in view, since the workbench would hide it in a closed sheet @exhaustive', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openWhatIfOverWorkbench(page, 'protocol swim\nnodes 5\nat 0s kill 2');
  await press(page, words.top.more);
  await press(page, label('findFailure'));
  await press(page, label('startSearch'));
  const verdict = page.locator('body > .find-failure li').last();
  await expect(verdict).toHaveText(/declares node \d dead/);
  await expect(verdict).toBeVisible();
  await press(page, label('keepFailure'));
  await expect(verdict).toBeVisible();
  await page.reload();
  await expect(verdict).toBeVisible();
});

test('the workbench’s tabs share one line, and Why? shows its whole story', async ({ page }) => {
  await openRun(page, `${SWIM}\n# stands at 10000000 us, digest 0000000000000000`);
  await press(page, words.notice.close);
  await expect(status(page)).toContainText(words.status.found(1, 1));
  await page.keyboard.press('s');
  const tabs = page.getByRole('tab');
  await expect(tabs).toHaveCount(10);
  expect(await tabs.evaluateAll((all) => new Set(all.map(({ offsetTop }) => offsetTop)).size)).toBe(1);
  await tabs.first().focus();
  for (let step = 0; step < 2; step++) await page.keyboard.press('ArrowLeft');
  await expect(page.getByRole('tabpanel', { name: words.workbench.statistics })).toBeVisible();
  await expectAccessible(page);

  await press(page, label('workbench'));
  await page.getByRole('button', { name: /^Node 4,/ }).click({ button: 'right' });
  await page.getByRole('dialog').getByText(words.card.why).click();
  const view = page.locator('#views [data-view=sequence]');
  await expect(view).toContainText('node 1 crashes');
  await expect(view).not.toHaveClass(/scrolls/);
  await press(page, words.notice.close);
  await expect(page.locator('#stage')).toBeVisible();
});

test('a reload keeps the workbench’s tab and the speed', async ({ page }) => {
  await openRun(page, 'nodes 6\nat 0s inject 1');
  await page.keyboard.press('s');
  const tab = page.getByRole('tab', { name: 'Topology' });
  const speed = page.getByLabel('Speed', { exact: true });
  await tab.click();
  await speed.selectOption('5');
  await expect(speed).toHaveValue('5');
  await page.reload();
  await expect(tab).toHaveAttribute('aria-selected', 'true');
  await expect(speed).toHaveValue('5');
});

test('on a phone, the run time does not cover the timeline', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openRun(page, 'nodes 6');
  await page.keyboard.press('s');
  await expect(page.locator('.track .now')).toBeVisible();
  const [line, time] = await Promise.all(['.seen', '.now'].map((part) => page.locator(`.track ${part}`).boundingBox()));
  const below = await page.getByRole('button', { name: 'Settings', exact: true }).boundingBox();
  expect(time.y).toBeGreaterThanOrEqual(line.y + line.height);
  expect(time.y + time.height).toBeLessThanOrEqual(below.y);
});
