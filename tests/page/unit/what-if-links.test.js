// What if under a link that locks settings, and leaves only some buttons.
import assert from 'node:assert/strict';
import { test } from 'node:test';

// The page reads its link once, when its modules load.
globalThis.location = { search: '?only=inject,kill&lock=nodes' };
const { ask, opened } = await import('../what-if/ask.js');

test('a forbidden experiment gives way to the link’s own commands, at their times', async () => {
  const link = { ...opened('heartbeat'), commands: ['7.5s kill 2'] };
  const { change, experiment, caption } = await ask(link, 'timeout', '2s');
  assert.deepEqual([change.before.commands, change.after.commands], [link.commands, link.commands]);
  assert.equal(experiment, 'The run’s commands, at their own times');
  assert.match(caption, /^With x, the crash is detected sooner/);
});

test('one crash is played at a locked size, although the system usually has more nodes', async () => {
  for (const [name, value] of [
    ['loss', '50%'],
    ['detector', 'plain'],
  ]) {
    const { change, experiment, rows } = await ask(opened('swim', { nodes: '4' }), name, value);
    assert.deepEqual([change.before.nodes, change.after.nodes].map(Number), [4, 4]);
    assert.match(experiment, /^(Lose.*then c|C)rash a node$/);
    assert.match(Object.values(rows).join(), /cost/);
  }
});
