// The user's own graph: Custom, edge lists and their saved runs; and the Lab's curve per shape.
import { readFile } from 'node:fs/promises';
import words from '../../../www/words/en.js';
import { dropFile, expect, expectCaption, openRun, press, status, test } from './fixtures.js';
import { patternOf } from './text.js';
import { holdRequests, releaseRequests } from './workers.js';

const EDGES = '0 1\n0 2\n1 2\n2 3\n3 4\n';
const notice = (page) => page.locator('#notice');
const links = (page) => page.locator('#views [data-edge]');

async function chooseCustom(page, lines) {
  await openRun(page, lines);
  await page.keyboard.press('s');
  await page.locator('#set-topology').selectOption({ label: words.settings.custom });
}

async function pickEdges(page) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, words.customGraph.open)]);
  await chooser.setFiles({ name: 'edges.txt', mimeType: 'text/plain', buffer: Buffer.from(EDGES) });
  await expect(notice(page)).toContainText('edges.txt: 5 nodes and 5 two-way links. Ids 0 to 4 became nodes 1 to 5.');
}

test('Custom opens the link editor on the present shape, with a file picker', async ({ page }) => {
  await chooseCustom(page, 'nodes 8\ntopology ring');
  await expect(links(page)).toHaveCount(8);
  await expect(page.locator('#set-topology')).toHaveValue('ring');
  for (const node of [1, 5]) await page.locator(`[data-handle="${node}"]`).press('Enter');
  await expect(links(page)).toHaveCount(9);
  await expect(page.locator('#set-topology')).toHaveValue(/^lists 1:2,5,8 /);
  await pickEdges(page);
  await expect(links(page)).toHaveCount(5);
});

test('Custom offers only a file where there are too many nodes to edit', async ({ page }) => {
  await chooseCustom(page, 'nodes 31');
  await expect(notice(page)).toContainText(words.customGraph.tooLarge(30));
  await pickEdges(page);
});

test('a refused graph changes nothing, and a system without links gives way to a rumor', async ({ page }) => {
  await openRun(page, 'protocol swim\nnodes 7');
  await dropFile(page, 'matrix.txt', '0 1 1\n1 0 0\n1 0 0\n');
  await expect(notice(page)).toContainText('matrix.txt: Line 1: This looks like a matrix.');
  await dropFile(page, 'run.txt', 'nodes 5\nseed 3\n');
  await expect(notice(page)).toContainText('not a scenario');
  await dropFile(page, 'star.txt', Array.from({ length: 20_000 }, (_, i) => `0 ${i + 1}\n`).join(''));
  await expect(notice(page)).toContainText('Use the command line for more.');
  await expect(status(page)).toContainText('of 7 ');
  await dropFile(page, 'friends.txt', 'Al, <b>Bo\n<b>Bo, Cy\n');
  await expect(notice(page)).toContainText('2 is “<b>Bo”');
  await expect(notice(page)).toContainText(words.customGraph.switched('SWIM'));
  await openRun(page, 'nodes 7', '?lock=topology');
  await dropFile(page, 'edges.txt', EDGES);
  await expect(notice(page)).toContainText(words.customGraph.locked);
});

test('a dropped graph gets the result of the command line, whatever its name', async ({ page }) => {
  await openRun(page, 'nodes 7');
  for (const [name, text, result] of [
    ['signed.txt', 'Ada Ben +\nBen Cleo -\nCleo Dev +\n', '4 nodes and 3 two-way links'],
    ['bars', '1|2\n2|3\n', '3 nodes and 2 two-way links'],
    ['ring.txt', '# 4\n1 2\n2 3\n3 4\n4 1\n', '4 nodes and 4 two-way links'],
    ['graph.json', '{\n"edges":\n[]\n}\n', 'Line 1: This is JSON. Save it as an edge list'],
    ['star.lgl', '# 0\n1 3\n2 3\n', 'Line 1: This is an LGL file.'],
  ]) {
    await dropFile(page, name, text);
    await expect(notice(page)).toContainText(`${name}: ${result}`);
  }
});

test('a dropped configuration opens My cluster, and a file that could be either is asked about', async ({ page }) => {
  const redis = 'port 6379\ncluster-enabled yes\ncluster-node-timeout 4000\n';
  const compose = `services:
  cache:
    image: valkey/valkey:8.1
    command: valkey-server --cluster-enabled yes --cluster-node-timeout 4000
`;
  async function expectMyCluster(product) {
    await expect(page.locator('#cluster-title')).toContainText(product);
    await expect(
      page
        .locator('#cluster')
        .getByText(/cluster-node-timeout: 4000/)
        .first(),
    ).toBeVisible();
    await press(page.locator('#cluster'), words.notice.close);
    await expect(page).not.toHaveURL(/#cluster/);
  }
  await openRun(page, 'nodes 7');
  await dropFile(page, 'redis.conf', redis);
  await expectMyCluster('Redis');
  await dropFile(page, 'compose.yml', compose);
  await expectMyCluster('Valkey');
  await dropFile(page, 'copy.txt', redis);
  await press(notice(page), words.share.asConfiguration);
  await expectMyCluster('Redis');
  await expect(status(page)).toContainText('of 7 ');
  await dropFile(page, 'links.conf', EDGES);
  await press(notice(page), words.share.asGraph);
  await expect(notice(page)).toContainText('5 nodes and 5 two-way links');
});

test('a graph of 100,000 links is shared as a file, and reopens as the same run', async ({ page }) => {
  const nodes = 20_000;
  const rows = Array.from({ length: 100_000 }, (_, i) => `${i % nodes} ${(i + 7 ** Math.floor(i / nodes)) % nodes}\n`);
  await openRun(page, 'nodes 4');
  await dropFile(page, 'large.txt', rows.join(''));
  await expect(notice(page)).toContainText('20000 nodes and 100000 two-way links');
  await expect(notice(page)).toContainText(words.customGraph.undrawn);
  await page.keyboard.press('l');
  await expect(page.locator('#share')).toContainText(words.share.tooLong);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, words.share.saveRun)]);
  const saved = await readFile(await download.path(), 'utf8');
  expect(saved.length).toBeGreaterThan(1 << 20);
  await openRun(page, 'nodes 4');
  await dropFile(page, 'saved.gossip', saved);
  await expectCaption(page, patternOf(words.share.same));
  await expect(notice(page)).toContainText(words.customGraph.undrawn);
});

test('the note that a graph is not drawn goes with that graph, and takes no other notice along', async ({ page }) => {
  const star = Array.from({ length: 300 }, (_, i) => `0 ${i + 1}\n`).join('');
  await openRun(page, 'nodes 4');
  await dropFile(page, 'star.txt', star);
  await expect(notice(page)).toContainText(words.customGraph.undrawn);
  await page.goBack();
  await expect(notice(page)).toBeHidden();
  await dropFile(page, `${words.customGraph.undrawn}.txt`, EDGES);
  await expect(status(page)).toContainText('of 5 ');
  await expect(notice(page)).toBeVisible();
});

test('the note about a file leaves the stage free, on a desktop and on a phone', async ({ page }) => {
  await openRun(page, 'nodes 4');
  await dropFile(page, 'friends.csv', 'source,target\nAnn,Bob\nCy,Bob\n');
  await expect(notice(page)).toContainText('3 nodes');
  for (const viewport of [
    { width: 1366, height: 768 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(viewport);
    const [caption, note, stage] = await page.evaluate(() =>
      ['sentence', 'notice', 'stage'].map((id) => document.getElementById(id).getBoundingClientRect().toJSON()),
    );
    expect(note.top).toBeGreaterThanOrEqual(caption.bottom);
    expect(note.bottom).toBeLessThanOrEqual(stage.top);
    expect(stage.height).toBeGreaterThan(viewport.height / 3);
  }
});

test('a node keeps its name on its card, through a reload, and when a link is added', async ({ page }) => {
  const node = page.getByRole('button', { name: /^Node 2, <b>Bo, up/ });
  await openRun(page, 'nodes 4');
  await dropFile(page, 'friends.csv', 'source,target\nAnn,<b>Bo\nCy,<b>Bo\n');
  await expect(node).toBeAttached();
  await page.reload();
  await node.focus();
  // getByRole waits until the button is visible. Before that, Enter would go to the node and kill it.
  await page.getByRole('button', { name: words.card.button(2) }).press('Enter');
  await expect(page.locator('#card')).toContainText('<b>Bo');
  await page.keyboard.press('Escape');
  await page.keyboard.press('s');
  await page.getByRole('tab', { name: 'Topology', exact: true }).click();
  await expect(links(page)).toHaveCount(2);
  for (const end of [1, 3]) await page.locator(`[data-handle="${end}"]`).press('Enter');
  await expect(links(page)).toHaveCount(3);
  await expect(page.locator('#views')).toContainText('<b>Bo');
});

test('a file that is dropped while the engine starts opens afterward @disk', async ({ page }, { project }) => {
  await page.addInitScript(holdRequests, ['open']);
  await page.goto(project.name === 'disk' ? 'www/dist/gossip-workshop.html' : 'index.html');
  // The page's own code asks a second time, once it has loaded.
  await expect.poll(() => page.evaluate(() => window.heldRequests.get('open').length)).toBe(2);
  await dropFile(page, 'run.gossip', 'gossip 4\nnodes 9\n');
  await releaseRequests(page, ['open']);
  await expect(status(page)).toContainText('of 9 ');
});

test('the Lab plots push-sum’s time against size, with one curve per shape @exhaustive', async ({ page }) => {
  await openRun(page, 'protocol push-sum\nnodes 27\nset digits 10');
  await page.keyboard.press('q');
  const lab = page.locator('#lab');
  await lab.getByRole('button', { name: words.lab.ready.shape }).click();
  await expect(lab.getByRole('status')).toContainText(/1% of the average .* with a line/);
  await lab.getByLabel(words.lab.measure).selectOption('Convergence time');
  await expect(lab.getByRole('status')).toContainText('Convergence time');
  await lab.getByText(words.lab.details).click();
  const description = await lab.getByRole('img').getAttribute('aria-label');
  expect(description).toMatch(/^Convergence time.* versus nodes/);
  const curves = [...description.replaceAll(',', '').matchAll(/[.;] ([a-z ]+): median from ([\d.]+) to (\d+)/g)];
  expect(curves.map(([, shape]) => shape)).toEqual(['mesh', 'line', 'cube', 'imperfect cube']);
  // Averaging takes as long as a random walk takes to mix.
  const [mesh, line, cube, imperfect] = curves.map((curve) => Number(curve[3]));
  expect([mesh < imperfect, imperfect < cube, cube < line]).toEqual([true, true, true]);
  await expect(lab.getByRole('code')).toContainText('--topology "mesh,line,cube,imperfect cube" --set digits=10');
});
