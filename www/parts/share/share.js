/** The share dialog: this run as a link, as a code to scan and as a file; what is on screen as pictures and tables. */
import { save, textFile } from '../../files.js';
import { remember, remembered } from '../../look.js';
import { named } from '../../ui.js';
import { generate } from '../../vendor/lean-qr-2.7.4.esm.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { seconds, words } from '../../words.js';
import { self } from './copies.js';
import { LONGEST_LINK, LONGEST_TEXT, MAX_SAVED_PAGE_HASH, pack, withStanding } from './link.js';
import { seenLine } from './seen.js';
import { recipe, shaped } from './shape.js';

/** @import { App } from '../../app.js' */

/** A phone at the back of the room cannot read a finer code. */
const LONGEST_CODE = 1_000;
const ADDRESS = 'gossip-workshop.address';
const BUTTONS = Object.freeze(['inject', 'kill', 'restart', 'partition', 'antiEntropy']);
const SHOWN = Object.freeze(/** @type {const} */ (['page', 'present', 'embed']));

export class Share {
  #dialog;
  #app;
  /** @type {(file: File) => void} */
  #openFile;
  /** Where the page stands for others; from disk, that is where somebody said. */
  #address = location.protocol === 'file:' ? (remembered(ADDRESS) ?? '') : location.href;
  /** @type {import('./shape.js').Shape} */
  #shape = { show: 'page', only: null, lock: [] };
  #about = '';
  #digest = '';
  #text = '';
  #hash = '';
  #copied = '';

  /** @param {HTMLDialogElement} dialog @param {App} app @param {(file: File) => void} openFile */
  constructor(dialog, app, openFile) {
    this.#dialog = dialog;
    this.#app = app;
    this.#openFile = openFile;
  }

  async open() {
    const { scenario, at, digest } = await this.#app.client.ask('share');
    const [own, ...futures] = scenario.split('\nbranch ');
    this.#about = words.share.about(own.split('\nat ').length - 1, futures.length, seconds(at));
    this.#digest = digest;
    this.#text = withStanding(scenario, { at, digest }) + seenLine(this.#app.view);
    this.#hash = await pack(this.#text);
    this.#draw();
    this.#dialog.showModal();
  }

  /** Nobody else can open an address of this disk. */
  get #link() {
    const link = shaped(this.#address || location.href, this.#hash, this.#shape);
    return link.length <= LONGEST_LINK ? link : '';
  }

  #draw() {
    const say = words.share;
    const link = this.#link;
    const scans = link !== '' && link.length <= LONGEST_CODE && !link.startsWith('file:');
    render(html`<h2 id="share-title">${say.title}</h2>
      <div class="share">
        <canvas class="code" role="img" aria-label=${say.code} ?hidden=${!scans}></canvas>
        <div>
          <p>${this.#about}</p><output class="digest" aria-label=${say.digest}>${say.thisRun(this.#digest)}</output>
          ${location.protocol === 'file:' ? this.#addressField() : nothing}
          ${field('share-link', say.link, html`<input id="share-link" type="text" readonly .value=${link} @focus=${selectAll}>`)}
          <p class="hint">${this.#advice(link, scans)}</p>
          <div class="group">${this.#copyButton(say.copyLink, link)}</div>
          ${this.#shapeFields(link)}
          ${this.#files()}
        </div>
      </div>
      <div class="group foot"><button type="button" class="button" @click=${() => this.#dialog.close()}>${words.notice.close}</button></div>`, this.#dialog);
    const code = this.#dialog.querySelector('canvas');
    if (code && scans) generate(link).toCanvas(code);
  }

  #addressField() {
    const typed = (/** @type {Event} */ { target }) => {
      this.#address = /** @type {HTMLInputElement} */ (target).value.trim();
      remember(ADDRESS, this.#address);
      this.#draw();
    };
    return field('share-address', words.share.address, html`<input id="share-address" type="url" spellcheck="false" autocomplete="off" placeholder="https://" .value=${this.#address} @input=${typed}>`);
  }

  /** @param {string} link @param {boolean} scans */
  #advice(link, scans) {
    const say = words.share;
    if (this.#text.length > LONGEST_TEXT && !this.#text.includes('\nprotocol recorded\n')) return say.tooMuch;
    if (!link) return say.tooLong;
    if (link.startsWith('file:')) return say.fromDisk;
    return scans ? '' : say.noCode;
  }

  /** What the link shows, and what it lets others do. @param {string} link */
  #shapeFields(link) {
    const say = words.share;
    const { show, only, lock } = this.#shape;
    const change = (/** @type {Partial<import('./shape.js').Shape>} */ part) => {
      this.#shape = { ...this.#shape, ...part };
      this.#draw();
    };
    const left = (/** @type {string} */ name) => toggled(only ?? BUTTONS, name);
    const buttons = BUTTONS.map((name) => check(named(this.#app, name)[0], !only || only.includes(name), () => change({ only: left(name).length === BUTTONS.length ? null : left(name) })));
    const settings = [{ name: 'all', label: say.everySetting }, ...this.#app.protocol.knobs]
      .map(({ name, label }) => check(label, lock.includes(name), () => change({ lock: toggled(lock, name) })));
    return html`<details class="shape"><summary>${say.shape}</summary>
      ${field('share-show', say.show, html`<select id="share-show" @change=${(/** @type {any} */ { target }) => change({ show: target.value })}>
        ${SHOWN.map((one) => html`<option value=${one} ?selected=${one === show}>${say.shown[one]}</option>`)}</select>`)}
      <fieldset><legend>${say.buttons}</legend>${buttons}</fieldset>
      <details><summary>${say.locked(lock.length)}</summary><fieldset>${settings}</fieldset></details>
      ${show === 'embed' && link ? html`${field('share-frame', say.frame, html`<textarea id="share-frame" rows="3" readonly .value=${recipe(link)} @focus=${selectAll}></textarea>`)}
        <div class="group">${this.#copyButton(say.copyFrame, recipe(link))}</div>` : nothing}
    </details>`;
  }

  #files() {
    const say = words.share;
    const name = this.#app.fileName;
    const chosen = (/** @type {any} */ { target }) => {
      if (target.files[0]) this.#openFile(target.files[0]);
      target.value = '';
      this.#dialog.close();
    };
    return html`<div class="group">
        ${button(say.saveRun, () => save(`${name}.gossip`, textFile(this.#text)))}
        ${self.copy && this.#hash.length <= MAX_SAVED_PAGE_HASH ? button(say.savePage, () => save(`${name}.html`, /** @type {Blob} */ (self.copy?.(this.#hash)))) : nothing}
        ${button(say.openFile, () => /** @type {HTMLElement} */ (this.#dialog.querySelector('[type=file]')).click())}
        <input type="file" accept=".gossip,.txt,text/plain" class="unseen" tabindex="-1" aria-hidden="true" @change=${chosen}>
      </div>
      <h3>${say.takeHome}</h3>
      <div class="group">${this.#app.exports.map(({ label, ending, make }) => button(label, async () => save(`${name}${ending}`, await make())))}</div>`;
  }

  /** @param {string} label @param {string} text */
  #copyButton(label, text) {
    const copy = async () => {
      try {
        await navigator.clipboard.writeText(text);
        this.#copied = text;
        this.#draw();
      } catch {
        /** @type {HTMLElement} */ (this.#dialog.querySelector(text === this.#link ? '#share-link' : '#share-frame')).focus();
      }
    };
    return html`<button type="button" class="button primary" ?disabled=${!text} @click=${copy}>${text && text === this.#copied ? words.share.copied : label}</button>`;
  }
}

/** @param {readonly string[]} list @param {string} name */
const toggled = (list, name) => (list.includes(name) ? list.filter((one) => one !== name) : [...list, name]);

/** @param {FocusEvent} event */
const selectAll = ({ target }) => /** @type {HTMLInputElement} */ (target).select();

/** @param {string} id @param {string} label @param {unknown} control */
const field = (id, label, control) => html`<div class="field"><label for=${id}>${label}</label>${control}</div>`;

/** @param {string} label @param {boolean} on @param {() => void} change */
const check = (label, on, change) => html`<label class="check"><input type="checkbox" .checked=${on} @change=${change}> ${label}</label>`;

/** @param {string} label @param {() => void} act */
const button = (label, act) => html`<button type="button" class="button" @click=${act}>${label}</button>`;
