// Runs the installed gossip-lab and gossip-node. Argument: the folder that they are in.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';

const cwd = process.argv[2];
const lab = (args, ...files) =>
  execFileSync(join(cwd, 'gossip-lab'), [...args.split(' '), ...files], { cwd, encoding: 'utf8' });

async function freePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

test('gossip-lab sweeps', () => assert.match(lab('sweep --nodes 50 --runs 10 --csv'), /delay_last/));

test('gossip-lab reads a configuration', () => {
  writeFileSync(join(cwd, 'consul.hcl'), 'gossip_lan {\n  probe_interval = "2s"\n}\n');
  assert.match(lab('advise consul.hcl --nodes 3 --runs 10'), /probe_interval/);
});

test('gossip-lab passes a correct Python program', () => {
  const program = fileURLToPath(new URL('../../fixtures/challenges/rumor.py', import.meta.url));
  // A failing grade exits non-zero, which throws.
  assert.match(lab('grade --challenge rumor --runs 1 --seed 1 --csv', program), /rumor\.py/);
});

test('two gossip-node processes spread an update, and serve the embedded page', async (t) => {
  const ports = await freePorts(2);
  for (const [index, port] of ports.entries()) {
    const args = `--id ${index + 1} --port ${port} --neighbors ${2 - index}@127.0.0.1:${ports[1 - index]}`;
    const node = spawn(join(cwd, 'gossip-node'), args.split(' '), { cwd, stdio: ['ignore', 'ignore', 'inherit'] });
    t.after(() => node.kill());
  }
  const [first, second] = ports.map((port) => `http://127.0.0.1:${port}`);
  const eventually = (check) => expect(check).toPass({ timeout: 20_000 });
  await eventually(async () => assert.ok((await fetch(`${first}/update`, { method: 'POST' })).ok));
  await eventually(async () => assert.equal((await (await fetch(`${second}/state`)).json()).states[1], 1));

  const served = await (await fetch(first, { headers: { accept: 'text/html' } })).text();
  const committed = readFileSync(new URL('../../../gossip-workshop.html', import.meta.url), 'utf8');
  assert.ok(served.includes(committed.slice(-100_000)), 'the node serves a different page');
});
