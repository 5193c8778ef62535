// Which arrows the stage chooses.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sameMessage } from '../../../www/engine/frame.js';
import { trafficOf } from '../../../www/stage/traffic/index.js';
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
