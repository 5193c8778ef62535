/** Free play: cut links, added nodes, and what the network's shape does to a spread. Keys are the engine's ids. */
import { numbersIn } from '../numbers.js';

/** @import { QuestionGapKind, QuestionLink, UnusedLink } from '../../engine/generated.js' */

const { count, decimal } = numbersIn('en-US');

const linkName = (/** @type {QuestionLink} */ { ends: [a, b], is_one_way: isOneWay }) =>
  isOneWay ? `the link from node ${a} to node ${b}` : `link ${a}–${b}`;

export const link = {
  cut: (/** @type {QuestionLink} */ one) => `You cut ${linkName(one)}.`,
  restored: (/** @type {QuestionLink} */ one) => `You restored ${linkName(one)}.`,
  /** @type {Record<UnusedLink, string>} */
  unused: {
    'not-neighbors': 'Nothing changes: they are not neighbors.',
    'not-hub': 'Nothing changes: nodes talk only to the master.',
    'node-down': 'Nothing changes while one end is down.',
    partitioned: 'Nothing changes while the partition blocks it.',
  },
  rarelyProbed: (/** @type {string} */ period) => `A probe uses it only about every ${period}.`,
  tryInject: 'Inject to see who can be reached.',
  losesShares: 'Any sum and weight sent over it are lost.',
  falseAlarm: 'A false alarm.',
  stillSee: 'still see everyone',
};

const percent = (/** @type {number} */ share) => (share < 0.01 ? '<1%' : `${count(Math.round(100 * share))}%`);

export const newcomer = {
  added: (/** @type {number} */ node) => `You added node ${node}.`,
  givenAddress: 'The others were simply given its address.',
  startsEmpty: 'It starts empty; everyone has its address.',
  needsRepair: (/** @type {number} */ node) =>
    `Others were given node ${node}’s address too late. It needs anti-entropy.`,
  caughtUp: (/** @type {number} */ node) => `Node ${node} has caught up.`,
  /** @type {(value: string, average: string) => string} */
  movesAverage: (value, average) => `With its number, ${value}, the average is ${average}.`,
  contacts: (/** @type {number} */ contact) => `It contacts node ${contact}.`,
  ownSeed: (/** @type {number} */ contact) => `It was given node ${contact} as its own seed.`,
  /** @type {(node: number, share: number) => string} */
  gets: (node, share) => `${node} gets ${percent(share)}`,
  /** @type {(confirmed: number, required: number) => string} */
  confirmed: (confirmed, required) => `${confirmed} of ${required} confirmed`,
  hasStopped: (/** @type {number} */ node) => `Node ${node} has stopped.`,
  contactIsDown: (/** @type {number} */ contact) => `Its contact, node ${contact}, is down.`,
  noSlots: 'It has no slots until an operator assigns some.',
  awaitsRing: 'It is still joining the ring.',
  blockedBy: (/** @type {number} */ node) => `The ring cannot change until node ${node} is back.`,
  serves: (/** @type {number} */ share) => `It now serves ${percent(share)} of the ring.`,
  /** The two lines of text in the new node's circle. */
  share: (/** @type {number} */ share) => [`${percent(share)} of`, 'the ring'],
  gave: (/** @type {number} */ share) => [
    'gave',
    `${share < 0.001 ? '<' : ''}${decimal(Math.max(0.1, 100 * share), 1)}%`,
  ],
  notAdded: 'No node was added: it had no live contact.',
};

export const shape = {
  /** @type {Record<QuestionGapKind, string>} */
  gaps: {
    'no-link': 'No link leads to the rest.',
    'one-way': 'The links are one-way, and none leads to the rest.',
    'dead-node': 'Every path to the rest goes through a dead node.',
    'cut-link': 'Every path to the rest uses a cut link.',
  },
  stoppedToo: 'Gossip has stopped, too.',
  deadNode: (/** @type {number} */ node) => `The only path to the rest goes through dead node ${node}.`,
  /** @type {Record<string, string>} */
  bottlenecks: {
    line: 'The update must cross the line link by link.',
    ring: 'The update must circle the ring link by link.',
    star: 'Only the center can tell the others.',
    tree: 'Only one path leads to each node.',
    grid: 'Only the wave’s edge reaches new nodes.',
    cube: 'Only the wave’s edge reaches new nodes.',
  },
  tryPushPull: 'Try push-pull.',
};
