/** Which rows of the table of actions a card may offer. */
import { words } from '../../words/words.js';

/** @import { ActionName } from '../../actions/names.js' */
/** @import { App } from '../../app.js' */

/**
 * Returns why nothing may change the run now, or ''.
 * @param {App} app
 */
export const lockOf = ({ held, setup, session }) =>
  held || (setup.protocol === 'recorded' && !session.isIn('real') ? words.card.recording : '');

/**
 * @param {App} app
 * @param {ActionName} name
 * @param {unknown[]} args Those with which it would be pressed.
 */
export function offers(app, name, ...args) {
  const { gate } = app;
  if (!gate.actions[name] || gate.actions[name].isRefused) return false;
  if (!gate.isAllowed(name, ...args) || !gate.can(name)) return false;
  return gate.actions[name].needs === 'picture' || !lockOf(app);
}

/**
 * Returns a button for an action, or false if it is not on offer.
 * @param {App} app
 * @param {string} label
 * @param {[ActionName, ...unknown[]]} call The action and its arguments.
 * @param {string} [look]
 * @returns {import('./types.js').Button | false}
 */
export const offer = (app, label, call, look) => offers(app, ...call) && { label, look, act: () => app.press(...call) };

/**
 * Returns the keys of actions, for a card under which they keep working.
 * @param {App} app
 * @param {ActionName[]} names
 * @param {unknown[]} args
 */
export function shortcutsOf(app, names, ...args) {
  const entriesOf = (/** @type {ActionName} */ name) =>
    (app.gate.actions[name]?.keys ?? []).map((key) => [key.toLowerCase(), () => app.press(name, ...args)]);
  return Object.fromEntries(names.flatMap(entriesOf));
}
