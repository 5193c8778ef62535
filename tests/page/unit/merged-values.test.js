// Hash trees, and the cards of merged or wiped values.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { view } from '../views/render.js';
import { traced } from '../views/tracing.js';

const KNOBS = 'set compare merkle; set merkle-fanout 2; set merkle-depth 3; set keys 20';
const SCENARIO = `protocol anti-entropy; nodes 2; ${KNOBS}; at 0s inject 1 pizza; at 0s inject 1 pasta`;

test('a changed hash is not called different until it is compared, and folded subtrees are explained', async () => {
  const source = traced(`${SCENARIO}; at 5s inject 1 sushi`, 5.001);
  const spec = { kind: 'topology', graph: 'merkle', since: 5e6, bars: false };
  const drawn = async (width) => (await view(source, spec, { width, height: 500 })).texts.join(' ');
  assert.match(await drawn(1274), /changed a hash \(its first 3 hex digits\)$/);
  assert.match(await drawn(700), /skipped subtree$/);
});

const WRITES = 'at 0s partition 1 | 2; at 0s inject 1; at 0s inject 2';

test('a merge of counters takes the maximum over zeros too', async () => {
  const source = traced(`protocol anti-entropy; nodes 2; set merge counter; ${WRITES}; at 1s heal`, 4);
  const spec = { kind: 'state', nodes: [1, 2], keys: ['update:1:0', 'update:2:0'], merge: 'maximum', since: 1e6 };
  assert.match((await view(source, spec)).texts.join(' '), /had n1: 1 n2: 0.*had n1: 0 n2: 1/);
});

test('a node whose set lacks an item is stale', async () => {
  const source = traced(`protocol anti-entropy; nodes 2; set merge union; ${WRITES}`, 1);
  const { texts } = await view(source, { kind: 'state', nodes: [1, 2], keys: ['value'], messages: 0 });
  assert.ok(texts.includes('stale'));
});
