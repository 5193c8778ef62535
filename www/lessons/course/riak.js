import { count } from '../../words/words.js';
import { allLivingKnow, parentOf, unaware } from '../reading.js';

const NODES = 6;
const [CRASHED, GRAFTER] = [3, 6];
const RULE = { kind: 'code', node: GRAFTER, listing: 'broadcast', blocks: ['on '] };

/** @param {string} [since] */
const tree = (since) => ({ kind: 'topology', graph: 'broadcast', title: '', since });

/** @param {string} since */
const announcements = (since) => ({ ...tree(since), messageLabels: { 'i-have': 'announce' } });

/** @param {import('../types.js').Moment} moment */
const deliveries = ({ frame }) => frame.times_heard.reduce((sum, times) => sum + times, 0);

/** @type {import('../types.js').Lesson} */
export default {
  id: 'riak',
  minutes: 4,
  terms: ['eagerLazyPush'],
  words: {
    name: 'Riak: Plumtree broadcast',
    goal: 'Describe how Plumtree builds a broadcast tree, and predict what a crash does to it.',
    setup:
      'Six nodes send updates along a tree of eager links, rooted at node 1. Their other links are lazy: once a ' +
      'second, these carry only the IDs of new updates. Node 6 has an eager link to its parent, node 3, and a ' +
      'lazy link to node 1. Node 3 crashes.',
    steps: {
      first: [
        'Node 1 sends an update to its peers.',
        'Each node forwards an update to one or two peers: {second} new copies, {duplicates} duplicates.',
      ],
      prune: 'A node that gets a duplicate replies PRUNE: “no more full updates on this link.”',
      second: [
        'Node 1 sends a second update.',
        'Pruned links are lazy. The rest form a tree: the next update needs only {second} copies.',
      ],
      ids: 'Both ends of each lazy link periodically announce new update IDs: IHAVE.',
      guess: 'Node 3 has crashed, and node 1 has a new update.',
      stall: 'The update travels down the tree, but node 6 has no eager link left.',
      announce: 'Node 1 announces the update on its lazy link as usual: an IHAVE reaches node 6.',
      rule: 'Node 6 lacks that update, so it asks for it with a GRAFT.',
      graft: [
        'Node 1 receives the GRAFT and sends the update.',
        'The GRAFT turns the lazy link eager, and node 1 sends the update over it.',
      ],
      end: 'The tree has repaired itself around the crashed node.',
    },
    question: 'When does node\u00a06 get that update?',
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
      duplicate: 'duplicate',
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
    next: 'Kill node 2 and inject another update.',
  },
  scenario: `gossip 1; protocol riak; nodes ${NODES}; seed 1139; set latency 50ms`,
  show: [tree()],
  steps: [
    {
      name: 'first',
      does: ['inject 1 {pizza}'],
      until: '160 ms',
      duration: 4,
      show: [{ ...tree(), messageLabels: { broadcast: 'duplicate' } }],
    },
    { name: 'prune', until: '50 ms', duration: 1, show: [{ ...tree('prune'), messageLabels: { prune: 'prune' } }] },
    { name: 'second', does: ['inject 1 {sushi}'], until: '150 ms', duration: 3 },
    { name: 'ids', until: '1850 ms', duration: 3, show: [announcements('ids')] },
    { name: 'guess', does: [`kill ${CRASHED}`, 'inject 1 {pizza}'], asks: ['same', 'late', 'never'] },
    { name: 'stall', until: '200 ms', duration: 3 },
    { name: 'announce', until: { message: 'i-have', to: GRAFTER }, duration: 2, show: [announcements('announce')] },
    {
      name: 'rule',
      until: '20 ms',
      duration: 1,
      show: [{ ...tree('rule'), messageLabels: { graft: 'graft' } }, RULE],
    },
    { name: 'graft', until: 'all know', duration: 4, reveals: true, show: [tree('graft')] },
    { name: 'end' },
  ],
  facts: ({ main: { first, second } }) => ({
    second: count(deliveries(second)),
    duplicates: count(first.frame.redundant),
  }),
  answer: ({ main: { stall, graft } }) => (unaware(stall) === 0 ? 'same' : allLivingKnow(graft) ? 'late' : 'never'),
  holds: ({ main: { first, ids, stall, graft } }) =>
    [first, ids, graft].every(allLivingKnow) &&
    first.frame.redundant > 0 &&
    !graft.frame.heard_at.some((at) => at > stall.from + 4e6),
  odds: {
    exact: { share: 0.945, runs: 400, happens: ({ main: { ids } }) => deliveries(ids) === NODES - 1 },
  },
  picked: ({ main: { second, ids, announce, graft } }) =>
    allLivingKnow(second) && deliveries(ids) === NODES - 1 &&
    deliveries(second) === NODES - 1 && unaware(announce) === 1 && parentOf(graft, GRAFTER) === 1,
};
