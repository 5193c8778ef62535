// A negative value after a node is read as the end of a range, with a warning.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { glue, load } from '../lessons/load.js';

const SETUP = 'gossip 7; protocol push-sum; nodes 6';
const WARNING = '“read 1 -5” applies to nodes 1-5: “-5” is read as part of a range, not as a value.';

test('a scenario warns, also in a branch and beside the error that the range causes', () => {
  assert.equal(glue.checkScenario(`${SETUP}; at 0s read 1 -5; at 1s read 1 -5`), WARNING);
  assert.equal(glue.checkScenario(`${SETUP}; branch 1s seen 5s; at 2s read 1 -5`), WARNING);
  assert.equal(glue.checkScenario(`${SETUP}; at 0s read 1-5`), undefined);
  assert.throws(
    () => glue.checkScenario(`${SETUP}; nodes 4; at 0s read 1 -5`),
    ([error]) => error.message.includes('no node 5') && error.message.endsWith(WARNING),
  );
});

test('a Markdown lesson warns at the line of the command', async () => {
  const lines = ['# Sum', '```gossip', SETUP, '```', '## Read', '```gossip', 'read 2-3', 'read 1 -5', '```'];
  assert.deepEqual((await load(lines.join('\n'))).lesson.warnings, [{ line: 8, text: WARNING }]);
});
