// Does each lesson's task with only the controls that it shows, and checks its answer against the run.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { numberOf } from '../../../www/engine/facts.js';
import { carts } from '../../../www/lessons/carts.js';
import { COURSE } from '../../../www/lessons/course.js';
import {
  allSay,
  epochOf,
  informedByRound,
  knows,
  lasted,
  parentOf,
  servedBy,
  valuesOf,
} from '../../../www/lessons/reading.js';
import { verdictAt } from '../../../www/lessons/task/goals.js';
import { count, words } from '../../../www/words/words.js';
import { app, frame } from '../app/app.js';
import { isSelected } from '../lessons/selected.js';
import { actionsIn, beginTask, GLIDE_MS, solutionText, student, taskLine } from '../lessons/student.js';
import { variationsOf } from '../lessons/variations.js';
import { EXHAUSTIVE } from '../sampling.js';

/** How often a task is done. Each trial has its own timing, and its own choices of the buttons that pick a node. */
const TRIALS = EXHAUSTIVE || process.env.LESSON ? 8 : 1;

const { press, pressNow, waitFor } = student;
const secondsOf = (moment) => lasted(moment) / 1e6;
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];
const share = (values, fits) => values.filter(fits).length / values.length;
const roleOf = ({ frame }, node) => app.protocol.groups[frame.group[node - 1]].name;
const logSince = async (start) => (await app.client.ask('log', 0, 1 << 16)).filter(({ at_us: at }) => at >= start);

function assertBetween(value, low, high) {
  assert.ok(value >= low && value <= high, `${value} is not between ${low} and ${high}`);
}

async function repeat(times, act) {
  const results = [];
  for (let i = 0; i < times; i++) results.push(await act());
  return results;
}

async function injectUntil(wait) {
  await press('inject');
  return waitFor(wait);
}

/** Restarts a node, and returns the rounds until it has the update. */
async function roundsToCatchUp() {
  await press('restart');
  const { frame, from, at } = await waitFor('all know');
  return Math.ceil((at - from) / frame.interval);
}

/** Returns the story's latest line, which must tell the student whether the goal is reached. */
async function lastResult() {
  await frame(GLIDE_MS);
  return [...document.querySelectorAll('.story > ol > li')].at(-1).textContent;
}

/** Returns whether the page marks the task as done, which must open its answer or highlight the button for it. */
async function isDone() {
  await frame(GLIDE_MS);
  const hasMark = taskLine().startsWith('✓');
  const isHighlighted = document.querySelector('.lesson .primary')?.textContent === words.lesson.showAnswer;
  assert.equal(Number(Boolean(solutionText())) + Number(isHighlighted), Number(hasMark));
  return hasMark;
}

/**
 * The tasks in free play. `says` matches the claim in the answer. `does` asserts what always holds, and returns
 * samples for `typically`, which gets those of all trials. `misses` is a plausible try that fails to reach the goal.
 */
const TASKS = {
  'four-nodes': {
    says: /^Two rounds, in about one try in five/,
    async does() {
      let fewest = Infinity;
      const rounds = await repeat(30, async () => {
        const taken = informedByRound(await injectUntil('all know')).length - 1;
        fewest = Math.min(fewest, taken);
        assert.equal(await isDone(), fewest === 2);
        assert.match(await lastResult(), new RegExp(`\\b${taken} rounds`));
        return taken;
      });
      assert.equal(Math.min(...rounds), 2);
      assert.ok(Math.max(...rounds) > 2, 'some tries miss the goal');
      return rounds;
    },
    typically(rounds) {
      const fastest = share(rounds, (taken) => taken === 2);
      assertBetween(fastest, 0.1, 0.35);
    },
  },
  'kill-node-3': {
    says: /kill node 1 before it tells anyone\. Once two nodes have the update, no single crash/,
    async does() {
      await press('inject');
      await pressNow('strike', 1);
      assert.equal((await waitFor('30 rounds')).frame.knows, 0);
      assert.match(await lastResult(), /no live node has it/);
    },
    async misses() {
      await injectUntil('2 know');
      await pressNow('strike', 1);
      assert.equal((await waitFor('all know')).frame.knows, 2);
    },
  },
  'restart-node-3': {
    says: /^Kill three nodes, inject, and restart one\. Two pulls in three/,
    async does() {
      await repeat(3, () => press('kill'));
      return repeat(20, async () => {
        await press('inject');
        const taken = await roundsToCatchUp();
        assert.match(await lastResult(), new RegExp(`\\b${taken} round`));
        await press('kill');
        return taken;
      });
    },
    typically: (rounds) => assert.ok(share(rounds, (taken) => taken > 1) > 0.5),
    async misses() {
      await press('kill');
      await injectUntil('all know');
      assert.equal(await roundsToCatchUp(), 1);
    },
  },
  lost: {
    says: /^Turn on Anti-entropy.* about one run in ten/,
    async does() {
      await press('antiEntropy');
      await repeat(3, async () => {
        assert.equal((await injectUntil('all know')).frame.knows, 16);
        assert.match(await lastResult(), /all 16/);
      });
    },
    async misses() {
      const reaches = await repeat(3, async () => (await injectUntil('quiet')).frame.knows);
      // Idle nodes draw no random numbers, so every student gets these rumors. The first must fit the lesson's answer.
      assertBetween(reaches[0], 9, 15);
    },
  },
  diagram: {
    says: /^Yes, all of them/,
    async does() {
      await repeat(3, () => press('kill'));
      const { frame } = await injectUntil('all know');
      assert.deepEqual([frame.knows, frame.up], [11, 11]);
    },
  },
  'one-master': {
    says: /^Yes, within about 2 s/,
    async does() {
      await press('restart');
      const end = await waitFor('all know');
      assert.ok(allSay(end, 'sushi'));
      assert.deepEqual([parentOf(end, 1), parentOf(end, 2)], [3, 1]);
      assertBetween(secondsOf(end), 0, 2.5);
    },
  },
  swim: {
    says: /^Typically 5 to 7 s\. .* 4 s timer/,
    async does() {
      const { at } = await press('strike', 5);
      const end = await waitFor('node 5 counts as dead');
      const log = (await logSince(at)).filter(({ peer }) => peer === 5);
      const [suspicion, verdict] = ['suspect', 'dead'].map((one) => log.find(({ belief }) => belief === one));
      assert.equal(verdict.at_us - suspicion.at_us, 4e6);
      return [secondsOf(end)];
    },
    typically: (seconds) => assertBetween(median(seconds), 5, 7),
  },
  refutation: {
    says: /from 2 to 3/,
    async does() {
      const paused = await press('pauseNode', [3]);
      await waitFor('node 3 is suspected');
      await press('resumeNode', [3]);
      const incarnations = [paused, await waitFor('15 s')].map(({ tables }) => numberOf(tables[2], 'incarnation'));
      assert.deepEqual(incarnations, [2, 3]);
    },
    async misses() {
      await press('pauseNode', [3]);
      await pressNow('resumeNode', [3]);
      assert.equal(numberOf((await waitFor('15 s')).tables[2], 'incarnation'), 2);
    },
  },
  'join-and-leave': {
    says: /^Typically less than a second/,
    async does() {
      await press('restart');
      return [secondsOf(await waitFor('node 5 counts as alive'))];
    },
    typically: (seconds) => assertBetween(median(seconds), 0, 1),
  },
  repair: {
    says: /version 9, .* version 7/,
    async does() {
      await press('partition');
      await repeat(2, () => press('inject'));
      const { cards, at } = await press('partition');
      assert.deepEqual([cards[0].title, cards[1].title], ['At version 9', 'At version 7']);
      await waitFor('all know');
      assert.equal((await logSince(at)).filter(({ kind }) => kind === 'repaired').length, 2);
    },
  },
  merkle: {
    says: /^Two, /,
    async does() {
      const leaves = async () => {
        const { vertices } = await app.client.ask('graph', { name: 'merkle', nodes: [1] });
        return vertices.filter(({ id }) => id.startsWith('1/3/')).map(({ label }) => label);
      };
      const before = await leaves();
      await press('partition');
      await repeat(2, () => press('inject'));
      const changed = (await leaves()).filter((hash, i) => hash !== before[i]);
      assert.deepEqual([before.length, changed.length], [8, 2]);
    },
  },
  merge: {
    says: /^Inject twice: node 1 then counts 3, and node 2 counts 2\. Node 1 reads only 4/,
    async does() {
      await press('inject');
      assert.equal(valuesOf(await press('inject'))[0], '4');
      await press('partition');
      const end = await waitFor('10 s');
      assert.deepEqual(valuesOf(end), ['5', '5']);
      const counts = end.cards[0].rows.filter(({ id }) => id === 'update').map(({ items }) => items[0].number);
      assert.deepEqual(counts, [3, 2]);
    },
    async misses() {
      assert.equal(valuesOf((await repeat(3, () => press('inject'))).at(-1))[0], '5');
      await press('partition');
      assert.deepEqual(valuesOf(await waitFor('10 s')), ['6', '6']);
    },
  },
  'one-way': {
    says: /^No\. Node 4 and the others have declared each other dead/,
    async does() {
      assert.deepEqual([...(await press('partition')).frame.dead], [1, 1, 1, 4, 1]);
      assert.equal((await waitFor('120 s')).frame.alive[3], 0);
      await press('join');
      assert.ok((await waitFor('node 4 counts as alive')).came);
    },
  },
  partners: {
    says: /a neighbor of each dead node, such as nodes 5 and 11/,
    async does(trial) {
      await press('strike', [5, 3][trial % 2]);
      await press('strike', [11, 9][(trial >> 1) % 2]);
      const end = await injectUntil('40 rounds');
      assert.deepEqual([knows(end, 2), knows(end, 7)], [true, false]);
    },
    async misses() {
      await press('strike', 7);
      await press('strike', 12);
      assert.equal((await injectUntil('all know')).frame.knows, 8);
    },
  },
  'split-and-heal': {
    says: /^Turn Anti-entropy off\. Then partition, inject, and heal only after/,
    async does() {
      await press('antiEntropy');
      await press('partition');
      await injectUntil('quiet');
      await press('partition');
      assertBetween((await waitFor('60 s')).frame.knows, 1, 4);
      assert.match(await lastResult(), /stuck at [1-4] of 8/);
    },
    async misses() {
      await press('partition');
      await injectUntil('60 s');
      await press('partition');
      assert.equal((await waitFor('all know')).frame.knows, 8);
    },
  },
  poisoned: {
    says: /^No\. .* only wiping all three/,
    async does() {
      const isCorrupt = ({ known }) => known.some(({ version }) => version > 2 ** 30);
      await repeat(3, () => press('kill'));
      await repeat(3, () => press('restart'));
      assert.ok((await waitFor('10 s')).tables.every(isCorrupt));
      await repeat(3, () => press('kill'));
      await press('wipe', [1, 2, 3]);
      assert.ok(!(await waitFor('10 s')).tables.some(isCorrupt));
    },
  },
  'replica-takes-over': {
    says: /^No, it becomes a replica of node 4/,
    async does() {
      const restarted = await press('restart');
      assert.ok(epochOf(restarted, 4) > epochOf(restarted, 1));
      const end = await waitFor('20 s');
      assert.deepEqual([roleOf(end, 1), ...servedBy(end, 0)], ['replica', 4]);
    },
  },
  dynamo: {
    says: /^Node 5\./,
    async does() {
      await press('strike', 3);
      await press('put');
      const [hint, ...others] = carts(await waitFor('3 s'), 3);
      assert.deepEqual([hint.node, others], [5, []]);
    },
  },
  'vector-clocks': {
    says: /coordinates the write goes up by one.* replaces it/,
    async does() {
      await press('put');
      const end = await waitFor('3 s');
      const { vertices } = await app.client.ask('graph', { name: 'versions' });
      const [merged, written] = vertices.slice(-2);
      const [before, after] = [merged, written].map(({ card }) =>
        Object.fromEntries(card.rows[0].clock.map(({ node, counter }) => [node, counter])),
      );
      assert.deepEqual(after, { ...before, [written.node]: (before[written.node] ?? 0) + 1 });
      assert.ok(carts(end).some(({ node }) => node === written.node));
      assert.ok(carts(end).every(({ siblings }) => siblings.length === 1));
    },
  },
  riak: {
    says: /^Yes, typically within about a second.*IHAVE.*GRAFT/,
    async does() {
      const { at } = await press('restart');
      const end = await waitFor('all know');
      const log = (await logSince(at)).map(({ text }) => text).join('\n');
      assert.match(log, /i-have from node (\d) to node 3.*graft from node 3 to node \1.*to node 3 delivered a new/s);
      return [secondsOf(end)];
    },
    typically: (seconds) => assertBetween(median(seconds), 0, 1.2),
  },
  'same-failure': {
    says: /^Typically after 20 to 30 s/,
    async does() {
      await press('pauseNode', [1]);
      return [secondsOf(await waitFor('node 1 counts as dead'))];
    },
    typically: (seconds) => assertBetween(median(seconds), 20, 30),
  },
  'two-masters-die': {
    says: /^No\./,
    async does() {
      await press('kill');
      await repeat(2, () => pressNow('kill'));
      const killed = await waitFor('1 ms');
      assert.deepEqual((await waitFor('60 s')).frame.group, killed.frame.group);
    },
    async misses() {
      await repeat(3, async () => {
        await press('kill');
        await waitFor('20 s');
      });
    },
  },
  'a-third-dies': {
    says: /^They become replicas/,
    async does() {
      const restarted = await press('restart');
      const masters = [1, 4, 7, 10, 13];
      assert.ok(masters.every((node) => roleOf(restarted, node) === 'master'));
      const end = await waitFor('20 s');
      assert.ok(masters.every((node) => roleOf(end, node) === 'replica'));
    },
  },
};

const tenths = (value) => Math.round(10 * value) / 10;

/**
 * The tasks at a slider, which always has the same seeds. Each gets the medians by value and the values that reach its
 * goal, and returns the claim.
 */
const SLIDER_TASKS = {
  whispers: (_, [whispers]) => `Typically ${whispers}, but`,
  'push-pull': (_, [size]) => `${size} bytes on this slider`,
  thousand: (at, [nodes]) =>
    `Typically ${nodes} nodes: ${at.get(nodes).rounds} rounds instead of ${at.get('10').rounds}`,
  'what-buys-speed'(at, [fanout]) {
    const [low, high] = [at.get('3'), at.get(fanout)];
    assert.equal(high.load / low.load, 4);
    return `${fanout} on this slider: ${high.rounds} rounds instead of ${low.rounds}, for four times the messages`;
  },
  disease(at, [k]) {
    const [enough, more] = [at.get(k), at.get('3')];
    const about = (value, unit) => count(unit * Math.round(value / unit));
    return (
      `At ${k}, about ${about(enough.sent, 1000)} messages miss about ${about(enough.missed, 5)} nodes. Going on to 3 ` +
      `costs ${about(more.sent - enough.sent, 1000)} more messages and still misses about ${about(more.missed, 5)}.`
    );
  },
  'who-is-alive': (at, [timeout]) =>
    `timeout of ${Number.parseInt(timeout, 10)} s, and the crash is then detected after ${tenths(at.get(timeout).delay / 1e6)} s`,
  'ask-any-node': (_, [interval]) => `at ${Number.parseInt(interval, 10)} ms between rounds`,
  'last-writer-wins': (_, [lead]) => `${Number.parseInt(lead, 10)} s on this slider`,
  storm: (_, [rate]) => `${rate} per second in this run`,
  tombstones: (_, [time]) => `${Number.parseInt(time, 10)} s on this slider`,
  consul: (_, [timeout]) => `${timeout} s on this slider`,
  cassandra(at, [threshold]) {
    const [slow, usual] = [threshold, '8'].map((value) => Math.round(at.get(value).detection));
    return `threshold of ${threshold}, and detection then takes ${slow} s instead of ${usual} s`;
  },
  'lost-its-crown'(at, [timeout]) {
    assert.equal(Math.round(at.get(timeout).detection / at.get('2s').detection), 2);
    return `${Number.parseInt(timeout, 10)} s on this slider`;
  },
};

/** Returns a repeatable `Math.random`: the Lehmer generator of Park and Miller. */
function seededRandom() {
  let state = 20_261;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

// The editor states and grades its own task.
for (const lesson of COURSE.filter(({ id, nextIn }) => nextIn !== 'program' && isSelected(id))) {
  const answer = lesson.words.nextAnswer;
  test(`the answer to the task of ${lesson.id} is true`, async (t) => {
    if (lesson.nextIn === 'slider') {
      const { variations } = await variationsOf(lesson);
      const at = new Map(variations.map(({ index, typical }) => [lesson.slider.values[index], typical]));
      const { slider } = lesson;
      const typicalAt = async (index) => variations[index].typical;
      const verdicts = await Promise.all(variations.map(({ index }) => verdictAt(slider, index, typicalAt)));
      const hits = slider.values.filter((_, index) => verdicts[index] === 'correct');
      assert.ok(!hits.includes(slider.initial), 'the goal is missed at the start, or it is no task');
      assert.equal(hits.length, 1, 'the answer names one value, so only that one may be correct');
      const claim = SLIDER_TASKS[lesson.id](at, hits);
      assert.ok(answer.includes(claim), `“${answer}” does not say “${claim}”`);
      return;
    }
    const { says, does, misses, typically } = TASKS[lesson.id];
    assert.match(answer, says);
    t.mock.method(Math, 'random', seededRandom());
    const samples = [];
    for (let trial = 0; trial < TRIALS; trial++) {
      await beginTask(lesson);
      app.session.pause();
      student.pressed.clear();
      const [play, ...buttons] = actionsIn('#deck');
      assert.equal(document.querySelector('#title .changes')?.textContent, undefined);
      const stops = (app.setup.knobs.stop ?? 'never') !== 'never';
      assert.equal(document.querySelector('#title b').textContent === 'Rumor mongering', stops);
      assert.equal(await isDone(), false);
      samples.push(...((await does(trial)) ?? []));
      assert.ok(await isDone(), 'the task has no way to end');
      const unused = buttons.filter((name) => !student.pressed.has(name));
      assert.deepEqual([play, ...unused], ['play']);
    }
    typically?.(samples);
    if (!misses) return;
    await beginTask(lesson);
    app.session.pause();
    await misses();
    assert.equal(await isDone(), false);
  });
}
