/** Chooses the measures that an answer has room for. The engine says which verdicts would mislead. */

/** @import { Measured } from '../../../engine/types.js' */
/** @import { Compared, Finding } from '../wording.js' */

const TRAFFIC = ['messages', 'bytes', 'busiest-node'];

/** @param {Finding} finding */
export const hasChanged = ({ comparison }) => comparison?.verdict === 'more' || comparison?.verdict === 'less';

/**
 * Whether a measure is zero in every run, and not only in the medians.
 * @param {Finding} finding
 */
export const isAbsent = ({ before, after }) =>
  after.some(({ value }) => value === 0) &&
  [...before, ...after].every(({ kind, value }) => value === 0 || kind === 'none');

/**
 * Whether a measure counts bytes beside the messages, and is not known to tell anything that they do not.
 * @param {Finding} finding
 * @param {Finding[]} findings
 */
export function repeatsMessages({ asked, comparison }, findings) {
  if (asked.unit !== 'bytes-per-second') return false;
  return comparison ? comparison.follows_from === 'messages' : findings.some((one) => one.asked.id === 'messages');
}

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
  const sound = findings.filter((one) => matters(one) && !one.comparison.follows_from);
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
  // Fewer messages and more bytes are two sides of one change.
  const changed = others.filter((one) => hasChanged(one) && !(asked.id === 'messages' && one.asked.id === 'bytes'));
  if (comparison.verdict === 'less') return changed.length >= 2;
  return others.some((one) => one.comparison.verdict !== 'unknown' && !isAbsent(one));
}
