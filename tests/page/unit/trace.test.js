// Traces and explanations, held to the log and the messages that the run itself recorded.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FATE, fateOf } from '../../../www/engine/frame.js';
import { glue } from '../views/render.js';
import { eventful, PROTOCOLS, traced } from '../views/tracing.js';

const { ARRIVES, LOST, DOWN, CUT, REFUSED } = FATE;
const FATES = { delivered: ARRIVES, lost: LOST, dropped: LOST, down: DOWN, cut: CUT, full: REFUSED };
const LOG_KINDS = {
  write: ['wrote'],
  learn: ['learned', 'repaired'],
  crash: ['down'],
  restart: ['up'],
  command: ['command'],
};
/** The protocols whose first message after an inject goes over TCP. */
const SENDS_FIRST_BY_TCP = ['consul', 'redis', 'dynamo', 'cassandra', 'riak'];
const USE_TCP = ['swim', 'serf', ...SENDS_FIRST_BY_TCP];
const BELIEFS = ['unknown', 'alive', 'suspect', 'dead', 'left'];
const sends = (events) => events.filter(({ message }) => message);
const ofKind = (events, wanted) => events.filter(({ kind }) => kind === wanted);
const story = (events) =>
  events
    .filter(({ kind }) => !['receive', 'command', 'order'].includes(kind))
    .map(({ node, peer, kind, name, belief, message }) =>
      message ? `${node}>${peer} ${name} ${message.delivery}` : `${node} ${belief ?? kind}`,
    );

/** Asserts that the run has recorded a message's packets. TCP sends them once it is connected, and again after a loss. */
function assertRecorded(engine, { at, node, peer, message }, text) {
  const { kind, attempts, delivery, due } = message;
  for (const attempt of attempts) assert.ok(engine.message(node, peer, kind, attempt.sent), text);
  if (attempts.length > 0) return;
  const recorded = engine.message(node, peer, kind, at);
  // A message whose connection never opened has no packet.
  if (!recorded && delivery !== 'delivered' && USE_TCP.includes(engine.protocol().name)) return;
  assert.ok(recorded, text);
  // Two messages sent in one instant can have the same name; the run then finds the first.
  const isSame = recorded.arrives_at === due && delivery !== 'pending';
  if (isSame) assert.equal(fateOf(recorded.fate), FATES[delivery], text);
}

/** Asserts that every event happened in the run, after its cause and its basis. */
function assertReal(engine, log, events) {
  for (const [index, event] of events.entries()) {
    const { at, node, peer, kind, message } = event;
    const text = JSON.stringify(event);
    assert.ok(at >= (events[index - 1]?.at ?? 0) && at <= engine.now(), text);
    assert.ok((event.cause ?? -1) < index && (event.basis ?? -1) < index, text);
    const cause = events[event.cause];
    if (event.basis !== null) assert.equal(events[event.basis].node, node, text);
    if (message) {
      assertRecorded(engine, event, text);
      if (cause) assert.deepEqual([cause.node, cause.at], [node, at], text);
    }
    if (kind === 'receive' && cause)
      assert.ok(cause.node === peer && cause.peer === node && cause.message.due <= at, text);
    const isLogged = (line) => line.at_us === at && line.node === node && LOG_KINDS[kind].includes(line.kind);
    if (kind in LOG_KINDS) assert.ok(log.some(isLogged), text);
  }
}

for (const protocol of PROTOCOLS) {
  test(`${protocol}: a trace has every message of the run, and leaves the run unchanged`, () => {
    const { engine, trace } = traced(eventful(protocol), 0);
    const atStart = engine.frame(0).sent;
    engine.seek(15e6);
    const digest = engine.digest();
    const events = trace();
    assertReal(engine, engine.log(0, 1e5), events);
    assert.equal(sends(events).filter(({ at }) => at > 0).length, engine.frame(0).sent - atStart);
    assert.ok(sends(events).every(({ cause }) => cause !== null));
    assert.equal(engine.digest(), digest);
  });

  test(`${protocol}: every belief of every node is explained by events of the run`, () => {
    const { engine, why } = traced(eventful(protocol), 32);
    const log = engine.log(0, 1e5);
    const verdicts = new Map();
    for (const claim of [1, 2, 3, 4, 5, 6].flatMap((node) => engine.claims(node))) {
      const { node, about, stale, belief } = claim;
      const { events, truncated } = why(node, about);
      const text = `${JSON.stringify(claim)} ${story(events)}`;
      assertReal(engine, log, events);
      assert.ok(!truncated && events.length < 80, text);
      for (const event of ofKind(events, 'verdict')) verdicts.set(`${event.at} ${event.node} ${event.peer}`, event);
      const own = events.filter((event) => event.node === node);
      if (belief === 'dead' || belief === 'suspect') assert.equal(ofKind(own, 'verdict').at(-1)?.belief, belief, text);
      if (about.state && events.length > 0) assert.equal(ofKind(own, 'state').at(-1).name, claim.value, text);
      if (about.value === undefined || stale) continue;
      let link = own.findLast(({ kind }) => kind === 'learn' || kind === 'write');
      while (link && link.kind !== 'write') link = events[link.basis ?? link.cause];
      assert.equal(link?.name, claim.value, text);
    }
    for (const { at, node, peer, belief } of verdicts.values()) {
      engine.seek(at);
      assert.equal(BELIEFS[engine.beliefs(Uint32Array.of(node), Uint32Array.of(peer))[0]], belief);
    }
  });

  test(`${protocol}: a dropped message is lost or resent by TCP, and a link replays the drop`, () => {
    const { engine, trace } = traced(`protocol ${protocol}; nodes 6; at 1s inject 2`, 5);
    const { node, peer, name, at, message } = sends(trace()).find((send) => send.at >= 1e6);
    engine.seek(at);
    engine.command(`drop ${node} > ${peer} ${name} ${message.due}us`);
    engine.seek(5e6);
    const isTcp = SENDS_FIRST_BY_TCP.includes(protocol);
    const isHit = ({ delivery, attempts }) => (isTcp ? attempts[0]?.lost : delivery === 'dropped');
    const dropped = sends(trace()).filter((send) => isHit(send.message));
    assert.deepEqual(
      dropped.map((send) => [send.node, send.peer, send.at, send.message.delivery]),
      [[node, peer, at, isTcp ? 'delivered' : 'dropped']],
    );
    assert.deepEqual([engine.frame(0).lost, engine.branches().length], [isTcp ? 0 : 1, 1]);
    const shared = new glue.Workshop(glue.parse_scenario(glue.scenario_text(engine.setup())));
    shared.seek(5e6);
    assert.equal(shared.digest(), engine.digest());
  });
}

test('a bad drop is refused with its cause, and changes nothing', () => {
  const { engine } = traced('protocol mail; at 1s inject 1', 1);
  const refusals = {
    'drop 2 > 1': /No such message is in flight from node 2 to node 1/,
    'drop 1 > 2 mail 9s': /No such message/,
    'drop 1 > 2 ping': /no message “ping”; it has .*mail/,
    'drop 1 > 9': /no node 9/,
    'drop all > 2': /drop NODE > NODE/,
    'drop 1': /drop NODE > NODE/,
  };
  for (const [command, message] of Object.entries(refusals)) assert.throws(() => engine.command(command), { message });
  assert.equal(engine.setup().commands.length, 1);
  engine.command('drop 1 > 2');
  assert.throws(() => engine.command('drop 1 > 2'), { message: /No such message/ });
});

test('a stale node is explained by the attempts that failed', () => {
  const { why } = traced('protocol mail; at 0s kill 3; at 1s inject 1; at 1s drop 1 > 2; at 2s restart 3', 5);
  assert.deepEqual(story(why(2).events), ['1 write', '1>2 mail dropped']);
  assert.deepEqual(story(why(3).events), ['3 crash', '1 write', '1>3 mail down', '3 restart']);
  assert.deepEqual([why(3).claim.stale, why(3).attempts], [true, 1]);
});

test('a SWIM verdict is explained by the failed probe and nothing else, however long ago', () => {
  const scenario = 'protocol swim; nodes 3; set tcp-fallback false; at 50s kill 3';
  const { engine, why } = traced(scenario, 60);
  const { accuser: a } = engine.detection().cases[0];
  const expected = [
    '3 crash',
    `${a} timer`,
    `${a}>3 ping down`,
    `${a} timeout`,
    `${a}>${3 - a} indirect-ping delivered`,
    `${3 - a}>3 ping down`,
    `${a} timeout`,
    `${a} suspect`,
    `${a} timeout`,
    `${a} dead`,
  ];
  assert.deepEqual(story(why(a).events), expected);
  engine.seek(600e6);
  assert.deepEqual(story(why(a, { node: 3 }).events).slice(0, expected.length), expected);
});

test('a refutation leads from the suspicion through a higher incarnation number', () => {
  const { engine, why } = traced('protocol swim; nodes 5; at 2s freeze 3; at 6s thaw 3', 9);
  const { events } = why(engine.detection().cases[0].accuser, { node: 3 });
  assert.match(story(events).join(), /3 pause.*suspect.*3 resume.*3 counter.*alive$/);
  assert.deepEqual(ofKind(events, 'counter')[0].counter, ['incarnation', 2]);
});

test('a phi verdict builds on the last heartbeat, whoever relayed it', () => {
  const { engine, why } = traced('protocol cassandra; nodes 12; at 20s kill 3', 70);
  const { events } = why(5, { node: 3 });
  const { ticks } = engine.gauge({ name: 'detector', observer: 5, subject: 3, since: 0 });
  assert.equal(events[events.at(-1).basis].at, ticks.at(-1));
});

test('a closed connection, a departure and a cart lead back to their origins', () => {
  assert.deepEqual(story(traced('protocol riak; at 2s kill 3', 4).why(1).events), [
    '3 crash',
    '1 disconnect',
    '1 dead',
  ]);
  assert.equal(traced('protocol serf; nodes 8; at 3s leave 3', 20).why(5).events[0].name, 'leave 3');
  const { engine, why } = traced('protocol dynamo; nodes 6; at 2s put 1 item tea', 5);
  const carts = [1, 2, 3, 4, 5, 6].flatMap((node) => engine.claims(node)).filter(({ value }) => value === 'tea');
  assert.equal(carts.length, 3);
  for (const { node, about } of carts) assert.equal(why(node, about).events[0].name, 'put 1 item tea');
});

test('chains follow who told whom under round clocks, on slow machines and in large clusters', () => {
  for (const setup of ['nodes 30; set clock rounds', 'protocol swim; nodes 30; set handling 20ms', 'nodes 2000']) {
    const { engine, why } = traced(`${setup}; at 1s inject 1`, 15);
    const { parent } = engine.frame(0);
    const path = [];
    for (let node = 30; node !== 1; node = parent[node - 1]) path.unshift(node);
    assert.deepEqual(
      ofKind(why(30).events, 'learn').map(({ node }) => node),
      path,
      setup,
    );
  }
});

test('a recording of real nodes is explained too', () => {
  const lines = [
    'since 1000',
    'message push push news',
    '1001000 1 does wrote:1:1',
    '1201000 1 sends 2 0 24 1:1',
    '1901100 2 hears 1 1201000 useful learned:1:1',
  ];
  const engine = new glue.Workshop(glue.parse_scenario(`gossip 3; protocol recorded\n| ${lines.join('\n| ')}`));
  engine.seek(3e6);
  const job = engine.why(2);
  let answer = null;
  while (!answer) answer = job.advance(engine, 1000);
  assert.deepEqual(story(answer.events).slice(-3), ['1 write', '1>2 push delivered', '2 learn']);
});

test('progress never decreases, and slicing does not change the answer', () => {
  const { engine, why } = traced('protocol cassandra; nodes 12; at 60s kill 3', 120);
  const job = engine.why(5);
  const shares = [];
  let answer = null;
  for (; !answer; answer = job.advance(engine, 50)) shares.push(job.progress());
  assert.ok(shares.length > 10 && shares.every((share, i) => share < 1 && share >= (shares[i - 1] ?? 0)));
  assert.deepEqual(answer, why(5));
  assert.throws(() => why(13), { message: /no node 13/ });
  assert.throws(() => why(1, { state: 'nothing' }), { message: /no such value or belief/ });
});

test('a write that waited for a paused node is traced to its own command', () => {
  const { events } = traced('nodes 4; at 1s freeze 1; at 2s inject 1 tea; at 5s thaw all', 20).why(2);
  const [command, write] = ['command', 'write'].map((kind) => ofKind(events, kind)[0]);
  assert.deepEqual([command.name, command.at, write.at], ['inject 1 tea', 2e6, 5e6]);
});
