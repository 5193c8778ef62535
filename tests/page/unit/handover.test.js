import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Handover } from '../../../www/overlays/handover/handover.js';

const READING_MS = 3000;
const update = { id: 0, start: 1, command: 'inject 1', state: 'open' };
const kill = { id: 1, start: 2, command: 'kill 1', state: 'open', interrupts: true };
const partition = { id: 0, start: 1, command: 'isolate 1', state: 'open' };
const stuck = { id: 1, start: 2, command: 'inject 1', state: 'stuck' };
const answered = (question) => ({ ...question, state: 'answered' });

/** Returns a view, and a function that plays questions for a while and returns the command on the stage. */
function stage() {
  const view = { earlierThan: null };
  const handover = new Handover(view);
  function play(questions, now, ms = 0) {
    handover.follow(questions, now);
    handover.idle(questions, ms, READING_MS);
    return questions[view.earlierThan === questions[0].id ? 1 : 0].command;
  }
  return { view, play };
}

test('an interrupted update stays until its answer has been read', () => {
  const { play } = stage();
  assert.equal(play([kill, update], 2, 10_000), 'inject 1');
  assert.equal(play([kill, answered(update)], 3, 2000), 'inject 1');
  assert.equal(play([kill, answered(update)], 4, 2000), 'kill 1');
  assert.equal(play([kill, update], 2), 'kill 1', 'a rewind among the steps of the kill keeps it');
  assert.equal(play([update], 1), 'inject 1');
  assert.equal(play([kill, update], 2), 'inject 1', 'a redo begins again');
});

test('a stuck question makes way for an open one, and then returns', () => {
  const { play } = stage();
  assert.equal(play([stuck, partition], 2, 2000), 'inject 1');
  assert.equal(play([stuck, partition], 3, 2000), 'isolate 1');
  assert.equal(play([stuck, answered(partition)], 4, 4000), 'inject 1');
  assert.equal(play([stuck, partition], 2, 4000), 'isolate 1', 'again after a rewind');
});

test('an answered question makes way too, unless it shows a request', () => {
  assert.equal(stage().play([answered(stuck), partition], 2, 4000), 'isolate 1');
  const write = answered({ ...stuck, kind: 'replicas', command: 'put 1' });
  assert.equal(stage().play([write, partition], 2, 4000), 'put 1');
});

test('a wait that may never end does not take the stage', () => {
  assert.equal(stage().play([stuck, { ...partition, waiting: 'false-alarm' }], 2, 10_000), 'inject 1');
});

test('a question that the user has chosen stays', () => {
  const { view, play } = stage();
  play([kill, answered(update)], 9);
  view.earlierThan = kill.id;
  assert.equal(play([kill, answered(update)], 10, 10_000), 'inject 1');
});

test('an action that changed nothing does not take the stage back from an answer', () => {
  const { view, play } = stage();
  const unnoticed = { id: 1, start: 2, command: 'resume 2', state: 'answered', outcome: 'unnoticed' };
  assert.equal(play([unnoticed, partition], 3, 4000), 'isolate 1');
  assert.equal(view.handedOverAt, 3);
  assert.equal(play([unnoticed, answered(partition)], 4, 4000), 'isolate 1');
});
