/** The log: its newest lines, with a filter. A line leads to its moment and its node. */
import { frameLoop } from '../../ui/frame-loop.js';
import { html } from '../../vendor/lit-html-3.3.3.js';
import { seconds, translated, words } from '../../words/words.js';
import { matching } from './matching.js';

/** @import { App } from '../../app.js' */
/** @import { LogLine } from '../../engine/types.js' */

/** More than these nobody reads on screen. */
const SHOWN = 150;
/** A hand that has just let go still means the line that it pressed. */
const REST_MS = 400;

/** By the names of their words. @type {Readonly<Record<string, LogLine['kind'][]>>} */
const FILTERS = Object.freeze({
  everything: [],
  yours: ['command'],
  news: ['wrote', 'learned', 'repaired', 'forgot'],
  crashes: ['down', 'up', 'takeover', 'serves'],
  accusers: ['accused', 'down', 'up'],
  beliefs: ['accused', 'belief', 'down', 'up'],
  messages: ['useful', 'redundant', 'message', 'lost', 'refused'],
  failed: ['lost', 'refused'],
});

export class Log {
  #app;
  #filter = { kinds: 'everything', words: '' };
  /** Lines stay where they are while a hand is on them: else it would press what has just moved there. */
  #held = { until: 0 };
  /** What is on screen. @type {readonly LogLine[]} */
  #lines = [];

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
  }

  /** Keeps the list still under a hand. @param {HTMLElement} host  Of the list, among others. */
  hold(host) {
    const off = () => {
      if (this.#held.until !== Infinity) return;
      this.#held.until = performance.now() + REST_MS;
      frameLoop.wakeAfter(REST_MS);
    };
    host.addEventListener('pointerover', ({ target }) => {
      if (/** @type {HTMLElement} */ (target).closest('.lines')) this.#held.until = Infinity;
      else off();
    });
    host.addEventListener('pointerleave', off);
    host.addEventListener('pointercancel', off);
  }

  /** The newest first. */
  #list() {
    const { lines } = this.#app.journal;
    const wanted = matching(FILTERS[this.#filter.kinds], this.#filter.words);
    const isTurnedBack = (this.#lines.at(0)?.index ?? 0) > (lines.at(-1)?.index ?? 0);
    if (performance.now() > this.#held.until || isTurnedBack) {
      this.#lines = lines.filter(wanted).slice(-SHOWN).reverse();
    }
    return html`<ol class="lines">${this.#lines.map((line) => html`<li class=${line.kind}><button type="button" @click=${() => this.#visit(line)}>
      <time>${seconds(line.at_us)}</time><span>${translated(line.text)}</span></button></li>`)}</ol>`;
  }

  /** All of it, with what narrows it down. */
  sheet() {
    const say = words.log;
    const set = (/** @type {Partial<{ kinds: string, words: string }>} */ change) => {
      Object.assign(this.#filter, change);
      this.#held.until = 0;
      this.#app.refresh();
    };
    return html`<div class="sieve">
      <select aria-label=${say.show} @change=${(/** @type {Event} */ { target }) => set({ kinds: /** @type {HTMLSelectElement} */ (target).value })}>
        ${Object.keys(FILTERS).map((name) => html`<option value=${name} .selected=${name === this.#filter.kinds}>${say.filters[name]}</option>`)}</select>
      <input type="search" aria-label=${say.find} placeholder=${say.example} autocomplete="off" .value=${this.#filter.words}
        @input=${(/** @type {Event} */ { target }) => set({ words: /** @type {HTMLInputElement} */ (target).value })}></div>
      ${this.#list()}`;
  }

  /** @param {LogLine} line */
  #visit({ at_us: at, node }) {
    this.#app.press('seek', at);
    if (node) this.#app.view.select(node);
  }
}
