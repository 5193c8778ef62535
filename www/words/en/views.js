/** The State, Chart and Topology views. */
import { numbersIn } from '../numbers.js';

const { count, plural } = numbersIn('en-US');

export default {
  status: {
    current: 'up to date',
    new: 'just changed',
    stale: 'stale',
    missing: 'missing',
    hint: 'held for another node',
  },
  partition: 'partition',
  truth: {
    running: 'running',
    paused: 'paused',
    crashed: 'crashed',
  },
  queue: {
    title: (/** @type {number} */ node) => `Send queue of server ${node}`,
    delay: (/** @type {number} */ node) => `Queue delay at server ${node}`,
    server: 'server',
    memberList: 'member list',
    gossip: 'gossip',
    other: 'probes',
    ack: 'ack',
    ackWaits: (/** @type {string} */ time) => `ack waits ${time}`,
    suspect: (/** @type {number} */ some, /** @type {number} */ all) => `${count(some)} of ${count(all)} suspect it`,
    declareDead: (/** @type {number} */ some, /** @type {number} */ all) =>
      `${count(some)} of ${count(all)} say it is dead`,
    deadline: (/** @type {string} */ time) => `probe deadline: ${time} s`,
    refutation: 'refutation',
    refutationWaits: (/** @type {string} */ time) => `refutation waits ${time} s in the queue`,
    timer: (/** @type {number} */ node, /** @type {string} */ time) => `node ${node}’s suspicion timer: ${time} s`,
    lastRestart: 'last restart',
    empty: (/** @type {string} */ time) => `empty at ${time} s`,
    loop: 'feedback loop',
    dead: (/** @type {number} */ total) =>
      plural(total, { one: '# live node declared dead', other: '# live nodes declared dead' }),
    effects: {
      rejoins: 'restarts',
      delay: 'longer queue',
      lateAcks: 'late acks',
      suspicions: 'false suspicions',
      gossip: 'more gossip',
    },
  },
  gaps: {
    title: (/** @type {number} */ total) =>
      plural(total, { one: '# gap between heartbeats', other: '# gaps between heartbeats' }),
    deadAfter: (/** @type {string} */ time) => `dead after ${time}`,
    mean: 'mean',
    ignored: (/** @type {string} */ time) => `over ${time} s: ignored`,
    silence: 'Silence since the last heartbeat',
  },
  outcome: {
    unknown: 'sent',
    'in-flight': 'in flight',
    delivered: 'delivered',
    lost: 'not delivered',
  },
  stateOf: (/** @type {number} */ total, /** @type {string} */ nodes) =>
    `State of ${total === 1 ? 'node' : 'nodes'} ${nodes}`,
  empty: 'no data',
  more: (/** @type {number} */ total) => `+${count(total)} more`,
  versionStatus: { current: 'highest version', stale: 'lower version' },
  counts: 'Counts',
  history: 'Values over time',
  realTime: 'real time',
  clockOf: (/** @type {number} */ node) => `clock ${node}`,
  linkDown: 'link down',
  downFor: (/** @type {string} */ time) => `down for ${time}`,
  bits: 'Versions in binary',
  flippedBit: (/** @type {number} */ worth) => `flipped bit, worth ${count(worth)}`,
  checksums: [
    (/** @type {string} */ sum) => `checksum in the message: ${sum}`,
    (/** @type {string} */ sum) => `checksum of what arrived: ${sum}`,
  ],
  rejected: 'checksums differ: rejected',
  before: 'Before',
  after: 'After',
  had: 'had',
  received: 'received',
  onBoth: 'on both nodes',
  noData: 'no readings yet',
  lineSummary: (/** @type {string} */ name, /** @type {string} */ last, /** @type {string} */ peak) =>
    `${name}: last value ${last}, peak ${peak}`,
  heartbeats: 'heartbeats',
  peak: 'peak',
  silence: 'no heartbeats',
  seconds: 'seconds',
  monitors: (/** @type {number} */ node) => `monitors node\u00a0${node}`,
  bytes: (/** @type {number} */ total) => `${count(total)} bytes`,
  links: (/** @type {number} */ total) => plural(total, { one: '# link', other: '# links' }),
  notShown: (/** @type {number} */ total) => `${count(total)} more not shown.`,
  fullMesh: (/** @type {number} */ node) =>
    `Every node can contact every other. Only the links of node ${node} are drawn.`,
  skipped: 'skipped',
  noGraph: 'Nothing to show yet. Inject an update first.',
  editHint: 'Drag between two nodes to add or remove a link.',
  linkHandle: (/** @type {number} */ node) => `Link node ${node}: press Enter here, then on another node`,
};
