/** The user's lessons and plans, in this browser. Each has its own key, so two tabs can add to them safely. */
import { browserStorage } from '../../ui/storage.js';
import { deleteImages, hasUnsavedImages } from '../../views/slides/image-store.js';
import { hasMarkdown, readPlan } from '../plans/plan.js';
import { titleOf } from './outline.js';

/** @import { Plan } from '../plans/plan.js' */

const VERSION = 1;

/** Ids sort by age. */
export const newId = () => `${Date.now()}-${Math.random().toString(36).slice(2, 8)}`;

/** @template Value */
class Store {
  #prefix;
  #read;
  /**
   * What the browser refused to store. It lasts until the page closes.
   * @type {Map<string, Value>}
   */
  unsaved = new Map();

  /**
   * @param {string} name
   * @param {(value: Value | null) => Value | undefined} read Checks and migrates parsed JSON.
   */
  constructor(name, read) {
    this.#prefix = `gossip-workshop.${name}.${VERSION}.`;
    this.#read = read;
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
    return this.#read(this.unsaved.get(id) ?? browserStorage.getJson(this.#prefix + id));
  }

  /**
   * Returns the id, which is new unless one is given.
   * @param {Value} value
   * @param {string} [id]
   */
  save(value, id = newId()) {
    if (browserStorage.set(this.#prefix + id, JSON.stringify(value))) this.unsaved.delete(id);
    else this.unsaved.set(id, value);
    return id;
  }

  /** @param {string} id */
  delete(id) {
    this.unsaved.delete(id);
    browserStorage.remove(this.#prefix + id);
  }

  /** @param {(id: string) => void} listener Called when another tab has changed or deleted an entry. */
  onChangeElsewhere(listener) {
    addEventListener('storage', ({ key }) => key?.startsWith(this.#prefix) && listener(key.slice(this.#prefix.length)));
  }
}

/**
 * `file` is the name of the file that a lesson came from, until the lesson is edited here.
 * @type {Store<{ markdown: string, file?: string }>}
 */
export const myLessons = new Store('my-lesson', (value) => (typeof value?.markdown === 'string' ? value : undefined));

/** @type {Store<Plan>} */
export const myPlans = new Store('my-plan', readPlan);

/** Returns the stored lessons with their names. A number tells apart those with the same title. */
export function namedLessons() {
  const lessons = myLessons.entries.map((entry) => ({ ...entry, title: titleOf(entry.markdown) }));
  return lessons.map(({ title, ...entry }, index) => {
    const before = lessons.slice(0, index).filter((other) => other.title === title).length;
    return { ...entry, title, name: before > 0 ? `${title} (${before + 1})` : title };
  });
}

/**
 * Brings the latest edits of stored lessons into a plan. If one was deleted, the plan keeps its own copy.
 * @template {Plan} One
 * @param {One} plan
 * @returns {One}
 */
export function refreshed(plan) {
  const lessons = plan.lessons.map((item) =>
    hasMarkdown(item) && item.id ? { id: item.id, markdown: (myLessons.get(item.id) ?? item).markdown } : item,
  );
  return { ...plan, lessons };
}

/** Returns whether closing the page would lose a lesson, a plan or an image. */
export const hasUnsavedWork = () =>
  myLessons.unsaved.size + myPlans.unsaved.size > 0 || hasUnsavedImages(JSON.stringify(myLessons.entries));

/**
 * Deletes the images of a lesson that was deleted or replaced, unless another lesson or a plan uses them.
 * @param {string} markdown
 */
export const releaseImages = (markdown) => deleteImages(markdown, JSON.stringify([myLessons.entries, myPlans.entries]));
