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
import { app } from '../app/app.js';
import { isSelected } from '../lessons/selected.js';
import { actionsIn, beginTask, student } from '../lessons/student.js';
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

/**
 * The tasks in free play. `says` matches the claim in the answer. `does` asserts what always holds, and returns
 * samples for `typically`, which gets those of all trials.
 */
const TASKS = {
  'four-nodes': {
    says: /usually takes 2 to 4 rounds, most often 3/,
    does: () => repeat(20, async () => informedByRound(await injectUntil('all know')).length - 1),
    typically(rounds) {
      assert.ok(share(rounds, (count) => count >= 2 && count <= 4) > 0.75);
      const shares = [2, 3, 4].map((wanted) => share(rounds, (count) => count === wanted));
      assert.equal(Math.max(...shares), shares[1]);
    },
  },
  'kill-node-3': {
    says: /^Yes/,
    async does() {
      await press('strike', 2);
      assert.equal(parentOf(await injectUntil('all know'), 4), 1);
    },
  },
  'restart-node-3': {
    says: /within one round/,
    async does() {
      await press('kill');
      await injectUntil('all know');
      await press('restart');
      const { came, frame, from, at } = await waitFor('all know');
      assert.deepEqual([came, frame.knows], [true, 4]);
      assert.ok(at - from <= frame.interval);
    },
  },
  lost: {
    says: /Most rumors miss a few .* die out early.* reaches all 16/,
    async does() {
      const reaches = await repeat(8, async () => (await injectUntil('quiet')).frame.knows);
      await press('antiEntropy');
      assert.equal((await waitFor('all know')).frame.knows, 16);
      return reaches;
    },
    typically(reaches) {
      assert.ok(share(reaches, (reach) => reach >= 10 && reach < 16) > 0.5);
      assert.ok(Math.min(...reaches) <= 4);
    },
  },
  whispers: {
    says: /Typically 12 to 14, and rarely all 15/,
    does: () => repeat(20, async () => (await injectUntil('quiet')).frame.knows),
    typically(reaches) {
      assertBetween(reaches[0], 12, 14);
      assert.ok(share(reaches, (reach) => reach >= 12 && reach <= 14) > 0.5);
      assert.ok(share(reaches, (reach) => reach === 15) <= 0.2);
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
    says: /^Node 1 told it .* own timer ran out 4 s later/,
    async does() {
      const beliefs = (await logSince(0)).filter(({ node, peer, belief }) => node === 5 && peer === 3 && belief);
      const [suspicion, verdict] = beliefs;
      assert.deepEqual(
        beliefs.map(({ text }) => text),
        ['Node 5 suspects node 3 (reported by node 1)', 'Node 5 declares node 3 dead (local decision)'],
      );
      assert.equal(verdict.at_us - suspicion.at_us, 4e6);
    },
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
    says: /total is 5: node 1 has counted 3, and node 2 has counted 2/,
    async does() {
      await repeat(2, () => press('inject'));
      await press('partition');
      const end = await waitFor('10 s');
      assert.deepEqual(valuesOf(end), ['5', '5']);
      const counts = end.cards[0].rows.filter(({ id }) => id === 'update').map(({ items }) => items[0].number);
      assert.deepEqual(counts, [3, 2]);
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
  },
  'split-and-heal': {
    says: /^Only the 4 .* the other 4 after Heal/,
    async does() {
      await press('partition');
      assert.equal((await injectUntil('60 s')).frame.knows, 4);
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
      await press('put', [1], 'salad');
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

/** Returns the first value of a slider at which a measure is zero. */
const firstWithout = (at, measure) => [...at].find(([, typical]) => typical[measure] === 0)[0];
const tenths = (value) => Math.round(10 * value) / 10;

/** The tasks at a slider, which always has the same seeds. Each gets the medians by value, and returns the claim. */
const SLIDER_TASKS = {
  'push-pull': (at) => `No. With a 1-byte update, pull sends about ${tenths(at.get('1').share)} times`,
  thousand: (at) => `Typically ${at.get('100').rounds} rounds, against ${at.get('10000').rounds} for 10,000`,
  'what-buys-speed'(at) {
    const [low, high] = [at.get('3'), at.get('12')];
    assert.deepEqual([low.rounds / high.rounds, high.load / low.load], [2, 4]);
    return `twice as fast: ${high.rounds} rounds instead of ${low.rounds}, for four times the messages`;
  },
  disease(at) {
    const [early, late] = [at.get('1'), at.get('3')];
    assert.ok(late.sent > 2 * early.sent);
    return `about ${late.missed} of 1,000, down from about ${10 * Math.round(early.missed / 10)}.`;
  },
  'who-is-alive'(at) {
    const timeout = firstWithout(at, 'mistakes');
    return `timeout of ${Number.parseInt(timeout, 10)} s, and the crash is then detected after ${tenths(at.get(timeout).delay / 1e6)} s`;
  },
  'ask-any-node'(at) {
    assert.ok(at.get('500ms').stale > 0);
    return `at ${Number.parseInt(firstWithout(at, 'stale'), 10)} ms between rounds`;
  },
  'last-writer-wins'(at) {
    const [skew] = [...at].findLast(([, { earlierWins }]) => !earlierWins);
    return `${Number.parseInt(skew, 10)} s on this slider`;
  },
  storm(at) {
    assert.equal(at.get('2').victims, 1);
    return `Yes, one in this run. At twice the rate, a refutation can wait almost ${Math.ceil(at.get('2').wait)} s`;
  },
  tombstones: (at) => `${Number.parseInt(firstWithout(at, 'holders'), 10)} s on this slider`,
  consul(at) {
    assert.equal(at.get('2').falseDeaths, 1);
    return 'is wrongly declared dead';
  },
  cassandra(at) {
    const threshold = firstWithout(at, 'mistakes');
    const [slow, usual] = [threshold, '8'].map((value) => Math.round(at.get(value).detection));
    return `threshold of ${threshold}, and detection then takes ${slow} s instead of ${usual} s`;
  },
  'lost-its-crown'(at) {
    const timeout = firstWithout(at, 'replaced');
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
      const claim = SLIDER_TASKS[lesson.id](at);
      assert.ok(answer.includes(claim), `“${answer}” does not say “${claim}”`);
      return;
    }
    const { says, does, typically } = TASKS[lesson.id];
    assert.match(answer, says);
    t.mock.method(Math, 'random', seededRandom());
    const samples = [];
    for (let trial = 0; trial < TRIALS; trial++) {
      await beginTask(lesson);
      app.session.pause();
      student.pressed.clear();
      const [play, ...buttons] = actionsIn('#deck');
      assert.equal(document.querySelector('#title .changes')?.textContent, undefined);
      samples.push(...((await does(trial)) ?? []));
      const unused = buttons.filter((name) => !student.pressed.has(name));
      assert.deepEqual([play, ...unused], ['play']);
    }
    typically?.(samples);
  });
}
