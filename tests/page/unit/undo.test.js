// Undo and redo on the real engine. Every expected digest comes from a new run that only plays forward.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withHistory } from '../../../www/engine/history.js';
import { Seeker } from '../../../www/engine/seeker.js';
import { runApi } from '../../../www/engine/serve.js';
import { Playback } from '../../../www/session/playback.js';
import { Run } from '../../../www/session/run.js';
import { UndoStack } from '../../../www/session/undo.js';
import { labelOf } from '../../../www/tools/replay/label.js';
import { withSameChange } from '../../../www/tools/what-if/this-run/futures.js';
import { loadEngine } from '../lessons/engine.js';
import { Random } from '../random-play/random.js';

const glue = await loadEngine();
const SECOND = 1e6;
const SEEDS = 3;

const parse = (scenario) => glue.parse_scenario(`gossip 7; ${scenario}`);

async function open(setup, { seeker, playback } = {}) {
  const api = runApi(() => glue, seeker);
  const run = new Run({ ask: async (name, ...args) => api[name](...args) }, playback);
  await run.create(setup);
  const stack = new UndoStack(run);
  const give = (text) => stack.record(() => run.command(text), text);
  return { api, run, stack, give, digest: () => api.share().digest };
}

function straightDigest(setup, commands, at) {
  const engine = new glue.Workshop({ ...setup, commands });
  engine.seek(at);
  const digest = engine.digest();
  engine.free();
  return digest;
}

/** Rewinds to just before the latest message arrived, and returns the command that drops it. */
async function rewindToDrop({ api, run }) {
  const { frame } = api.seek(run.frame.now, 20 * SECOND);
  const i = frame.arrives_at.findLastIndex((at) => at > 0 && at <= frame.now);
  if (i < 0) return [];
  await run.seek(frame.arrives_at[i] - 1);
  const { name } = run.protocol.messages[frame.kind[i]];
  return [`drop ${frame.from[i]} > ${frame.to[i]} ${name} ${frame.arrives_at[i]}us`];
}

/** Each returns the commands of one gesture on nodes `a` and `b`. */
const GESTURES = [
  (a) => [`kill ${a}`],
  (a) => [`restart ${a}`],
  (a) => [`freeze ${a}`],
  (a) => [`isolate ${a}`],
  (a, b) => [`inject ${a}`, `inject ${b}`],
  (a) => [`inject ${a} "寿司"`],
  (a) => [`put ${a}`],
  (a, b) => [`cut ${a} | ${b}`],
  (a, b) => [`cut ${a} > ${b}`, `cut ${b} > ${a}`, `heal ${a} > ${b}`],
  () => ['heal'],
  () => ['set loss 20%'],
  () => ['add-node'],
  (a, _, { run }) => [`add-node via ${a}`, `kill ${run.frame.nodes + 1}`],
  (_a, _b, page) => rewindToDrop(page),
  (_a, _b, page) => rewindToDrop(page),
];

/** Tries every gesture once, in random order: later, at the same time or in the past. Returns those that were accepted. */
async function actAtRandom(page, random) {
  const { run, stack, give } = page;
  const steps = [];
  for (const left = [...GESTURES]; left.length > 0;) {
    const [gesture] = left.splice(random.below(left.length), 1);
    const { now } = run.frame;
    // Checkpoints are taken at whole seconds.
    const times = [
      now,
      now - random.below(2 * SECOND),
      now + random.below(3 * SECOND),
      (Math.floor(now / SECOND) + 2) * SECOND,
    ];
    await run.seek(times[random.below(times.length)]);
    const [before, a] = [run.history, 1 + random.below(run.frame.nodes)];
    const texts = await gesture(a, 1 + (a % run.frame.nodes), page);
    const isAccepted = await stack.group(async () => {
      for (const text of texts) await give(text).catch((error) => assert.ok(error.field, error));
    });
    if (isAccepted) steps.push({ before, after: run.history, at: run.frame.now, texts: stack.nextUndo.texts });
  }
  return steps;
}

const { protocols } = glue.catalog();
const variants = ['set clock rounds', 'topology ring'].map((more) => ({
  ...protocols.find(({ name }) => name === 'rumor'),
  more,
}));

for (const { name, can_add_nodes: canGrow, more = '' } of [...protocols, ...variants]) {
  test(`undo removes any gestures, and redo restores them: ${name} ${more}`, async () => {
    const verbs = new Set();
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const setup = parse(`protocol ${name}; nodes 6; seed ${seed}; at 0ms inject 1; at 5s inject 2; ${more}`);
      let page = await open(setup);
      const steps = await actAtRandom(page, new Random(seed));
      const expectRun = async (history, at) => {
        assert.deepEqual([page.run.history, page.run.frame.now], [history, at], `seed ${seed}`);
        for (const time of [at, at + 3 * SECOND]) {
          await page.run.seek(time);
          assert.equal(page.digest(), straightDigest(setup, history.commands, time), `seed ${seed} at ${time}`);
          assert.equal(page.run.zones.length, page.run.frame.nodes);
        }
      };
      if (seed % 2 === 0) {
        // As after a reload.
        const saved = JSON.stringify(page.stack.save());
        page = await open(withHistory(setup, page.run.history));
        page.stack.load(JSON.parse(saved));
      }
      for (const { before, at } of steps.toReversed()) await page.stack.undo().then(() => expectRun(before, at));
      assert.deepEqual([page.api.setup().commands, page.stack.nextUndo], [setup.commands, undefined]);
      for (const { after, at } of steps) await page.stack.redo().then(() => expectRun(after, at));
      assert.equal(page.stack.nextRedo, undefined);
      for (const text of steps.flatMap(({ texts }) => texts)) verbs.add(text.split(' ')[0]);
    }
    for (const verb of ['kill', 'cut', 'heal', 'drop']) assert.ok(verbs.has(verb), `no ${verb} was accepted`);
    assert.equal(verbs.has('add-node'), canGrow);
  });
}

test('a new gesture ends redo, a refused one does not, and a script’s command ends both', async () => {
  const { run, stack, give } = await open(parse('nodes 4'));
  await give('kill 2');
  await stack.undo();
  await assert.rejects(give('kill 9'), { message: /There is no node 9/ });
  assert.deepEqual([stack.nextUndo, stack.nextRedo.texts], [undefined, ['kill 2']]);
  await give('kill 3');
  assert.deepEqual([stack.nextUndo.texts, stack.nextRedo], [['kill 3'], undefined]);
  await run.command('kill 4');
  assert.equal(stack.nextUndo, undefined);
});

test('frames follow an added node and its link through rewinds, undo and a switch of branch', async () => {
  const { run, stack, give } = await open(parse('nodes 20; topology line'));
  const contacts = () => run.frame.edges.filter((edge) => edge.includes(21)).map((edge) => Math.min(...edge));
  await run.seek(2 * SECOND);
  await give('add-node via 7');
  await Promise.all([run.subscriptions.look([1, 21]), run.subscriptions.regard(1, 0)]);
  assert.deepEqual([contacts(), run.tables.length, run.frame.sight.length], [[7], 2, 21]);
  await run.seek(SECOND);
  assert.deepEqual([contacts(), run.tables.length, run.frame.sight.length], [[], 1, 20]);
  await give('add-node via 9');
  await stack.record(() => run.enter(0));
  await run.seek(2 * SECOND);
  assert.deepEqual(contacts(), [7]);
  await stack.undo();
  assert.deepEqual(contacts(), [9]);
});

test('a seek in slices arrives at the same run, and can be interrupted', async () => {
  const setup = parse('protocol swim; nodes 4; at 1s kill 2');
  const seeker = new Seeker(0);
  const { run, digest } = await open(setup, { seeker });
  const interrupted = run.seek(3 * SECOND);
  seeker.interrupt();
  await interrupted;
  assert.ok(run.frame.now < SECOND);
  for (const at of [3 * SECOND, 1.9 * SECOND]) {
    await run.seek(at);
    assert.deepEqual([digest(), seeker.pending], [straightDigest(setup, setup.commands, at), null]);
  }
});

test('the speed factor scales the clock, with or without a pacer', async () => {
  const playback = Object.assign(new Playback(), { playing: true, speedFactor: 0.25 });
  const { run } = await open(parse('nodes 4'), { playback });
  run.tick(16);
  assert.equal(run.clock, 4000);
  await new Promise(setImmediate);
  Object.assign(playback, { speedFactor: 4, pacer: (ms) => ({ clock: run.clock + 100 * ms, tempo: 0.1 }) });
  run.tick(16);
  assert.deepEqual([run.clock, run.isPaced], [10_400, true]);
});

test('a compared run loses and gains the same commands, and keeps its own', () => {
  const changed = (...lists) => withSameChange(...lists.map((commands) => ({ commands }))).commands;
  assert.deepEqual(changed(['a', 'own', 'b'], ['a', 'b'], ['a', 'c']), ['a', 'own', 'c']);
  assert.deepEqual(changed(['a', 'c'], ['a', 'b'], ['a', 'c']), ['a', 'c']);
  assert.deepEqual(changed(['a', 'a'], ['a', 'a'], ['a']), ['a']);
  assert.deepEqual(changed(['a'], ['a'], ['a', 'a']), ['a', 'a']);
});

test('a gesture is named after its commands', async () => {
  const labels = {
    'add-node via 2': 'add a node',
    'kill 2': 'kill node 2',
    'kill 10%': 'kill 10%',
    'freeze 1,3-5': 'pause 4 nodes',
    'inject 1 pizza;inject 4 "a | b"': 'inject at nodes 1 and 4',
    'cut 1 | 3': 'cut 1–3',
    'heal 1 > 3': 'restore 1→3',
    'cut 1,2 | 4': 'cut',
    'block-udp 3': 'block UDP node 3',
    'block-udp 3 | 4': 'block UDP',
    heal: 'heal',
    'partition 1-2 | 3-4': 'partition',
    'anti-entropy on': 'anti-entropy on',
  };
  const page = await open(parse('nodes 8; at 0s inject 1 soup; at 60s kill 8'));
  const labelAfter = async (texts) => {
    await page.stack.group(async () => {
      for (const text of texts) await page.give(text);
    });
    return labelOf(page.stack.nextUndo);
  };
  await page.run.seek(5 * SECOND);
  const [drop] = await rewindToDrop(page);
  const [, from, , to] = drop.split(' ');
  assert.equal(await labelAfter([drop]), `drop ${from}→${to}`);
  for (const [texts, label] of Object.entries(labels)) assert.equal(await labelAfter(texts.split(';')), label);
});

test('a registration, a lookup and a rolling restart are named for what they do', async () => {
  const { stack, give, run } = await open(parse('protocol consul; nodes 8'));
  await give('inject 5');
  assert.equal(labelOf(stack.nextUndo, run.shown), 'update the service at node 5');
  await give('ask 5 1');
  assert.equal(labelOf(stack.nextUndo), 'look up at node 5');
  await give('rolling 4 1 2s 80ms');
  assert.equal(labelOf(stack.nextUndo), 'rolling restart of node 4');
});

test('a saved gesture keeps its name, and one from an older release is named by its text', async () => {
  const { stack, give } = await open(parse('nodes 4'));
  await give('freeze 2');
  await stack.undo();
  const saved = JSON.parse(JSON.stringify(stack.save()));
  stack.load(saved);
  assert.equal(labelOf(stack.nextRedo), 'pause node 2');
  delete saved[1][0].acts;
  stack.load(saved);
  assert.equal(labelOf(stack.nextRedo), 'pause 2');
});
