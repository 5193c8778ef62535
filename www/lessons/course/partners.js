import { count } from '../../words/words.js';
import { onRing } from '../places.js';
import { allLivingKnow, parentOf } from '../reading.js';

const NODES = 12;
/** A ring in which each node also knows its neighbors' neighbors. */
const FOUR_PARTNERS = Array.from({ length: NODES }, (_, i) => {
  const partners = [-2, -1, 1, 2].map((offset) => ((i + offset + NODES) % NODES) + 1);
  return `${i + 1}:${partners.join()}`;
}).join(' ');
const PLACES = onRing(
  { center: [50, 50], radii: [36, 42] },
  Array.from({ length: NODES }, (_, i) => [i + 1, (i - 0.5) / NODES]),
);

/** @type {import('../types.js').Lesson} */
export default {
  id: 'partners',
  minutes: 3,
  nextControls: { actions: ['inject'] },
  nextGoal: (outcomes) => outcomes.some(({ gap, total }) => gap?.kind === 'dead-node' && total === NODES - 4),
  terms: ['topology'],
  words: {
    name: 'Topology and connectivity',
    goal: 'Work out from a network’s links which nodes an update can reach after crashes.',
    setup:
      'Twelve nodes form a ring in numerical order, and each can gossip only with its two neighbors. Nodes 4 and 10 ' +
      'crash. Node 1 has an update, and the nodes never stop gossiping.',
    steps: {
      ring: 'Each node can reach only its two partners, and never stops trying. What if some crash?',
      guess: 'Nodes 4 and 10 have crashed, and node 1 has an update.',
      stuck: [
        'The update can only travel along the links.',
        'Two crashes split the ring, and the update reaches only {reached} nodes.',
      ],
      more: 'Start over with the same crashes, but link each node to four partners.',
      bypass: [
        'The update travels along the links.',
        'Links 3–5 and 11–9 bypass the crashes, so the update reaches all {live} live nodes.',
      ],
    },
    question: 'How many live nodes will get it?',
    options: {
      all: 'All of them',
      half: 'Half of them',
      three: 'Only three',
    },
    result: 'Half: {reached} of {live}',
    why:
      'Gossip needs a path of live nodes, and retrying can’t replace a missing path. With two partners each, ' +
      'two crashes can split the ring. With four, it takes at least four crashes.',
    takeaway: 'More partners give an update more ways around a crash.',
    teacher:
      'Each node still contacts one partner per round, so the extra links add no contacts. Firewall rules ' +
      'remove paths just as crashes do. No number of partners can bridge a complete network partition.',
    next: '{click} two more nodes to kill them and split the ring. Then press Inject to check.',
    nextAnswer:
      'Kill a neighbor of each dead node, such as nodes 5 and 11. A link skips only one node, so two gaps of two ' +
      'nodes split the ring, and the update stays on its side.',
  },
  scenario: `gossip 8; protocol rumor; nodes ${NODES}; seed 7; topology ring; set mode push-pull`,
  view: { places: PLACES, paths: 'plain', counts: false, traffic: { kinds: [] } },
  steps: [
    { name: 'ring' },
    { name: 'guess', does: ['kill 4,10', 'inject 1 {pizza}'], asks: ['all', 'half', 'three'] },
    { name: 'stuck', on: 'main', until: '15 rounds', duration: 5, reveals: true },
    { name: 'more', on: 'more' },
    { name: 'bypass', on: 'more', until: '20 rounds', duration: 7 },
    { name: 'end', on: 'more' },
  ],
  casts: { more: { topology: `lists ${FOUR_PARTNERS}` } },
  facts: ({ main: { stuck } }) => ({ reached: count(stuck.frame.knows), live: count(stuck.frame.up) }),
  answer: ({ main: { stuck } }) => (allLivingKnow(stuck) ? 'all' : stuck.frame.knows > 3 ? 'half' : 'three'),
  holds: ({ main, more }) => 2 * main.stuck.frame.knows === main.stuck.frame.up && allLivingKnow(more.end),
  picked: ({ more: { end } }) => parentOf(end, 5) === 3 && parentOf(end, 9) === 11,
};
