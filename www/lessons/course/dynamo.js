import { allReplicasHold, CART_SCENARIO, carts } from '../carts.js';
import { onRing } from '../places.js';

const [CLIENT, COORDINATOR, FALLBACK, SECOND_FALLBACK] = [1, 2, 5, 7];
const CRASHED = [3, 4];
const REPLICAS = [COORDINATOR, ...CRASHED];
const PREFERENCE_LIST = [...REPLICAS, FALLBACK, SECOND_FALLBACK];
const READ = `get ${CLIENT}`;
const ANSWERED = { message: 'answer', to: CLIENT };

/** Each node's share of the way around the ring, clockwise from the top. `picked` checks their order. */
const TURNS = { 2: 0.73, 3: 0.93, 4: 0.1, 5: 0.26, 7: 0.43 };
const UPRIGHT_TURNS = { 2: 0.97, 3: 0.19, 4: 0.39, 5: 0.53, 7: 0.75 };
/** @type {import('../../stage/staging.js').RingSpec} */
const RING = {
  oval: { center: [58, 49], radii: [24, 36], key: 0.55 },
  upright: { center: [50, 49], radii: [39, 25], key: 0.87 },
  last: SECOND_FALLBACK,
  labels: { key: 'key', list: 'list' },
};
const NAMED = { ring: { ...RING, isNamed: true } };

/** @type {import('../../stage/staging.js').CardSpec[]} */
const CARTS = REPLICAS.map((node) => ({
  node,
  rows: [{ row: 'key', label: '' }],
  side: node === COORDINATOR ? 'left' : ['right', 'below'],
}));
/** @type {Omit<import('../../stage/staging.js').CardSpec, 'node'>} */
const HINT = { rows: [{ row: 'hint', label: '' }], optional: true, side: ['right', 'below'] };
const REPLICA_ROLES = Object.fromEntries(REPLICAS.map((node) => [node, 'replica']));
const ROLES = { [CLIENT]: 'client', ...REPLICA_ROLES };
/** @type {import('../types.js').StageView} */
const HINTS = {
  tags: { ...ROLES, [FALLBACK]: 'fallback', [SECOND_FALLBACK]: 'fallback' },
  cards: [
    ...CARTS,
    { ...HINT, node: FALLBACK, title: 'forThree' },
    { ...HINT, node: SECOND_FALLBACK, title: 'forFour' },
  ],
};
/** A task can send a hint to any member, so all of them stand on its ring. */
const TASK_TURNS = { 2: 0.8, 3: 0.93, 4: 0.07, 5: 0.21, 7: 0.33, 8: 0.43, 6: 0.52, 1: 0.61 };
const UPRIGHT_TASK_TURNS = { 2: 0, 3: 0.14, 4: 0.27, 5: 0.39, 7: 0.5, 8: 0.61, 6: 0.73, 1: 0.86 };
/** @type {import('../../stage/staging.js').RingSpec} */
const TASK_RING = {
  ...RING,
  oval: { center: [50, 49], radii: [25, 36], key: 0.675 },
  upright: { center: [50, 49], radii: [39, 33], key: 0.93 },
};
/** @type {import('../types.js').StageView} */
const TASK = {
  isPlain: true,
  badges: false,
  tags: REPLICA_ROLES,
  messages: { order: { label: 'add' }, answer: { label: 'done' } },
  traffic: { kinds: ['order', 'write', 'answer'] },
  ring: TASK_RING,
  places: onRing(TASK_RING.oval, Object.entries(TASK_TURNS)),
  upright: onRing(TASK_RING.upright, Object.entries(UPRIGHT_TASK_TURNS)),
  cards: [
    ...CARTS.map((card) => (card.node === 3 ? { ...card, side: /** @type {const} */ ('left') } : card)),
    ...[FALLBACK, SECOND_FALLBACK, 8, 6, CLIENT].map((node) => ({ ...HINT, node })),
  ],
};
const RETRY_TIMERS = [FALLBACK, SECOND_FALLBACK].map((node) => ({ node, id: 'retry-and-handoff', label: 'retry' }));
const MESSAGES = { write: { row: 'key' }, written: { label: 'ack' }, found: { row: 'value' } };
/** @type {import('../types.js').StageView} */
const WRITING = {
  traffic: { kinds: ['order', 'write', 'written', 'answer'], nodes: [COORDINATOR] },
  tallies: [{ node: COORDINATOR, id: 'acks', label: 'acks', side: ['below', 'left'] }],
};
/** @type {import('../types.js').StageView} */
const READING = {
  messages: { ...MESSAGES, order: { label: 'get' }, answer: { row: 'value', label: 'cart' } },
  traffic: { kinds: ['order', 'read', 'found', 'answer'] },
};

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
 * Lists the nodes in the engine's order around the ring, from the coordinator on.
 * @param {import('../types.js').Moment} moment
 */
function ringOrder({ frame: { range_node: nodes, range_last: tokens } }) {
  const order = [...nodes.keys()].sort((a, b) => tokens[a] - tokens[b]).map((k) => nodes[k]);
  const start = order.indexOf(COORDINATOR);
  return [...order.slice(start), ...order.slice(0, start)];
}

/** @type {import('../types.js').Lesson} */
export default {
  id: 'dynamo',
  minutes: 4,
  nextControls: { actions: ['put'], hasCount: false },
  nextActions: ['kill 3', 'write'],
  terms: ['consistentHashing', 'quorum', 'hintedHandoff'],
  nextView: TASK,
  words: {
    name: 'Dynamo: hinted handoff',
    goal: 'Trace a write to Dynamo’s replicas, and work out when it reaches its quorum.',
    setup:
      'A shopping cart’s preference list begins with nodes 2, 3, 4, 5 and 7, and the first N = 3 store it. A write ' +
      'succeeds once W = 2 nodes have stored it. Nodes 3 and 4 crash, and then the client adds soup.',
    steps: {
      ring: 'Dynamo stores a shopping cart on N = 3 nodes: the first three of its preference list.',
      write: 'Node 2 adds pizza for the client, and replies once W = 2 nodes have written it: a write quorum.',
      read: 'A read waits for R = 2 of the 3. Any two include a node of the write quorum: R + W > N.',
      guess: 'Two of the three replicas crash. A write still needs W = 2 copies.',
      fallback: 'The client reads its cart before it adds soup. With 3 and 4 down, node 2 asks nodes 5 and 7.',
      hint: 'Fallbacks 5 and 7 keep the write for 3 and 4, as hints. These count toward W: a sloppy quorum.',
      stale: 'The price: if 3 and 4 restart and 2 crashes now, the client reads a cart without the soup.',
      handoff: 'Rewind, with node 2 still up. The handoff: 5 and 7 deliver their hints, then delete them.',
      end: 'Nodes 3 and 4 have the soup that was added while they were down.',
    },
    question: 'The client adds soup. What happens to the write?',
    options: {
      refused: 'It is refused',
      waits: 'It waits for a restart',
      succeeds: 'It succeeds',
    },
    why:
      'Gossip tells every node the ring, so each knows who is next in a preference list. Hints on those nodes count ' +
      'toward W. Until the handoff, R + W > N no longer guarantees a fresh read.',
    takeaway: 'Hints keep writes available.',
    labels: {
      key: 'hash(cart)',
      list: 'preference list',
      omitted: 'nodes 6 and 8 are not involved',
      client: 'client',
      replica: 'replica',
      fallback: 'fallback',
      forThree: 'hint for 3',
      forFour: 'hint for 4',
      add: 'add',
      get: 'read cart',
      cart: 'cart: {value}',
      done: 'done',
      read: 'read',
      lost: 'lost',
      ack: 'ack',
      acks: 'Written',
      retry: 'retry',
    },
    teacher:
      'This is Amazon’s Dynamo (2007) with N = 3 and R = W = 2. A hint counts toward W, which makes the quorum ' +
      '“sloppy”: a read can miss a recent write. The stale read is from a second run, in which node 2 crashes. Node 1 ' +
      'stands for the client: it forwards each request to the first replica that answers. It is on the ring too, ' +
      'like nodes 6 and 8, but only the preference list is drawn there, in order but not to scale. Real nodes have ' +
      'many tokens each. Gossip spreads only ring membership, which a crash does not change. DynamoDB is a different ' +
      'system: it elects leaders and does not gossip.',
    next: '{click} node 3 to kill it, then press “Add to cart”. Who keeps the hint?',
    nextAnswer:
      'Node 5. It is the first node after the three replicas in the preference list, so it is the fallback for node ' +
      '3.',
  },
  scenario: `${CART_SCENARIO}; set retry-interval 1s; set latency 40ms..60ms`,
  view: {
    places: { ...onRing(RING.oval, Object.entries(TURNS)), [CLIENT]: [10, 14] },
    upright: { ...onRing(RING.upright, Object.entries(UPRIGHT_TURNS)), [CLIENT]: [84, 3] },
    ring: RING,
    tags: ROLES,
    cards: CARTS,
    messages: { ...MESSAGES, order: { label: 'add' }, answer: { label: 'done' } },
    traffic: { kinds: [] },
    trail: true,
    color: 'plain',
    badges: false,
  },
  steps: [
    { name: 'ring', view: NAMED },
    { name: 'write', does: [`put ${CLIENT} item pizza`], until: '400 ms', duration: 7, view: WRITING },
    { name: 'read', does: [READ], until: ANSWERED, duration: 5, view: READING },
    { name: 'guess', does: [`kill ${CRASHED}`], asks: ['refused', 'waits', 'succeeds'], view: NAMED },
    {
      name: 'fallback',
      does: [`put ${CLIENT} item soup`],
      // Ends when both fallbacks have been asked.
      until: '204 ms',
      duration: 5,
      view: {
        tags: HINTS.tags,
        // A phone has no room for “read (lost)” between two arrows.
        messages: { order: { label: 'add' }, read: { label: 'read', rejected: 'lost' } },
        traffic: { kinds: ['order', 'read'] },
        trail: ['read'],
      },
    },
    {
      name: 'hint',
      // The length fits this seed, so that the stale read ends before the next handoff.
      until: '350 ms',
      duration: 6,
      reveals: true,
      view: { ...HINTS, ...WRITING },
    },
    {
      name: 'stale',
      on: 'reader',
      does: [`restart ${CRASHED}`, `kill ${COORDINATOR}`, READ],
      until: ANSWERED,
      duration: 6,
      view: { ...HINTS, ...READING, messages: { ...READING.messages, read: { to: CRASHED } } },
    },
    {
      name: 'handoff',
      on: 'main',
      does: [`restart ${CRASHED}`],
      until: '1200 ms',
      duration: 7,
      view: { ...HINTS, traffic: { kinds: ['write'] }, timers: RETRY_TIMERS },
    },
    { name: 'end', on: 'main', until: '5 s', duration: 0.5, view: HINTS },
  ],
  casts: { reader: {} },
  facts: () => ({}),
  answer: ({ main: { hint } }) =>
    [undefined, ...CRASHED].flatMap((owner) => withSoup(hint, owner)).length >= 2 ? 'succeeds' : 'refused',
  holds: ({ main: { guess, hint, end } }) =>
    carts(guess).every(({ siblings }) => siblings.join() === 'pizza') &&
    withSoup(hint).every((node) => !CRASHED.includes(node)) &&
    allReplicasHold(end, ['pizza', 'soup']) &&
    CRASHED.every((owner) => carts(end, owner).length === 0),
  // Only one replica has the soup, so the quorum depends on a hint.
  picked: ({ main: { write, hint, handoff }, reader: { stale } }) =>
    allReplicasHold(write, ['pizza']) &&
    carts(write).every(({ node }) => REPLICAS.includes(node)) &&
    [undefined, ...CRASHED].map((owner) => withSoup(hint, owner)).join() ===
      [COORDINATOR, FALLBACK, SECOND_FALLBACK].join() &&
    ringOrder(write).join() === [...PREFERENCE_LIST, 8, 6, CLIENT].join() &&
    stale.messages.some(({ from, to, at }) => CRASHED.includes(from) && to === CLIENT && at === stale.at) &&
    !withSoup(stale).some((node) => CRASHED.includes(node)) &&
    CRASHED.every((owner) => carts(handoff, owner).length === 0),
};
