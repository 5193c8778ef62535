// Fixed samples of a test's cases. `cargo xtask release` sets `EXHAUSTIVE`, and runs the unit tests that import this.

export const EXHAUSTIVE = process.env.EXHAUSTIVE !== undefined;

/**
 * Keeps one case in `step`, or all of them in an exhaustive run.
 * @template Case
 * @param {number} step
 * @param {Case[]} cases
 * @param {number} [first]  The index of the first case to keep.
 */
export const everyNth = (step, cases, first = 0) => cases.filter((_, index) => EXHAUSTIVE || index % step === first);
