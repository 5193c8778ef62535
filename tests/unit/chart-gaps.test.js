// The views of gaps, overtaken heartbeats and confirmations, on their lessons' runs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { traceApi } from '../../www/engine/tracing.js';
import cassandra from '../../www/lessons/course/cassandra.js';
import sameFailure from '../../www/lessons/course/same-failure.js';
import { glue, play, view } from '../views/render.js';

const { does } = cassandra.steps.find(({ name }) => name === 'jitter');
const [spec] = cassandra.steps.find(({ name }) => name === 'baseline').show;

for (const longest of [2, 10]) {
  test(`the mean and the timeout follow from the bars that count, up to ${longest} s`, async () => {
    const scenario = cassandra.scenario.replace('gossip 1; ', '').replace('interval 10s', `interval ${longest}s`);
    const source = play([scenario, ...does.map((command) => `at 0s ${command}`), 'at 60s kill 3'].join('; '), 110);
    const { all, texts, data } = await view(source, { ...spec, longestGap: longest * 1e6 });
    const gaps = data.ticks.slice(1).map((at, i) => (at - data.ticks[i]) / 1e6);
    const counted = gaps.filter((_, i) => all(/data-gap="(\w+)"/g)[i] === 'counted');
    assert.equal(counted.length < gaps.length, longest === 2);

    const formula = texts.find((text) => text.includes('×'));
    const [, mean, timeout] = formula.match(/[\d.]+/g).map(Number);
    // The detector starts from a guess of 2 s, which counts as one gap.
    const expected = counted.reduce((sum, gap) => sum + gap, 2) / (counted.length + 1);
    assert.ok(Math.abs(mean - expected) < 0.05, `${mean} s against ${expected} s`);
    // It checks φ once a second, and the timeout is rounded.
    const silence = (data.marks.find(({ kind }) => kind === 'dead').at - data.ticks.at(-1)) / 1e6;
    assert.ok(silence > timeout - 0.5 && silence < timeout + 1.5, `${silence} s against ${timeout} s`);
  });
}

test('the heartbeats drawn as new are those that the detector recorded', async () => {
  const [overtaking] = cassandra.steps.find(({ name }) => name === 'jitter').show;
  const engine = new glue.Workshop(
    glue.parse_scenario([cassandra.scenario, ...does.map((command) => `at 0s ${command}`)].join('; ')),
  );
  engine.seek(20e6);
  const { trace } = traceApi(
    () => glue,
    () => engine,
    () => '',
  );
  const ask = async (name, query) => (name === 'trace' ? trace(query) : engine[name](query));
  const { all, data } = await view({ run: { shown: engine.frame(engine.now()) }, client: { ask } }, overtaking);
  const { ticks } = engine.gauge({ name: 'detector', observer: 1, subject: 3, since: 0 });
  assert.deepEqual(
    all(/data-heartbeat="(\w+)"/g),
    data.map(({ arrives }) => (ticks.includes(arrives) ? 'new' : 'overtaken')),
  );
  assert.ok(data.some(({ isNew }) => !isNew));
});

test('each drop of a suspicion timeout is marked as a confirmation', async () => {
  const [chart] = sameFailure.steps.find(({ name }) => name === 'pause').show;
  const source = play(sameFailure.scenario.replace('gossip 1; ', ''), 19);
  const { texts } = await view(source, { ...chart, until: 19e6 }, { width: 1270, height: 540 });
  assert.deepEqual(texts.filter((text) => text.startsWith('confirmation')).sort(), [
    'confirmation 1',
    'confirmation 2',
  ]);
});
