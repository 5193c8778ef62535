/**
 * Loads large parts of the page when they are first needed: lessons, tools, views and other languages.
 *
 * A part's `index.js` declares its actions, routes and file handlers at startup, so buttons and keys work from the first
 * frame. Its handlers load the rest, and show a notice if that fails. The one-file page stores this code as gzipped
 * chunks (scripts/chunks.mjs), whose hashes are listed in its content security policy.
 */
import { words } from '../words/words.js';

/** Code could not be loaded. The message is for the user. */
export class LoadError extends Error {}

/**
 * Throws a `LoadError`, for the `catch` of an `import()`.
 * @param {Error} cause
 * @returns {never}
 */
export function failLoad(cause) {
  throw new LoadError(words.notice.notLoaded(cause.message), { cause });
}

/**
 * An object that is created once, after its module has loaded.
 * @template Module, Value
 */
export class OnDemand {
  /**
   * Undefined until it has loaded.
   * @type {Value | undefined}
   */
  value;
  #importModule;
  #create;
  /** @type {Promise<Value> | undefined} */
  #loading;

  /**
   * @param {() => Promise<Module>} importModule
   * @param {(module: Module) => Value} create
   */
  constructor(importModule, create) {
    this.#importModule = importModule;
    this.#create = create;
  }

  /** Callers resume in the order of their calls. Rejects with a `LoadError` if the module cannot be loaded. */
  load() {
    this.#loading ??= this.#importModule().then((module) => {
      this.value = this.#create(module);
      return this.value;
    }, failLoad);
    return this.#loading;
  }

  /**
   * Starts loading for a caller that cannot wait. Repaints the page afterward, or shows the failure once.
   * @param {import('./notice.js').Notice} notice
   * @param {() => void} refresh
   */
  async loadInBackground(notice, refresh) {
    if (this.#loading) return;
    try {
      await this.load();
      refresh();
    } catch (error) {
      if (!(error instanceof LoadError)) throw error;
      notice.show(() => error.message, []);
    }
  }
}
