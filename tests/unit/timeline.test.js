// The Tally and Timeline views agree with the engine's own account of a run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { overlaps } from '../views/overlaps.js';
import { PHONE, PROJECTOR, view } from '../views/render.js';
import { traced } from '../views/tracing.js';

const CRASH = 'protocol redis; nodes 6; seed 19; set node-timeout 2s; at 2s kill 1';

test('a timeline chains spans, and marks the first event after another', async () => {
  const source = traced(CRASH, 6);
  const pong = { kind: 'receive', node: 2, name: 'pong' };
  const spans = [
    { label: 'Timer', timeouts: 1 },
    { label: 'Rest', from: 'previous' },
    { label: 'PONG', from: pong, after: { belief: 'dead' }, instant: true },
    { label: 'Never', from: pong, after: { kind: 'restart' }, instant: true },
  ];
  const events = source.trace();
  const failed = events.find(({ belief }) => belief === 'dead').at;
  const { at } = events.find((e) => e.at >= failed && e.kind === 'receive' && e.node === 2 && e.name === 'pong');
  const drawn = await view(source, { kind: 'timeline', nodes: [2], since: 2e6, spans, digits: 3 });
  assert.deepEqual(
    drawn.data.spans.map(({ start }) => start),
    [0, 2e6, at - 2e6, null],
  );
  assert.ok(drawn.markup.includes(`${((at - 2e6) / 1e6).toFixed(3)} s`));
});

test('a timeline ends spans at their events, and scales timers by the timeout', async () => {
  const source = traced(CRASH, 6);
  const dead = { kind: 'verdict', belief: 'dead' };
  const spans = [
    { label: 'Detection', to: dead },
    { label: 'Timer', from: dead, timeouts: 2 },
    { label: 'Restart', from: { kind: 'restart' } },
  ];
  const declared = source.trace().find(({ belief }) => belief === 'dead').at - 2e6;
  for (const canvas of [PROJECTOR, PHONE]) {
    const drawn = await view(source, { kind: 'timeline', nodes: [2, 3], since: 2e6, spans }, canvas);
    assert.deepEqual(drawn.data.spans, [
      { start: 0, end: declared, isOver: true, due: null },
      { start: declared, end: 4e6, isOver: false, due: declared + 4e6 },
      { start: null, end: 4e6, isOver: false, due: null },
    ]);
    assert.deepEqual(overlaps(drawn.markup), []);
  }
});

test('only a running span without a known end has an arrowhead', async () => {
  const spans = [{ label: 'Running' }, { label: 'Timer', timeouts: 4 }, { label: 'Over', to: { belief: 'dead' } }];
  const drawn = await view(traced(CRASH, 6), { kind: 'timeline', nodes: [2], since: 2e6, spans });
  assert.equal(drawn.all(/(data-running)/g).length, 1);
});
