// Redis's `clusterUpdateState` refuses clients in a minority, or for an unserved slot if full coverage is required.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { at } from '../frames/moment.js';

// Nodes 1 to 3 are the masters, and node 4 is the replica of node 1.
const CASES = {
  'at 1s kill 1': undefined,
  'at 1s kill 1,4': 'uncovered',
  'set require-full-coverage false; at 1s kill 1,4': undefined,
  'at 1s kill 1,2': 'minority',
  'at 1s partition 1 | 2-6': 'minority',
  'at 1s partition 1,4 | 2,3,5,6': 'uncovered-or-minority',
  'set require-full-coverage false; at 1s partition 1,4 | 2,3,5,6': 'minority',
};

test('no reason is given while every running node accepts clients', async () => {
  // Nobody suspects the master before the node timeout of 15 s.
  const { frame } = await at(10, 'redis; nodes 6; at 1s kill 1');
  assert.equal(frame.questions.rule, null);
});

test('Redis says why running nodes refuse clients', async () => {
  for (const [scenario, expected] of Object.entries(CASES)) {
    const { frame } = await at(40, `redis; nodes 6; seed 1; ${scenario}`);
    assert.equal(frame.questions.rule?.id, expected, scenario);
  }
});
