// What the story, the question, the stopwatch, the faces and the legend show twice agrees, however actions overlap.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadEngine } from '../lessons/engine.js';
import { comparedIn, disagreements } from '../random-play/agreement.js';
import { momentsOf, randomScenario } from '../random-play/overlaps.js';
import { EXHAUSTIVE } from '../sampling.js';

const glue = await loadEngine();

const SEEDS = EXHAUSTIVE ? 300 : 6;
// A student's program has no story of its own kind.
const PROTOCOLS = glue.catalog().protocols.filter(({ name }) => name !== 'program');
const SYSTEMS = [
  ...PROTOCOLS.map(({ name }) => `protocol ${name}; nodes 6`),
  'protocol redis; nodes 10',
  'protocol heartbeat; nodes 6; topology star',
  'protocol heartbeat; nodes 6; topology ring',
  'protocol anti-entropy; nodes 6; set merge last-writer',
  'protocol anti-entropy; nodes 6; set merge union',
];

/** Runs that once disagreed, and that few seeds produce. */
const REGRESSIONS = [
  'protocol swim; nodes 12; seed 1; at 1s kill 3; at 12s partition 1-6 | 7-12',
  'protocol heartbeat; nodes 6; topology star; at 1s kill 1,5',
  'protocol push-sum; nodes 6; seed 249; at 1s pause 4; at 4s kill 5; at 14s resume 4',
  'protocol redis; nodes 10; seed 1; at 1s pause 3; at 16s kill 2; at 25s kill 6',
  'protocol redis; nodes 6; seed 26; at 1s isolate 1; at 11s kill 2; at 24s restart 2',
  'protocol anti-entropy; set merge last-writer; nodes 6; at 1s partition 1-3 | 4-6; at 2s inject 1 pizza; ' +
    'at 10s inject 4 sushi; at 19s kill 4-6; at 20s heal',
];

/** Returns each kind of disagreement in a run, with the scenario that shows it. */
function problemsOf(scenario, moments = momentsOf(glue, scenario)) {
  const kinds = new Set(Array.from(disagreements(moments), ({ kind }) => kind));
  return Array.from(kinds, (kind) => `${kind}: ${scenario}`);
}

for (const scenario of REGRESSIONS) {
  test(`the reports agree in ${scenario}`, () => {
    assert.deepEqual(problemsOf(`gossip 8; ${scenario}`), []);
  });
}

for (const system of SYSTEMS) {
  test(`the reports agree after random actions in ${system}`, () => {
    const problems = [];
    let results = 0;
    for (let seed = 1; seed <= SEEDS; seed++) {
      const scenario = randomScenario(glue, system, seed);
      const moments = momentsOf(glue, scenario);
      problems.push(...problemsOf(scenario, moments));
      results += comparedIn(moments);
    }
    assert.deepEqual(problems, []);
    assert.ok(results >= SEEDS / 2, `only ${results} results were compared`);
  });
}
