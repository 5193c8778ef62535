// The Chart view's labels stay with their marks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import cassandra from '../../../www/lessons/course/cassandra.js';
import { play, view } from '../views/render.js';

const PHI = { kind: 'chart', gauge: 'detector', observer: 1, subject: 2, since: 0, until: 170e6 };
const scenario = cassandra.scenario.replace(/^gossip \d+; /, '');
const peaksIn = ({ texts }) => texts.filter((text) => text.startsWith('peak'));

test('of several harmless peaks, only the highest is labeled', async () => {
  const chart = await view(play(`${scenario}; set fd-max-interval 60s`, 168), PHI);
  const peaks = chart.data.marks.filter(({ kind }) => kind === 'peak').map(({ value }) => value);
  assert.ok(peaks.length > 2);
  assert.deepEqual(peaksIn(chart), [`peak ${Math.max(...peaks).toFixed(1)}: no false positive`]);
});

test('a chart with a false positive does not also say that there is none', async () => {
  const chart = await view(play(scenario, 168), PHI);
  assert.ok(chart.texts.includes('false positive'));
  assert.deepEqual(peaksIn(chart), []);
});
