import { pointAt } from '../../tools/lab/survey.js';
import { count, words } from '../../words/words.js';
import { allLivingKnow, informedByRound, roundsOf } from '../reading.js';

/** @import { Take, Takes } from '../types.js' */

const FANOUT = 3;
const FANOUTS = ['1', '2', '3', '6', '9', '12'];
const SWEPT = ['1', '3', '6', '12'];
const SIZES = ['hundred', 'main', 'large'];

/** @param {Take} take */
const toAll = ({ spread }) => roundsOf(spread);
/** Messages in one more round, after every node is informed. @param {Take} take */
const load = ({ spread, end }) => end.frame.sent - spread.frame.sent;

/** @param {Takes} takes @param {string} fanout */
const swept = ({ main: { sweep } }, fanout) =>
  pointAt(/** @type {import('../../tools/lab/types.js').Survey} */ (sweep.survey), 'rounds_to_all', fanout, 1000);

/**
 * Plots the informed nodes of each cluster size on a log axis, where constant growth is a straight line.
 * @param {Takes} takes
 * @param {(name: string) => string} label
 * @returns {import('../../views/types.js').Plot}
 */
function sizePlot(takes, label) {
  const runs = SIZES.map((cast) => informedByRound(takes[cast].spread));
  const nodes = takes.large.spread.frame.nodes;
  const ideal = { x: [0, Math.log(nodes) / Math.log(FANOUT + 1)], y: [1, nodes] };
  return {
    title: '',
    x: { label: label('round'), max: toAll(takes.large) + 1 },
    y: { label: label('informed'), log: true, max: 3 * nodes },
    lines: [
      { label: label('ideal'), ...ideal, color: 'var(--ink)', dashed: true },
      ...runs.map((y) => ({ label: '', x: [...y.keys()], y, color: 'var(--knows)', dots: true })),
    ],
    marks: runs.map((counts) => {
      const [x, y] = [counts.length - 1, counts[counts.length - 1]];
      return { x, y, label: `${words.nodes(y)}: ${words.rounds(x)}`, shape: 'ring' };
    }),
  };
}

/**
 * Compares the first two rounds of fanout 3 with the first round of fanout 6.
 * @param {Takes} takes
 */
function firstRounds({ main, double }) {
  const [slow, fast] = [main, double].map(({ spread }) => informedByRound(spread));
  const bar = (/** @type {string} */ label, /** @type {number} */ had, /** @type {number} */ value) => ({
    label,
    value,
    text: `${count(had)} + ${count(value - had)} = ${count(value)}`,
  });
  return [bar('slowFirst', slow[0], slow[1]), bar('slowSecond', slow[1], slow[2]), bar('fastFirst', fast[0], fast[1])];
}

/**
 * Compares fanout 3 with the fanout on the slider.
 * @param {Takes} takes
 * @param {(take: Take) => number} measure
 * @param {(value: number) => string} format
 */
const compare = ({ main, double }, measure, format) =>
  [main, double].map((take) => {
    const fanout = informedByRound(take.spread)[1] - 1;
    return { label: `fanout${fanout}`, value: measure(take), text: format(measure(take)) };
  });

/** @type {import('../types.js').Lesson} */
export default {
  id: 'what-buys-speed',
  minutes: 5,
  terms: ['logN', 'fanout'],
  words: {
    name: 'Cluster size and fanout',
    goal: 'Describe how cluster size and fanout affect spreading time and bandwidth.',
    setup:
      'In every round, each informed node pushes the update to three random peers: the fanout is 3. This reaches ' +
      '1,000 nodes in about 8 rounds. Now double the fanout to 6.',
    steps: {
      spread: ['Node 1 has an update.', 'Each round, every informed node pushes to 3 random peers: the fanout is 3.'],
      sizes: 'Growth starts at ×4 per round, so a cluster 10 times larger needs only {added} more rounds.',
      guess: 'With fanout 3, push reaches 1,000 nodes in {rounds}. Now double the fanout.',
      double: 'With fanout 6, the count starts 1, {first}, {second}: about ×7 per round. The time does not halve.',
      growth: 'Not twice as fast: one round of fanout 6 gets to 7 nodes, two of fanout 3 get to 16.',
      sweep: 'Each increase in fanout saves fewer rounds than the one before.',
      end: 'Going from fanout 3 to 6 saves {saved}, but doubles the ongoing traffic.',
    },
    question: 'How much time does fanout 6 save?',
    options: {
      less: 'Less than half',
      half: 'Half',
      more: 'More than half',
    },
    so: '{doubleRounds} instead of {mainRounds}.',
    why:
      'One round of fanout 6 (×7) does less than two of fanout 3 (×16). No node can tell when all have the ' +
      'update, so all 1,000 keep pushing.',
    takeaway: 'Time grows as log N. More fanout buys less and less speed.',
    labels: {
      round: 'Round',
      informed: 'Informed nodes (log scale)',
      ideal: '×4 per round: each node plus the 3 it tells',
      growth: 'Informed nodes after the round',
      slowFirst: 'Fanout 3, round 1: one node tells 3',
      slowSecond: 'Fanout 3, round 2: four nodes tell 3 each',
      fastFirst: 'Fanout 6, round 1: one node tells 6',
      sweep: 'Rounds to reach 1,000 nodes (median of 11 runs)',
      time: 'Time to reach 1,000 nodes',
      load: 'Messages/round afterward',
      main: 'Fanout 3',
      double: 'Fanout 6',
      fanout1: 'Fanout 1',
      fanout2: 'Fanout 2',
      fanout3: 'Fanout 3',
      fanout6: 'Fanout 6',
      fanout9: 'Fanout 9',
      fanout12: 'Fanout 12',
    },
    teacher:
      'With fanout k, ten times as many nodes add ln 10 / ln(k + 1) + (ln 10)/k rounds: 5.6 for k = 1, 2.4 for k ' +
      '= 3, and 1.6 for k = 6 (Pittel 1987; Doerr and Kostrygin 2017). These nodes never stop pushing; a stop ' +
      'rule would end the traffic. Halving the gossip interval also doubles the traffic, but halves the time. To fit ' +
      'two rounds of fanout 3 into one takes fanout 15.',
    slider: {
      label: 'Fanout',
      result: 'Fanout {value} takes {doubleRounds} and sends {load} messages per round.',
    },
    next: 'In the lab, vary message loss from 0 to 50%.',
  },
  scenario: `gossip 1; protocol rumor; nodes 1000; seed 3; set mode push; set fanout ${FANOUT}; set clock rounds`,
  steps: [
    {
      name: 'spread',
      on: ['small', ...SIZES, 'double'],
      does: ['inject 1 {pizza}'],
      until: 'all know',
      duration: 3,
      show: [{ figure: 'rounds', step: 'spread' }],
    },
    { name: 'sizes', on: 'main', show: [{ kind: 'plot', plot: 'sizes' }] },
    { name: 'guess', on: 'main', asks: ['more', 'half', 'less'], show: [{ figure: 'columns', step: 'spread' }] },
    { name: 'double', on: 'main', reveals: true, show: [{ figure: 'columns', step: 'spread', casts: ['main', 'double'] }] },
    { name: 'growth', on: 'main', show: [{ figure: 'bars', of: 'growth' }] },
    {
      name: 'sweep',
      on: 'main',
      show: [{ figure: 'bars', of: 'sweep' }],
      sweeps: { knob: 'fanout', values: SWEPT.join(), nodes: '1000', runs: 11, measures: ['rounds_to_all'] },
    },
    { name: 'end', on: ['double', 'main'], until: '1 round', duration: 1, show: [{ figure: 'bars', of: 'time' }, { figure: 'bars', of: 'load' }] },
  ],
  casts: { small: { nodes: 10 }, hundred: { nodes: 100 }, large: { nodes: 10000 }, double: { dice: 1, knobs: { fanout: '6' } } },
  slider: { setting: 'fanout', values: FANOUTS, initial: '6' },
  plots: { sizes: sizePlot },
  bars: {
    growth: firstRounds,
    sweep: (takes) => SWEPT.map((fanout) => {
      const value = swept(takes, fanout).median;
      return { label: `fanout${fanout}`, value, text: words.rounds(value) };
    }),
    time: (takes) => compare(takes, toAll, words.rounds),
    load: (takes) => compare(takes, load, count),
  },
  facts: ({ main, large, double }) => ({
    rounds: words.rounds(toAll(main)),
    added: count(toAll(large) - toAll(main)),
    saved: words.rounds(toAll(main) - toAll(double)),
    first: count(informedByRound(double.spread)[1]),
    second: count(informedByRound(double.spread)[2]),
    mainRounds: count(toAll(main)),
    doubleRounds: words.rounds(toAll(double)),
    load: count(load(double)),
  }),
  answer: ({ main, double }) => ['more', 'half', 'less'][1 + Math.sign(2 * toAll(double) - toAll(main))],
  /** Each mean lies where theory has it: 1.5 rounds is 3.6 standard deviations at fanout 1, where they are widest. */
  holds: (takes) =>
    [...SIZES, 'double'].every((cast) => allLivingKnow(takes[cast].spread)) &&
    load(takes.double) === 2 * load(takes.main) &&
    SWEPT.map((fanout) => swept(takes, fanout)).every(({ mean, theory }) => Math.abs(mean - theory) < 1.5),
  picked: (takes) =>
    informedByRound(takes.main.spread)[2] === (FANOUT + 1) ** 2 &&
    toAll(takes.large) - toAll(takes.main) === toAll(takes.main) - toAll(takes.hundred) &&
    toAll(takes.main) === swept(takes, '3').median && toAll(takes.double) === swept(takes, '6').median,
};
