import { allReplicasHold, CART_SCENARIO, carts } from '../carts.js';

const ITEMS = ['pizza', 'salad', 'tea'];
const VERSIONS = { kind: 'topology', graph: 'versions', clocks: [2, 4], title: '' };
const UNJUDGED = { ...VERSIONS, neutral: true };

/** @type {import('../types.js').Lesson} */
export default {
  id: 'vector-clocks',
  minutes: 4,
  nextControls: { actions: ['put'] },
  nextActions: ['write'],
  terms: ['vectorClock'],
  nextShow: [{ ...VERSIONS, clocks: true }],
  words: {
    name: 'Dynamo: vector clocks',
    goal: 'Compare two vector clocks, and decide whether one version replaces the other.',
    setup:
      'A cart’s vector clock counts the writes made through each node. During a partition, node 2 adds salad, ' +
      'giving [n2: 2, n4: 0], and node 4 adds tea, giving [n2: 1, n4: 1]. A version replaces another only if ' +
      'every counter is at least as high.',
    steps: {
      first: 'Which copy of a cart is newer? Its vector clock counts writes via node 2 (n2) and node 4 (n4).',
      left: 'Node 2 adds salad, and its counter goes up to 2.',
      right: 'A partition hides the salad from node 4. It adds tea, and its own counter goes up to 1.',
      guess: 'One version replaces another only if it is at least as high in every counter.',
      heal: 'Each clock is ahead in one counter, so neither cart is newer. Both are kept as siblings.',
      merge: 'The application reads both carts, combines their items, and writes through node 2.',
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
    teacher:
      'Last writer wins would keep the tea and silently lose the salad. Merging by union never loses an added ' +
      'item, but a removed item can come back (DeCandia et al. 2007, section 4.4). The simulation stores the ' +
      'clocks as dotted version vectors, and ' +
      'runs the application’s read, union and write as one request on node 2.',
    next: 'Press “Add to cart”. Which counter goes up, and is the merged version replaced?',
    nextAnswer:
      'The counter of the replica that coordinates the write goes up by one. The new clock includes all of the ' +
      'merged one, so the new version replaces it.',
  },
  // With R = 1, a replica writes without waiting for a read, so the first step has a version to draw at once.
  scenario: `${CART_SCENARIO}; set r 1`,
  show: [VERSIONS],
  steps: [
    { name: 'first', does: ['put 2 item pizza'], until: '1 s', duration: 0.5, show: [UNJUDGED] },
    { name: 'left', does: ['partition 1-3 | 4-8', 'put 2 item salad'], until: '6 s', duration: 1, show: [UNJUDGED] },
    { name: 'right', does: ['put 4 item tea'], until: '6 s', duration: 1, show: [UNJUDGED] },
    { name: 'guess', asks: ['salad', 'tea', 'both'], show: [UNJUDGED] },
    { name: 'heal', does: ['heal'], until: '30 s', duration: 3, reveals: true },
    // A write merges the siblings that it reads. Pizza is in both, so this one adds nothing else.
    { name: 'merge', does: ['put 2 item pizza'], until: '1 s', duration: 1 },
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
