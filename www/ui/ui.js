/** The pieces of which panels are made. */
import { html, nothing } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';
import { isKeyEnabled } from './shortcuts.js';

/** @import { App } from '../app.js' */

/** Drawn in code, since a page from disk may load no pictures. Each fits a box of 24 by 24. */
const OUTLINES = Object.freeze({
  play: 'M6 3v18l15-9z',
  pause: 'M5 4h5v16H5zM14 4h5v16h-5z',
  step: 'M17 4h3v16h-3zM4 4l12 8L4 20z',
  back: 'M4 4h3v16H4zM20 4v16L8 12z',
  undo: 'M9 3v4h5a7 7 0 0 1 0 14H8v-3h6a4 4 0 0 0 0-8H9v4L2 8.5z',
  compare: 'M3 5h8v14H3zM13 5h8v14h-8',
});
/** @typedef {keyof typeof OUTLINES} Icon */

/** @param {Icon} name */
export const picture = (name) => html`<svg class="icon ${name === 'compare' ? '' : 'solid'}" viewBox="0 0 24 24" aria-hidden="true"><path d=${OUTLINES[name]}></path></svg>`;

/** What an action is called, and the line about it. @param {App} app @param {string} name @returns {string[]} label and help */
export function named(app, name) {
  const { name: now, help } = app.gate.actions[name];
  return /** @type {Record<string, string[]>} */ (words.actions)[now?.(app) ?? name] ?? [now?.(app) ?? name, help?.(app) ?? ''];
}

/** Sign of a key, as it is printed on keyboards. @type {Record<string, string>} */
const SIGNS = Object.freeze({ ' ': 'Space', ArrowLeft: '←', ArrowRight: '→', 'Shift+ArrowLeft': 'Shift+←', 'Shift+ArrowRight': 'Shift+→',
  Escape: 'Esc', '-': '−' });
/** @param {string} key */
export const keySign = (key) => SIGNS[key] ?? (key.length === 1 ? key.toUpperCase() : key);

/**
 * The button of an action, wherever it stands.
 * @param {App} app @param {import('../actions/names.js').ActionName} name
 * @param {{ look?: string, text?: unknown, args?: unknown[], hidden?: boolean, icon?: boolean }} [shape]  `text` in the place of its name; the name is kept for whoever cannot see.
 */
export function button(app, name, { look = '', text, args = [], hidden = false, icon = false } = {}) {
  const { on, keys, icon: sign } = app.gate.actions[name];
  const [label, help] = named(app, name);
  const title = keys && isKeyEnabled(keys[0]) ? `${help} (${keySign(keys[0])})` : help;
  // An action without a name of its own goes by what stands on the button.
  const isNamed = label !== name;
  return html`<button type="button" class="button ${look}" ?hidden=${hidden} ?disabled=${!app.gate.can(name)} title=${title}
    aria-label=${(text !== undefined && isNamed) || icon ? label : nothing} aria-pressed=${on && app.run.shown ? String(on(app)) : nothing}
    data-action=${name} @click=${() => app.press(name, ...args)}>${sign && icon ? picture(sign) : (text ?? label)}</button>`;
}

/**
 * Returns an action's button as a line of a menu: its name, and its key.
 * @param {App} app
 * @param {import('../actions/names.js').ActionName} name
 * @param {string} [look]
 */
export function entry(app, name, look = '') {
  const { keys } = app.gate.actions[name];
  const key = keys && isKeyEnabled(keys[0]) ? html`<kbd aria-hidden="true">${keySign(keys[0])}</kbd>` : nothing;
  return button(app, name, { look: `entry ${look}`, text: html`${named(app, name)[0]}${key}` });
}

/**
 * A button's label that is as wide as the widest of `labels`, so that a change of label moves nothing.
 * @param {string} label
 * @param {readonly string[]} labels
 */
export const steadyLabel = (label, labels) => html`<span data-labels=${labels.join('\n')}>${label}</span>`;

/** After a click the focus stays where it was, so that the space key goes on meaning pause. @param {MouseEvent} event */
export function keepFocus(event) {
  if (/** @type {HTMLElement} */ (event.target).closest('button')) event.preventDefault();
}
