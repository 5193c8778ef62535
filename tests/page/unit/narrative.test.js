// The steps, arrows, timers and tallies that tell how a question was answered.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stepWords } from '../../../www/captions/steps.js';
import { FATE, fateOf } from '../../../www/engine/frame.js';
import { moments, PROTOCOLS } from '../questions/play.js';
import { play } from '../views/render.js';

function told(scenario, seconds = 200) {
  const { engine } = play(`protocol ${scenario.includes('nodes') ? scenario : `${scenario}; nodes 6`}`, seconds);
  const [question] = engine.questions().questions;
  const narrative = engine.narrative(question.id);
  const names = engine.protocol().messages.map(({ name }) => name);
  return {
    ...narrative,
    engine,
    question,
    ids: narrative.steps.slice(1).map(({ id }) => id),
    step: (wanted) => narrative.steps.find(({ id }) => id === wanted),
    named: (name) => narrative.arrows.filter(({ kind }) => names[kind] === name),
  };
}

const STORIES = {
  'swim; at 1s kill 3': 'probe-failed suspicion-spread confirmed suspicion-expired settled',
  'swim; nodes 300; at 1s kill 3': 'probe-failed suspicion-spread suspicion-expired settled',
  'swim; at 1s kill 3; at 15s restart 3': 'first-message refuted noticed settled',
  'swim; set suspicion off; at 1s kill 3': 'probe-failed settled',
  'heartbeats; at 1s kill 3': 'silence own-verdict settled',
  'cassandra; at 1s kill 3': 'phi own-verdict settled',
  'cassandra; at 1s kill 3; at 40s restart 3': 'first-message verified settled',
  'consul; at 1s kill 1': 'election-timeout vote-refused elected settled',
  'redis; at 1s kill 2': 'unanswered reported verdict-spread elected settled',
  'redis; at 1s isolate 1; at 40s heal': 'crossed demoted rejoined',
  'dynamo; at 1s kill 3; at 20s restart 3': 'answered settled',
  'consul; at 1s isolate 1; at 30s inject 1; at 31s heal': 'followed first-told settled',
  'riak; at 1s kill 3': 'connection-closed settled',
  'riak; at 1s partition 1-3 | 4-6': 'silence own-verdict settled',
  'dynamo; at 1s partition 1-3 | 4-6': 'unanswered settled',
};

for (const [scenario, story] of Object.entries(STORIES)) {
  test(`the steps name the mechanism: ${scenario}`, () => assert.equal(told(scenario, 80).ids.join(' '), story));
}

// memberlist's DefaultLANConfig has IndirectChecks 3, SuspicionMult 4 and SuspicionMaxTimeoutMult 6.
test('a SWIM probe goes through three helpers, and two confirmations cut the timeout from 24 s to 4 s', () => {
  const { step, named, timers } = told('swim; at 1s kill 3', 20);
  const { node, nodes: helpers } = step('probe-failed');
  const lost = named('ping').filter(({ fate }) => fate === FATE.DOWN);
  assert.equal(helpers.length, 3);
  assert.deepEqual(lost.map(({ from }) => from).sort(), [node, ...helpers].sort());
  assert.deepEqual([step('confirmed').count, step('confirmed').timeout], [2, 4e6]);
  const rings = timers.filter((ring) => ring.node === step('suspicion-expired').node);
  assert.equal(rings[0].timer.end - rings[0].since, 24e6);
  assert.equal(rings.at(-1).timer.end, step('suspicion-expired').at);
});

test('a confirmation names the node whose probe failed, not the one that passed it on', () => {
  // Merging a push-pull confirms a suspicion too, as in memberlist's mergeState.
  const { engine, step, arrows } = told('swim; set anti-entropy off; at 585ms kill 3', 20);
  const { nodes, at } = step('confirmed');
  const isFailure = ({ id, subject, end }) => id === 'probe-deadline' && subject === 3 && end <= at;
  const probers = new Set();
  for (let time = 0; time < at; time += 10e3) {
    engine.seek(time);
    for (const node of [1, 2, 4, 5, 6]) if (engine.progress(node).timers.some(isFailure)) probers.add(node);
  }
  // Only the first two confirmations count.
  assert.deepEqual([step('probe-failed').node, ...nodes].sort(), [...probers].slice(0, 3).sort());
  assert.ok(arrows.some(({ from, accusers }) => accusers.some((accuser) => accuser !== from)));
});

test('a confirmation never hides who told a node of the suspicion', () => {
  let checked = 0;
  for (let seed = 1; seed <= 8; seed += 1) {
    const { arrows } = told(`serf; seed ${seed}; at 1s partition 1-3 | 4-6`, 30);
    for (const { to, arrives } of arrows.filter(({ accusers }) => accusers.length > 0)) {
      const cause = arrows.find((one) => one.role === 'cause' && one.to === to && one.arrives < arrives);
      if (!cause) continue;
      assert.notEqual(cause.until, arrives, `seed ${seed}`);
      checked += 1;
    }
  }
  assert.ok(checked > 0);
});

test('a pending write is named when the leader gets it, and no other write is', () => {
  assert.equal(told('consul; at 1s isolate 1; at 30s inject 1; at 31s heal', 60).step('first-told').peer, 1);
  assert.equal(told('consul; at 1s inject 5', 10).step('first-told').peer, 0);
});

test('a former master needs two of three masters to serve again, and both replies stay', () => {
  const { step, named } = told('redis; at 1s isolate 1; at 40s heal', 50);
  const replies = named('pong').filter(({ to, role, until }) => to === 1 && role === 'counted' && until === null);
  assert.equal(replies.length, 2);
  assert.deepEqual(replies.map(({ from }) => from).sort(), step('rejoined').nodes.sort());
});

test('after a heal, the steps follow the node that has the hint', () => {
  const { step } = told('dynamo; at 1s partition 1-3 | 4-6; at 40s put 5; at 42s heal', 60);
  const { from, node } = step('handed-off');
  assert.deepEqual([step('answered').node, step('answered').peer], [from, node]);
});

test('Raft replication is not called anti-entropy, and a vote does not bring a write', () => {
  assert.ok(!told('consul; at 1s isolate 1; at 30s inject 5; at 35s heal', 60).step('repaired'));
  const { engine, step } = told('consul; at 1s kill 1; at 1100ms inject 3', 40);
  assert.notEqual(engine.protocol().messages[step('first-told')?.kind]?.name, 'vote');
});

// Redis clears a master's FAIL only after two node timeouts, but reconnects ten times a second.
test('a heal whose answer waits for a timer still shows how soon the nodes were in touch', () => {
  const { steps, question } = told('redis; at 1s partition 1,2 | 3-6; at 40s heal', 70);
  assert.ok(steps[1].at < 42e6 && question.end > 45e6);
});

test('a read long after a restart is about the read, and a stale reply brings no answer', () => {
  const missed = 'set hinted-handoff off; set merkle-interval 1h; at 1s kill 5; at 30s put 4; at 35s restart 5';
  for (const read of ['at 60s get 6', 'at 59999ms isolate 2; at 60s get 6; at 60001ms heal']) {
    const { ids, named } = told(`dynamo; set r 3; ${missed}; ${read}`, 62);
    assert.ok(!ids.includes('first-message'));
    const replies = named('found').map(({ from, answer }) => [from, answer]);
    assert.deepEqual(Object.fromEntries(replies), { 1: 'yes', 5: null }, read);
  }
});

test('both remaining masters vote for the replica, and both votes stay', () => {
  const votes = told('redis; at 1s kill 2', 40).named('vote');
  assert.deepEqual(votes.map(({ from, to, role, until }) => [from, to, role, until]).sort(), [
    [1, 5, 'counted', null],
    [3, 5, 'counted', null],
  ]);
});

test('a replica catches up by the one way that is left to it', () => {
  const missed = 'at 1s kill 5; at 30s put 4; at 35s restart 5';
  for (const store of ['cassandra', 'dynamo', 'riak']) assert.ok(told(`${store}; ${missed}`).step('handed-off'), store);
  const unhinted = `dynamo; set hinted-handoff false; ${missed}`;
  assert.ok(told(unhinted).step('repaired'));
  assert.ok(told(`${unhinted}; set merkle-interval 1h; at 60s get 6`).step('read-repaired'));
});

test('a failed write is a step, even if a hint is stored at the same moment', () => {
  assert.ok(told('cassandra; at 1s isolate 4; at 1s put 4', 10).step('replied'));
});

test('the steps of a partition are not about an earlier crash', () => {
  const { node, peer } = told('cassandra; at 1s kill 1; at 11s partition 1-3 | 4-6', 60).step('phi');
  assert.ok(peer !== 1 && node <= 3 !== peer <= 3);
});

test('a write that is still under way at a read is no read repair', () => {
  assert.ok(!told('dynamo; set read-repair off; at 1s put 4; at 1.05s get 2', 5).step('read-repaired'));
});

test('the largest error of each round is that of the estimates at its end', () => {
  const { engine, errors, round, question } = told('push-sum; at 2.5s inject 2', 30);
  assert.ok(errors.length > 3);
  for (const [index, error] of errors.entries()) {
    engine.seek(question.start + index * round);
    const { estimates } = engine.frame(engine.now());
    assert.equal(error, Math.max(...estimates.map((value) => Math.abs(value - question.average))));
  }
});

test('in random play, there are at most six steps in order, each has words, and every arrow was sent', () => {
  const seen = new Set();
  for (const protocol of PROTOCOLS) {
    for (const { engine, where } of moments(protocol, 2, 6)) {
      const [question] = engine.questions().questions;
      if (!question) continue;
      const { steps, arrows } = engine.narrative(question.id);
      assert.ok(steps.length <= 6 && steps[0].id === 'action', where);
      for (const [index, step] of steps.entries()) {
        assert.ok(step.at <= (steps[index + 1]?.at ?? engine.now()), where);
        const texts = Object.values(stepWords(step, question) ?? {});
        for (const text of texts) assert.doesNotMatch(text, /node 0|undefined|null|\(\)| [ .,]/i, where);
        seen.add(step.id);
      }
      for (const { from, to, kind, sent, role } of arrows) {
        const { fate } = engine.message(from, to, kind, sent);
        assert.ok(role === 'lead-up' || fateOf(fate) === FATE.ARRIVES, where);
      }
    }
  }
  assert.ok(seen.size > 15, [...seen].join());
});
