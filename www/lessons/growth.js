/** Curves of an update's spread that grow with the clock, for the plot beside the stage. */
import { informedByRound, writtenAt } from './reading.js';

/** @import { Moment, Takes } from './types.js' */
/**
 * @typedef {object} Curve
 * @property {string} cast
 * @property {number} nodes
 * @property {number[]} counts The informed nodes after each round so far.
 * @property {boolean} isComplete
 * @property {string} color Blue for the run on the stage, and gray for earlier ones.
 */

/** Line colors with the meanings that they have on the stage. */
export const COLORS = Object.freeze({
  informed: 'var(--knows)',
  uninformed: 'var(--speck)',
  stopped: 'var(--edge)',
  repaired: 'var(--repaired)',
  other: 'var(--edge)',
});

/** @type {WeakMap<Moment, { start: number, counts: number[] }>} */
const spreads = new WeakMap();

/**
 * Counting 10,000 nodes takes too long to repeat in every frame.
 * @param {Moment} moment
 */
function spreadOf(moment) {
  const spread = spreads.get(moment) ?? { start: writtenAt(moment.frame), counts: informedByRound(moment) };
  spreads.set(moment, spread);
  return spread;
}

/**
 * Returns the curve of the run on the stage up to now, and then the whole curves of the casts listed before it.
 * @param {Takes} takes
 * @param {{ cast: string, now: number }} shown
 * @param {string[]} casts In the order in which the lesson plays them.
 * @returns {Curve[]}
 */
export function curvesSoFar(takes, shown, casts) {
  const played = casts.slice(0, casts.indexOf(shown.cast) + 1).reverse();
  return played.map((cast) => {
    const [moment] = Object.values(takes[cast]).slice(-1);
    const { nodes, interval } = moment.frame;
    const { start, counts } = spreadOf(moment);
    const isShown = cast === shown.cast;
    const round = isShown ? Math.max(0, Math.floor((shown.now - start) / interval)) : Infinity;
    const color = isShown ? COLORS.informed : COLORS.other;
    return { cast, nodes, counts: counts.slice(0, round + 1), isComplete: round >= counts.length - 1, color };
  });
}

/**
 * Returns a plot's lines for some curves, and a mark at the end of each.
 * @param {Curve[]} curves
 * @param {(curve: Curve, round: number) => string} describe Labels the mark.
 * @returns {Pick<import('../views/types.js').Plot, 'lines' | 'marks'>}
 */
export const plotCurves = (curves, describe) => ({
  lines: curves.map(({ counts, color }) => ({ label: '', x: [...counts.keys()], y: counts, color, dots: true })),
  marks: curves.toReversed().map((curve) => {
    const round = curve.counts.length - 1;
    return { x: round, y: curve.counts[round], label: describe(curve, round), shape: 'ring' };
  }),
});
