// The page says what a setting's own experiment does, and plays just that.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readAct } from '../../../www/engine/acts.js';
import { anyField } from '../../../www/tools/what-if/controls.js';
import { experimentRequests } from '../../../www/tools/what-if/in-general/experiment-requests.js';
import { sideEffectsText } from '../../../www/tools/what-if/in-general/offers.js';
import { sweepOf } from '../../../www/tools/what-if/in-general/sweep.js';
import { prepareOwnRun } from '../../../www/tools/what-if/this-run/own-run.js';
import { captionOf, findingsOf } from '../../../www/tools/what-if/wording.js';
import { appOf, ask, client, glue, measured, opened, prepare, protocolOf, requests } from '../what-if/ask.js';
import { answerHandover, worker } from '../what-if/lab.js';

const textsOf = ({ commands }) => commands.map((command) => readAct(command).text);

test('a partition is not called a crash', async () => {
  const split = glue.parse_scenario('gossip 8; protocol redis; nodes 6; at 2s partition 1 | 2-6');
  const measurement = await measured(glue.change(split, 'node-timeout', '5s'), 'node-timeout');
  assert.match(captionOf('x', findingsOf(measurement)), /the fault is noticed sooner/);
});

test('no suspicion does not look free: its experiment loses packets, which shows the false alarms', async () => {
  const { change, experiment, caption } = await ask(opened('swim'), 'suspicion', 'false', 'crash');
  assert.equal(experiment, 'Lose 30% of packets, then crash a node');
  const played = textsOf(change.after).map((text) => text.replace(/^kill \d+$/, 'kill'));
  assert.deepEqual(played, ['set loss 30%', 'set loss 0', 'kill']);
  assert.equal(caption, 'With x, the crash is detected sooner, but there are more false alarms.');
});

test('a setting without a cost in the model says what the model leaves out', async () => {
  assert.match((await ask(opened('riak'), 'handoff-outbound', 'false')).caption, /leaves out .* disk/);
});

test('an experiment that changes the size says so', async () => {
  const { change, experiment, measurement } = await ask(opened('redis'), 'replicas', '3');
  assert.equal(experiment, 'With 12 nodes, crash 4 nodes, one after another');
  assert.deepEqual([change.before.nodes, change.after.nodes].map(Number), [12, 24]);
  const sentence = sideEffectsText(appOf(change.after), measurement.question).replace(/\s/g, ' ');
  assert.equal(sentence, 'The new value also means 24 nodes instead of 12.');
});

test('more replicas add nodes only where the size may grow', () => {
  const nodesOf = (canGrow) => requests.prepareChange(opened('redis'), 'replicas', '2', canGrow).after.nodes;
  assert.deepEqual([nodesOf(true), nodesOf(false)], ['9', '6']);
});

test('anti-entropy repairs a node that was down during a rumor, for constant traffic', async () => {
  const { experiment, caption, rows } = await ask(opened('rumor', { nodes: '200' }), 'anti-entropy', 'true');
  assert.equal(experiment, 'Crash a node, inject an update, then restart the node');
  assert.equal(caption, 'With x, fewer nodes are missed, but the cluster sends more messages per second.');
  assert.equal(rows.missed, '0.5% → 0% gain');
});

test('a higher send limit does not look free', async () => {
  const { caption, rows } = await ask(opened('rumor', { nodes: '12' }), 'k', '30');
  assert.match(caption, /^With x, more messages are sent in total/);
  assert.equal(rows['total-messages'], '96 → 360 cost');
});

test('a longer grace period keeps a value deleted, and says what the model leaves out', async () => {
  const { experiment, caption } = await ask(opened('rumor', { merge: 'tombstones', grace: '25s' }), 'grace', '60s');
  assert.equal(experiment, 'With anti-entropy on, crash a node, delete a value that it has, and restart it 30 s later');
  assert.match(caption, /^With x, fewer deleted values come back\. The model leaves out .* disk/);
  assert.match((await ask(opened('rumor'), 'grace', '25s')).problem, /set merge to tombstones/);
});

test('a protocol with fewer but larger messages has a row for each', async () => {
  const { rows } = await ask(opened('swim'), 'protocol', 'cassandra');
  assert.match(`${rows.messages}, ${rows.bytes}`, / gain, .* cost$/);
  assert.equal((await ask(opened('rumor'), 'mode', 'push-pull')).rows.bytes, undefined);
});

test('the user’s run gives its clock only to a protocol that has one, and not to a change of the clock', async () => {
  const setup = { ...opened('rumor', { nodes: '12' }), commands: ['1s inject 1'] };
  const own = { subject: { own: setup }, protocol: protocolOf('rumor') };
  for (const [name, initial, value, clock] of [
    ['protocol', 'rumor', 'serf', undefined],
    ['protocol', 'rumor', 'anti-entropy', 'rounds'],
    ['clock', 'rounds', 'poisson', 'poisson'],
    ['nodes', '12', '4', 'rounds'],
  ]) {
    const { after } = await prepareOwnRun(client, own, { name, initial, value });
    assert.deepEqual([after.knobs.clock, glue.check(after)], [clock, []], value);
  }
});

test('a lone update is pizza with every seed, where a protocol’s updates are words', async () => {
  for (const change of [
    ['fanout', '2'],
    ['protocol', 'mail'],
  ]) {
    const { before, after } = await prepare(opened('rumor'), ...change);
    for (const setup of [before, after, glue.with_seed(after, 7)]) assert.ok(textsOf(setup).includes('inject 1 pizza'));
  }
  const { after } = await prepare(opened('consul'), 'loss', '10%', 'update');
  assert.deepEqual(glue.check(after), []);
});

test('a value that the engine refuses has its reason, and no runs', async () => {
  assert.deepEqual(Object.keys(await prepare(opened('rumor'), 'loss', '120%')), ['problem']);
});

test('where keys vary with the seed, a shared link and All values repeat the figures of the panel', async () => {
  const name = 'replication-factor';
  const answer = await measured(await prepare(opened('cassandra'), name, '1'), name);
  const { setup, question, after } = answer;
  assert.ok(new Set(after.map(({ results }) => results[0].value)).size > 1, 'the seeds test several placements');

  const shared = glue.parse_scenario(glue.scenario_text(setup));
  assert.deepEqual(glue.measure(shared, question.scope, Number(shared.seed), 3), after.slice(0, 3));

  await expectSameInLab(answer, name, { before: '3', after: '1' });
});

test('All values takes its rates over the same time as the panel, however long the other timeouts are', async () => {
  const offered = await prepare(opened('heartbeat'), 'timeout', '2s');
  await expectSameInLab(await measured(offered, 'timeout'), 'timeout', { before: '5s', after: '2s' });
});

async function expectSameInLab(answer, name, values) {
  const { setup, question, comparisons } = answer;
  const { run, plan } = await sweepOf(client, answer, question, anyField(appOf(setup), name));
  const { result } = await answerHandover({ run, plan: { ...plan, values: Object.values(values).join() } });
  for (const [index, id] of plan.scope.measures.entries()) {
    result.shown = id;
    const medians = (await result.read(worker)).points.map(({ median }) => median.value.toPrecision(9));
    const expected = Object.keys(values).map((side) => comparisons[index][side].value.toPrecision(9));
    assert.deepEqual(medians, expected, id);
  }
}

test('a change that both runs would ignore is refused, as on the command line', async () => {
  const { problem } = await prepare(opened('heartbeats', { detector: 'normal' }), 'timeout', '5s');
  assert.equal(problem, 'Every run would ignore “timeout”. To make it count, set detector to timeout.');
});

test('a crash of the engine is not taken for the reason why a setting is ignored', () => {
  const crashing = {
    check_varied() {
      throw new WebAssembly.RuntimeError('unreachable');
    },
  };
  assert.throws(() => experimentRequests(() => crashing).whyIgnored('k', []), WebAssembly.RuntimeError);
  const setup = glue.parse_scenario('gossip 8; protocol rumor; nodes 6; set stop never');
  assert.match(experimentRequests(() => glue).whyIgnored('k', [setup]), /stop/);
});
