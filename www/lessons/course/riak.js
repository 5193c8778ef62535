import { count } from '../../words/words.js';
import { allLivingKnow, parentOf, unaware } from '../reading.js';

const NODES = 6;
const [CRASHED, GRAFTER] = [3, 6];

/** @param {string[]} kinds */
const only = (...kinds) => ({ traffic: { kinds } });

/** @param {import('../types.js').Moment} moment */
const deliveries = ({ frame }) => frame.times_heard.reduce((sum, times) => sum + times, 0);

/** @type {import('../types.js').Lesson} */
export default {
  id: 'riak',
  minutes: 3,
  nextControls: { actions: ['restart'] },
  nextActions: ['restart 3'],
  terms: ['eagerLazyPush'],
  // The replicas of stored data play no part in a broadcast.
  nextView: { tags: { 4: '', 5: '', 6: '' } },
  words: {
    name: 'Riak: Plumtree broadcast',
    goal: 'Describe how Plumtree builds a broadcast tree, and predict what a crash does to it.',
    setup:
      'Six nodes send updates of the cluster’s metadata along a tree of eager links, rooted at node 1. Their other ' +
      'links are lazy: once a second, these carry only the IDs of new updates. Node 6 has an eager link to its ' +
      'parent, node 3, and a lazy link to node 1. Node 3 crashes.',
    steps: {
      first: [
        'Riak sends its cluster’s settings, but not stored data, to every node with Plumtree.',
        'At first, Riak’s Plumtree floods along preset one-way links: {second} new copies, but {duplicates} duplicates.',
      ],
      prune: 'A node that gets a duplicate replies PRUNE: “no more full updates on this link.”',
      second: [
        'Node 1 sends a second update.',
        'Pruned links are lazy. The rest are eager and form a tree with one route per node: {second} copies.',
      ],
      guess: 'Lazy links carry only update IDs, once a second. Next, node 3 crashes and node 1 writes.',
      announce: [
        'The update travels down the tree.',
        'The tree misses node 6, but the update’s ID reaches it over a lazy link: IHAVE.',
      ],
      graft: [
        'Node 6 lacks that update, so it asks for it.',
        'Node 6 lacks that update and replies GRAFT. The link turns eager, and node 1 sends the update.',
      ],
      end: 'The tree has repaired itself around the crashed node.',
    },
    question: 'When does node\u00a06 get the update?',
    options: {
      same: 'As fast as before',
      late: 'After a delay',
      never: 'Never',
    },
    why:
      'PRUNE makes a redundant link lazy, and GRAFT makes it eager again. Riak grafts at the first IHAVE; the ' +
      'original Plumtree first waits for a timeout.',
    takeaway: 'A tree makes broadcast cheap. Lazy links repair the tree.',
    labels: {
      announce: 'IHAVE(id)',
      prune: 'PRUNE',
      graft: 'GRAFT',
    },
    teacher:
      'Riak spreads cluster metadata with Plumtree (Leitão, Pereira and Rodrigues 2007). The counts include only ' +
      'messages that carry the update. The second update has no duplicates in {exact} of runs: an IHAVE can ' +
      'overtake an update and cause a needless GRAFT. Each node also starts with one random lazy link; with this ' +
      'seed, they coincide with the links of the flood. Key ownership is gossiped separately, and stored values ' +
      'are compared with Merkle trees.',
    next: 'Press Restart to bring node 3 back. Does it get the update that it missed?',
    nextAnswer:
      'Yes, typically within about a second. A peer keeps announcing the update with IHAVE, so node 3 asks for it ' +
      'with GRAFT.',
  },
  scenario: `gossip 8; protocol riak; nodes ${NODES}; seed 1139; set latency 50ms`,
  view: {
    places: { 1: [50, 8], 2: [28, 42], 3: [72, 42], 4: [40, 88], 5: [12, 88], 6: [58, 88] },
    upright: { 1: [55, 8], 2: [18, 36], 3: [88, 44], 4: [40, 68], 5: [10, 90], 6: [68, 90] },
    tags: { 1: '' },
    messages: {
      prune: { label: 'prune' },
      'i-have': { label: 'announce' },
      graft: { label: 'graft' },
    },
    ...only('broadcast'),
    trail: true,
    badges: false,
    counts: false,
  },
  steps: [
    { name: 'first', does: ['inject 1'], until: '160 ms', duration: 5, view: { links: false } },
    { name: 'prune', until: '50 ms', duration: 2, view: only('prune') },
    { name: 'second', does: ['inject 1'], until: '150 ms', duration: 4 },
    // Waits until the lazy links have announced the earlier updates.
    { name: 'guess', until: '1850 ms', duration: 0.5, asks: ['same', 'late', 'never'], view: only() },
    {
      name: 'announce',
      does: [`kill ${CRASHED}`, 'inject 1'],
      // Ends just before the IHAVE arrives, which turns the link eager at node 6.
      until: '278 ms',
      duration: 6,
      view: { ...only('broadcast', 'i-have'), inFlight: true },
    },
    {
      name: 'graft',
      until: 'all know',
      duration: 4,
      reveals: true,
      view: { traffic: { kinds: ['graft', 'broadcast'], nodes: [1] } },
    },
    { name: 'end' },
  ],
  facts: ({ main: { first, second } }) => ({
    second: count(deliveries(second)),
    duplicates: count(first.frame.redundant),
  }),
  answer: ({ main: { announce, graft } }) =>
    unaware(announce) === 0 ? 'same' : allLivingKnow(graft) ? 'late' : 'never',
  holds: ({ main: { first, guess, announce, graft } }) =>
    [first, guess, graft].every(allLivingKnow) &&
    first.frame.redundant > 0 &&
    !graft.frame.heard_at.some((at) => at > announce.from + 4e6),
  odds: {
    exact: { share: 0.945, runs: 400, happens: ({ main: { guess } }) => deliveries(guess) === NODES - 1 },
  },
  picked: ({ main: { second, guess, announce, graft } }) =>
    allLivingKnow(second) &&
    [second, guess].every((moment) => deliveries(moment) === NODES - 1) &&
    unaware(announce) === 1 &&
    graft.messages.some(({ from, to, at }) => from === 1 && to === GRAFTER && at < announce.at + 10_000) &&
    parentOf(graft, GRAFTER) === 1,
};
