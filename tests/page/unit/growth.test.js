// The curves that grow beside the stage, against runs of the engine.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { statesByRound } from '../../../www/lessons/course/disease.js';
import { COLORS, curvesSoFar } from '../../../www/lessons/growth.js';
import { rehearse } from '../../../www/lessons/rehearsal/rehearse.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();
const SECOND_US = 1_000_000;

function play(settings, until) {
  const setup = glue.parse_scenario(`gossip 4; protocol rumor; nodes 200; set clock rounds; ${settings}`);
  return rehearse(glue, { setup, steps: [{ does: ['inject 1'], until }] })[0];
}

test('the curve on the stage ends at the present count, and only earlier casts stand beside it', () => {
  const settings = { first: 'set fanout 1', second: 'set fanout 2', third: 'set fanout 3' };
  const casts = Object.keys(settings);
  const takes = Object.fromEntries(casts.map((cast) => [cast, { all: play(settings[cast], 'all know') }]));
  for (const ms of [0, 999, 1000, 3500]) {
    const [shown, earlier, ...rest] = curvesSoFar(takes, { cast: 'second', now: ms * 1000 }, casts);
    assert.equal(shown.counts.at(-1), play(settings.second, `${ms} ms`).frame.knows);
    assert.deepEqual([shown.color, shown.isComplete], [COLORS.informed, false]);
    assert.deepEqual([earlier.cast, earlier.counts.at(-1), earlier.isComplete, rest], ['first', 200, true, []]);
  }
  assert.ok(curvesSoFar(takes, { cast: 'first', now: 99 * SECOND_US }, casts)[0].isComplete);
});

test('the epidemic’s three states are those of the nodes after each round', () => {
  for (const k of [1, 3]) {
    const settings = `set stop coin; set k ${k}`;
    const states = statesByRound(play(settings, 'quiet'));
    assert.ok(states.length > 10);
    for (const [round, counts] of states.entries()) {
      const { knows, spreading } = play(settings, `${round} rounds`).frame;
      assert.deepEqual(counts, { susceptible: 200 - knows, infective: spreading, removed: knows - spreading });
    }
  }
});
