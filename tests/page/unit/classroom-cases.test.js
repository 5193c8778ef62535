// Classroom stories whose captions once misled. Times and senders are from `gossip-lab replay`'s event log.
import '../views/document.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { at } from '../frames/moment.js';

test('a read that returns two writes names the siblings', async () => {
  const writes = 'at 0.300231s put 3; at 1.197012s kill 6; at 1.853949s put 3; at 3.501296s restart 6';
  const { page } = await at(76, `riak; nodes 6; seed 1; ${writes}; at 75.007764s get 6`);
  assert.match(page.caption, /got soup and curry\. The key has two versions \(siblings\)\./);
});

test('a write that waits for the central server names it, unless another node is down too', async () => {
  const captionAfter = async (kill) =>
    (await at(3, `central; nodes 6; seed 1; at 1.8s kill ${kill}; at 2.2s inject 4 sushi`)).page.caption;
  assert.match(await captionAfter('1'), /waits for node 1, which is down\.$/);
  assert.match(await captionAfter('1,3'), /waits for a node that is down\.$/);
});
