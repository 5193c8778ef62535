// The Tally and Timeline views agree with the engine's own account of a run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { overlaps } from '../views/overlaps.js';
import { PHONE, PROJECTOR, view } from '../views/render.js';
import { traced } from '../views/tracing.js';

const CRASH = 'protocol redis; nodes 6; seed 19; set node-timeout 2s; at 2s kill 1';
const SPLIT = 'protocol redis; nodes 10; seed 256; set node-timeout 2s; set latency 5ms..15ms; at 2s kill 1,2';
const states = (drawn) => drawn.all(/data-entry="(\w+)"/g);

test('a tally reaches a majority when its node declares the failure', async () => {
  const spec = { kind: 'tally', nodes: [2], voters: [1, 2, 3], subject: 1, messageKinds: ['ping', 'pong'], since: 2e6 };
  const { at } = traced(CRASH, 5)
    .trace()
    .find(({ node, belief }) => node === 2 && belief === 'dead');
  assert.deepEqual(states(await view(traced(CRASH, Math.floor(at / 1e3) / 1e3), spec)), ['subject', 'own', 'none']);
  const after = await view(traced(CRASH, 5), spec);
  assert.deepEqual(after.data[0].entries[2], { state: 'report', at });
});

test('each master votes for one of two candidates', async () => {
  const spec = {
    kind: 'tally',
    nodes: [6, 7],
    voters: [3, 4, 5],
    messageKinds: ['ask-vote'],
    since: 2e6,
    detail: 'Epoch',
  };
  for (const canvas of [PROJECTOR, PHONE]) {
    const drawn = await view(traced(SPLIT, 7), spec, canvas);
    assert.deepEqual(states(drawn), ['vote', 'spent', 'vote', 'spent', 'vote', 'spent']);
    assert.deepEqual(
      drawn.data.map(({ detail }) => detail),
      ['Epoch 11', 'Epoch 11'],
    );
    assert.deepEqual(overlaps(drawn.markup), []);
  }
});

test('a tally with one column shows its detail', async () => {
  const spec = { kind: 'tally', nodes: [4], voters: [1, 2, 3], messageKinds: ['ask-vote'], since: 2e6 };
  assert.match((await view(traced(CRASH, 6), { ...spec, detail: 'Epoch' })).markup, /Epoch 7/);
});

test('a tally can leave out its times', async () => {
  const spec = { kind: 'tally', nodes: [4], voters: [1, 2, 3], messageKinds: ['ask-vote'], since: 2e6 };
  assert.match((await view(traced(CRASH, 6), spec)).markup, /3\.42 s/);
  assert.doesNotMatch((await view(traced(CRASH, 6), { ...spec, times: false })).markup, /3\.42 s|Times/);
});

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

test('a tally on a phone keeps its entries whole, with their times', async () => {
  const spec = { kind: 'tally', nodes: [6, 7], voters: [3, 4, 5], messageKinds: ['ask-vote'], since: 2e6 };
  const { texts } = await view(traced(SPLIT, 7), spec, PHONE);
  assert.equal(texts.filter((text) => text === 'already voted').length, 3);
  assert.equal(texts.filter((text) => /^3\.\d{3} s$/.test(text)).length, 6);
});
