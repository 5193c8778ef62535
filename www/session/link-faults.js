/** Finds the commands that make a fresh cluster's links as faulty as those of a run. */
import { numberedNodes } from '../engine/acts.js';

/** @import { Act } from '../engine/acts.js' */
/** @import { SelectionView } from '../engine/generated.js' */
/**
 * Nodes by their numbers, or else the text of a selection such as `zone 1`, which only the engine can resolve.
 * @typedef {Set<number> | string} Group
 */
/** @typedef {[from: Group, to: Group]} Direction */

const FAULTS = ['partition', 'cut', 'isolate', 'block-udp'];

/**
 * Returns the commands about links since the last Heal, without the faults that were fully restored.
 * @param {Act[]} acts
 * @param {number} size Of the cluster after those commands.
 */
export function linkFaults(acts, size) {
  const isJoin = (/** @type {Act} */ { verb }) => verb === 'add-node';
  let nodes = size - acts.filter(isJoin).length;
  /** @type {Act[]} */
  let kept = [];
  for (const act of acts) {
    const kind = act.command?.kind ?? '';
    if (isJoin(act)) nodes += 1;
    else if (kind === 'heal') kept = [];
    else if (kind === 'restore') kept = afterRestoring(kept, act, nodes);
    else if (FAULTS.includes(kind)) kept.push(act);
  }
  return kept;
}

/**
 * @param {Act[]} earlier
 * @param {Act} restore
 * @param {number} size
 */
function afterRestoring(earlier, restore, size) {
  const restored = directionsOf(restore, size);
  /** @type {(relation: (one: Group, other: Group) => boolean) => (direction: Direction) => boolean} */
  const matches = (relation) => (direction) =>
    restored.some((ends) => ends.every((group, end) => relation(group, direction[end])));
  const remaining = earlier.filter((act) => isPartition(act) || !directionsOf(act, size).every(matches(contains)));
  // Restoring only a part of a fault has to be repeated with it.
  const isNeeded = remaining.some((act) => directionsOf(act, size).some(matches(mayOverlap)));
  return isNeeded ? [...remaining, restore] : remaining;
}

/** @param {Act} act Only Heal ends a partition. */
const isPartition = ({ verb }) => verb === 'partition';

/**
 * Returns the directions that a command blocks or restores, or none for a partition.
 * @param {Act} act
 * @param {number} size
 * @returns {Direction[]}
 */
function directionsOf({ command }, size) {
  if (command?.kind === 'isolate') {
    const inside = groupOf(command.nodes);
    if (typeof inside === 'string') return bothWays(inside, `all but ${inside}`);
    const everyone = Array.from({ length: size }, (_, index) => index + 1);
    return bothWays(inside, new Set(everyone.filter((node) => !inside.has(node))));
  }
  if (!command || !('one_way' in command)) return [];
  const [from, to] = [command.from, command.to].map(groupOf);
  return command.one_way ? [[from, to]] : bothWays(from, to);
}

/** @type {(one: Group, other: Group) => Direction[]} */
const bothWays = (one, other) => [
  [one, other],
  [other, one],
];

/** @type {(selection: SelectionView) => Group} */
const groupOf = (selection) =>
  selection.kind === 'numbers' ? new Set(numberedNodes(selection)) : JSON.stringify(selection);

/** @type {(whole: Group, part: Group) => boolean} */
const contains = (whole, part) =>
  typeof whole === 'string' || typeof part === 'string' ? whole === part : [...part].every((node) => whole.has(node));

/** @type {(one: Group, other: Group) => boolean} */
const mayOverlap = (one, other) =>
  typeof one === 'string' || typeof other === 'string' || [...one].some((node) => other.has(node));
