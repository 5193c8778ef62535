// The timeouts that the lesson on failure detectors states.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { entriesOf, TRANSLATED_LANGUAGES } from '../../../scripts/translations/status.mjs';
import sameFailure from '../../../www/lessons/course/same-failure.js';
import { glue, play, view } from '../views/render.js';

test('the compared timeouts are the default settings, in every current translation', async () => {
  const setting = (protocol, knob) => {
    const { knobs } = glue.catalog().protocols.find(({ name }) => name === protocol);
    const text = knobs.find(({ name }) => name === knob).default;
    return Number.parseFloat(text) * ({ ms: 0.001, m: 60, min: 60 }[text.match(/[a-z]*$/)[0]] ?? 1);
  };
  const chart = { kind: 'chart', gauge: 'suspicion', observer: 1, subject: 12, since: 4e6, until: 19e6 };
  const { data } = await view(play(sameFailure.scenario.replace(/^gossip \d+; /, ''), 19), chart);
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
  const entries = (await Promise.all(TRANSLATED_LANGUAGES.map(entriesOf))).flat();
  for (const [index, cast] of casts.entries()) {
    for (const [table, name] of [
      ['options', cast],
      ['labels', `${cast}Timeout`],
    ]) {
      const key = `lessons.${sameFailure.id}.${table}.${name}`;
      const current = entries.filter((entry) => entry.key === key && entry.status === 'current');
      for (const text of [sameFailure.words[table][name], ...current.map(({ translation }) => translation)]) {
        assert.deepEqual(numbers(text), expected[index], text);
      }
    }
  }
});
