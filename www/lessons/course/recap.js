import { count } from '../../words/words.js';
import { allLivingKnow, roundsOf, unaware } from '../reading.js';

const NODES = 12;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'recap',
  minutes: 3,
  terms: ['logN', 'eventualConsistency'],
  nextIn: 'program',
  words: {
    name: 'Recap: why gossip?',
    goal: 'Weigh gossip’s strengths against its costs, and decide which data it suits.',
    setup:
      'Each round, every node exchanges updates with one random peer, and it never stops. Nodes can crash, and the ' +
      'network can be partitioned for any length of time.',
    steps: {
      crash: [
        'A third of the nodes crash, and an update starts to spread. These nodes never stop.',
        'No node is essential: gossip works with a third of them down.',
      ],
      guess: 'All four restart, and the network splits. These nodes never stop gossiping.',
      split: [
        'One side of the partition gets an update.',
        'Gossip has no deadline: a partition keeps {stale} nodes stale.',
      ],
      heal: ['The partition heals.', 'The partition heals, and all nodes agree: gossip is eventually consistent.'],
      scale: [
        'The same rule runs on a hundred times as many nodes.',
        'Gossip is scalable: with no crashes, 12 nodes take {small} rounds, and 1,200 take only {large}.',
      ],
      end: 'Gossip is decentralized, scalable, and eventually consistent.',
    },
    question: 'What can gossip promise?',
    options: {
      instant: 'Writes arrive in order',
      deadline: 'Delivery by a fixed deadline',
      eventual: 'Connected nodes converge',
    },
    why:
      'Peers are random, so there is no order and no deadline. But the exchanges never stop, so connected nodes ' +
      'converge.',
    takeaway: 'Use gossip when staying available matters more than agreeing instantly.',
    teacher:
      'Ask for data that suits gossip (membership, health, configuration) and data that does not (locks, ' +
      'account balances). Systems that need both combine gossip with voting, as Consul and Redis Cluster do.',
    next: 'Write a gossip node in Python.',
  },
  scenario: `gossip 8; protocol rumor; nodes ${NODES}; seed 1; set mode push-pull; set clock rounds; set latency 300ms`,
  view: { rounds: true },
  steps: [
    { name: 'crash', on: 'main', does: ['kill 1-4', 'inject 9 {pizza}'], until: 'all know', duration: 6 },
    {
      name: 'guess',
      on: 'main',
      does: ['restart 1-4', 'partition 3-8 | 1,2,9-12'],
      // Lets the messages that crossed before the partition arrive.
      until: '2 rounds',
      duration: 0.5,
      asks: ['instant', 'deadline', 'eventual'],
      view: { counts: false },
    },
    {
      name: 'split',
      on: 'main',
      does: ['inject 9 {sushi}'],
      until: '6 rounds',
      duration: 7,
      view: { counts: false, traffic: { senders: [1, 2, 9, 10, 11, 12] } },
    },
    { name: 'heal', on: 'main', does: ['heal'], until: 'all know', duration: 4, reveals: true },
    { name: 'scale', on: ['large', 'small'], does: ['inject 1 {pizza}'], until: 'all know', duration: 5 },
    { name: 'end', on: 'large' },
  ],
  casts: { small: {}, large: { nodes: 100 * NODES } },
  facts: ({ main, small, large }) => ({
    stale: count(unaware(main.split)),
    small: count(Math.ceil(roundsOf(small.scale))),
    large: count(Math.ceil(roundsOf(large.scale))),
  }),
  answer: () => 'eventual',
  holds: ({ main, large }) =>
    [main.crash, main.heal, large.scale].every(allLivingKnow) &&
    unaware(main.split) >= NODES / 2 &&
    roundsOf(large.scale) < 15,
};
