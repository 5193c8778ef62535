import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FATE, NODE } from '../../../www/engine/frame.js';
import { fateSentence } from '../../../www/tools/workbench/fate.js';
import { bytes, headline, nodeName, pace, seconds, spokenOf, statusSentence, words } from '../../../www/words/words.js';

const frame = (changes) => ({ round: 6.7, nodes: 1000, up: 997, knows: 812, updates: 1, state: new Uint8Array(), estimates: [], parent: [], ...changes });

test('the live region states round, news and losses', () => {
  assert.equal(statusSentence(frame({})), 'round 6 of the run: 812 of 997 know, 3 down out of 1,000 nodes');
  assert.equal(statusSentence(frame({ updates: 0 })), 'round 6 of the run: nothing injected yet, 997 of 1,000 up, 3 down');
});

test('the headline counts who knows, or who is up before there is anything to know', () => {
  assert.equal(headline(frame({})), '812 of 997 know');
  assert.equal(headline(frame({ updates: 0 })), '997 of 1,000 up');
});

test('who has not been there yet is neither up nor down, and no part of the whole', () => {
  const state = new Uint8Array([NODE.UP, 0, NODE.ABSENT, NODE.UP | NODE.FROZEN]);
  const four = frame({ nodes: 4, up: 2, knows: 1, state });
  assert.equal(statusSentence(four), 'round 6 of the run: 1 of 2 know, 1 down out of 3 nodes, 1 not joined');
  assert.equal(headline(four), '1 of 2 know');
  assert.equal(statusSentence({ ...four, updates: 0 }), 'round 6 of the run: nothing injected yet, 2 of 3 up, 1 down, 1 not joined');
  assert.deepEqual([1, 2, 3, 4].map((node) => nodeName({ ...four, updates: 0 }, node)), ['Node 1, up', 'Node 2, down', 'Node 3, not joined', 'Node 4, paused']);
});

test('the pace is said as a factor', () => {
  assert.equal(pace(1 / 120), '120× slower than real time');
  assert.equal(pace(0.4), '2.5× slower than real time');
  assert.equal(pace(1), 'real time');
  assert.equal(pace(20), '20× faster than real time');
  assert.equal(pace(0), 'real time');
  assert.equal(pace(20, true), 'maximum speed');
});

test('quantities keep two or three digits', () => {
  assert.deepEqual([0, 620_000, 12_340_000, 1_234_000_000].map(seconds), ['0.00 s', '0.62 s', '12.3 s', '1,234 s']);
  assert.deepEqual([0, 999, 1500, 23_400, 5_000_000].map(bytes), ['0 B', '999 B', '1.5 kB', '23 kB', '5.0 MB']);
});

test('a node is named with its state, its knowledge and its table', () => {
  const state = new Uint8Array([NODE.UP | NODE.KNOWS, 0, NODE.UP]);
  const named = (node, view) => nodeName(frame({ state }), node, view);
  assert.equal(named(1, { known: [{ name: 'B' }, { name: 'C' }] }), 'Node 1, up, has the update, table {B, C}');
  assert.equal(named(1, { known: [] }), 'Node 1, up, has the update');
  assert.equal(named(1, { known: [{ name: 'B' }], deleted: true }), 'Node 1, up, has the update, deleted');
  assert.equal(named(2), 'Node 2, down, lacks the update');
  assert.equal(nodeName(frame({ state, updates: 0 }), 3), 'Node 3, up');
});

test('a followed message is told of by where it is, then by what came of it', () => {
  const name = { from: 3, to: 5, kind: 0, sent_at: 1e6 };
  const message = { ...name, arrives_at: 2e6, fate: FATE.ARRIVES, carries: true, bytes: 52, ended_at: null, caused: [] };
  const told = (changes, over, clock) => fateSentence(name, { ...message, ...changes }, over, clock);
  assert.equal(fateSentence(name, null, false, 0.5e6), 'will be sent at 1.00 s');
  assert.match(fateSentence(name, null, false, 3e6), /not in this branch/);
  assert.equal(told({}, false, 1.5e6), 'in flight, due at 2.00 s');
  assert.equal(told({}, false, 2.5e6), 'queued at node 5');
  const ends = { 0: /^delivered$/, 64: /node 5 already had/, 128: /an update to node 5/, 1: /lost/, 2: /down/, 3: /partition/, 4: /rejected/ };
  for (const [fate, words] of Object.entries(ends)) assert.match(told({ fate: Number(fate), ended_at: 2e6 }, true, 2e6), words);
  assert.equal(told({ fate: 128, caused: [{ text: 'Node 5 heard 1:1 from node 3' }] }, true, 2e6), 'Node 5 heard 1:1 from node 3');
});

test('the page speaks the first language of the browser’s that it knows', () => {
  assert.equal(spokenOf(['tlh', 'en-GB', 'de']), 'en');
  assert.equal(spokenOf([]), 'en');
});

test('one and many are told apart wherever a number stands before a word', () => {
  assert.deepEqual([1, 2, 1000].map(words.nodes), ['1 node', '2 nodes', '1,000 nodes']);
  assert.deepEqual([[3], [2, 3], [1, 2, 3]].map(words.named), ['node 3', 'nodes 2 and 3', '3 nodes']);
  assert.deepEqual([1, 2.04, 2.5].map(words.rounds), ['1 round', '2 rounds', '2.5 rounds']);
});
