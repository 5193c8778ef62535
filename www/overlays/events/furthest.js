/** @typedef {Pick<import('../../session/run.js').Run, 'acts' | 'generation' | 'shown'>} Branch */

const MAX_BRANCHES = 10;

/**
 * Remembers lists as far as they were seen. The engine's lists shrink on a rewind, but a lecturer who goes back must
 * still see the later entries, and be able to return to them.
 * @template Entry
 */
export class Furthest {
  /** @type {unknown} */
  #acts;
  /**
   * The lists of recent branches, keyed by run and commands, so that Undo can restore a branch's lists.
   * @type {Map<string, Map<string, { at: number, entries: Entry[] }>>}
   */
  #branches = new Map();
  /** @type {Map<string, { at: number, entries: Entry[] }>} */
  #lists = new Map();

  /** @param {string} name */
  has(name) {
    return this.#lists.has(name);
  }

  /**
   * Returns a list at the latest moment at which it was seen.
   * @param {Branch} run
   * @param {string} name
   * @param {Entry[]} entries The list as it is now.
   */
  update(run, name, entries) {
    if (run.acts !== this.#acts) this.#enter(run);
    const { now } = run.shown;
    const known = this.#lists.get(name);
    if (known && now < known.at) return known;
    const latest = { at: now, entries };
    this.#lists.set(name, latest);
    return latest;
  }

  /**
   * Switches to the current branch's lists, and drops any recorded after the furthest time that the run has reached.
   * @param {Branch} run
   */
  #enter({ acts, generation, shown }) {
    const key = [generation, ...acts.map(({ at, text }) => `${at} ${text}`)].join('\n');
    this.#acts = acts;
    this.#lists = new Map([...(this.#branches.get(key) ?? [])].filter(([, { at }]) => at <= shown.seen));
    this.#branches.delete(key);
    this.#branches = new Map([...this.#branches, /** @type {const} */ ([key, this.#lists])].slice(-MAX_BRANCHES));
  }
}
