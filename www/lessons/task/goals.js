/** Decides where a task stands, from the story of the run or from the slider's results. */

/** @import { StoryAction, StoryLine } from '../../engine/generated.js' */
/** @import { Frame } from '../../engine/types.js' */
/** @import { Lesson, Outcome, Slider } from '../types.js' */
/** @typedef {StoryLine & { event: StoryAction }} ActionLine */
/**
 * A task is `unmet` while more actions may still reach its goal, and `missed` if it has to be tried again.
 * @typedef {'new' | 'underway' | 'unmet' | 'missed' | 'done'} TaskStatus
 */
/**
 * `lowest` and `highest` say that a position meets the goal, but is not the lowest or highest that does.
 * @typedef {'correct' | 'misses' | 'lowest' | 'highest'} Verdict
 */

/**
 * Returns the story's line for each of the user's commands. Consecutive kills or restarts share a line.
 * @param {Frame} frame
 * @param {number} first The number of commands that the lesson gave.
 */
export function ownLines({ story, now }, first) {
  return (story?.lines ?? []).flatMap((line) => {
    const { at, event } = line;
    if (event.type !== 'action' || at > now) return [];
    return event.commands.filter((index) => index >= first).map(() => /** @type {ActionLine} */ (line));
  });
}

/**
 * Returns where a task in free play stands.
 * @param {Lesson} lesson
 * @param {ActionLine[]} lines From `ownLines`.
 * @param {number} now In microseconds.
 * @returns {TaskStatus}
 */
export function statusOf(lesson, lines, now) {
  if (lines.length === 0) return 'new';
  if (lesson.nextActions) return dictatedStatus(lesson, lines, now);
  if (lesson.nextGoal?.(outcomesOf(lines, now))) return 'done';
  return lines.some((line) => isPending(line, now)) ? 'underway' : 'unmet';
}

/**
 * Returns whether a line's result is yet to come. After a rewind, the story still lists later results.
 * @param {ActionLine} line
 * @param {number} now
 */
function isPending({ is_open: isOpen, result }, now) {
  if (result?.type === 'requests') return result.clients.some((client) => (client.answered_at ?? Infinity) > now);
  return isOpen || (result?.type === 'count' && result.at > now);
}

/**
 * Returns how far the update spread after each action, in order. Pending results are left out.
 * @param {ActionLine[]} lines
 * @param {number} now
 * @returns {Outcome[]}
 */
function outcomesOf(lines, now) {
  return [...new Set(lines)].flatMap(({ event, result }) => {
    const isCounted = result?.type === 'count' && result.kind === 'update' && result.at <= now;
    return isCounted ? { ...result, action: event.action } : [];
  });
}

/**
 * The answer is written for exactly the dictated actions, so any other one among them is a miss.
 * @param {Lesson} lesson
 * @param {ActionLine[]} lines
 * @param {number} now
 * @returns {TaskStatus}
 */
function dictatedStatus({ nextActions = [], nextResult = { ending: 'answered' } }, lines, now) {
  const taken = lines.slice(0, nextActions.length);
  if (!taken.every(({ event }, index) => isAsDictated(event, nextActions[index]))) return 'missed';
  const last = taken[nextActions.length - 1];
  if (!last || isPending(last, now)) return 'underway';
  const { result } = last;
  if (result?.type === 'requests')
    return result.clients.some(({ verdict }) => verdict === 'failed') ? 'missed' : 'done';
  const isExpected = Object.entries(nextResult).every(([name, value]) => result && Reflect.get(result, name) === value);
  return isExpected ? 'done' : 'missed';
}

/**
 * @param {StoryAction} event
 * @param {import('../types.js').DictatedAction} dictated
 */
function isAsDictated({ action, nodes }, dictated) {
  const [name, node] = dictated.split(' ');
  // Consecutive kills share a line, so another victim must not go unnoticed.
  return action === name && (!node || (nodes.count === 1 && nodes.ranges[0][0] === Number(node)));
}

/**
 * Judges a position of a slider.
 * @param {Slider} slider
 * @param {number} index
 * @param {(index: number) => Promise<Record<string, number>>} typicalAt Returns the medians at a position.
 * @returns {Promise<Verdict>}
 */
export async function verdictAt({ goal, values }, index, typicalAt) {
  if (!goal) return 'misses';
  const base = goal.base ? await typicalAt(values.indexOf(goal.base)) : {};
  const holdsAt = async (/** @type {number} */ at) => at in values && goal.holds(await typicalAt(at), base);
  if (!(await holdsAt(index))) return 'misses';
  return goal.only && (await holdsAt(goal.only === 'lowest' ? index - 1 : index + 1)) ? goal.only : 'correct';
}
