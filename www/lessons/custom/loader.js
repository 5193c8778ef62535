/** Loads Markdown lessons in the pool, with a timeout: a lesson can ask for any amount of work. */
import { imageUrl, loadImages } from '../../views/slides/image-store.js';
import { words } from '../../words/words.js';
import { loadLesson } from './load.js';

const TIMEOUT_MS = 30_000;

const hasImage = (/** @type {string} */ image) => imageUrl(image) !== undefined;

export class Loader {
  #app;

  /** @param {import('../../app.js').App} app */
  constructor(app) {
    this.#app = app;
  }

  /** Starts a worker, ideally while the user is still choosing or editing a lesson. */
  prepare() {
    this.#app.pool.prepare();
  }

  /**
   * @param {Parameters<typeof loadLesson>[0]} source
   * @param {boolean} [forAuthor] Also refuses the mistakes that must not stop a stored or shared lesson.
   * @param {AbortSignal} [signal]
   */
  async load(source, forAuthor = false, signal) {
    this.prepare();
    await loadImages(JSON.stringify(source));
    signal?.throwIfAborted();
    const loading = new AbortController();
    signal?.addEventListener('abort', () => loading.abort(signal.reason));
    return this.#app.pool.run((worker) => {
      const timer = setTimeout(() => loading.abort(new Error(words.lessonErrors.timeout)), TIMEOUT_MS);
      return loadLesson(source, worker, { lenient: !forAuthor, hasImage })
        .catch((error) => {
          // A students' copy comes from a link, which can have any shape.
          throw typeof source !== 'string' && error instanceof TypeError ? new Error(words.link.changed) : error;
        })
        .finally(() => clearTimeout(timer));
    }, loading.signal);
  }
}
