/** Shares the search for a failure among the pool's workers. The result does not depend on their number. */

/** @import { Failure } from './evidence.js' */
/** @import { FailingSchedule, FailureSearch } from '../../engine/generated.js' */

/** How many schedules a search tries, as on the command line. */
export const SCHEDULES = 1000;
/** Few enough that a canceled request ends before the pool gives up on its worker. */
const BATCH = 10;

/**
 * Returns the shrunk failure, if any, and whether a run reached a limit of the simulator.
 * Rejects when `signal` aborts.
 * @param {import('../../engine/types.js').Setup} setup
 * @param {FailureSearch} search
 * @param {object} context
 * @param {Pick<import('../../engine/pool.js').Pool, 'ask'>} context.pool
 * @param {number} context.workers
 * @param {AbortSignal} [context.signal]
 * @param {(tried: number) => void} [context.onProgress]
 * @returns {Promise<{ found: Failure | null, isLimited: boolean }>}
 */
export async function findFailure(setup, search, { pool, workers, signal, onProgress }) {
  /** @type {FailingSchedule[]} */
  const failing = [];
  /** @type {{ number: number, error: unknown }[]} */
  const refused = [];
  let [next, tried] = [0, 0];
  let isLimited = false;
  // Batches are taken in order, so all before a confirmed failure are done once the workers have returned.
  const work = async () => {
    while (next < SCHEDULES && refused.length === 0 && failing.every(({ is_rare: isRare }) => isRare)) {
      const number = next;
      next += BATCH;
      try {
        const { failing: found, limits } = await pool.ask(signal, 'scanForFailure', setup, search, number, next);
        if (found) failing.push(found);
        isLimited ||= limits.length > 0;
      } catch (error) {
        if (signal?.aborted) throw error;
        refused.push({ number, error });
      }
      tried += BATCH;
      onProgress?.(tried);
    }
  };
  await Promise.all(Array.from({ length: workers }, work));
  const [best] = failing.sort((a, b) => Number(a.is_rare) - Number(b.is_rare) || a.number - b.number);
  // A single worker would have stopped at a confirmed failure before it came to the error.
  const [first] = refused.sort((a, b) => a.number - b.number);
  if (first && (!best || best.is_rare || best.number > first.number)) throw first.error;
  const found = best ? await pool.ask(signal, 'findFailure', setup, search, best.number, best.number + 1) : null;
  return { found, isLimited };
}

/**
 * Returns what a link needs, besides the run, to find a failure again.
 * @param {FailureSearch} search
 * @param {Failure} found
 */
export const recipeOf = ({ promise, faults }, { schedule }) => [schedule.number, promise, ...faults].join();

/**
 * Repeats the search for one schedule, so that a link cannot make the page claim anything false. Returns null unless
 * that leads to the same run.
 * @param {import('../../engine/types.js').Setup} setup The failing run.
 * @param {string} recipe
 * @param {Pick<Parameters<typeof findFailure>[2], 'pool' | 'signal'>} context
 */
export async function findAgain(setup, recipe, { pool, signal }) {
  const [first, promise, ...faults] = recipe.split(',');
  const number = Number(first);
  // A schedule's seed is the search's plus its number.
  const searched = { ...setup, commands: [], seed: (Number(setup.seed) - number) >>> 0 };
  const search = /** @type {FailureSearch} */ ({ promise, faults });
  const found = await pool.ask(signal, 'findFailure', searched, search, number, number + 1).catch(() => null);
  signal?.throwIfAborted();
  const identity = (/** @type {typeof setup} */ { nodes, seed, knobs, commands }) =>
    [nodes, seed, Object.entries(knobs).sort(), commands].join();
  return found && identity(found.setup) === identity(setup) ? found : null;
}
