import { decimal } from '../../words/words.js';

/** @import { Moment, Take } from '../types.js' */

const SECOND_US = 1_000_000;
const [OBSERVER, SUBJECT] = [1, 2];
const CRASH_SECONDS = 60;
const KILL = [`kill ${SUBJECT}`];
const VERDICT = { until: `node ${OBSERVER} declares node ${SUBJECT} dead`, duration: 6 };
/** A restart clears the observer's history, so that its mean comes from the gaps on screen. */
const RESET = [`kill ${OBSERVER}`, `restart ${OBSERVER}`];
const PHI = { kind: 'chart', gauge: 'detector', observer: OBSERVER, subject: SUBJECT };
const GAPS = { ...PHI, since: 0, gaps: 'mean' };
const TIMEOUT = { ...GAPS, gaps: 'timeout' };
const OVERTAKING = {
  kind: 'heartbeats',
  observer: OBSERVER,
  subject: SUBJECT,
  row: `node ${SUBJECT}`,
  messageKinds: ['ack', 'ack2'],
  since: 34 * SECOND_US,
  sentUntil: 44 * SECOND_US,
  until: 50 * SECOND_US,
  rowLabels: { sent: 'sent', arrived: 'arrived', counted: 'counted', overtaken: 'overtaken' },
};
const CODE = { kind: 'code', node: OBSERVER, listing: 'failure', firstLines: 6, values: false };
const JITTERY = ['main', 'capped'];

const jitter = (/** @type {string} */ longest) => `set latency 10ms..${longest}`;

/** @param {import('../types.js').ViewSpec} view */
const besideSteady = (view, title = 'raised') => [
  { ...view, title: 'steady', source: 'steady' },
  { ...view, title },
];

/** @param {Moment} moment */
const sinceCrash = ({ at }) => at - CRASH_SECONDS * SECOND_US;

/** The observer's mean gap in seconds. @param {Moment} moment */
const meanGap = ({ tables }) =>
  Number.parseFloat(tables[OBSERVER - 1].facts.find(([name]) => name === 'Mean heartbeat interval')?.[1] ?? '');

/** @param {Take} take */
const outcome = ({ guess }) => ({ mean: `${decimal(meanGap(guess), 2)}\u00a0s` });

/** The silence that takes φ to 8. @param {Take} take */
const timeout = ({ guess }) => `${decimal(8 * Math.LN10 * meanGap(guess), 0)}\u00a0s`;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'cassandra',
  minutes: 4,
  terms: ['phiAccrual'],
  words: {
    name: 'Cassandra: phi accrual',
    goal: 'Explain how a phi accrual detector turns silence into a verdict, and predict how it handles jitter.',
    setup:
      'Node 1 rates its suspicion of node 2 as φ: the current silence, relative to the mean gap between ' +
      'heartbeats. It marks node 2 down when φ passes 8, which takes about 19 s on a steady network. On a jittery ' +
      'network the gaps are longer; here all of them count toward the mean, as in the original algorithm.',
    steps: {
      calm: 'φ (phi) measures suspicion. It grows with silence and resets at each new heartbeat.',
      gaps: 'Node 1 measures the gaps between node 2’s heartbeats and tracks their mean.',
      baseline: [
        'Node 2 crashes, and its silence drives φ up.',
        'Node 2 crashes. When φ passes 8, node 1 declares it dead.',
      ],
      odds: 'Every 2.3 mean gaps of silence add 1 to φ. Reaching 8 takes 18.4 mean gaps.',
      jitter: 'A second run adds random delays (jitter). Overtaken heartbeats are ignored.',
      guess: 'With no limit on a gap’s length, jitter about doubles the mean gap.',
      crash: [
        'Node 2 has crashed on both networks.',
        'φ has adapted: with about twice the mean gap, it climbs half as fast.',
      ],
      limit: 'By default, Cassandra ignores gaps over 2 s: the timeout is {capped}, not {raised}.',
      end: 'The timeout is not fixed: it is 18.4 times the mean of the gaps that count.',
    },
    question: 'With jitter and no gap limit, when is a crash detected?',
    options: { sooner: 'Under 15 s', same: '15 to 30 s', later: 'Over 30 s' },
    why:
      'With jitter, fewer heartbeats are recorded, so the mean gap grows. Cassandra ignores gaps over 2 s ' +
      'by default, so that an outage does not slow later detection.',
    takeaway: 'Phi accrual adapts its timeout to the gaps; Cassandra limits how far.',
    labels: {
      sent: 'Ten of node 2’s heartbeats, 1 s apart',
      arrived: 'Node 1 receives them',
      counted: 'new: recorded',
      overtaken: 'overtaken: ignored',
      odds:
        'The line is φ = −log10(p), where p is the chance that a live node is silent this long. ' +
        'Cassandra\u00a0assumes\u00a0random arrivals: p = exp(−silence / mean gap). Note that ln 10 ≈ 2.3.',
      steady: 'Steady network',
      jittery: 'Jitter: delays up to 6 s',
      raised: 'Jitter, no gap limit (not Cassandra’s default)',
      capped: 'Default limit: outages must not inflate the mean',
    },
    teacher:
      'Cassandra computes φ = silence / (mean gap × ln 10); the threshold is phi_convict_threshold, and the longest ' +
      'gap that counts is cassandra.fd_max_interval_ms, raised here to 10 s. ' +
      'Node 1 restarts as the run begins, so its mean ' +
      'covers little more than the gaps shown. A bug in Cassandra 5.0 disables the limit on gaps. ' +
      'Heartbeats travel in gossip replies, which carry only the latest, so jitter also leaves about a quarter unsent; ' +
      'the ten drawn were all sent. ' +
      'Each node checks φ once a second ' +
      'and decides for itself. Cassandra can afford slow detection because a write needs only some replicas.',
    slider: {
      label: 'Longest delay',
      result: 'With delays up to {value}, the mean gap is {mean}. The timeout is 18.4 times that.',
    },
    next: 'Restart node 2, let it run, then pause it for 30 seconds. Is it declared dead?',
  },
  scenario: 'gossip 1; protocol cassandra; nodes 2; seed 563; set latency 10ms; set fd-max-interval 10s',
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
      show: [{ ...GAPS, title: 'steady' }, CODE],
    },
    {
      name: 'baseline',
      on: 'steady',
      does: KILL,
      ...VERDICT,
      show: [{ ...PHI, since: 55 * SECOND_US, until: 82 * SECOND_US }],
    },
    { name: 'odds', on: 'steady', show: [{ ...GAPS, gaps: 'odds', title: 'odds' }] },
    {
      name: 'jitter',
      on: JITTERY,
      does: [...RESET, jitter('6s')],
      until: `${CRASH_SECONDS} s`,
      duration: 4,
      show: besideSteady(OVERTAKING, 'jittery'),
    },
    {
      name: 'guess',
      on: JITTERY,
      // Waits for the heartbeats in flight at the crash, so that the mean in the question is final.
      does: KILL,
      until: '8 s',
      duration: 0.5,
      asks: ['sooner', 'same', 'later'],
      show: besideSteady(GAPS),
    },
    { name: 'crash', on: JITTERY, ...VERDICT, reveals: true, show: besideSteady(TIMEOUT) },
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
    values: ['1s', '2s', '4s', '6s', '8s'],
    initial: '6s',
    vary: (longest) => ({ instead: { [jitter('6s')]: jitter(longest) } }),
    facts: outcome,
  },
  facts: ({ main, capped }) => ({ ...outcome(main), raised: timeout(main), capped: timeout(capped) }),
  answer({ main }) {
    if (sinceCrash(main.crash) > 30 * SECOND_US) return 'later';
    return sinceCrash(main.crash) > 15 * SECOND_US ? 'same' : 'sooner';
  },
  holds: ({ main, steady, capped }) =>
    main.crash.came &&
    // A restarted node begins with its peers marked down. Jitter adds no false positive to those.
    main.crash.frame.false_positives === steady.calm.frame.false_positives &&
    sinceCrash(main.crash) > sinceCrash(steady.baseline) &&
    sinceCrash(main.crash) > sinceCrash(capped.crash),
  picked: ({ main, steady, capped }) =>
    sinceCrash(main.crash) > 1.9 * sinceCrash(steady.baseline) &&
    sinceCrash(capped.crash) < 1.25 * sinceCrash(steady.baseline),
};
