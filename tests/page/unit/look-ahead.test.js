// What the worker foretells is what the run on stage then does.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runApi } from '../../../www/engine/serve.js';
import { glue } from '../views/render.js';

/** Returns the worker's requests for a run, and a list of the engines that they create. */
function open(scenario, more = {}) {
  const engines = [];
  class Workshop extends glue.Workshop {
    constructor(setup) {
      super(setup);
      engines.push(this);
    }
  }
  const api = runApi(() => ({ Workshop }));
  api.create({ ...glue.parse_scenario(`gossip 8; seed 1; ${scenario}`), ...more });
  return { api, engines };
}

/** Looks ahead, compares the result with a replay of the run's link, and returns the latest question's summary. */
function foretold({ api, engines }) {
  while (api.narrate(true, true).narration === 'behind');
  const [{ id }] = engines[0].questions().questions;
  const summary = api.narrate(true, true).summaries[id];
  const replay = new glue.Workshop(api.setup());
  replay.seek(summary.knownUntil);
  engines.at(-1).seek(summary.knownUntil);
  assert.equal(engines.at(-1).digest(), replay.digest());
  assert.deepEqual(summary.narrative, replay.narrative(id));
  const [{ end }] = replay.questions().questions;
  if (end !== null) assert.equal(summary.settledAt, end);
  replay.free();
  return summary;
}

test('the look-ahead follows commands, rewinds and branches', () => {
  const run = open('protocol swim; nodes 6');
  const { api, engines } = run;
  api.seek(1e6, 0);
  api.command('kill 3', 0);
  assert.ok(foretold(run).settledAt > 2e6);
  assert.equal(engines[0].seen(), 1e6);
  api.seek(20e6, 0);
  assert.equal(api.command('restart 3', 0).frame.summaries[1].knownUntil, undefined);
  assert.ok(foretold(run).settledAt > 20e6);
  assert.equal(engines.length, 2, 'an added command needs no replay');
  api.seek(2e6, 0);
  assert.equal(engines[0].seen(), 20e6);
  assert.equal(foretold(run).knownUntil, 20e6 - 1);
  api.command('kill 4', 0);
  assert.ok(foretold(run).knownUntil > 20e6);
  api.enter(0, 0);
  assert.equal(foretold(run).knownUntil, 20e6 - 1);
});

test('it stops before a scripted command, and stays ahead of playback', () => {
  const run = open('protocol serf; nodes 6; at 1s kill 3; at 3s kill 4');
  run.api.seek(2e6, 0);
  assert.equal(foretold(run).settledAt, null);
  run.api.command('inject 1', 0);
  assert.equal(foretold(run).knownUntil, 3e6 - 1);
  for (let now = 3e6; now < 100e6; now += 12e6) {
    run.api.seek(now, 0);
    assert.ok(foretold(run).knownUntil > now + 2e6);
  }
});

test('it plays a Python program', () => {
  const run = open('nodes 6; at 1s inject 1', { protocol: 'program', program: glue.challenges()[0].starter });
  run.api.seek(1e6, 0);
  assert.ok(foretold(run).knownUntil > 2e6);
});

test('a large cluster, and a stage without questions, get no second engine', () => {
  for (const [nodes, isWanted, narration] of [
    [25, true, 'ready'],
    [6, false, 'off'],
  ]) {
    const { api, engines } = open(`protocol swim; nodes ${nodes}; at 1s kill 3`);
    api.narrate(isWanted, true);
    assert.equal(api.seek(2e6, 0).narration, narration);
    assert.equal(engines.length, 1);
  }
});
