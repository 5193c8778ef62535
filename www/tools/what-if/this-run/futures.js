/** Futures that were left, as lists of commands. */
import { readAct } from '../../../engine/acts.js';

/**
 * All that was done in the future that was left at this place; null if it is there no more, as when a button was pressed before it vanished.
 * @param {import('../../../engine/types.js').History} history @param {number} place
 */
export function futureAt({ commands, branches }, place) {
  const branch = branches[place];
  return branch ? [...commands.filter((timed) => readAct(timed).at < branch.parted), ...branch.commands] : null;
}

/**
 * Removes one occurrence of each of `removed`, the latest first.
 * @param {readonly string[]} commands
 * @param {readonly string[]} removed
 */
function without(commands, removed) {
  const rest = [...commands];
  for (const command of removed) if (rest.includes(command)) rest.splice(rest.lastIndexOf(command), 1);
  return rest;
}

/**
 * Returns `history` without the commands that another run has lost, and with those that it has gained.
 * @param {import('../../../engine/types.js').History} history
 * @param {{ commands: string[] }} before
 * @param {{ commands: string[] }} after
 */
export function withSameChange(history, before, after) {
  const kept = without(history.commands, without(before.commands, after.commands));
  const missing = without(without(after.commands, before.commands), without(kept, before.commands));
  return { commands: [...kept, ...missing], branches: [] };
}
