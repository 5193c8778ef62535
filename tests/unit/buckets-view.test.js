// The Buckets view, and the counts of a counter's card.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { view } from '../views/render.js';
import { traced } from '../views/tracing.js';

const KNOBS = 'set compare merkle; set merkle-fanout 2; set merkle-depth 3; set keys 20';
const SCENARIO = `protocol anti-entropy; nodes 2; ${KNOBS}; at 0s inject 1 pizza; at 0s inject 1 pasta`;
const SPEC = { kind: 'buckets', nodes: [1, 2], cardLabels: { key: 'key', bucket: 'Bucket' } };

test('both replicas list an entry in the bucket that its key hashes to', async () => {
  const text = (await view(traced(SCENARIO, 5), SPEC, { width: 1274, height: 500 })).texts.join(' ');
  const [, bucket] = /hash\(key 2\) → (Bucket \d)/.exec(text);
  assert.equal(text.split(`${bucket} key 2: pasta`).length - 1, 2);
});

test('a narrow Buckets view shows the trees', async () => {
  const { texts } = await view(traced(SCENARIO, 5), SPEC, { width: 450, height: 500 });
  assert.ok(texts.includes('pasta') && texts.includes('000'));
});

test('a counter shows zero for a writer that a node has not heard from', async () => {
  const source = traced(
    'protocol anti-entropy; nodes 2; set merge counter; at 0s partition 1 | 2; at 0s inject 1; at 0s inject 2',
    1,
  );
  const { texts } = await view(source, { kind: 'state', nodes: [1, 2], keys: ['value'], counts: true, neutral: true });
  assert.match(texts.join(' '), /n1: 1 n2: 0.*n1: 0 n2: 1/);
});
