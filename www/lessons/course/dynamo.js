import { allReplicasHold, CART_SCENARIO, carts } from '../carts.js';

const [CLIENT, COORDINATOR, FALLBACK, SECOND_FALLBACK] = [1, 2, 5, 7];
const READER = 3;
const CRASHED = [3, 4];
const REPLICAS = [COORDINATOR, ...CRASHED];
const ADD_SOUP = `put ${CLIENT} item soup`;

/** @param {string} [since] */
const ring = (since) => ({
  kind: 'topology',
  graph: 'preference-list',
  title: '',
  clocks: false,
  cardLabels: { 'Hint released': 'delivered' },
  since,
});
const QUORUMS = { ...ring(), quorum: 2, weight: 2 };
/**
 * @param {string} step
 * @param {number[]} nodes
 * @param {Record<string, string>} messageLabels The kinds of message to draw. Hints and handoffs are ordinary writes.
 */
const messages = (step, nodes, messageLabels) => ({
  kind: 'sequence',
  nodes,
  messageKinds: Object.keys(messageLabels),
  messageLabels,
  hide: ['timer', 'timeout', 'order', 'command', 'verdict', 'disconnect', 'restart'],
  since: step,
  until: step,
  title: '',
});
const REPLIES = { written: 'ack', answer: 'done' };
const PIZZA = { order: 'addPizza', write: 'write' };
const WRITE = messages('write', [CLIENT, ...REPLICAS], PIZZA);
const QUORUM = messages('write', [CLIENT, ...REPLICAS], { ...PIZZA, ...REPLIES });
const READ = { ...messages('read', [READER, 4, COORDINATOR], { read: 'read', found: 'read' }), itemsOf: 'found' };
const STALE_READ = { ...READ, since: 'stale', until: 'handoff' };
const SLOPPY = messages('hint', [CLIENT, COORDINATOR, FALLBACK, SECOND_FALLBACK], { order: 'addSoup', write: 'write', ...REPLIES });
const HINT = messages('rule', [COORDINATOR, FALLBACK], { write: 'firstHint', written: 'ack' });
const RULE = { kind: 'code', node: FALLBACK, listing: 'handoff', blocks: ['on write'], weight: 1.3 };
const HANDOFF = messages('handoff', [FALLBACK, ...CRASHED, SECOND_FALLBACK], { write: 'handoff', written: 'ack' });

/**
 * Lists the nodes that have the soup in their cart, or in their hint for `owner`.
 * @param {import('../types.js').Moment} moment
 * @param {number} [owner]
 */
const withSoup = (moment, owner) =>
  carts(moment, owner)
    .filter(({ siblings }) => siblings[0].includes('soup'))
    .map(({ node }) => node);

/**
 * Returns the first replica that the reader heard from.
 * @param {import('../types.js').Moment} moment
 */
const firstReply = (moment) =>
  moment.messages.filter(({ from, to }) => to === READER && REPLICAS.includes(from)).sort((a, b) => a.at - b.at)[0]?.from;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'dynamo',
  minutes: 5,
  terms: ['quorum', 'hintedHandoff'],
  words: {
    name: 'Dynamo: hinted handoff',
    goal: 'Trace a write through Dynamo’s ring, and work out when it reaches its quorum.',
    setup:
      'Eight nodes form a ring, and nodes 2, 3 and 4 store a shopping cart. A write succeeds once two nodes have ' +
      'stored it. Nodes 3 and 4 crash, and then the customer adds soup.',
    steps: {
      ring: 'Consistent hashing assigns the cart “lunch” to the three nodes after its hash.',
      write: 'Node 1 forwards a request to add pizza. Node 2 stores it and writes to nodes 3 and 4.',
      quorum: 'Node 2 replies after the first ack. With its own copy, that makes two: a quorum.',
      read: 'A read counts node 3’s copy and the first reply. The quorums overlap: 2 + 2 > 3.',
      guess: 'Two of the three replicas crash. The write quorum is still two copies.',
      hint: 'The next live nodes, 5 and 7, store the cart as hints: copies held for another node.',
      sloppy: 'Node 5’s hint counts as the second copy, so node 2 replies. This is a sloppy quorum.',
      rule: 'The rule: node 5 is not the intended replica, so it stores a hint for node 3, then acks.',
      back: 'Nodes 3 and 4 restart. Their carts still lack the soup.',
      stale: 'The price: now the quorums do not overlap. The soup comes too late for this read.',
      handoff: 'The handoff: nodes 5 and 7 deliver their hints to nodes 3 and 4.',
      end: 'Nodes 3 and 4 have the soup that was added while they were down.',
    },
    question: 'The customer adds soup. What happens to the write?',
    options: {
      refused: 'It is refused',
      waits: 'It waits for a restart',
      succeeds: 'It succeeds',
    },
    why: 'Hints count toward the quorum. The price: until the handoff, a read from nodes 3 and 4 can miss the soup.',
    takeaway: 'Hints keep writes available.',
    labels: {
      needed: 'Write quorum: 2 copies',
      handoff: 'handoff',
      read: 'read',
      addPizza: 'add pizza',
      addSoup: 'add soup',
      write: 'write',
      ack: 'ack',
      done: 'done',
      firstHint: 'write for node 3',
      delivered: 'Hint delivered',
    },
    teacher:
      'This is Amazon’s Dynamo (2007) with N = 3 and R = W = 2. A hint counts toward W, which makes the quorum ' +
      '“sloppy”: a read can miss a recent write. The stale read is a side run, stopped just ' +
      'before node 2’s late reply triggers read repair. ' +
      'Each node has one token here, drawn in order but not to scale; ' +
      'real nodes have many. Gossip spreads only ring membership, which a crash does not change. DynamoDB is a ' +
      'different system: it elects leaders and does not gossip.',
    next: 'Kill nodes 2, 3 and 4. Which nodes take a write?',
  },
  scenario: CART_SCENARIO,
  steps: [
    { name: 'ring', show: [ring()] },
    {
      name: 'write',
      does: [`put ${CLIENT} item pizza`],
      until: '1 s',
      duration: 3,
      show: [WRITE, { ...ring('write'), weight: 2 }],
    },
    { name: 'quorum', show: [QUORUM, QUORUMS] },
    { name: 'read', on: 'reader', does: [`get ${READER}`], until: '1 s', duration: 3, show: [READ, QUORUMS] },
    { name: 'guess', does: [`kill ${CRASHED}`], asks: ['refused', 'waits', 'succeeds'], show: [{ ...ring(), title: 'needed' }] },
    { name: 'hint', on: ['main', 'staleReader'], does: [ADD_SOUP], until: '3 s', duration: 4, reveals: true, show: [ring('hint')] },
    { name: 'sloppy', on: 'main', show: [SLOPPY, QUORUMS] },
    // The same write again, stopped while it is still the last thing that node 5 handled.
    {
      name: 'rule',
      on: 'fallback',
      does: [ADD_SOUP],
      until: { message: 'written', from: FALLBACK, to: COORDINATOR },
      duration: 2,
      show: [HINT, RULE],
    },
    { name: 'back', does: [`restart ${CRASHED}`], until: '1 ms', duration: 0.5, show: [ring()] },
    // This read has its own run, which ends just before node 2's late reply triggers read repair.
    {
      name: 'stale',
      on: 'staleReader',
      does: [`get ${READER}`],
      until: '128 ms',
      duration: 3,
      show: [STALE_READ, QUORUMS],
    },
    { name: 'handoff', until: '20 s', duration: 4, show: [HANDOFF, ring('handoff')] },
    { name: 'end', show: [ring('handoff')] },
  ],
  casts: { reader: {}, fallback: {}, staleReader: {} },
  facts: () => ({}),
  answer: ({ main: { hint } }) =>
    [undefined, ...CRASHED].flatMap((owner) => withSoup(hint, owner)).length >= 2 ? 'succeeds' : 'refused',
  holds: ({ main: { write, back, handoff } }) =>
    !withSoup(back).some((node) => CRASHED.includes(node)) &&
    allReplicasHold(write, ['pizza']) &&
    allReplicasHold(handoff, ['pizza', 'soup']) &&
    CRASHED.every((owner) => carts(handoff, owner).length === 0),
  // Only one replica has the soup, so the quorum depends on a hint.
  picked: ({ main: { write, hint }, reader, staleReader: { stale } }) =>
    [reader.read, stale].every((moment) => firstReply(moment) === 4) &&
    !withSoup(stale).some((node) => CRASHED.includes(node)) &&
    carts(write).every(({ node }) => REPLICAS.includes(node)) &&
    [undefined, ...CRASHED].map((owner) => withSoup(hint, owner)).join() ===
      [COORDINATOR, FALLBACK, SECOND_FALLBACK].join(),
};
