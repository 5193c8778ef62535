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

test('the stage does not turn back to an open question by itself', () => {
  for (const latest of [stuck, answered(stuck)]) assert.equal(stage().play([latest, partition], 2, 10_000), 'inject 1');
});

test('a line that the user has picked decides the question, until playback has shown its answer', () => {
  const { view, play } = stage();
  view.picked = { at: 2 };
  assert.equal(play([kill, update], 2), 'kill 1');
  Object.assign(view, { picked: { at: 5 }, earlierThan: stuck.id });
  assert.equal(play([stuck, answered(partition)], 5), 'isolate 1');
  view.picked = null;
  assert.equal(play([stuck, answered(partition)], 6, 4000), 'inject 1');
  assert.equal(view.handedOverAt, 6);
});

test('a kill that changed nothing does not take the stage from an answer', () => {
  const { play } = stage();
  const unaffected = { ...answered(kill), outcome: 'unaffected' };
  assert.equal(play([unaffected, update], 2), 'inject 1');
  assert.equal(play([unaffected, answered(update)], 4, 4000), 'inject 1');
});
