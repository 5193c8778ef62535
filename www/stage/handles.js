/**
 * The nodes as a keyboard and a screen reader find them: buttons over the canvas, one of which is in the tab order
 * (arrow keys move on). A big cluster has a single button that travels, since ten thousand would stall the page.
 */
import { say } from '../ui/dom.js';
import { isZoomed } from '../ui/zoom.js';
import { presence, words } from '../words/words.js';
import { fullRadius } from './layout/boxes.js';
import { isShown } from './layout/placed.js';
import { neighbourTowards } from './picking.js';

/** @import { Run } from '../session/run.js' */
/** @import { Layout } from './layout/layout.js' */

const MOST_BUTTONS = 200;
const MIN_SIZE = 24;
const ARROWS = /** @type {Record<string, [number, number]>} */ ({
  ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1],
});

export class Handles {
  /** The node that the tab key reaches. */
  current = 1;
  #host;
  /** @type {HTMLButtonElement[]} */
  #buttons = [];
  /** @type {Layout | null} */
  #layout = null;
  #onFocus;
  /** @type {((node: number) => string) | null} */
  #describe = null;
  /** The node whose turn to be renamed came last. */
  #lastRenamed = 0;

  /** @param {HTMLElement} host @param {(node: number) => void} onFocus */
  constructor(host, onFocus) {
    this.#host = host;
    this.#onFocus = onFocus;
    host.addEventListener('keydown', (event) => this.#move(event));
    host.addEventListener('focusin', ({ target }) => {
      // A screen reader can focus any node, even one whose name is out of date.
      this.#aim(nodeOf(target));
      this.#say(this.#buttonOf(nodeOf(target)));
      this.#onFocus(nodeOf(target));
    });
    host.addEventListener('mousedown', (event) => event.preventDefault()); // a click must not leave the space key here
  }

  /** @param {Layout} layout */
  place(layout) {
    this.#host.setAttribute('aria-label', words.stage.cluster);
    this.#layout = layout;
    const wanted = layout.count <= MOST_BUTTONS ? layout.count : 1;
    while (this.#buttons.length > wanted) this.#buttons.pop()?.remove();
    while (this.#buttons.length < wanted) {
      const button = document.createElement('button');
      button.type = 'button';
      button.className = 'handle';
      this.#buttons.push(button);
      this.#host.append(button);
    }
    const current = Math.min(this.current, layout.count);
    this.#aim(isShown(layout, current - 1) ? current : Math.max(0, layout.x.findIndex((x) => x >= 0)) + 1);
  }

  /**
   * Updates the names, and returns whether some are still out of date.
   * @param {Run} run
   * @param {(node: number) => string} describe Returns a node's name.
   * @param {boolean} isBusy Whether to rename only the urgent nodes and one other. A flood of new names makes a screen
   *   reader drop captions.
   */
  name(run, describe, isBusy) {
    this.#describe = describe;
    const outdated = [];
    for (const button of this.#buttons) {
      if (!isBusy || isUrgent(button, run)) this.#say(button);
      else if (button.textContent !== describe(nodeOf(button))) outdated.push(button);
    }
    const next = outdated.find((button) => nodeOf(button) > this.#lastRenamed) ?? outdated[0];
    this.#say(next);
    this.#lastRenamed = nodeOf(next);
    return outdated.length > 1;
  }

  /** Focuses the node that is in the tab order. */
  focus() {
    this.#buttonOf(this.current)?.focus({ preventScroll: true });
  }

  /** @param {HTMLButtonElement | undefined} button */
  #say(button) {
    if (button && this.#describe) say(button, this.#describe(nodeOf(button)));
  }

  /** @param {number} node */
  #buttonOf(node) {
    if (this.#buttons.length > 1) return this.#buttons[node - 1];
    return node === this.current ? this.#buttons[0] : undefined;
  }

  /** Puts the buttons where their nodes are, and `node` in the tab order. @param {number} node */
  #aim(node) {
    const layout = /** @type {Layout} */ (this.#layout);
    this.current = node;
    this.#buttons.forEach((button, index) => {
      const here = this.#buttons.length === 1 ? node : index + 1;
      const size = Math.max(MIN_SIZE, 2 * fullRadius(layout, here - 1));
      button.dataset.node = String(here);
      button.hidden = !isShown(layout, here - 1);
      button.tabIndex = here === node ? 0 : -1;
      button.style.width = button.style.height = `${size}px`;
      button.style.transform = `translate(${layout.x[here - 1] - size / 2}px, ${layout.y[here - 1] - size / 2}px)`;
    });
  }

  /** @param {KeyboardEvent} event */
  #move(event) {
    const step = ARROWS[event.key];
    if (!step || !this.#layout) return;
    event.preventDefault();
    event.stopPropagation();
    this.#aim(neighbourTowards(this.#layout, this.current, ...step));
    const button = this.#buttonOf(this.current);
    this.#say(button);
    button?.focus({ preventScroll: !isZoomed() });
    this.#onFocus(this.current);
  }
}

/**
 * Returns whether a node has the focus, or has stopped or started since it was named.
 * @param {HTMLButtonElement} button
 * @param {Run} run
 */
function isUrgent(button, run) {
  const state = presence(run.shown.state[nodeOf(button) - 1]);
  return button === document.activeElement || !button.textContent.split(', ').includes(state);
}

/** @param {EventTarget | null | undefined} target */
export const nodeOf = (target) => Number(/** @type {HTMLElement | null | undefined} */ (target)?.dataset?.node ?? 0);
