// Nobody waits, and nobody misses it: playback spends its time on steps, causes and rounds.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { primaries } from '../../../www/actions/targets.js';
import { stepWords } from '../../../www/captions/steps.js';
import { openingAt } from '../../../www/session/opening.js';
import { lingering } from '../../../www/stage/flights.js';
import { FreePlay } from '../frames/free-play.js';

const LIMIT_MS = 30_000;
const WORDS_PER_MINUTE = 180;
const MAX_WORDS = 13;
const INJECT = ['inject 1'];
const REQUESTS = ['put 1', 'get 2'];
/** With a kill, a restart, a partition and a heal each, these are 58 pairs of system and action. */
const MAIN_ACTIONS = {
  rumor: INJECT,
  'anti-entropy': INJECT,
  'push-sum': INJECT,
  heartbeats: INJECT,
  swim: INJECT,
  serf: INJECT,
  consul: INJECT,
  redis: ['get 1'],
  cassandra: REQUESTS,
  dynamo: REQUESTS,
  riak: REQUESTS,
};

async function start(protocol, nodes = 6) {
  const setup = protocol === 'rumor' ? openingAt(nodes) : `protocol ${protocol}; nodes ${nodes}; seed 1`;
  const page = await FreePlay.start(setup);
  await page.run.seek(1e6);
  return page;
}

/** Returns for how long some frames were on screen. */
const msOf = (frames, isCounted) => frames.filter(isCounted).length * frames[0].ms;

/** Returns how long it took until the question was settled for good. */
const answerMs = (frames) => frames[frames.findLastIndex(({ isSettled }) => !isSettled) + 1]?.ms ?? Infinity;

function assertStepsHeld(frames, where) {
  const { steps, round } = frames.at(-1).summary?.narrative ?? { steps: [] };
  const later = round ? [] : steps.filter(({ at }) => at > steps[0].at && at >= frames[0].now);
  for (const { id, at } of later) assert.ok(msOf(frames, ({ now }) => now === at) >= 2000, `${where}: ${id}`);
  if (later.length > 0) assert.ok(frames.find(({ now }) => now >= later[0].at).ms >= 2000, `${where}: the action`);
}

/** Returns the captions in the order of their appearance, each with its time on screen. */
function captionsOf(frames) {
  const captions = [];
  for (const { caption: text } of frames) {
    if (text !== captions.at(-1)?.text) captions.push({ text, words: text.split(' ').length, ms: 0 });
    captions.at(-1).ms += frames[0].ms;
  }
  return captions;
}

/** The last caption stays, so it needs no time. */
function assertReadable(frames) {
  for (const { text, words, ms } of captionsOf(frames).slice(0, -1)) {
    assert.ok((60_000 * words) / ms <= WORDS_PER_MINUTE, `${ms} ms: ${text}`);
    assert.doesNotMatch(text, /[A-Z]{3}|\(|On its|cron/);
    const numbersWithNouns =
      /nodes? \d+(,? (and )?\d+)*|\d+ (nodes|repl|helpers)|(number,?|reach|average is|link) [\d.–]+/gi;
    assert.doesNotMatch(text.replace(numbersWithNouns, ''), /\d/, text);
  }
}

function assertOneCaptionPerStep(frames) {
  const steps = frames.at(-1).summary?.narrative?.steps ?? [];
  const captions = captionsOf(frames);
  // Besides, there may be the rule of a spread, and an answer that coincides with a step.
  assert.ok(captions.length <= steps.length + 2, captions.map(({ text }) => text).join(' | '));
  for (const { text, words } of captions.slice(0, -1)) assert.ok(words <= MAX_WORDS, text);
  for (const [i, step] of steps.entries()) {
    const expected = step.id !== 'first-told' && stepWords(step, frames.at(-1).question)?.caption;
    if (!expected) continue;
    const departure = Math.max(step.since, steps[i - 1].at);
    const from = departure === steps[0].at ? departure + (step.at - departure) / 10 : departure;
    for (const { now, caption, isSettled } of frames)
      if (from < now && now < step.at && !isSettled) assert.equal(caption, expected);
  }
}

for (const [protocol, main] of Object.entries(MAIN_ACTIONS)) {
  test(`every action has its outcome within 30 s, holds each step for 2 s, and can be read: ${protocol}`, async (t) => {
    const page = await start(protocol);
    const times = [];
    for (const action of [...main, 'kill 3', 'restart 3', 'partition', main[0], 'heal']) {
      const frames = await page.watch(action === 'partition' ? `isolate ${primaries(page)[0] ?? '1-3'}` : action, 200);
      times.push(`${action}: ${answerMs(frames) / 1000} s`);
      assert.ok(answerMs(frames) <= LIMIT_MS, times.join(', '));
      assert.equal(frames.at(-1).tempo, 1);
      assertStepsHeld(frames, action);
      assertReadable(frames);
      assertOneCaptionPerStep(frames);
    }
    t.diagnostic(times.join(', '));
  });
}

test('the captions of cuts, joins, shapes and large clusters can be read too', async () => {
  const systems = Object.keys(MAIN_ACTIONS);
  const stories = [
    ...systems.map((protocol) => [`protocol ${protocol}; nodes 6`, 'cut 1 | 3']),
    ...systems.filter((name) => name !== 'heartbeats').map((protocol) => [`protocol ${protocol}; nodes 6`, 'add-node']),
    ['nodes 6; topology line; at 0s kill 4', 'inject 1'],
    ['nodes 6; topology ring; at 0s cut 3 | 4', 'inject 1'],
    ['protocol swim; nodes 50', 'kill 3'],
  ];
  for (const [scenario, command] of stories) {
    const page = await FreePlay.start(scenario);
    await page.run.seek(2e6);
    assertReadable(await page.watch(command, 250));
  }
});

test('the last caption before a question gets stuck, or before an answer that does not last, can be read', async () => {
  const stories = [
    ['seed 21; at 1s kill 1', 1_437_295, 'kill 4', 'stuck'],
    ['seed 29; at 1.857148s kill 3', 1_861_054, 'isolate 6', 'stuck'],
    [
      'seed 6; at 1.822s kill 1; at 21.739085s restart 1; at 21.968416s partition 1-3 | 4-6',
      44_315_665,
      'heal',
      'answered',
    ],
  ];
  for (const [script, at, command, state] of stories) {
    const page = await FreePlay.start(`protocol redis; nodes 6; ${script}`);
    await page.run.seek(at);
    assertReadable(await page.watch(command));
    assert.equal(page.question.state, state);
  }
});

test('a step at the instant of the action follows the action’s caption, and both can be read', async () => {
  const page = await FreePlay.start('protocol serf; nodes 6; seed 7; at 1s kill 1; at 15s restart 1; at 22s pause 2');
  await page.run.seek(35_932_584);
  const frames = await page.watch('resume 2');
  const [action, refutation] = captionsOf(frames);
  assert.match(action.text, /^You resumed node 2/);
  assert.match(refutation.text, /refute/);
  assertReadable(frames);
});

test('a request that times out is hurried too, even at two frames per second', async () => {
  for (const protocol of ['riak', 'cassandra', 'dynamo']) {
    const page = await start(protocol);
    await page.run.command('isolate 1');
    const frames = await page.watch('put 1', 500);
    assert.equal(page.question.store.client.verdict, 'failed', protocol);
    assert.ok(answerMs(frames) <= LIMIT_MS, `${protocol}: ${answerMs(frames)}`);
  }
});

test('a stalled machine does not make playback give up', async () => {
  for (const nodes of [6, 30]) {
    const page = await start('serf', nodes);
    await page.run.command('kill 3');
    page.playback.leash = page.run.clock;
    for (let i = 0; i < 120; i += 1) await page.tick(500);
    page.playback.leash = Infinity;
    for (let ms = 0; ms < LIMIT_MS; ms += 250) await page.tick(250);
    assert.equal(page.question.state, 'answered');
  }
});

test('a vote that takes a millisecond is seen in flight, and a timer is seen running', async () => {
  const frames = await (await start('redis')).watch('kill 1', 50);
  const { arrows, steps } = frames.at(-1).summary.narrative;
  const votes = arrows.filter(({ role }) => role === 'counted');
  assert.ok(votes.length > 0);
  for (const { sent, arrives } of votes) assert.ok(msOf(frames, ({ now }) => sent < now && now < arrives) >= 300);
  assert.ok(msOf(frames, ({ now }) => steps[0].at + 2e6 < now && now < steps[1].at) >= 1500);
});

test('at any size, a round with news lasts half a second, and a step two', async () => {
  for (const nodes of [6, 24, 200]) {
    for (const protocol of ['rumor', 'serf']) {
      const frames = await (await start(protocol, nodes)).watch('inject 1', 50);
      const { start: injectedAt, round: length, rounds } = frames.at(-1).summary;
      for (const { round } of rounds.slice(1, -1)) {
        const ms = msOf(frames, ({ now }) => Math.ceil((now - injectedAt) / length) === round);
        assert.ok(ms >= 500, `${protocol}, ${nodes} nodes, round ${round}: ${ms} ms`);
      }
    }
  }
  const frames = await (await start('swim', 50)).watch('kill 3');
  const captions = Map.groupBy(frames, ({ summary }) => summary.narrative.steps.at(-1).id);
  assert.ok(captions.size > 3 && frames.at(-1).isSettled);
  for (const [id, shown] of captions) assert.ok(shown.length >= 20, id);
});

test('a question that stays open says what it waits for, and the usual speed returns', async () => {
  const frames = await (await start('swim')).watch('cut 1 > 2,3', 250);
  assert.ok(frames.find(({ isOverdue }) => isOverdue).ms <= 25_000);
  const { question, tempo } = frames.at(-1);
  assert.deepEqual([question.waiting, tempo], ['false-alarm', 1]);
});

test('a speed that the user chose, and the tempo of What if, are neither hurried nor slowed', async () => {
  for (const tempo of [undefined, 2]) {
    const page = await start('swim');
    page.session.hasDefaultSpeed = tempo !== undefined;
    Object.assign(page.playback, { speed: 2, tempo });
    await page.run.command('kill 3');
    for (let i = 0; i < 60; i += 1) await page.tick(100);
    assert.equal(page.run.clock, 1e6 + 12e6 * (tempo ?? 1));
  }
});

test('beside another run, the steps of both are held', async () => {
  const page = Object.assign(await start('swim'), { beside: await start('cassandra') });
  const frames = await page.watch('kill 3', 200);
  for (const { summary, question } of [page, page.beside]) {
    assert.equal(question.state, 'answered');
    assertStepsHeld([...frames, { summary }], question.command);
  }
});

test('an arrow that has faded never comes back', async () => {
  for (const protocol of ['swim', 'heartbeats', 'redis']) {
    const page = await start(protocol);
    await page.run.command('kill 3');
    const scene = await page.draw();
    const lastSeen = new Map();
    for (let frame = 0; frame < 400; frame += 1) {
      await page.tick(50);
      const { frame: flights, clock } = page.run;
      for (const { index } of lingering({ ...scene, flights, clock })) {
        const name = ['from', 'to', 'kind', 'sent_at', 'arrives_at'].map((column) => flights[column][index]).join();
        assert.equal(lastSeen.get(name) ?? frame - 1, frame - 1, `${protocol}: ${name}`);
        lastSeen.set(name, frame);
      }
    }
    assert.ok(lastSeen.size > 20);
  }
});
