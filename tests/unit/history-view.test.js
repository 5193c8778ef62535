// The History and Bits views, on runs of the real engine.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { crc32 } from '../../www/views/bits.js';
import { words } from '../../www/words/words.js';
import { overlaps } from '../views/overlaps.js';
import { PHONE, PROJECTOR, play, view } from '../views/render.js';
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
  assert.deepEqual(crashed.crashes, [{ since: 10e6, until: 40e6 }]);
});

test('a history shows a skewed clock, a broken link and the exchange that follows', async () => {
  const spec = { kind: 'history', nodes: [1, 2], clocks: true, exchangeOf: 1, since: 4e6 };
  for (const canvas of [PROJECTOR, PHONE]) {
    const { data, texts, markup } = await view(traced(SKEWED, 7), spec, canvas);
    assert.deepEqual([data.lanes[0].skew, data.lanes[1].skew], [10e6, 0]);
    assert.deepEqual(data.partitions, [{ since: 0, until: 4e6 }]);
    assert.deepEqual(data.transfers.map(textOf), ['A', 'B']);
    assert.ok(texts.includes(words.views.linkDown) && texts.includes('10\u00a0s'));
    // A phone has room only for the arrow that wins.
    assert.equal(texts.includes(words.views.discarded), canvas === PROJECTOR);
    assert.deepEqual(overlaps(markup), []);
  }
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

test('an exchange can show what a node held before it', async () => {
  const source = play('protocol rumor; nodes 2; set stop never; at 0s inject 1 pizza; at 3s inject 1 sushi', 6);
  const spec = { kind: 'state', nodes: [1, 2], sections: ['data'], since: 2e6, messages: 1 };
  assert.ok(!(await view(source, spec)).texts.includes('pizza'));
  const { texts } = await view(source, { ...spec, beforeAndAfter: true });
  for (const text of ['pizza', 'sushi', words.views.before, words.views.after]) assert.ok(texts.includes(text), text);
});

test('the Bits view names the bit that flipped, and a checksum rejects it', async () => {
  const cluster = 'protocol rumor; nodes 2; seed 1; set mode push; set stop never; set checksum off';
  const source = play(`${cluster}; at 0s corrupt 1; at 0s inject 1 pizza`, 0);
  while (source.engine.frame(source.engine.now()).delivered === 0) source.engine.advance(5e6, 1);
  const { texts } = await view(source, { kind: 'bits', nodes: [1, 2] });
  assert.ok(texts.includes(words.views.flippedBit(2 ** 30)));
  assert.equal(crc32('123456789'), 'cbf43926');
  for (const canvas of [PROJECTOR, PHONE]) {
    const isRejected = async (nodes) =>
      (await view(source, { kind: 'bits', nodes, checksums: true }, canvas)).texts.includes(words.views.rejected);
    assert.deepEqual([await isRejected([1, 2]), await isRejected([1, 1])], [true, false]);
  }
});
