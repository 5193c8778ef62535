// The messages that the Topology view draws are those of the run.
import '../views/document.js';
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

test('a route has one arrow to each informed node, from the node that told it', async () => {
  const source = traced('protocol rumor; nodes 8; seed 1; topology ring; at 0s kill 4; at 0s inject 1', 30);
  const { data } = await view(source, { kind: 'topology', route: true });
  const arrows = data.edges.filter(({ directed }) => directed);
  assert.ok(arrows.length > 0);
  assert.equal(arrows.length, source.run.shown.knows - 1);
  for (const { from, to } of arrows) assert.equal(source.run.shown.parent[to - 1], Number(from));
  assert.equal(data.edges.filter(({ style }) => style === 'broken').length, 2);
});
