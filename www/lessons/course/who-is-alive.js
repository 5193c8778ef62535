import { count, decimal } from '../../words/words.js';
import { lasted, mournedBy } from '../reading.js';

/** @import { Shown, Take } from '../types.js' */

const SILENCE = { kind: 'chart', gauge: 'detector', lanes: false, observer: 1, subject: 3 };
/** @type {Shown[]} */
const CLOSE_UP = ['stage', { ...SILENCE, since: 2_000_000, until: 7_000_000, max: 5 }];
/** The axes fit every position of the slider. */
const WHOLE_RUN = { ...SILENCE, since: 0, until: 70_000_000, max: 8 };
/** @type {Partial<import('../types.js').Step>} */
const FOOLED_PAIR = { show: ['stage', { ...WHOLE_RUN, subject: 4 }], view: { dim: [2, 3], badges: false, about: 0 } };
const FROM_THREE = { traffic: { senders: [3], nodes: [1] }, dim: [2, 4], focus: [3] };

const falsePositives = (/** @type {Take} */ { minute, patient = minute }) => patient.frame.false_positives;
const outcome = (/** @type {Take} */ take) => ({
  mistakes: count(falsePositives(take)),
  delay: `${decimal(lasted(take.kill) / 1e6, 1, 1)} s`,
});

/** @type {import('../types.js').Lesson} */
export default {
  id: 'who-is-alive',
  minutes: 4,
  nextIn: 'slider',
  words: {
    name: 'Heartbeats and false positives',
    goal: 'Explain how a timeout detects crashes, and what to weigh when you choose one.',
    setup:
      'Each of four nodes sends every other node a heartbeat once a second, and the network loses one message in ' +
      'five. A node declares a peer dead after 2 s of silence. If that peer is alive, it is a false positive.',
    steps: {
      beat: 'A crashed node cannot say so. Instead, live nodes send a heartbeat every second.',
      listen: 'Node 1 measures how long node 3 has been silent. After 2 s, it would declare it dead.',
      wrong: [
        'Now the network loses two heartbeats in a row.',
        'Two heartbeats are lost, so node 1 declares a live node dead: a false positive.',
      ],
      minute: [
        'The network loses one message in five. We let it run for a minute.',
        'A minute at 20% loss: {early} false positives in all, as each node watches three. One pair is shown.',
      ],
      patient: [
        'The same minute and the same losses, with a 4 s timeout.',
        'It takes four losses in a row to fool a 4 s timeout. That happens just once, from node 4 to 1.',
      ],
      kill: ['Now node 3 really crashes.', 'The price: when node 3 really crashes, node 1 takes {delay} to notice.'],
      end: 'With a 4 s timeout, false positives: {mistakes}. Time to detect the crash: {delay}.',
    },
    question: 'With a 4 s timeout, how many false positives will remain?',
    options: { half: 'About half', quarter: 'About a quarter', few: 'A tenth or fewer' },
    so: '{mistakes} instead of {early}.',
    why:
      'A crash and lost messages look the same: silence. Here each extra second of timeout makes mistakes five times ' +
      'rarer, but delays every verdict.',
    takeaway: 'Every failure detector trades speed for accuracy.',
    teacher:
      'The chart shows one of the 12 pairs of nodes; the count covers them all. At 20% loss, each extra second ' +
      'divides it by about five. Nodes check their timeouts once a second, so a verdict can come up to a second ' +
      'late. Losses are independent here; bursts and pauses fool the detector more often. Every node sends to every ' +
      'other, which the next lesson avoids.',
    slider: {
      label: 'Timeout',
      result: 'False positives: {mistakes}. Time to detect the crash: {delay}.',
    },
    next: 'Drag the slider to the shortest timeout that gives no false positives.',
    nextAnswer:
      'They stop at a timeout of 5 s, and the crash is then detected after 4.9 s. A timeout that outlasts runs of ' +
      'lost heartbeats delays a true verdict just as much.',
  },
  terms: ['failureDetector', 'falsePositive'],
  scenario: 'gossip 8; protocol heartbeat; nodes 4; seed 1810; set timeout 2s; set loss 20%',
  show: ['stage', WHOLE_RUN],
  view: { traffic: { kinds: [] }, about: 3 },
  steps: [
    {
      name: 'beat',
      on: 'main',
      until: { message: 'heartbeat', from: 3, to: 1, count: 2 },
      duration: 4,
      show: ['stage', { kind: 'code', node: 3 }],
      view: { traffic: { senders: [3] }, trail: true },
    },
    { name: 'listen', on: 'main', until: '2500 ms', duration: 4, show: CLOSE_UP, view: FROM_THREE },
    { name: 'wrong', on: 'main', until: '1700 ms', duration: 4, show: CLOSE_UP, view: { ...FROM_THREE, trail: true } },
    { name: 'minute', on: 'main', until: '54 s', duration: 6, asks: ['half', 'quarter', 'few'], phone: 'panels' },
    { name: 'patient', on: 'patient', until: '60 s', duration: 5, reveals: true, ...FOOLED_PAIR },
    { name: 'kill', on: 'patient', does: ['kill 3'], until: 'node 1 declares node 3 dead', duration: 4 },
    { name: 'end', on: 'patient' },
  ],
  casts: { patient: { knobs: { timeout: '4s' } } },
  slider: {
    setting: 'timeout',
    values: ['2s', '3s', '4s', '5s', '6s'],
    initial: '4s',
    measure: (take) => ({ mistakes: falsePositives(take), delay: lasted(take.kill) }),
    goal: { holds: ({ mistakes }) => mistakes === 0, only: 'lowest' },
    claim: { mistakes: 'falls', delay: 'rises' },
    facts: outcome,
  },
  facts: ({ main, patient }) => ({ ...outcome(patient), early: count(falsePositives(main)) }),
  answer({ main, patient }) {
    const share = falsePositives(patient) / falsePositives(main);
    if (share <= 0.1) return 'few';
    return share < 0.375 ? 'quarter' : 'half';
  },
  holds: ({ main, patient }) => patient.kill.came && falsePositives(main) > 2 * falsePositives(patient),
  picked: ({ main, patient }) =>
    Math.abs(main.minute.at - patient.patient.at) < 1e6 &&
    falsePositives(patient) === 1 &&
    main.listen.frame.false_positives === 0 &&
    main.wrong.frame.false_positives === 1 &&
    mournedBy(main.wrong, 1).includes(3),
};
