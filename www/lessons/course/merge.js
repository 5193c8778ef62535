import { valuesOf } from '../reading.js';

const PAIR = { kind: 'state', title: '', nodes: [1, 2], keys: ['value'] };

/**
 * @param {string} since
 * @param {number} messages
 */
const exchange = (since, messages) => [{ ...PAIR, messages, inFlight: false, rowLabels: { value: 'set' }, since }];
/** @param {string} since */
const union = (since) => [{ ...PAIR, merge: 'result', since }];
const COUNTERS = { ...PAIR, counts: true, messages: 0 };
/** @param {string} since */
const counters = (since) => [{ ...COUNTERS, neutral: true, since }];
/** These rows count each node's writes. */
const MAXIMUM = [{ ...PAIR, keys: ['update:1:0', 'update:2:0'], merge: 'counts', since: 'counter' }];
/** Does not name the maximum, which the question asks about. */
const SHARED = [{ ...MAXIMUM[0], merge: 'merged', since: 'share' }];
const RULE = [...MAXIMUM, { kind: 'code', node: 1, listing: 'merge', weight: 0.8 }];

/** @type {import('../types.js').Lesson} */
export default {
  id: 'merge',
  minutes: 4,
  terms: ['crdt'],
  words: {
    name: 'Merging state: CRDTs',
    goal: 'Merge two replicas of a set or a counter so that no write is lost or counted twice.',
    setup:
      'Two nodes share a counter, and each records how many increments it has seen from each node. Node 1 has ' +
      'seen one of its own and one from node 2. Node 2 has seen two of its own and none from node 1.',
    steps: {
      add: 'Two replicas of a set: node 1 has added A, and node 2 has added B.',
      first: 'Only B gets across. Node 1 merges it into its set by taking the union.',
      second: 'The link fails completely, and node 2 adds C.',
      heal: [
        'The link recovers, and each node sends its set to the other.',
        'The link recovers. Each node takes the union of both sets, so no write is lost.',
      ],
      again: 'Merging again changes nothing, so duplicates are harmless.',
      increment: 'Now a counter: node 1 increments only its own count, n1, and node 2 only n2.',
      share: 'Only node 2’s counts get across, so node 1 learns of its increment.',
      guess: 'Node 2 increments again, and node 1 has not heard yet.',
      counter: [
        'Each node sends its counts to the other.',
        'Each replica keeps the maximum count per node. The value is their sum: {total}.',
      ],
      rule: 'The rule: take the maximum of each count, then add them up.',
      end: 'Node 1 made one increment and node 2 made two. Both replicas read {total}.',
    },
    question: 'Both replicas read 2. What do they read after merging?',
    options: {
      two: '2',
      three: '3',
      four: '4',
    },
    why:
      'Gossip delivers updates late, out of order, and more than once. A union or a maximum gives the same ' +
      'result regardless. Data types that merge this way are CRDTs.',
    takeaway: 'Replicas converge if merging ignores order and repetition.',
    labels: {
      counts: 'maximum',
      merged: 'merged',
      set: 'Set',
      result: 'union',
    },
    teacher:
      'A CRDT’s merge is commutative, associative, and idempotent (Shapiro et al. 2011). This is a grow-only ' +
      'set; removing items requires tombstones. The counter keeps the highest count from each node, so the same ' +
      'writes add up to {total}. Unlike the game of Telephone, gossip copies values exactly. Dynamo takes ' +
      'another approach: it keeps conflicting versions for the client to merge.',
    next: 'Partition the nodes, write to both, and heal.',
  },
  scenario: 'gossip 4; protocol anti-entropy; nodes 2; seed 1; set merge union; set mode push; set latency 600ms',
  steps: [
    {
      name: 'add',
      on: 'main',
      does: ['partition 1 | 2', 'inject 1', 'inject 2'],
      until: '900 ms',
      duration: 0.5,
      show: exchange('add', 0),
    },
    { name: 'first', on: 'main', does: ['heal', 'cut 1 > 2'], until: '1 s', duration: 3, show: union('first') },
    {
      name: 'second',
      on: 'main',
      does: ['partition 1 | 2', 'inject 2'],
      until: '2100 ms',
      duration: 1,
      show: exchange('second', 2),
    },
    { name: 'heal', on: 'main', does: ['heal'], until: '1600 ms', duration: 5, show: union('heal') },
    { name: 'again', on: 'main', until: '2 rounds', duration: 4, show: union('again') },
    {
      name: 'increment',
      on: 'counter',
      does: ['partition 1 | 2', 'inject 1', 'inject 2'],
      until: '900 ms',
      duration: 0.5,
      show: counters('increment'),
    },
    { name: 'share', on: 'counter', does: ['heal', 'cut 1 > 2'], until: '1 s', duration: 3, show: SHARED },
    {
      name: 'guess',
      on: 'counter',
      does: ['partition 1 | 2', 'inject 2'],
      until: '2100 ms',
      duration: 0.5,
      asks: ['two', 'three', 'four'],
      show: counters('guess'),
    },
    { name: 'counter', on: 'counter', does: ['heal'], until: '1600 ms', duration: 5, reveals: true, show: MAXIMUM },
    { name: 'rule', on: 'counter', show: RULE },
    { name: 'end', on: 'counter', show: [{ ...COUNTERS, since: 'end' }] },
  ],
  casts: { counter: { knobs: { merge: 'counter' } } },
  facts: ({ counter }) => ({ total: valuesOf(counter.counter)[0] }),
  answer: ({ counter }) => ['two', 'three', 'four'][Number(valuesOf(counter.counter)[0]) - 2],
  holds: ({ main, counter }) =>
    valuesOf(main.second).join('|') === 'A, B|B, C' &&
    [main.heal, main.again].flatMap(valuesOf).every((value) => value === 'A, B, C') &&
    [counter.guess, counter.counter].flatMap(valuesOf).join() === '2,2,3,3',
};
