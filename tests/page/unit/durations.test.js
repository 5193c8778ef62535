import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseDuration } from '../../../www/engine/duration.js';
import { durationUs } from '../../../www/engine/pace.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();

test('the page reads every form of duration as the engine does', () => {
  for (const interval of [
    '1m',
    '2min',
    '1h',
    '1500µs',
    '1500us',
    '.5s',
    '5.s',
    '0.25s',
    '20ms',
    '007s',
    '1.0000019s',
  ]) {
    const engine = new glue.Workshop(glue.parse_scenario(`gossip 4\nset interval ${interval}\n`));
    assert.equal(durationUs(interval), engine.frame(0).interval, interval);
    assert.equal(parseDuration(interval), engine.frame(0).interval, interval);
    engine.free();
  }
});

test('the page rejects the durations that the engine rejects', () => {
  for (const interval of ['s', '.s', '5', '1.2.3s', '-1s', '1d', '1,5s', '1constructor', '1.0123456789s']) {
    assert.throws(() => new glue.Workshop(glue.parse_scenario(`gossip 4\nset interval ${interval}\n`)), interval);
    assert.equal(parseDuration(interval), Number.NaN, interval);
  }
});
