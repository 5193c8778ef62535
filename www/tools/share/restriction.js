/** The boxes of Restrict controls, and the actions that each one leaves in a link's `?only=`. */
import { named } from '../../actions/buttons.js';
import { words } from '../../words/words.js';

/** @import { App } from '../../app.js' */

/**
 * Each box is named after its first action. Every action that a link can leave out must be in one.
 * @type {readonly (readonly string[])[]}
 */
export const BOXES = [
  ['put'],
  ['get'],
  ['inject', 'remove'],
  ['own'],
  ['kill', 'killTenth'],
  ['restart', 'wipe'],
  ['antiEntropy'],
  ['partition', 'oneWay', 'blockUdp'],
  ['rollingRestart'],
  ['pauseNode', 'resumeNode'],
  ['addNode', 'join', 'leave'],
  ['drop'],
  ['deed', 'own2', 'own3', 'own4'],
  ['showRule'],
  ['whatIf', 'findFailure'],
  ['title', 'toggleLink'],
];

/**
 * Returns the boxes of the system on screen, or those of all systems.
 * @param {App} app
 * @param {boolean} [isForLessons] Lessons can lead to any system.
 */
export function boxesOf(app, isForLessons = false) {
  /** @type {Record<string, string>} */
  const labels = { ...words.share.boxes, ...(isForLessons && words.share.ownBoxes) };
  return BOXES.flatMap(([name]) => {
    const action = app.gate.actions[name];
    // Consul's own command has the button Look up.
    const shown = name === 'own' && app.gate.usualPlaceOf('lookUp') ? 'lookUp' : name;
    if (!action) return [];
    const isAbsent = shown === name && typeof action.place === 'function' && !action.place(app);
    return isAbsent && !isForLessons ? [] : { name, label: labels[name] ?? named(app, shown)[0] };
  });
}

/**
 * Returns the actions that a link allows, or null for all. Actions without a box belong to other systems, and are
 * allowed only if the title menu, which switches systems, is.
 * @param {string[]} offered The names of the boxes.
 * @param {readonly string[]} unticked
 */
export function allowedActions(offered, unticked) {
  if (unticked.length === 0) return null;
  return BOXES.filter(([name]) => !unticked.includes(offered.includes(name) ? name : 'title')).flat();
}
