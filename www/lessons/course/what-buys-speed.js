import { count, words } from '../../words/words.js';
import { curvesSoFar, plotCurves } from '../growth.js';
import { allLivingKnow, informedByRound, roundsOf } from '../reading.js';

/** @import { Take, Takes } from '../types.js' */

const TRAFFIC = { headline: { value: 'load', note: 'perRound' } };

/** @param {Take} take */
const toAll = ({ spread, double = spread }) => roundsOf(double);
/**
 * Counts the messages in one more round, after every node is informed.
 * @param {Take} take
 */
const load = ({ spread, double = spread, cost }) => cost.frame.sent - double.frame.sent;

/**
 * Plots the informed nodes of fanout 3 and of the other fanout, on a log axis.
 * @param {Takes} takes
 * @param {(name: string) => string} label
 * @param {{ step: string, cast: string, now: number }} shown
 * @returns {import('../../views/types.js').Plot}
 */
function fanoutPlot(takes, label, shown) {
  const curves = curvesSoFar(takes, shown, ['main', 'double']);
  const { lines, marks = [] } = plotCurves(curves, ({ cast, isComplete }, round) => {
    const name = `${label('fanout')} ${takes[cast].cost.knobs.fanout ?? 1}`;
    return isComplete ? `${name}: ${words.rounds(round)}` : name;
  });
  // This step's caption compares one round of the higher fanout with two of the lower.
  for (const { cast, counts } of shown.step === 'double' ? curves.toReversed() : []) {
    const x = cast === 'main' ? 2 : 1;
    if (x < counts.length - 1) marks.push({ x, y: counts[x], label: count(counts[x]), shape: 'ring' });
  }
  const y = { label: label('informed'), log: true, min: 1, max: 3000 };
  return { title: '', x: { label: label('round'), max: 12 }, y, lines, marks };
}

/** @type {import('../types.js').Lesson} */
export default {
  id: 'what-buys-speed',
  minutes: 3,
  terms: ['fanout'],
  nextIn: 'slider',
  words: {
    name: 'Fanout: speed and traffic',
    goal: 'Describe how fanout affects spreading time and traffic.',
    setup:
      'In every round, each informed node pushes the update to three random peers: the fanout is 3. This reaches ' +
      '1,000 nodes in about 8 rounds. Now double the fanout to 6.',
    steps: {
      spread: [
        'Can we make gossip faster? Here each informed node tells 3 peers per round, and never stops.',
        'Each informed node tells 3 peers per round: the fanout is 3. All 1,000 know in {rounds}.',
      ],
      guess: 'To make it faster, we double the fanout: each informed node will tell 6 peers.',
      double: [
        'Fanout 6: one node tells six, then seven nodes tell six each.',
        'To halve the time, one round of fanout 6 ({first} know) would have to match two of fanout 3 ({second}).',
      ],
      cost: 'These nodes never stop, so traffic doubles: {load} messages per round instead of {mainLoad}.',
      end: 'Going from fanout 3 to 6 saves {saved}, but doubles the traffic per round.',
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
    takeaway: 'More fanout buys less and less speed, while traffic keeps growing.',
    labels: {
      round: 'Round',
      informed: 'Informed nodes (log scale)',
      fanout: 'Fanout',
      load: '{load}',
      perRound: 'messages per round',
    },
    teacher:
      'With fanout k, ten times as many nodes add ln 10 / ln(k + 1) + (ln 10)/k rounds: 5.6 for k = 1, 2.4 for k ' +
      '= 3, and 1.6 for k = 6 (Pittel 1987; Doerr and Kostrygin 2017). These nodes never stop pushing; a stop ' +
      'rule would end the traffic. Until all know, fanout 3 sent {mainTotal} messages here, and fanout 6 sent {total}. ' +
      'Halving the gossip interval also doubles the traffic, but halves the time. To fit ' +
      'two rounds of fanout 3 into one takes fanout 15.',
    slider: {
      label: 'Fanout',
      result: 'Fanout {value} typically takes {typical}, and sends {load} messages per round.',
    },
    next: 'Drag the slider to the lowest fanout that halves the 8 rounds of fanout 3.',
    nextAnswer:
      '12 on this slider: 4 rounds instead of 8, for four times the messages per round. Each further peer saves less.',
  },
  scenario: 'gossip 8; protocol rumor; nodes 1000; seed 3; set mode push; set fanout 3; set clock rounds',
  show: ['stage', { kind: 'plot', plot: 'fanouts' }],
  steps: [
    { name: 'spread', on: 'main', does: ['inject 1 {pizza}'], until: 'all know', duration: 5 },
    { name: 'guess', on: 'main', asks: ['more', 'half', 'less'] },
    { name: 'double', on: 'double', does: ['inject 1 {pizza}'], until: 'all know', duration: 4, reveals: true },
    { name: 'cost', on: ['double', 'main'], until: '1 round', duration: 0.5, view: TRAFFIC },
    { name: 'end', on: 'double', view: TRAFFIC },
  ],
  casts: { double: { dice: 1, knobs: { fanout: '6' } } },
  slider: {
    setting: 'fanout',
    values: ['2', '3', '6', '9', '12'],
    initial: '6',
    runs: 9,
    measure: (take) => ({ rounds: toAll(take), load: load(take) }),
    goal: { holds: ({ rounds }, base) => 2 * rounds <= base.rounds, base: '3', only: 'lowest' },
    claim: { rounds: 'falls', load: 'rises' },
    facts: (_, medians) => ({ typical: words.rounds(medians.rounds), load: count(medians.load) }),
  },
  plots: { fanouts: fanoutPlot },
  facts: ({ main, double }) => ({
    rounds: words.rounds(toAll(main)),
    saved: words.rounds(toAll(main) - toAll(double)),
    first: count(informedByRound(double.double)[1]),
    second: count(informedByRound(main.spread)[2]),
    mainRounds: count(toAll(main)),
    doubleRounds: words.rounds(toAll(double)),
    mainTotal: count(main.spread.frame.sent),
    total: count(double.double.frame.sent),
    mainLoad: count(load(main)),
    load: count(load(double)),
  }),
  answer: ({ main, double }) => ['more', 'half', 'less'][1 + Math.sign(2 * toAll(double) - toAll(main))],
  holds: ({ main, double }) =>
    allLivingKnow(main.spread) && allLivingKnow(double.double) && toAll(double) < toAll(main) &&
    load(double) === 2 * load(main),
  picked: ({ main, double }) => informedByRound(main.spread)[2] === 16 && toAll(main) === 8 && toAll(double) === 5,
};
