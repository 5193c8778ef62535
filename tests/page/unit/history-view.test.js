// The History view, on runs of the real engine.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { words } from '../../../www/words/words.js';
import { overlaps } from '../views/overlaps.js';
import { PHONE, PROJECTOR, view } from '../views/render.js';
import { traced } from '../views/tracing.js';

const DELETE = 'protocol anti-entropy; nodes 4; seed 1; set merge tombstones; set grace 20s; at 0s inject 1';
const ZOMBIE = `${DELETE}; at 10s kill 4; at 10s remove 1; at 40s restart 4`;
const PAIR = 'protocol anti-entropy; nodes 2; seed 1; set mode push; set latency 600ms';
const WRITES = 'at 0s partition 1 | 2; at 0s inject 1; at 2s inject 2; at 4s heal';
const SKEWED = `${PAIR}; set merge last-writer; at 0s clock 1 +10s; ${WRITES}`;
const textOf = ({ items }) => items.map(({ text }) => text).join();

test('a history has every value that a node held, including a tombstone that expired', async () => {
  const { data } = await view(traced(ZOMBIE, 50), { kind: 'history', nodes: [1, 4] });
  const [writer, crashed] = data.lanes;
  assert.deepEqual(writer.values.map(textOf), ['A', 'tombstone', '', 'A']);
  assert.ok(writer.values[1].until >= 30e6 && writer.values[1].until < 31.2e6, String(writer.values[1].until));
  assert.deepEqual(crashed.crashes, [{ since: 10e6, until: 40e6, isOngoing: false }]);
});

test('a history shows a skewed clock, a broken link and the exchange that follows', async () => {
  const spec = { kind: 'history', nodes: [1, 2], clocks: true, exchangeOf: 1, since: 4e6 };
  for (const canvas of [PROJECTOR, PHONE]) {
    const { data, texts, markup } = await view(traced(SKEWED, 7), spec, canvas);
    assert.deepEqual([data.lanes[0].skew, data.lanes[1].skew], [10e6, 0]);
    assert.deepEqual(data.partitions, [{ since: 0, until: 4e6, isOngoing: false }]);
    assert.deepEqual(data.transfers.map(textOf), ['A', 'B']);
    assert.ok(texts.includes(words.views.linkDown) && texts.includes('10\u00a0s'));
    assert.ok(texts.includes(words.views.discarded));
    assert.deepEqual(overlaps(markup), []);
  }
});

test('a long axis has room only for the arrow that wins', async () => {
  const spec = { kind: 'history', nodes: [1, 2], exchangeOf: 1, since: 4e6, until: 60e6 };
  const { data, texts } = await view(traced(SKEWED, 7), spec, PHONE);
  assert.equal(data.transfers.length, 2);
  assert.ok(!texts.includes(words.views.discarded));
});

test('a history stretches to its room, and asks for no more', async () => {
  for (const clocks of [false, true]) {
    const { height } = await view(traced(SKEWED, 7), { kind: 'history', nodes: [1, 2], clocks }, PHONE);
    assert.ok(height <= PHONE.height, String(height));
  }
});

test('a history can draw the message that brought each node its copy', async () => {
  const { data } = await view(traced(ZOMBIE, 50), { kind: 'history', nodes: [1, 2, 3, 4], copies: true, since: 40e6 });
  assert.deepEqual(
    data.transfers.map(({ to }) => to),
    [1, 2, 3],
  );
  for (const { to, until } of data.transfers) assert.equal(until, data.lanes[to - 1].values.at(-1).since);
});
