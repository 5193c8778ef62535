import { count, words } from '../../words/words.js';
import { allLivingKnow, informedByRound, roundsOf, unaware } from '../reading.js';

/** Free space beside each line of the closing plot, in rounds and percent. */
const LABEL_POSITIONS = [
  { x: 0.25, y: 105 },
  { x: 6.9, y: 76 },
  { x: 7.5, y: 40 },
];

/** @type {import('../types.js').Lesson} */
export default {
  id: 'recap',
  minutes: 3,
  terms: ['logN', 'eventualConsistency'],
  words: {
    name: 'Recap: why gossip?',
    goal: 'Weigh gossip’s strengths against its costs, and decide which data it suits.',
    setup:
      'Each round, every node exchanges updates with one random peer, and it never stops. Nodes can crash, and the ' +
      'network can be partitioned for any length of time.',
    steps: {
      guess: 'All nodes run this code: every round, exchange updates with a random peer.',
      crash: [
        'A third of the nodes crash, and an update starts to spread.',
        'No node is essential: gossip works with a third of them down.',
      ],
      scale: [
        'The same rule runs in three cluster sizes.',
        'Gossip is scalable: ten times the nodes takes only a few more rounds.',
      ],
      split: [
        'A partition splits the cluster, and one side gets an update.',
        'Gossip has no deadline: a partition keeps {stale} nodes stale.',
      ],
      heal: ['The partition heals.', 'The partition heals, and all 30 nodes agree: gossip is eventually consistent.'],
      end: 'Gossip is decentralized, scalable, and eventually consistent.',
    },
    question: 'What can gossip promise?',
    options: {
      instant: 'Writes arrive in order',
      deadline: 'Delivery by a fixed deadline',
      eventual: 'Connected nodes converge',
    },
    why:
      'No node is special, every informed node helps, and the exchanges never stop. The price is duplicate ' +
      'messages and stale reads.',
    takeaway: 'Use gossip when staying available matters more than agreeing instantly.',
    labels: {
      informed: 'Live nodes that have the update',
      elapsed: 'Rounds',
      crash: 'Decentralized: 10\u00a0of\u00a030\u00a0down',
      scale: 'Scalable: 1,000\u00a0nodes',
      heal: 'Eventually consistent: 10-round partition',
      rounds: 'Rounds to reach every node (push-pull, fanout 1)',
    },
    teacher:
      'Ask for data that suits gossip (membership, health, configuration) and data that does not (locks, ' +
      'account balances). Systems that need both combine gossip with voting, as Consul and Redis Cluster do.',
    next: 'Write a gossip node in Python.',
  },
  scenario: 'gossip 4; protocol rumor; nodes 30; seed 1; set mode push-pull; set clock rounds',
  view: { rounds: true, traffic: { kinds: [] } },
  steps: [
    { name: 'guess', asks: ['instant', 'deadline', 'eventual'], show: ['stage', { kind: 'code', node: 20 }] },
    { name: 'crash', on: 'main', does: ['kill 1-10', 'inject 20 {pizza}'], until: 'all know' },
    {
      name: 'scale',
      on: ['small', 'medium', 'large'],
      does: ['inject 1'],
      until: 'all know',
      duration: 2,
      show: [{ figure: 'bars', of: 'rounds' }],
    },
    {
      name: 'split',
      on: 'main',
      does: ['restart 1-10', 'partition 1-15 | 16-30', 'inject 20 {sushi}'],
      until: '10 rounds',
      view: { counts: false },
    },
    { name: 'heal', on: 'main', does: ['heal'], until: 'all know', reveals: true, view: { counts: true } },
    { name: 'end', on: 'main', show: [{ kind: 'plot', plot: 'informed' }] },
  ],
  casts: { small: { nodes: 10 }, medium: { nodes: 100 }, large: { nodes: 1000 } },
  bars: {
    rounds: ({ small, medium, large }) =>
      [small, medium, large].map(({ scale }) => ({
        label: words.nodes(scale.frame.nodes),
        value: roundsOf(scale),
        text: words.rounds(roundsOf(scale)),
      })),
  },
  plots: {
    informed({ main: { crash, heal }, large: { scale } }, label) {
      const lines = Object.entries({ crash, scale, heal }).map(([name, moment], index) => {
        const y = informedByRound(moment).map((informed) => (100 * informed) / moment.frame.up);
        const labelAt = LABEL_POSITIONS[index];
        return { label: label(name), labelAt, x: [...y.keys()], y, dots: name === 'scale', dashed: name === 'heal' };
      });
      return {
        title: label('informed'),
        x: { label: label('elapsed') },
        y: { label: '', suffix: '%', max: 105 },
        lines,
        marks: lines.map(({ y }) => ({ x: y.length - 1, y: y[y.length - 1], label: '', shape: 'ring' })),
      };
    },
  },
  facts: ({ main }) => ({ stale: count(unaware(main.split)) }),
  answer: () => 'eventual',
  holds: ({ main, large }) =>
    [main.crash, main.heal, large.scale].every(allLivingKnow) &&
    unaware(main.split) >= 15 &&
    roundsOf(large.scale) < 15,
};
