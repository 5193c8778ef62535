// What was done to a run, and in the futures that were left.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { futureAt } from '../../../www/tools/compare/futures.js';

test('a future has what was done before it parted, then its own; one that is gone has nothing', () => {
  const branch = { parted: 5e6, seen: 9e6, commands: ['6s kill 2'] };
  const history = { commands: ['0ms inject 1', '5s kill 3'], branches: [branch] };
  assert.deepEqual(futureAt(history, 0), ['0ms inject 1', '6s kill 2']);
  assert.equal(futureAt(history, 1), null);
});
