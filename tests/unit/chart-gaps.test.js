// The views of gaps, overtaken heartbeats and detection phases, on their lessons' runs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { traceApi } from '../../www/engine/tracing.js';
import cassandra from '../../www/lessons/course/cassandra.js';
import sameFailure from '../../www/lessons/course/same-failure.js';
import { glue, play, view } from '../views/render.js';

const { does } = cassandra.steps.find(({ name }) => name === 'jitter');
const jittery = [cassandra.scenario, ...does.map((command) => `at 0s ${command}`), 'at 60s kill 2'].join('; ');
const [spec] = cassandra.steps.find(({ name }) => name === 'end').show;

for (const longest of [2, 10]) {
  test(`the mean and the timeout follow from the bars that count, up to ${longest} s`, async () => {
    const scenario = jittery.replace('gossip 1; ', '').replace('interval 10s', `interval ${longest}s`);
    const source = play(scenario, 110);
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

/** Returns a view source that stands at `seconds`, and can be traced. */
function traced(scenario, seconds) {
  const engine = new glue.Workshop(glue.parse_scenario(scenario));
  engine.seek(seconds * 1e6);
  const { trace } = traceApi(
    () => glue,
    () => engine,
    () => '',
  );
  const ask = async (name, query) => (name === 'trace' ? trace(query) : engine[name](query));
  return { engine, run: { shown: engine.frame(engine.now()) }, client: { ask } };
}

for (const [network, scenario, counted] of [
  ['steady', jittery.replace('10ms..6s', '10ms'), 10],
  ['jittery', jittery, 5],
]) {
  test(`of ten heartbeats on the ${network} network, those drawn as new are those that were recorded`, async () => {
    const [, overtaking] = cassandra.steps.find(({ name }) => name === 'jitter').show;
    const source = traced(scenario, 60);
    const { data } = await view(source, overtaking);
    const { ticks } = source.engine.gauge({ name: 'detector', observer: 1, subject: 2, since: 0 });
    for (const { sent, arrives, fate } of data) {
      assert.equal(ticks.includes(arrives), fate === 'counted');
      assert.ok(sent < arrives && arrives <= sent + 6e6);
    }
    const starts = data.map(({ sent }) => sent).sort((a, b) => a - b);
    assert.ok(starts.slice(1).every((at, i) => Math.abs(at - starts[i] - 1e6) < 0.1e6));
    assert.deepEqual([data.length, data.filter(({ fate }) => fate === 'counted').length], [10, counted]);
  });
}

test('each step of φ divides the odds by ten', async () => {
  const [odds] = cassandra.steps.find(({ name }) => name === 'odds').show;
  const { texts } = await view(traced(jittery, 110), odds);
  const labels = texts.filter((text) => text.includes('1 in')).sort();
  assert.deepEqual(labels, ['1 in 1,000 (φ = 3)', '1 in 10 (φ = 1)', '1 in 100 (φ = 2)', '1 in 100,000,000 (φ = 8)']);
  assert.ok(texts.includes('2.3') && texts.includes('8 × 2.3 = 18.4'));
});

test('a chart can count its time from the failure', async () => {
  const [chart] = sameFailure.steps.find(({ name }) => name === 'patient').show;
  const source = play(sameFailure.scenario.replace('gossip 1; protocol consul', 'protocol cassandra'), 18);
  const { texts } = await view(source, { ...chart, until: 18e6 });
  const times = texts.filter((text) => /^\d+ s$/.test(text));
  assert.deepEqual([times[0], times.at(-1)], ['0 s', '12 s']);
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

test('the roster can relabel a paused node', async () => {
  const source = play('protocol swim; nodes 3; at 1s freeze 3', 2);
  const { texts } = await view(source, { kind: 'roster', nodeLabels: { 3: 'paused 10 s' } });
  assert.ok(texts.includes('paused 10 s'));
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
  const chart = { kind: 'chart', gauge: 'suspicion', observer: 1, subject: 12, since: 4e6, until: 19e6 };
  const { data } = await view(play(sameFailure.scenario.replace('gossip 1; ', ''), 19), chart);
  const suspicion = data.threshold.values.filter(Boolean);
  const expected = [
    [Math.round(Math.min(...suspicion))],
    [setting('redis', 'node-timeout')],
    [10 * Math.round((setting('cassandra', 'phi-convict-threshold') * Math.LN10) / 10)],
    [setting('dynamo', 'timeout')],
    [setting('riak', 'net-ticktime')],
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

for (const [step, protocol, total] of [
  ['pause', 'consul', 9],
  ['majority', 'redis', 23],
]) {
  test(`the phases of ${protocol} add up to the median that the lesson picks`, async () => {
    const [timeline] = sameFailure.steps.find(({ name }) => name === step).show;
    const source = traced(sameFailure.scenario.replace('consul', protocol), timeline.until / 1e6);
    const { spans } = (await view(source, timeline)).data;
    assert.ok(spans.every(({ isOver }) => isOver));
    assert.equal(Math.round(spans[2].end / 1e6), total);
  });
}

test('a timeline marks Riak’s last message before its zero, and each check after it', async () => {
  const [timeline] = sameFailure.steps.find(({ name }) => name === 'checks').show;
  const source = traced(sameFailure.scenario.replace('consul', 'riak'), timeline.until / 1e6);
  const { all, description } = await view(source, timeline);
  assert.equal(description, 'message: −3 s. outage: 0 s. check: 11 s. silence: 26 s, 41 s, 56 s, 71 s. closed: 71 s.');
  const dots = all(/<circle cx="([\d.]+)"/g).map(Number);
  assert.equal(dots.length, 8);
  assert.ok(dots[0] > 0 && dots[0] < dots[1]);

  const { from } = timeline.spans[0];
  const arrivals = { ...timeline, spans: [{ label: 'later', from, each: from }] };
  assert.deepEqual((await view(source, arrivals)).data.spans[0].dots, []);
});
