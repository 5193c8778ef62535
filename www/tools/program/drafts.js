/** Keeps a student's programs: the current one for each challenge, and every version that another one replaced. */

const PROGRAM = 'program:';
const VERSIONS = 'gossip-workshop.versions:';

/** @typedef {{ text: string, replacedAt: number }} Version */

export class Drafts {
  #storage;
  /**
   * What the browser refused to store. It lasts as long as the tab.
   * @type {Map<string, { text: string, versions: Version[], lastStored: string | null }>}
   */
  #unsaved = new Map();

  /** @param {import('../../ui/storage.js').GuardedStorage} storage */
  constructor(storage) {
    this.#storage = storage;
  }

  get hasUnsaved() {
    return this.#unsaved.size > 0;
  }

  /** @param {string} challenge */
  isUnsaved(challenge) {
    return this.#unsaved.has(challenge);
  }

  /** @param {string} challenge */
  current(challenge) {
    return this.#unsaved.get(challenge)?.text ?? this.#storage.get(PROGRAM + challenge);
  }

  /**
   * Returns the replaced versions, newest first.
   * @param {string} challenge
   */
  versions(challenge) {
    return distinct([...(this.#unsaved.get(challenge)?.versions ?? []), ...this.#storedVersions(challenge)]);
  }

  /**
   * Makes `text` the current program. The previous one becomes a version, unless `text` is an edit of it.
   * @param {string} challenge
   * @param {string} text
   * @param {string | null} base The text that was edited, or null if `text` came from elsewhere.
   */
  save(challenge, text, base) {
    const unsaved = this.#unsaved.get(challenge);
    const stored = this.#storage.get(PROGRAM + challenge);
    // Another tab may have stored a program while this one could not.
    const previous = [unsaved?.text, stored === unsaved?.lastStored ? null : stored];
    const replaced = previous.flatMap((old) => (old && old !== base && old !== text ? [old] : []));
    const versions = [...replaced.map((old) => ({ text: old, replacedAt: Date.now() })), ...(unsaved?.versions ?? [])];
    // Versions go first: if they do not fit, the stored program must stay.
    const all = () => JSON.stringify(distinct([...versions, ...this.#storedVersions(challenge)]));
    const hasVersions = versions.length === 0 || this.#storage.set(VERSIONS + challenge, all());
    if (hasVersions && this.#storage.set(PROGRAM + challenge, text)) this.#unsaved.delete(challenge);
    else this.#unsaved.set(challenge, { text, versions, lastStored: stored });
  }

  /**
   * @param {string} challenge
   * @returns {Version[]}
   */
  #storedVersions(challenge) {
    const stored = this.#storage.getJson(VERSIONS + challenge);
    return Array.isArray(stored) ? stored.filter((version) => typeof version?.text === 'string') : [];
  }
}

/** @param {Version[]} versions */
function distinct(versions) {
  return versions.filter(({ text }, index) => versions.findIndex((other) => other.text === text) === index);
}
