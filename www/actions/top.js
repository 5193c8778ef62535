/** The top line: whose page this is, and a word for everything else there is. */
import { button, keepFocus, keySign, named } from '../ui/ui.js';
import { html, render } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';

/** @import { App } from '../app.js' */

const LOGO = html`<svg class="logo" viewBox="0 0 32 32" aria-hidden="true">
  <g fill="var(--edge)"><circle cx="25" cy="7" r="6"></circle><circle cx="25" cy="25" r="6"></circle><circle cx="7" cy="25" r="6"></circle></g>
  <circle cx="7" cy="7" r="7" fill="var(--fresh)"></circle></svg>`;

/** In this order; what parts add comes after. */
const FIRST = Object.freeze(/** @type {const} */ (['own', 'own2', 'own3', 'own4', 'lessons', 'presenter', 'share', 'whatIf', 'workbench', 'newRun', 'goBack', 'compare', 'lab', 'cluster', 'program', 'speaker', 'theme', 'larger', 'smaller', 'help']));

export class Top {
  #host;
  #app;

  /** @param {HTMLElement} host @param {App} app */
  constructor(host, app) {
    this.#host = host;
    this.#app = app;
    host.addEventListener('mousedown', keepFocus);
  }

  update() {
    const { actions, names } = this.#app.gate;
    const at = (/** @type {string} */ place) => [...new Set([...FIRST, ...names])].filter((name) => actions[name]?.place === place);
    const short = (/** @type {string} */ name) => (name === 'presenter' ? words.top.present : undefined); // there is less room than in the help
    render(html`<a class="name" href="?" aria-label=${words.top.title}>${LOGO}<span>${words.top.title}</span></a>
      ${at('top').map((name) => button(this.#app, name, { look: 'plain', text: short(name) }))}
      ${at('wide').map((name) => button(this.#app, name, { look: 'plain soft wide' }))}
      <button type="button" class="button plain soft" popovertarget="more">${words.top.more}</button>
      <div id="more" class="menu" popover @click=${closeMenu}>${at('wide').map((name) => this.#entry(name, 'narrow'))}${at('more').map((name) => this.#entry(name))}</div>`, this.#host);
  }

  /** @param {import('./names.js').ActionName} name @param {string} [look] */
  #entry(name, look = '') {
    const { keys } = this.#app.gate.actions[name];
    const [label] = named(this.#app, name);
    return button(this.#app, name, { look: `entry ${look}`, text: html`${label}${keys ? html`<kbd aria-hidden="true">${keySign(keys[0])}</kbd>` : ''}` });
  }
}

/** @param {MouseEvent} event */
function closeMenu({ target, currentTarget }) {
  if (/** @type {HTMLElement} */ (target).closest('button')) /** @type {HTMLElement} */ (currentTarget).hidePopover();
}
