/** Speeds up a spread that takes hundreds of rounds, as on a line, so that it ends within about 30 s of watching. */
import { ROUND_MS } from './schedule.js';

/** All times are wall time. The first rounds keep their speed, which may then double this often. */
const RAMP = { fromMs: 5000, doublingMs: 800 };
/** The speed aims to finish by then, if the count keeps growing as it has. */
const TARGET_MS = 22_000;
const MIN_LEFT_MS = 2000;
/** The last nodes can take far longer than the others, as in a star, so the lowest speed rises too. */
const FLOOR = { fromMs: 11_000, doublingMs: 2000 };
const MAX_ROUNDS_PER_MS = 1;

/**
 * Returns the rounds per millisecond, or 0 while the usual speed will do.
 * @param {{ rounds: number, yes: number, total: number }} progress The rounds so far, and the count after them.
 * @param {number} watchedMs
 */
export function longSpreadSpeed({ rounds, yes, total }, watchedMs) {
  const speedOn = (/** @type {typeof RAMP} */ { fromMs, doublingMs }) =>
    2 ** ((watchedMs - fromMs) / doublingMs) / ROUND_MS;
  const roundsLeft = (rounds * (total - yes)) / Math.max(1, yes);
  const needed = roundsLeft / Math.max(MIN_LEFT_MS, TARGET_MS - watchedMs);
  const speed = Math.min(Math.max(needed, speedOn(FLOOR)), speedOn(RAMP), MAX_ROUNDS_PER_MS);
  return speed > 1 / ROUND_MS ? speed : 0;
}
