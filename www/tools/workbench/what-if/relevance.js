/** Chooses the measures that an answer speaks of. It leaves out what would mislead, and what would only fill a line. */

/** @import { Measured } from '../../../engine/types.js' */
/** @import { Compared, Finding } from './wording.js' */

const TRAFFIC = ['messages', 'bytes', 'busiest-node'];
/** These times count only the requests that succeed. */
const REQUEST_TIMES = ['request-latency', 'out-of-date-time'];

/** @param {Finding} finding */
export const hasChanged = ({ comparison }) => comparison?.verdict === 'more' || comparison?.verdict === 'less';

/**
 * Whether a measure is zero in every run, and not only in the medians.
 * @param {Finding} finding
 */
export const isAbsent = ({ before, after }) =>
  after.some(({ value }) => value === 0) &&
  [...before, ...after].every(({ kind, value }) => value === 0 || kind === 'none');

/** @param {Measured} result */
export const isEndless = ({ kind }) => kind === 'never' || kind === 'not-within';

/**
 * Whether most runs lack their outcome with both values.
 * @param {Compared} finding
 */
export const isShared = ({ comparison }) => isEndless(comparison.before) && isEndless(comparison.after);

/**
 * Returns the findings that the caption and the first view may state.
 * @param {Compared[]} findings
 */
export function relevantOf(findings) {
  // A harm that the setting does not aim at is told only if it has changed, or never ends.
  const matters = (/** @type {Compared} */ one) => !one.asked.is_extra || hasChanged(one) || isShared(one);
  const sound = findings.filter((one) => matters(one) && !isSymptom(one, findings));
  return sound.filter((finding) => !isFiller(finding, sound));
}

/**
 * Whether traffic would only fill a line. Unchanged traffic is told if nothing else can be, and lower traffic unless
 * two other measures have changed.
 * @param {Compared} finding
 * @param {Compared[]} findings
 */
function isFiller(finding, findings) {
  const { asked, comparison } = finding;
  // A setting's first measure is its purpose.
  if (!TRAFFIC.includes(asked.id) || finding === findings[0] || comparison.verdict === 'more') return false;
  const others = findings.filter((one) => one !== finding);
  if (comparison.verdict === 'less') return others.filter(hasChanged).length >= 2;
  return others.some((one) => one.comparison.verdict !== 'unknown' && !isAbsent(one));
}

/**
 * Whether a verdict only follows from another measure's, and so must not be claimed.
 * @param {Compared} finding
 * @param {Compared[]} findings
 */
export function isSymptom(finding, findings) {
  const { asked, comparison } = finding;
  const withId = (/** @type {string} */ id) => findings.find((one) => one.asked.id === id);
  const isWorse = (/** @type {string} */ id) => withId(id)?.comparison.verdict === 'more';
  if (asked.id === 'last-delivery') {
    const missed = withId('missed');
    return missed !== undefined && restsOnDeadSpreads(finding, missed);
  }
  if (REQUEST_TIMES.includes(asked.id)) {
    // Only successful requests are timed. So if the failures change, the time counts only if it moves the same way.
    const failures = withId('failed-requests');
    return failures !== undefined && hasChanged(failures) && comparison.verdict !== failures.comparison.verdict;
  }
  // A read that fails cannot be stale. That is a gain only for a setting that trades one for the other.
  if (asked.id === 'stale-reads') return asked.is_extra && comparison.verdict === 'less' && isWorse('failed-requests');
  // Detection is a cost for settings that do not aim at it, such as loss. A bad network speeds it up only by having
  // live nodes declared dead, and nodes that are cut off count as alive only until they are noticed.
  const detection = withId('detection-time')?.asked;
  if (detection?.role !== 'cost' || comparison.verdict !== 'less') return false;
  if (asked === detection) return isWorse('believed-dead') || isWorse('false-alarms');
  return asked.id === 'believed-dead' && detection.is_largest_group && isWorse('detection-time');
}

/**
 * Whether the verdict on the last delivery could be due to spreads that died out, which end early.
 * @param {Compared} time
 * @param {Compared} missed
 */
function restsOnDeadSpreads(time, missed) {
  const { verdict } = time.comparison;
  const mostlyDiesOut = (/** @type {Measured[]} */ shares) =>
    shares.filter(({ value }) => value).length > shares.length / 2;
  if (verdict === 'unknown') return false;
  if (verdict === 'same') return hasChanged(missed) || mostlyDiesOut(missed.before) || mostlyDiesOut(missed.after);
  /** @type {['before' | 'after', 'before' | 'after']} */
  const [shorter, longer] = verdict === 'less' ? ['after', 'before'] : ['before', 'after'];
  // Dying out explains nothing unless the side with the shorter time misses more nodes.
  if (missed.comparison.verdict !== (verdict === 'less' ? 'more' : 'less')) return false;
  if (mostlyDiesOut(missed[shorter])) return true;
  /** @param {'before' | 'after'} side */
  const meanOfComplete = (side) => {
    const complete = time[side].filter((_, index) => missed[side][index].value === 0);
    return complete.reduce((sum, { value }) => sum + (value ?? Infinity), 0) / complete.length;
  };
  return meanOfComplete(shorter) >= meanOfComplete(longer);
}
