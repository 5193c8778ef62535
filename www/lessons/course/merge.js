import { valuesOf } from '../reading.js';

const PAIR = { kind: 'state', title: '', nodes: [1, 2], keys: ['value'] };

/** @param {string} since */
const union = (since) => [{ ...PAIR, merge: 'result', since }];
/**
 * These rows count each node's writes. The default label does not name the maximum, which the question asks about.
 * @param {string} since
 */
const counts = (since, merge = 'merged') => [{ ...PAIR, keys: ['update:1:0', 'update:2:0'], merge, since }];

/** @type {import('../types.js').Lesson} */
export default {
  id: 'merge',
  minutes: 4,
  nextControls: { actions: ['inject', 'partition'] },
  nextGoal: (outcomes) =>
    outcomes.some(({ ending, merge }) => ending === 'answered' && merge?.total === 5),
  terms: ['crdt'],
  nextFrom: 'guess',
  nextShow: [{ ...counts('guess', 'counts')[0], sinceLast: 'action' }],
  words: {
    name: 'Merging state: CRDTs',
    goal: 'Merge two replicas of a set or a counter so that no write is lost or counted twice.',
    setup:
      'Two nodes share a counter, and each records how many increments it has seen from each node. Node 1 has ' +
      'seen one of its own and one from node 2. Node 2 has seen two of its own and none from node 1.',
    steps: {
      add: 'The link is down. Node 1 adds A to a shared set, and node 2 adds B. How can both survive?',
      first: 'Only B gets across. Node 1 merges it into its set by taking the union.',
      second: 'Then A gets across. Node 2 merges in the opposite order, and gets the same set.',
      again: 'Merging again changes nothing, so duplicates are harmless. Such a data type is called a CRDT.',
      increment: 'Now a counter: node 1 increments only n1, and node 2 only n2. Its value is the sum of the two.',
      share: 'Only node 2’s counts get across, so node 1 learns of its increment.',
      guess: 'Node 2 increments again, and node 1 has not heard yet.',
      counter: [
        'Each node sends its counts to the other.',
        'Each replica keeps the maximum count per node. The value is their sum: {total}.',
      ],
      end: 'Node 1 made one increment and node 2 made two. Both replicas read {total}.',
    },
    question: 'Both replicas read 2. What do they read after merging?',
    options: {
      two: '2',
      three: '3',
      four: '4',
    },
    why:
      'Adding the totals counts one increment twice, and keeping the larger total loses one. The maximum per node ' +
      'gives 3, however late or often messages arrive.',
    takeaway: 'Replicas converge if merging ignores order and repetition.',
    labels: {
      counts: 'maximum',
      merged: 'merged',
      result: 'union',
    },
    teacher:
      'A CRDT’s merge is commutative, associative, and idempotent (Shapiro et al. 2011). This is a grow-only ' +
      'set; removing items requires tombstones. The counter keeps the highest count from each node, so the same ' +
      'writes add up to {total}. Unlike the game of Telephone, gossip copies values exactly. Dynamo takes ' +
      'another approach: it keeps conflicting versions for the client to merge.',
    next: 'Inject adds 1 at node 1. Make both replicas read exactly 5 after you press Heal.',
    nextAnswer:
      'Inject twice: node 1 then counts 3, and node 2 counts 2. Node 1 reads only 4 until the merge brings node 2’s ' +
      'second increment.',
  },
  scenario: 'gossip 8; protocol anti-entropy; nodes 2; seed 1; set merge union; set mode push; set latency 600ms',
  steps: [
    {
      name: 'add',
      on: 'main',
      does: ['partition 1 | 2', 'inject 1', 'inject 2'],
      until: '900 ms',
      duration: 0.5,
      show: union('add'),
    },
    { name: 'first', on: 'main', does: ['heal', 'cut 1 > 2'], until: '1 s', duration: 3, show: union('first') },
    { name: 'second', on: 'main', does: ['heal', 'cut 2 > 1'], until: '1 s', duration: 3, show: union('second') },
    { name: 'again', on: 'main', does: ['heal'], until: '2 rounds', duration: 4, show: union('again') },
    {
      name: 'increment',
      on: 'counter',
      does: ['partition 1 | 2', 'inject 1', 'inject 2'],
      until: '900 ms',
      duration: 0.5,
      show: counts('increment'),
    },
    { name: 'share', on: 'counter', does: ['heal', 'cut 1 > 2'], until: '1 s', duration: 3, show: counts('share') },
    {
      name: 'guess',
      on: 'counter',
      does: ['partition 1 | 2', 'inject 2'],
      until: '2100 ms',
      duration: 0.5,
      asks: ['two', 'three', 'four'],
      show: [{ ...counts('guess')[0], neutral: true }],
    },
    {
      name: 'counter',
      on: 'counter',
      does: ['heal'],
      until: '1600 ms',
      duration: 5,
      reveals: true,
      show: counts('counter', 'counts'),
    },
    { name: 'end', on: 'counter', show: counts('counter', 'counts') },
  ],
  casts: { counter: { knobs: { merge: 'counter' } } },
  facts: ({ counter }) => ({ total: valuesOf(counter.counter)[0] }),
  answer: ({ counter }) => ['two', 'three', 'four'][Number(valuesOf(counter.counter)[0]) - 2],
  holds: ({ main, counter }) =>
    valuesOf(main.add).join('|') === 'A|B' &&
    valuesOf(main.again).every((value) => value === 'A, B') &&
    [counter.guess, counter.counter].flatMap(valuesOf).join() === '2,2,3,3',
  picked: ({ main }) => [main.first, main.second].flatMap(valuesOf).join('|') === 'A, B|B|A, B|A, B',
};
