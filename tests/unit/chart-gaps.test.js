// The Chart view's gaps, on the Cassandra lesson's runs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import cassandra from '../../www/lessons/course/cassandra.js';
import { play, view } from '../views/render.js';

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
