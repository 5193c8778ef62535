/** Receives the files that are dropped on the page, from its first script on. */
import { droppedItems } from './dropped-files.js';

/** @typedef {Promise<import('./dropped-files.js').DroppedFile[]>} Drop */

/** Version control and installed packages are no part of a lesson. */
export const IGNORED_PATH = /(^|\/)(\.[^/]|node_modules(\/|$))/;

export class FileDrops {
  /** @type {((drop: Drop) => unknown) | undefined} */
  #open;
  /**
   * The latest drop, while the page cannot open files yet.
   * @type {Drop | undefined}
   */
  #waiting;

  constructor() {
    addEventListener('dragover', (event) => this.#drag(event));
    addEventListener('drop', (event) => this.#drag(event));
  }

  /**
   * Passes on the drop that is waiting, and all later ones.
   * @param {(drop: Drop) => unknown} open
   */
  deliverTo(open) {
    this.#open = open;
    if (this.#waiting) open(this.#waiting);
    this.#waiting = undefined;
  }

  /**
   * Takes a dropped file, which the browser would otherwise navigate to. Ignores dragged text.
   * @param {DragEvent} event
   */
  #drag(event) {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    if (event.type !== 'drop') return;
    const drop = droppedItems(event.dataTransfer, (name) => !IGNORED_PATH.test(name)).then((lists) => lists.flat());
    if (this.#open) this.#open(drop);
    else this.#waiting = drop;
  }
}
