import { count } from '../../words/words.js';
import { summed } from '../noticing.js';

/** When the failure comes, and whom it meets. A machine without power answers nobody, and closes no connection. */
const FAILURE = Object.freeze({ from: 6, seconds: 100, dead: [6, 17, 25], paused: 12, runs: 9 });

/** The casts whose single runs are plotted. Their seeds are picked to give the medians. */
const PLOTTED = ['main', 'redis', 'dynamo'];

const COMPARISON = /** @type {const} */ ({ figure: 'failure', step: 'crash' });

const PAUSE = { kind: 'chart', gauge: 'detector', observer: 1, subject: FAILURE.paused, since: 4_000_000, until: 'pause' };

/** Why node 1 holds the paused node dead, shortly before the pause ends. */
const GIVING_UP = { kind: 'sequence', why: { node: 1, about: { node: FAILURE.paused } }, until: 15_000_000 };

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
      calm: 'Nodes 6, 17, and 25 will lose power. Node 12 will only pause, for 10 s.',
      guess: 'Five systems face this failure. All but Dynamo use their default settings.',
      crash: [
        'In Consul, nodes 6, 17, and 25 lose power. Node 12 only pauses.',
        'Consul is fastest, but it also declares the paused node dead.',
      ],
      pause: 'Consul cuts its timeout as other nodes confirm a suspicion, so it expires mid-pause.',
      patient: 'Cassandra tolerates a longer silence, so the pause ends before φ reaches 8.',
      request: 'A Dynamo node gives up on node 12 after one unanswered request.',
      spread: 'Consul and Redis share a verdict, so all learn at once. Dynamo nodes learn one by one.',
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
      'A pause looks like a crash until it ends, and Consul and Dynamo decide before then. Dynamo is still slow ' +
      'overall, because each node must find out for itself.',
    takeaway: 'Shorter timeouts mean more false positives.',
    table: [
      ['System', 'A node detects a crash when', 'Tells others?'],
      ['Consul', 'a probe fails and nobody refutes the suspicion', 'yes'],
      ['Redis', 'a majority of masters report a long silence', 'yes'],
      ['Cassandra', 'a silence lasts many heartbeat gaps', 'no'],
      ['Dynamo', 'its own request fails (we assume one per second)', 'no'],
      ['Riak', 'a connection stays silent for several ticks', 'no'],
    ],
    labels: {
      spread: 'Nodes that have detected all three crashes, in a median run',
      since: 'Time since the power failure',
      main: 'Consul',
      redis: 'Redis',
      cassandra: 'Cassandra',
      dynamo: 'Dynamo',
      riak: 'Riak',
    },
    teacher:
      'Ask what a false positive costs. In Consul, where {gaveUp} of {others} nodes had one, a healthy ' +
      'server is out of service for a few seconds. In Redis it triggers a failover. In Dynamo it costs almost ' +
      'nothing, so the timeout can be half a second. Dynamo handles one request per second here; with no ' +
      'clients, its last node takes two or three minutes. If only the processes had crashed, Riak would ' +
      'notice immediately, because their connections would close.',
    next: 'Click a system’s name to watch its run.',
  },
  scenario: 'gossip 1; protocol consul; nodes 30; seed 14; at 6s isolate 6,17,25; at 6s kill 6,17,25; at 6s freeze 12; at 16s thaw 12',
  view: { focus: [...FAILURE.dead, FAILURE.paused], traffic: { kinds: [] } },
  steps: [
    { name: 'calm', until: '5 rounds', duration: 1 },
    { name: 'guess', asks: ['main', 'redis', 'cassandra', 'dynamo', 'riak'], show: [{ figure: 'table' }] },
    { name: 'crash', until: '12 rounds', watches: FAILURE, reveals: true, during: ['stage'], show: [COMPARISON] },
    {
      name: 'pause',
      until: '2 s',
      duration: 1,
      show: [{ ...PAUSE, gauge: 'suspicion', title: 'main' }],
    },
    { name: 'patient', on: 'cassandra', show: [{ ...PAUSE, title: 'cassandra' }] },
    { name: 'request', on: 'dynamo', show: [{ ...GIVING_UP, title: 'dynamo' }] },
    { name: 'spread', show: [{ kind: 'plot', plot: 'spread' }] },
    { name: 'end', show: [COMPARISON] },
  ],
  casts: { redis: { protocol: 'redis' }, cassandra: { protocol: 'cassandra' }, dynamo: { protocol: 'dynamo', knobs: { requests: '1' }, dice: 4 }, riak: { protocol: 'riak' } },
  plots: {
    spread: (takes, label) => ({
      title: label('spread'),
      x: { label: label('since'), suffix: ' s', max: 60 },
      y: { label: '' },
      lines: PLOTTED.map((cast) => ({
        label: label(cast),
        ...detections(takes[cast]),
        dashed: cast === 'redis',
      })),
    }),
  },
  facts: (takes) => {
    const { all, gaveUp, others } = of(takes, fastest(takes));
    return {
      all: count(all) + '\u00a0s',
      gaveUp: count(gaveUp),
      others: count(others),
    };
  },
  answer: fastest,
  picked: (takes) =>
    PLOTTED.every((cast) => count(summed(takes[cast].crash.noticed?.slice(0, 1) ?? []).all) === count(of(takes, cast).all)),
  /** Consul is the first in which all know, and buries who only paused; who waits longer spares it; Dynamo's first are the quickest, and its last the slowest; Riak waits longest. */
  holds: (takes) => {
    const [consul, redis, cassandra, dynamo, riak] = ['main', 'redis', 'cassandra', 'dynamo', 'riak'].map((cast) => of(takes, cast));
    return consul.all < 13 && consul.gaveUp === consul.others &&
      redis.first > 15 && redis.all < 25 && redis.gaveUp === 0 &&
      cassandra.first > 17 && cassandra.all < 30 && cassandra.gaveUp === 0 &&
      dynamo.first < 2 && dynamo.all > 30 && dynamo.gaveUp > 5 &&
      riak.first > 40 && riak.all < 80 && riak.gaveUp === 0;
  },
};
