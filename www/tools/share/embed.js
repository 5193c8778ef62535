/** The Share dialog's fields for embedding the page in a website or in slides. */
import { save } from '../../ui/files.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { self } from './copies.js';
import { recipe, shaped } from './shape.js';
import { slideSnippet } from './snippets.js';

/**
 * @typedef {object} Subject
 * @property {string} link For a website; empty if it would be too long.
 * @property {string} hash
 * @property {boolean} isRun Whether it is a run, which can play from its start.
 * @property {import('./shape.js').Shape} shape
 * @property {string} fileName
 * @property {string[]} images
 */

const TARGETS = /** @type {const} */ (['site', 'reveal', 'marp']);
const PAGE_FILE = 'gossip-workshop.html';

export class Embed {
  /** @type {(typeof TARGETS)[number]} */
  #target = 'site';
  playsFromStart = true;
  #redraw;

  /** @param {() => void} redraw */
  constructor(redraw) {
    this.#redraw = redraw;
  }

  /** Slides use a file beside them, so they need no link. */
  get isForSlides() {
    return this.#target !== 'site';
  }

  /**
   * @param {Subject} subject
   * @param {(code: string) => unknown} copyButton
   */
  template(subject, copyButton) {
    const text = words.share;
    const target = this.#target;
    // A lesson's images travel in a copy of the page, which then needs a name of its own.
    const file = subject.images.length > 0 ? `${subject.fileName}.html` : PAGE_FILE;
    const { link, hash, shape } = subject;
    const code = target === 'site' ? link && recipe(link) : slideSnippet(target, shaped(encodeURI(file), hash, shape));
    const { copy } = self;
    const saveButton = html`<button type="button" class="button"
      @click=${() => copy && save(file, copy('', subject.images))}>${text.saveFile(file)}</button>`;
    return html`<fieldset><legend class="unseen">${text.embedIn}</legend>
        ${TARGETS.map((one) => this.#targetChoice(one))}
        ${subject.isRun ? this.#startChoice() : nothing}
      </fieldset>
      ${target === 'site' ? nothing : html`<p class="hint" id="share-frame-hint">${text.embedHint(file)} ${text.toolHints[target]}</p>`}
      <div class="field"><label for="share-frame">${text.frame}</label>
        <textarea id="share-frame" rows="3" readonly .value=${code}
          aria-describedby=${target === 'site' ? 'share-advice' : 'share-frame-hint'}
          @focus=${(/** @type {{ target: HTMLTextAreaElement }} */ { target }) => target.select()}></textarea></div>
      <div class="group">${copyButton(code)}${this.isForSlides && copy ? saveButton : nothing}</div>`;
  }

  /** @param {(typeof TARGETS)[number]} target */
  #targetChoice(target) {
    const choose = () => {
      this.#target = target;
      this.#redraw();
    };
    return html`<label class="check"><input type="radio" name="share-target" .checked=${target === this.#target}
      @change=${choose}>${words.share.targets[target]}</label>`;
  }

  #startChoice() {
    const toggle = () => {
      this.playsFromStart = !this.playsFromStart;
      this.#redraw();
    };
    return html`<label class="check"><input type="checkbox" .checked=${this.playsFromStart} @change=${toggle}>
      ${words.share.fromStart}</label>`;
  }
}
