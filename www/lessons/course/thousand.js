import { count, decimal, percent, words } from '../../words/words.js';
import { allLivingKnow, roundsOf } from '../reading.js';

const FANOUT = 3;
const NODES = 1000;
const INJECT = 'inject 523 {pizza}';
/** The usual estimate: every whisper finds somebody new. */
const doubling = Math.log(NODES) / Math.log(FANOUT + 1);
/** And the rounds at the end in which most whispers meet somebody who knows (Pittel 1987 for a fanout of one). */
const ending = Math.log(NODES) / FANOUT;

const COLUMNS = /** @type {const} */ ({ figure: 'columns', step: 'all' });
/** The large cluster takes longer, so its run keeps the time. */
const SIZES = ['large', 'main'];
const RULE = { kind: 'code', node: 523 };

/** @type {import('../types.js').Lesson} */
export default {
  id: 'thousand',
  minutes: 3,
  terms: ['exponentialGrowth', 'logN'],
  words: {
    name: 'Exponential growth',
    goal: 'Estimate how many rounds gossip needs in a large cluster.',
    setup: 'One of 1,000 nodes has an update. In every round, each node that has it pushes it to three random peers.',
    steps: {
      guess: '1,000 nodes. Each round, every informed node pushes the update to 3 random peers.',
      all: [
        'One node tells three, then four nodes tell twelve.',
        'At first, the count almost quadruples each round. Then growth slows.',
      ],
      seeds: 'That was not luck: nearly all of 200 runs take {expected}.',
      large: [
        'Now the cluster has 10,000 nodes.',
        'With N = 10,000 nodes instead of 1,000, it takes {largeRounds}: only {added} more.',
      ],
      end: 'Push with fanout 3 reaches all 1,000 nodes in {rounds}.',
    },
    question: 'How many rounds until every node has it?',
    options: {
      three: 'about 3',
      eight: 'about 8',
      thirty: 'about 30',
      hundreds: 'about 300',
    },
    result: '{rounds}',
    why:
      'Each informed node tells three others, so the count quadruples at first. Later, most messages reach nodes ' +
      'that already have the update.',
    takeaway: 'Gossip reaches N nodes in O(log\u00a0N) rounds.',
    labels: { large: 'N = 10,000', main: 'N = 1,000' },
    axis: 'Rounds until every node has the update',
    teacher:
      'Gossip is often described as “guaranteed in log N rounds”. It is only very likely: some chance of ' +
      'missing a node always remains, and each extra round makes it about 20 times smaller. The estimate is ' +
      'log₄ N + (ln N)/3 = {doubling} + {ending} rounds (Pittel 1987). In this run, {wasted} of the messages ' +
      'were duplicates.',
    slider: { label: 'Nodes', result: 'Push with fanout 3 reaches all {value} nodes in {rounds}.' },
    next: 'Try 100 nodes. How many rounds does that save?',
  },
  scenario: `gossip 1; protocol rumor; nodes ${NODES}; seed 1; set mode push; set fanout ${FANOUT}; set clock rounds`,
  steps: [
    { name: 'guess', on: ['main', 'large'], does: [INJECT], asks: ['three', 'eight', 'thirty', 'hundreds'], show: ['stage', RULE] },
    { name: 'all', on: 'main', until: 'all know', reveals: true, duration: 5, show: [COLUMNS] },
    { name: 'seeds', on: 'main', show: [{ figure: 'histogram' }] },
    { name: 'large', on: SIZES, until: 'all know', duration: 5, show: [{ ...COLUMNS, step: 'large', casts: SIZES }] },
    { name: 'end', on: 'main', show: [COLUMNS] },
  ],
  casts: { large: { nodes: 10000, dice: 5 } },
  slider: {
    setting: 'nodes',
    values: ['10', '30', '100', '300', '1000', '3000', '10000'],
    initial: String(NODES),
    vary: (nodes) => ({ nodes: Number(nodes), instead: { [INJECT]: `inject ${Math.min(Number(nodes), 523)} {pizza}` } }),
  },
  facts: ({ main: { all }, large: { large } }) => ({
    largeRounds: words.rounds(roundsOf(large)),
    added: count(roundsOf(large) - roundsOf(all)),
    rounds: words.rounds(roundsOf(all)),
    doubling: decimal(doubling, 1, 0),
    ending: decimal(ending, 1, 0),
    wasted: percent(all.frame.redundant, all.frame.redundant + all.frame.useful),
  }),
  answer: ({ main: { all } }) => {
    const rounds = roundsOf(all);
    return rounds < 5 ? 'three' : rounds < 16 ? 'eight' : rounds < 95 ? 'thirty' : 'hundreds';
  },
  holds: ({ main: { all } }) => allLivingKnow(all) && roundsOf(all) >= doubling && roundsOf(all) < 16,
  expects: { on: 'main', share: 1, rounds: ({ main: { all } }) => roundsOf(all) },
  spread: { runs: 200, measure: ({ all }) => Math.round(roundsOf(all)) },
};
