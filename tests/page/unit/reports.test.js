// State cards, gauges and graphs, checked against the engine's own log, frames and counters.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { BELIEF } from '../../../www/engine/frame.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();
const SECOND = 1e6;

/** Starts a run. Each step is a command, or a number of seconds to advance to. */
const start = (scenario, ...steps) => play(new glue.Workshop(glue.parse_scenario(`gossip 8; ${scenario}`)), ...steps);

function play(run, ...steps) {
  for (const step of steps) {
    if (typeof step === 'number') run.advance(step * SECOND, Infinity);
    else run.command(step);
  }
  return run;
}

/** On a connection that stays open, a packet's size includes its acknowledgment, and a card's does not. */
const TCP_ACK_BYTES = 52;
const keepsConnections = (run) => ['redis', 'dynamo', 'cassandra', 'riak'].includes(run.protocol().name);

const range = (count) => Array.from({ length: count }, (_, i) => i + 1);
const texts = (row) => row.items.map(({ text }) => text);
const data = (card) => card.rows.filter(({ section }) => section === 'data');
const clock = (row) => row.clock.map(({ counter }) => counter);
const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

function flights(run) {
  const { from, to, kind, sent_at } = run.frame(0);
  return Array.from(from, (_, i) => ({ from: from[i], to: to[i], kind: kind[i], sent_at: sent_at[i] }));
}

/** Returns each message as its protocol sent it. */
function sendsOf(run) {
  const job = run.trace(0, new Uint32Array(), 100_000);
  job.advance(run.now(), 1_000_000);
  return job.events(run, 0).filter(({ at, message }) => message && at > 0);
}

const nameOf = ({ node, peer, at, message }) => ({ from: node, to: peer, kind: message.kind, sent_at: at });

/** Returns the last eight messages that left at once, each in one packet. */
function wholeMessages(run) {
  const packets = flights(run);
  const names = sendsOf(run)
    .filter(({ message }) => message.attempts.length === 0)
    // The only packet of a message that found no connection is a SYN.
    .filter(({ message }) => !keepsConnections(run) || message.delivery === 'delivered')
    .map(nameOf);
  return names.filter((name) => packets.some((packet) => isDeepStrictEqual(packet, name))).slice(-8);
}

function beliefAt(run, at, observer, subject) {
  run.seek(at);
  return run.beliefs(Uint32Array.of(observer), Uint32Array.of(subject))[0];
}

function allReports(run, since) {
  const { gauges, graphs } = run.reports();
  const nodes = range(Math.min(6, run.frame(0).nodes));
  return [
    run.reports(),
    run.cards({ nodes, since }),
    run.contents({ nodes, since, limit: 1000 }),
    gauges.map(({ name }) => run.gauge({ name, since })),
    graphs.map(({ name }) => run.graph({ name, since })),
  ];
}

for (const { name, deeds, knobs } of glue.catalog().protocols) {
  const writes = ['inject 1', ...(deeds.some((deed) => deed.name === 'put') ? ['put 1 item tea'] : [])];
  const scenario = `protocol ${name}; nodes 6; seed 3; set loss 10%`;
  const steps = [1, ...writes, 2, 'kill 3', ...writes, 8];

  test(`${name}: reports work in every state and leave the run unchanged`, () => {
    const story = [0, ...steps, 'restart 3 empty', 'freeze 2', 9, 'kill all', 10, 'restart all', 12];
    const absent = knobs.some((knob) => knob.name === 'absent') ? '; set absent 1' : '';
    const run = start(scenario + absent);
    for (const step of story) {
      play(run, step);
      for (const { vertices, edges } of [undefined, SECOND].flatMap((since) => allReports(run, since).at(-1))) {
        const ids = new Set(vertices.map(({ id }) => id));
        assert.equal(ids.size, vertices.length);
        assert.ok(edges.every(({ from, to }) => ids.has(from) && ids.has(to)));
        assert.ok(vertices.every(({ parent }) => parent === null || ids.has(parent)));
      }
    }
    assert.equal(run.digest(), start(scenario + absent, ...story).digest());
  });

  test(`${name}: every message has a card, with the size and outcome that the engine recorded`, () => {
    const run = start(scenario, ...steps);
    const cards = run.contents({ nodes: range(6), since: 1, limit: 10_000 });
    const sent = sendsOf(run).map(nameOf);
    assert.ok(sent.length > 0);
    assert.deepEqual(
      cards.map(({ from, to, kind, sent_at }) => ({ from, to, kind, sent_at })),
      sent,
    );
    assert.deepEqual(
      cards.filter(({ title, rows }) => !title && rows.length === 0),
      [],
    );
    // Under loss, TCP sends a message as segments, whose sizes and times are their own.
    const whole = [run, start(scenario.replace('loss 10%', 'loss 0%'), ...steps)].flatMap((one) =>
      wholeMessages(one).map((message) => [one, message]),
    );
    assert.ok(whole.length > 0);
    for (const [engine, one] of whole) {
      const [[card], message] = [engine.contents(one), engine.message(one.from, one.to, one.kind, one.sent_at)];
      assert.equal(card.bytes + (keepsConnections(engine) ? TCP_ACK_BYTES : 0), message.bytes);
      assert.equal(card.outcome === 'in-flight', message.ended_at === null);
    }
  });
}

test('cards mark what is new, stale and missing', () => {
  const run = start('protocol mail; nodes 3; seed 1', 'kill 3', 'inject 1 pizza', 2, 'kill 2', 'inject 1 sushi', 3);
  const cards = run.cards({ nodes: [1, 2, 3], since: 2 * SECOND });
  assert.deepEqual(
    cards.map(({ rows: [row], truth }) => [truth, row.status, ...texts(row)]),
    [
      ['running', 'new', 'sushi'],
      ['crashed', 'stale', 'pizza'],
      ['crashed', 'missing'],
    ],
  );
  assert.deepEqual(cards[0].before.map(texts), [['pizza']]);
  assert.deepEqual(
    run.contents({ from: 1, since: 0 }).map(({ outcome }) => outcome),
    ['delivered', 'lost', 'lost', 'lost'],
  );
});

test('a merged set marks only the element that arrived', () => {
  const run = start('protocol anti-entropy; nodes 2; seed 1; set merge union', 'inject 1', 3, 'inject 2', 6);
  const [value] = data(run.cards({ nodes: [1], since: 3 * SECOND })[0]);
  assert.deepEqual(
    value.items.map(({ text, status }) => `${text} ${status}`),
    ['A current', 'B new'],
  );
});

test('a program’s variables and messages are shown as literal text', () => {
  const program =
    'seen = []\ndef on_write(key, version):\n    send(2, {"dead": [7, 8]})\ndef on_message(sender, message):\n    seen.append(sender)\n';
  const run = play(
    new glue.Workshop({ ...glue.parse_scenario('gossip 8; protocol program; nodes 2; seed 1'), program }),
    'inject 1',
    1,
  );
  const seen = run.cards({ nodes: [2], since: 0 })[0].rows.find(({ label }) => label === 'seen');
  assert.deepEqual(seen.items, [{ text: '1', number: 1, deleted: false, literal: true, status: 'new' }]);
  const [row] = run.contents({ from: 1, since: 0 })[0].rows;
  assert.deepEqual([row.label, row.literal, texts(row)], ['dead', true, ['7', '8']]);
});

test('a large cluster’s card keeps the member that matters', () => {
  const [card] = start('protocol swim; nodes 200; seed 1', 'kill 150').cards({ nodes: [1] });
  assert.equal(card.rows.find(({ label }) => label === 'node 150').status, 'stale');
  assert.equal(card.rows.filter(({ section }) => section === 'members').length + card.omitted, 200);
});

for (const [protocol, kind] of [
  ['cassandra', 'dead'],
  ['heartbeat', 'dead'],
  ['heartbeats', 'dead'],
  ['heartbeats; set detector normal', 'dead'],
  ['redis', 'suspect'],
]) {
  test(`${protocol}: the gauge is over its threshold at the instant of the verdict`, () => {
    const run = start(`protocol ${protocol}; nodes 6; seed 1`, 10, 'kill 3', 50);
    const gauges = [1, 2, 4].map((observer) => run.gauge({ name: 'detector', observer, since: 0 }));
    const { marks, threshold, ticks, truth, observer, at, values } = gauges.find((one) => one.marks[0].kind === kind);
    assert.deepEqual(
      truth.map(({ since, state }) => [since, state]),
      [
        [0, 'running'],
        [10 * SECOND, 'crashed'],
      ],
    );
    assert.ok(marks[0].value > threshold.value);
    // Each of these detectors is checked at least once a second.
    assert.ok(values.every((value, i) => value <= threshold.value || at[i] >= marks[0].at - SECOND));
    const arrivals = new Set(run.frame(0).arrives_at);
    assert.ok(ticks.length > 0 && ticks.every((tick) => arrivals.has(tick)));
    assert.equal(beliefAt(run, marks[0].at - 1, observer, 3), BELIEF.ALIVE);
    assert.equal(beliefAt(run, marks[0].at, observer, 3), BELIEF[kind.toUpperCase()]);
  });
}

test('a short pause leaves a peak, and a long one a false positive', () => {
  const run = start(
    'protocol cassandra; nodes 6; seed 1',
    8,
    'freeze 3',
    18,
    'thaw 3',
    28,
    'freeze 3',
    60,
    'thaw 3',
    70,
  );
  const { marks } = run.gauge({ name: 'detector', observer: 1, subject: 3, since: 0 });
  assert.deepEqual(
    marks.map(({ kind }) => kind),
    ['peak', 'false-positive', 'alive'],
  );
});

test('the first SWIM verdict comes when a suspicion reaches its timeout, which confirmations shorten', () => {
  const run = start('protocol swim; nodes 5; seed 4', 2, 'kill 3', 40);
  const gauges = [1, 2, 4, 5].map((observer) => run.gauge({ name: 'suspicion', observer, since: 0 }));
  const [{ marks, threshold, observer }] = gauges.sort((a, b) => a.marks.at(-1).at - b.marks.at(-1).at);
  assert.equal(marks.at(-1).value, threshold.value);
  assert.ok(Math.max(...threshold.values) > threshold.value);
  const fresh = start('protocol swim; nodes 5; seed 4', 2, 'kill 3', 40);
  assert.deepEqual(fresh.gauge({ name: 'suspicion', observer, since: marks.at(-1).at }).marks, marks.slice(-1));
});

test('load adds up to the bytes sent, and marks every falsely accused node', () => {
  const run = start('protocol swim; nodes 8; seed 1; set capacity 20000', 1);
  const before = run.frame(0).bytes;
  const { values, threshold, marks } = play(run, 'freeze 2', 30).gauge({ name: 'load', since: SECOND });
  assert.equal(Math.round(sum(values.slice(0, -1)) * 8 * 1000), run.frame(0).bytes - before);
  assert.equal(threshold.value, 20);
  assert.deepEqual(
    marks.map(({ node }) => node),
    [2],
  );
});

test('the informed gauge counts the nodes that had the update at each time', () => {
  const run = start('protocol rumor; nodes 50; seed 1', 0.1, 'inject 1', 10);
  const [{ at, values }, { heard_at }] = [run.gauge({ name: 'informed' }), run.frame(0)];
  assert.deepEqual(
    values,
    at.map((time) => heard_at.filter((heard) => heard <= time).length),
  );
});

test('a gauge that follows a run through commands and branches equals one computed afresh', () => {
  for (const name of ['detector', 'load']) {
    const query = { name, observer: 1, subject: 3, since: 0 };
    const run = start('protocol cassandra; nodes 5; seed 2');
    const check = () =>
      assert.deepEqual(run.gauge(query), play(new glue.Workshop(run.setup()), run.now() / SECOND).gauge(query));
    for (const step of [0.3, 2, 4.7, 'kill 3', 9, 30]) {
      play(run, step);
      check();
    }
    run.seek(7 * SECOND);
    play(run, 'restart 3', 31);
    check();
    run.enter(0);
    play(run, 32);
    check();
  }
});

test('the neighbor graph has exactly the engine’s links', () => {
  const layouts = {
    mesh: 'mesh',
    star: 'star',
    tree: 'tree',
    grid: 'grid',
    'random 2': 'force',
    'lists 1:2,3 2:1': 'force',
  };
  for (const [topology, layout] of Object.entries(layouts)) {
    const run = start(`protocol rumor; nodes 30; seed 1; topology ${topology}`);
    const graph = run.graph({ name: 'neighbors' });
    const drawn = graph.edges.flatMap(({ from, to, directed }) => [
      `${from}>${to}`,
      ...(directed ? [] : [`${to}>${from}`]),
    ]);
    assert.deepEqual(
      drawn.sort(),
      range(30)
        .flatMap((node) => run.inspect(node).neighbours.map((peer) => `${node}>${peer}`))
        .sort(),
    );
    assert.equal(graph.layout, layout);
  }
});

test('the neighbor graph is whole up to 300 nodes and 1,500 links', () => {
  const star = start('protocol rumor; nodes 300; seed 1; topology star');
  assert.equal(star.inspect(1).neighbours.length, 299);
  assert.equal(star.graph({ name: 'neighbors' }).edges.length, 299);
  for (const larger of ['nodes 301; topology star', 'nodes 300; topology random 6']) {
    assert.equal(start(`protocol rumor; ${larger}`).graph({ name: 'neighbors' }).vertices.length, 100);
  }
});

test('a broadcast tree keeps its layout through a graft, and its arrows are the real route', () => {
  const run = start('protocol riak; nodes 12; seed 35', 'inject 1', 2, 'inject 1', 4);
  const before = run.frame(0).parent;
  const relay = before.find((parent) => parent > 1);
  const { vertices, edges } = play(run, `kill ${relay}`, 'inject 1', 8).graph({ name: 'broadcast', since: 4 * SECOND });
  assert.deepEqual(
    vertices.map(({ parent }) => Number(parent)),
    [...before],
  );
  const senders = range(12).map(
    (node) => edges.find(({ to, style }) => style === 'lit' && to === `${node}`)?.from ?? 0,
  );
  assert.deepEqual(senders.map(Number), [...run.frame(0).parent]);
  assert.ok(edges.some(({ label }) => label === 'GRAFT'));
});

for (const protocol of ['dynamo', 'riak', 'cassandra']) {
  test(`${protocol}: the preference list names the nodes that store a key, and shows a hint for a crashed one`, () => {
    const run = start(`protocol ${protocol}; nodes 8; seed 8`, 'put 1 item pizza', 2);
    const replicas = run.graph({ name: 'preference-list' }).notes[0].text.split(', ').map(Number);
    const holders = run.tables().filter(({ facts }) => facts.some(([, value]) => value === 'pizza'));
    assert.deepEqual(
      replicas.toSorted(),
      holders.map(({ node }) => node),
    );
    const { vertices } = play(run, `kill ${replicas[1]}`, 40, `put ${replicas[0]} item soup`, 45).graph({
      name: 'preference-list',
    });
    const hints = vertices.filter(({ card }) =>
      card?.rows.some((row) => row.status === 'hint' && texts(row).includes('soup')),
    );
    assert.equal(hints.length, 1);
    assert.ok(JSON.stringify(hints[0].card).includes(`Hint for node ${replicas[1]}`));
    const merkle = run.graph({ name: 'merkle', nodes: replicas.slice(0, 2) });
    assert.equal(merkle.edges.at(-1).label, 'roots differ');
  });
}

test('concurrent writes are siblings with one parent, and the next write merges them', () => {
  const run = start(
    'protocol dynamo; nodes 8; seed 8',
    'put 2 item pizza',
    2,
    'partition 1-3 | 4-8',
    'put 2 item salad',
    'put 4 item tea',
    10,
  );
  assert.equal(run.graph({ name: 'versions' }).notes[0].text, 'siblings');
  const { vertices, edges, notes } = play(run, 'heal', 40, 'put 2 item pizza', 42).graph({ name: 'versions' });
  assert.deepEqual(
    vertices.map(({ layer, card: { rows } }) => `${layer}: ${texts(rows[0])} [${clock(rows[0])}]`).sort(),
    ['0: pizza [1,0]', '1: pizza,salad [2,0]', '1: pizza,tea [1,1]', '2: pizza,salad,tea [3,1]'],
  );
  assert.deepEqual([edges.length, notes], [4, []]);
});

test('a Merkle graph shows the hashes that were sent, one level per message', () => {
  const knobs = 'set compare merkle; set merkle-fanout 2; set merkle-depth 3; set keys 16; set preload true';
  const run = start(
    `protocol anti-entropy; nodes 2; seed 1; topology lists 1:2; set latency 10ms; ${knobs}`,
    'inject 1',
    1.5,
  );
  const messages = run.contents({ nodes: [1, 2], since: 0 });
  for (const [level, { from, sent_at, rows }] of messages.slice(0, 4).entries()) {
    run.seek(sent_at + 10_000);
    const compared = run.graph({ name: 'merkle', since: 0 }).vertices.filter(({ status }) => status !== 'missing');
    assert.deepEqual(
      compared.filter(({ id }) => id.startsWith(`${from}/${level}/`)).map(({ label }) => label),
      texts(rows[0]),
    );
    assert.equal(compared.filter(({ node }) => node === 2).length, 1 + 2 * level);
  }
  run.seek(messages[6].sent_at + 10_000);
  const { bars, edges } = run.graph({ name: 'merkle', since: 0 });
  const UDP_AND_IP = 28;
  assert.equal(sum(bars[1].parts.map(({ bytes }) => bytes)), run.frame(0).bytes - 7 * UDP_AND_IP);
  assert.equal(edges.at(-1).label, 'roots match');
});

test('a bad query is refused with its cause', () => {
  const run = start('protocol cassandra; nodes 4; seed 1', 1);
  assert.throws(() => run.cards({ nodes: [0] }), { message: /no node 0/ });
  assert.throws(() => run.cards({ nodes: range(33) }), { message: /at most 32/ });
  assert.throws(() => run.cards({ nodes: 'all' }), { message: /Invalid query/ });
  assert.throws(() => run.contents({}), { message: /Select the nodes/ });
  assert.throws(() => run.gauge({ name: 'phi' }), { message: /detector, informed, load/ });
  assert.throws(() => run.gauge({ name: 'detector', observer: 2, subject: 2 }), { message: /different nodes/ });
  for (const since of [-1, NaN, Infinity]) assert.doesNotThrow(() => allReports(run, since));
});

test('a value that was deleted elsewhere is stale', () => {
  const run = start('protocol anti-entropy; set merge tombstones', 'inject 1', 10, 'isolate 2', 'remove 1', 11);
  const [deleter, other] = run.cards({ nodes: [1, 2] }).map((card) => data(card)[0]);
  assert.deepEqual(texts(deleter), ['tombstone']);
  assert.equal(other.status, 'stale');
});
