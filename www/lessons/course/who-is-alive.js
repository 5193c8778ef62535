import { parseDuration } from '../../engine/duration.js';
import { BELIEF } from '../../engine/frame.js';
import { count } from '../../words/words.js';
import { mournedBy } from '../reading.js';

/** @import { Take, Takes } from '../types.js' */

const SECOND_US = 1_000_000;
const TIMEOUTS = ['two', 'three', 'four', 'five'];
const CLUSTERS = [...TIMEOUTS, 'seven', 'chosen'];
const BEATS = { kind: 'sequence', nodes: [3, 1], startedBy: [3], subject: 3, hide: ['timer'], since: 2_500_000 };
const SILENCE = {
  kind: 'chart',
  gauge: 'detector',
  lanes: false,
  observer: 1,
  subject: 3,
  since: 2_000_000,
  until: 7_000_000,
  max: 5,
};
const PAIR = [{ ...BEATS, until: 'wrong' }, SILENCE];
/** Four nodes without loss, of which one crashes. */
const CRASHES = ['slow', 'quick'];
const CRASH = { ...SILENCE, lanes: true, since: 0, until: 9_000_000 };
const SMALL = ['main', 'patient'];

const falsePositives = (/** @type {Take} */ { cluster }) => cluster.frame.false_positives;
const outcome = (/** @type {Take} */ take) => ({ mistakes: count(falsePositives(take)) });
const timeoutOf = (/** @type {Take} */ { cluster }) => parseDuration(cluster.knobs.timeout) / SECOND_US;
const point = (/** @type {Take} */ take) => ({ x: timeoutOf(take), y: falsePositives(take) });
const cluster = (/** @type {string} */ timeout) => ({ nodes: 20, knobs: { timeout } });

const byLosses = (/** @type {Takes} */ takes) =>
  TIMEOUTS.map((cast) => {
    const value = falsePositives(takes[cast]);
    return { label: `${cast}Losses`, value, text: count(value) };
  });

/** @type {import('../types.js').Lesson} */
export default {
  id: 'who-is-alive',
  minutes: 4,
  words: {
    name: 'Heartbeats and false positives',
    goal: 'Explain how a timeout detects crashes, and what to weigh when you choose one.',
    setup:
      'Each of 20 nodes sends every other node a heartbeat once a second, and the network loses one message in ' +
      'five. A node declares a peer dead after 2 s of silence. If that peer is alive, it is a false positive.',
    steps: {
      beat: 'A simple failure detector: every round, a node sends the others a heartbeat.',
      listen: 'Node 1 measures how long node 3 has been silent. Each heartbeat resets the clock.',
      wrong: [
        'Now the network loses two heartbeats in a row.',
        'Two heartbeats are lost, so node 1 declares a live node dead: a false positive.',
      ],
      patient: 'With a 4 s timeout, the same two losses do no harm.',
      cluster: [
        'Now 20 nodes run for 30 s, and the network loses 20% of the heartbeats.',
        'Back to a 2 s timeout, with 20 nodes and 20% loss: several are wrongly declared dead.',
      ],
      guess: 'Each node watches 19 peers. In 30 s, the 380 pairs average one false positive each.',
      calm: 'It takes more losses in a row to fool a longer timeout, so false positives fall steeply.',
      kill: [
        'Now node 3 really crashes.',
        'The price: when node 3 really crashes, a longer timeout is slower to detect it.',
      ],
      end: 'Every timeout is a point on this curve: faster detection, or fewer false positives.',
    },
    question: 'With a 4 s timeout, how many will remain?',
    options: { half: 'About half', quarter: 'About a quarter', few: 'Less than a tenth' },
    why:
      'A crash and a run of lost messages look the same: silence. Long runs of losses are rare, so waiting avoids ' +
      'most mistakes, but it delays every verdict.',
    takeaway: 'Every failure detector trades speed for accuracy.',
    labels: {
      two: '2 s timeout',
      four: '4 s timeout',
      twoLosses: '2 s timeout: fooled by 2 losses in a row',
      threeLosses: '3 s timeout: fooled by 3 losses in a row',
      fourLosses: '4 s timeout: fooled by 4 losses in a row',
      fiveLosses: '5 s timeout: fooled by 5 losses in a row',
      baseline: 'False positives in 30 s, over all 20 × 19 pairs (20% loss)',
      byLosses: 'False positives in 30 s, over all 20 × 19 pairs (20% loss)',
      mistakes: 'False positives in 30 s',
      detection: 'Timeout (longer is slower to detect a crash)',
      chosen: '{timeout} s timeout: {mistakes}',
    },
    teacher:
      'A false positive is counted each time one live node declares another dead. At 20% loss, each extra second ' +
      'divides them by about five. Nodes check their timeouts once a second, so a verdict can come up to a second ' +
      'late. Losses are independent here; bursts and pauses fool the detector more often. The next lesson compares ' +
      'heartbeats with SWIM.',
    slider: {
      label: 'Timeout',
      result: 'Timeout: {value}. False positives in 30 s: {mistakes}.',
    },
    next: 'Raise the timeout until the false positives stop. Then crash a node.',
  },
  terms: ['failureDetector', 'falsePositive'],
  scenario: 'gossip 4; protocol heartbeat; nodes 4; seed 291; set timeout 2s; set loss 20%',
  steps: [
    {
      name: 'beat',
      on: [...SMALL, ...CRASHES],
      until: { message: 'heartbeat', from: 3, to: 1, count: 2 },
      duration: 4,
      show: ['stage', { kind: 'code', node: 3 }],
      view: { focus: [3] },
    },
    { name: 'listen', on: [...SMALL, ...CRASHES], until: '2500 ms', duration: 4, show: PAIR },
    { name: 'wrong', on: SMALL, until: '1700 ms', duration: 4, show: PAIR },
    { name: 'patient', on: 'patient', until: '950 ms', duration: 2, show: [{ ...BEATS, until: 'patient' }, SILENCE] },
    { name: 'cluster', on: CLUSTERS, until: '30 s', duration: 5, view: { traffic: { kinds: [] } } },
    { name: 'guess', on: CLUSTERS, asks: ['half', 'quarter', 'few'], show: [{ figure: 'bars', of: 'baseline' }] },
    { name: 'calm', on: CLUSTERS, reveals: true, show: [{ figure: 'bars', of: 'byLosses' }] },
    {
      name: 'kill',
      on: CRASHES,
      does: ['kill 3'],
      until: '4500 ms',
      duration: 5,
      show: [
        { ...CRASH, source: 'quick', title: 'two' },
        { ...CRASH, title: 'four' },
      ],
    },
    { name: 'end', on: 'chosen', show: [{ kind: 'plot', plot: 'tradeoff' }] },
  ],
  casts: {
    patient: { knobs: { timeout: '4s' } },
    quick: { knobs: { loss: '0%' } },
    slow: { knobs: { loss: '0%', timeout: '4s' } },
    two: cluster('2s'),
    three: cluster('3s'),
    four: cluster('4s'),
    five: cluster('5s'),
    seven: cluster('7s'),
    chosen: cluster('3s'),
  },
  slider: { setting: 'timeout', values: ['2s', '3s', '4s', '5s', '6s', '7s'], initial: '3s', facts: outcome },
  bars: {
    baseline: (takes) => byLosses(takes).slice(0, 1),
    byLosses,
  },
  plots: {
    tradeoff(takes, label) {
      const points = [...TIMEOUTS, 'seven'].map((cast) => point(takes[cast]));
      return {
        title: label('mistakes'),
        x: { label: label('detection'), suffix: ' s', min: 1, max: 8 },
        y: { label: '', max: 1.15 * points[0].y },
        lines: [{ label: '', x: points.map(({ x }) => x), y: points.map(({ y }) => y) }],
        marks: [{ ...point(takes.chosen), label: label('chosen'), shape: 'dot' }],
      };
    },
  },
  facts: ({ chosen }) => ({
    ...outcome(chosen),
    timeout: count(timeoutOf(chosen)),
  }),
  answer({ two, four }) {
    const share = falsePositives(four) / falsePositives(two);
    if (share < 0.1) return 'few';
    return share < 0.375 ? 'quarter' : 'half';
  },
  holds: ({ quick, two, four, seven }) =>
    quick.kill.frame.dead[2] > 0 &&
    falsePositives(two) > 10 * falsePositives(four) &&
    falsePositives(seven) < falsePositives(two) / 100,
  picked: ({ main, patient, two, slow }) =>
    two.cluster.frame.dead.filter(Boolean).length > 2 &&
    Math.abs(falsePositives(two) / (20 * 19) - 1) < 0.05 &&
    slow.kill.beliefs[2] === BELIEF.DEAD &&
    mournedBy(patient.patient, 1).length === 0 &&
    mournedBy(main.listen, 1).length === 0 &&
    mournedBy(main.wrong, 1).includes(3),
};
