import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ShownQuestion } from '../../../www/session/shown-question.js';

const READING_MS = 3000;
const update = { id: 0, start: 1, command: 'inject 1', state: 'open' };
const kill = { id: 1, start: 2, command: 'kill 1', state: 'open', interrupts: true };
const partition = { id: 0, start: 1, command: 'isolate 1', state: 'open' };
const stuck = { id: 1, start: 2, command: 'inject 1', state: 'stuck' };
const answered = (question) => ({ ...question, state: 'answered' });

/** Returns a shown question, and a function that plays questions for a while and returns the command on the stage. */
function stage() {
  const shown = new ShownQuestion();
  function play(questions, now, ms = 0) {
    shown.follow(questions, now);
    shown.idle(questions, ms, READING_MS);
    return questions[shown.earlierThan === questions[0].id ? 1 : 0].command;
  }
  return { shown, play };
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
  const { shown, play } = stage();
  shown.pick({ at: 2 }, [kill, update], (question) => question === kill);
  assert.equal(play([kill, update], 2), 'kill 1');
  shown.pick({ at: 5 }, [stuck, partition], (question) => question === partition);
  assert.equal(play([stuck, answered(partition)], 5), 'isolate 1');
  assert.equal(play([stuck, answered(partition)], 6, 4000), 'inject 1');
  assert.equal(shown.handedOverAt, 6);
});

test('a kill that changed nothing does not take the stage from an answer', () => {
  const { play } = stage();
  const unaffected = { ...answered(kill), outcome: 'unaffected' };
  assert.equal(play([unaffected, update], 2), 'inject 1');
  assert.equal(play([unaffected, answered(update)], 4, 4000), 'inject 1');
});
