/** Decides whether a task's goal is reached, from the story of the run or from the slider's results. */

/** @import { Frame } from '../engine/types.js' */
/** @import { Outcome, Slider } from './types.js' */

/**
 * Returns how far the update spread after each action since `start`, in order. Pending results are left out.
 * @param {Frame} frame
 * @param {number} start In microseconds.
 * @returns {Outcome[]}
 */
export function outcomesSince({ story, now }, start) {
  return (story?.lines ?? []).flatMap(({ at, event, result }) => {
    const isCounted = event.type === 'action' && result?.type === 'count' && result.kind === 'update';
    // After a rewind, the story still lists results from later in the run.
    return isCounted && at >= start && result.at <= now ? { ...result, action: event.action } : [];
  });
}

/**
 * Returns whether a position of a slider reaches its goal.
 * @param {Slider} slider
 * @param {number} index
 * @param {(index: number) => Promise<Record<string, number>>} typicalAt Returns the medians at a position.
 */
export async function reachesGoal({ goal, values }, index, typicalAt) {
  if (!goal) return false;
  const base = goal.base ? await typicalAt(values.indexOf(goal.base)) : {};
  const holdsAt = async (/** @type {number} */ at) => at in values && goal.holds(await typicalAt(at), base);
  if (!(await holdsAt(index))) return false;
  return !goal.only || !(await holdsAt(goal.only === 'lowest' ? index - 1 : index + 1));
}
