// Partition separates nodes that run, whatever the number of dead or absent ones.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { words } from '../../../www/words/words.js';
import { app, frame, open, press } from '../app/app.js';

/** Presses Partition among eight nodes. Returns the commands that it gave, and what it said. */
async function partition(context, absent, ...commands) {
  await open({ protocol: 'swim', nodes: 8, seed: 1, topology: 'mesh', knobs: { absent: `${absent}` }, commands: [] });
  for (const command of commands) await app.command(command, '');
  await frame(0);
  const [command, say] = ['command', 'say'].map((name) => context.mock.method(app, name, () => {}));
  await press('partition');
  context.mock.restoreAll();
  return [...command.mock.calls, ...say.mock.calls].flatMap((call) => call.arguments);
}

test('absent nodes are in neither group', async (context) => {
  assert.deepEqual(await partition(context, 5), ['partition 1-2 | 3-8', words.did.split(2, 1)]);
  assert.deepEqual(await partition(context, 7), [words.refused.oneEnd]);
});

test('the wall leaves the middle only to split the running nodes evenly', async (context) => {
  assert.equal((await partition(context, 0, 'kill 1'))[0], 'partition 1-4 | 5-8');
  assert.equal((await partition(context, 0, 'kill 8'))[0], 'partition 1-4 | 5-8');
  assert.equal((await partition(context, 0, 'kill 1-4'))[0], 'partition 1-6 | 7-8');
});
