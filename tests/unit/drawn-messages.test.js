// The messages that the Topology view draws are those of the run.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { view } from '../views/render.js';
import { traced } from '../views/tracing.js';

test('a broadcast tree shows each duplicate, and then a PRUNE in the other direction', async () => {
  const scenario = 'protocol riak; nodes 6; seed 1139; set latency 50ms; at 0s inject 1';
  const arrows = async (seconds, spec) => {
    const source = traced(scenario, seconds);
    const { data } = await view(source, { kind: 'topology', graph: 'broadcast', ...spec });
    return { source, edges: data.edges.filter(({ style }) => style === 'message') };
  };
  const flood = await arrows(0.16, { messageLabels: { broadcast: 'duplicate' } });
  const pruned = await arrows(0.21, { since: 160_000, messageLabels: { prune: 'PRUNE' } });
  assert.ok(flood.edges.length > 0);
  assert.equal(flood.edges.length, flood.source.run.shown.redundant);
  assert.deepEqual(
    new Set(pruned.edges.map(({ from, to, label }) => `${label} ${to} ${from}`)),
    new Set(flood.edges.map(({ from, to }) => `PRUNE ${from} ${to}`)),
  );
});

test('a narrow broadcast tree names its messages once', async () => {
  const source = traced('protocol riak; nodes 6; seed 1139; set latency 50ms; at 0s inject 1', 0.16);
  const spec = { kind: 'topology', graph: 'broadcast', messageLabels: { broadcast: 'duplicate' } };
  const labels = async (width) =>
    (await view(source, spec, { width, height: 500 })).texts.filter((text) => text === 'duplicate').length;
  assert.deepEqual([await labels(1200), await labels(450)], [3, 1]);
});

test('a GRAFT is drawn beside its lazy link, and broken links are in the legend', async () => {
  const commands = 'at 0s inject 1; at 210ms inject 1; at 2210ms kill 3; at 2210ms inject 1';
  const spec = { kind: 'topology', graph: 'broadcast', since: 2_210_000, messageLabels: { graft: 'GRAFT' } };
  for (let seconds = 2.3; seconds < 4; seconds += 0.04) {
    const source = traced(`protocol riak; nodes 6; seed 1139; set latency 50ms; ${commands}`, seconds);
    const { data } = await view(source, spec);
    if (!data.edges.some(({ label }) => label === 'GRAFT')) continue;
    const between = data.edges.filter(({ from, to }) => [from, to].sort().join() === '1,6');
    assert.deepEqual(between.map(({ style }) => style).sort(), ['dotted', 'message']);
    assert.ok(data.legend.some(({ style }) => style === 'broken'));
    assert.ok(data.edges.every(({ from, to, style }) => [from, to].includes('3') === (style === 'broken')));
    return;
  }
  assert.fail('no GRAFT was sent');
});

test('a route has one arrow to each informed node, from the node that told it', async () => {
  const source = traced('protocol rumor; nodes 8; seed 1; topology ring; at 0s kill 4; at 0s inject 1', 30);
  const { data } = await view(source, { kind: 'topology', route: true });
  const arrows = data.edges.filter(({ directed }) => directed);
  assert.ok(arrows.length > 0);
  assert.equal(arrows.length, source.run.shown.knows - 1);
  for (const { from, to } of arrows) assert.equal(source.run.shown.parent[to - 1], Number(from));
  assert.equal(data.edges.filter(({ style }) => style === 'dotted').length, 2);
});
