// What was done to a run, and in the futures that were left.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readAct, settingsAt } from '../../../www/engine/acts.js';
import { futureAt } from '../../../www/tools/what-if/this-run/futures.js';

test('a future has what was done before it parted, then its own; one that is gone has nothing', () => {
  const branch = { parted: 5e6, seen: 9e6, commands: ['6s kill 2'] };
  const history = { commands: ['0ms inject 1', '5s kill 3'], branches: [branch] };
  assert.deepEqual(futureAt(history, 0), ['0ms inject 1', '6s kill 2']);
  assert.equal(futureAt(history, 1), null);
});

test('a setting has the value that it was given last, and `clock` and `drop` set nothing', () => {
  const others = ['3s clock 2 +5s', '3s drop 1 > 2'];
  const acts = ['1s set loss 5%', '1s anti-entropy on', '2s set anti-entropy false', ...others].map(readAct);
  assert.deepEqual(settingsAt(acts, 0), {});
  assert.deepEqual(settingsAt(acts, 1e6), { loss: '5%', 'anti-entropy': 'on' });
  assert.deepEqual(settingsAt(acts), { loss: '5%', 'anti-entropy': 'false' });
});
