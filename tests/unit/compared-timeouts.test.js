// The timeouts that the lesson on failure detectors states.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import sameFailure from '../../www/lessons/course/same-failure.js';
import de from '../../www/words/de/lessons/same-failure.js';
import es from '../../www/words/es/lessons/same-failure.js';
import { glue, play, view } from '../views/render.js';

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
  const casts = ['main', 'redis', 'cassandra', 'dynamo', 'riak'];
  const numbers = (text) =>
    text
      .replace(',', '.')
      .match(/[\d.]+/g)
      .map(Number);
  for (const { options, labels } of [sameFailure.words, de, es]) {
    assert.deepEqual(
      casts.map((cast) => numbers(options[cast])),
      expected,
    );
    assert.deepEqual(
      casts.map((cast) => numbers(labels[`${cast}Timeout`])),
      expected,
    );
  }
});
