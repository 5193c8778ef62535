/** Colorings by a number of each node, and by the group in which its protocol puts it. */
import { countsCopies, NODE } from '../../engine/frame.js';
import { receivedRounds } from '../../engine/rounds.js';
import { KNOWS, LOOKS, sorting } from '../../stage/colors.js';
import { STEPS } from '../../stage/steps.js';
import { count, words } from '../../words/words.js';

/** @import { Frame } from '../../engine/types.js' */
/** @import { Coloring } from '../../stage/colors.js' */
/** @typedef {import('../../engine/types.js').Protocol['groups']} Groups */

/** 1, 2, 3–4, 5–8 and so on up to the last step, which has no end. @param {Frame} _ @param {number} value  At least 1. */
const doubling = (_, value) => Math.min(STEPS.length - 1, Math.ceil(Math.log2(value)));
const doublingLabel = (/** @type {Frame} */ _, /** @type {number} */ step) => {
  const from = step === 0 ? 1 : 2 ** (step - 1) + 1;
  if (step === STEPS.length - 1) return words.stage.orMore(from);
  return step < 2 ? count(from) : words.stage.range(from, 2 ** step);
};

/** Rounds that share a step, so that the latest has the last one. @param {Frame} frame */
const perStep = (frame) => Math.max(1, Math.ceil((frame.latest ?? receivedRounds(frame).latest) / STEPS.length));

/**
 * 0 has a look of its own.
 * @param {{ name: string, none: () => string, value: (frame: Frame, index: number) => number, step: (frame: Frame, value: number) => number,
 *   label: (frame: Frame, step: number) => string, word: (value: number) => string }} scale
 */
const byNumber = ({ name, none, value, step, label, word }) => sorting({
  name,
  look(frame, i) {
    const number = value(frame, i);
    return number === 0 ? LOOKS.empty : STEPS[step(frame, number)];
  },
  word: (frame, i) => word(value(frame, i)),
  rows: (frame) => [{ label: none(), look: LOOKS.empty }, ...STEPS.map((look, k) => ({ label: label(frame, k), look }))],
});

/** @type {readonly Coloring[]} */
const BY_NUMBER = Object.freeze([
  byNumber({
    name: 'heard',
    none: () => words.stage.empty,
    value: (frame, i) => receivedRounds(frame).rounds[i],
    step: (frame, round) => Math.min(STEPS.length - 1, Math.floor((round - 1) / perStep(frame))),
    label(frame, step) {
      const width = perStep(frame);
      return width === 1 ? words.stage.round(step) : words.stage.roundsFrom(step * width, (step + 1) * width - 1);
    },
    word: (round) => (round === 0 ? '' : words.stage.round(round - 1)),
  }),
  byNumber({ name: 'times', none: () => words.stage.never, value: (frame, i) => frame.times_heard[i], step: doubling, label: doublingLabel, word: (times) => `${count(times)}×` }),
  byNumber({ name: 'inbox', none: () => words.stage.none, value: (frame, i) => frame.inbox[i], step: doubling, label: doublingLabel, word: count }),
]);

/** @type {import('../../stage/colors.js').Look} */
const STOPPED = { fill: 'edge', ink: 'paper', size: 1 };

/**
 * Only lessons choose these.
 * @type {readonly Coloring[]}
 */
const FOR_LESSONS = [
  sorting({
    name: 'spreading',
    reigns: ({ color, eyes }) => color === 'spreading' && !eyes,
    lines: () => null,
    look(frame, i, clock) {
      const look = KNOWS.look(frame, i, clock);
      return look === LOOKS.knows && !(frame.state[i] & NODE.SPREADING) ? STOPPED : look;
    },
    word: KNOWS.word,
    rows: () => [
      { label: words.marks.spreading, look: LOOKS.knows },
      { label: words.marks.stopped, look: STOPPED },
      { label: words.stage.empty, look: LOOKS.empty },
    ],
  }),
  sorting({
    name: 'plain',
    reigns: ({ color, eyes, isPlain }) => (isPlain || color === 'plain') && !eyes,
    look: () => LOOKS.empty,
    word: () => '',
    rows: () => [{ label: words.state.up, look: LOOKS.empty }],
  }),
];

/** A role, a shard. @param {Groups} groups */
function byGroup(groups) {
  const last = STEPS.length - 1;
  const looks = groups.map((_, place) => ({ ...STEPS[groups.length > last + 1 ? place % (last + 1) : Math.round((place * last) / (groups.length - 1))] }));
  return sorting({
    name: 'group',
    look: ({ group }, i) => looks[group[i]],
    word: ({ group }, i) => groups[group[i]].name,
    rows: () => groups.map(({ label }, place) => ({ label, look: looks[place] })),
  });
}

/** Made once for each protocol, so that a look stays the same. @type {WeakMap<Groups, Coloring>} */
const grouped = new WeakMap();

/** @param {Frame} frame @param {Groups} groups @returns {readonly Coloring[]} */
export function colorings(frame, groups) {
  const numbered = BY_NUMBER.filter(({ name }) => name !== 'times' || countsCopies(frame));
  if (groups.length < 2) return [...numbered, ...FOR_LESSONS];
  const known = grouped.get(groups) ?? byGroup(groups);
  grouped.set(groups, known);
  return [...numbered, known, ...FOR_LESSONS];
}
