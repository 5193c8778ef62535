/** The user's lessons and plans, in this browser. Each has its own key, so two tabs can add to them safely. */
import { browserStorage } from '../../ui/storage.js';
import { deleteImages } from '../../views/slides/image-store.js';
import { isPlan } from '../plans/plan.js';

const VERSION = 1;

/** @template Value */
class Store {
  #prefix;
  #isValid;
  /**
   * What the browser refused to store. It lasts until the page closes.
   * @type {Map<string, Value>}
   */
  unsaved = new Map();

  /**
   * @param {string} name
   * @param {(value: Value | null) => boolean} isValid
   */
  constructor(name, isValid) {
    this.#prefix = `gossip-workshop.${name}.${VERSION}.`;
    this.#isValid = isValid;
  }

  /** Oldest first. An entry that cannot be read is skipped, but stays in storage. */
  get entries() {
    const keys = browserStorage.keys();
    const ids = keys.filter((key) => key.startsWith(this.#prefix)).map((key) => key.slice(this.#prefix.length));
    return [...new Set([...ids, ...this.unsaved.keys()])].sort().flatMap((id) => {
      const value = this.get(id);
      return value ? [{ ...value, id }] : [];
    });
  }

  /**
   * @param {string} id
   * @returns {Value | undefined}
   */
  get(id) {
    const value = this.unsaved.get(id) ?? browserStorage.getJson(this.#prefix + id);
    return this.#isValid(value) ? value : undefined;
  }

  /**
   * Returns the id, which is new unless one is given.
   * @param {Value} value
   * @param {string} [id]
   */
  save(value, id = `${Date.now()}-${Math.random().toString(36).slice(2, 8)}`) {
    if (browserStorage.set(this.#prefix + id, JSON.stringify(value))) this.unsaved.delete(id);
    else this.unsaved.set(id, value);
    return id;
  }

  /** @param {string} id */
  delete(id) {
    this.unsaved.delete(id);
    browserStorage.remove(this.#prefix + id);
  }
}

/**
 * `file` is the name of the file that a lesson came from, until the lesson is edited here.
 * @type {Store<{ markdown: string, file?: string }>}
 */
export const myLessons = new Store('my-lesson', (value) => typeof value?.markdown === 'string');

/** @type {Store<import('../plans/plan.js').Plan>} */
export const myPlans = new Store('my-plan', isPlan);

/**
 * Deletes the images of a lesson that was deleted or replaced, unless another lesson or a plan uses them.
 * @param {string} markdown
 */
export const releaseImages = (markdown) => deleteImages(markdown, JSON.stringify([myLessons.entries, myPlans.entries]));
