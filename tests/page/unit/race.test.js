// Two updates that spread at once each have their own color, and an update that has finished is merely outdated.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { play } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

function sceneAt(scenario, seconds, view = { asks: true }) {
  const { engine } = play(`protocol rumor; nodes 6; set latency 800ms; ${scenario}`, seconds);
  const { scene, texts } = stageOf(engine, STAGES.besideEvents, view)({ motion: 'flight' });
  engine.free();
  const fills = Array.from(scene.frame.state, (_, i) => scene.coloring.look(scene.frame, i, scene.clock).fill);
  return { scene, texts, fills };
}

const RACE = 'at 1s inject 1 soup; at 1s inject 4 tacos';

test('each update of a race has its own fill and its own labeled arrows', () => {
  for (const view of [{ asks: true }, {}]) {
    const { scene, fills } = sceneAt(RACE, 2, view);
    assert.deepEqual([fills[0], fills[3]], ['rival', 'knows']);
    const soup = scene.arrows.filter(({ label }) => label === 'soup');
    assert.ok(soup.length > 0 && soup.every(({ color, isDouble }) => color === 'rival' && isDouble));
    assert.ok(scene.arrows.every(({ label, isDouble }) => label !== 'tacos' || !isDouble));
    const counts = scene.coloring.legend(scene.frame, scene.clock).map(({ nodes }) => nodes);
    assert.deepEqual(counts, [1, 1, 4]);
  }
});

test('an update races a later one only if it had not reached everyone', () => {
  assert.equal(sceneAt('at 1s inject 1 soup; at 2s inject 4 tacos', 2).fills[0], 'rival');
  assert.equal(sceneAt('at 1s inject 1 soup; at 30s inject 4 tacos', 30).fills[0], 'empty');
  assert.deepEqual(new Set(sceneAt(RACE, 30).fills), new Set(['knows']));
});
