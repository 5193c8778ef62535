// The workshop's exercise with real processes, as the README has it: the page comes from node 1 and shows them all.
import { expect, test } from '@playwright/test';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import words from '../../../www/words/en.js';
import { selectTab, status } from './fixtures.js';
import { ANY, patternOf } from './text.js';

const PROGRAM = 'target/optimized/gossip-node';
const PAGE = ['--page', 'www/dist/gossip-workshop.html'];

/** Four ports in a row that nobody listens at. */
async function freePorts() {
  for (let first = 11_000 + (process.pid % 16_000); ; first += 4) {
    const servers = [0, 1, 2, 3].map((i) => createServer().listen(first + i, '127.0.0.1'));
    const free = await Promise.all(servers.map((server) => Promise.race([once(server, 'listening').then(() => true), once(server, 'error').then(() => false)])));
    await Promise.all(servers.filter((_, i) => free[i]).map((server) => new Promise((resolve) => server.close(resolve))));
    if (free.every(Boolean)) return [0, 1, 2, 3].map((i) => first + i);
  }
}

test('four real nodes: update, Ctrl+C and restart @real', async ({ page }) => {
  const ports = await freePorts();
  const nodes = [];
  const start = async (id) => {
    const neighbors = ports.filter((_, i) => i !== id - 1).join(',');
    nodes[id] = spawn(PROGRAM, ['--port', ports[id - 1], '--id', id, '--neighbors', neighbors, ...PAGE], { stdio: ['ignore', 'pipe', 'inherit'] });
    await once(nodes[id].stdout, 'data');
  };
  const update = () => fetch(`http://localhost:${ports[0]}/update`, { method: 'POST' }).then((answer) => answer.json());
  try {
    for (const id of [1, 2, 3]) await start(id);
    await page.goto(`http://localhost:${ports[0]}/`);
    await expect(page.getByText('Live', { exact: true })).toBeVisible();
    await expect(page.getByRole('heading', { level: 1 })).toContainText(patternOf(words.real.write(ANY)));
    await start(4);
    await expect(page.locator('.story')).toContainText('Node 4 joined');
    await expect(page.locator('.story')).not.toContainText(/stopped|restarted/);
    expect(await update()).toEqual({ status: 'updated', new_version: 1 });
    await expect(status(page)).toContainText(`${words.status.know(4, 4)}, ${words.status.down(0)}`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(words.real.stop(4, 3));
    nodes[3].kill('SIGINT');
    await expect(status(page)).toContainText(words.status.down(1));
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(words.real.writeAgain(3, ports[0]));
    expect(await update()).toEqual({ status: 'updated', new_version: 2 });
    await expect(status(page)).toContainText(`${words.status.know(3, 3)}, ${words.status.down(1)}`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(words.real.restartNext(3));
    await start(3);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(words.real.caughtUp(3));
    await expect(status(page)).toContainText(`${words.status.know(4, 4)}, ${words.status.down(0)}`);
    await test.step('no new run takes the place of the real nodes', async () => {
      await expect(page.getByRole('button', { name: words.actions.newRun[0] })).toHaveCount(0);
      await page.keyboard.press('n');
      await expect(page.getByText(words.card.real).first()).toBeVisible();
      await expect(page.getByText('Live', { exact: true })).toBeVisible();
    });
    await test.step('a node that speaks no more than JSON takes part', async () => {
      await fetch(`http://localhost:${ports[0]}/gossip?from=5`, { method: 'POST', body: '{"5":1}' });
      await expect(status(page)).toContainText('of 5 know');
      await expect(page.locator('.story')).toContainText('Node 5 joined');
    });
    await test.step('what was seen can be seen again', async () => {
      await page.keyboard.press('Home');
      await expect(status(page)).toContainText(words.status.nothing);
      await page.getByRole('button', { name: words.actions.live[0] }).click();
      await expect(status(page)).toContainText(words.status.know(5, 5));
    });
  } finally {
    for (const node of nodes) node?.kill();
  }
});

test('the page shows which foreign nodes are up, and reopens its recording @real', async ({ page }) => {
  const ports = await freePorts();
  const foreign = (id) => spawn(process.execPath, ['node/tests/foreign/neighbor.mjs', id, ports[id - 1], ports[0]]);
  const first = spawn(PROGRAM, ['--port', ports[0], '--id', 1, '--neighbors', ports.slice(1).join(','), '--set', 'interval=200ms', ...PAGE]);
  const nodes = [first, ...[2, 3, 4].map(foreign)];
  try {
    await once(first.stdout, 'data');
    await page.goto(`http://localhost:${ports[0]}/`);
    await expect(page.getByText('Live', { exact: true })).toBeVisible();
    await expect(status(page)).toContainText('4 of 4 up');
    nodes[1].kill();
    await expect(status(page)).toContainText(words.status.down(1));
    await fetch(`http://127.0.0.1:${ports[2]}/update`, { method: 'POST' });
    await expect(status(page)).toContainText(`${words.status.know(3, 3)}, ${words.status.down(1)}`);
    nodes[1] = foreign(2);
    await expect(status(page)).toContainText(`${words.status.know(4, 4)}, ${words.status.down(0)}`);

    await page.keyboard.press('l');
    const download = page.waitForEvent('download');
    await selectTab(page, words.share.tabs.data);
    await page.getByRole('button', { name: words.share.saveRun }).click();
    const saved = await readFile(await (await download).path(), 'utf8');
    // Lines that happen an hour later take the file past the size limit of other scenarios.
    const later = `| ${(Date.now() + 3_600_000) * 1000} 1 sends 2 0 20 3:1\n`.repeat(40_000);
    const file = { name: 'long.gossip', mimeType: 'text/plain', buffer: Buffer.from(saved + later) };
    await page.locator('#share [type=file]').setInputFiles(file);
    await expect(page.getByText(words.share.same).first()).toBeVisible();
    await expect(status(page)).toContainText(`${words.status.know(4, 4)}, ${words.status.down(0)}`);
  } finally {
    for (const node of nodes) node.kill();
  }
});
