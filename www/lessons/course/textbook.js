import { count } from '../../words/words.js';
import { treeOf, treeView } from '../gossip-tree.js';
import { allLivingKnow, roundsOf, unaware } from '../reading.js';

const NODES = 15;
/** Node n's children are 2n and 2n + 1. */
const TREE = `lists ${[1, 2, 3, 4, 5, 6, 7].map((node) => `${node}:${2 * node},${2 * node + 1}`).join(' ')}`;

/**
 * Returns a node's place in the planned tree.
 * @param {number} node
 * @returns {[number, number]}
 */
function placeOf(node) {
  const level = Math.floor(Math.log2(node));
  return [(100 * (node - 2 ** level + 0.5)) / 2 ** level, 8 + 28 * level];
}

const PLACES = Object.fromEntries(Array.from({ length: NODES }, (_, i) => [i + 1, placeOf(i + 1)]));
const GROWN = [{ kind: 'tree', data: (/** @type {import('../types.js').Takes} */ { main }) => treeOf(main.gossip) }];
const CRASH = ['kill 2', 'inject 1 {pizza}'];

/** @param {import('../types.js').Moment} moment */
const sent = ({ frame }) => frame.sent;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'diagram',
  minutes: 3,
  nextControls: { actions: ['kill', 'inject'] },
  nextActions: ['kill', 'kill', 'kill', 'inject'],
  terms: ['fanout'],
  words: {
    name: 'Ideal and real gossip trees',
    goal: 'Compare a planned broadcast tree with gossip, in messages sent and in fault tolerance.',
    setup:
      'A planned tree reaches 15 nodes with 14 messages, but a crash cuts off a whole branch. In gossip, each ' +
      'informed node tells two random peers in every round. One of the 15 nodes has crashed.',
    steps: {
      plan: [
        'Why not plan the routes? Each node passes “{pizza}” to the two nodes below it.',
        'A planned tree wastes nothing: {planned} messages reach all 15 nodes in three rounds.',
      ],
      broken: [
        'Now the same plan, but node 2 has crashed.',
        'One crash cuts off a whole branch: {cutOff} running nodes never get the update.',
      ],
      guess: [
        'The same crash, with gossip instead of a plan.',
        'This gossip never stops: each round, informed nodes tell two random peers (fanout 2).',
      ],
      gossip: [
        'Each node is drawn below the one that told it first. Small circles are duplicates.',
        'Gossip brings {useful} new copies and {duplicates} duplicates (small circles). Not drawn: {lost} sent to node 2.',
      ],
      end: 'The plan is fragile. Gossip kept sending and reached every live node.',
    },
    question: 'The plan needs 14 messages. How many will gossip need?',
    options: {
      same: 'About 14',
      more: 'About 20',
      double: '28 or more',
    },
    result: '{sent} messages',
    why:
      'A plan gives each node one route, so every message counts and every crash hurts. Random choices cause ' +
      'duplicates, but they also give each node many routes.',
    takeaway: 'Duplicates are the price of not depending on a plan.',
    teacher:
      'The planned tree is the same protocol, with each node linked only to its two children. The count stops when ' +
      'the last node has the update; the nodes cannot tell when that is. Plumtree, in the Riak lesson, combines ' +
      'the two: it sends along a tree, and repairs the tree by gossip.',
    next: 'Press Kill three times, then Inject. Does gossip still reach every running node?',
    nextAnswer:
      'Yes, all of them. Nodes keep picking new random peers, so a crash wastes some messages but blocks no ' +
      'route.',
  },
  scenario: `gossip 8; protocol rumor; nodes ${NODES}; seed 1; set clock rounds; set mode push; set fanout 2`,
  view: { places: PLACES, counts: false, paths: 'plain' },
  views: { tree: treeView },
  steps: [
    { name: 'plan', on: 'plan', does: ['inject 1 {pizza}'], until: 'all know', duration: 4 },
    { name: 'broken', on: 'broken', does: CRASH, until: '3 rounds', duration: 4, view: { trail: true } },
    { name: 'guess', on: 'main', does: CRASH, until: '1 round', duration: 1.5, asks: ['same', 'more', 'double'] },
    { name: 'gossip', on: 'main', until: 'all know', duration: 5, reveals: true, show: GROWN },
    { name: 'end', on: 'main', show: ['stage', ...GROWN], phone: 'stage', view: { paths: false } },
  ],
  casts: {
    plan: { topology: TREE, knobs: { stop: 'sends', k: '2' } },
    broken: { topology: TREE, knobs: { stop: 'sends', k: '2' } },
  },
  facts: ({ main: { gossip }, plan, broken }) => ({
    planned: count(sent(plan.plan)),
    cutOff: count(unaware(broken.broken)),
    sent: count(sent(gossip)),
    useful: count(gossip.frame.knows - 1),
    duplicates: count(gossip.frame.delivered - (gossip.frame.knows - 1)),
    lost: count(sent(gossip) - gossip.frame.delivered),
  }),
  answer: ({ main: { gossip } }) => (sent(gossip) < 17 ? 'same' : sent(gossip) < 28 ? 'more' : 'double'),
  holds: ({ main, plan, broken }) =>
    sent(plan.plan) === NODES - 1 && roundsOf(plan.plan) === 3 && unaware(broken.broken) === 6 &&
    allLivingKnow(main.gossip) && sent(main.gossip) > sent(plan.plan),
  picked: ({ main }) => main.guess.frame.knows === 3 && roundsOf(main.gossip) === 3,
};
