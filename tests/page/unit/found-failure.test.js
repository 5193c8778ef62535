// A found failure tells its steps as they happen, names its cause, and can be found again from a link.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { momentsOf, notesOf } from '../../../www/tools/find-failure/explanation.js';
import { FailureReplay } from '../../../www/tools/find-failure/replay.js';
import { findAgain, findFailure, recipeOf } from '../../../www/tools/find-failure/search.js';
import { whatIfRequests } from '../../../www/tools/what-if/requests.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();
const requests = whatIfRequests(() => glue);
const pool = { ask: async (_, name, ...args) => requests[name](...args) };

async function find(cluster, faults = ['crash', 'partition', 'loss', 'pause']) {
  const setup = glue.parse_scenario(`gossip 6; protocol ${cluster}`);
  const search = { ...glue.plan_search(setup).searches[0], faults };
  const { found } = await findFailure(setup, search, { pool, workers: 1 });
  return { ...found, recipe: recipeOf(search, found) };
}

function replayOf(failure) {
  const run = { clock: 0, speed: 1, shown: { now: 0 }, history: { commands: failure.setup.commands }, stopAt() {} };
  return { run, replay: new FailureReplay({ run, view: {} }, failure) };
}

const skewed = await find('cassandra; nodes 5', ['clock']);

test('a write lost to a clock jump shows the clock and both timestamps', () => {
  const [jump, first, second] = skewed.steps;
  assert.deepEqual([jump.amount, first.at, second.at], [3600, 2e6, 3e6]);
  assert.deepEqual(Object.fromEntries(notesOf(skewed, second.at)), {
    [jump.nodes]: ['clock +60 min', 'pizza: 1:00:02'],
    [second.nodes]: ['soup: 0:00:03'],
  });
  assert.match(momentsOf(skewed).at(-1).detail, /1:00:02 beats 0:00:03/);
});

for (const store of ['dynamo', 'riak', 'cassandra; set consistency one']) {
  test(`${store}: a stale read heard from none of the nodes that acknowledged the write`, async () => {
    const failure = await find(`${store}; nodes 6`);
    const { read, acks, violation } = failure;
    const { holders } = acks.find(({ step }) => step === violation.missed_write);
    assert.ok(read.repliers.length > 0 && holders.length > 0);
    for (const node of holders) assert.ok(!read.repliers.includes(node) && notesOf(failure, violation.at).has(node));
    assert.equal(violation.overwrite, null);
  });
}

test('each step is told for at least two seconds, and none is listed early', async () => {
  for (const failure of [skewed, await find('swim; nodes 5', ['pause'])]) {
    const { run, replay } = replayOf(failure);
    const shownMs = new Map();
    for (replay.update(); run.clock < failure.violation.at; replay.update()) {
      assert.ok(replay.steps.every(({ at }) => at <= run.clock));
      shownMs.set(replay.caption, (shownMs.get(replay.caption) ?? 0) + 100);
      run.shown.now = run.clock = replay.move(100).clock;
    }
    assert.ok(shownMs.size > 2 && Math.min(...shownMs.values()) >= 2000);
    assert.ok(replay.steps.length <= 6);
    assert.equal(replay.steps.at(-1).mark, 'violation');
  }
});

test('once the user acts, only the commands still to come are listed', () => {
  const { run, replay } = replayOf(skewed);
  run.shown.now = 3.5e6;
  run.history.commands = [...skewed.setup.commands, '3500ms kill 2'];
  assert.deepEqual([replay.caption, ...replay.steps.map(({ at }) => at)], ['', 4e6, 5e6]);
});

test('a link is explained only if its search leads to its run', async () => {
  const { recipe, ...failure } = skewed;
  const setup = glue.parse_scenario(glue.scenario_text(failure.setup));
  assert.deepEqual(await findAgain(setup, recipe, { pool }), failure);
  assert.equal(await findAgain({ ...setup, commands: setup.commands.slice(1) }, recipe, { pool }), null);
  for (const wrong of ['x', '0,fresh-reads', '0,fresh-reads,fire', '-1,fresh-reads,clock', '1e99,delivery,crash']) {
    assert.equal(await findAgain(setup, wrong, { pool }), null, wrong);
  }
});

test('the opening fails with one partition, not two in a row', async () => {
  const { steps } = await find('rumor; nodes 4; set stop sends; set k 7; set latency 700ms..900ms');
  assert.equal(steps.length, 3);
});
