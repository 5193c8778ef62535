// A reported timer ends when the node acts on it, and a tally holds the answers that decided.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();

function start(scenario, at) {
  const engine = new glue.Workshop(glue.parse_scenario(`gossip 6; nodes 6; protocol ${scenario}`));
  engine.seek(at);
  return engine;
}

const tallyOf = (engine, node, id) => engine.progress(node).tallies.find((tally) => tally.id === id);

// All but Riak look at their detectors once a second.
for (const [protocol, id, lateness] of [
  ['heartbeat', 'heartbeat-timeout', 1e6],
  ['heartbeats', 'heartbeat-timeout', 1e6],
  ['heartbeats; set detector normal', 'phi-threshold', 1e6],
  ['heartbeats; set detector exponential', 'phi-threshold', 1e6],
  ['cassandra', 'phi-threshold', 1e6],
  ['riak', 'tick-timeout', 0],
]) {
  test(`${protocol}: the verdict follows the end of ${id}`, () => {
    const engine = start(`${protocol}; at 20s isolate 1`, 21e6);
    const timers = engine.progress(1).timers.filter((timer) => timer.id === id);
    assert.equal(timers.length, 5);
    engine.seek(120e6);
    const verdicts = engine.log(0, 1 << 16).filter((line) => line.id === 'declared-dead' && line.node === 1);
    for (const { subject, end } of timers) {
      const delay = verdicts.findLast(({ peer }) => peer === subject).at_us - end;
      assert.ok(delay >= 0 && delay <= lateness, `node ${subject}: ${delay} µs`);
    }
  });
}

for (const [protocol, timeout] of Object.entries({ cassandra: 5e6, riak: 60e6 })) {
  test(`${protocol}: a request has its quorum when it is answered, or else its timeout`, () => {
    const [node] = start(`${protocol}; at 1s put 1`, 2e6).questions().questions[0].store.replicas;
    const commands = `at 1s put ${node}; at 3s get ${node}; at 5s isolate ${node}; at 6s get ${node}`;
    const engine = start(`${protocol}; ${commands}`, 0);
    for (const [id, at] of Object.entries({ acks: 2e6, replies: 4e6 })) {
      engine.seek(at);
      engine.seek(engine.questions().questions[0].store.client.answered_at);
      const { nodes, needed } = tallyOf(engine, node, id);
      assert.deepEqual([nodes[0], nodes.length, needed], [node, 2, 2]);
    }
    engine.seek(7e6);
    assert.deepEqual(tallyOf(engine, node, 'replies').nodes, [node]);
    assert.equal(engine.progress(node).timers.find(({ id }) => id === 'request-timeout').end, 6e6 + timeout);
  });
}

test('consul: the first candidate is refused, and the winner keeps its votes', () => {
  const engine = start('consul; at 20s kill 1', 20e6);
  const endOf = (node) => engine.progress(node).timers.find(({ id }) => id === 'election-timeout').end;
  while (Math.min(endOf(2), endOf(3)) > engine.now() + 1e6) engine.seek(engine.now() + 5e5);
  const [first, other] = [2, 3].sort((a, b) => endOf(a) - endOf(b));
  assert.equal(tallyOf(engine, first, 'votes'), undefined);
  engine.seek(endOf(first));
  assert.deepEqual(tallyOf(engine, first, 'votes').nodes, [first]);
  engine.seek(engine.now() + 5e5);
  assert.deepEqual(tallyOf(engine, first, 'refusals').nodes, [other]);
  engine.seek(90e6);
  assert.deepEqual(tallyOf(engine, engine.questions().leaders[0], 'votes').nodes.sort(), [2, 3]);
});
