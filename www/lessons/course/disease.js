import { count, percent } from '../../words/words.js';
import { COLORS } from '../growth.js';
import { informedByRound, unaware } from '../reading.js';

/** @import { Lesson, Moment, Takes } from '../types.js' */

const NODES = 1000;
/** The stop rule's k: after a useless contact a spreader stops with chance 1/k. */
const K = 1;
/** The share of nodes that the SIR model in the teacher's note expects to be missed. */
const EXPECTED_MISSED = 0.174;

/** Long enough for the slider's highest value. */
const AXIS_ROUNDS = 35;
/** The stage's fills for the three states. */
const FILLS = { susceptible: COLORS.uninformed, infective: COLORS.informed, removed: COLORS.stopped };

/** @param {Moment} moment */
const stoppedIn = ({ tables }) => tables.filter(({ known }) => known.some(({ hot }) => !hot)).map(({ node }) => node);

/** @param {Moment} moment */
const lastRound = ({ at, frame }) => Math.floor(at / frame.interval);

/**
 * Counts the nodes in each state after each round. An infective node sends one message in the next round.
 * @param {Moment} moment
 */
export function statesByRound(moment) {
  const { series, frame } = moment;
  const informed = informedByRound(moment);
  const sentBy = (/** @type {number} */ round) =>
    Math.round(frame.nodes * series.times_heard[series.at.findLastIndex((at) => 1e6 * at <= round * frame.interval)]);
  return Array.from({ length: lastRound(moment) + 1 }, (_, round) => {
    const known = informed[round] ?? frame.knows;
    const infective = sentBy(round + 1) - sentBy(round);
    return { susceptible: frame.nodes - known, infective, removed: known - infective };
  });
}

/**
 * Plots the three states up to now.
 * @param {Takes} takes
 * @param {(name: string) => string} label
 * @param {{ now: number }} shown
 * @returns {import('../../views/types.js').Plot}
 */
function statesPlot({ main: { quiet } }, label, { now }) {
  const rounds = statesByRound(quiet).slice(0, Math.floor(now / quiet.frame.interval) + 1);
  const x = [...rounds.keys()];
  const states = /** @type {const} */ (['susceptible', 'infective', 'removed']);
  return {
    title: '',
    x: { label: label('rounds'), max: AXIS_ROUNDS },
    y: { label: label('nodes'), max: NODES },
    lines: states.map((state) => ({
      label: label(state),
      x,
      y: rounds.map((row) => row[state]),
      color: FILLS[state],
      dashed: state === 'susceptible',
    })),
    marks: now < quiet.at ? [] : [{ x: x.length - 1, y: unaware(quiet), label: label('missed'), shape: 'ring' }],
  };
}

/** @type {Lesson} */
export default {
  id: 'disease',
  minutes: 5,
  terms: ['epidemic'],
  nextIn: 'slider',
  words: {
    name: 'Epidemic protocols',
    goal: 'Model a rumor as an epidemic, and relate its reach to the rule for stopping.',
    setup:
      'One of 1,000 nodes has an update. Each informed node pushes it to one random peer per round. It stops for ' +
      'good the first time it picks a peer that already has the update.',
    steps: {
      close: [
        'When should a node stop sending? One idea: once it meets a peer that has the update.',
        'Node {stopper} sent a duplicate, so it takes the update for old news and stops.',
      ],
      guess: 'Now 1,000 nodes. Each spreads the update until it meets a peer that has it.',
      half: [
        'The update spreads like an infection.',
        'As in an epidemic, nodes are susceptible (unaware), infective (spreading) or removed (stopped).',
      ],
      quiet: [
        'Now most messages are duplicates, so more nodes stop than start.',
        'Most messages are now duplicates, so every sender stops. {missing} nodes never get the update.',
      ],
      end: 'The infective nodes run out while {missing} nodes ({share}) are still susceptible.',
    },
    question: 'What share of the nodes gets the update?',
    options: {
      all: '100%',
      nearly: 'about 99%',
      most: 'about 80%',
      half: 'about 50%',
    },
    result: '{reached}',
    why:
      'Duplicates are rare at first, so the rumor gets well past half the nodes. Then nodes stop faster than new ' +
      'ones start, and it dies out.',
    takeaway: 'Duplicates tell a node when to stop, but some nodes are missed.',
    labels: {
      rounds: 'Rounds',
      nodes: 'Nodes',
      susceptible: 'susceptible',
      infective: 'infective',
      removed: 'removed',
      missed: '{share} missed',
    },
    teacher:
      'In the SIR model, nodes are susceptible (uninformed), infective (spreading), or removed (stopped). See ' +
      'Kermack and McKendrick 1927 and, for rumors, Demers et al. 1987, section 1.4. Each node ' +
      'has 999 peers, so in each round s·(1 − (1 − 1/999)^i) of the s ' +
      'susceptible nodes become infective, and i·(1 − s/999) of the i infective nodes are removed. With shares ' +
      'and continuous time, ' +
      'ds/dt = −s·i and dr/dt = (1 − s)·i/k, and the share missed solves s = e^(−(k+1)(1−s)): 20% for k = 1 and 6% ' +
      'for k = 2. Rounds miss slightly fewer, because two senders that reach an uninformed node in the same round ' +
      'both continue. This run lasted {rounds} rounds.',
    slider: {
      label: 'Duplicates before a node stops, on average:',
      result: 'With a 1 in {value} chance of stopping, {sent} messages miss {missing} of {nodes} nodes.',
    },
    next: 'Drag the slider to miss fewer than 100 nodes with the fewest messages.',
    nextAnswer:
      'At 2, about 6,000 messages miss about 45 nodes. Going on to 3 costs 2,000 more messages and still misses ' +
      'about 15.',
  },
  scenario: `gossip 8; protocol rumor; nodes ${NODES}; seed 10; set mode push; set clock rounds; set stop coin; set k ${K}`,
  view: { color: 'spreading' },
  show: ['stage', { kind: 'plot', plot: 'states' }],
  steps: [
    {
      name: 'close',
      on: 'small',
      does: ['inject 1 {pizza}'],
      until: '3 rounds',
      duration: 5,
      show: ['stage'],
      view: { counts: false, traffic: { senders: [5] }, trail: true },
    },
    {
      name: 'guess',
      on: 'main',
      does: ['inject 1 {pizza}'],
      asks: ['all', 'nearly', 'most', 'half'],
      show: ['stage'],
      view: { focus: [1] },
    },
    { name: 'half', on: 'main', until: 'half know', duration: 6 },
    { name: 'quiet', on: 'main', until: 'quiet', duration: 5, reveals: true },
    { name: 'end', on: 'main', phone: 'panels' },
  ],
  casts: { small: { nodes: 6, dice: 5 } },
  plots: { states: statesPlot },
  slider: {
    setting: 'k',
    values: ['1', '2', '3'],
    initial: String(K),
    runs: 5,
    measure: ({ quiet }) => ({ missed: unaware(quiet), sent: quiet.frame.sent }),
    goal: { holds: ({ missed }) => missed < 100, only: 'lowest' },
    claim: { missed: 'falls', sent: 'rises' },
  },
  facts: ({ main: { quiet }, small: { close } }) => ({
    stopper: stoppedIn(close).join(),
    nodes: count(NODES),
    sent: count(quiet.frame.sent),
    missing: count(unaware(quiet)),
    share: percent(unaware(quiet), NODES),
    reached: percent(NODES - unaware(quiet), NODES),
    rounds: count(lastRound(quiet)),
  }),
  answer: ({ main: { quiet } }) => {
    const share = unaware(quiet) / NODES;
    return share === 0 ? 'all' : share < 0.1 ? 'nearly' : share < 0.35 ? 'most' : 'half';
  },
  /** Among a thousand nodes the share differs from run to run by 1.7 % on the standard deviation. */
  holds: ({ main: { quiet } }) => quiet.came && Math.abs(unaware(quiet) / NODES - EXPECTED_MISSED) < 0.09,
  picked: ({ main: { half, quiet }, small: { close } }) =>
    stoppedIn(close).join() === '5' && close.frame.knows === 5 && close.frame.redundant === 1 &&
    statesByRound(quiet)[lastRound(half) + 1].infective < half.frame.spreading,
};
