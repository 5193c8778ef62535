// The Spread and Read views, and the State view's own labels.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { overlaps } from '../views/overlaps.js';
import { PHONE, PROJECTOR, play, view } from '../views/render.js';
import { traced } from '../views/tracing.js';

test('the spread of a join is a tree of delivered messages from the new node to all others', async () => {
  const source = traced('protocol swim; nodes 8; set absent 1; at 2s join 8 via 1', 6);
  const spec = { kind: 'spread', subject: 8, belief: 'alive', since: 2e6, messageLabels: { 'push-pull': 'hello' } };
  const { data, texts } = await view(source, spec);
  assert.deepEqual(data.map(({ node }) => node).sort(), [1, 2, 3, 4, 5, 6, 7, 8]);
  assert.deepEqual(data[0], { node: 8, at: 0, from: 0, via: '' });
  const arrivals = source.trace().filter(({ kind }) => kind === 'receive');
  for (const { node, from, at } of data.slice(1)) {
    assert.ok(arrivals.some((one) => one.node === node && one.peer === from && one.at === at + 2e6));
  }
  assert.ok(texts.includes('hello'));
  for (const canvas of [PROJECTOR, PHONE]) assert.deepEqual(overlaps((await view(source, spec, canvas)).markup), []);
});

test('a spread with an end shows only the nodes that know by now', async () => {
  const source = traced('protocol swim; nodes 8; at 2s leave 3', 2.001);
  const { data, all } = await view(source, { kind: 'spread', subject: 3, belief: 'left', since: 2e6, until: 6e6 });
  assert.equal(data.length, 8);
  assert.deepEqual(all(/data-node="(\d+)"/g), ['3']);
});

test('a state card takes its title, and the order and names of its rows, from the spec', async () => {
  const source = play('protocol consul; nodes 5', 2);
  const rowLabels = { 'node 4': 'Member', 'service on node 4': 'Entry' };
  const { data } = await view(source, { kind: 'state', nodes: [1], rowLabels, cardLabels: { 1: 'Leader' } });
  const [{ title, rows }] = data.cards;
  assert.deepEqual([title, ...rows.map(({ label }) => label)], ['Leader', 'Member', 'Entry']);
});

test('a state card can name its version numbers', async () => {
  const spec = { kind: 'state', nodes: [1], keys: ['node 2'], versionLabel: 'incarnation' };
  assert.ok((await view(play('protocol swim; nodes 3', 2), spec)).texts.includes('incarnation 1'));
});

test('each node answers a read from its own copy', async () => {
  const source = play('protocol rumor; nodes 3; at 0s inject 1 old; at 8s isolate 3; at 8s inject 1 new', 12);
  const spec = { kind: 'read', nodes: [1, 3], nodeLabels: { client: 'client' }, messageLabels: { request: 'value?' } };
  const { data, texts } = await view(source, spec);
  assert.deepEqual(data, [
    { node: 1, value: 'new', status: 'current' },
    { node: 3, value: 'old', status: 'stale' },
  ]);
  assert.ok(['client', 'value?', 'new', 'old'].every((text) => texts.includes(text)));
  for (const canvas of [PROJECTOR, PHONE]) assert.deepEqual(overlaps((await view(source, spec, canvas)).markup), []);
});

test('a state view can rename a kind of message', async () => {
  const source = play('protocol rumor; nodes 2; set mode push; at 0s inject 1', 3);
  const { texts } = await view(source, { kind: 'state', nodes: [1, 2], messageLabels: { push: 'tells' } });
  assert.deepEqual([texts.includes('tells'), texts.includes('push')], [true, false]);
});
