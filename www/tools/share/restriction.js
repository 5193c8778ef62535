/** The boxes of Restrict controls, and the actions that each one leaves in a link's `?only=`. */
import { named } from '../../actions/buttons.js';
import { restrictions } from '../../session/allowed.js';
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
  ['slowDown'],
  ['addNode', 'join', 'leave'],
  ['drop'],
  ['deed', 'own2', 'own3', 'own4'],
  ['showRule'],
  ['whatIf', 'findFailure'],
  ['title', 'toggleLink'],
];

/**
 * Names that Share never writes, but that a link may have, each with the box that includes it.
 * @type {ReadonlyMap<string, string>}
 */
const PART_OF = new Map([
  ['lookUp', 'own'],
  ['cutOff', 'partition'],
  ['cutLink', 'partition'],
]);
/** The boxes that each system names in its own way. Any other keeps its name while its button says Heal or Close. */
const NAMED_BY_SYSTEM = ['put', 'get', 'inject', 'own'];

/**
 * Returns the boxes of the system on screen, or those of all systems. `isForbidden` marks those that this page lacks.
 * @param {App} app
 * @param {boolean} [isForLessons] Lessons can lead to any system.
 */
export function boxesOf(app, isForLessons = false) {
  /** @type {Record<string, string>} */
  const labels = { ...words.share.boxes, ...(isForLessons && words.share.ownBoxes) };
  const inherited = restrictions().only?.map((name) => PART_OF.get(name) ?? name);
  return BOXES.flatMap((names) => {
    const [name] = names;
    const action = app.gate.actions[name];
    // Consul's own command has the button Look up.
    const shown = name === 'own' && app.gate.usualPlaceOf('lookUp') ? 'lookUp' : name;
    if (!action) return [];
    const isAbsent = shown === name && typeof action.place === 'function' && !action.place(app);
    if (isAbsent && !isForLessons) return [];
    const fixedNames = /** @type {Record<string, string[]>} */ (words.actions);
    const label = labels[name] ?? (NAMED_BY_SYSTEM.includes(name) ? named(app, shown) : fixedNames[name])[0];
    return { name, label, isForbidden: inherited?.every((one) => !names.includes(one)) ?? false };
  });
}

/**
 * Returns the actions that a link allows, or null for all. Actions without a box belong to other systems, and are
 * allowed only if the title menu, which switches systems, is. A restricted page passes on no more than it allows.
 * @param {string[]} offered The names of the boxes.
 * @param {readonly string[]} unticked
 */
export function allowedActions(offered, unticked) {
  const { only: inherited } = restrictions();
  if (unticked.length === 0) return inherited;
  const ticked = BOXES.filter(([name]) => !unticked.includes(offered.includes(name) ? name : 'title')).flat();
  return inherited?.filter((name) => ticked.includes(PART_OF.get(name) ?? name)) ?? ticked;
}
