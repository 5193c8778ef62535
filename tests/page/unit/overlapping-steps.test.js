// Steps, counts and captions belong to their own action. Times and senders are from `gossip-lab replay`'s event log.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stepWords } from '../../../www/captions/steps.js';
import { answerText, countText, stopwatchOf } from '../../../www/stage/question.js';
import { FreePlay } from '../frames/free-play.js';
import { at } from '../frames/moment.js';

const timeOf = (step) => (step.at / 1e6).toFixed(3);

test('a node that never joined has not given up on anyone', async () => {
  const pause = await at(20, 'serf; nodes 7; seed 6; at 110ms add-node; at 110ms kill 1; at 0.6s pause 4');
  assert.equal(countText(pause.question), '6 of 6 consider node 4 absent');
  assert.equal(answerText(pause.question, pause.frame, 7), 'says absent');
  const split = await at(2, 'riak; nodes 6; at 1s add-node; at 1s partition 1-3 | 4-7');
  assert.deepEqual([split.question.informed, split.question.awareness[6]], [0, 'unaware']);
  assert.match(countText(split.question), /no running node on the other side$/);
});

test('a verdict still counts after the entry is dropped', async () => {
  const { question } = await at(300, 'swim; nodes 6; at 1s add-node; at 20s partition 1-3 | 4-7');
  assert.equal(countText(question), '7 of 7 say that the other side is dead');
});

test('an added node that first meets a resumed or restarted one has noticed no return', async () => {
  const { question } = await at(5, 'redis; nodes 5; seed 37; at 1.14s pause 3; at 1.14s add-node; at 1.19s resume 3');
  assert.equal(question.informed, 0);
  assert.match(countText(question), /consider node 3 alive$/);
  const restart = await at(
    0.4,
    'consul; nodes 6; seed 2; at 110ms leave 4; at 110ms kill 4; at 0.207319s add-node; at 0.207319s restart 4',
  );
  assert.equal(restart.question.informed, 0);
});

test('nodes that take a crash for a leave consider the node gone', async () => {
  const { question } = await at(20, 'serf; nodes 8; seed 33; at 110ms leave 6; at 0.33s kill 6');
  assert.match(countText(question), /consider node 6 gone$/);
});

test('a result keeps its count when a node stops later', async () => {
  const { question, lines } = await at(30, 'serf; nodes 6; at 1s kill 3; at 20s pause 5; at 21s kill 5', true);
  assert.equal(question.total, 4);
  assert.match(lines[0], /^Killed node 3: all 5 marked it dead/);
});

test('a question that ends because a node stops says so', async () => {
  const { question, frame } = await at(
    9,
    'consul; nodes 7; seed 9; at 110ms pause 6; at 110ms leave 2; at 110ms leave 3; at 0.211431s resume 6',
    true,
  );
  assert.equal(stopwatchOf(question, frame).label, 'until node 2 stopped');
});

test('a suspicion has spread when the last node hears it, not when a leaving node stops', async () => {
  const { step } = await at(9, 'consul; nodes 9; seed 31; at 110ms leave 4; at 0.16509s add-node; at 0.16509s pause 7');
  assert.equal(timeOf(step('suspicion-spread')), '2.376');
});

test('a heal shows the quorum of the write that it follows', async () => {
  const writes = 'at 110ms put 1 item rice; at 110ms put 5 item tea';
  const { step } = await at(2, `dynamo; nodes 6; seed 5; at 110ms partition 1-3 | 4-6; ${writes}; at 0.110567s heal`);
  assert.deepEqual([step('quorum').node, timeOf(step('quorum'))], [4, '0.298']);
});

test('Riak hands a write over with its second message', async () => {
  const { step } = await at(
    2,
    'riak; nodes 6; seed 12; at 110ms kill 1; at 110ms add-node; at 0.14432s put 3 item rice',
  );
  assert.equal(timeOf(step('forwarded')), '0.331');
});

test('gossip with a restarted node is not part of a waiting write', async () => {
  const { step } = await at(
    9,
    'cassandra; nodes 6; seed 3; at 110ms kill 4,6; at 4.60925s put 2 item tea; at 4.610541s restart 4',
  );
  assert.equal(step('asked'), undefined);
  assert.ok(step('replied'));
});

test('a write outlives the node that forwarded it, and a read tells its messages apart', async () => {
  const write = 'dynamo; nodes 5; seed 23; at 110ms put 1 item beans; at 0.110375s kill 1';
  assert.equal((await at(0.111, write, true)).question.state, 'open');
  const { arrows } = (await at(2, `${write}; at 0.124s get 2`)).narrative;
  const flags = (role) => [...new Set(arrows.filter((one) => one.role === role).map((one) => one.is_of_earlier_write))];
  assert.deepEqual([flags('cause'), flags('counted')], [[true], [false]]);
});

test('only a master’s failure makes nodes refuse clients', async () => {
  const replica = await at(
    30,
    'redis; nodes 7; seed 4; at 1.142864s isolate 1; at 1.142864s inject 1 pizza; at 1.142864s kill 6',
  );
  assert.equal(replica.step('reported').peer, 1);
  const both = await at(30, 'redis; nodes 6; seed 11; at 1.142864s kill 2; at 1.142864s kill 5');
  assert.equal(both.step('reported').peer, 2);
});

test('a cluster is not stuck while a restarted master is about to serve', async () => {
  const scenario = 'redis; nodes 5; seed 9; at 1.142864s kill 1-3; at 27.662119s restart 2';
  assert.equal((await at(28, scenario)).question.state, 'open');
  assert.equal((await at(50, scenario)).question.state, 'stuck');
});

test('a step is no longer the caption after a handover, or during a long wait', async () => {
  const scenario = 'consul; nodes 6; seed 66; at 110ms isolate 5; at 110ms kill 2';
  const { page } = await at(8, scenario);
  assert.match(page.caption, /declares node 2 dead/);
  page.view.question = { earlierThan: null, handedOverAt: 8e6 };
  assert.match(page.caption, /^You killed node 2/);
  assert.equal((await at(20, scenario)).page.caption, 'When does everyone know?');
});

test('a step’s caption ends even if no answer is in sight', async () => {
  const storm = 'serf; nodes 50; set capacity 3000; at 1s kill 2-24; at 2.1s restart 2-24';
  assert.match((await at(5, storm)).page.caption, /^Node \d+ marks node \d+ alive/);
  assert.match((await at(15, storm)).page.caption, /^You restarted 23 nodes/);
});

test('a message that left before a fault is not one of its steps', async () => {
  for (const fault of ['kill 1', 'isolate 1']) {
    const { question, step } = await at(3, `central; nodes 12; set latency 300ms; at 1s inject 1; at 1.5s ${fault}`);
    assert.equal(step('first-told').from, 1);
    assert.equal(stepWords(step('first-told'), question), undefined, fault);
  }
});

test('killing the whole other side makes nobody give up on it sooner', async () => {
  const scenario = 'heartbeats; nodes 6; seed 2; at 110ms isolate 5; at 0.616s kill 5';
  const { question } = await at(20, scenario, true);
  assert.deepEqual([question.informed, countText(question)], [0, '5 of 5 see no running node on the other side']);
  assert.match((await at(30, scenario, true)).page.caption, /Nobody sees a running node on the other side\.$/);
});

test('a ring change leaves no hints for reachable nodes', async () => {
  const { step } = await at(
    30,
    'riak; nodes 6; seed 3; at 110ms kill 4; at 110ms put 1 item rice; at 0.133388s add-node; at 0.246137s restart 4',
  );
  assert.deepEqual([step('hinted').nodes, timeOf(step('hinted'))], [[4], '0.329']);
});

test('nodes that never missed a restarted node stay counted when a cut-off node gives up on it', async () => {
  const { question } = await at(60, 'heartbeats; nodes 5; seed 6; at 1s isolate 1; at 2s kill 3; at 3s restart 3');
  assert.equal(countText(question), '3 of 4 consider node 3 alive');
});

test('a join under a partition is not stuck while the node meets its contact', async () => {
  assert.equal((await at(2, 'redis; nodes 6; seed 2; at 1s isolate 1; at 2s add-node via 2')).question.state, 'open');
});

test('a waiting read does not show the replies that a write has collected', async () => {
  const { narrative } = await at(
    2,
    'dynamo; nodes 6; seed 2; at 110ms kill 5; at 110ms put 2 item rice; at 0.179244s get 3; at 0.272236s restart 5',
  );
  assert.deepEqual([...new Set(narrative.tallies.map(({ node }) => node))], [6]);
});

test('a side that crashed unnoticed and restarts is no relapse', async () => {
  const scenario = 'heartbeats; nodes 5; seed 17; at 0.100623s isolate 3; at 0.521363s kill 3; at 17.170743s restart 3';
  const { question } = await at(46, scenario, true);
  assert.deepEqual([question.kind, question.end, question.relapses], ['split', 42_811_071, []]);
});

test('a count of replicas says so if it leaves out a crashed one that has the write', async () => {
  const had = await at(1, 'cassandra; nodes 6; seed 6; at 0.116188s put 1; at 0.116318s kill 1', true);
  assert.equal(countText(had.question), '2 of 3 replicas have soup and are up');
  const missed = await at(1, 'cassandra; nodes 6; seed 6; at 0.1s kill 4; at 0.116188s put 1');
  assert.equal(countText(missed.question), '2 of 3 replicas have soup');
});

test('a step’s caption does not come back when an answer is withdrawn', async () => {
  const faults = 'at 0.101475s kill 2; at 0.368303s kill 7; at 1.779233s partition 1-4 | 5-9';
  const page = await FreePlay.start(`protocol swim; nodes 9; seed 23; ${faults}`);
  await page.run.seek(3_604_128);
  const frames = await page.watch('restart 7');
  const reopened = frames.filter(({ now, isSettled }) => now > 12_835_585 && !isSettled);
  assert.ok(reopened.length > 0);
  for (const { caption } of reopened) assert.match(caption, /^You restarted node 7/);
});

test('a request is listed before what happens while it is in flight', async () => {
  const actions = 'at 0.115418s kill 2; at 0.119778s put 6; at 0.120958s restart 2; at 0.152878s get 3';
  const { narrative } = await at(2, `riak; nodes 7; seed 2; ${actions}`);
  assert.deepEqual(
    narrative.steps.map(({ id }) => id),
    ['action', 'asked', 'settled', 'replied'],
  );
});

test('a lost update stays lost while another one is in flight', async () => {
  const scenario = 'anti-entropy; nodes 6; seed 7; at 110ms inject 2 pizza; at 0.241394s inject 5 sushi';
  const page = await FreePlay.start(`protocol ${scenario}; at 0.980004s kill 5`);
  for (let ms = 1200; ms < 6000; ms += 25) {
    await page.run.seek(1000 * ms);
    assert.equal(page.question.reason, 'update-lost', `${ms} ms`);
  }
});

test('nodes that heard of one crash and presume the other are not said to know of both', async () => {
  const kills = 'at 0.12375s kill 3; at 0.14233s kill 7';
  const { question } = await at(25, `swim; nodes 9; seed 66; ${kills}; at 0.27599s partition 1-4 | 5-9`, true);
  assert.equal(countText(question), '7 of 7 consider nodes 3 and 7 dead');
});

test('a message that did not bring a write is not one of its steps', async () => {
  const writes = 'at 0.113188s put 4; at 0.114828s put 6';
  const { step } = await at(
    2,
    `dynamo; nodes 7; seed 81; at 0.107938s partition 1-3 | 4-7; ${writes}; at 0.115458s heal`,
  );
  assert.notEqual(step('crossed')?.at, 224_834);
});

test('a stopwatch names the count that it timed, if a node has left since', async () => {
  const { question, frame } = await at(
    8,
    'serf; nodes 8; seed 6; at 0.115555s leave 3; at 0.16455s kill 5; at 0.4191s inject 1',
  );
  assert.deepEqual([question.total, stopwatchOf(question, frame).label], [6, 'until it was 7 of 7']);
});

test('an average that waits for a paused node also names the shares that were lost', async () => {
  const faults = 'at 0.282652s partition 1-4 | 5-8; at 1.082652s pause 3; at 1.882652s heal';
  const { page } = await at(18, `push-sum; nodes 8; seed 14; ${faults}`);
  assert.match(page.caption, /Sum and weight were lost, and a node is paused/);
});

test('an update in a paused node’s inbox is not lost', async () => {
  const scenario = 'anti-entropy; nodes 4; seed 1; at 0.5s pause 2; at 1s inject 1; at 1.5s kill 1; at 10s resume 2';
  assert.equal((await at(9, scenario)).question.reason, null);
  assert.equal((await at(11, scenario)).question.state, 'answered');
});

test('an update that a resumed node overwrites is no longer counted', async () => {
  const writes = 'at 0.169153s inject 3 pizza; at 0.306653s inject 7 sushi';
  const { frame } = await at(7, `rumor; nodes 10; seed 820; at 0.100403s pause 3; ${writes}; at 0.898308s resume 3`);
  assert.deepEqual(frame.questions.questions.map(countText), ['10 of 10 say pizza']);
});

test('a leader that is about to step down after a heal has something to wait for', async () => {
  const faults = 'at 0.100114s isolate 1; at 1.828914s pause 2; at 2.496894s heal';
  const { question, frame, narrative } = await at(2.5, `consul; nodes 6; seed 616; ${faults}`);
  const { label, isSuccess } = stopwatchOf(question, frame);
  assert.deepEqual([label, isSuccess, narrative.timers], ['so far', false, []]);
});

test('an update that waits at a paused server has not been written, and is only for servers', async () => {
  const scenario = 'consul; nodes 6; at 1s pause 1; at 2s inject 1; at 4s kill 1';
  const { page, question } = await at(3, scenario);
  assert.equal(page.caption, 'You told node 1 to write an update. Further progress waits for a paused node.');
  assert.equal(countText(question), '0 of 3 servers have the update');
  assert.match((await at(5, scenario, true)).page.caption, /^You told node 1 to write an update/);
});

test('a forwarded write is not given up while its coordinator reads', async () => {
  const scenario = 'dynamo; nodes 5; seed 625; at 0.01375s put 2 item pizza; at 0.034636s kill 2';
  // Node 5 gets the request at 0.066 s, and the last replica has the write at 0.259 s.
  for (const seconds of [0.05, 0.07, 0.15]) assert.equal((await at(seconds, scenario, true)).question.outcome, null);
  assert.equal((await at(0.26, scenario, true)).question.state, 'answered');
});

test('a join that fails names its dead contact', async () => {
  const { page } = await at(60, 'serf; nodes 6; seed 3; at 1s add-node via 1; at 1s kill 1', true);
  assert.equal(page.caption, 'You added node 7. Its contact, node 1, is down.');
});

test('a later action is not blamed for lost shares', async () => {
  const { page } = await at(90, 'push-sum; nodes 6; seed 404; at 0.1s kill 4; at 5s restart 4');
  assert.equal(page.caption, 'You restarted node 4. The estimates still lack the lost sum and weight.');
});

test('a stalled spread says so if it is timed from a later action', async () => {
  const scenario = 'anti-entropy; nodes 6; at 0.1s pause 3; at 0.1s inject 1; at 0.2s kill 1; at 3s restart 1';
  const { question, frame } = await at(30, scenario);
  assert.equal(stopwatchOf(question, frame).label, 'after the restart');
});

test('a return is unnoticed if nobody misses the node by then, whatever came before', async () => {
  // Node 3 declares node 5 dead as it resumes, and takes that back as it reads its messages.
  const script = 'at 0.01375s pause 3; at 20.73094s kill 5; at 36.92278s resume 3; at 36.92365s restart 5';
  const { page } = await at(36.924, `heartbeats; nodes 6; seed 2818; ${script}`);
  assert.equal(page.caption, 'You restarted node 5. Nobody lists it as down.');
});

test('a node that passes on the news of a return is not said to have missed the news', async () => {
  const script = 'at 0.01375s kill 2; at 0.01375s pause 5; at 25.324473s restart 2';
  const { page } = await at(30, `heartbeats; nodes 6; seed 3202; ${script}`);
  assert.equal(page.caption, 'All five consider node 2 alive.');
});

test('a node that has restarted since is not said to have overlooked a return', async () => {
  const { page } = await at(
    60,
    'heartbeat; nodes 6; at 1s kill 4; at 30s restart 4; at 40s kill 5; at 40.1s restart 5',
    true,
  );
  assert.equal(page.caption, 'All five consider node 4 alive.');
});

test('a node that gives up its join is said to have stopped', async () => {
  // It cannot get a token range from node 4, and exits.
  const { page } = await at(55, 'cassandra; nodes 6; seed 59; at 0.41s isolate 4; at 0.841s add-node via 5');
  assert.equal(page.caption, 'You added node 7. Node 7 has stopped.');
});

test('a resumed leader that refuses a vote does not follow itself', async () => {
  const script = 'at 0.01375s pause 1; at 4.35874s kill 2; at 9.107334s resume 1';
  const { question, step } = await at(9.22, `consul; nodes 5; seed 5313; ${script}`);
  assert.equal(stepWords(step('vote-refused'), question).caption, 'Node 1 refuses its vote: it was still leading.');
});

test('an inject is not blamed for the failure of an earlier write', async () => {
  const script = 'at 0.014s put 2; at 0.0145s partition 1-3 | 4-6; at 0.0504s inject 2';
  const { page, question } = await at(30, `cassandra; nodes 6; seed 128; ${script}`);
  assert.equal(question.store.client.verdict, 'failed');
  assert.equal(page.caption, 'You wrote update A at node 2. The update cannot cross the partition.');
});

test('removing a voter is no refusal', async () => {
  // The last vote is cast at 8.013 s. None gets through after the partition.
  const script = 'at 0.014s kill 1; at 0.0462s restart 1; at 0.0469s kill 6; at 10.6639s kill 5; at 10.6645s add-node';
  const { narrative } = await at(90, `consul; nodes 6; seed 299; ${script}; at 33.5113s isolate 1`);
  assert.deepEqual(
    narrative.steps.map(({ id }) => id),
    ['action', 'election-timeout'],
  );
});

test('the network is not called healed while a link is still cut', async () => {
  const script = 'at 0.01375s cut 1 | 2; at 0.80717s isolate 3; at 2.45584s heal 3 | 1-2,4-5';
  const { lines } = await at(2.5, `swim; nodes 5; seed 8312; ${script}`);
  assert.match(lines[2], /^Restored some links/);
});

test('a reply is no longer the caption once its node refuses clients', async () => {
  // Node 2 replies OK at 16.175 s, and rejects client requests from 19.250 s.
  const scenario = 'redis; nodes 6; seed 9513; at 0.165716s isolate 1; at 0.457196s kill 4; at 16.174592s get 5';
  assert.match((await at(16.18, scenario)).page.caption, /^Node 2 replies: OK/);
  assert.doesNotMatch((await at(19.26, scenario)).page.caption, /replies/);
});
