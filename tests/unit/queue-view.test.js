// The storm lesson's drawing of the send queue, on that lesson's run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { traceApi } from '../../www/engine/tracing.js';
import { queueView } from '../../www/lessons/course/storm/queue.js';
import storm from '../../www/lessons/course/storm.js';
import { glue } from '../views/render.js';

const specOf = (step) => storm.steps.find(({ name }) => name === step).show[1];
const TIMEOUT = specOf('guess').limit.seconds;

async function rollout(rate, seconds, settings = '') {
  const commands = `at 0s rolling 11-40 1 ${Math.round(1000 / rate)}ms 10ms`;
  const engine = new glue.Workshop(glue.parse_scenario(`${storm.scenario}; ${settings}${commands}`));
  engine.seek(seconds * 1e6);
  const { trace } = traceApi(
    () => glue,
    () => engine,
    () => '',
  );
  const ask = async (name, query) => (name === 'trace' ? trace(query) : engine[name](query));
  const source = { run: { shown: engine.frame(engine.now()) }, client: { ask } };
  return { engine, shown: source.run.shown, data: await queueView.load(source, specOf('roll')) };
}

const peakOf = ({ data }) => Math.max(...data.delay.y);

test('the delay grows with the restart rate, fits the chart, and agrees with the engine', async () => {
  const runs = [];
  for (const rate of storm.slider.values) runs.push(await rollout(Number(rate), 30));
  const peaks = runs.map(peakOf);
  assert.deepEqual(
    peaks,
    peaks.toSorted((a, b) => a - b),
  );
  assert.ok(peaks[0] < specOf('roll').limit.seconds && peaks.at(-1) < specOf('end').max, String(peaks));
  for (const run of runs) assert.ok(peakOf(run) * 1e6 <= run.shown.slowest_link + 2000);
});

test('the refutation carries the new incarnation, and outwaits the timeout that the lesson states', async () => {
  const { engine, data } = await rollout(10, 9);
  const { sent, leaves } = data.refutation;
  const [{ rows }] = engine.contents({ from: 1, sent_at: sent, since: 0 });
  assert.equal(rows.find(({ id, node }) => id === 'member' && node === 1).version, 2);
  assert.ok(leaves - sent > TIMEOUT * 1e6 && leaves > data.now);
  const { threshold } = engine.gauge({ name: 'suspicion', observer: 8, subject: 1, since: 0 });
  assert.equal(Math.round(Math.min(...threshold.values.filter(Boolean))), TIMEOUT);
});

test('after the member lists, acks wait behind gossip, which comes from suspicions', async () => {
  const { data } = await rollout(10, 15);
  const categories = new Set(data.waiting.map(({ category }) => category));
  assert.deepEqual(categories, new Set(['gossip', 'ack', 'other']));
  assert.ok(data.delay.y.at(-1) > specOf('roll').limit.seconds);
  assert.deepEqual((await rollout(10, 15, 'set probe-interval 60min; ')).data.waiting, []);
});
