// The engine that the page uses neither ignores nor guesses an input, and still opens what a release stored.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { glue, load } from '../lessons/load.js';

const WITHOUT_KNOWN = readFileSync(
  new URL('../../fixtures/cases/inputs/missing-known-called-stuck.py', import.meta.url),
  'utf8',
);

const setupOf = (statements) => glue.parse_scenario(`gossip 8; ${statements}`);
const says = (pattern) => (problems) => pattern.test(problems[0].message);

test('a negative number after the nodes is the value', () => {
  const engine = new glue.Workshop(setupOf('protocol push-sum; nodes 4; at 0s read 1 -5'));
  engine.seek(1);
  // The readings are -5, 2, 3 and 4.
  assert.equal(engine.frame(0).true_value, 1);
});

test('the trials of push-sum keep the readings', () => {
  const trials = (commands) => glue.trials(setupOf(`protocol push-sum; nodes 4; ${commands}`), '', 1, 3);
  assert.deepEqual(trials(''), trials('at 0s read 1 1'));
  assert.notDeepEqual(trials(''), trials('at 0s inject 1'));
});

test('trials refuse a program whose known cannot be read', () => {
  const setup = { ...setupOf('protocol program'), program: WITHOUT_KNOWN };
  assert.throws(() => glue.trials(setup, '', 1, 1), says(/needs a global dict named known/));
});

test('a topology that would be ignored is refused, but dropped from a kept run', () => {
  const setup = { ...setupOf('protocol cassandra; nodes 6'), topology: 'ring' };
  assert.throws(() => new glue.Workshop(setup), says(/requires the mesh topology/));
  assert.equal(glue.migrate(setup, 6).setup.topology, 'mesh');
});

test('a program that does not run is not saved', () => {
  assert.doesNotMatch(glue.scenario_text({ ...setupOf('protocol rumor'), program: 'x = 1' }), /\|/);
});

test('a Markdown lesson may not have a program that would not run', async () => {
  const lines = ['# Own', '```gossip', 'gossip 8', '| x = 1', '```', '## Write', '```gossip', 'inject 1', '```'];
  await assert.rejects(load(lines.join('\n')), /does not run programs/);
});
