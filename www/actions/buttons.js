/** The name and the button of an action, wherever they appear. */
import { isKeyEnabled } from '../ui/shortcuts.js';
import { keySign, picture } from '../ui/ui.js';
import { html, nothing } from '../vendor/lit-html-3.3.3.js';
import { words } from '../words/words.js';

/** @import { App } from '../app.js' */
/** @import { ActionName } from './names.js' */

/**
 * Returns an action's label and its line of help.
 * @param {App} app
 * @param {string} name
 * @returns {string[]}
 */
export function named(app, name) {
  const action = app.gate.actions[name];
  const current = action.name?.(app) ?? name;
  return /** @type {Record<string, string[]>} */ (words.actions)[current] ?? [current, action.help?.(app) ?? ''];
}

/**
 * Returns an action's button. `text` replaces the label, for screen readers too. Set `keepsLabel` if the layout can hide
 * that text. There is no button for what the page's link forbids.
 * @param {App} app
 * @param {ActionName} name
 * @param {{ look?: string, text?: unknown, args?: unknown[], icon?: boolean, keepsLabel?: boolean }} [shape]
 */
export function button(app, name, { look = '', text, args = [], icon = false, keepsLabel = icon } = {}) {
  if (!app.gate.isAllowed(name, ...args)) return nothing;
  const { on, keys, icon: sign } = app.gate.actions[name];
  const [label, help] = named(app, name);
  const title = keys && isKeyEnabled(keys[0]) ? `${help} (${keySign(keys[0])})` : help;
  return html`<button type="button" class="button ${look}" ?disabled=${!app.gate.can(name)}
    title=${title} aria-label=${keepsLabel ? label : nothing}
    aria-pressed=${on && app.run.shown ? String(on(app)) : nothing} data-action=${name}
    @click=${() => app.press(name, ...args)}>${sign && icon ? picture(sign) : (text ?? label)}</button>`;
}

/**
 * Returns an action's button as a line of a menu: its name, and its key.
 * @param {App} app
 * @param {ActionName} name
 * @param {string} [look]
 * @param {string} [label]
 */
export function entry(app, name, look = '', label = named(app, name)[0]) {
  const { keys } = app.gate.actions[name];
  const key = keys && isKeyEnabled(keys[0]) ? html`<kbd aria-hidden="true">${keySign(keys[0])}</kbd>` : nothing;
  return button(app, name, { look: `entry ${look}`, text: html`${label}${key}` });
}
