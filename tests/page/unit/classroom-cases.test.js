// Classroom stories whose captions once misled. Times and senders are from `gossip-lab replay`'s event log.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stepWords } from '../../../www/captions/steps.js';
import { stopwatchOf } from '../../../www/stage/question.js';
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

/** Returns the entries and captions of a moment's steps, and its own caption, as one text. */
function everythingSaid({ page, question, narrative }) {
  const steps = narrative.steps.flatMap((step) =>
    Object.values(stepWords(step, question, page.protocol.messages) ?? {}),
  );
  return [...steps, page.caption].join(' | ');
}

test('a failover ends with the shards served, and a restart brings no quorum', async () => {
  const scenario = 'redis; nodes 6; seed 1; at 3.309655s kill 1; at 32.048768s kill 4; at 63.520425s restart 4';
  const failover = await at(30, scenario);
  assert.match(everythingSaid(failover), /Majority: node 1 has failed.*start refusing clients.*shards are served\.$/);
  assert.equal(everythingSaid(await at(95, scenario)), 'All three shards are served.');
});

test('a poll is told as a poll', async () => {
  const scenario = 'central; nodes 6; seed 1; at 0.350671s kill 3; at 0.760931s inject 1 pizza; at 2.342966s restart 3';
  assert.match(everythingSaid(await at(2.3, scenario)), /^Node 4 polled node 1 \| Node 4 polls node 1 and gets it\./);
  assert.match(everythingSaid(await at(4, scenario)), /^Node 3 polled node 1 \| Node 3 polls node 1\./);
});

test('a graceful leave is no death', async () => {
  const said = everythingSaid(await at(1.4, 'serf; nodes 6; seed 1; at 0.330046s leave 2'));
  assert.match(said, /^Node 1 sees node 2 leave/);
  assert.doesNotMatch(said, /dead/);
});

test('a write that a majority has is not drawn as stuck, but one in the minority is', async () => {
  const writes = 'at 16.858366s inject 1; at 17.522995s inject 5';
  const scenario = `consul; nodes 6; seed 1; at 0.295657s partition 1 | 2-6; ${writes}`;
  const minority = await at(17.5, scenario);
  assert.equal(stopwatchOf(minority.question, minority.frame).isSuccess, false);
  const { page, question, frame } = await at(18.9, scenario);
  assert.equal(page.caption, 'Node 5 updates its registration of db. The update reached a majority of the servers.');
  const { time, label, isSuccess } = stopwatchOf(question, frame);
  assert.deepEqual([time, label, isSuccess], ['0.12 s', 'until a majority had it', true]);
});

test('news of an earlier restart is no step of a cut', async () => {
  const actions = 'at 0.327763s kill 3; at 26.556905s restart 3; at 27.767571s cut 1 | 2';
  const said = everythingSaid(await at(33, `heartbeats; nodes 6; seed 1; ${actions}`));
  assert.match(said, /^Node 1’s message was blocked/);
  assert.doesNotMatch(said, /node 3/);
});
