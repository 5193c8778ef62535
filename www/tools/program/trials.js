/** Runs a program through the rows of a challenge in the pool, so that the run on screen goes on meanwhile. */
import { ignoreAbort } from '../../engine/pool.js';

/** @import { Challenge, Verdict } from '../../engine/types.js' */

/** How often each row is run, as on the command line. */
export const RUNS = 20;

/** Rows after a failed one are wasted work, so only this many run at a time. */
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
   * @param {(verdict: Verdict) => boolean} came  Gets each verdict, in the order of the rows; whether the next one is wanted.
   * @param {number} [seed]  Gives every program the same faults, like `--seed`.
   * @param {string} [seedsOf]  Without any seed, the program whose faults to use.
   * @returns {Promise<boolean>} Whether it got through all rows without being stopped.
   */
  async run({ name, rows, file }, program, came, seed, seedsOf) {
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
        const verdict = await this.#pool.ask(signal, 'grade', program, name, rows[row].name, RUNS, seed, file, seedsOf);
        verdicts[row] = { ...verdict, label: rows[row].label };
        while (!signal.aborted && verdicts[told]) if (!came(verdicts[told++])) this.stop();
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
