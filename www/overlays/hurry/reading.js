/** Works out how long each caption of a question must stay, as far as the question is known ahead. */
import { passagesOf, readingMs, shownSince } from '../../captions/passages.js';

/** @import { AnswerSummary } from '../../engine/answer-summary.js' */

/** A question that gets stuck at an unknown moment is taken to stay open at least this long. */
const MIN_OPEN_US = 1000;

/**
 * Returns the first moment at which the answer may replace the last caption, or undefined if that is not in sight.
 * @param {AnswerSummary} summary
 * @param {number} lastFrom When that caption appears.
 * @param {number} interval The look-ahead sees a question get stuck up to this much later.
 */
function answerAt({ settledAt, narrative }, lastFrom, interval) {
  const last = narrative?.steps.findLast(({ at }) => at <= (settledAt ?? -1));
  if (!last || !settledAt) return undefined;
  if (last.at === settledAt || ['settled', 'replied'].includes(last.id)) return last.at;
  return Math.min(settledAt, Math.max(last.at, lastFrom + MIN_OPEN_US, settledAt - interval));
}

/**
 * Returns each caption's stretch of the run, with the time that it takes to read.
 * @param {import('../../captions/question.js').Context} app
 * @param {import('../../engine/types.js').ActionQuestion} question
 * @param {number} actionMs The time that the action's caption still needs.
 * @returns {import('./schedule.js').Span[]}
 */
export function readingSpans(app, question, actionMs) {
  const { summaries, interval } = app.run.shown;
  const summary = summaries?.[question.id];
  if (!summary?.narrative) return [];
  const { steps } = summary.narrative;
  const passages = [
    { from: shownSince(app, summary.narrative) + 1, ms: actionMs },
    ...passagesOf(app, question).map(({ from, text }) => ({ from, ms: readingMs(text) })),
  ];
  // From a takeover across a partition on, the caption may warn of two masters.
  const takeover = question.kind === 'service' && question.sides.length > 0 && steps.find(({ id }) => id === 'elected');
  const end = answerAt(summary, passages[passages.length - 1].from, interval) ?? Infinity;
  const changes = [...passages.map(({ from }) => from), takeover ? takeover.at : end, end];
  return passages.flatMap(({ from, ms }) => {
    const next = Math.min(...changes.filter((at) => at > from));
    return from < end && next < Infinity ? { from: from - 1, to: next - 1, ms } : [];
  });
}
