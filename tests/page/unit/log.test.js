import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Journal } from '../../../www/engine/journal.js';
import { matching } from '../../../www/tools/workbench/matching.js';

const line = (kind, text) => ({ index: 0, at_us: 0, kind, node: 1, peer: 0, text });

test('the log is filtered by kind and by whole words', () => {
  const heard = line('learned', 'Node 1 heard 2:1 from node 12');
  const lost = line('lost', 'news from node 1 to node 2 was lost');
  const passing = (kinds, words) => [heard, lost].filter(matching(kinds, words)).length;
  assert.equal(passing([], ''), 2);
  assert.equal(passing(['lost'], ''), 1);
  assert.equal(passing([], 'node 1'), 2);
  assert.equal(passing([], 'Node 12 '), 1);
  assert.equal(passing([], 'node 3'), 0);
  assert.equal(passing(['learned'], 'lost'), 0);
});

test('what happened is kept longer than what was said', async () => {
  const told = Array.from({ length: 9000 }, (_, index) => ({ ...line(index === 5 ? 'down' : 'message', String(index)), index }));
  const journal = new Journal({ ask: async (_, from, most) => told.slice(from, from + most) });
  await journal.read();
  assert.equal(journal.lines.length, 8192);
  assert.deepEqual([journal.lines[0].text, journal.lines[1].text, journal.lines.at(-1).text], ['5', '809', '8999']);
});

test('a read ends even if the run logs 1,000 lines between any two requests', async () => {
  const told = [];
  async function ask(_, from, max) {
    assert.ok(told.length < 10_000, 'the charts, which wait for this read, would freeze');
    for (let i = 0; i < 1000; i += 1) told.push({ ...line('message', ''), index: told.length });
    return told.slice(from, from + max);
  }
  const journal = new Journal({ ask });
  await journal.read();
  assert.deepEqual(journal.lines, told);
});
