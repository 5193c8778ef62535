// Runs the Windows builds of gossip-lab and gossip-node under Wine. Arguments: their folder, and Linux's gossip-lab.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { before, test } from 'node:test';
import { expect } from '@playwright/test';
import { codeBlocks } from '../docs/manual.js';

const [folder, linuxLab] = process.argv.slice(2);
const NODES = [1, 2, 3, 4];

// Without a display and these libraries, Wine opens no window and does not offer to download Mono or Gecko.
const env = { ...process.env, DISPLAY: '', WINEDEBUG: '-all', WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=' };

const output = (program, args) => execFileSync(program, args, { env, encoding: 'utf8', timeout: 120_000 });
const eventually = (check) => expect(check).toPass({ timeout: 60_000, intervals: [250] });

async function isFree(port) {
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
    await once(server.close(), 'close');
    return true;
  } catch {
    return false;
  }
}

/** Returns the first of four consecutive free ports. */
async function freePorts() {
  for (let first = 27_001; first < 27_100; first += NODES.length) {
    const free = await Promise.all(NODES.map((node) => isFree(first + node - 1)));
    if (free.every(Boolean)) return first;
  }
  throw new Error('found no four free ports from 27001 to 27100');
}

before(() => execFileSync('wine', ['wineboot', '--init'], { env, stdio: 'inherit', timeout: 300_000 }));

test('the README’s command prints the same results and digest as on Linux', (t) => {
  const [command] = codeBlocks('README.md', 'sh').flatMap((block) => block.match(/(?<=^gossip-lab ).*/gm) ?? []);
  const args = command.match(/"[^"]*"|\S+/g).map((word) => word.replaceAll('"', ''));
  const printed = output('wine', [join(folder, 'gossip-lab.exe'), ...args]);
  assert.match(printed, /^digest [0-9a-f]{16}$/m);
  assert.equal(printed, output(linuxLab, args));
  t.diagnostic(printed.match(/^digest .*/m)[0]);
});

test('four nodes spread updates sent with curl, and a killed node catches up after its restart', async (t) => {
  const firstPort = await freePorts();
  const args = [join(folder, 'gossip-node.exe'), 'up', '4', '--port', String(firstPort)];
  const cluster = spawn('wine', args, { env, stdio: ['pipe', 'inherit', 'inherit'] });
  t.after(() => cluster.kill());

  const curl = (node, path, ...flags) => {
    const url = `http://127.0.0.1:${firstPort + node - 1}${path}`;
    return JSON.parse(output('curl', ['--silent', '--noproxy', '*', '--max-time', '10', ...flags, url]));
  };
  const write = () => curl(1, '/update', '-X', 'POST').new_version;
  const allHave = (nodes, version) =>
    eventually(() => {
      for (const node of nodes) assert.equal(curl(node, '/state').states[1] ?? 0, version, `node ${node}`);
    });
  // A Windows console ends a typed line with CRLF.
  const toggle = (node) => cluster.stdin.write(`${node}\r\n`);
  const CURL_COULD_NOT_CONNECT = 7;
  const isDown = (node) =>
    eventually(() => assert.throws(() => curl(node, '/state'), { status: CURL_COULD_NOT_CONNECT }));

  await allHave(NODES, 0);
  assert.equal(write(), 1);
  await allHave(NODES, 1);

  toggle(3);
  await isDown(3);
  assert.equal(write(), 2);
  await allHave([1, 2, 4], 2);

  toggle(3);
  await allHave(NODES, 2);

  cluster.kill();
  for (const node of NODES) await isDown(node);
});
