import { count, percent } from '../../words/words.js';
import { knows, parentOf, unaware } from '../reading.js';

const NODES = [1, 2, 3, 4, 5];
/** Who tells whom in the textbook: 2 and 3 hear of 1, 4 of 2, 5 of 3. */
const BOOK = [0, 1, 1, 2, 3];
const RUNS = 20_000;
/** Measured shares of runs: those that form the ideal tree, and all that reach five nodes in two rounds. */
const [EXACT, FAST] = [0.0171, 0.5285];

/** Nodes 4 and 5 are told once, each by its own friend. @param {import('../types.js').Moment} moment */
const isBook = (moment) => NODES.every((node) => parentOf(moment, node) === BOOK[node - 1]) && moment.frame.times_heard.slice(3).every((times) => times === 1);

/** @param {import('../types.js').Moment} moment */
const whispers = ({ frame }) => frame.useful + frame.redundant;

/** Those that told nobody anything new, or two that told one node at the same time. @param {import('../types.js').Moment} moment */
const wasted = (moment) => whispers(moment) - (moment.frame.knows - 1);

const SMALL = /** @type {const} */ ({ figure: 'tree', step: 'second' });
const PLAN = { ...SMALL, cast: 'main', preview: true };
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
      plan: 'This ideal tree is planned: it reaches all five nodes in two rounds.',
      guess: 'The gossip code tells two random peers (a fanout of 2). Can it match the plan?',
      second: [
        'Each node tells two random peers.',
        'We chose a run whose blue arrows match the plan. The gray ones are duplicates.',
      ],
      other: ['Another run makes other choices.', 'This run forms a different tree, but it is just as fast.'],
      again: ['A third run makes other choices again.', 'This run is unlucky: nobody picks node {left}.'],
      odds: 'The exact ideal tree is rare, yet about half of all runs are just as fast.',
      large: [
        'Now try 15 nodes. The ideal tree wastes no messages.',
        'With 15 nodes, gossip falls behind: this run reaches only {reached} in three rounds.',
      ],
      end: 'Of these {sent} messages, {duplicates} are duplicates, and a duplicate starts no new branch.',
    },
    question: 'How often does gossip reach all five in two rounds?',
    options: {
      half: 'About 1 run in 2',
      tenth: 'About 1 run in 10',
      fiftieth: 'About 1 run in 50',
    },
    result: 'About 1 run in 2: {all}',
    why:
      'Random choices cause duplicates: messages to nodes that already have the update. The 15-node ideal tree ' +
      'needs every message, so each duplicate puts gossip further behind.',
    takeaway: 'Duplicates are the price of having no coordinator.',
    labels: {
      shares: 'Share of {runs} runs with five nodes',
      exact: 'Exactly the ideal tree, with every node in the same place',
      fast: 'All five in two rounds, by any tree',
    },
    teacher:
      'The seeds were chosen to show each outcome. In theory, the exact tree has a chance of 1/6 × 2/6 × 2/6 = 1/54, ' +
      'and any tree as fast 19/36. Ask what one crash does to the ideal tree: it cuts off a whole branch.',
    next: 'Inject another update and sketch its tree.',
  },
  scenario: 'gossip 1; protocol rumor; nodes 5; seed 381; set clock rounds; set mode push; set fanout 2; set stop sends; set k 2',
  steps: [
    { name: 'plan', does: ['inject 1 {pizza}'], show: [PLAN] },
    { name: 'guess', asks: ['half', 'tenth', 'fiftieth'], show: [PLAN, { kind: 'code', node: 1, dimmed: false }] },
    { name: 'second', on: 'main', until: '2 rounds', duration: 4, show: [PLAN, SMALL] },
    { name: 'other', on: 'other', until: '2 rounds', duration: 3, show: [PLAN, { figure: 'tree', step: 'other' }] },
    { name: 'again', on: 'again', until: 'quiet', duration: 3, show: [{ figure: 'tree', step: 'again', missed: true }] },
    { name: 'odds', on: 'main', reveals: true, show: [{ figure: 'bars', of: 'shares', whole: 1 }] },
    { name: 'large', on: 'large', until: '3 rounds', duration: 5, show: [IDEAL, REAL] },
    { name: 'end', on: 'large', show: [REAL] },
  ],
  bars: {
    shares: () =>
      Object.entries({ exact: EXACT, fast: FAST }).map(([label, value]) => ({
        label,
        value,
        text: percent(value, 1, 0),
      })),
  },
  casts: { other: { dice: 12 }, again: { dice: 1 }, large: { nodes: 15, dice: 1 } },
  facts: ({ again, large }) => ({
    left: NODES.filter((node) => !knows(again.again, node)).join(),
    sent: count(whispers(large.large)),
    duplicates: count(wasted(large.large)),
    reached: count(large.large.frame.knows),
    runs: count(RUNS),
  }),
  answer: () => (FAST > 1 / 4 ? 'half' : FAST > 1 / 20 ? 'tenth' : 'fiftieth'),
  holds: ({ main: { second } }) => whispers(second) === 6 && second.frame.knows <= 5 && wasted(second) >= 2,
  picked: ({ main, other, again }) =>
    isBook(main.second) && other.other.frame.knows === 5 && !isBook(other.other) && unaware(again.again) === 1,
  odds: {
    picture: { share: EXACT, runs: RUNS, happens: ({ main }) => isBook(main.second) },
    all: { share: FAST, runs: RUNS, happens: ({ main }) => main.second.frame.knows === 5 },
  },
};
