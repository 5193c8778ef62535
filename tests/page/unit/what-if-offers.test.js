// The page says what an offer will do, plays just that, and offers the fault that a hasty setting would pay for.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readAct } from '../../../www/engine/acts.js';
import { anyField } from '../../../www/tools/workbench/what-if/controls.js';
import { Measurement, SampleCache } from '../../../www/tools/workbench/what-if/measurement.js';
import { offerText, suggestionOf } from '../../../www/tools/workbench/what-if/offers.js';
import { whatIfRequests } from '../../../www/tools/workbench/what-if/requests.js';
import { sweepOf } from '../../../www/tools/workbench/what-if/sweep.js';
import { captionOf, findingsOf } from '../../../www/tools/workbench/what-if/wording.js';
import { loadEngine } from '../lessons/engine.js';
import { answerHandover, worker } from '../what-if/lab.js';

const glue = await loadEngine();
const catalog = glue.catalog();
const requests = whatIfRequests(() => glue);
const client = { ask: async (name, ...args) => requests[name](...args) };
const pool = { sizeBesideStage: 1, ask: (_signal, ...request) => client.ask(...request) };
const appOf = (setup) => ({ catalog, setup, protocol: catalog.protocols.find(({ name }) => name === setup.protocol) });

async function measured({ before, after }, name) {
  const measurement = new Measurement(after, before);
  await measurement.run(name, { pool, cache: new SampleCache(), signal: new AbortController().signal });
  return measurement;
}

const changeOf = (scenario, name, value) =>
  requests.prepareChange(glue.parse_scenario(`gossip 5\n${scenario.replaceAll('; ', '\n')}\n`), name, value);
const accepted = ({ before, after }, name) => requests.acceptOffer(before, after, name);
const captionFor = (measurement) => captionOf('x', findingsOf(measurement), suggestionOf(measurement)?.missing);

test('a partition is not called a crash', async () => {
  const change = changeOf('protocol redis; nodes 6; at 2s partition 1 | 2-6', 'node-timeout', '5s');
  assert.match(captionFor(await measured(change, 'node-timeout')), /^With x, the fault is noticed sooner/);
});

test('no suspicion does not look free: the page offers loss, and then shows the false alarms', async () => {
  const change = changeOf('protocol swim; nodes 6; at 2s kill 3', 'suspicion', 'false');
  const own = await measured(change, 'suspicion');
  assert.equal(captionFor(own), 'With x, the crash is detected sooner. This run cannot show the cost.');
  assert.equal(offerText(appOf(change.after), suggestionOf(own).offer), 'Lose 30% of packets, then crash a node');

  const offered = accepted(change, 'suspicion');
  const played = offered.after.commands.map((command) => readAct(command).text.replace(/^kill \d+$/, 'kill'));
  assert.deepEqual(played, ['set loss 30%', 'set loss 0', 'kill']);
  const answer = await measured(offered, 'suspicion');
  assert.equal(captionFor(answer), 'With x, the crash is detected sooner, but there are more false alarms.');
  assert.equal(suggestionOf(answer), undefined);
});

test('a setting without a cost in the model says what the model leaves out', async () => {
  const change = changeOf('protocol riak; nodes 8', 'handoff-outbound', 'false');
  assert.match(
    captionFor(await measured(accepted(change, 'handoff-outbound'), 'handoff-outbound')),
    /leaves out .* disk/,
  );
});

test('an offer that changes the size says so', () => {
  const { before, after } = changeOf('protocol redis; nodes 6', 'replicas', '3');
  const { offer } = glue.question(before, after, 'replicas');
  assert.equal(offerText(appOf(after), offer), 'With 12 nodes, crash 4 nodes, one after another');
  assert.equal(Number(accepted({ before, after }, 'replicas').after.nodes), 12);
});

test('where keys vary with the seed, a shared link and All values repeat the figures of the panel', async () => {
  const name = 'replication-factor';
  const answer = await measured(accepted(changeOf('protocol cassandra; nodes 6', name, '1'), name), name);
  const { setup, question, after } = answer;
  assert.ok(new Set(after.map(({ results }) => results[0].value)).size > 1, 'the seeds test several placements');

  const shared = glue.parse_scenario(glue.scenario_text(setup));
  assert.deepEqual(glue.measure(shared, question.scope, Number(shared.seed), 3), after.slice(0, 3));

  await expectSameInLab(answer, name, { before: '3', after: '1' });
});

test('All values takes its rates over the same time as the panel, however long the other timeouts are', async () => {
  const offered = accepted(changeOf('protocol heartbeat; nodes 4', 'timeout', '2s'), 'timeout');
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
