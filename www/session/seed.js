/** The seed of a new run. */
import { isLocked } from './allowed.js';

/** Short enough to read out to a class. */
const MAX_SEED = 999_999;

/** Whether the page's address sets or locks the seed. */
export const isSeedFixed = () => isLocked('seed') || new URLSearchParams(location.search).has('seed');

/**
 * Returns a random seed other than `seed`.
 * @param {number | string} seed
 */
export function anotherSeed(seed) {
  const drawn = 1 + Math.floor(Math.random() * (MAX_SEED - 1));
  return drawn === Number(seed) ? MAX_SEED : drawn;
}
