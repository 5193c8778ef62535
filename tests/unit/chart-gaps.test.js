// The views of gaps, overtaken heartbeats and confirmations, on their lessons' runs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { traceApi } from '../../www/engine/tracing.js';
import cassandra from '../../www/lessons/course/cassandra.js';
import sameFailure from '../../www/lessons/course/same-failure.js';
import { glue, play, view } from '../views/render.js';

const { does } = cassandra.steps.find(({ name }) => name === 'jitter');
const [spec] = cassandra.steps.find(({ name }) => name === 'end').show;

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
  engine.seek(60e6);
  const { trace } = traceApi(
    () => glue,
    () => engine,
    () => '',
  );
  const ask = async (name, query) => (name === 'trace' ? trace(query) : engine[name](query));
  const { data } = await view({ run: { shown: engine.frame(engine.now()) }, client: { ask } }, overtaking);
  const { ticks } = engine.gauge({ name: 'detector', observer: 1, subject: 3, since: 0 });
  const counted = data.filter(({ fate }) => fate === 'counted');
  assert.deepEqual(
    counted.map(({ arrives }) => arrives),
    ticks,
  );
  assert.ok(counted.length < data.length / 2);
  assert.equal(new Set(data.map(({ fate }) => fate)).size, 3);
  assert.ok(data.every(({ sent, arrives = Infinity }) => sent < arrives));
});

test('a listing can be cut short and shown without values', async () => {
  const [, code] = cassandra.steps.find(({ name }) => name === 'gaps').show;
  const { lines } = (await view(play('protocol cassandra; nodes 4', 5), code)).data.listing;
  assert.match(lines.at(-1).text, /record_arrival/);
  assert.ok(lines.every(({ value }) => value === null));
});

test('the roster tells crashed nodes from paused ones', async () => {
  const { data } = await view(play('protocol swim; nodes 3; at 1s kill 1; at 1s freeze 3', 2), { kind: 'roster' });
  assert.deepEqual(data, ['crashed', 'running', 'paused']);
});

test('the roster labels the server', async () => {
  const { texts } = await view(play('protocol swim; nodes 3', 1), { kind: 'roster', server: 1 });
  assert.equal(texts.filter((text) => text === 'server').length, 1);
});

test('the compared timeouts are the default settings, in every language', async () => {
  const setting = (protocol, knob) => {
    const { knobs } = glue.catalog().protocols.find(({ name }) => name === protocol);
    const text = knobs.find(({ name }) => name === knob).default;
    return Number.parseFloat(text) * ({ ms: 0.001, m: 60, min: 60 }[text.match(/[a-z]*$/)[0]] ?? 1);
  };
  const [chart] = sameFailure.steps.find(({ name }) => name === 'pause').show;
  const { data } = await view(play(sameFailure.scenario.replace('gossip 1; ', ''), 19), { ...chart, until: 19e6 });
  const suspicion = data.threshold.values.filter(Boolean);
  const expected = [
    [Math.round(Math.min(...suspicion))],
    [setting('redis', 'node-timeout')],
    [10 * Math.round((setting('cassandra', 'phi-convict-threshold') * Math.LN10) / 10)],
    [setting('dynamo', 'timeout')],
    [0.75, 1.25].map((share) => share * setting('riak', 'net-ticktime')),
  ];
  const translations = ['de', 'es'].map((code) => import(`../../www/words/${code}/lessons/same-failure.js`));
  for (const { table } of [sameFailure.words, ...(await Promise.all(translations)).map((file) => file.default)]) {
    const numbers = (cell) => cell.replace(',', '.').match(/[\d.]+/g);
    assert.deepEqual(
      table.slice(1).map((row) => numbers(row[2]).map(Number)),
      expected,
    );
  }
});

test('each drop of a suspicion timeout is marked with how many nodes suspect', async () => {
  const [chart] = sameFailure.steps.find(({ name }) => name === 'pause').show;
  const source = play(sameFailure.scenario.replace('gossip 1; ', ''), 19);
  const { texts } = await view(source, { ...chart, until: 19e6 }, { width: 1270, height: 540 });
  assert.deepEqual(texts.filter((text) => /^\d nodes? suspect/.test(text)).sort(), [
    '1 node suspects: 35.4 s',
    '2 nodes suspect: 16.8 s',
    '3 nodes suspect: 5.9 s',
  ]);
});
