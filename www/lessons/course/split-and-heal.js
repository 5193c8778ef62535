import { count, words } from '../../words/words.js';
import { allLivingKnow, allSay, knows } from '../reading.js';

const [LEFT, RIGHT] = [
  [1, 2, 3, 4],
  [5, 6, 7, 8],
];

/**
 * Counts the messages that nodes 5–8 send in each round until the partition heals. A node sends at most one per round.
 * @param {import('../types.js').Take} take
 */
function sendsByRound({ write, stop }) {
  const { interval } = stop.frame;
  const rounds = [...write.messages, ...stop.messages]
    .filter(({ from }) => from > 4)
    .map(({ at }) => Math.ceil(at / interval));
  return Array.from({ length: stop.at / interval }, (_, i) => rounds.filter((round) => round === i + 1).length);
}

/** @type {import('../types.js').Lesson} */
export default {
  id: 'split-and-heal',
  minutes: 3,
  nextControls: { actions: ['partition', 'inject', 'antiEntropy'] },
  nextGoal: (outcomes) =>
    outcomes.some(({ action, ending, yes, total }) => action === 'heal' && ending === 'stuck' && 2 * yes <= total),
  terms: ['partition', 'antiEntropy'],
  words: {
    name: 'Network partitions',
    goal: 'Predict what happens to an update during a network partition and after it heals.',
    setup:
      'A partition separates nodes 1–4 from nodes 5–8. Node 5 writes {sushi}. A node sends a new value to one random ' +
      'peer per round and stops after four sends. The partition heals after 20 rounds.',
    steps: {
      write: [
        'The network splits in two, and node 5 writes “{sushi}”. Each node stops after four sends.',
        'A network partition keeps node 5’s write, {sushi}, from reaching nodes 1–4.',
      ],
      guess: 'Each node forwards a new value, a rumor, for four rounds. The partition will heal at round 20.',
      stop: [
        'Each node uses up its four sends.',
        'By round {last}, each node with {sushi} has used up its four sends, long before the partition heals.',
      ],
      heal: [
        'Messages can cross again.',
        'The partition is gone, but nobody sends anything, so nodes 1–4 never get {sushi}.',
      ],
      repair: [
        'Anti-entropy: random pairs of nodes compare all their data.',
        'With anti-entropy on, random pairs compare their data, and {sushi} reaches all 8 nodes.',
      ],
    },
    question: 'Ten rounds after it heals, how many nodes have {sushi}?',
    options: {
      none: 'Still 4',
      some: '5 to 7',
      all: 'All 8',
    },
    result: '{healed} of 8',
    why:
      'A rumor is forwarded only a few times. Nodes 5–8 had stopped before the partition healed. ' +
      'Anti-entropy keeps running.',
    takeaway: 'A partition can outlast a rumor, so run anti-entropy too.',
    teacher:
      'This is why Cassandra, Consul, and Riak all have an anti-entropy mechanism. If nodes never stopped ' +
      'forwarding, {never} of 8 would say {sushi} after ten rounds, at the cost of endless duplicates.',
    next: 'Leave half of the nodes stale, even after a partition has healed.',
    nextAnswer: 'Turn Anti-entropy off. Then partition, inject, and heal only after every node’s sends have run out.',
  },
  scenario:
    'gossip 8; protocol rumor; nodes 8; seed 20; set mode push; set stop sends; set k 4; set repair-interval 2s; ' +
    'set clock rounds',
  view: {
    places: { 1: [34, 12], 2: [14, 32], 3: [14, 68], 4: [34, 88], 5: [66, 12], 6: [86, 32], 7: [86, 68], 8: [66, 88] },
    upright: { 1: [12, 30], 2: [32, 8], 3: [68, 8], 4: [88, 30], 5: [12, 68], 6: [32, 90], 7: [68, 90], 8: [88, 68] },
    counts: false,
    rounds: true,
  },
  steps: [
    { name: 'write', does: ['partition 1-4 | 5-8', 'inject 5 {sushi}'], until: '3 rounds', duration: 6, view: { trail: true } },
    { name: 'guess', asks: ['none', 'some', 'all'] },
    { name: 'stop', until: '17 rounds', duration: 8 },
    { name: 'heal', does: ['heal'], until: '10 rounds', duration: 2, reveals: true },
    { name: 'repair', does: ['anti-entropy on'], until: 'all know', duration: 5 },
    { name: 'end', view: { paths: 'plain' } },
  ],
  casts: {
    never: { knobs: { stop: 'never' } },
  },
  facts: ({ main, never }) => ({
    healed: count(main.heal.frame.knows),
    never: count(never.heal.frame.knows),
    last: count(sendsByRound(main).findLastIndex((sends) => sends > 0) + 1),
  }),
  answer: ({ main: { heal } }) => (heal.frame.knows <= 4 ? 'none' : allLivingKnow(heal) ? 'all' : 'some'),
  holds: ({ main, never }) =>
    !LEFT.some((node) => knows(main.heal, node)) &&
    main.stop.frame.spreading === 0 &&
    never.heal.frame.knows > 4 &&
    allSay(main.end, words.values.sushi),
  picked: ({ main }) =>
    RIGHT.every((node) => knows(main.write, node)) &&
    main.write.deliveries.filter(({ from }) => from === 5).length === 2 &&
    sendsByRound(main).reduce((sum, sends) => sum + sends) === 4 * RIGHT.length,
};
