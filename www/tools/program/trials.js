/** Runs a program through the rows of a challenge in the pool, so that the run on screen goes on meanwhile. */
import { ignoreAbort } from '../../engine/pool.js';

/** @import { Challenge, Verdict } from '../../engine/types.js' */

/** How often each row is run, as on the command line. */
export const RUNS = 20;

/** Verdicts are shown in order, and more rows at a time would delay the first ones. */
const PARALLEL_ROWS = 2;

export class Trials {
  #pool;
  /** @type {AbortController | null} */
  #running = null;

  /** @param {import('../../engine/pool.js').Pool} pool */
  constructor(pool) {
    this.#pool = pool;
  }

  get busy() {
    return this.#running !== null;
  }

  /**
   * Runs a program through the rows.
   * @param {Challenge} challenge @param {string} program
   * @param {(verdict: Verdict) => void} came  Gets each verdict, in the order of the rows.
   * @param {number} [seed]  Like `--seed`.
   * @returns {Promise<boolean>} Whether it got through all rows without being stopped.
   */
  async run({ name, rows, file }, program, came, seed) {
    this.stop();
    const running = new AbortController();
    const { signal } = running;
    this.#running = running;
    /** @type {Verdict[]} */
    const verdicts = [];
    let [next, told] = [0, 0];
    const work = async () => {
      while (next < rows.length) {
        const row = next++;
        const verdict = await this.#pool.ask(signal, 'grade', program, name, rows[row].name, RUNS, seed, file);
        verdicts[row] = { ...verdict, label: rows[row].label };
        while (!signal.aborted && verdicts[told]) came(verdicts[told++]);
      }
    };
    try {
      await Promise.all(Array.from({ length: PARALLEL_ROWS }, work)).catch(ignoreAbort);
      return !signal.aborted;
    } finally {
      if (this.#running === running) this.stop();
    }
  }

  stop() {
    this.#running?.abort();
    this.#running = null;
  }
}
