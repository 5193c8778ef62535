import { count, decimal, percent } from '../../words/words.js';
import { roundsOf, unaware } from '../reading.js';

const NODES = 1000;
/** The stop rule's k: after a useless contact a spreader stops with chance 1/k. */
const K = 1;
/** The root below 1 of s = e^(-(k+1)(1-s)), by repeated insertion. */
const left = Array.from({ length: 200 }).reduce((/** @type {number} */ s) => Math.exp(-(K + 1) * (1 - s)), 0);

/** @type {import('../types.js').Lesson} */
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
        'The spread has stopped, and {missing} of {nodes} nodes were missed.',
      ],
      close: [
        'Now watch a cluster of only 6 nodes.',
        'With 6 nodes: a node stops once it sends a duplicate, and node {missed} is never picked.',
      ],
      states: 'Back to 1,000 nodes: as in an epidemic, each is susceptible, infective or removed.',
      model: 'Two equations (dashed) predict these curves, and that {theory} are missed.',
      end: 'The infective nodes run out while {share} of all nodes are still susceptible.',
    },
    question: 'How many nodes never get the update?',
    options: {
      none: 'None',
      fifth: 'A sizable minority',
      most: 'Most of them',
    },
    result: '{share}',
    why:
      'The fewer nodes are susceptible, the more messages are duplicates. Soon nodes stop faster than new ones ' +
      'start, and the rumor dies out.',
    takeaway: 'The stop rule determines how far a rumor spreads.',
    teacher:
      'In the SIR model, nodes are susceptible (uninformed), infective (spreading), or removed (stopped). See ' +
      'Kermack and McKendrick 1927 and, for rumors, Demers et al. 1987, section 1.4. The share missed solves ' +
      's = e^(−(k+1)(1−s)): 20% for k = 1, 6% for k = 2, and 2% for k = 3. The equations are deterministic, ' +
      'while a run takes off early or late, so the curves are aligned at 30% of their final height. This run ' +
      'lasted {rounds} rounds.',
    slider: {
      label: 'Average duplicates before a node stops',
      result: 'If nodes stop at duplicate number {value} on average, the rumor misses {missing} of {nodes} nodes.',
    },
    next: 'Raise the fanout. How many nodes are still missed?',
  },
  scenario: `gossip 1; protocol rumor; nodes ${NODES}; seed 1; set mode push; set clock poisson; set latency 1ms; set stop coin; set k ${K}`,
  steps: [
    { name: 'guess', does: ['inject 1 {pizza}'], asks: ['none', 'fifth', 'most'], show: ['stage', { kind: 'code', node: 1, dimmed: false }] },
    { name: 'quiet', on: 'main', until: 'quiet', reveals: true },
    { name: 'close', on: 'small', until: 'quiet', duration: 5, show: [{ figure: 'rounds', step: 'close', stops: true }] },
    { name: 'states', show: [{ figure: 'epidemic' }] },
    { name: 'model', show: [{ figure: 'epidemic', model: true }] },
    { name: 'end', show: [{ figure: 'epidemic' }] },
  ],
  casts: { small: { nodes: 6, dice: 4, knobs: { clock: 'rounds' } } },
  slider: { setting: 'k', values: ['1', '2', '3', '4', '5'], initial: String(K) },
  facts: ({ main: { quiet }, small: { close } }) => ({
    missed: count(close.frame.heard_at.findIndex(Number.isNaN) + 1),
    nodes: count(NODES),
    missing: count(unaware(quiet)),
    share: percent(unaware(quiet), NODES),
    theory: percent(left),
    rounds: decimal(roundsOf(quiet), 0),
  }),
  answer: ({ main: { quiet } }) => {
    const share = unaware(quiet) / NODES;
    return share === 0 ? 'none' : share < 0.5 ? 'fifth' : 'most';
  },
  /** Among a thousand nodes the share differs from run to run by 1.7 % on the standard deviation. */
  holds: ({ main: { quiet } }) => quiet.came && Math.abs(unaware(quiet) / NODES - left) < 0.09,
  picked: ({ small }) => unaware(small.close) === 1,
};
