/** @import { History, Setup } from './types.js' */

/** @param {number} time */
const microseconds = (time) => `${Math.round(time)}us`;

/**
 * Returns the setup that replays a run with all of its commands and branches.
 * @param {Setup} setup The one that the run began with.
 * @param {History} history
 * @returns {Setup}
 */
export const withHistory = (setup, { commands, branches }) => ({
  ...setup,
  commands,
  branches: branches.map((branch) => ({
    ...branch,
    parted: microseconds(branch.parted),
    seen: microseconds(branch.seen),
  })),
});
