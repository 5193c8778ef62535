/** A context menu that follows the ARIA menu pattern. On a phone it is a bottom sheet. */
import { el } from '../../ui/dom.js';
import { html, render } from '../../vendor/lit-html-3.3.3.js';

/** @typedef {{ label: string, act: () => unknown }} Item */

const MARGIN = 8;

export class Menu {
  // An automatic popover would close when the button or finger that opened it is released.
  #host = el('div', { className: 'menu node-menu', role: 'menu', popover: 'manual' });
  /** @type {Element | null} */
  #opener = null;

  constructor() {
    document.body.append(this.#host);
    this.#host.addEventListener('keydown', (event) => this.#onKey(event));
    this.#host.addEventListener('contextmenu', (event) => event.preventDefault());
    let isDismissing = false;
    const onPress = (/** @type {Event} */ event) => {
      isDismissing = this.#isOpen && !event.composedPath().includes(this.#host);
      if (isDismissing) this.close();
    };
    // The click that dismisses the menu must not also kill the node under it.
    const onClick = (/** @type {MouseEvent} */ event) => {
      if (isDismissing && event.detail > 0) event.stopPropagation();
    };
    addEventListener('pointerdown', onPress, true);
    addEventListener('click', onClick, true);
  }

  get #isOpen() {
    return this.#host.matches(':popover-open');
  }

  /**
   * @param {string} title
   * @param {Item[]} items
   * @param {{ x: number, y: number }} at In viewport coordinates.
   */
  open(title, items, { x, y }) {
    const host = this.#host;
    if (!this.#isOpen) this.#opener = document.activeElement;
    const item = (/** @type {Item} */ { label, act }) => {
      const choose = () => {
        this.close();
        act();
      };
      return html`<button type="button" class="button" role="menuitem" tabindex="-1" @click=${choose}>${label}</button>`;
    };
    host.setAttribute('aria-label', title);
    render(html`<p aria-hidden="true">${title}</p>${items.map(item)}`, host);
    host.togglePopover(true);
    host.style.setProperty('--x', `${Math.max(0, Math.min(x + MARGIN, innerWidth - host.offsetWidth - MARGIN))}px`);
    host.style.setProperty('--y', `${Math.max(0, Math.min(y + MARGIN, innerHeight - host.offsetHeight - MARGIN))}px`);
    host.querySelector('button')?.focus();
  }

  close() {
    if (!this.#isOpen) return;
    this.#host.hidePopover();
    if (this.#opener instanceof HTMLElement) this.#opener.focus({ preventScroll: true });
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (!this.#isOpen) return; // The focus leaves a hidden item only with the next frame.
    // A presenter's remote keeps working, and Tab moves on from the node.
    if (['PageDown', 'PageUp', 'Tab'].includes(event.key)) return this.close();
    event.stopPropagation();
    if (event.key === 'Escape') return this.close();
    const items = [...this.#host.querySelectorAll('button')];
    const current = items.indexOf(/** @type {HTMLButtonElement} */ (event.target));
    const next = { ArrowDown: current + 1, ArrowUp: current - 1, Home: 0, End: -1 }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    items.at(next % items.length)?.focus();
  }
}
