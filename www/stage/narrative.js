/** Which parts of the engine's narrative belong to the moment on screen. */

/** @import { Narrative, NarrativeArrow } from '../engine/generated.js' */
/** @import { ActionQuestion, Frame } from '../engine/types.js' */

/**
 * @param {{ question: ActionQuestion | null, frame: Frame }} scene
 * @returns {Narrative | undefined}
 */
export const narrativeOf = ({ question, frame }) =>
  (question && frame.summaries?.[question.id]?.narrative) ?? undefined;

/** @type {(since: number, until: number | null, now: number) => boolean} */
export const isCurrent = (since, until, now) => since <= now && now < (until ?? Infinity);

/**
 * Returns whether a mark from some moment belongs to a finished picture, which a later action has cleared.
 * @param {{ question: ActionQuestion | null }} scene
 * @param {number} at
 */
export const isCleared = ({ question }, at) => at < (question?.cleared_before ?? 0);

/** @param {NarrativeArrow} arrow */
export const isCause = ({ role }) => role !== 'lead-up';

const MAX_NEWS_ITEMS = 3;

/**
 * Names what a merge brings that its receiver lacked, or returns ''.
 * @param {NarrativeArrow | undefined} arrow
 */
export function newsOf(arrow) {
  const news = arrow?.news ?? [];
  return `${news.slice(0, MAX_NEWS_ITEMS).join(', ')}${news.length > MAX_NEWS_ITEMS ? ', …' : ''}`;
}

/** @param {Pick<NarrativeArrow, 'from' | 'to' | 'kind' | 'sent'>} arrow */
export const messageOf = ({ from, to, kind, sent }) => ({ from, to, kind, sent_at: sent });

/**
 * Returns the arrows that have left and still matter. One that leaves just now belongs to the next picture.
 * @param {Narrative} narrative
 * @param {number} now
 */
export const arrowsAt = ({ arrows }, now) =>
  arrows.filter(({ sent, arrives, until }) => isCurrent(sent, until, now) && (sent < now || arrives === now));

/**
 * @param {Narrative} narrative
 * @param {number} now
 */
export const findingsAt = ({ findings }, now) => findings.filter(({ at, until }) => isCurrent(at, until, now));

/**
 * Returns whether a step or a round ends at this moment, as when a lecturer has returned to it.
 * @param {{ question: ActionQuestion | null, frame: Frame }} scene
 */
export function isAtStop({ question, frame }) {
  const summary = question && frame.summaries?.[question.id];
  if (summary?.round && (frame.now - summary.start) % summary.round === 0) return true;
  return summary?.narrative?.steps.some(({ at }) => at === frame.now) ?? false;
}
