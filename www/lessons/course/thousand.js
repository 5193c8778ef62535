import { COLOR } from '../../views/shapes.js';
import { count, decimal, percent, words } from '../../words/words.js';
import { curvesSoFar, plotCurves } from '../growth.js';
import { allLivingKnow, informedByRound } from '../reading.js';

const FANOUT = 3;
const NODES = 1000;
const INJECT = 'inject 523 {pizza}';
/** The usual estimate: every whisper finds somebody new. */
const doubling = Math.log(NODES) / Math.log(FANOUT + 1);
/** And the rounds at the end in which most whispers meet somebody who knows (Pittel 1987 for a fanout of one). */
const ending = Math.log(NODES) / FANOUT;

/** @param {import('../types.js').Moment} moment */
const roundsOf = (moment) => informedByRound(moment).length - 1;

/**
 * Plots the informed nodes on a log axis, where growth by a constant factor is a straight line.
 * @param {import('../types.js').Takes} takes
 * @param {(name: string) => string} label
 * @param {{ cast: string, now: number }} shown
 * @returns {import('../../views/types.js').Plot}
 */
function growthPlot(takes, label, shown) {
  const curves = curvesSoFar(takes, shown, ['main', 'large']);
  const { lines, marks } = plotCurves(curves, ({ counts, nodes, isComplete }, round) =>
    isComplete ? `${words.nodes(nodes)}: ${words.rounds(round)}` : count(counts[round]),
  );
  // It drops to the axis at the round in which it reaches every node.
  const [x, y] = [[0, doubling, doubling], [1, NODES, 1]];
  const estimate = { label: label('estimate'), x, y, color: COLOR.ink, dashed: true };
  return {
    title: '',
    x: { label: label('rounds'), max: 12 },
    y: { label: label('informed'), log: true, min: 1, max: 30_000 },
    lines: shown.cast === 'main' ? [...lines, estimate] : lines,
    marks,
  };
}

/** @type {import('../types.js').Lesson} */
export default {
  id: 'thousand',
  minutes: 3,
  terms: ['exponentialGrowth', 'logN'],
  nextIn: 'slider',
  words: {
    name: 'Exponential growth',
    goal: 'Estimate how many rounds gossip needs in a large cluster.',
    setup: 'One of 1,000 nodes has an update. In every round, each node that has it pushes it to three random peers.',
    steps: {
      guess: 'One of 1,000 nodes has an update. Informed nodes tell 3 random peers a round, and never stop.',
      start: [
        'One node tells three, then four nodes tell twelve.',
        'Each tells three, so the count nearly quadruples: {counts}. On a log scale, a straight line.',
      ],
      all: [
        'If the count kept quadrupling, 5 rounds would be enough: the dashed line.',
        'It takes {rounds}, not the 5 of steady quadrupling (dashed): most late messages are duplicates.',
      ],
      large: [
        'Now the cluster is ten times as large.',
        'With 10,000 nodes instead of 1,000, it takes {largeRounds}: only {added} more.',
      ],
      end: 'Ten times as many nodes add only two or three rounds.',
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
    labels: { rounds: 'Rounds', informed: 'Informed nodes (log scale)', estimate: 'Estimate: ×4 per round' },
    teacher:
      'Gossip is often described as “guaranteed in log N rounds”. It is only very likely: some chance of ' +
      'missing a node always remains, and each extra round makes it about 20 times smaller. The estimate is ' +
      'log₄ N + (ln N)/3 = {doubling} + {ending} rounds (Pittel 1987). In this run, {wasted} of the messages ' +
      'were duplicates. Nearly all runs with 1,000 nodes take {expected}.',
    slider: { label: 'Nodes', result: 'The update typically reaches all {value} nodes in {typical}.' },
    next: 'Drag the slider to the size that takes twice as many rounds as 10 nodes.',
    nextAnswer:
      'Typically 100 nodes: 6 rounds instead of 3. The informed nodes multiply, so ten times the nodes adds only 2 ' +
      'or 3 rounds.',
  },
  scenario: `gossip 8; protocol rumor; nodes ${NODES}; seed 1; set mode push; set fanout ${FANOUT}; set clock rounds`,
  show: ['stage', { kind: 'plot', plot: 'growth' }],
  steps: [
    {
      name: 'guess',
      on: ['main', 'large'],
      does: [INJECT],
      asks: ['three', 'eight', 'thirty', 'hundreds'],
      show: ['stage'],
      view: { focus: [523] },
    },
    { name: 'start', on: 'main', until: '3 rounds', duration: 4 },
    { name: 'all', on: 'main', until: 'all know', reveals: true, duration: 5 },
    { name: 'large', on: 'large', until: 'all know', duration: 7, phone: 'panels' },
    { name: 'end', on: 'large', phone: 'panels', view: { traffic: { kinds: [] } } },
  ],
  casts: { large: { nodes: 10000, dice: 5 } },
  plots: { growth: growthPlot },
  slider: {
    setting: 'nodes',
    values: ['10', '100', '1000', '10000'],
    initial: '10000',
    vary: (nodes) => ({ nodes: Number(nodes), instead: { [INJECT]: `inject ${Math.min(Number(nodes), 523)} {pizza}` } }),
    runs: 5,
    measure: ({ large }) => ({ rounds: roundsOf(large) }),
    goal: { holds: ({ rounds }, base) => rounds === 2 * base.rounds, base: '10' },
    claim: { rounds: (medians) => medians.slice(1).every((rounds, i) => [2, 3].includes(rounds - medians[i])) },
    facts: ({ large }, { rounds }) => ({ rounds: words.rounds(roundsOf(large)), typical: words.rounds(rounds) }),
  },
  facts: ({ main: { all }, large: { large } }) => ({
    counts: informedByRound(all).slice(0, 4).map((informed) => count(informed)).join(', '),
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
  holds: ({ main: { all } }) =>
    allLivingKnow(all) &&
    roundsOf(all) > Math.ceil(doubling) &&
    roundsOf(all) < 16 &&
    all.frame.redundant > all.frame.useful,
  expects: { on: 'main', share: 1, rounds: ({ main: { all } }) => roundsOf(all) },
};
