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
  outcome: {
    unknown: 'sent',
    'in-flight': 'in flight',
    delivered: 'delivered',
    lost: 'not delivered',
  },
  /** @type {(shown: number, total: number) => string} */
  someNodes: (shown, total) => `Showing ${count(shown)} of ${count(total)} nodes`,
  stateOf: (/** @type {number} */ total, /** @type {string} */ nodes) =>
    `State of ${total === 1 ? 'node' : 'nodes'} ${nodes}`,
  empty: 'no data',
  more: (/** @type {number} */ total) => `+${count(total)} more`,
  ago: (/** @type {string} */ time) => `${time} ago`,
  counts: 'Counts',
  history: 'Values over time',
  clockOf: (/** @type {number} */ node) => `clock ${node}`,
  stamped: (/** @type {string} */ value, /** @type {string} */ time) => `${value}, stamped ${time}`,
  discarded: '(discarded)',
  linkDown: 'link down',
  downFor: (/** @type {string} */ time) => `down for ${time}`,
  had: 'had',
  has: 'has',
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
  blockedLink: 'cut link, or link to a crashed node',
  oneWayLink: 'cut only in the arrow’s direction',
  deadLink: 'link to a crashed node',
  fullMesh: (/** @type {number} */ node) =>
    `Every node can contact every other. Only the links of node ${node} are drawn.`,
  replaced: 'replaced',
  hashes: { new: 'changed', stale: 'differs', current: 'same hash', missing: 'not compared' },
  hash: 'a hash (its first 3 hex digits)',
  folded: 'skipped subtree',
  skipped: 'skipped',
  noGraph: 'Nothing to show yet. Inject an update first.',
  editHint: 'Drag between two nodes to add or remove a link.',
  linkHandle: (/** @type {number} */ node) => `Link node ${node}: press Enter here, then on another node`,
};
