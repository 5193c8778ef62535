/** A sentence over the stage that waits for an answer: what was refused, and how to go on. */
import { html, render } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';

export class Notice {
  /** The sentence on screen; '' if there is none. */
  sentence = '';
  /** The id by which a part recognizes its own note; '' if the one on screen has none. */
  id = '';
  #host;

  /** @param {HTMLElement} host  An alert. */
  constructor(host) {
    this.#host = host;
  }

  /** @param {string} sentence @param {{ label: string, act: () => void }[]} ways  Ways on, beside closing it. */
  show(sentence, ways) {
    const button = (/** @type {{ label: string, act: () => void }} */ { label, act }) =>
      html`<button type="button" class="button" @click=${() => (this.clear(), act())}>${label}</button>`;
    render(html`<p>${sentence}</p><div class="group">${[...ways, { label: words.notice.close, act: () => {} }].map(button)}</div>`, this.#host);
    this.sentence = sentence;
    this.id = '';
    this.#host.classList.remove('docked');
    this.#host.hidden = false;
  }

  /**
   * Shows a note about what is on the stage, which makes room for it.
   * @param {string} sentence
   * @param {string} [id]
   */
  dock(sentence, id = '') {
    this.show(sentence, []);
    this.id = id;
    this.#host.classList.add('docked');
  }

  clear() {
    this.sentence = '';
    this.id = '';
    this.#host.hidden = true;
  }
}
