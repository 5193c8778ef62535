// Each rule below the nodes is checked against the messages and states of runs, not against the report that names it.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { arrivalText } from '../../../www/captions/network.js';
import { BELIEF } from '../../../www/engine/frame.js';
import { glue } from '../views/render.js';
import { STAGES, stageOf } from '../views/stage.js';

const SEEDS = [1, 2, 3];
const PROJECTOR = { ...STAGES.lesson, height: 560 };

function open(scenario) {
  const engine = new glue.Workshop(glue.parse_scenario(`gossip 8; ${scenario}`));
  const kinds = engine.protocol().messages;
  const seek = (seconds) => engine.seek(Math.round(seconds * 1e6));
  const paint = stageOf(engine, PROJECTOR, { asks: true, countsAside: true });
  return {
    engine,
    ruleAt(seconds) {
      seek(seconds);
      return engine.questions().rule;
    },
    stageAt(seconds) {
      seek(seconds);
      const { scene, texts } = paint();
      return { ...scene, texts: texts.map(({ text }) => text) };
    },
    sentSince(seconds) {
      const { from, to, kind, sent_at: at, tells } = engine.frame(seconds * 1e6);
      const messageOf = (_, i) => ({ from: from[i], to: to[i], kind: kinds[kind[i]].name, at: at[i], tells: tells[i] });
      return Array.from(from, messageOf).filter((message) => message.at > seconds * 1e6);
    },
  };
}

const nodesUpTo = (count) => Array.from({ length: count }, (_, i) => i + 1);

test('pull: every node asks as many peers as the line says, and only the spreaders reply', () => {
  for (const seed of SEEDS) {
    const run = open(`nodes 50; seed ${seed}; set mode pull; set fanout ${seed}; set clock rounds; at 0.5s inject 1`);
    const holders = new Set([1]);
    for (let second = 0.5; holders.size < 50; second += 1) {
      assert.deepEqual(run.ruleAt(second), { id: 'pull', fanout: seed, spreaders: holders.size, value: 'A' });
      run.ruleAt(second + 1);
      const sent = run.sentSince(second);
      const requests = sent.filter(({ kind }) => kind === 'request');
      for (const node of nodesUpTo(50)) assert.equal(requests.filter(({ from }) => from === node).length, seed);
      const replies = sent.filter(({ tells }) => tells);
      assert.ok(replies.every(({ from }) => holders.has(from)));
      for (const { to } of replies) holders.add(to);
    }
    assert.equal(run.engine.questions().rule, null);
  }
});

test('pull: among 50 nodes, a reply with news has its request beside it', () => {
  const { arrows, texts } = open('nodes 50; seed 1; set mode pull; set clock rounds; at 0.5s inject 1').stageAt(4);
  const replies = arrows.filter(({ isCause }) => isCause);
  assert.ok(replies.length > 0 && texts.includes('any news?'));
  for (const { message: reply } of replies) {
    assert.ok(
      arrows.some(({ message, isFaint }) => message.from === reply.to && message.to === reply.from && !isFaint),
    );
  }
});

test('push-pull: every node calls, and both calls and replies bring news', () => {
  for (const seed of SEEDS) {
    const run = open(`nodes 30; seed ${seed}; set mode push-pull; set clock rounds; at 0.5s inject 1`);
    assert.deepEqual(run.ruleAt(1), { id: 'push-pull', fanout: 1 });
    run.ruleAt(4);
    const sent = run.sentSince(0.5);
    assert.equal(sent.filter(({ kind }) => kind === 'exchange').length, 4 * 30);
    assert.deepEqual(
      new Set(sent.filter(({ tells }) => tells).map(({ kind }) => kind)),
      new Set(['exchange', 'reply']),
    );
  }
});

/** Returns the texts on the stage when two nodes first compare two different values. */
function firstConflict(run) {
  run.ruleAt(12);
  const messages = run.engine.exchanges(0).flatMap((exchange) => exchange.messages);
  const hasTwoValues = ({ comparison: one }) => one?.sender.text && one.receiver.text;
  return run.stageAt(messages.find(hasTwoValues).ended_at / 1e6).texts;
}

test('last writer: the later timestamp wins, or else the higher node, and the card shows which', () => {
  const cases = [
    ['at 3s inject 2 tea; at 3s inject 1 jam', 'tea', ['tie at 3.0 s', 'by node 1', 'by node 2']],
    ['at 3s inject 2 tea; at 3.002s inject 1 jam', 'jam', ['at 3.000 s', 'at 3.002 s']],
    ['at 1s clock 1 +5s; at 3s inject 1 jam; at 4s inject 2 tea', 'jam', ['at 8.0 s', 'at 4.0 s']],
  ];
  for (const seed of SEEDS) {
    for (const [writes, winner, notes] of cases) {
      const setup = `protocol anti-entropy; nodes 2; seed ${seed}; set merge last-writer`;
      const run = open(`${setup}; at 0s partition 1 | 2; ${writes}; at 5s heal`);
      assert.equal(run.ruleAt(2), null);
      assert.equal(run.ruleAt(12).id, 'last-writer');
      for (const { rows } of run.engine.cards({ nodes: [1, 2] })) assert.equal(rows[0].items[0].text, winner);
      for (const { comparison: one } of run.engine.exchanges(0).flatMap(({ messages }) => messages)) {
        if (one && one.winner !== null) assert.equal([one.sender, one.receiver][one.winner].text, winner);
      }
      const texts = firstConflict(run).join('|');
      for (const note of notes) assert.ok(texts.includes(note), `${note} in ${texts}`);
    }
  }
});

test('siblings are a conflict only if neither write has seen the other', () => {
  const setup = 'protocol anti-entropy; nodes 2; set merge siblings; at 1s inject 1';
  assert.ok(firstConflict(open(`${setup}; at 1s inject 2`)).includes('conflict: both kept'));
  assert.ok(!firstConflict(open(`${setup}; at 6s inject 2`)).includes('conflict: both kept'));
});

test('heal: nothing crosses to a node marked dead, until a join makes it refute', () => {
  for (const seed of SEEDS) {
    const run = open(`protocol swim; nodes 6; seed ${seed}; at 1s partition 1-3 | 4-6; at 35s heal; at 40s join 4-6`);
    assert.equal(run.ruleAt(39.9).id, 'skip-dead');
    assert.equal(run.ruleAt(40), null);
    assert.equal(run.ruleAt(45).id, 'refutation');
    const { arrows } = run.engine.narrative(run.engine.questions().questions[0].id);
    const { to, arrives } = arrows.find(({ step }) => step === 'refuted');
    const rowsOf = (query) => run.engine.contents({ ...query, limit: 500 }).flatMap(({ rows }) => rows);
    const accusation = rowsOf({ to, since: 40e6 }).find(({ node, belief }) => node === to && belief === 'dead');
    const isDenial = ({ node, belief, version }) => node === to && belief === 'alive' && version > accusation.version;
    assert.ok(rowsOf({ from: to, since: arrives }).some(isDenial));
    assert.equal(run.ruleAt((arrives - 1) / 1e6), null);
    assert.ok(run.stageAt(arrives / 1e6).texts.includes(`${to} is dead`));

    const stuck = open(`protocol swim; nodes 6; seed ${seed}; at 1s partition 1-3 | 4-6; at 35s heal`);
    assert.equal(stuck.ruleAt(100).id, 'skip-dead');
    const sent = stuck.sentSince(35);
    assert.ok(['ping', 'push-pull'].every((name) => sent.some(({ kind }) => kind === name)));
    assert.ok(sent.every(({ from, to }) => from <= 3 === to <= 3));
  }
});

test('Lifeguard: a suspicion’s deadline moves up with each confirmation, as often as the line says', () => {
  for (const [seed, protocol] of ['swim', 'serf'].entries()) {
    const run = open(`protocol ${protocol}; nodes 8; seed ${seed + 1}; at 1s kill 8`);
    const deadlines = nodesUpTo(7).map(() => new Map());
    for (let second = 1; second < 12; second += 0.1) {
      const rule = run.ruleAt(second);
      for (const node of nodesUpTo(7)) {
        const { timers, tallies } = run.engine.progress(node);
        const timer = timers.find(({ id }) => id === 'suspicion');
        if (!timer) continue;
        // memberlist expects SuspicionMult - 2 confirmations, and the LAN profile's multiplier is 4.
        assert.deepEqual(rule, { id: 'confirmations', limit: 2 });
        deadlines[node - 1].set(tallies.find(({ id }) => id === 'confirmations').nodes.length, timer.end);
      }
    }
    // The last confirmation can end a suspicion at once, so not every count is seen.
    assert.ok(deadlines.some((own) => own.size > 1) && deadlines.every((own) => !own.has(3)));
    for (const own of deadlines) assert.ok([...own.values()].every((end, i, all) => i === 0 || end < all[i - 1]));
  }
});

test('storm: a restarted node gossips every peer, at most as often as the line says', () => {
  for (const protocol of ['swim', 'serf', 'consul']) {
    for (const seed of SEEDS) {
      const setup = `protocol ${protocol}; nodes 10; seed ${seed}; set capacity 16000; set contacts 1`;
      const run = open(`${setup}; at 5s rolling 10 1 1s 80ms`);
      const { id, limit } = run.ruleAt(6);
      assert.equal(id, 'relearning');
      assert.equal(run.ruleAt(15), null);
      const packets = run.engine.contents({ from: 10, since: 5e6, limit: 500 });
      const rows = packets.filter(({ title }) => title !== 'Full member list').flatMap((packet) => packet.rows);
      const sends = nodesUpTo(9).map(
        (peer) => rows.filter((row) => row.node === peer && row.belief === 'alive').length,
      );
      assert.deepEqual(sends, Array(9).fill(limit), `${protocol}, seed ${seed}`);
    }
  }
});

test('storm: without any loss, late acks get a node accused that never stopped, and the arrow quotes its packet', () => {
  for (const [seed, protocol] of ['swim', 'serf', 'consul'].entries()) {
    const capacity = protocol === 'consul' ? 16000 : 8000;
    const setup = `protocol ${protocol}; nodes 50; seed ${seed + 1}; set capacity ${capacity}; set contacts 1`;
    const run = open(`${setup}; at 5s rolling 4-50 1 100ms 80ms`);
    const { texts, frame } = run.stageAt(16);
    assert.equal(frame.questions.rule.id, 'late-acks');
    assert.ok(run.engine.beliefs(Uint32Array.from(nodesUpTo(50)), Uint32Array.of(1, 2, 3)).includes(BELIEF.SUSPECT));
    const { from, to, kind, sent, subject, claim, more } = frame.load.queues.sample;
    assert.ok(texts.includes(`${subject} is ${claim} + ${more} more`), texts.join());
    const [{ rows }] = run.engine.contents({ from, to, kind, sent_at: sent });
    assert.ok(rows.some(({ node, belief }) => node === subject && belief === claim));
    const later = run.engine.contents({ from: 1, kind, since: 10e6, limit: 100 }).flatMap((packet) => packet.rows);
    assert.ok(later.some(({ belief }) => belief === 'suspect'));
    assert.ok(later.some(({ belief, version }) => belief === 'alive' && version > 1));
  }
});

test('Riak: the count follows the new ring, and the share comes only after all have confirmed it', () => {
  for (const seed of SEEDS) {
    const run = open(`protocol riak; nodes 8; seed ${seed}; at 1s add-node`);
    const { newcomer, id } = run.stageAt(120).question;
    const { commit, ring_share: share } = newcomer;
    const { introductions } = run.engine.narrative(id);
    assert.equal(commit.share, share);
    for (const [i, { arrives }] of introductions.entries()) {
      const { confirmed, ...rule } = run.ruleAt(arrives / 1e6);
      assert.deepEqual(rule, { id: 'ring-agreement', claimant: 1, node: 9, required: 8 });
      assert.equal(run.engine.questions().questions[0].informed, i + 1);
      assert.ok(confirmed <= i + 1 && arrives < commit.sent);
    }
    const { texts, arrows } = run.stageAt(commit.arrives / 1e6);
    // One ninth of 64 partitions is 7.
    assert.ok(texts.includes('9 gets 11%') && texts.includes('8 of 8 confirmed'), texts.join());
    assert.equal(arrows.filter(({ isCause }) => isCause).length, 1);
    assert.equal(run.stageAt(1).tags.filter((tag) => tag === 'claimant').length, 1);
  }
});

test('Riak: a dead member blocks the share until it is marked down', () => {
  const run = open('protocol riak; nodes 8; at 1s kill 5; at 2s add-node; at 60s down 5');
  const { question, frame } = run.stageAt(59);
  assert.ok(frame.questions.rule.confirmed < 8 && question.newcomer.commit === null);
  assert.equal(run.ruleAt(150).required, 7);
  assert.ok(run.engine.questions().questions[0].newcomer.ring_share > 0);
});

test('a rule that the settings would make false is absent', () => {
  for (const scenario of [
    'set mode pull; set limit 1; at 1s inject 1',
    'set mode pull; set fanout 7; at 1s inject 1',
    'protocol anti-entropy; set merge union; at 1s inject 1',
    'protocol swim; set detector suspicion; at 1s kill 3',
    'protocol swim; set detector plain; at 1s kill 3',
    'protocol swim; set suspicion-max-mult 1; at 1s kill 3',
    'protocol serf; at 1s rolling 4-8 1 100ms 80ms',
  ]) {
    const run = open(`nodes 8; ${scenario}`);
    for (const second of nodesUpTo(10)) assert.equal(run.ruleAt(second), null, scenario);
  }
});

test('overlapping actions get no false rule', () => {
  const lossy =
    'protocol swim; set loss 40%; set detector plain; set capacity 10000000; at 1s rolling 4-8 1 100ms 80ms';
  assert.equal(open(`nodes 8; ${lossy}`).ruleAt(10), null);
  const pull = open('nodes 8; set mode pull; set merge last-writer; at 1s inject 4 tea; at 1s inject 1 jam');
  assert.equal(pull.ruleAt(3).id, 'last-writer');
  assert.equal(open('protocol riak; nodes 6; at 1s leave 3; at 2s add-node').ruleAt(90).required, 6);
  assert.equal(open('protocol riak; nodes 6; at 1s add-node; at 1s add-node').ruleAt(90).required, 6);
});

test('storm: the labeled packet is not replaced while it is being read', () => {
  const run = open('protocol swim; nodes 50; set capacity 8000; set contacts 1; at 5s rolling 4-50 1 100ms 80ms');
  const packets = new Set();
  for (let tenths = 60; tenths < 300; tenths += 1) {
    run.ruleAt(tenths / 10);
    const { sample } = run.engine.load().queues;
    if (sample) packets.add(`${sample.from} ${sample.to} ${sample.sent}`);
  }
  assert.ok(packets.size >= 4 && packets.size <= 8, `${packets.size} packets in eight periods`);
});

test('only a system that can show a rule has room for one', () => {
  const hasRoom = ({ name }) => name !== 'program' && open(`protocol ${name}; nodes 6`).stageAt(0).layout.ruleRoom;
  const names = glue
    .catalog()
    .protocols.filter(hasRoom)
    .map(({ name }) => name);
  assert.deepEqual(names.sort(), ['consul', 'redis', 'riak', 'serf', 'swim']);
});

test('a Cassandra node that joins through no seed is said to have its own', () => {
  const textAfter = (kill) => {
    const { question, frame } = open(`protocol cassandra; nodes 6; at 1s kill ${kill}; at 2s add-node`).stageAt(2);
    return arrivalText(question, frame);
  };
  assert.equal(textAfter('1-3'), 'It was given node 4 as its own seed.');
  assert.equal(textAfter('1-2'), 'It contacts node 3.');
});

test('the nodes that answer a read in place of its replicas are tagged', () => {
  const run = open(
    'protocol dynamo; nodes 6; seed 1; at 1s put 1; at 3s partition 1-3 | 4-6; at 5s put 6; at 12s get 2',
  );
  assert.deepEqual(run.stageAt(12.05).tags.slice(0, 3), ['replica', 'fallback', 'fallback']);
  assert.ok(!run.stageAt(2).tags.includes('fallback'));
});

test('a removal’s arrows name the removal', () => {
  for (const protocol of ['anti-entropy', 'rumor']) {
    const setup = `protocol ${protocol}; nodes 4; set merge or-set; set latency 400ms`;
    const run = open(`${setup}; at 0s inject 1 pizza; at 8s remove 1`);
    const labels = [8.5, 8.9, 9.3, 9.7].flatMap((second) => run.stageAt(second).arrows.map(({ label }) => label));
    assert.ok(labels.includes('removal') && !labels.includes('B'), labels.join());
  }
});

test('50 nodes have even gaps', () => {
  const { x, y } = open('nodes 50').stageAt(0).layout;
  const gaps = nodesUpTo(49).map((i) => Math.hypot(x[i] - x[i - 1], y[i] - y[i - 1]));
  assert.ok(Math.max(...gaps) / Math.min(...gaps) < 1.01);
});
