// Free play shows who told whom, and in how many rounds.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AnswerSummaries } from '../../../www/engine/answer-summary.js';
import { FATE, fateOf } from '../../../www/engine/frame.js';
import { barsOf } from '../../../www/overlays/events/bars.js';
import { Furthest } from '../../../www/overlays/events/furthest.js';
import { distanceTo } from '../../../www/stage/layout/boxes.js';
import { pointAt } from '../../../www/stage/layout/paths.js';
import { moments, PROTOCOLS } from '../questions/play.js';
import { play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

const screenOf = (engine) => stageOf(engine, STAGES.lesson, { asks: true, countsAside: true })({ motion: 'flight' });
const causesOn = ({ scene }) => scene.arrows.filter(({ isCause }) => isCause);

function barsIn(engine) {
  const { questions } = engine.questions();
  return barsOf(new AnswerSummaries(engine).read(questions)[questions[0].id], engine.now());
}

test('in random play, every lasting arrow is a delivered message, and stays clear of the column', () => {
  let checked = 0;
  for (const protocol of PROTOCOLS) {
    for (const { engine, where } of moments(protocol, 1, 6)) {
      const screen = screenOf(engine);
      for (const { message, path } of causesOn(screen)) {
        const sent = engine.message(message.from, message.to, message.kind, message.sent_at);
        assert.equal(fateOf(sent.fate), FATE.ARRIVES, where);
        const { x, y } = pointAt(path, 0.5);
        assert.ok(distanceTo(screen.scene.layout.aside, x, y) > 0, where);
        checked += 1;
      }
    }
  }
  assert.ok(checked > 100, String(checked));
});

test('long after a rumor has spread, each node still has the arrow from the node that told it', () => {
  const { engine } = play('protocol rumor; nodes 12; at 0s inject 1', 60);
  const screen = screenOf(engine);
  const logged = engine.log(0, 8192).filter(({ kind }) => kind === 'learned');
  assert.deepEqual(
    causesOn(screen).map(({ message }) => [message.from, message.to]),
    logged.map(({ peer, node }) => [peer, node]),
  );
  const others = screen.scene.arrows.filter(({ isCause }) => !isCause);
  assert.ok(others.length > 0 && others.every(({ isFaint, label }) => isFaint && !label));
});

test('with heartbeats nobody is told of a crash, so there are clocks and no lasting arrows', () => {
  const screen = screenOf(play('protocol heartbeat; nodes 6; at 1s kill 3', 20).engine);
  assert.deepEqual(causesOn(screen), []);
  assert.ok(screen.scene.drawn.has('ownTimer'));
});

test('a split into halves is one vertical wall', () => {
  for (const nodes of [6, 7, 12, 50]) {
    const { engine } = play(`protocol rumor; nodes ${nodes}; at 0s isolate 1-${Math.floor(nodes / 2)}`, 1);
    const { walls } = screenOf(engine).scene;
    assert.ok(walls.length === 1 && Math.abs(walls[0][0] - walls[0][2]) < 1, `${nodes}: ${walls}`);
  }
});

test('each bar has the count of its moment, and idle rounds are left out', () => {
  const { engine } = play('protocol rumor; nodes 300; at 0s isolate 201-300; at 0.5s inject 1; at 90s heal', 120);
  const bars = barsIn(engine);
  const afterHeal = bars[bars.findIndex(({ yes }) => yes === 200) + 1];
  assert.deepEqual([afterHeal.round, afterHeal.followsGap], [90, true]);
  assert.deepEqual([bars[0].yes, bars.at(-1).yes], [1, 300]);
  for (const { at, yes } of bars) {
    engine.seek(at);
    assert.equal(engine.frame(at).knows, yes);
  }
});

test('a list keeps its later entries after a rewind, and an undo brings them back', () => {
  const furthest = new Furthest();
  const acts = { a: [], b: [{ at: 10, text: 'kill 1' }] };
  const visit = (branch, now, seen = now) => {
    const entries = [10, 20, 30].filter((at) => at <= now);
    return furthest.update({ acts: acts[branch], generation: 1, shown: { now, seen } }, 'steps', entries).entries;
  };
  assert.deepEqual(visit('a', 45), [10, 20, 30]);
  assert.deepEqual(visit('a', 10), [10, 20, 30]);
  assert.deepEqual(visit('b', 20), [10, 20]);
  assert.deepEqual(visit('a', 10, 45), [10, 20, 30]);
  assert.deepEqual(visit('b', 10), [10], 'it has not been seen further');
});
