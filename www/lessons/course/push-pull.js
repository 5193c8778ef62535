import { bytes, count, words } from '../../words/words.js';
import { COLORS, curvesSoFar, plotCurves } from '../growth.js';
import { allLivingKnow, informedByRound, knows, roundsOf, unaware } from '../reading.js';

/** @import { Take, Takes } from '../types.js' */

/** Runs of 12 nodes that are the same until three nodes are left. */
const SMALL = ['main', 'asking', 'swapping'];
/** Those three, with this seed. */
const WAITING = [2, 7, 12];
const INFORMED = [1, 3, 4, 5, 6, 8, 9, 10, 11];
const LARGE = ['push', 'pull', 'both'];
const NODES = 500;
const MANY = { nodes: NODES, dice: -5 };
/** High enough for the slider's largest update. */
const AXIS_KILOBYTES = 1000;
/** A log axis has no zero, so “none” gets the place of this value. */
const NONE = 0.3;
/** @type {Partial<import('../types.js').Step>} */
const RACE = {
  does: ['inject 1 {pizza}'],
  until: 'all know',
  show: ['stage', { kind: 'plot', plot: 'waiting' }],
};

/** @param {Take} take */
const countsOf = (take) => informedByRound(Object.values(take)[0]);
/** @param {Take} take */
const toAll = (take) => countsOf(take).length - 1;
/** @param {Take} take */
const toHalf = (take) => countsOf(take).findIndex((informed) => 2 * informed >= NODES);
/** @param {Take} take */
const sentIn = (take) => Object.values(take)[0].frame.sent;
/** @param {import('../types.js').Moment} moment */
const copiesIn = ({ frame }) => frame.useful + frame.redundant;

/**
 * Plots the nodes that still wait on a log axis, which keeps the last few in sight.
 * @param {Takes} takes
 * @param {(name: string) => string} label
 * @param {{ cast: string, now: number }} shown
 * @returns {import('../../views/types.js').Plot}
 */
function waitingPlot(takes, label, shown) {
  const curves = curvesSoFar(takes, shown, LARGE).map((curve) => ({
    ...curve,
    counts: curve.counts.map((informed) => NODES - informed || NONE),
  }));
  const format = (/** @type {number} */ value) => count(Math.round(value));
  return {
    title: '',
    x: { label: label('rounds'), max: 20 },
    y: { label: label('waiting'), log: true, min: NONE, max: 2 * NODES, ticks: [NONE, 1, 10, 100, NODES], format },
    ...plotCurves(curves, ({ cast }) => label(cast)),
  };
}

/**
 * Plots the bytes that push and pull have sent, round by round.
 * @param {Takes} takes
 * @param {(name: string) => string} label
 * @returns {import('../../views/types.js').Plot}
 */
function trafficPlot(takes, label) {
  const lines = Object.entries({ push: COLORS.other, pull: COLORS.informed }).map(([cast, color]) => {
    const { series, frame } = takes[cast][cast];
    const x = [...series.at.keys(), series.at.length];
    return { label: label(cast), x, y: [...series.bytes, frame.bytes].map((total) => total / 1000), color, dots: true };
  });
  const y = { label: label('traffic'), suffix: ' kB', max: AXIS_KILOBYTES };
  return { title: '', x: { label: label('rounds'), max: 20 }, y, lines };
}

/** @type {import('../types.js').Lesson} */
export default {
  id: 'push-pull',
  minutes: 4,
  terms: ['push', 'pull', 'pushPull'],
  nextIn: 'slider',
  words: {
    name: 'Push, pull, and push-pull',
    goal: 'Compare push and pull at the start and at the end of an update’s spread.',
    setup:
      'Nine of 12 nodes have an update. With push, each informed node sends it to one random peer per round. With ' +
      'pull, each node asks one random peer per round.',
    steps: {
      start: [
        'Push: every round, each informed node sends the update to one random peer, and never stops.',
        'Push: each informed node tells one random peer per round. After {startRounds}, 9 of 12 know.',
      ],
      guess: 'Three nodes are left. They can wait for a push, or pull: ask a random peer.',
      pushTail: [
        'Push: nine nodes each pick a random peer.',
        'Push: the nine messages reach only {useful} new node. The last nodes must wait to be picked.',
      ],
      pullTail: [
        'The same moment with pull. We draw only the messages of the last three nodes.',
        'With pull, nearly any peer has the update, so all three get it. Only their messages are drawn.',
      ],
      push: [
        'Now 500 nodes, with push. Watch how long the last few wait.',
        'With 500 nodes, push takes {pushAll} rounds, and spends {pushLast} of them on the last ten nodes.',
      ],
      pull: [
        'The same 500 nodes, with pull. Every node asks in every round, even if nothing is new.',
        'With pull, every node asks in every round, news or not. The last ten take only {pullLast}.',
      ],
      both: [
        'Push-pull does both in every exchange.',
        'Push-pull does both at once: {bothAll} rounds, {bothSent} messages. Push sent {pushSent}, and pull {pullSent}.',
      ],
      swap: [
        'Back to the last three of 12 nodes, now with push-pull.',
        'Push-pull is one exchange: a node sends what it has, and the peer returns anything newer.',
      ],
      cost: 'Pull sends more per round, but ends sooner, with fewer copies: {pullBytes} against push’s {pushBytes}.',
    },
    question: 'Push or pull: which reaches the last few nodes faster?',
    options: {
      push: 'Push',
      pull: 'Pull',
      same: 'No difference',
    },
    why:
      'Near the end, a push rarely hits an uninformed node, but a pull almost always finds an informed one. So pull ' +
      'finishes sooner. Neither stops here, but only push could: pull has to keep asking for news.',
    takeaway: 'Pull reaches the last nodes sooner, but sends even when there is no news.',
    labels: {
      push: 'Push',
      pull: 'Pull',
      both: 'Push-pull',
      rounds: 'Rounds',
      waiting: 'Nodes still waiting (log scale)',
      traffic: 'Traffic until all 500 know',
    },
    teacher:
      'If a share p of nodes is uninformed, a round of pull leaves p² and a round of push leaves at least p/e ' +
      '(Demers et al. 1987, section 1.3). Early on, neither is clearly ahead: push reached half the nodes ' +
      'first in {start} of {runs} runs. Pull sends requests even when there are no updates. Total traffic was ' +
      '{pushBytes} for push, {pullBytes} for pull, and {bothBytes} for push-pull.',
    slider: {
      label: 'Update size in bytes',
      result: 'For a {value}-byte update, push sends {pushBytes} and pull {pullBytes}. Pull’s requests stay the same size.',
    },
    next: 'Drag the slider to the smallest update for which pull sends fewer bytes.',
    nextAnswer:
      '50 bytes on this slider. Pull’s requests do not shrink with the update, so below that they outweigh its ' +
      'savings.',
  },
  scenario: 'gossip 8; protocol rumor; nodes 12; seed 6; set mode push; set clock rounds',
  // A count in the middle would widen the ring, so that the nodes would move from step to step.
  view: { counts: false },
  steps: [
    { name: 'start', on: SMALL, does: ['inject 1 {pizza}'], until: '9 know', duration: 6 },
    { name: 'guess', on: SMALL, asks: ['push', 'pull', 'same'], view: { focus: WAITING } },
    { name: 'pushTail', on: 'main', until: '1 round', duration: 1.5, view: { trail: true } },
    {
      name: 'pullTail',
      on: 'asking',
      does: ['set mode pull'],
      until: '1 round',
      duration: 2,
      reveals: true,
      view: { traffic: { nodes: WAITING }, messages: { request: { to: INFORMED } }, trail: true },
    },
    { name: 'push', on: 'push', ...RACE, duration: 8 },
    { name: 'pull', on: 'pull', ...RACE, duration: 6 },
    { name: 'both', on: 'both', ...RACE, duration: 4, phone: 'panels' },
    {
      name: 'swap',
      on: 'swapping',
      does: ['set mode push-pull'],
      until: '1 round',
      duration: 3,
      view: { traffic: { nodes: WAITING }, trail: true },
    },
    { name: 'cost', on: 'pull', show: [{ kind: 'plot', plot: 'traffic' }] },
  ],
  casts: {
    asking: {},
    swapping: {},
    push: MANY,
    pull: { ...MANY, knobs: { mode: 'pull' } },
    both: { ...MANY, knobs: { mode: 'push-pull' } },
  },
  slider: {
    setting: 'value-bytes',
    values: ['1', '25', '50', '100', '200'],
    initial: '100',
    casts: ['push'],
    measure: (_, { push, pull }) => ({ share: pull.pull.frame.bytes / push.push.frame.bytes }),
    goal: { holds: ({ share }) => share < 1, only: 'lowest' },
    claim: { share: (shares) => shares[0] > 1 && shares.slice(1).every((share, i) => share < shares[i]) },
  },
  plots: { waiting: waitingPlot, traffic: trafficPlot },
  facts(takes) {
    const { start, pushTail } = takes.main;
    const lastTen = (/** @type {Take} */ take) => countsOf(take).filter((informed) => NODES - informed <= 10).length - 1;
    const totals = LARGE.flatMap((cast) => [
      [`${cast}All`, count(toAll(takes[cast]))],
      [`${cast}Sent`, count(sentIn(takes[cast]))],
      [`${cast}Bytes`, bytes(takes[cast][cast].frame.bytes)],
    ]);
    return {
      runs: count(400),
      startRounds: words.rounds(roundsOf(start)),
      useful: count(pushTail.frame.knows - start.frame.knows),
      pushLast: count(lastTen(takes.push)),
      pullLast: words.rounds(lastTen(takes.pull)),
      ...Object.fromEntries(totals),
    };
  },
  answer: ({ push, pull }) => (toAll(push) === toAll(pull) ? 'same' : toAll(push) < toAll(pull) ? 'push' : 'pull'),
  holds: ({ push, pull, both }) =>
    [push.push, pull.pull, both.both].every(allLivingKnow) &&
    copiesIn(pull.pull) < copiesIn(push.push) &&
    [pull, both].every((take) => sentIn(take) / toAll(take) > sentIn(push) / toAll(push)) &&
    [push, pull].every((take) => toAll(both) < toAll(take)) && toAll(pull) - toHalf(pull) < toAll(push) - toHalf(push),
  picked: ({ main, asking, push, pull }) =>
    main.start.frame.knows === 9 && WAITING.every((node) => !knows(main.start, node)) &&
    unaware(main.pushTail) === 2 && unaware(asking.pullTail) === 0 &&
    pull.pull.frame.bytes < push.push.frame.bytes &&
    toHalf(pull) >= toHalf(push) && toAll(push) < 20,
  odds: {
    start: { share: 0.3975, runs: 400, happens: ({ push, pull }) => toHalf(push) < toHalf(pull) },
  },
};
