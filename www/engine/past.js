/**
 * What it takes to make the run on screen once more when its engine has broken: what it was made from, what was done, how far it was seen,
 * and where it stood. All of that passes by in requests and answers.
 */
import { withHistory } from './history.js';

/** @import { Setup, Snapshot } from './types.js' */

export class Past {
  /** @type {Setup | null} */
  #setup = null;
  /** @type {import('./types.js').History} */
  #history = { commands: [], branches: [] };
  #now = 0;
  #seen = 0;

  /** A request was answered. @param {string} name @param {readonly unknown[]} args @param {Partial<Snapshot> | undefined} answer */
  note(name, args, answer) {
    if (name === 'create') this.#setup = /** @type {Setup} */ (args[0]);
    if (answer?.history) this.#history = answer.history;
    if (answer?.frame) [this.#now, this.#seen] = [answer.frame.now, answer.frame.seen];
  }

  /** The requests that lead back to where the run stood; none if there was no run. @returns {[string, ...unknown[]][]} */
  get way() {
    if (!this.#setup) return [];
    return [['create', withHistory(this.#setup, this.#history)], ['seek', this.#seen, 0], ['seek', this.#now, 0]];
  }
}
