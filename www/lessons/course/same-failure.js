import { count } from '../../words/words.js';
import { summed } from '../noticing.js';

/** When the failure comes, and whom it meets. A machine without power answers nobody, and closes no connection. */
const FAILURE = Object.freeze({ from: 6, seconds: 100, dead: [6, 17, 25], paused: 12, runs: 9 });

/** The table's timeouts in seconds. `holds` checks them against the runs, and a unit test against the settings. */
const TIMEOUT = { consul: 6, redis: 15, cassandra: 20, dynamo: 0.5, riak: 60 };
/** Seconds between a Riak node's checks. Detection can differ from the timeout by this much. */
const RIAK_CHECK = 15;
/** Client requests per Dynamo node and second. */
const REQUEST_RATE = 1;

/** The casts whose single runs are plotted. Their seeds are picked to give the medians. */
const PLOTTED = ['main', 'dynamo'];

const COMPARISON = /** @type {const} */ ({ figure: 'failure', step: 'crash', column: 2 });

const ROSTER = { kind: 'roster', nodeLabels: { [FAILURE.paused]: 'pauseLength' } };

const PAUSE = {
  kind: 'chart',
  title: 'accrual',
  gauge: 'detector',
  observer: 1,
  subject: FAILURE.paused,
  since: 4_000_000,
  zero: FAILURE.from * 1_000_000,
  until: 'pause',
};

const VERDICT = /** @type {const} */ ({ kind: 'verdict', node: 1, peer: FAILURE.paused });

/** The crash that Consul detects last, the node that suspects it first, and the last to hear the verdict. */
const CONSUL = { crashed: 17, first: 15, last: 23 };

/**
 * @param {number} node
 * @param {number} peer
 * @param {'suspect' | 'dead'} belief
 */
const verdict = (node, peer, belief) => /** @type {const} */ ({ kind: 'verdict', node, peer, belief });

const TIMELINE = { kind: 'timeline', since: FAILURE.from * 1_000_000, until: 17_000_000, digits: 1 };
const PAUSED = /** @type {const} */ ({ label: 'paused', to: { kind: 'resume', node: FAILURE.paused } });

/** @type {import('../types.js').ViewSpec} */
const PROBING = {
  ...TIMELINE,
  title: 'probing',
  nodes: [CONSUL.first, CONSUL.last],
  spans: [
    { label: 'probe', to: verdict(CONSUL.first, CONSUL.crashed, 'suspect') },
    { label: 'refutation', from: 'previous', to: verdict(CONSUL.first, CONSUL.crashed, 'dead') },
    { label: 'gossip', from: 'previous', to: verdict(CONSUL.last, CONSUL.crashed, 'dead') },
  ],
};

const FALSE_POSITIVE = verdict(CONSUL.first, FAILURE.paused, 'dead');

/** @type {import('../types.js').ViewSpec} */
const SUSPECTING = {
  ...TIMELINE,
  title: 'probing',
  nodes: [CONSUL.first, FAILURE.paused],
  spans: [
    PAUSED,
    { label: 'suspected', from: verdict(CONSUL.first, FAILURE.paused, 'suspect'), to: FALSE_POSITIVE },
    { label: 'mistake', from: FALSE_POSITIVE, instant: true },
  ],
};

/** @type {import('../types.js').ViewSpec} */
const PINGING = {
  ...TIMELINE,
  title: 'pinging',
  nodes: [1],
  until: 31_000_000,
  digits: 0,
  spans: [
    { label: 'ping', to: { kind: 'send', node: 1, peer: FAILURE.dead[0], name: 'ping' } },
    { label: 'pong', from: 'previous', to: verdict(1, FAILURE.dead[0], 'suspect') },
    { label: 'majority', from: 'previous', to: verdict(1, FAILURE.dead[0], 'dead') },
  ],
};

/** One of the last Riak nodes to detect a crash, and that crash. */
const RIAK = { observer: 23, crashed: 17 };
const LAST_MESSAGE = /** @type {const} */ ({ kind: 'receive', node: RIAK.observer, peer: RIAK.crashed });
const CHECK = /** @type {const} */ ({ kind: 'timer', node: RIAK.observer, name: 'net tick' });

/** @type {import('../types.js').ViewSpec} */
const CHECKING = {
  ...TIMELINE,
  title: 'checking',
  nodes: [RIAK.observer],
  since: 0,
  zero: TIMELINE.since,
  until: 81_000_000,
  digits: 0,
  spans: [
    { label: 'message', from: LAST_MESSAGE, instant: true },
    { label: 'outage', instant: true },
    { label: 'check', from: CHECK, after: LAST_MESSAGE, instant: true },
    { label: 'silence', from: 'previous', each: CHECK, to: verdict(RIAK.observer, RIAK.crashed, 'dead') },
    { label: 'closed', from: 'previous', instant: true },
  ],
};

/**
 * How node 1 comes to declare the paused node dead.
 * @type {import('../types.js').ViewSpec}
 */
const GIVING_UP = {
  ...TIMELINE,
  nodes: [1, FAILURE.paused],
  spans: [
    PAUSED,
    { label: 'idle', to: { kind: 'send', node: 1, peer: FAILURE.paused, name: 'read' } },
    { label: 'waiting', from: 'previous', to: VERDICT },
    { label: 'verdict', from: VERDICT, instant: true },
  ],
};

/**
 * How many nodes have detected every crash, over time, in a cast's first run.
 * @param {import('../types.js').Take} take
 */
function detections({ crash }) {
  const times = (crash.noticed?.[0].knew ?? []).map((each) => Math.max(...each)).filter(Number.isFinite);
  const x = [0, ...times.sort((a, b) => a - b)];
  return { x: [...x, FAILURE.seconds], y: [...x.keys(), times.length], stepped: true };
}

/** Medians of a cast. @param {import('../types.js').Takes} takes @param {string} cast */
const of = (takes, cast) => summed(takes[cast].crash.noticed ?? []);

/** @param {import('../types.js').Takes} takes @returns {string}  The cast in which all knew first. */
const fastest = (takes) => Object.keys(takes).sort((one, other) => of(takes, one).all - of(takes, other).all)[0];

/** @type {import('../types.js').Lesson} */
export default {
  id: 'same-failure',
  minutes: 5,
  terms: ['failureDetector', 'falsePositive'],
  words: {
    name: 'Failure detectors compared',
    goal: 'Compare how five real systems detect failures, and weigh speed against false positives.',
    setup:
      'In a 30-node cluster, three nodes lose power and a fourth pauses for 10 s. A Consul node probes one peer ' +
      'every second; Redis, Cassandra, and Riak nodes wait out a long silence; a Dynamo node notices only when one ' +
      'of its own requests fails. Only Consul and Redis tell the other nodes.',
    steps: {
      calm: 'Nodes 6, 17, and 25 lose power and crash. Node 12 only pauses, for 10 s.',
      guess: 'Five systems face this failure, with default timeouts (estimated for Dynamo).',
      crash: [
        'Each system runs through the same failure.',
        'Consul is fastest, but all its running nodes also declare the paused node dead.',
      ],
      pause: 'Consul’s probe, timeout, and gossip add up to about {all}.',
      mistake: 'The timeout for node 12 ends before its pause does: a false positive.',
      majority: 'Redis waits for the next ping, the timeout, and a majority: {redis} in all.',
      patient: 'Cassandra tolerates a longer silence, so the pause ends before φ reaches 8.',
      checks: 'Riak declares a node dead after four checks in a row find no message: {riak} in all.',
      request: 'Dynamo waits only 0.5 s, but a node notices nothing until it sends a request.',
      spread: 'Consul nodes find out almost together, and Dynamo nodes one by one.',
      end: 'Redis, Cassandra, and Riak wait out the pause, but detect crashes later than Consul.',
    },
    question: 'In which system do all nodes find out first?',
    options: {
      main: 'Consul',
      redis: 'Redis',
      cassandra: 'Cassandra',
      dynamo: 'Dynamo',
      riak: 'Riak',
    },
    so: 'It takes {all}.',
    why:
      'A pause looks like a crash until it ends. Speed also depends on sharing: each Dynamo node must find ' +
      'out for itself.',
    takeaway: 'Short timeouts mistake pauses for crashes, and do not guarantee speed.',
    table: [
      ['System', 'The timeout counts from', 'Timeout', 'Tells others?'],
      ['Consul', 'a failed probe (larger clusters wait longer)', `${TIMEOUT.consul} s`, 'yes'],
      ['Redis', 'the next ping (then a majority must agree)', `${TIMEOUT.redis} s`, 'yes'],
      ['Cassandra', 'the last heartbeat', `≈ ${TIMEOUT.cassandra} s`, 'no'],
      ['Dynamo', `the next request for that node (each node handles ${REQUEST_RATE} per second)`, `${TIMEOUT.dynamo} s`, 'no'],
      ['Riak', `the last check (every ${RIAK_CHECK} s) that found a message from that node`, `${TIMEOUT.riak} s`, 'no'],
    ],
    labels: {
      detection: 'Until all know of the crashes',
      mistaken: 'Nodes that declare paused node 12 dead (of\u00a026)',
      load: 'Dynamo: 1 request per node per second, to 3 replicas',
      probing: 'Consul, in seconds since the failure',
      probe: 'Until node 15’s probe of crashed node 17 fails',
      refutation: 'Timeout: node 15 waits for a refutation',
      gossip: 'Gossip carries the verdict to the last node',
      suspected: 'Timeout: node 15 suspects node 12 and waits for a refutation',
      mistake: 'False positive: node 15 declares node 12 dead',
      pinging: 'Redis, in seconds since the failure',
      ping: 'Until node 1 next pings crashed node 6',
      pong: 'Timeout: node 1 waits for the reply',
      majority: 'Until a majority of masters agree, and FAIL is broadcast',
      accrual: 'Cassandra, in seconds since the failure (heartbeats as they reach node 1)',
      checking: 'Every 15 s, Riak node 23 checks: did any message come from node 17 in the last 15 s?',
      message: 'Node 17’s last message arrives',
      outage: 'Node 17 crashes',
      check: 'Check: yes, that message is under 15 s old',
      silence: 'Next four checks: no message (4 × 15 s = the 60 s timeout)',
      closed: 'Node 23 declares node 17 dead',
      pauseLength: 'paused 10 s',
      giveUp: 'Dynamo, in seconds since the failure',
      paused: 'Node 12 is paused',
      idle: 'Node 1 has no request for node 12',
      waiting: 'Node 1 sends a read and waits for the reply',
      verdict: 'Node 1 declares node 12 dead',
      spread: 'Nodes that have detected all three crashes, in a median run',
      since: 'Time since the power failure',
      main: 'Consul',
      dynamo: 'Dynamo',
    },
    teacher:
      'Consul’s timeout starts at 35 s and drops to 6 s once three nodes suspect (Lifeguard). ' +
      'Ask what a false positive costs. In Consul, where {gaveUp} of {others} nodes had one, a healthy ' +
      'server is out of service for a few seconds. In Redis it triggers a failover. In Dynamo it costs almost ' +
      'nothing, so the timeout can be half a second. Each Dynamo node handles one request per second here; with no ' +
      'clients, its last node takes two or three minutes. If only the processes had crashed, Riak would ' +
      'notice immediately, because their connections would close.',
    next: 'Click a system’s name to watch its run.',
  },
  scenario: 'gossip 1; protocol consul; nodes 30; seed 14; at 6s isolate 6,17,25; at 6s kill 6,17,25; at 6s freeze 12; at 16s thaw 12',
  view: { traffic: { kinds: [] } },
  steps: [
    { name: 'calm', until: '6100 ms', duration: 1, show: [ROSTER] },
    { name: 'guess', asks: ['main', 'redis', 'cassandra', 'dynamo', 'riak'], show: [{ figure: 'table' }] },
    { name: 'crash', until: '10900 ms', watches: FAILURE, reveals: true, during: [ROSTER], show: [COMPARISON] },
    { name: 'pause', until: '1 s', duration: 1, show: [PROBING] },
    { name: 'mistake', show: [SUSPECTING] },
    { name: 'majority', on: 'redis', until: '13 s', duration: 2, show: [PINGING] },
    { name: 'patient', on: 'cassandra', show: [PAUSE] },
    { name: 'checks', on: 'riak', until: '63 s', duration: 2, show: [CHECKING] },
    { name: 'request', on: 'dynamo', show: [{ ...GIVING_UP, title: 'giveUp' }] },
    { name: 'spread', show: [{ kind: 'plot', plot: 'spread' }] },
    { name: 'end', show: [COMPARISON] },
  ],
  casts: { redis: { protocol: 'redis' }, cassandra: { protocol: 'cassandra' }, dynamo: { protocol: 'dynamo', knobs: { requests: String(REQUEST_RATE) }, dice: 4 }, riak: { protocol: 'riak' } },
  plots: {
    spread: (takes, label) => ({
      title: label('spread'),
      x: { label: label('since'), suffix: ' s', max: 60 },
      y: { label: '' },
      lines: PLOTTED.map((cast) => ({
        label: label(cast),
        ...detections(takes[cast]),
        dashed: cast === 'dynamo',
      })),
    }),
  },
  facts: (takes) => {
    const { all, gaveUp, others } = of(takes, fastest(takes));
    return {
      all: count(all) + '\u00a0s',
      redis: `${count(of(takes, 'redis').all)}\u00a0s`,
      riak: `${count(of(takes, 'riak').all)}\u00a0s`,
      gaveUp: count(gaveUp),
      others: count(others),
    };
  },
  answer: fastest,
  picked: (takes) =>
    Math.round(of(takes, 'main').all) === 9 &&
    Math.round(of(takes, 'redis').all) === 23 &&
    Math.round(of(takes, 'riak').all) === 71 &&
    PLOTTED.every((cast) => count(summed(takes[cast].crash.noticed?.slice(0, 1) ?? []).all) === count(of(takes, cast).all)),
  /** Consul is the first in which all know, and buries who only paused; who waits longer spares it; Dynamo's first are the quickest, and its last the slowest; Riak waits longest. */
  holds: (takes) => {
    const [consul, redis, cassandra, dynamo, riak] = ['main', 'redis', 'cassandra', 'dynamo', 'riak'].map((cast) => of(takes, cast));
    return consul.first > TIMEOUT.consul && consul.all < 13 && consul.gaveUp === consul.others &&
      redis.first > TIMEOUT.redis && redis.all < 25 && redis.gaveUp === 0 &&
      Math.abs(cassandra.first - TIMEOUT.cassandra) < 3 && cassandra.all < 30 && cassandra.gaveUp === 0 &&
      dynamo.first >= TIMEOUT.dynamo && dynamo.first < 2 && dynamo.all > 30 && dynamo.gaveUp > 5 &&
      riak.first > TIMEOUT.riak - RIAK_CHECK && riak.all < TIMEOUT.riak + RIAK_CHECK + 1 && riak.gaveUp === 0;
  },
};
