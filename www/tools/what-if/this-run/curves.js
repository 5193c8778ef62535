/**
 * Chooses what This run's chart shows of a trace. Every rule applies to both sides at once, and none judges them: where
 * a number could mislead, it is left out.
 */

/** @import { QuestionKind } from '../../../engine/types.js' */
/** @import { Count, Sample, Trace } from './trace.js' */
/**
 * @typedef {object} Row
 * @property {QuestionKind} kind
 * @property {Sample[]} samples
 * @property {number} [side] Set if only one side has this count.
 * @property {boolean} [isInSummary] Whether the collapsed chart shows this row.
 */
/**
 * A stretch of the time axis, with a scale of its own. The idle time between two periods is left out.
 * @typedef {object} Period
 * @property {number} start
 * @property {number} next When the next period starts, or Infinity.
 * @property {number} last The time of its last action, or of the last change in a row.
 * @property {boolean} hasChanges Whether any row changes in it.
 * @property {number[]} actions
 */
/**
 * What stands at the end of a side's curve: its count or, once that is complete, how long it took.
 * @typedef {{ count: Count, at: number, duration: number | null, isUnaffected?: boolean }} Label
 */

/** More rows or periods would leave no room for their labels. */
const MAX_ROWS = 2;
const MAX_PERIODS = 3;
const SIDES = [0, 1];

/**
 * Returns a side's count as a share of its total, or undefined while it is not tracked.
 * @param {Sample | undefined} sample
 * @param {number} side
 */
export function shareOf(sample, side) {
  const count = sample?.counts?.[side];
  return count && count.yes / count.total;
}

/** @param {Sample | undefined} sample */
const isAlike = (sample) => shareOf(sample, 0) === shareOf(sample, 1);

/**
 * Returns the sample that holds at a time.
 * @param {Sample[]} samples
 * @param {number} time
 */
const sampleAt = (samples, time) => samples.findLast(({ at }) => at <= time);

/**
 * Returns whether an action finds both sides at rest and alike, so that neither has a lead that could be cut off.
 * @param {Sample[]} samples
 * @param {number} action
 */
function findsLevel(samples, action) {
  const before = sampleAt(samples, action - 1);
  return !before || (before.isSettled && isAlike(before));
}

/**
 * Returns the samples in which the share of one of these sides appears or changes.
 * @param {Sample[]} samples
 * @param {number[]} [sides]
 */
const changesIn = (samples, sides = SIDES) =>
  samples.filter((one, i) => one.counts && sides.some((side) => shareOf(one, side) !== shareOf(samples[i - 1], side)));

/** @type {(period: Pick<Period, 'start' | 'next'>) => (event: { at: number }) => boolean} */
const within =
  ({ start, next }) =>
  ({ at }) =>
    at >= start && at < next;

/**
 * Returns the rows that changed last, or each side's own. A row in which the sides agree is shown only if they agree
 * in all.
 * @param {Row[]} rows
 */
function chooseRows(rows) {
  const differing = rows.filter(({ samples }) => !samples.every(isAlike));
  const changedAt = (/** @type {Row} */ { samples }) => changesIn(samples).at(-1)?.at ?? 0;
  const candidates = differing.length > 0 ? differing : rows;
  const byChange = candidates.toSorted((a, b) => changedAt(a) - changedAt(b));
  const ownRows = SIDES.flatMap((side) => byChange.findLast((row) => row.side === side) ?? []);
  const latest = ownRows.length > 0 ? ownRows : byChange.slice(-MAX_ROWS);
  const summary = ownRows.length > 0 ? ownRows : byChange.slice(-1);
  return rows.filter((row) => latest.includes(row)).map((row) => ({ ...row, isInSummary: summary.includes(row) }));
}

/**
 * Returns the rows to choose from. Beside a common count, one that a single side tracks would look like the other's
 * failure, so such rows are used only if the sides have none in common.
 * @param {Trace} trace
 * @param {number} horizon
 * @returns {Row[]}
 */
function candidatesOf({ samples, ownSamples }, horizon) {
  const rowsIn = (/** @type {Trace['samples']} */ table) =>
    Object.entries(table).map(([kind, list]) => ({ kind: /** @type {QuestionKind} */ (kind), samples: list }));
  const common = rowsIn(samples);
  if (common.some((row) => row.samples[0].at <= horizon)) return common;
  return ownSamples.flatMap((table, side) => rowsIn(table).map((row) => ({ ...row, side })));
}

/**
 * Returns the rows and the periods of the chart at a moment. The current period has room for its results in advance.
 * @param {Trace} trace
 * @param {number} now
 * @returns {{ rows: Row[], periods: Period[] }}
 */
export function chartOf(trace, now) {
  // How far the trace reaches beyond this depends on the machine's speed, so the chart must not use that.
  const reach = Math.min(Math.max(now, trace.end), trace.until);
  const all = candidatesOf(trace, reach);
  // Some counts, such as an average's, run from the start.
  const times = [...new Set([...(all.some(({ samples }) => samples[0].at === 0) ? [0] : []), ...trace.actions])];
  const starts = times.filter((at, i) => i === 0 || all.every(({ samples }) => findsLevel(samples, at)));
  const begun = starts.filter((start) => start <= Math.min(now, trace.until));
  const horizon = Math.min(reach, (starts[begun.length] ?? Infinity) - 1);
  const known = all.map((row) => ({ ...row, samples: row.samples.filter(({ at }) => at <= horizon) }));
  const rows = chooseRows(known.filter(({ samples }) => samples.length > 0));
  const changes = rows.flatMap(({ samples }) => changesIn(samples));
  const periods = begun.map((start, i) => {
    const next = begun[i + 1] ?? Infinity;
    const actions = times.filter((at) => at >= start && at < next && at <= horizon);
    const changeTimes = changes.filter(within({ start, next })).map(({ at }) => at);
    return { start, next, last: Math.max(...actions, ...changeTimes), hasChanges: changeTimes.length > 0, actions };
  });
  const dropped = periods.filter(({ hasChanges }) => hasChanges).at(-MAX_PERIODS - 1);
  return { rows, periods: dropped ? periods.slice(periods.indexOf(dropped) + 1) : periods };
}

/**
 * Returns the action from which a row's times count: the latest one before its last change that found both sides level,
 * that set both back, or that gave the count a new subject.
 * @param {Sample[]} samples
 * @param {Period} period
 * @param {number} lastChange
 */
function originOf(samples, period, lastChange) {
  /** @type {(at: number, side: number) => number} */
  const missingAt = (at, side) => {
    const count = sampleAt(samples, at)?.counts?.[side];
    return count ? count.total - count.yes : 0;
  };
  const subjectsAt = (/** @type {number} */ at) => sampleAt(samples, at)?.subjects ?? [];
  const isFreshStart = (/** @type {number} */ action) =>
    findsLevel(samples, action) ||
    subjectsAt(action).some((node) => !subjectsAt(action - 1).includes(node)) ||
    SIDES.every((side) => missingAt(action, side) > missingAt(action - 1, side));
  return period.actions.findLast((action) => action <= lastChange && isFreshStart(action)) ?? period.start;
}

/**
 * Returns the labels of a row's curves in one period, or null if the row does not change there. A side has its label
 * once its curve has made its last change.
 * @param {Sample[]} samples
 * @param {Period} period
 * @param {number} now
 * @returns {{ origin: number, until: number, cause: Sample['cause'], labels: (Label | null)[] } | null}
 */
export function labelsOf(samples, period, now) {
  const lastChange = changesIn(samples).findLast(within(period));
  if (!lastChange) return null;
  const origin = originOf(samples, period, lastChange.at);
  const isCounted = within({ start: origin, next: period.next });
  const completions = SIDES.map((side) =>
    samples.filter((one, i) => isCounted(one) && shareOf(one, side) === 1 && (shareOf(samples[i - 1], side) ?? 1) < 1),
  );
  // Of two completions, one would have to be chosen.
  const hasTimes = completions.every(({ length }) => length <= 1);
  // If an action ends the tracking, the counts are those that it found.
  const ending = samples.find(({ at, counts }) => at > lastChange.at && !counts && period.actions.includes(at));
  const until = Math.min(now, period.next - 1, (ending?.at ?? Infinity) - 1);
  const latest = sampleAt(samples, until);
  const labels = SIDES.map((side) => {
    const change = changesIn(samples, [side]).findLast(within(period));
    if (change && change.at > now) return null;
    const count = change?.counts?.[side];
    if (hasTimes && count && count.completedAt !== null && change === completions[side][0]) {
      return { count, at: change.at, duration: count.completedAt - origin };
    }
    // A count that is no longer tracked may have moved on since.
    if (!latest?.counts) return null;
    const isUnaffected = samples.every((one) => !isCounted(one) || (shareOf(one, side) ?? 1) === 1);
    return { count: latest.counts[side], at: latest.at, duration: null, isUnaffected };
  });
  return { origin, until, cause: samples.find(({ at }) => at === origin)?.cause ?? null, labels };
}
