import { seconds } from '../../words/words.js';
import { lasted } from '../reading.js';

/** @import { Take } from '../types.js' */

const SECOND_US = 1_000_000;
const [OBSERVER, SUBJECT] = [1, 3];
const CRASH = { does: [`kill ${SUBJECT}`], until: `node ${OBSERVER} declares node ${SUBJECT} dead`, duration: 6 };
/** A restart clears the observer's history, so that its mean comes from the gaps on screen. */
const RESET = [`kill ${OBSERVER}`, `restart ${OBSERVER}`];
const PHI = { kind: 'chart', gauge: 'detector', observer: OBSERVER, subject: SUBJECT };
const GAPS = { ...PHI, since: 0, gaps: 'mean' };
const TIMEOUT = { ...GAPS, gaps: 'timeout' };
const OVERTAKING = {
  kind: 'heartbeats',
  title: 'jittery',
  observer: OBSERVER,
  subject: SUBJECT,
  beatKind: 'syn',
  row: `node ${SUBJECT}`,
  messageKinds: ['ack', 'ack2'],
  // The first heartbeat after the restart only introduces the subject, and starts no gap.
  since: 1.5 * SECOND_US,
  until: 60 * SECOND_US,
  rowLabels: { sent: 'sent', arrived: 'arrived', counted: 'counted', overtaken: 'overtaken', skipped: 'skipped' },
};
const CODE = { kind: 'code', node: OBSERVER, listing: 'failure', firstLines: 6, values: false };
const JITTERY = ['main', 'capped'];

const jitter = (/** @type {string} */ longest) => `set latency 10ms..${longest}`;

/** @param {typeof GAPS} chart */
const besideSteady = (chart) => [
  { ...chart, title: 'steady', source: 'steady' },
  { ...chart, title: 'raised' },
];

/** @param {Take} take */
const outcome = ({ crash }) => ({ jittery: seconds(lasted(crash)) });

/** @type {import('../types.js').Lesson} */
export default {
  id: 'cassandra',
  minutes: 4,
  terms: ['phiAccrual'],
  words: {
    name: 'Cassandra: phi accrual',
    goal: 'Explain how a phi accrual detector turns silence into a verdict, and predict how it handles jitter.',
    setup:
      'Node 1 rates its suspicion of node 3 as φ: the current silence, relative to the mean gap between ' +
      'heartbeats. It marks node 3 down when φ passes 8, which takes about 19 s on a steady network. On a jittery ' +
      'network the gaps are longer; assume that all of them count toward the mean.',
    steps: {
      calm: 'φ (phi) measures suspicion. It grows with silence and resets at each new heartbeat.',
      gaps: 'Node 1 measures the gaps between node 3’s heartbeats and tracks their mean.',
      baseline: [
        'Node 3 crashes, and its silence drives φ up.',
        'Node 3 crashes. φ reaches 8 after 8 × 2.3 = 18.4 mean gaps of silence.',
      ],
      jitter: 'Start over with random delays (jitter). Many heartbeats are overtaken or skipped.',
      guess: 'With jitter, the mean gap is about twice as long.',
      crash: [
        'Node 3 crashes on both networks.',
        'φ has adapted: with about twice the mean gap, it climbs half as fast.',
      ],
      limit: 'A caveat: by default, Cassandra ignores gaps over 2 s, so it barely adapts here.',
      end: 'At threshold 8, the timeout is 8 × 2.3 = 18.4 times the mean recorded gap.',
    },
    question: 'With the longer mean gap, when is a crash detected?',
    options: { sooner: 'Under 15 s', same: '15 to 30 s', later: 'Over 30 s' },
    why:
      'With jitter, many heartbeats are overtaken or skipped. New ones are rarer, so the mean gap ' +
      'grows and φ climbs more slowly.',
    takeaway: 'Phi accrual adapts its timeout to recent heartbeat gaps.',
    labels: {
      sent: 'Heartbeats of node 3, one per second',
      arrived: 'Arrivals at node 1',
      counted: 'counted',
      overtaken: 'overtaken by a newer one: ignored',
      skipped: 'skipped: gossip carries only the latest',
      formula: 'φ = silence ÷ (2.3 × mean gap)',
      steady: 'Steady network',
      jittery: 'Jittery network',
      raised: 'Jitter, all gaps count',
      capped: 'Jitter, default limit of 2 s',
    },
    teacher:
      'Cassandra computes φ = silence / (mean gap × ln 10); the threshold is phi_convict_threshold, and the longest ' +
      'gap that counts is cassandra.fd_max_interval_ms, raised here to 10 s. ' +
      'Node 1 restarts as the run begins, so its mean ' +
      'covers little more than the gaps shown. A bug in Cassandra 5.0 disables the limit on gaps. ' +
      'Heartbeats travel by gossip, so one can arrive after the crash. Each node checks φ once a second ' +
      'and decides for itself. Cassandra can afford slow detection because a write needs only some replicas.',
    slider: {
      label: 'Longest delay',
      result: 'Delays up to {value}: dead {jittery} after the crash. The chart counts from the last heartbeat.',
    },
    next: 'Pause node 2 for 30 seconds. Is it declared dead?',
  },
  scenario: 'gossip 1; protocol cassandra; nodes 4; seed 4; set latency 10ms; set fd-max-interval 10s',
  steps: [
    {
      name: 'calm',
      on: 'steady',
      does: RESET,
      until: '20 s',
      duration: 5,
      show: [{ ...PHI, since: 5 * SECOND_US, until: 'calm' }],
    },
    {
      name: 'gaps',
      on: 'steady',
      until: '40 s',
      duration: 4,
      show: [{ ...GAPS, title: 'formula' }, CODE],
    },
    { name: 'baseline', on: 'steady', ...CRASH, show: [{ ...TIMEOUT, title: 'formula' }] },
    {
      name: 'jitter',
      on: JITTERY,
      does: [...RESET, jitter('4s')],
      until: '60 s',
      duration: 4,
      show: [OVERTAKING],
    },
    { name: 'guess', on: JITTERY, asks: ['sooner', 'same', 'later'], show: besideSteady(GAPS) },
    { name: 'crash', on: JITTERY, ...CRASH, reveals: true, show: besideSteady(TIMEOUT) },
    {
      name: 'limit',
      on: 'main',
      show: [
        { ...TIMEOUT, title: 'capped', source: 'capped', longestGap: 2 * SECOND_US },
        { ...TIMEOUT, title: 'raised' },
      ],
    },
    { name: 'end', on: 'main', show: [{ ...TIMEOUT, title: 'raised' }] },
  ],
  casts: { steady: {}, capped: { knobs: { 'fd-max-interval': '2s' } } },
  slider: {
    setting: 'latency',
    values: ['1s', '2s', '3s', '4s', '6s'],
    initial: '4s',
    vary: (longest) => ({ instead: { [jitter('4s')]: jitter(longest) } }),
    facts: outcome,
  },
  facts: ({ main }) => outcome(main),
  answer({ main }) {
    if (lasted(main.crash) > 30 * SECOND_US) return 'later';
    return lasted(main.crash) > 15 * SECOND_US ? 'same' : 'sooner';
  },
  holds: ({ main, steady, capped }) =>
    main.crash.came &&
    // A restarted node begins with its peers marked down. Jitter adds no false positive to those.
    main.crash.frame.false_positives === steady.calm.frame.false_positives &&
    lasted(main.crash) > lasted(steady.baseline) &&
    lasted(main.crash) > lasted(capped.crash),
  picked: ({ main, steady, capped }) =>
    lasted(main.crash) > 1.9 * lasted(steady.baseline) && lasted(capped.crash) < 1.25 * lasted(steady.baseline),
};
