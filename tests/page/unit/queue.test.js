// Actions wait for each other, in the order in which they were asked for.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Queue } from '../../../www/session/queue.js';

/** Actions that take a while, and tell when they begin and end. */
function slowActions() {
  /** @type {string[]} */
  const told = [];
  const queue = new Queue();
  const slow = (/** @type {string} */ name, /** @type {number} */ which) => queue.add(name, async () => {
    told.push(`${name}${which} begins`);
    await new Promise((done) => setTimeout(done, 5));
    told.push(`${name}${which} ends`);
    if (which < 0) throw new Error('refused');
  });
  return { slow, told };
}

test('an action begins when the one before is over, and the first at once', async () => {
  const { slow, told } = slowActions();
  const all = [slow('kill', 1), slow('kill', 2)];
  assert.deepEqual(told, ['kill1 begins']);
  await Promise.all(all);
  assert.deepEqual(told, ['kill1 begins', 'kill1 ends', 'kill2 begins', 'kill2 ends']);
});

test('a refused action tells its caller and holds up nobody', async () => {
  const { slow, told } = slowActions();
  const refused = slow('kill', -1);
  await slow('kill', 2);
  await assert.rejects(refused, /refused/);
  assert.equal(told.at(-1), 'kill2 ends');
});

test('searches go together, so that the run heeds only the latest; other actions wait for all of them', async () => {
  const { slow, told } = slowActions();
  await Promise.all([slow('seek', 1), slow('seek', 2), slow('kill', 3), slow('seek', 4)]);
  assert.deepEqual(told.slice(0, 2), ['seek1 begins', 'seek2 begins']);
  assert.deepEqual(told.slice(4), ['kill3 begins', 'kill3 ends', 'seek4 begins', 'seek4 ends']);
});
