/** Chooses the run that stands for many. */

/** @import { Measured, Sample } from '../../../engine/types.js' */

/**
 * Returns a result as a number to sort by. An outcome that never came is the largest, and no result the smallest.
 * @param {Measured} result
 */
const sortKeyOf = ({ kind, value }) => (kind === 'none' ? -Infinity : (value ?? Infinity));

/**
 * Returns how many places a key is from the median of a sorted list, or 0 if it equals the median.
 * @param {number} key
 * @param {number[]} sorted
 */
function placesFromMedian(key, sorted) {
  const middle = sorted.length >> 1;
  return Math.max(0, sorted.indexOf(key) - middle, middle - sorted.lastIndexOf(key));
}

/**
 * Returns the index of the sample that is nearest to the medians of all measures. Distances are in ranks, because the
 * measures have different units, and squared, so that no one measure is far off. The first measure breaks a tie.
 * @param {Sample[]} samples
 */
export function typicalOf(samples) {
  const keys = samples.map(({ results }) => results.map(sortKeyOf));
  const columns = keys[0].map((_, i) => keys.map((row) => row[i]).sort((a, b) => Number(a > b) - Number(a < b)));
  const scores = keys.map((row, index) => {
    const places = row.map((key, i) => placesFromMedian(key, columns[i]));
    return { index, first: places[0], total: places.reduce((sum, one) => sum + one ** 2, 0) };
  });
  return scores.sort((a, b) => a.total - b.total || a.first - b.first)[0].index;
}
