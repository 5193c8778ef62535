/** Shares out the runs of a sweep among the workers of the pool. */

/** How long one request should take: long enough that asking costs nothing, short enough to show progress. */
const SLICE_MS = 200;

/** @typedef {string | import('../../engine/types.js').Scope} Ending A stop condition, or the measures to wait for. */
/**
 * A row of metrics for each seed, or else What if's samples.
 * @template {Ending} Until
 * @typedef {Until extends string ? Float64Array : import('../../engine/types.js').Sample[]} Batch
 */

/** Hands out the runs of all cells, so that all of them grow side by side and a slow one holds up no other. */
export class Queue {
  #cells;
  #runs;
  #workers;

  /**
   * @param {number} cells
   * @param {number} runs Of each cell.
   * @param {number} workers
   */
  constructor(cells, runs, workers) {
    this.#cells = Array.from({ length: cells }, () => ({ given: 0, done: 0, ms: 0 }));
    this.#runs = runs;
    this.#workers = workers;
  }

  /** Returns the next cell, its first seed (counted from 0) and the number of runs; null when none is left. */
  take() {
    const [next] = [...this.#cells.keys()]
      .filter((cell) => this.#cells[cell].given < this.#runs)
      .sort((one, other) => this.#cells[one].given - this.#cells[other].given);
    if (next === undefined) return null;
    const cell = this.#cells[next];
    const left = this.#runs - cell.given;
    const fits = cell.done === 0 ? 1 : Math.floor((SLICE_MS * cell.done) / Math.max(cell.ms, 0.001));
    const take = { cell: next, from: cell.given, count: Math.max(1, Math.min(fits, Math.ceil(left / this.#workers))) };
    cell.given += take.count;
    return take;
  }

  /**
   * Records how long some runs took.
   * @param {number} cell
   * @param {number} count
   * @param {number} ms
   */
  took(cell, count, ms) {
    this.#cells[cell].done += count;
    this.#cells[cell].ms += ms;
  }
}

/**
 * Runs every setup with the seeds from `first` on. Rejects when `signal` aborts.
 * @template {Ending} Until
 * @param {import('../../engine/pool.js').Pool} pool
 * @param {import('../../engine/types.js').Setup[]} setups
 * @param {{ first: number, runs: number, until: Until, workers: number, signal: AbortSignal }} plan
 * @param {(cell: number, rows: Batch<Until>, count: number) => void} onRows
 */
export async function sweep(pool, setups, { first, runs, until, workers, signal }, onRows) {
  const queue = new Queue(setups.length, runs, workers);
  /**
   * @param {import('../../engine/pool.js').Lease} worker
   * @param {NonNullable<ReturnType<Queue['take']>>} take
   */
  const runTimed = async (worker, { cell, from, count }) => {
    const start = performance.now();
    const rows = await (typeof until === 'string'
      ? worker.ask('trials', setups[cell], until, first + from, count)
      : worker.ask('measure', setups[cell], until, first + from, count));
    queue.took(cell, count, performance.now() - start);
    return /** @type {Batch<Until>} */ (rows);
  };
  const work = async () => {
    for (let next = queue.take(); next; next = queue.take()) {
      const take = next;
      const rows = await pool.run((worker) => runTimed(worker, take), signal);
      signal.throwIfAborted();
      onRows(take.cell, rows, take.count);
    }
  };
  await Promise.all(Array.from({ length: workers }, work));
}
