/** On a phone, a step that does not fit scrolls. This says so with an arrow below it, and lets the keyboard reach it. */
import { el } from '../../ui/dom.js';

export class ScrollCue {
  element = el('div', { className: 'lesson-scroll-cue', ariaHidden: 'true', hidden: true });
  #board;
  #resizes = new ResizeObserver(() => this.#update());
  /** @type {HTMLElement | undefined} */
  #scroller;

  /** @param {HTMLElement} board */
  constructor(board) {
    this.#board = board;
    board.addEventListener('scroll', () => this.#update(), { capture: true });
    this.element.addEventListener('click', () => this.#scroller?.scrollBy(0, 0.8 * this.#scroller.clientHeight));
  }

  /** Starts a new step at its top. Call it once the step's parts are on the board. */
  reset() {
    this.#scroller?.scrollTo(0, 0);
    this.#resizes.disconnect();
    for (const part of [this.#board, ...this.#board.querySelectorAll(':scope > * > div')]) this.#resizes.observe(part);
    this.#update();
  }

  #update() {
    const parts = /** @type {HTMLElement[]} */ ([this.#board, ...this.#board.children]);
    const scroller = parts.find(
      (part) => part.scrollHeight > part.clientHeight + 1 && getComputedStyle(part).overflowY === 'auto',
    );
    for (const part of parts) {
      if (part === scroller) part.tabIndex = 0;
      else if (!part.matches('.lesson-summary')) part.removeAttribute('tabindex');
    }
    this.#scroller = scroller;
    this.element.hidden = !scroller || scroller.scrollHeight - scroller.clientHeight - scroller.scrollTop < 2;
  }
}
