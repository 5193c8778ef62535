// The messages that the Topology view draws are those of the run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { view } from '../views/render.js';
import { traced } from '../views/tracing.js';

test('a broadcast tree draws every link of a crashed node as broken, and says so', async () => {
  const source = traced('protocol riak; nodes 6; seed 1139; at 0s inject 1; at 2s kill 3', 2.1);
  const { data } = await view(source, { kind: 'topology', graph: 'broadcast' });
  assert.ok(data.legend.some(({ style }) => style === 'broken'));
  assert.ok(data.edges.every(({ from, to, style }) => [from, to].includes('3') === (style === 'broken')));
});
