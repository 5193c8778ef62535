/** The line at the foot of the stage that says which engine is running, or why the user's build is not. */
import { el } from '../../ui/dom.js';
import { html, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/**
 * @typedef {object} Message
 * @property {() => string} text Returns it in the current language.
 * @property {boolean} isError An error stays until the user dismisses it.
 */

/**
 * Returns null if there is nothing to say.
 * @param {import('./package.js').LocalEngine | null} local The engine in use, unless it is the prebuilt one.
 * @param {string | null} reason Why index.html redirected here; see boot.js.
 * @returns {Message | null}
 */
export function messageFor(local, reason) {
  if (local) {
    const text = () => words.localEngine.running(new Date(local.builtAt).toLocaleString(words.locale));
    return { text, isError: false };
  }
  if (reason === 'engine') return { text: () => words.localEngine.available, isError: false };
  if (reason === 'target') {
    return { text: () => words.localEngine.failed(words.localEngine.wrongTarget), isError: true };
  }
  const contentType = reason?.match(/^type:([\w.+-]+\/[\w.+-]+)$/)?.[1];
  if (contentType) return { text: () => words.localEngine.wrongContentType(contentType), isError: true };
  return null;
}

export class EngineNote {
  #host = el('aside', { className: 'engine-note' });
  #message;
  #offer;

  /**
   * @param {Message} message
   * @param {{ name: 'loadEngine' | 'usePrebuiltEngine', act: () => void }} offer The action that the note offers.
   */
  constructor(message, offer) {
    this.#message = message;
    this.#offer = offer;
    this.#host.classList.toggle('error', message.isError);
    this.update();
    document.body.append(this.#host);
  }

  /** Renders the note in the current language. */
  update() {
    const [label] = words.actions[this.#offer.name];
    this.#host.setAttribute('aria-label', words.localEngine.title);
    render(
      html`<span>${this.#message.text()}</span>
        <button type="button" @click=${this.#offer.act}>${label}</button>
        <button type="button" @click=${() => this.#host.remove()}>${words.localEngine.dismiss}</button>`,
      this.#host,
    );
  }

  dismissUnlessError() {
    if (!this.#message.isError) this.#host.remove();
  }
}
