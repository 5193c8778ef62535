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
const JITTERY = ['main', 'capped'];

const jitter = (/** @type {string} */ longest) => `set latency 10ms..${longest}`;

/** @param {typeof GAPS} chart */
const besideSteady = (chart) => [
  { ...chart, title: 'steady', source: 'steady' },
  { ...chart, title: 'jittery' },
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
      'heartbeats. It declares node 3 dead when φ passes 8, which takes about 19 s on a steady network. On a jittery ' +
      'network the gaps are longer; assume that all of them count toward the mean.',
    steps: {
      calm: 'φ (phi) measures suspicion. It grows with silence and resets at each new heartbeat.',
      gaps: 'Node 1 records when node 3’s heartbeats arrive, and keeps the mean gap.',
      baseline: [
        'Node 3 crashes, and its silence drives φ up.',
        'After a crash, φ = silence / (2.3 × mean) reaches 8 in 18.4 mean gaps.',
      ],
      jitter: 'With jitter, fewer of the heartbeats that arrive are new, so the gaps are longer.',
      guess: 'Here, every gap of up to 10 s counts toward the mean. The threshold is still 8.',
      crash: [
        'Node 3 crashes on both networks.',
        'φ has adapted: with about twice the mean gap, it climbs half as fast.',
      ],
      limit: 'By default, Cassandra ignores gaps over 2 s, so it barely adapts to this much jitter.',
      end: 'If long gaps count, the same threshold waits longer on a worse network.',
    },
    question: 'With jitter, when is a crashed node 3 declared dead?',
    options: { sooner: 'Sooner', same: 'At about the same time', later: 'Later' },
    why:
      'A threshold of 8 means 18.4 mean gaps of silence. Jitter raises the mean, so node 1 waits longer. The ' +
      'default 2 s limit on gaps caps this effect.',
    takeaway: 'Phi accrual learns its timeout from the gaps that it counts.',
    labels: {
      steady: 'Steady network',
      jittery: 'Jittery network: delays of up to 4 s',
      raised: 'Jitter, gaps up to 10 s count',
      capped: 'Jitter, gaps up to 2 s count (default)',
    },
    teacher:
      'Cassandra computes φ = silence / (mean gap × ln 10); the threshold is phi_convict_threshold, and the longest ' +
      'gap that counts is cassandra.fd_max_interval_ms. Node 1 restarts as the run begins, so its mean ' +
      'covers little more than the gaps shown. A bug in Cassandra 5.0 disables the limit on gaps. ' +
      'Heartbeats travel by gossip, so one can arrive after the crash. Each node checks φ once a second ' +
      'and decides for itself. Cassandra can afford slow detection because a write needs only some replicas.',
    slider: {
      label: 'Longest delay',
      result: 'With delays of up to {value}, node 1 detects the crash after {jittery}.',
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
      show: [GAPS, { kind: 'code', node: OBSERVER, listing: 'failure' }],
    },
    { name: 'baseline', on: 'steady', ...CRASH, show: [TIMEOUT] },
    {
      name: 'jitter',
      on: JITTERY,
      does: [...RESET, jitter('4s')],
      until: '60 s',
      duration: 4,
      show: besideSteady({ ...GAPS, gaps: 'bars' }),
    },
    { name: 'guess', on: JITTERY, asks: ['sooner', 'same', 'later'], show: besideSteady({ ...GAPS, gaps: 'bars' }) },
    { name: 'crash', on: JITTERY, ...CRASH, reveals: true, show: besideSteady(TIMEOUT) },
    {
      name: 'limit',
      on: 'main',
      show: [
        { ...TIMEOUT, title: 'capped', source: 'capped', longestGap: 2 * SECOND_US },
        { ...TIMEOUT, title: 'raised' },
      ],
    },
    { name: 'end', on: 'main', show: [{ ...GAPS, gaps: 'verdict' }] },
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
  answer({ main, steady }) {
    const ratio = lasted(main.crash) / lasted(steady.baseline);
    if (ratio > 1.15) return 'later';
    return ratio > 0.85 ? 'same' : 'sooner';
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
