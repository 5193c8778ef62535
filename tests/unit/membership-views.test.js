// The State view's own labels.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { play, view } from '../views/render.js';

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

test('a state view can rename a kind of message', async () => {
  const source = play('protocol rumor; nodes 2; set mode push; at 0s inject 1', 3);
  const { texts } = await view(source, { kind: 'state', nodes: [1, 2], messageLabels: { push: 'tells' } });
  assert.deepEqual([texts.includes('tells'), texts.includes('push')], [true, false]);
});
