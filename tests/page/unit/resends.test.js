// What the Sequence view and "Why?" say about messages that TCP resent.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { view } from '../views/render.js';
import { traced } from '../views/tracing.js';

const REDIS = 'protocol redis; nodes 6; seed 1; set node-timeout 5s';

test('a resent message is drawn once, beside its lost try, and says how late it came', async () => {
  const source = traced(`${REDIS}; set latency 1ms; at 2s set loss 100%; at 4s set loss 0`, 8);
  const resent = source.trace().find(({ message }) => message?.attempts.length > 2);
  const { attempts, due } = resent.message;
  assert.deepEqual(
    attempts.map(({ lost }) => lost),
    [...Array(attempts.length - 1).fill(true), false],
  );
  assert.ok(attempts.at(-1).sent >= 4e6 && due === attempts.at(-1).due);

  const window = { nodes: [resent.node, resent.peer], since: resent.at, until: due + 1 };
  const { markup, description } = await view(source, { kind: 'sequence', ...window });
  const late = ((attempts.at(-1).sent - resent.at) / 1e6).toFixed(1);
  assert.match(description, new RegExp(`resent ${attempts.length - 1} times, ${late}.s late, delivered`));
  const arrow = markup.slice(markup.indexOf(`data-sent="${resent.at}"`)).split('data-message=')[0];
  assert.deepEqual(arrow.match(/data-arrow="\w+"/g), ['data-arrow="routine"', 'data-arrow="lost"']);
});

test('Why? names the message that TCP was still resending when a node was suspected', async () => {
  const source = traced(`${REDIS}; set loss 50%`, 40);
  const claims = [1, 2, 3, 4, 5, 6].flatMap((node) => source.engine.claims(node));
  const suspicions = claims.filter(({ belief }) => belief === 'suspect');
  const drawings = await Promise.all(
    suspicions.map(({ node, about }) => view(source, { kind: 'sequence', explanation: source.why(node, about) })),
  );
  const reason = /Node \d’s P[IO]NG was resent (once|\d+ times) and (came .* late|did not arrive in time)\./i;
  assert.ok(drawings.some(({ texts }) => reason.test(texts.join(' '))));
});

/** Returns the lengths of the silences that explain a belief, in seconds. */
function silencesOf(source, node, about) {
  const { events } = source.why(node, about);
  const verdicts = events.filter(({ kind, basis }) => kind === 'verdict' && events[basis]?.kind === 'receive');
  return verdicts.map(({ at, basis }) => (at - events[basis].at) / 1e6);
}

for (const fault of ['set loss 50%', 'at 33s cut 4 > 1']) {
  test(`neither a TCP handshake nor replication ends the silence that led to a suspicion (${fault})`, () => {
    const source = traced(`${REDIS}; ${fault}`, 42);
    const claims = [1, 2, 3, 4, 5, 6].flatMap((node) => source.engine.claims(node));
    const suspicions = claims.filter(({ belief }) => belief === 'suspect');
    const silences = suspicions.flatMap(({ node, about }) => silencesOf(source, node, about));
    // Redis suspects a node only after a whole timeout without data from it.
    assert.ok(silences.length > 0 && silences.every((silence) => silence >= 5), String(silences));
  });
}

test('Riak’s ticks are signs of life, although a closed connection is reported in a message of the same kind', () => {
  const source = traced('protocol riak; nodes 6; seed 1; at 100s freeze 3', 200);
  const [silence] = silencesOf(source, 1, { node: 3 });
  // Erlang gives a peer up after net_ticktime, 60 s, and checks four times in that span.
  assert.ok(silence >= 45 && silence <= 75, String(silence));
});

test('without loss, nothing is said about resends', async () => {
  const source = traced(`${REDIS}; at 1s kill 3`, 12);
  const { markup } = await view(source, { kind: 'sequence', explanation: source.why(1, { node: 3 }) });
  assert.doesNotMatch(markup, /resent| late\b/);
});

test('a write that a partition holds up is shown as waiting, and then says how long it waited', async () => {
  const scenario = 'protocol cassandra; nodes 3; at 1s partition 1 | 2-3; at 1.01s put 1 item tea';
  const describe = async (commands, seconds) => {
    const spec = { kind: 'sequence', nodes: [1, 2], since: 1e6, messageKinds: ['write'] };
    return (await view(traced(`${scenario}; ${commands}`, seconds), spec)).description;
  };
  assert.match(await describe('at 1.5s heal', 1.4), /1 → 2 write: waiting/i);
  assert.match(await describe('at 1.5s heal', 3), /1 → 2 write: waited 0\.[5-9].s, delivered/i);
});
