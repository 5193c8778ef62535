// The page records only what it has seen of real nodes: a connection that waits for a socket is no crash.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Cluster } from '../../../www/tools/real/cluster.js';

/** Opens a cluster of `size` nodes through node 1. The other nodes' streams stay silent until the test emits on them. */
async function open(context, size) {
  const streams = [];
  globalThis.EventSource = class extends EventTarget {
    constructor() {
      super();
      streams.push(this);
    }
    close() {}
  };
  context.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
  const nodes = Object.fromEntries(Array.from({ length: size - 1 }, (_, i) => [i + 2, `localhost:${i + 2}`]));
  const emit = (node, name, data) => streams[node - 1].dispatchEvent(new MessageEvent(name, { data }));
  const hello = { version: 1, messages: [], nodes, since: 0, at: 1e6, state: { states: {}, beliefs: {} } };
  const greet = (node) => emit(node, 'hello', JSON.stringify({ ...hello, node }));
  const cluster = new Cluster();
  const opening = cluster.open('localhost:1').catch((reason) => reason);
  greet(1);
  await new Promise(setImmediate);
  const finish = () => {
    context.mock.timers.tick(10_000);
    return opening;
  };
  const news = () => cluster.news()?.commands.map((command) => command.replace(/^\S+ /, '')) ?? [];
  return { cluster, streams, emit, greet, finish, news };
}

test('a listed node that has not started is absent, and then joins', async (context) => {
  const { emit, greet, finish, news } = await open(context, 3);
  greet(2);
  emit(3, 'error');
  const { commands, knobs } = await finish();
  assert.deepEqual([commands, knobs], [[], { absent: '1' }]);
  greet(3);
  emit(3, 'error');
  greet(3);
  assert.deepEqual(news(), ['joined 3 via 1', 'kill 3', 'restart 3']);
});

test('a node counts as running until its first connection fails, and then as absent all along', async (context) => {
  const { cluster, emit, greet, finish, news } = await open(context, 4);
  emit(2, 'error');
  const { commands, knobs, program } = await finish();
  assert.deepEqual([commands, knobs, cluster.unanswered, cluster.isRevised], [[], {}, 2, false]);
  assert.match(program, /^absent 2$/m);
  greet(3);
  emit(4, 'error');
  assert.deepEqual([news(), cluster.unanswered, cluster.isRevised], [[], 0, true]);
  assert.deepEqual([cluster.setup.knobs, cluster.isRevised], [{ absent: '1' }, false]);
  greet(2);
  assert.deepEqual(news(), ['joined 2 via 1']);
});

test('a cluster of more than 200 nodes is refused before it takes any sockets', async (context) => {
  const { streams, finish } = await open(context, 201);
  assert.deepEqual([await finish(), streams.length], ['large', 1]);
});

test('a cluster of 200 nodes is watched', async (context) => {
  const { streams, finish } = await open(context, 200);
  assert.deepEqual([(await finish()).nodes, streams.length], [200, 200]);
});

test('a foreign node joins once, and restarts after that', async (context) => {
  const { emit, finish, news } = await open(context, 1);
  await finish();
  emit(1, 'message', '2000000 2 does wrote:2:1');
  emit(1, 'foreign', JSON.stringify({ node: 2, up: false, at: 3e6 }));
  emit(1, 'foreign', JSON.stringify({ node: 2, up: true, at: 4e6 }));
  assert.deepEqual(news(), ['joined 2 via 1', 'kill 2', 'restart 2']);
});

test('a join names a contact even if no other node is up, because the replay needs one', async (context) => {
  const { emit, finish, news } = await open(context, 1);
  await finish();
  emit(1, 'error');
  emit(1, 'hello', JSON.stringify({ node: 2, since: 2e6, at: 2e6, state: { states: {}, beliefs: {} } }));
  assert.deepEqual(news(), ['kill 1', 'joined 2 via 1']);
});
