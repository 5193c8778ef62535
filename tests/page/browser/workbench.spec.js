// The workbench: settings, costs, the log, and time with the futures that were left. Every press rests for a tenth of a second.
import words from '../../../www/words/en.js';
import { expect, expectAccessible, expectCaption, linkTo, press, status, test } from './fixtures.js';
import { ANY, patternOf } from './text.js';

const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });
const field = (page, name) => page.getByLabel(name, { exact: true });
const openTab = (page, name) => page.getByRole('tab', { name, exact: true }).click({ delay: 120 });
const line = (page) => page.getByRole('slider', { name: 'Timeline', exact: true });
const now = async (page) => Number(await line(page).getAttribute('aria-valuenow'));

/** Six nodes that heard pizza, and lost node 3 on the way. */
const PLAYED = 'gossip 8\nprotocol rumor\nnodes 6\nseed 3\nset mode push-pull\nat 1s inject 1\nat 2s kill 3\n';

/** @param {string} [scenario] */
async function open(page, scenario = PLAYED) {
  await page.goto(linkTo(scenario));
  await expect(status(page)).toContainText('round');
  await page.keyboard.press('s');
  await field(page, 'Speed').selectOption('10');
}

async function pause(page) {
  await press(page, 'Pause');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
}

test('what is refused is said at the field, what may change at once does, and the rest lights up New run', async ({ page }) => {
  await open(page);
  for (const [name, absurd, range] of [['Nodes', '0', /1 to/], ['Seed', 'text', /4.?294.?967.?295/], ['Fanout', '99', /1 to 16/], ['Latency', 'soon', /ms/]]) {
    await field(page, name).fill(absurd);
    await field(page, name).press('Tab');
    await expect(field(page, name)).toHaveAttribute('aria-invalid', 'true');
    await expect(field(page, name)).toHaveAccessibleDescription(range);
  }
  await field(page, 'Nodes').fill('200');
  await field(page, 'Seed').fill('7');
  await field(page, 'Fanout').fill('3');
  await field(page, 'Latency').fill('20ms');
  await field(page, 'Packet loss').fill('100%');
  await field(page, 'Packet loss').press('Tab');
  await expectCaption(page, patternOf(words.did.set(ANY, '100%')));
  await press(page, words.actions.newRun[0]);
  await expect(status(page)).toContainText(words.status.up(200, 200));
  await expect(field(page, 'Nodes')).toHaveValue('200');
  await test.step('where nothing was done yet, nothing waits', async () => {
    await field(page, 'Protocol').selectOption('swim');
    await expect(page.getByRole('heading', { level: 1 })).toContainText(words.cluster.killOne);
    await press(page, 'Kill');
    await field(page, 'Protocol').selectOption('rumor');
    await press(page, words.actions.applySettings[0]);
    await expect(page.locator('#title')).toContainText('Rumor mongering');
  });
});

test('a hand on the line goes to any moment that was seen; acting in the past keeps both futures', async ({ page }) => {
  await open(page);
  await expect.poll(() => now(page)).toBeGreaterThan(8e6);
  await pause(page);
  const box = await line(page).boundingBox();
  const drag = async (from, to) => {
    await page.mouse.move(box.x + from * box.width, box.y + 3);
    await page.mouse.down();
    await page.mouse.move(box.x + to * box.width, box.y + 3, { steps: 20 });
    await page.mouse.up();
  };
  await drag(0.3, 1);
  await expect.poll(async () => Number(await line(page).getAttribute('aria-valuemax')) - (await now(page))).toBe(0);
  await drag(0.3, 0);
  await expect(status(page)).toContainText(words.status.runRound(0, [words.status.nothing]));
  await node(page, 2).click({ delay: 120 });
  const other = page.getByRole('group', { name: words.timeline.futures }).getByRole('button', { name: patternOf(words.timeline.future(ANY, ANY, 'inject 1, kill 3')) });
  await other.click({ delay: 120 });
  await expect(status(page)).toContainText(words.status.down(0));
  await line(page).focus();
  await page.keyboard.press('End');
  await expect(status(page)).toContainText(`${words.status.know(5, 5)}, ${words.status.down(1)}`);
  await expect(line(page)).toHaveAttribute('aria-valuetext', /last action: kill 3 at/);
});

test('a line of the log that is pressed while the run plays is the line that acts', async ({ page }) => {
  await open(page);
  await openTab(page, words.log.title);
  const lines = page.getByRole('listitem').getByRole('button');
  await expect.poll(() => lines.count()).toBeGreaterThan(5);
  await lines.nth(3).hover();
  const wanted = await lines.nth(3).textContent();
  const hovered = await now(page);
  await expect.poll(() => now(page), 'the run goes on, and there is more to tell').toBeGreaterThan(hovered + 6e6);
  expect(await lines.nth(3).textContent()).toBe(wanted);
  await lines.nth(3).click({ delay: 120 });
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect.poll(async () => (await now(page)) / 1e6).toBeCloseTo(parseFloat(wanted), 0);
});

test('a node is looked at from the inside, and loses its disk at one press while the run plays', async ({ page }) => {
  await open(page);
  await expect(status(page)).toContainText(`${words.status.know(5, 5)}, ${words.status.down(1)}`);
  await node(page, 3).click({ modifiers: ['Shift'] });
  const side = page.getByRole('complementary', { name: 'Details' });
  await expect(side).toContainText('Node 3, down');
  await press(page, words.inspector.deeds.wipe);
  await expect(side).toContainText('Node 3, up');
  await expect(status(page)).toContainText(`${words.status.know(6, 6)}, ${words.status.down(0)}`);
});

test('every sheet unfolds, nothing keeps anybody out, and it is remembered that it was open @exhaustive', async ({ page }) => {
  await open(page, 'gossip 8\nprotocol swim\nnodes 30\nset zones 3\nat 1s kill 3\n');
  const side = page.getByRole('complementary', { name: 'Details' });
  for (const [name, holds] of [[words.workbench.colors, 'Color'], [words.workbench.statistics, words.costs.each.falseSuspicions[0]], [words.workbench.beliefs, words.beliefSheet.found]]) {
    await openTab(page, name);
    await expect(side.getByRole('tabpanel', { name })).toContainText(holds);
  }
  await expectAccessible(page);
  await page.reload();
  await expect(page.getByRole('tab', { name: words.workbench.beliefs, selected: true })).toBeVisible();
});

test('Speed is the one control: the keys change its field, and the caption agrees with it', async ({ page }) => {
  await open(page);
  const chosen = field(page, 'Speed').locator('option:checked');
  await field(page, 'Speed').blur();
  for (const speed of ['5', '2.5']) {
    await page.keyboard.press('<');
    await expectCaption(page, words.replay.speed(speed));
    await expect(chosen).toHaveText(`${speed}×`);
  }
  await field(page, 'Speed').selectOption('1');
  await field(page, 'Speed').blur();
  await page.keyboard.press('<');
  await expect(chosen).toHaveText('0.5×');
  await press(page, words.top.more);
  await expect(page.locator('#more')).toBeVisible();
  await expect(page.locator('#more').getByRole('button', { name: /^(Slower|Faster)/ })).toHaveCount(0);
});
