// A recording of real nodes raises questions, and its answers have the causes that the nodes reported.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Cluster } from '../../../www/tools/real/cluster.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();
const HEAD = ['since 0', 'believes', 'message push push news', 'message probe ping ping'];

function replay(lines, command = '') {
  const text = [`gossip 3; protocol recorded; nodes 4; ${command}`, ...HEAD, ...lines].join('\n| ');
  const engine = new glue.Workshop(glue.parse_scenario(text));
  engine.seek(9e6);
  const [question] = engine.questions().questions;
  const changes = question ? engine.answer_record(question.id, 0).changes : [];
  return { engine, question, triggers: Object.fromEntries(changes.map(({ node, trigger }) => [node, trigger])) };
}

const push = (from, sent) => ({ type: 'message', from, kind: 0, sent });

test('a write raises a question, and each node has it from its real sender', () => {
  const { engine, question, triggers } = replay([
    '1000000 1 does wrote:1:1',
    '2000000 1 sends 2 0 20 1:1',
    '2000100 2 hears 1 2000000 useful learned:1:1',
    // Node 2 is 300 ms behind, so its ping arrives last, and that handler also replays node 1's push.
    '2000200 2 sends 3 1 20',
    '2000300 3 hears 2 2000200 heard',
    '2100000 1 sends 3 0 20 1:1',
    '2100100 3 hears 1 2100000 useful learned:1:1',
    // Node 4 does not wait for a message that leaves so late.
    '2100200 3 sends 4 0 20 1:1',
    '2100300 4 hears 3 2100200 useful learned:1:1',
  ]);
  const { action, subjects, value, start, state } = question;
  assert.deepEqual([action, subjects, value, start, state], ['inject', [1], '1:1', 1e6, 'answered']);
  assert.deepEqual(triggers, { 2: push(1, 2e6), 3: push(1, 2.1e6), 4: push(3, 2.6e6) });
  const arrows = engine.narrative(question.id).arrows.map(({ from, to, role }) => `${role} ${from}-${to}`);
  assert.deepEqual(arrows.sort(), ['cause 1-2', 'cause 1-3', 'cause 3-4']);
});

test('a node’s own verdict is not credited to the message that it was waiting for', () => {
  const lines = [
    ...[1, 2, 4].map((node) => `0 ${node} does alive:1 alive:2 alive:3 alive:4`),
    '2000000 2 sends 1 1 20',
    '2000100 1 hears 2 2000000 heard',
    '2000200 1 does dead:3',
    '3000000 1 sends 2 0 20',
    '3000100 2 hears 1 3000000 heard dead:3:1',
    '4000000 2 sends 4 0 20',
    '4000100 4 hears 2 4000000 heard dead:3:1',
  ];
  const { engine, question, triggers } = replay(lines, 'at 1s kill 3');
  assert.deepEqual(triggers, { 1: { type: 'timer', id: 'recorded-event' }, 2: push(1, 3e6), 4: push(2, 4e6) });
  const { arrows, findings } = engine.narrative(question.id);
  assert.equal(arrows.map(({ from, to }) => `${from}-${to}`).join(), '1-2,2-4');
  assert.equal(findings.map(({ node, kind }) => `${node} ${kind}`).join(), '1 timer');
});

test('each write has its own id, and what a node knew at the start is no write', () => {
  const lines = ['0 1 does learned:1:1', '1000000 1 does wrote:1:2', '2000000 2 does wrote:2:1'];
  const [none, first, second] = [1, 2, 3].map((count) => replay(lines.slice(0, count), 'at 20s kill 3').question);
  assert.equal(none, undefined);
  assert.notEqual(first.id, second.id);
});

test('a node that catches up before the page has reconnected still has its cause', async () => {
  const streams = [];
  globalThis.EventSource = class extends EventTarget {
    constructor() {
      super();
      streams.push(this);
    }
    close() {}
  };
  const emit = (node, name, data) => streams[node - 1].dispatchEvent(new MessageEvent(name, { data }));
  const messages = [{ shape: 'push', name: 'push', label: 'push' }];
  const hello = { version: 1, messages, nodes: { 2: 'localhost:2' }, state: { states: { 1: 1 }, beliefs: {} } };
  const cluster = new Cluster();
  const opening = cluster.open('localhost:1');
  emit(1, 'hello', JSON.stringify({ ...hello, node: 1, since: 0, at: 1e6 }));
  await new Promise(setImmediate);
  emit(2, 'error');
  const engine = new glue.Workshop(await opening);
  cluster.close();
  emit(1, 'message', '3100000 1 sends 2 0 20 1:1');
  engine.append({ ...engine.setup(), ...cluster.news() });
  engine.seek(2.5e6);
  const missed = ['3100100 2 hears 1 3100000 useful learned:1:1'];
  emit(2, 'hello', JSON.stringify({ ...hello, node: 2, since: 3e6, at: 4e6, missed }));
  engine.append({ ...engine.setup(), ...cluster.news() });
  engine.seek(5e6);
  const [{ id }] = engine.questions().questions;
  assert.deepEqual(engine.answer_record(id, 0).changes.at(-1).trigger, push(1, 2.1e6));
});
