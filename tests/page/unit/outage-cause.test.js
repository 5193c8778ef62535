// An action during an outage does not hide the fault that began it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { durationText, stopwatchOf } from '../../../www/stage/question.js';
import { at } from '../frames/moment.js';

const REDIS = 'redis; nodes 6; seed 2';

const causeOf = ({ question: { outage_cause: cause } }) => [cause.action, cause.start];

test('a failover is timed from its kill, whatever is done meanwhile', async () => {
  const scenario = `${REDIS}; at 1s kill 1; at 3s pause 6; at 3.5s resume 6; at 4s pause 5`;
  assert.equal((await at(4, scenario)).page.caption, 'You paused node 5. The outage goes on.');
  const end = await at(40, scenario);
  assert.match(end.lines[0], /^Killed master 1: node 4 replaced 1 in/);
  const { time, label } = stopwatchOf(end.question, end.frame);
  assert.deepEqual([time, label], [durationText(end.question.end - 1e6), 'after the outage began']);
});

test('a partition is not called an outage', async () => {
  const { question, frame } = await at(5.1, `${REDIS}; at 1s isolate 1; at 5s kill 5`);
  const { time, label } = stopwatchOf(question, frame);
  assert.equal(`${time} ${label}`, '4.1 s since the partition');
});

test('a partition stays the cause after a cut, but not after a master or a leader is stopped', async () => {
  const cut = await at(13, `${REDIS}; at 1s isolate 1; at 10s cut 5 | 6; at 12s pause 6`);
  assert.deepEqual(causeOf(cut), ['isolate', 1e6]);
  const heal = await at(6, `${REDIS}; at 1s isolate 1; at 3s kill 2; at 5s heal`);
  assert.deepEqual(causeOf(heal), ['kill', 3e6]);
  for (const fault of ['pause', 'kill']) {
    const leader = await at(2.1, `consul; nodes 6; seed 2; at 1s isolate 3; at 2s ${fault} 1`);
    assert.equal(stopwatchOf(leader.question, leader.frame).label, `since the ${fault}`);
  }
});

test('a partition stays the cause if the leader or master that it cut off is killed', async () => {
  for (const system of ['consul; nodes 6; seed 2', REDIS]) {
    const killed = await at(40, `${system}; at 1s isolate 1; at 3s kill 1`);
    assert.deepEqual(causeOf(killed), ['isolate', 1e6]);
    assert.equal(stopwatchOf(killed.question, killed.frame).time, durationText(killed.question.end - 1e6));
  }
});

test('a resumed leader that is about to be deposed does not end the outage', async () => {
  const script = 'at 0.01375s pause 1; at 4.16674s kill 2; at 5.046099s resume 1';
  const { question, frame } = await at(5.046099, `consul; nodes 5; seed 3133; ${script}`);
  const { time, label, isSuccess } = stopwatchOf(question, frame);
  assert.deepEqual([`${time} ${label}`, isSuccess], ['5.0 s so far', false]);
});

test('an outage that is over, stuck or healed is not the cause of a later question', async () => {
  for (const script of [
    'at 1s kill 1; at 40s kill 2',
    'at 1s kill 1,4; at 40s restart 1',
    'at 1s isolate 1; at 5s heal',
    'at 1s kill 1,4; at 40s restart 1; at 40.01s pause 5; at 40.02s pause 6',
  ]) {
    const { question } = await at(41, `${REDIS}; ${script}`);
    assert.equal(question.outage_cause, null, script);
  }
});

test('followers of a restarted leader keep their election timers', async () => {
  const { narrative } = await at(2.1, 'consul; nodes 6; seed 2; at 1s kill 1; at 2s restart 1');
  assert.deepEqual(
    narrative.timers.flatMap(({ node, since }) => (since === 2e6 ? node : [])),
    [1, 2, 3],
  );
});

test('a line of several kills times each takeover from the kill of its own master', async () => {
  const one = await at(30, 'redis; nodes 6; seed 17; at 1s kill 2; at 17s kill 4');
  assert.equal(one.lines[0], `Killed nodes 2 and 4: node 5 replaced 2 in ${stopwatchOf(one.question, one.frame).time}`);
  const two = await at(50, 'redis; nodes 10; seed 235; at 1s kill 4; at 13s kill 2');
  // No master is replaced within the node timeout of 15 s.
  assert.match(two.lines[0], /node 9 replaced 4 in 2\d\.\d s, node 7 replaced 2 in 2\d\.\d s$/);
});

test('a leave that costs the quorum ends without a check mark', async () => {
  const { question, frame, lines } = await at(30, 'consul; nodes 3; at 5s kill 2; at 6s leave 3');
  assert.equal(stopwatchOf(question, frame).isSuccess, false);
  assert.equal(lines[1], 'Told node 3 to leave: stuck, no majority');
});
