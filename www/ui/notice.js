/** A sentence over the stage that waits for an answer: what was refused, and how to go on. */
import { html, render } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';

/** @typedef {() => string} Text Called again whenever the language changes. */
/** @typedef {{ label: Text, act: () => void }} Way */

/** @type {Way} */
const CLOSE = { label: () => words.notice.close, act() {} };

export class Notice {
  /** The id by which a part recognizes its own note; '' if the one on screen has none. */
  id = '';
  #host;
  /** @type {{ sentence: Text, ways: Way[] } | null} */
  #shown = null;

  /** @param {HTMLElement} host  An alert. */
  constructor(host) {
    this.#host = host;
  }

  /** The sentence on screen; '' if there is none. */
  get sentence() {
    return this.#shown?.sentence() ?? '';
  }

  /** @param {Text} sentence @param {Way[]} ways  Ways on, beside closing it. */
  show(sentence, ways) {
    this.#shown = { sentence, ways };
    this.restyle();
    this.id = '';
    this.#host.classList.remove('docked');
    this.#host.hidden = false;
  }

  /**
   * Shows a note about what is on the stage, which makes room for it.
   * @param {Text} sentence
   * @param {string} [id]
   */
  dock(sentence, id = '') {
    this.show(sentence, []);
    this.id = id;
    this.#host.classList.add('docked');
  }

  /** Words the notice on screen in the page's language. */
  restyle() {
    if (!this.#shown) return;
    const button = (/** @type {Way} */ { label, act }) =>
      html`<button type="button" class="button" @click=${() => (this.clear(), act())}>${label()}</button>`;
    render(html`<p>${this.sentence}</p><div class="group">${[...this.#shown.ways, CLOSE].map(button)}</div>`, this.#host);
  }

  clear() {
    this.#shown = null;
    this.id = '';
    this.#host.hidden = true;
  }
}
