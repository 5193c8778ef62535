// What begins and ends a glide or a transit: a run's passage to a snapshot that the engine has already reached.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FATE } from '../../../www/engine/frame.js';
import { Playback } from '../../../www/session/playback.js';
import { Run } from '../../../www/session/run.js';

const ROUND_US = 1_000_000;
const TICK_MS = 50;
/** A glide takes 350 ms, and a transit with one hop 550 ms. */
const GLIDE_TICKS = 7;
const TRANSIT_TICKS = 11;

/**
 * Returns a snapshot of two nodes. In each round, node 1 sends one message, which changes the question's answer.
 * @param {number} now
 * @param {number} latencyUs
 */
function snapshotAt(now, latencyUs) {
  const round = Math.floor(now / ROUND_US);
  const sentAt = round * ROUND_US;
  const frame = {
    now,
    nodes: 2,
    from: [1],
    to: [2],
    kind: [0],
    sent_at: [sentAt],
    arrives_at: [sentAt + latencyUs],
    fate: [FATE.ARRIVES],
    questions: { questions: [{ id: 1, kind: 'update', revision: round }] },
  };
  return { frame, tables: [], protocol: { messages: [{ shape: 'push' }] } };
}

/** Returns a paused run at 0 s, on a fake engine whose next event is always the next round. */
async function openRun({ latencyUs = 0 } = {}) {
  let now = 0;
  const ask = async (name, argument) => {
    if (name === 'look') return argument.map((node) => ({ node }));
    if (name === 'create') now = 0;
    if (name === 'step') now += ROUND_US;
    if (name === 'seek' || name === 'advance') now = argument;
    return snapshotAt(now, latencyUs);
  };
  const playback = new Playback();
  const run = new Run({ ask }, playback);
  await run.create({});
  /** Runs some animation frames, and lets the engine answer after each. */
  const tick = async (count = 1) => {
    for (let i = 0; i < count; i += 1) {
      run.tick(TICK_MS);
      await new Promise(setImmediate);
    }
  };
  /** Plays one animation frame, in which a pacer moves the clock to the first round. */
  const playPaced = () => {
    playback.playing = true;
    playback.pacer = () => ({ clock: ROUND_US, tempo: 1 });
    return tick();
  };
  return { run, playback, tick, playPaced };
}

/** Returns the passage that the stage would draw. During either, the nodes on screen are behind the messages. */
function passageOf({ shown, frame, transit }) {
  const isInTransit = transit !== null && !transit.isOver;
  if (isInTransit) return shown === frame ? 'transit after its effects' : 'transit';
  return shown === frame ? 'none' : 'glide';
}

test('a step glides to the next event, and shows its nodes when the time is up', async () => {
  const { run, tick } = await openRun();
  await run.step();
  assert.deepEqual([passageOf(run), run.clock, run.goal], ['glide', 0, ROUND_US]);
  await tick(GLIDE_TICKS - 1);
  assert.deepEqual([passageOf(run), run.shown.now, run.goal], ['glide', 0, ROUND_US]);
  assert.ok(run.clock > 0 && run.clock < ROUND_US);
  await tick();
  assert.deepEqual([passageOf(run), run.shown.now, run.clock], ['none', ROUND_US, ROUND_US]);
});

test('a step to a time begins a transit, and shows its nodes when the time is up', async () => {
  const { run, tick } = await openRun();
  await run.step(ROUND_US);
  assert.deepEqual([passageOf(run), run.clock], ['transit', ROUND_US]);
  await tick(TRANSIT_TICKS - 1);
  assert.deepEqual([passageOf(run), run.shown.now], ['transit', 0]);
  await tick();
  assert.deepEqual([passageOf(run), run.shown.now], ['none', ROUND_US]);
});

test('a step to a time glides if messages take time', async () => {
  const { run } = await openRun({ latencyUs: 1000 });
  await run.step(ROUND_US);
  assert.equal(passageOf(run), 'glide');
});

test('a paced advance begins a transit, and the clock waits for it', async () => {
  const { run, playback, tick, playPaced } = await openRun();
  await playPaced();
  playback.pacer = () => undefined;
  await tick(TRANSIT_TICKS - 1);
  assert.deepEqual([passageOf(run), run.shown.now, run.clock], ['transit', 0, ROUND_US]);
  await tick(2);
  assert.equal(passageOf(run), 'none');
  assert.ok(run.clock > ROUND_US);
});

test('a paced advance shows its nodes at once if messages take time', async () => {
  const { run, playPaced } = await openRun({ latencyUs: 1000 });
  await playPaced();
  assert.deepEqual([passageOf(run), run.shown.now], ['none', ROUND_US]);
});

test('an advance at a speed that the user chose begins no transit', async () => {
  const { run, playback, tick } = await openRun();
  Object.assign(playback, { playing: true, speed: 20 });
  await tick();
  assert.deepEqual([passageOf(run), run.shown.now], ['none', ROUND_US]);
});

test('Pause ends a transit', async () => {
  const { run, playback, tick, playPaced } = await openRun();
  await playPaced();
  assert.equal(passageOf(run), 'transit');
  playback.playing = false;
  await tick();
  assert.deepEqual([passageOf(run), run.shown.now], ['none', ROUND_US]);
});

test('a step during a transit ends it, and glides on from its snapshot', async () => {
  const { run } = await openRun();
  await run.step(ROUND_US);
  await run.step();
  assert.deepEqual([passageOf(run), run.shown.now, run.goal], ['glide', ROUND_US, 2 * ROUND_US]);
});

test('a step to a time during a glide begins no transit, and glides on from the clock', async () => {
  const { run, tick } = await openRun();
  await run.step();
  await tick();
  const { clock } = run;
  await run.step(2 * ROUND_US);
  assert.deepEqual([passageOf(run), run.clock, run.goal], ['glide', clock, 2 * ROUND_US]);
});

test('tables that arrive during a transit outlast it', async () => {
  const { run, tick } = await openRun();
  await run.step(ROUND_US);
  await run.subscriptions.look([2]);
  await tick(TRANSIT_TICKS);
  assert.deepEqual([passageOf(run), run.tables], ['none', [{ node: 2 }]]);
});

const BEGINNINGS = { glide: (run) => run.step(), transit: (run) => run.step(ROUND_US) };
/** Each event shows a snapshot of the given time. */
const INTERRUPTIONS = [
  ['a command', (run) => run.command('kill 2'), ROUND_US],
  ['a seek', (run) => run.seek(500), 500],
  ['a new run', (run) => run.create({}), 0],
  ['a revived engine', (run) => run.stand(snapshotAt(0, 0)), 0],
];

for (const [passage, begin] of Object.entries(BEGINNINGS)) {
  test(`Play ends a ${passage}`, async () => {
    const { run, playback } = await openRun();
    await begin(run);
    assert.equal(passageOf(run), passage);
    playback.playing = true;
    // The engine gets no turn, because its answer would end the passage too.
    run.tick(TICK_MS);
    assert.deepEqual([passageOf(run), run.shown.now], ['none', ROUND_US]);
  });

  for (const [event, interrupt, now] of INTERRUPTIONS) {
    test(`${event} ends a ${passage}, whose snapshot is then never shown`, async () => {
      const { run, tick } = await openRun();
      await begin(run);
      assert.equal(passageOf(run), passage);
      await interrupt(run);
      const { shown } = run;
      assert.deepEqual([passageOf(run), shown.now], ['none', now]);
      await tick(TRANSIT_TICKS);
      assert.equal(run.shown, shown);
      assert.equal(run.clock, now);
    });
  }
}
