// Each of the Lab's charts is true with nothing beside it.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readAct } from '../../../www/engine/acts.js';
import { experimentOf } from '../../../www/tools/lab/wording.js';
import { app, open } from '../app/app.js';
import { answer, glue, plan, questionsFor, runAfter } from '../what-if/lab.js';

const SYSTEMS = glue.catalog().protocols.flatMap(({ name }) => (name === 'program' ? [] : [name]));

/** Returns a system's first question, at one small size and with some fixed settings. */
async function firstQuestion(protocol, knobs = {}, changes = {}) {
  const [question] = Object.values(await questionsFor(runAfter({ protocol, nodes: '12' })));
  const setup = { ...question.setup, nodes: '12', knobs: { ...question.setup.knobs, ...knobs } };
  return { ...question, setup, knob: '', values: '', nodes: '12', runs: '2', ...changes };
}

const captionOf = async (question) => experimentOf(await plan(question)).replaceAll('\u00a0', ' ');

test('every ready question uses only commands that its stage has a button for', async () => {
  for (const protocol of SYSTEMS) {
    const run = runAfter({ protocol, nodes: '12' });
    await open(run);
    for (const [id, { setup }] of Object.entries(await questionsFor(run))) {
      for (const { verb } of setup.commands.map(readAct)) {
        assert.equal(app.gate.placeOf(verb), 'deck', `${protocol}, ${id}: ${verb}`);
      }
    }
  }
});

test('a store is asked about its reads and writes, whose time hardly depends on its size', async () => {
  for (const protocol of ['dynamo', 'riak']) {
    const { headline, experiment, medians } = await answer(await firstQuestion(protocol, {}, { nodes: '10, 40' }));
    assert.match(headline, /^A typical request takes /);
    assert.match(experiment, /\. 30 writes and then 30 reads through random nodes\.$/);
    // A request involves its N replicas, whatever the size (DeCandia et al. 2007, section 4.5).
    assert.ok(medians[1] < 1.5 * medians[0], `${medians}`);
  }
});

test('a detector’s chart names its timeout, also at the default', async () => {
  const cases = [
    ['heartbeat', {}, /, timeout 5 s\./],
    ['heartbeats', {}, /, timeout 25 s\./],
    ['heartbeats', { detector: 'normal' }, /, phi threshold 8\./],
    ['redis', {}, /, node timeout 15 s\./],
    ['cassandra', {}, /, phi threshold 8\./],
  ];
  for (const [protocol, knobs, named] of cases)
    assert.match(await captionOf(await firstQuestion(protocol, knobs)), named);
  const varied = await firstQuestion('heartbeats', {}, { knob: 'timeout', values: '5s, 10s' });
  assert.doesNotMatch(await captionOf(varied), /timeout/);
});

test('without a stop rule, the chart says so and names no k', async () => {
  const question = await firstQuestion('rumor', { stop: 'never' }, { nodes: '1000', knob: 'loss', values: '0%, 10%' });
  assert.equal(
    await captionOf(question),
    'Push gossip, 1,000 nodes, nodes never stop, synchronous rounds. One update at node 1.',
  );
});

/** A protocol, a setting with a value, the settings under which it has no effect, and some under which it has one. */
const CONDITIONAL = [
  ['rumor', { k: '2' }, { stop: 'never' }, { stop: 'coin' }],
  ['rumor', { feedback: 'false' }, { stop: 'sends' }, { stop: 'coin' }],
  ['rumor', { reset: 'false' }, { stop: 'coin' }, { stop: 'counter' }],
  ['rumor', { latency: '3s' }, { clock: 'rounds' }, { clock: 'timers' }],
  ['rumor', { duplication: '50%' }, { clock: 'rounds' }, { clock: 'timers' }],
  ['rumor', { 'zone-latency': '2s' }, { clock: 'timers' }, { clock: 'timers', zones: '2' }],
  ['rumor', { 'repair-interval': '1s' }, {}, { 'anti-entropy': 'true' }],
  ['rumor', { 'repair-mode': 'pull' }, {}, { 'anti-entropy': 'true' }],
  ['rumor', { compare: 'merkle' }, {}, { 'anti-entropy': 'true' }],
  ['anti-entropy', { 'merkle-depth': '4' }, {}, { compare: 'merkle' }],
  ['anti-entropy', { grace: '1s' }, {}, { merge: 'tombstones' }],
  ['heartbeats', { timeout: '9s' }, { detector: 'normal' }, {}],
  ['heartbeats', { 'phi-threshold': '3' }, {}, { detector: 'normal' }],
  ['swim', { 'awareness-max': '2' }, { detector: 'plain' }, {}],
  ['swim', { 'indirect-checks': '1' }, { indirect: 'false' }, {}],
  ['swim', { 'gossip-nodes': '1' }, { gossip: 'false' }, {}],
  ['redis', { replicas: '2' }, { masters: '3' }, {}],
];

test('a chart names a setting only where it applies', async () => {
  for (const [protocol, setting, unused, used] of CONDITIONAL) {
    const ask = (knobs) => firstQuestion(protocol, knobs);
    const label = `${protocol}: ${JSON.stringify({ ...setting, ...unused })}`;
    const [without, withIt] = [await answer(await ask(unused)), await answer(await ask({ ...unused, ...setting }))];
    assert.deepEqual(withIt.reading.points[0].results, without.reading.points[0].results, label);
    assert.equal(withIt.experiment, without.experiment, label);
    assert.notEqual(await captionOf(await ask({ ...used, ...setting })), await captionOf(await ask(used)), label);
  }
});

test('a setting applies if a command switches it on, or at only some points', async () => {
  const question = await firstQuestion('rumor', { 'repair-interval': '2s', stop: 'never', k: '3' });
  const commands = ['0s inject 1', '1s anti-entropy on'];
  assert.match(await captionOf({ ...question, setup: { ...question.setup, commands } }), /interval 2 s/);
  assert.match(await captionOf({ ...question, knob: 'stop', values: 'never, coin' }), /, k 3/);
});

test('a setting that every run would ignore cannot be varied', async () => {
  const question = await firstQuestion('rumor', { stop: 'never' }, { knob: 'k', values: '1, 2' });
  await assert.rejects(
    plan(question),
    (problem) => problem.field === 'k' && /set stop to counter/.test(problem.message),
  );
  assert.equal((await plan({ ...question, values: '2' })).points.length, 1);
});

test('SWIM’s chart names the suspicion timeout without suspicion too, because a push-pull can start one', async () => {
  const question = await firstQuestion('swim', { suspicion: 'false', 'suspicion-mult': '8' });
  assert.match(await captionOf(question), /suspicion multiplier 8/);
});

test('a chart names a late command that changes a setting, and when a metric is read', async () => {
  const question = await firstQuestion('rumor');
  const commands = [...Array.from({ length: 7 }, (_, i) => `${i}s inject 1`), '8s set loss 50%'];
  const caption = await captionOf({ ...question, setup: { ...question.setup, commands } });
  assert.match(caption, /inject 1 at 5 s, set loss 50% at 8 s, and 1 more\.$/);
  assert.match((await answer({ ...question, measure: 'metric:residue', until: '3s' })).method, /Run until: 3 s\./);
});

test('a chart keeps the protocol’s label unless all of its runs follow one rule', async () => {
  const question = await firstQuestion('rumor', { stop: 'never', mode: 'pull' });
  assert.match(await captionOf(question), /^Pull gossip, /);
  assert.match(await captionOf({ ...question, knob: 'mode', values: 'push, pull' }), /^Rumor mongering, /);
  assert.match(await captionOf({ ...question, knob: 'stop', values: 'never, coin' }), /^Rumor mongering, /);
});
