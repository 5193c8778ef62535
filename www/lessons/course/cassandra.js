import { numberOf } from '../../engine/facts.js';
import { count, decimal } from '../../words/words.js';
import { lasted } from '../reading.js';

/** @import { Moment } from '../types.js' */

const SECOND_US = 1_000_000;
const [OBSERVER, SUBJECT] = [1, 2];
const THRESHOLD = 8;
/** Node 2 runs steadily at first, and then only briefly between its pauses. All in seconds. */
const [CALM, BETWEEN_PAUSES] = [15, 3];
const PAUSES = [6, 10, 15, 8, 21, 11, 25, 30];
const LONGEST_PAUSE = Math.max(...PAUSES);

/**
 * Returns a pause's start time, in seconds.
 * @param {number} index
 */
const startOf = (index) => PAUSES.slice(0, index).reduce((time, pause) => time + pause + BETWEEN_PAUSES, CALM);

const END = startOf(PAUSES.length) + BETWEEN_PAUSES;
const OVERLOADED = { until: `${END - CALM} s`, duration: 8 };
const PHI = { kind: 'chart', gauge: 'detector', observer: OBSERVER, subject: SUBJECT, since: 0 };
const STEADY = [{ ...PHI, title: 'steady', until: 40 * SECOND_US }];

/** @param {string} title */
const overloaded = (title) => [{ ...PHI, title, until: END * SECOND_US, max: 16 }];

/**
 * Returns the observer's mean gap between heartbeats, in seconds.
 * @param {Moment} moment
 */
const meanGap = ({ tables }) => numberOf(tables[OBSERVER - 1], 'heartbeat-interval');

/** @param {import('../types.js').Take} take */
const mistakes = ({ adapt, verdict = adapt }) => verdict.frame.false_positives;

/** @param {number} value */
const seconds = (value, digits = 1) => `${decimal(value, digits)}\u00a0s`;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'cassandra',
  minutes: 3,
  terms: ['phiAccrual'],
  nextIn: 'slider',
  words: {
    name: 'Cassandra: phi accrual',
    goal: 'Explain how a phi accrual detector turns silence into a verdict, and predict how it handles pauses.',
    setup:
      'Node 1 rates its suspicion of node 2 as φ, and declares it dead when φ passes 8: after a silence of 18 mean ' +
      'gaps between heartbeats. Node 2 is overloaded and keeps pausing, for up to 30 s. By default, Cassandra leaves ' +
      'gaps over 2 s out of the mean.',
    steps: {
      calm: 'Is a silent node dead, or just late? φ (phi) rates the silence, and each heartbeat resets it.',
      baseline: [
        'Node 2 crashes, and its silence drives φ up.',
        'φ ≈ 0.43 × silence ÷ mean gap between heartbeats. So 18 gaps after a crash, it passes 8: dead.',
      ],
      adapt: [
        'Now node 2 is alive, but overloaded: it keeps pausing.',
        'Node 2 keeps pausing, so the mean gap grows to {adapted}. φ climbs more slowly: no false positive.',
      ],
      guess: 'The longest pause lasts {longest}. But Cassandra leaves gaps over 2 s out of its mean.',
      verdict: 'Cassandra’s mean stays at {mean}, so φ passes 8 although node 2 is alive.',
      end: 'If nodes pause this long, raise the threshold. The price is slower detection.',
    },
    question: 'Does Cassandra declare the pausing node dead?',
    options: {
      never: 'No, it adapts',
      once: 'Yes, in the longest pauses',
      always: 'Yes, in every pause over 2 s',
    },
    why:
      'Cassandra leaves gaps over 2 s out of its mean, so that one outage does not slow later detection. φ then ' +
      'passes 8 after about 18 s, and only the longest pauses last that long.',
    takeaway: 'Phi accrual adapts its timeout to the gaps; Cassandra limits how far.',
    labels: {
      steady: 'Steady heartbeats',
      original: 'Repeated pauses: every gap counts, as in the original algorithm',
      capped: 'Repeated pauses: Cassandra',
    },
    teacher:
      'Cassandra computes φ = silence / (mean gap × ln 10), so φ = 8 takes 18.4 mean gaps. If heartbeats arrived at ' +
      'random, a live node would be silent that long once in 10⁸ gaps. The threshold is phi_convict_threshold, and ' +
      'the longest gap that counts is cassandra.fd_max_interval_ms. In 5.0.0 to 5.0.6, a bug made every gap count, ' +
      'so each pause slowed later detection. The mean covers the last 1,000 gaps; this cluster is new, so it adapts ' +
      'quickly. Garbage collection is a common cause of pauses. Each node checks φ once a second and decides for ' +
      'itself. It marks a peer up again only after that peer answers an echo. Cassandra can afford slow detection ' +
      'because a write needs only some replicas.',
    slider: {
      label: 'Threshold for φ',
      result: 'False positives here: {mistakes}. With steady heartbeats, detecting a crash takes {detection}.',
    },
    next: 'Drag the slider to the lowest threshold that gives no false positives.',
    nextAnswer:
      'They stop at a threshold of 14, and detection then takes 32 s instead of 18 s. The threshold has to tolerate ' +
      'the longest pause, so a crash must last longer than that.',
  },
  // Without uptime, the mean comes from the gaps on screen.
  scenario: [
    'gossip 8; protocol cassandra; nodes 2; seed 124; set latency 10ms; set uptime 0s',
    ...PAUSES.map((pause, i) => `at ${startOf(i)}s freeze ${SUBJECT}; at ${startOf(i) + pause}s thaw ${SUBJECT}`),
  ].join('; '),
  steps: [
    { name: 'calm', on: ['steady', 'main', 'original'], until: `${CALM} s`, duration: 5, show: STEADY },
    {
      name: 'baseline',
      on: 'steady',
      does: [`kill ${SUBJECT}`],
      until: `node ${OBSERVER} declares node ${SUBJECT} dead`,
      duration: 6,
      show: STEADY,
    },
    { name: 'adapt', on: 'original', ...OVERLOADED, show: overloaded('original') },
    { name: 'guess', on: 'original', asks: ['never', 'once', 'always'], show: overloaded('original') },
    { name: 'verdict', on: 'main', ...OVERLOADED, reveals: true, show: overloaded('capped') },
    { name: 'end', on: 'main', show: overloaded('capped') },
  ],
  casts: { steady: { commands: [] }, original: { knobs: { 'fd-max-interval': '60s' } } },
  slider: {
    setting: 'phi-convict-threshold',
    values: ['6', '8', '10', '12', '14', '16'],
    initial: String(THRESHOLD),
    casts: ['steady'],
    measure: (take, { steady }) => ({ mistakes: mistakes(take), detection: lasted(steady.baseline) / SECOND_US }),
    goal: { holds: (typical) => typical.mistakes === 0, only: 'lowest' },
    claim: { mistakes: 'falls', detection: 'rises' },
    facts: (_, typical) => ({ mistakes: count(typical.mistakes), detection: seconds(typical.detection, 0) }),
  },
  facts: ({ main, original }) => ({
    mean: seconds(meanGap(main.verdict)),
    adapted: seconds(meanGap(original.adapt)),
    longest: seconds(LONGEST_PAUSE, 0),
  }),
  answer: ({ main }) => (mistakes(main) > 0 ? 'once' : 'never'),
  holds: ({ main, steady, original }) =>
    lasted(steady.baseline) < 21 * SECOND_US &&
    steady.calm.frame.false_positives === 0 &&
    [main.verdict, original.adapt].every(({ frame }) => frame.up === frame.nodes) &&
    mistakes(original) === 0 &&
    mistakes(main) > 0 &&
    mistakes(main) < PAUSES.length,
  picked: ({ main }) =>
    mistakes(main) === PAUSES.filter((pause) => pause > THRESHOLD * Math.LN10 * meanGap(main.verdict)).length,
  others: { seeds: 20 },
};
