/** Loads Markdown lessons in an engine of their own, which can be stopped: a lesson can ask for any amount of work. */
import { loadImages } from '../../views/slides/image-store.js';
import { words } from '../../words/words.js';
import { loadLesson } from './load.js';

const TIMEOUT_MS = 30_000;

export class Loader {
  #app;
  /** @type {Promise<import('../../app.js').Engine> | null} */
  #engine = null;

  /** @param {import('../../app.js').App} app */
  constructor(app) {
    this.#app = app;
  }

  /** Starts the engine, ideally while the user is still choosing or editing a lesson. */
  prepare() {
    this.#engine ??= this.#app.another();
    return this.#engine;
  }

  /**
   * @param {string} markdown
   * @param {boolean} [forAuthor] Also refuses the mistakes that must not stop a stored or shared lesson.
   */
  async load(markdown, forAuthor = false) {
    const [{ client }] = await Promise.all([this.prepare(), loadImages(markdown)]);
    let timedOut = false;
    const timer = setTimeout(() => {
      timedOut = true;
      client.end();
    }, TIMEOUT_MS);
    try {
      return await loadLesson(markdown, client, { lenient: !forAuthor });
    } catch (cause) {
      if (timedOut || client.broken) this.#engine = null;
      throw timedOut ? new Error(words.lessonErrors.timeout, { cause }) : cause;
    } finally {
      clearTimeout(timer);
    }
  }
}
