import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shareFound } from '../../../www/tools/workbench/spread.js';

test('there is a share of the dead that are known only while somebody who had come is missing', () => {
  const up = [7, 7, 6, 6, 7, 9, 8];
  const noticed = [1, 1, 0, 1, 1, 1, 1];
  assert.deepEqual(shareFound({ up: Float64Array.from(up), noticed: Float64Array.from(noticed) }), [
    null,
    null,
    0,
    1,
    null,
    null,
    1,
  ]);
});
