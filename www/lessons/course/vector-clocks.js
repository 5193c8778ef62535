import { allReplicasHold, CART_SCENARIO, carts } from '../carts.js';

const ITEMS = ['pizza', 'salad', 'tea'];
const VERSIONS = {
  kind: 'topology',
  graph: 'versions',
  clocks: [2, 4],
  cardLabels: { 'node 2 merges them': 'merges' },
  title: '',
};
const UNJUDGED = { ...VERSIONS, neutral: true };
const COUNTERS = { ...UNJUDGED, closeUp: 'counters' };
const APPLICATION = { ...VERSIONS, closeUp: 'merge', clocks: false };
const REPLICAS = { kind: 'topology', graph: 'preference-list', title: '', clocks: false };
const RULE = { kind: 'code', node: 4, listing: 'versions' };

/** @type {import('../types.js').Lesson} */
export default {
  id: 'vector-clocks',
  minutes: 4,
  terms: ['vectorClock'],
  words: {
    name: 'Dynamo: vector clocks',
    goal: 'Compare two vector clocks, and decide whether one version replaces the other.',
    setup:
      'A cart’s vector clock counts the writes made through each node. During a partition, node 2 adds salad, ' +
      'giving [n2: 2, n4: 0], and node 4 adds tea, giving [n2: 1, n4: 1]. A version replaces another only if ' +
      'every counter is at least as high.',
    steps: {
      first: 'A vector clock has a counter per writing node: n2 for node 2, n4 for node 4.',
      left: 'Node 2 adds salad, and its counter goes up to 2.',
      right: 'Cut off by a partition, node 4 misses the salad and adds tea.',
      guess: 'The two carts now have different items and different clocks.',
      heal: 'Each clock is ahead in one counter, so neither cart is newer.',
      siblings: 'The rule on node 4: neither clock is ≥ the other in every counter, so it keeps both.',
      kept: 'After the partition heals, every replica holds both carts.',
      merge: 'The application reads both carts, combines their items, and writes the result back.',
      clock: 'For the new clock, node 2 takes each maximum and adds 1 to its own counter.',
      end: 'The merged clock is ≥ both siblings in every counter, so it replaces them.',
    },
    question: 'Which cart is kept when the partition heals?',
    options: {
      salad: 'The one with salad',
      tea: 'The one with tea',
      both: 'Both',
    },
    why:
      'Each clock counted a write that the other lacked, so neither cart was newer. Dynamo keeps such siblings ' +
      'until the application merges them.',
    takeaway: 'Vector clocks detect conflicts. Application code resolves them.',
    labels: { merges: 'application merges' },
    teacher:
      'Last writer wins would keep the tea and silently lose the salad. Merging by union never loses an added ' +
      'item, but a removed item can come back (DeCandia et al. 2007, section 4.4). The simulation stores the ' +
      'clocks as dotted version vectors, and ' +
      'runs the application’s read, union and write as one request on node 2.',
    next: 'Remove an item during a partition. Does it return?',
  },
  scenario: CART_SCENARIO,
  show: [VERSIONS],
  steps: [
    // There are no versions to draw until the write arrives.
    { name: 'first', does: ['put 2 item pizza'], until: '1 s', duration: 1, during: [REPLICAS], show: [COUNTERS] },
    { name: 'left', does: ['partition 1-3 | 4-8', 'put 2 item salad'], until: '6 s', duration: 2, show: [UNJUDGED] },
    { name: 'right', does: ['put 4 item tea'], until: '6 s', duration: 2, show: [UNJUDGED] },
    { name: 'guess', asks: ['salad', 'tea', 'both'], show: [UNJUDGED] },
    { name: 'heal', does: ['heal'], until: '30 s', duration: 3, reveals: true },
    { name: 'siblings', show: [{ ...VERSIONS, compareAt: 4 }, RULE] },
    { name: 'kept', show: [{ ...REPLICAS, clocks: VERSIONS.clocks }] },
    // A write merges the siblings that it reads. Pizza is in both, so this one adds nothing else.
    { name: 'merge', does: ['put 2 item pizza'], until: '1 s', duration: 1, during: [REPLICAS], show: [APPLICATION] },
    { name: 'clock' },
    { name: 'end' },
  ],
  facts: () => ({}),
  answer: ({ main: { heal } }) => {
    const [{ siblings }] = carts(heal);
    if (siblings.length > 1) return 'both';
    return siblings[0].includes('tea') ? 'tea' : 'salad';
  },
  holds: ({ main: { heal, merge } }) =>
    allReplicasHold(heal, ITEMS) &&
    carts(heal).every(({ siblings }) => siblings.length === 2) &&
    allReplicasHold(merge, ITEMS) &&
    carts(merge).every(({ siblings }) => siblings.length === 1),
  picked: ({ main: { first } }) => carts(first).every(({ node }) => [2, 3, 4].includes(node)),
};
