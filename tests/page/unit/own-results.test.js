// The page's words for manual failovers, rolling restarts, failed lookups, lost writes and heartbeats.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { at } from '../frames/moment.js';
import { play, view } from '../views/render.js';

const PAUSED_MASTER = 'redis; nodes 6; at 1s freeze 1; at 3s';
const EMPTY_RESTART = 'at 1s inject 1; at 1s kill 1; at 1s restart 1 empty';

/** Each scenario, with a time in seconds and a line of its story at that time. */
const LINES = [
  [`${PAUSED_MASTER} failover 4`, 30, /^Told node 4 to fail over: timed out$/m],
  [`${PAUSED_MASTER} failover 4 force`, 30, /^Told node 4 to force a failover: /m],
  [`${PAUSED_MASTER} takeover 4`, 30, /^Told node 4 to take over without a vote: /m],
  ['redis; nodes 6; at 1s rolling 1,5 1 120s 30s', 160, /19\.7 s of downtime$/m],
  ['consul; nodes 6; at 1s freeze 1-3; at 2s ask 5 1; at 44s kill 6', 45, /web at 5: server \d did not answer$/m],
];

for (const [scenario, seconds, line] of LINES) {
  test(`the story gives the action's own result: ${scenario}`, async () => {
    assert.match((await at(seconds, scenario)).lines.join('\n'), line);
  });
}

test('no write survives two empty restarts', async () => {
  const { lines } = await at(9, `anti-entropy; nodes 4; set merge counter; ${EMPTY_RESTART}; ${EMPTY_RESTART}`);
  assert.doesNotMatch(lines.at(-1), /surviving/);
});

test('State gives the age of each peer’s heartbeat', async () => {
  const source = play('protocol heartbeats; nodes 4; at 3s kill 4', 8);
  const { texts } = await view(source, { kind: 'state', nodes: [1] });
  assert.equal(texts.filter((text) => /^[\d.]+\ss ago$/.test(text)).length, 3);
});

test('a rolling restart’s caption gives its downtime, but not that of a later action', async () => {
  assert.match((await at(160, 'redis; nodes 6; at 1s rolling 1,5 1 120s 30s')).page.caption, /Downtime: 19\.7\ss\.$/);
  const { lines } = await at(90, 'redis; nodes 6; at 1s rolling 4,5 1 60s 1s; at 5s set loss 100%; at 35s set loss 0%');
  assert.doesNotMatch(lines.join('\n'), /downtime/);
});

test('a failover that times out at one replica keeps the other’s success', async () => {
  assert.match((await at(30, `${PAUSED_MASTER} failover 4,5`)).lines.join('\n'), /fail over: .*5.*, timed out$/m);
});
