/** The title's menu: a few sizes, and the systems by what they are for. */
import { isLocked } from '../../session/allowed.js';
import { el } from '../../ui/dom.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { count, shortLabel, translated, words } from '../../words/words.js';
import { candidatesFor, typedSize } from './choices.js';

/** @import { Choice } from './choices.js' */

const SIZES = [4, 6, 12, 50, 1000];
/**
 * How far each key moves the focus. As in What if, a remote's back key selects and its forward key confirms.
 * @type {Readonly<Record<string, number>>}
 */
const MOVES = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1, PageUp: 1 };
/**
 * Some remotes send these in place of the page keys.
 * @type {Readonly<Record<string, string>>}
 */
const REMOTE_KEYS = { ArrowUp: 'PageUp', ArrowDown: 'PageDown' };

export class Menu {
  #app;
  #anchor;
  // It is modal, so the click that dismisses it kills no node, and a typed letter is no shortcut.
  #dialog = el('dialog', { className: 'title-menu' });
  #isByRemote = false;
  /** Why the engine refused the last choice, or ''. */
  #problem = '';

  /**
   * @param {import('../../app.js').App} app
   * @param {HTMLElement} anchor The menu opens below it.
   */
  constructor(app, anchor) {
    this.#app = app;
    this.#anchor = anchor;
    document.body.append(this.#dialog);
    this.#dialog.addEventListener('click', ({ target }) => target === this.#dialog && this.close());
    this.#dialog.addEventListener('keydown', (event) => this.#onKey(event));
    this.#dialog.addEventListener('close', () => app.refresh());
    addEventListener('resize', () => this.isOpen && this.#place());
  }

  get isOpen() {
    return this.#dialog.open;
  }

  /** @param {boolean} isByRemote */
  open(isByRemote) {
    if (this.isOpen) return;
    this.#isByRemote = isByRemote;
    this.#problem = '';
    // Rendering from scratch discards a size that was typed, but never entered.
    render(nothing, this.#dialog);
    this.#render();
    this.#dialog.showModal();
    this.#place();
    const stops = this.#stops;
    (stops.findLast(({ ariaCurrent }) => ariaCurrent === 'true') ?? stops[0])?.focus();
  }

  close() {
    this.#dialog.close();
  }

  /**
   * Opens the run for a choice, as one step in the history. If the engine refuses it, the menu stays and says why.
   * @param {Choice} choice
   */
  async start(choice) {
    const app = this.#app;
    const navigation = app.currentNavigation();
    const candidates = candidatesFor(this.#currentSetup, choice, app.catalog, isLocked);
    const problems = await Promise.all(candidates.map((setup) => app.client.ask('check', setup)));
    if (navigation.aborted) return;
    const accepted = candidates.find((_, index) => problems[index].length === 0);
    this.#problem = accepted ? '' : translated(problems[problems.length - 1][0].message);
    if (!accepted) return this.#render();
    this.close();
    app.notice.clear();
    await app.open(accepted);
  }

  /** The setup with the values that commands have given its settings so far, as New run keeps them. */
  get #currentSetup() {
    const { setup, run } = this.#app;
    const commanded = run.acts.flatMap(({ at, text }) => {
      const [, knob, value] = /^set (\S+) (.+)$/.exec(text) ?? [];
      return knob && at <= run.clock ? [[knob, value]] : [];
    });
    return { ...setup, knobs: { ...setup.knobs, ...Object.fromEntries(commanded) } };
  }

  /** @param {Choice} choice */
  #choose(choice) {
    const { setup, run } = this.#app;
    const isCurrent = 'nodes' in choice ? Number(choice.nodes) === run.shown.nodes : choice.protocol === setup.protocol;
    if (isCurrent || !this.isOpen) this.close();
    else this.#app.press('startChosen', choice);
  }

  #place() {
    const { left, bottom } = this.#anchor.getBoundingClientRect();
    this.#dialog.style.setProperty('--x', `${Math.min(left, innerWidth - this.#dialog.offsetWidth)}px`);
    this.#dialog.style.setProperty('--y', `${bottom}px`);
  }

  get #stops() {
    return [...this.#dialog.querySelectorAll('button')];
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const target = /** @type {HTMLElement} */ (event.target);
    const key = (this.#isByRemote && REMOTE_KEYS[event.key]) || event.key;
    const movesCaret = target instanceof HTMLInputElement && (key === 'ArrowLeft' || key === 'ArrowRight');
    if (event.ctrlKey || event.metaKey || event.altKey || movesCaret) return;
    if (event.repeat && key.startsWith('Page')) return event.preventDefault();
    if (key === 'PageDown') target.closest('button')?.click();
    else if (Object.hasOwn(MOVES, key)) {
      const stops = this.#stops;
      const index = stops.indexOf(/** @type {HTMLButtonElement} */ (target));
      stops.at((index + MOVES[key]) % stops.length)?.focus();
    } else return;
    event.preventDefault();
  }

  #render() {
    this.#dialog.ariaLabel = words.actions.title[0];
    render(
      html`<div>${isLocked('nodes') ? nothing : this.#sizes()}
        ${this.#problem ? html`<p id="title-problem" class="error" role="alert">${this.#problem}</p>` : nothing}
        ${isLocked('protocol') ? nothing : this.#systems()}<p class="hint">${words.title.note}</p></div>`,
      this.#dialog,
    );
  }

  #sizes() {
    const say = words.title;
    const { nodes } = this.#app.run.shown;
    const onKey = (/** @type {KeyboardEvent} */ event) => {
      const size = typedSize(/** @type {HTMLInputElement} */ (event.target).value);
      if (event.key !== 'Enter' || !size) return;
      // The focus may return to the title at once, and this key would press it.
      event.preventDefault();
      this.#choose({ nodes: size });
    };
    const presets = SIZES.map((size) => this.#option(count(size), size === nodes, { nodes: String(size) }));
    // The numeric keypad of an iPhone has no Enter key, so this is a plain text field.
    const other = html`<input type="text" placeholder=${say.otherSize} aria-label=${say.otherSizeLabel}
      aria-describedby=${this.#problem ? 'title-problem' : nothing} autocomplete="off" enterkeyhint="go"
      value=${SIZES.includes(nodes) ? nothing : count(nodes)} @keydown=${onKey} @focus=${selectText}>`;
    return group('sizes', say.nodes, [presets, other]);
  }

  #systems() {
    const { catalog, setup } = this.#app;
    return Object.entries(words.title.groups).map(([id, heading]) => {
      const options = catalog.protocols
        .filter((one) => one.category === id)
        .map((one) => this.#option(shortLabel(one), one.name === setup.protocol, { protocol: one.name }, one.help));
      return options.length > 0 ? group(id, heading, options) : nothing;
    });
  }

  /**
   * @param {string} label
   * @param {boolean} isCurrent
   * @param {Choice} choice
   * @param {string} [help]
   */
  #option(label, isCurrent, choice, help) {
    return html`<button type="button" class="button" aria-current=${isCurrent} title=${help ?? nothing}
      @click=${() => this.#choose(choice)}>${label}</button>`;
  }
}

/**
 * @param {string} id
 * @param {string} heading
 * @param {unknown} options
 */
const group = (id, heading, options) =>
  html`<div role="group" class=${id === 'sizes' ? 'sizes' : 'systems'} aria-labelledby="title-${id}">
    <p id="title-${id}">${heading}</p>${options}</div>`;

/** @param {FocusEvent} event */
const selectText = ({ target }) => /** @type {HTMLInputElement} */ (target).select();
