/** Hurries a replay through the time in which there is nothing to watch, and through a long series of commands. */

/** @import { Act } from '../../../engine/acts.js' */

/** A hurried replay plays at the speed that would reach its next stop in this much wall time. */
const HURRY_US = 1_500_000;
/** A command that is not the last plays for this much wall time without stopping at its steps. */
const UNPACED_US = 3_000_000;
/** In a series of like commands, the first few play as usual, and each later one gets this much wall time. */
const SERIES_STEP_US = 250_000;
const WATCHED_OF_SERIES = 2;
const MIN_SERIES_LENGTH = 10;

/**
 * Returns a factor on the run's speed, or undefined while the question on the stage sets the pace.
 * @param {Pick<import('../../../app.js').App, 'run' | 'view'>} app
 * @param {number} resultAt The stop after the last command, in microseconds; 0 if nobody waits for the result.
 */
export function replayTempo({ run: { acts, shown, speed, isPaced }, view }, resultAt) {
  const next = acts.find(({ at }) => at > shown.now);
  const last = acts.findLast(({ at }) => at <= shown.now);
  if (last && next && isInSeries(acts, last, next)) return Math.max(1, (next.at - last.at) / (SERIES_STEP_US * speed));
  const question = shown.questions?.questions[0];
  const isOpen = (question?.state === 'open' && !view.isOverdue) || question?.store?.client?.verdict === 'waiting';
  if (isOpen && last && next && shown.now - last.at < UNPACED_US * speed) return 1;
  // The last step is still being shown after the answer.
  if (isPaced && !view.isOverdue) return undefined;
  const remaining = (next?.at ?? resultAt) - shown.now;
  return isOpen || remaining <= 0 ? undefined : Math.max(1, Math.round(remaining / (HURRY_US * speed)));
}

/**
 * Whether the run is between two commands of a long series, such as an offer's reads, whose start has been watched.
 * @param {Act[]} acts
 * @param {Act} last
 * @param {Act} next
 */
function isInSeries(acts, last, next) {
  const alike = (/** @type {Act} */ { verb }) => acts.filter((act) => act.verb === verb);
  const isLong = [last, next].every((act) => alike(act).length >= MIN_SERIES_LENGTH);
  return isLong && alike(last).indexOf(last) >= WATCHED_OF_SERIES;
}
