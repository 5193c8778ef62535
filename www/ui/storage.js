/** The page's only access to web storage. Browsers may deny it to local files and embedded pages, or run out of it. */

/** @typedef {Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>} Backend */

export class GuardedStorage {
  #backend;

  /** @param {() => Backend} backend Even getting it may throw. */
  constructor(backend) {
    this.#backend = backend;
  }

  /**
   * @template Result
   * @param {(backend: Backend) => Result} access
   * @returns {Result | null} Null if the access throws.
   */
  #attempt(access) {
    try {
      return access(this.#backend());
    } catch {
      return null;
    }
  }

  /** @param {string} key */
  get(key) {
    return this.#attempt((backend) => backend.getItem(key));
  }

  /**
   * Returns null if the value is missing or is not JSON.
   * @param {string} key
   */
  getJson(key) {
    return this.#attempt((backend) => JSON.parse(backend.getItem(key) ?? 'null'));
  }

  /**
   * Returns whether the browser stored the value.
   * @param {string} key
   * @param {string} value
   */
  set(key, value) {
    return this.#attempt((backend) => backend.setItem(key, value)) !== null;
  }

  /** @param {string} key */
  remove(key) {
    this.#attempt((backend) => backend.removeItem(key));
  }

  keys() {
    return this.#attempt(Object.keys) ?? [];
  }
}

/** Lasts across visits, and is shared by all tabs. Safari can clear it after a week without a visit. */
export const browserStorage = new GuardedStorage(() => localStorage);
/** Lasts until the tab closes. */
export const tabStorage = new GuardedStorage(() => sessionStorage);

/** Returns whether the browser is built on WebKit, as Safari is, and so may clear `browserStorage` by itself. */
export const storageMayExpire = () => navigator.vendor === 'Apple Computer, Inc.';
