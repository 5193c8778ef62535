import { numberOf } from '../../engine/facts.js';
import { count, decimal } from '../../words/words.js';
import { lasted } from '../reading.js';

/** @import { Moment } from '../types.js' */

const SECOND_US = 1_000_000;
const [OBSERVER, SUBJECT] = [1, 2];
const THRESHOLD = 8;
const CONGESTED = { until: '225 s', duration: 8 };
const PHI = { kind: 'chart', gauge: 'detector', observer: OBSERVER, subject: SUBJECT, since: 0 };
const STEADY = [{ ...PHI, title: 'steady', until: 40 * SECOND_US }];

/** @param {string} title */
const congested = (title) => [{ ...PHI, title, since: 15 * SECOND_US, until: 240 * SECOND_US, max: 20 }];

/**
 * Returns the observer's mean gap between heartbeats, in seconds.
 * @param {Moment} moment
 */
const meanGap = ({ tables }) => numberOf(tables[OBSERVER - 1], 'heartbeat-interval');

/**
 * Counts the false positives since the first step. A restarted node begins with its peers marked down.
 * @param {import('../types.js').Take} take
 */
const mistakes = ({ calm, adapt, verdict = adapt }) => verdict.frame.false_positives - calm.frame.false_positives;

/** @param {number} value */
const seconds = (value, digits = 1) => `${decimal(value, digits)}\u00a0s`;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'cassandra',
  minutes: 3,
  terms: ['phiAccrual'],
  words: {
    name: 'Cassandra: phi accrual',
    goal: 'Explain how a phi accrual detector turns silence into a verdict, and predict how it handles congestion.',
    setup:
      'Node 1 rates its suspicion of node 2 as φ, and declares it dead when φ passes 8: after a silence of 18 mean ' +
      'gaps between heartbeats. On a congested network, the gaps last several seconds, and some over 20 s. By ' +
      'default, Cassandra leaves gaps over 2 s out of the mean.',
    steps: {
      calm: 'Is a silent node dead, or just late? φ (phi) rates the silence, and each heartbeat resets it.',
      baseline: [
        'Node 2 crashes, and its silence drives φ up.',
        'Node 2 crashes. φ passes 8 after 18 times the mean gap between heartbeats.',
      ],
      adapt: 'On a congested network, the mean gap is {adapted}. φ climbs slowly: no false positive.',
      guess: 'The longest gap lasts over 20 s. But Cassandra leaves gaps over 2 s out of its mean.',
      verdict: 'Cassandra’s mean stays at {mean}, so φ passes 8 although node 2 is healthy.',
      end: 'On such a network, raise the threshold. The price is slower detection.',
    },
    question: 'Does Cassandra declare the healthy node dead?',
    options: {
      never: 'No, it adapts',
      once: 'Yes, in the longest gaps',
      always: 'Yes, in every gap over 2 s',
    },
    why:
      'φ compares a silence with the usual gap, so the timeout follows the network. Cassandra ignores gaps over 2 s, ' +
      'so that one outage does not slow all later detection. That also limits how far it adapts.',
    takeaway: 'Phi accrual adapts its timeout to the gaps; Cassandra limits how far.',
    labels: {
      steady: 'Steady network',
      original: 'Congested network: every gap counts, as in the original algorithm',
      capped: 'Congested network: Cassandra',
    },
    teacher:
      'Cassandra computes φ = silence / (mean gap × ln 10), so φ = 8 takes 18.4 mean gaps. If heartbeats arrived at ' +
      'random, a live node would be silent that long once in 10⁸ gaps. The threshold is phi_convict_threshold, and ' +
      'the longest gap that counts is cassandra.fd_max_interval_ms; a bug in Cassandra 5.0 disables that limit. The ' +
      'congestion is exaggerated: messages take up to a minute, and overtaken heartbeats are ignored. Each node ' +
      'checks φ once a second and decides for itself. Cassandra can afford slow detection because a write needs only ' +
      'some replicas.',
    slider: {
      label: 'Threshold for φ',
      result: 'False positives here: {mistakes}. On the steady network, detecting a crash takes {detection}.',
    },
    next: 'Make the network fast again, then pause node 2 for 30 seconds. Is it declared dead?',
  },
  // The restart clears the observer's history, so that its mean comes from the gaps on screen.
  scenario:
    'gossip 1; protocol cassandra; nodes 2; seed 124; set latency 10ms; at 0s kill 1; at 0s restart 1; ' +
    'at 15s set latency 10ms..20s; at 35s set latency 10ms..60s',
  steps: [
    { name: 'calm', on: ['steady', 'main', 'original'], until: '15 s', duration: 5, show: STEADY },
    {
      name: 'baseline',
      on: 'steady',
      does: [`kill ${SUBJECT}`],
      until: `node ${OBSERVER} declares node ${SUBJECT} dead`,
      duration: 6,
      show: STEADY,
    },
    { name: 'adapt', on: 'original', ...CONGESTED, show: congested('original') },
    { name: 'guess', on: 'original', asks: ['never', 'once', 'always'], show: congested('original') },
    { name: 'verdict', on: 'main', ...CONGESTED, reveals: true, show: congested('capped') },
    { name: 'end', on: 'main', show: congested('capped') },
  ],
  casts: { steady: { commands: [] }, original: { knobs: { 'fd-max-interval': '60s' } } },
  slider: {
    setting: 'phi-convict-threshold',
    values: ['6', '8', '10', '12', '16'],
    initial: String(THRESHOLD),
    casts: ['steady'],
    measure: (take, { steady }) => ({ mistakes: mistakes(take), detection: lasted(steady.baseline) / SECOND_US }),
    claim: { mistakes: 'falls', detection: 'rises' },
    facts: (_, typical) => ({ mistakes: count(typical.mistakes), detection: seconds(typical.detection, 0) }),
  },
  facts: ({ main, original }) => ({ mean: seconds(meanGap(main.verdict)), adapted: seconds(meanGap(original.adapt)) }),
  answer: ({ main }) => (mistakes(main) > 0 ? 'once' : 'never'),
  holds: ({ main, steady, original }) =>
    lasted(steady.baseline) < 21 * SECOND_US &&
    steady.calm.frame.false_positives === 0 &&
    [main.verdict, original.adapt].every(({ frame }) => frame.up === frame.nodes),
  picked: ({ main, original }) =>
    mistakes(original) === 0 && mistakes(main) > 0 && THRESHOLD * Math.LN10 * meanGap(main.verdict) > 20,
  others: { seeds: 20 },
};
