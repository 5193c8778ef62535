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
const REAL = /** @type {const} */ ({ figure: 'tree', step: 'large' });
const IDEAL = { ...REAL, ideal: true };

/** @type {import('../types.js').Lesson} */
export default {
  id: 'diagram',
  minutes: 3,
  terms: ['fanout', 'redundancy'],
  words: {
    name: 'Ideal and real gossip trees',
    goal: 'Compare a planned broadcast tree with the trees that random gossip produces.',
    setup:
      'In an ideal tree of five nodes, node 1 tells 2 and 3. Then 2 tells 4, while 3 tells 5. In gossip, each node ' +
      'that gets the update tells two of the other four, chosen at random. Consider the first two rounds.',
    steps: {
      guess: 'This tree is planned. In gossip, each node tells two random peers (a fanout of 2).',
      second: [
        'Each node tells two random peers.',
        'This run was picked to match. Its {wasted} extra messages are duplicates (gray).',
      ],
      odds: 'Four peers make six possible pairs. Nodes 1, 2, and 3 must each pick one that fits.',
      again: ['Another run makes other choices.', 'Most runs form another tree. This one never reaches node {left}.'],
      large: [
        'Now try 15 nodes. The ideal tree wastes no messages.',
        'With 15 nodes, three rounds of the ideal tree reach all. Random peers reach {reached}.',
      ],
      end: 'Of these {sent} messages, {duplicates} are duplicates, and a duplicate starts no new branch.',
    },
    question: 'How often does gossip reach 4 and 5 by just these paths?',
    options: {
      five: '1 run in 5',
      fifty: '1 run in 50',
      fiveHundred: '1 run in 500',
    },
    result: '1/6 × 2/6 × 2/6 = 1 run in {rarity}',
    why:
      'An ideal tree needs someone to plan it. Random choices need no plan, but some messages are redundant: they ' +
      'go to nodes that already have the update.',
    takeaway: 'Duplicates are the price of having no coordinator.',
    table: [
      ['Sender', 'Pairs that fit', 'Chance'],
      ['Node 1', '2 and 3', '1/6'],
      ['Node 2', '4 and 1, or 4 and 3', '2/6'],
      ['Node 3', '5 and 1, or 5 and 2', '2/6'],
    ],
    teacher:
      'The first seed was chosen to match the ideal tree. Two rounds reach all five nodes, by any route, in {all} ' +
      'of {runs} runs. Ask what one crash does to the ideal tree: it cuts off a whole branch.',
    next: 'Inject another update and sketch its tree.',
  },
  scenario: 'gossip 1; protocol rumor; nodes 5; seed 381; set clock rounds; set mode push; set fanout 2; set stop sends; set k 2',
  steps: [
    {
      name: 'guess',
      does: ['inject 1 {pizza}'],
      asks: ['five', 'fifty', 'fiveHundred'],
      show: [{ ...SMALL, preview: true }, { kind: 'code', node: 1, dimmed: false }],
    },
    { name: 'second', on: 'main', until: '2 rounds', duration: 4, show: [SMALL] },
    { name: 'odds', on: 'main', reveals: true, show: [SMALL, { figure: 'table' }] },
    { name: 'again', on: 'again', until: 'quiet', duration: 3, show: [{ figure: 'tree', step: 'again', missed: true }] },
    { name: 'large', on: 'large', until: '3 rounds', duration: 5, show: [IDEAL, REAL] },
    { name: 'end', on: 'large', show: [REAL] },
  ],
  casts: { again: { dice: 1 }, large: { nodes: 15, dice: 1 } },
  facts: ({ main, again, large }) => ({
    left: NODES.filter((node) => !knows(again.again, node)).join(),
    sent: count(whispers(large.large)),
    duplicates: count(wasted(large.large)),
    wasted: count(wasted(main.second)),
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
