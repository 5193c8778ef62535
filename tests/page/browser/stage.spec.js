// The stage in a real browser: hands and keys on it. What it paints, and where, is tested without one.
import words from '../../../www/words/en.js';
import { afterCaption, skipTime, speedUpClock } from './clock.js';
import { expect, expectCaption, openRun, status, test } from './fixtures.js';

const node = (page, number) => page.getByRole('button', { name: new RegExp(`^Node ${number},`) });
const sentence = (page) => page.locator('#sentence');

/** Opens a run, with time standing still. */
async function open(page, lines = 'nodes 4\nprotocol rumor\nseed 1') {
  await openRun(page, lines);
  await page.keyboard.press('Home');
  await expect(status(page)).toContainText('round 0');
}

/** Draws from one place on the stage to another, given as shares of its width and height. */
async function drag(page, from, to) {
  const box = await page.locator('#stage').boundingBox();
  const at = ([x, y]) => [box.x + x * box.width, box.y + y * box.height];
  await page.mouse.move(...at(from));
  await page.mouse.down();
  await page.mouse.move(...at(to), { steps: 5 });
  await page.mouse.up();
}

test('a click kills, another restarts; a rectangle chooses many, and one command kills them @journey', async ({ page }) => {
  await open(page);
  await node(page, 3).click({ delay: 120 });
  await expect(status(page)).toContainText(words.status.up(3, 4));
  await node(page, 3).click({ delay: 120 });
  await expect(status(page)).toContainText(words.status.up(4, 4));
  await drag(page, [0.02, 0.02], [0.98, 0.48]);
  await page.keyboard.press('k');
  await expect(status(page)).toContainText(words.status.up(2, 4));
  for (const number of [1, 2]) await expect(node(page, number)).toHaveText(/down/);
});

test('the name of a zone chooses it, by hand and by key', async ({ page }) => {
  await open(page, 'nodes 200\nprotocol rumor\nseed 1\nset zones 4');
  await page.getByRole('button', { name: words.stage.selectZone(words.stage.zone('C'), 50), exact: true }).click();
  await page.keyboard.press('k');
  await expect(status(page)).toContainText(words.status.up(150, 200));
  await page.getByRole('button', { name: words.stage.selectZone(words.stage.zone('A'), 50), exact: true }).focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('k');
  await expect(status(page)).toContainText(words.status.up(100, 200));
});

test('the keyboard goes from node to node, and chooses many too', async ({ page }) => {
  await open(page);
  await node(page, 1).focus();
  await page.keyboard.press('g');
  await page.keyboard.press('ArrowDown');
  await expect(node(page, 4)).toBeFocused();
  await page.keyboard.press('g');
  await page.keyboard.press('k');
  await expect(status(page)).toContainText(words.status.up(2, 4));
  for (const number of [1, 4]) await expect(node(page, number)).toHaveText(/down/);
});

test('the wheel looks closer: nodes stay under the hand and can be struck', async ({ page }) => {
  await open(page, 'nodes 50\nprotocol rumor\nseed 1');
  const before = await node(page, 30).boundingBox();
  await page.mouse.move(before.x + before.width / 2, before.y + before.height / 2);
  await page.mouse.wheel(0, -400);
  await expect.poll(async () => (await node(page, 30).boundingBox()).width).toBeGreaterThan(before.width * 1.2);
  const after = await node(page, 30).boundingBox();
  expect(Math.abs(after.x + after.width / 2 - before.x - before.width / 2)).toBeLessThan(2);
  await node(page, 30).click();
  await expect(node(page, 30)).toHaveText(/down/);
  await page.keyboard.press('0');
  await expect.poll(async () => (await node(page, 30).boundingBox()).width).toBeCloseTo(before.width, 0);
});

test('ten thousand have one button that travels; seen close, each shows what it holds', async ({ page }) => {
  await open(page, 'nodes 10000\nprotocol rumor\nseed 1\nat 0s inject 1');
  await node(page, 1).focus();
  await expect(async () => {
    // The arrow keys bring node 1 back if the zoom has pushed it over the edge.
    for (const key of ['z', 'ArrowRight', 'ArrowLeft']) await page.keyboard.press(key);
    // So large a cluster is redrawn only when the zoom rests, which the next press would prevent.
    await skipTime(page, 1000);
    await expect(node(page, 1)).toHaveText(/table \{/, { timeout: 300 });
  }).toPass({ intervals: [0], timeout: 120_000 });
});

test('cutting a link from a message’s card says that the message still arrives', async ({ page }) => {
  await open(page, 'nodes 4\nprotocol rumor\nseed 1\nset latency 500ms\nat 0s inject 1');
  for (let events = 0; events < 4; events += 1) await page.keyboard.press('Shift+ArrowRight');
  await expect(async () => {
    await page.keyboard.press('u');
    // A second press lets the message go, so the caption must have time to follow the first.
    await expect(sentence(page)).toContainText(/to node \d+: in flight/, { timeout: 5_000 });
  }).toPass({ timeout: 60_000 });
  await page.keyboard.press('/');
  for (const name of [words.card.message.cutLink, words.card.link.cutBoth]) await page.getByRole('button', { name }).click();
  await expect(sentence(page)).toContainText(words.card.message.afterCut.inFlight);
});

test('an arrow’s card follows that message, and Esc lets it go', async ({ page }) => {
  await open(page, 'nodes 4\nprotocol rumor\nseed 1\nset latency 500ms\nat 0s inject 1');
  const way = /from node (\d+) to node (\d+): in flight/;
  // In this run, the fourth event leaves a message in flight. The stage may take a frame to show it.
  for (let events = 0; events < 4; events += 1) await page.keyboard.press('Shift+ArrowRight');
  let [from, to] = [];
  await expect(async () => {
    await page.keyboard.press('u');
    [, from, to] = way.exec(await sentence(page).textContent());
  }).toPass({ timeout: 60_000 });
  await page.keyboard.press('Escape');
  await afterCaption(page, (options) => expect(sentence(page)).not.toHaveText(way, options));
  const [a, b] = await Promise.all([from, to].map((number) => node(page, number).boundingBox()));
  // The arrow is straight, and keeps a little to the left of the line between the nodes.
  const lane = 12 / Math.hypot(b.x - a.x, b.y - a.y);
  const [x, y] = [(a.x + b.x + a.width) / 2 + lane * (b.y - a.y), (a.y + b.y + a.height) / 2 - lane * (b.x - a.x)];
  await page.mouse.click(x, y);
  await page.getByRole('dialog').getByRole('button', { name: words.card.message.follow }).click();
  await expectCaption(page, new RegExp(`from node ${from} to node ${to}: in flight`));
  await expect(status(page)).toContainText(words.status.down(0)); // nobody was struck
  await page.keyboard.press('Escape');
  await afterCaption(page, (options) => expect(sentence(page)).not.toHaveText(way, options));
});

test('a run that is over can be sorted by who heard first, and looked at at any moment', async ({ page }) => {
  await speedUpClock(page);
  await openRun(page, 'nodes 130\nprotocol rumor\nseed 1\nset fanout 3\nat 0s inject 1');
  await page.getByRole('button', { name: words.actions.sort[0], exact: true }).click({ delay: 120 });
  const panel = page.getByRole('region', { name: words.sorted.name });
  await expect(panel).toContainText(/^130/);
  await panel.getByRole('slider', { name: 'Time' }).fill('0');
  await expect(panel).toContainText(/^1\s*of 130/);
  await node(page, 9).click({ button: 'right' });
  await page.getByRole('button', { name: words.card.showPath }).click();
  await expect(panel).toContainText('Node 9 heard it');
  await expect(status(page)).toContainText(words.status.down(0));
  await panel.getByRole('button', { name: words.sorted.back, exact: true }).click({ delay: 120 });
  await expect(panel).not.toContainText('of 130');
});
