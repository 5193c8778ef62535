import { count } from '../../words/words.js';
import { knows, parentOf, unaware } from '../reading.js';

const NODES = [1, 2, 3, 4, 5];
/** Who tells whom in the textbook: 2 and 3 hear of 1, 4 of 2, 5 of 3. */
const BOOK = [0, 1, 1, 2, 3];
/** Node 1 picks 2 and 3 of four others; 2 picks 4 and not 5; 3 picks 5 and not 4. */
const chance = (1 / 6) * (2 / 6) * (2 / 6);

/** Nodes 4 and 5 are told once, each by its own friend. @param {import('../types.js').Moment} moment */
const isBook = (moment) => NODES.every((node) => parentOf(moment, node) === BOOK[node - 1]) && moment.frame.times_heard.slice(3).every((times) => times === 1);

/** @param {import('../types.js').Moment} moment */
const whispers = ({ frame }) => frame.useful + frame.redundant;

/** Those that told nobody anything new, or two that told one node at the same time. @param {import('../types.js').Moment} moment */
const wasted = (moment) => whispers(moment) - (moment.frame.knows - 1);

const SMALL = /** @type {const} */ ({ figure: 'tree', step: 'second' });
const PLAN = { ...SMALL, preview: true };
const REAL = /** @type {const} */ ({ figure: 'tree', step: 'large' });
const IDEAL = { ...REAL, ideal: true };

/** @type {import('../types.js').Lesson} */
export default {
  id: 'diagram',
  minutes: 3,
  terms: ['fanout'],
  words: {
    name: 'Ideal and real gossip trees',
    goal: 'Compare a planned broadcast tree with the trees that random gossip produces.',
    setup:
      'In an ideal tree of five nodes, node 1 tells 2 and 3. Then 2 tells 4, while 3 tells 5. In gossip, each node ' +
      'that gets the update tells two of the other four, chosen at random. Consider the first two rounds.',
    steps: {
      plan: 'This ideal tree is planned: it reaches five nodes with four messages.',
      guess: 'Gossip has no plan: each node tells two random peers (a fanout of 2).',
      second: [
        'Each node tells two random peers.',
        'We chose a run whose blue arrows match the plan. The gray ones are duplicates.',
      ],
      odds: 'A node can choose 2 of its 4 peers in 6 ways. Few of them match the plan.',
      again: ['Another run makes other choices.', 'This run forms a different tree, which never reaches node {left}.'],
      large: [
        'Now try 15 nodes. The ideal tree wastes no messages.',
        'In three rounds, the ideal tree reaches all 15 nodes. This gossip run reaches {reached}.',
      ],
      end: 'Of these {sent} messages, {duplicates} are duplicates, and a duplicate starts no new branch.',
    },
    question: 'How often does gossip form exactly this ideal tree?',
    options: {
      five: '1 run in 5',
      fifty: '1 run in 50',
      fiveHundred: '1 run in 500',
    },
    result: '1/6 × 2/6 × 2/6 = 1 run in {rarity}',
    why:
      'Gossip rarely forms one exact tree, though many others are as good. It needs no plan, but it sends ' +
      'duplicates: messages to nodes that already have the update.',
    takeaway: 'Duplicates are the price of having no coordinator.',
    table: [
      ['Node', 'Must tell', 'Matching choices'],
      ['1', '2 and 3', '1 of 6: (2, 3)'],
      ['2', '4, but not 5', '2 of 6: (4, 1), (4, 3)'],
      ['3', '5, but not 4', '2 of 6: (5, 1), (5, 2)'],
    ],
    teacher:
      'The first seed was chosen to match the ideal tree. Two rounds reach all five nodes, by any route, in {all} ' +
      'of {runs} runs. Ask what one crash does to the ideal tree: it cuts off a whole branch.',
    next: 'Inject another update and sketch its tree.',
  },
  scenario: 'gossip 1; protocol rumor; nodes 5; seed 381; set clock rounds; set mode push; set fanout 2; set stop sends; set k 2',
  steps: [
    { name: 'plan', does: ['inject 1 {pizza}'], show: [PLAN] },
    { name: 'guess', asks: ['five', 'fifty', 'fiveHundred'], show: [PLAN, { kind: 'code', node: 1, dimmed: false }] },
    { name: 'second', on: 'main', until: '2 rounds', duration: 4, show: [PLAN, SMALL] },
    { name: 'odds', on: 'main', reveals: true, show: [SMALL, { figure: 'table', weight: 1.1 }] },
    { name: 'again', on: 'again', until: 'quiet', duration: 3, show: [{ figure: 'tree', step: 'again', missed: true }] },
    { name: 'large', on: 'large', until: '3 rounds', duration: 5, show: [IDEAL, REAL] },
    { name: 'end', on: 'large', show: [REAL] },
  ],
  casts: { again: { dice: 1 }, large: { nodes: 15, dice: 1 } },
  facts: ({ again, large }) => ({
    left: NODES.filter((node) => !knows(again.again, node)).join(),
    sent: count(whispers(large.large)),
    duplicates: count(wasted(large.large)),
    reached: count(large.large.frame.knows),
    rarity: count(1 / chance),
    runs: count(20_000),
  }),
  answer: () => (chance > 1 / 16 ? 'five' : chance > 1 / 160 ? 'fifty' : 'fiveHundred'),
  holds: ({ main: { second } }) => whispers(second) === 6 && second.frame.knows <= 5 && wasted(second) >= 2,
  picked: ({ main, again }) => isBook(main.second) && unaware(again.again) === 1,
  odds: {
    picture: { share: 0.0171, runs: 20_000, happens: ({ main }) => isBook(main.second) },
    all: { share: 0.5285, runs: 20_000, happens: ({ main }) => main.second.frame.knows === 5 },
  },
};
