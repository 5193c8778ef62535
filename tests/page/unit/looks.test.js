import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lookAs, seenLine } from '../../../www/session/seen.js';
import { View } from '../../../www/session/view.js';

test('how a run is looked at travels in its text, and nonsense means the usual', () => {
  const view = new View();
  assert.equal(seenLine(view), '');
  Object.assign(view, { color: 'heard', eyes: 3 });
  assert.equal(seenLine(view), '# seen color=heard eyes=3\n');
  const other = new View();
  lookAs(other, `gossip 3\nnodes 4\n${seenLine(view)}`);
  assert.deepEqual([other.color, other.arrange, other.eyes, other.followed], ['heard', 'usual', 3, 0]);
  lookAs(other, '# seen eyes=soon x');
  assert.deepEqual([other.color, other.eyes], ['knows', 0]);
});
