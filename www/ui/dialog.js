/**
 * The frame of every dialog: a title and Close that stay in view, a body that scrolls, and an optional footer. Only the
 * title's and Rolling restart's menus have their own.
 */
import { html, nothing, render } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';
import { el } from './dom.js';
import { tabId, tabList } from './tabs.js';

/**
 * @typedef {object} Content Each part is a template, a node or a text.
 * @property {unknown} title
 * @property {unknown} body
 * @property {unknown} [footer]
 * @property {Omit<import('./tabs.js').TabList, 'id' | 'label' | 'panel'>} [tabs] The body shows the selected one.
 */

/**
 * How far each key scrolls the body, as a share of its height.
 * @type {Readonly<Record<string, number>>}
 */
const SCROLL_KEYS = { ArrowDown: 0.1, ArrowUp: -0.1, PageDown: 0.85, PageUp: -0.85 };
const CONTROLS = 'a[href], button, input, select, summary, textarea';

/**
 * Returns the Close button of a dialog or a full-screen tool.
 * @param {() => unknown} close
 */
export const closeButton = (close) =>
  html`<button type="button" class="button close" @click=${() => close()}>${words.notice.close}</button>`;

/**
 * Closes every dialog on the page, including the menus that are dialogs.
 * @param {string} [keptId] The id of one that stays open.
 */
export function closeDialogs(keptId) {
  for (const dialog of document.querySelectorAll('dialog')) {
    if (dialog.id !== keptId) dialog.close();
  }
}

export class Dialog {
  element;
  #header = el('div', { className: 'dialog-header' });
  #body = el('div', { className: 'dialog-body' });
  #footer = el('div', { className: 'dialog-footer', hidden: true });
  #status = el('span', { className: 'unseen', 'aria-live': 'polite' });
  /** @type {string | undefined} */
  #selectedTab;

  /**
   * Adds a closed dialog to the page.
   * @param {string} id
   * @param {object} [options]
   * @param {'narrow' | 'medium' | 'wide' | 'full'} [options.size]
   * @param {() => boolean} [options.isBusy] Whether closing would discard work. A click outside is then ignored.
   * @param {() => void} [options.onClose] Called however the dialog was closed.
   */
  constructor(id, { size = 'medium', isBusy = () => false, onClose } = {}) {
    this.element = el('dialog', { id, className: `dialog ${size}`, 'aria-labelledby': `${id}-title` });
    this.element.append(this.#header, this.#body, this.#footer, this.#status);
    this.#body.id = `${id}-body`;
    this.element.addEventListener('close', () => {
      this.#status.replaceChildren();
      onClose?.();
    });
    this.element.addEventListener('keydown', (event) => this.#scrollByKey(event));
    this.#closeOnOutsideClick(isBusy);
    document.body.append(this.element);
  }

  get isOpen() {
    return this.element.open;
  }

  /**
   * Draws the dialog in the current language. Call it before `open`, and again after every change.
   * @param {Content} content
   */
  render({ title, body, footer, tabs }) {
    const { id } = this.element;
    render(
      html`<h2 id="${id}-title" tabindex="-1">${title}</h2>${closeButton(() => this.close())}
        ${tabs ? tabList({ ...tabs, id, label: String(title), panel: this.#body.id }) : nothing}`,
      this.#header,
    );
    render(body, this.#body);
    render(footer ?? nothing, this.#footer);
    this.#footer.hidden = !footer || footer === nothing;
    this.#setBodyAttribute('role', tabs && 'tabpanel');
    this.#setBodyAttribute('aria-labelledby', tabs && tabId(id, tabs.selected));
    // A body without controls needs the focus itself, so that a keyboard can reach its text.
    this.#setBodyAttribute('tabindex', this.#body.querySelector(CONTROLS) ? undefined : '0');
    if (tabs?.selected !== this.#selectedTab) this.#body.scrollTop = 0;
    this.#selectedTab = tabs?.selected;
  }

  /** Opens the dialog, with the focus on its `autofocus` control, or else on its title. */
  open() {
    if (this.isOpen) return;
    this.element.showModal();
    // Some browsers would skip the title and choose Close, which Space would then press.
    if (!this.element.querySelector('[autofocus]')) this.#header.querySelector('h2')?.focus();
    this.#body.scrollTop = 0;
  }

  /** The browser returns the focus to the control that opened the dialog. */
  close() {
    this.element.close();
  }

  /**
   * Tells a screen reader of a result, such as “Copied”. The page's own live regions are inert behind a dialog.
   * @param {string} text
   */
  announce(text) {
    this.#status.replaceChildren(el('span', {}, text));
  }

  /**
   * @param {string} name
   * @param {string | undefined} value Undefined removes the attribute.
   */
  #setBodyAttribute(name, value) {
    if (value === undefined) this.#body.removeAttribute(name);
    else this.#body.setAttribute(name, value);
  }

  /**
   * Scrolls the body while the focus is in the header or the footer, where the browser would scroll nothing.
   * @param {KeyboardEvent} event
   */
  #scrollByKey(event) {
    const target = /** @type {HTMLElement} */ (event.target);
    const body = this.#body;
    if (!(event.key in SCROLL_KEYS) || event.defaultPrevented || body.scrollHeight <= body.clientHeight) return;
    if (body.contains(target) || target.matches('input, select, textarea')) return;
    event.preventDefault();
    body.scrollBy(0, SCROLL_KEYS[event.key] * body.clientHeight);
  }

  /** @param {() => boolean} isBusy */
  #closeOnOutsideClick(isBusy) {
    const isOutside = (/** @type {MouseEvent} */ { target, clientX: x, clientY: y }) => {
      const { left, right, top, bottom } = this.element.getBoundingClientRect();
      return target === this.element && (x < left || x > right || y < top || y > bottom);
    };
    // Selecting text can end outside, which the browser also reports as a click.
    let beganOutside = false;
    this.element.addEventListener('pointerdown', (event) => {
      beganOutside = isOutside(event);
    });
    this.element.addEventListener('click', (event) => {
      // The second half of a double click on the opener lands outside.
      const isRepeat = event.detail > 1;
      if (beganOutside && isOutside(event) && !isRepeat && !isBusy()) this.close();
    });
  }
}
