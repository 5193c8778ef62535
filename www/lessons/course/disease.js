import { count, decimal, percent, words } from '../../words/words.js';
import { informedByRound, roundsOf, unaware } from '../reading.js';

/** @import { Lesson, Moment, Takes } from '../types.js' */

const NODES = 1000;
/** The stop rule's k: after a useless contact a spreader stops with chance 1/k. */
const K = 1;
/** The share of nodes that the SIR model in the teacher's note expects to be missed. */
const EXPECTED_MISSED = 0.174;

/**
 * Counts, for each round from the first, the nodes that send, that start spreading, and that stop.
 * @param {Moment} moment
 */
export function turnover(moment) {
  const { series, frame } = moment;
  const informed = informedByRound(moment);
  const sentBy = (/** @type {number} */ round) =>
    Math.round(frame.nodes * series.times_heard[series.at.findLastIndex((at) => 1e6 * at <= round * frame.interval)]);
  const sentIn = (/** @type {number} */ round) => sentBy(round) - sentBy(round - 1);
  return Array.from({ length: Math.floor(roundsOf(moment)) }, (_, i) => {
    const round = i + 1;
    const started = round < informed.length ? informed[round] - informed[i] : 0;
    return { round, sent: sentIn(round), started, stopped: sentIn(round) + started - sentIn(round + 1) };
  });
}

/**
 * Returns the first round in which more nodes stop than start.
 * @param {Moment} moment
 */
const turningPoint = (moment) => turnover(moment).findIndex(({ started, stopped }) => stopped > started) + 1;

/**
 * Plots how many nodes start and stop in each round. With k = 1, every duplicate stops its sender.
 * @param {Takes} takes
 * @param {(name: string) => string} label
 * @returns {import('../../views/types.js').Plot}
 */
function turnoverPlot({ main: { quiet } }, label) {
  const rounds = turnover(quiet);
  const x = rounds.map(({ round }) => round);
  const [started, stopped] = [rounds.map((round) => round.started), rounds.map((round) => round.stopped)];
  const turn = turningPoint(quiet);
  return {
    title: '',
    x: { label: words.epidemic.rounds },
    y: { label: label('perRound'), max: 1.1 * Math.max(...started, ...stopped) },
    lines: [
      { label: label('started'), x, y: started, dots: true },
      { label: label('stopped'), x, y: stopped, color: 'var(--ink)', dots: true },
    ],
    marks: [{ x: turn, y: stopped[turn - 1], label: label('turn'), shape: 'ring' }],
  };
}

/** @type {Lesson} */
export default {
  id: 'disease',
  minutes: 5,
  terms: ['epidemic'],
  words: {
    name: 'Epidemic protocols',
    goal: 'Model a rumor as an epidemic, and relate its reach to the rule for stopping.',
    setup:
      'One of 1,000 nodes has an update. Each informed node pushes it to one random peer per round. It stops for ' +
      'good the first time it picks a peer that already has the update.',
    steps: {
      guess: 'Each node spreads the update until it meets a peer that has it.',
      quiet: [
        'The update spreads like an infection.',
        'In the end, {informed} nodes have the update. The other {missing} (gray) never get it.',
      ],
      close: [
        'Now watch a cluster of only 6 nodes.',
        'With 6 nodes: each stops once it sends a duplicate. Node {missed} is never picked.',
      ],
      states: 'As in an epidemic, each of the 1,000 nodes is susceptible, infective or removed.',
      cause: 'Duplicates take over. From round {turn} on, more nodes stop than start.',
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
      'The fewer nodes are susceptible, the more messages are duplicates. Soon nodes stop faster than new ones ' +
      'start, and the rumor dies out.',
    takeaway: 'If nodes stop early, a rumor dies out before it reaches everyone.',
    labels: {
      perRound: 'Nodes per round',
      started: 'told for the first time: they start spreading',
      stopped: 'their push was a duplicate: they stop',
      turn: 'Round {turn}: more stop than start',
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
      result: 'With a 1 in {value} chance of stopping, the rumor misses {missing} of {nodes} nodes.',
    },
    next: 'Raise the fanout. How many nodes are still missed?',
  },
  scenario: `gossip 1; protocol rumor; nodes ${NODES}; seed 10; set mode push; set clock rounds; set stop coin; set k ${K}`,
  steps: [
    { name: 'guess', does: ['inject 1 {pizza}'], asks: ['all', 'nearly', 'most', 'half'], show: ['stage', { kind: 'code', node: 1, dimmed: false }] },
    { name: 'quiet', on: 'main', until: 'quiet', reveals: true },
    { name: 'close', on: 'small', until: 'quiet', duration: 5, show: [{ figure: 'rounds', step: 'close', stops: true }] },
    { name: 'states', show: [{ figure: 'epidemic', flow: true }] },
    { name: 'cause', show: [{ kind: 'plot', plot: 'turnover' }] },
    { name: 'end', show: [{ figure: 'epidemic' }] },
  ],
  casts: { small: { nodes: 6, dice: 4 } },
  plots: { turnover: turnoverPlot },
  slider: { setting: 'k', values: ['1', '2', '3', '4', '5'], initial: String(K) },
  facts: ({ main: { quiet }, small: { close } }) => ({
    missed: count(close.frame.heard_at.findIndex(Number.isNaN) + 1),
    nodes: count(NODES),
    turn: count(turningPoint(quiet)),
    informed: count(quiet.frame.knows),
    missing: count(unaware(quiet)),
    share: percent(unaware(quiet), NODES),
    reached: percent(NODES - unaware(quiet), NODES),
    rounds: decimal(roundsOf(quiet), 0),
  }),
  answer: ({ main: { quiet } }) => {
    const share = unaware(quiet) / NODES;
    return share === 0 ? 'all' : share < 0.1 ? 'nearly' : share < 0.35 ? 'most' : 'half';
  },
  /** Among a thousand nodes the share differs from run to run by 1.7 % on the standard deviation. */
  holds: ({ main: { quiet } }) => quiet.came && Math.abs(unaware(quiet) / NODES - EXPECTED_MISSED) < 0.09,
  picked({ main: { quiet }, small }) {
    const turn = turningPoint(quiet);
    return (
      unaware(small.close) === 1 && Math.abs(informedByRound(quiet)[turn - 1] / NODES - 0.5) < 0.05 &&
      turnover(quiet).slice(turn).every(({ started, stopped }) => stopped > started)
    );
  },
};
