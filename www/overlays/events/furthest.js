/**
 * Remembers lists as far as they were seen. The engine's lists shrink on a rewind, but a lecturer who goes back must
 * still see the later entries, and be able to return to them.
 * @template Entry
 */
export class Furthest {
  /** @type {unknown} */
  #branch;
  /** @type {Map<string, { at: number, entries: Entry[] }>} */
  #lists = new Map();

  /** @param {string} name */
  has(name) {
    return this.#lists.has(name);
  }

  /**
   * Returns a list at the latest moment at which it was seen.
   * @param {unknown} branch Differs after each change of the run's commands, which forgets all lists.
   * @param {string} name
   * @param {number} now
   * @param {Entry[]} entries The list as it is now.
   */
  update(branch, name, now, entries) {
    if (branch !== this.#branch) this.#lists.clear();
    this.#branch = branch;
    const known = this.#lists.get(name);
    if (known && now < known.at) return known;
    const latest = { at: now, entries };
    this.#lists.set(name, latest);
    return latest;
  }
}
