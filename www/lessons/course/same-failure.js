import { count } from '../../words/words.js';
import { summed } from '../noticing.js';
import { comparisonView } from './same-failure/comparison.js';

/** @import { Takes } from '../types.js' */

/** When the failure comes, and whom it meets. A machine without power answers nobody, and closes no connection. */
const FAILURE = Object.freeze({ from: 6, seconds: 100, dead: [6, 17, 25], paused: 12, runs: 9 });
const NODES = 30;

/** The options' timeouts in seconds. `holds` checks them against the runs, and a unit test against the settings. */
const TIMEOUT = { consul: 6, redis: 15, cassandra: 20, dynamo: 0.5, riak: 60 };
/** Seconds between a Riak node's checks. Detection can differ from the timeout by this much. */
const RIAK_CHECK = 15;
/** Ends just before the pause does. */
const DURING_PAUSE = { until: '9800 ms', duration: 8 };
/** Roles differ between the systems, and play no part. */
const NO_TAGS = Object.fromEntries(Array.from({ length: NODES }, (_, i) => [i + 1, '']));
const CRASHES = { focus: FAILURE.dead };

/** @param {number} columns */
const grid = (columns) =>
  Object.fromEntries(
    Array.from({ length: NODES }, (_, i) => [
      i + 1,
      [(100 * ((i % columns) + 0.5)) / columns, (100 * (Math.floor(i / columns) + 0.35) * columns) / NODES],
    ]),
  );

/**
 * Returns the medians of a cast.
 * @param {Takes} takes
 * @param {string} cast
 */
const of = (takes, cast) => summed(takes[cast].end.noticed ?? []);

/**
 * Returns the cast in which all nodes knew first.
 * @param {Takes} takes
 */
const fastest = (takes) => Object.keys(takes).sort((one, other) => of(takes, one).all - of(takes, other).all)[0];

/** @param {number} value */
const seconds = (value) => `${count(value)}\u00a0s`;

/**
 * @param {Takes} takes
 * @param {(name: string) => string} label
 * @returns {import('./same-failure/comparison.js').Comparison}
 */
function comparisonOf(takes, label) {
  const systems = Object.keys(takes).map((cast) => ({ cast, ...of(takes, cast) }));
  const longest = Math.max(...systems.map(({ all }) => all));
  return {
    columns: [{ title: label('detection') }, { title: label('mistaken'), isAlert: true }],
    rows: systems.map(({ cast, all, gaveUp, others }) => ({
      name: label(cast),
      setting: label(`${cast}Timeout`),
      bars: [
        { share: all / longest, text: seconds(all) },
        { share: gaveUp / others, text: count(gaveUp) },
      ],
    })),
    note: label('load'),
  };
}

/** @type {import('../types.js').Lesson} */
export default {
  id: 'same-failure',
  minutes: 4,
  nextControls: { actions: [] },
  nextActions: ['pause 1'],
  terms: ['failureDetector', 'falsePositive'],
  nextFrom: 'patient',
  nextView: { tags: NO_TAGS },
  words: {
    name: 'Failure detectors compared',
    goal: 'Compare how five real systems detect failures, and weigh speed against false positives.',
    setup:
      'In a 30-node cluster, three nodes lose power and a fourth pauses for 10 s. A Consul node probes one peer ' +
      'every second; Redis, Cassandra, and Riak nodes wait out a long silence; a Dynamo node notices only when one ' +
      'of its own requests fails. Only Consul and Redis tell the other nodes.',
    steps: {
      calm: 'Five systems face this: nodes 6, 17, and 25 lose power, and node 12 only pauses, for 10 s.',
      guess: 'Dynamo uses request timeouts; the rest watch for silence. Only Consul and Redis share verdicts.',
      crash: [
        'In Consul, a probe fails, a suspicion times out, and gossip spreads the verdict.',
        'In Consul, all but paused node 12 know in about {all}: a probe, its timeout, and gossip.',
      ],
      mistake: 'But that timeout is shorter than the pause, so node 12 is declared dead: a false positive.',
      request: [
        'Dynamo at the same moment: a node finds out only when a request of its own fails.',
        'Dynamo at the same moment: only {aware} nodes know about node 6, each from a failed request.',
      ],
      patient: 'Cassandra waits longer. It spares node 12, but takes about {cassandra} to find the crashes.',
      end: 'Redis, Cassandra, and Riak wait out the pause, but detect crashes later than Consul.',
    },
    question: 'In which system do all nodes find out first?',
    options: {
      main: 'Consul (6\u00a0s)',
      redis: 'Redis (15\u00a0s)',
      cassandra: 'Cassandra (≈\u00a020\u00a0s)',
      dynamo: 'Dynamo (0.5\u00a0s)',
      riak: 'Riak (60\u00a0s)',
    },
    result: 'Consul, in {all}',
    why:
      'A pause looks like a crash until it ends. Speed also depends on sharing: each Dynamo node must find ' +
      'out for itself. ' +
      'A power loss closes no connections, so Riak must wait.',
    takeaway: 'Short timeouts mistake pauses for crashes, and do not guarantee speed.',
    labels: {
      detection: 'Until all but node 12 know of the crashes',
      mistaken: 'Nodes that declare paused node 12 dead (of\u00a026)',
      load: 'Medians of {runs} runs. Dynamo: 1 request per node per second, with an estimated timeout.',
      main: 'Consul',
      mainTimeout: 'timeout 6 s',
      redis: 'Redis',
      redisTimeout: 'timeout 15 s',
      cassandra: 'Cassandra',
      cassandraTimeout: 'timeout ≈ 20 s',
      dynamo: 'Dynamo',
      dynamoTimeout: 'timeout 0.5 s',
      riak: 'Riak',
      riakTimeout: 'timeout 60 s',
    },
    teacher:
      'Consul’s timeout starts at 35 s and drops to 6 s once three nodes suspect (Lifeguard). Ask what a false ' +
      'positive costs. In Consul, where {gaveUp} of {others} nodes had one, a healthy server is out of service for a ' +
      'few seconds. In Redis it triggers a failover. In Dynamo it costs almost nothing, so the timeout can be half a ' +
      'second. Each Dynamo node handles one request per second here; with no clients, its last node takes two or ' +
      'three minutes. If only the processes had crashed, Riak would notice immediately, because their connections ' +
      'would close. Redis waits for its next ping, the timeout, and a majority: {redis} in all. Riak checks every 15 ' +
      's, and gives up after four checks without a message: {riak}.',
    next: 'This is Cassandra. {openCard} node 1 and choose Pause. When do all declare it dead?',
    nextAnswer:
      'Typically after 20 to 30 s. Each node decides alone, once the silence since the last heartbeat that it heard ' +
      'of pushes φ over the threshold.',
  },
  scenario:
    `gossip 8; protocol consul; nodes ${NODES}; seed 13; ` +
    'at 6s isolate 6,17,25; at 6s kill 6,17,25; at 6s freeze 12; at 16s thaw 12',
  view: {
    places: grid(10),
    upright: grid(5),
    tags: NO_TAGS,
    traffic: { kinds: [] },
    countdowns: false,
    about: FAILURE.dead[0],
  },
  views: { comparison: comparisonView },
  steps: [
    { name: 'calm', until: '6100 ms', duration: 1 },
    // Five options leave a phone no room for badges between the nodes.
    { name: 'guess', asks: ['main', 'redis', 'cassandra', 'dynamo', 'riak'], view: { badges: false } },
    { name: 'crash', on: 'main', ...DURING_PAUSE, reveals: true, view: CRASHES },
    { name: 'mistake', on: 'main', view: { focus: [FAILURE.paused], about: FAILURE.paused } },
    { name: 'request', on: 'dynamo', ...DURING_PAUSE, duration: 5, view: CRASHES },
    { name: 'patient', on: 'cassandra', until: '32 s', duration: 8 },
    { name: 'end', watches: FAILURE, show: [{ kind: 'comparison', data: comparisonOf }] },
  ],
  casts: {
    redis: { protocol: 'redis' },
    // Its detector ignores closed connections, so the task needs no partition to model the loss of power.
    cassandra: { protocol: 'cassandra', commands: ['6s kill 6,17,25', '6s freeze 12', '16s thaw 12'] },
    dynamo: { protocol: 'dynamo', knobs: { requests: '1' }, dice: 5 },
    riak: { protocol: 'riak' },
  },
  facts: (takes) => ({
    all: seconds(of(takes, 'main').all),
    redis: seconds(of(takes, 'redis').all),
    cassandra: seconds(of(takes, 'cassandra').all),
    riak: seconds(of(takes, 'riak').all),
    aware: count(takes.dynamo.request.frame.dead[FAILURE.dead[0] - 1]),
    gaveUp: count(of(takes, 'main').gaveUp),
    others: count(of(takes, 'main').others),
    runs: count(FAILURE.runs),
  }),
  answer: fastest,
  picked: (takes) => {
    const verdicts = (/** @type {import('../types.js').Moment} */ { frame }) =>
      [...FAILURE.dead, FAILURE.paused].map((node) => frame.dead[node - 1]);
    const { others } = of(takes, 'main');
    return (
      fastest(takes) === 'main' &&
      verdicts(takes.main.crash).every((total) => total >= others) &&
      verdicts(takes.dynamo.request).every((total) => total > 0 && total < others) &&
      verdicts(takes.cassandra.patient).join() === [...FAILURE.dead.map(() => others + 1), 0].join()
    );
  },
  holds: (takes) => {
    const casts = ['main', 'redis', 'cassandra', 'dynamo', 'riak'];
    const [consul, redis, cassandra, dynamo, riak] = casts.map((cast) => of(takes, cast));
    return consul.first > TIMEOUT.consul && consul.all < 13 && consul.gaveUp === consul.others &&
      redis.first > TIMEOUT.redis && redis.all < 25 && redis.gaveUp === 0 &&
      Math.abs(cassandra.first - TIMEOUT.cassandra) < 3 && cassandra.all < 30 && cassandra.gaveUp === 0 &&
      dynamo.first >= TIMEOUT.dynamo && dynamo.first < 2 && dynamo.all > 30 && dynamo.gaveUp > 5 &&
      riak.first > TIMEOUT.riak - RIAK_CHECK && riak.all < TIMEOUT.riak + RIAK_CHECK + 1 && riak.gaveUp === 0;
  },
};
