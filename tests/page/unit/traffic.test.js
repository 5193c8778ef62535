// Which arrows the stage chooses.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sameMessage } from '../../../www/engine/frame.js';
import { trafficOf } from '../../../www/stage/traffic/index.js';
import { FreePlay } from '../frames/free-play.js';
import { play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

function sceneAt(scenario, seconds, view = {}) {
  const { engine } = play(scenario, seconds);
  return stageOf(engine, STAGES.lesson, { asks: true, countsAside: true, ...view })().scene;
}

test('a followed message is left to its own mark, whichever source has it', () => {
  for (const [scenario, seconds] of [
    ['nodes 6; set latency 800ms; at 0s inject 1 pizza', 3],
    ['protocol anti-entropy; nodes 4; set latency 800ms; at 0s inject 1 pizza', 2],
    ['protocol consul; nodes 6; at 1s ask 5 1', 1.2],
  ]) {
    const scene = sceneAt(scenario, seconds);
    assert.ok(scene.arrows.length > 1, scenario);
    for (const { message } of scene.arrows) {
      scene.run.tracked = message;
      assert.ok(!trafficOf(scene).arrows.some((arrow) => sameMessage(arrow.message, message)), scenario);
    }
  }
});

const ROUNDS = 'set clock rounds; at 0s inject 1 pizza';
const countOf = ({ arrows }, wanted) => arrows.filter(({ variant }) => variant === wanted).length;

test('a large circle shows all of the current round, and nothing earlier', () => {
  const scenario = `nodes 50; set loss 70%; ${ROUNDS}`;
  const before = sceneAt(scenario, 13.5).frame;
  const scene = sceneAt(scenario, 14.9);
  assert.deepEqual(new Set(scene.arrows.map(({ message }) => message.sent_at)), new Set([14e6]));
  assert.equal(scene.arrows.length, scene.frame.sent - before.sent);
  assert.equal(countOf(scene, 'lost'), scene.frame.lost - before.lost);
  assert.equal(countOf(scene, 'news'), scene.frame.knows - before.knows);
});

test('a small circle, a shape and a followed path keep their earlier arrows', () => {
  assert.ok(countOf(sceneAt(`nodes 16; ${ROUNDS}`, 4), 'past') > 0);
  assert.equal(countOf(sceneAt(`nodes 17; ${ROUNDS}`, 4), 'past'), 0);
  assert.ok(countOf(sceneAt(`nodes 50; topology grid; ${ROUNDS}`, 8), 'past') > 0);
  assert.ok(countOf(sceneAt(`nodes 50; ${ROUNDS}`, 4, { followed: 1 }), 'past') > 0);
});

test('dots have arrows in rounds with at most 60 messages', () => {
  // With a fanout of 3, the senders number 1, 4, 16 and then over 60.
  const counts = [1, 2, 3, 4].map((round) => sceneAt(`nodes 1000; set fanout 3; ${ROUNDS}`, round).arrows.length);
  assert.deepEqual(counts, [3, 12, 48, 0]);
});

test('sparse rounds play slowly, but add at most six seconds', async () => {
  const page = await FreePlay.start('nodes 200; set clock rounds; set loss 50%');
  const frames = await page.watch('inject 1 pizza', 200);
  const addedMs = frames.reduce((sum, { tempo }) => sum + 200 * Math.max(0, 1 - tempo), 0);
  assert.ok(addedMs > 4000 && addedMs <= 6000, `${addedMs} ms`);
});

test('push, pull and push-pull read differently', () => {
  const labelsOf = (mode) => {
    const { arrows } = sceneAt(`nodes 4; set mode ${mode}; set latency 2s; at 0s inject 1 pizza`, 1.5);
    return [...new Set(arrows.map(({ label }) => label))].sort();
  };
  assert.deepEqual(['push', 'pull', 'push-pull'].map(labelsOf), [
    ['pizza'],
    ['any news?'],
    ['any news?', 'pizza + any news?'],
  ]);
});
