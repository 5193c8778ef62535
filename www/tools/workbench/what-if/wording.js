/** What the caption and the panel say about a change. They claim only what the engine's test supports. */
import { readAct } from '../../../engine/acts.js';
import { bytes, count, decimal, percent, words } from '../../../words/words.js';
import { readable } from '../values.js';
import { valueLabel } from './controls.js';

/** @import { Field } from '../settings.js' */
/** @import { Asked, Comparison, Measured } from '../../../engine/types.js' */
/**
 * One measure, with all of its runs.
 * @typedef {object} Finding
 * @property {Asked} asked
 * @property {number} horizon How long an outcome was waited for, in microseconds.
 * @property {Measured[]} before
 * @property {Measured[]} after
 * @property {string[]} [skipped] The commands that the previous run could not take.
 * @property {Comparison | undefined} comparison Undefined until all runs are done.
 */
/** @typedef {Finding & { comparison: Comparison }} Compared */

/** Medians that are further apart than this ratio are not called about the same, whatever the test says. */
const MAX_SAME_RATIO = 1.25;
/** From this ratio on, “3× as high” reads better than “200% higher”. */
const MIN_FACTOR = 1.95;
const RATE_UNITS = ['per-second', 'per-minute', 'bytes-per-second'];

/**
 * Returns a field's value alone, as in “1 s” or “Ring”.
 * @param {Field} field
 * @param {string} value
 */
export function valueText(field, value) {
  const custom = field.name === 'topology' && value.startsWith('lists ') ? words.settings.custom : undefined;
  return valueLabel(field, value) ?? custom ?? readable(value, field.kind);
}

/**
 * Returns a setting with its value, as in “fanout 3” or “20 nodes”.
 * @param {Field} field
 * @param {string} value
 */
export function settingText(field, value) {
  if (field.name === 'nodes') return words.nodes(Number(value));
  return field.name === 'protocol'
    ? valueText(field, value)
    : words.whatIf.setting(field.label, valueText(field, value));
}

/**
 * Two significant digits, but never rounded above the point.
 * @param {number} value
 */
const figure = (value) => (value >= 10 || value === 0 ? count(value) : decimal(value, digitsFor(value), 0));
const digitsFor = (/** @type {number} */ value) => Math.min(6, Math.max(0, 1 - Math.floor(Math.log10(value))));

/**
 * Never rounds to 0% or to 100%.
 * @param {number} share
 */
function shareText(share) {
  const distance = share > 0.99 ? Math.abs(1 - share) : share;
  return percent(share, 1, distance > 0 ? digitsFor(100 * distance) : 0);
}

/**
 * Times are always in seconds, because a change of the interval or the protocol changes the length of a round.
 * @param {number} value
 * @param {Asked['unit']} unit
 */
export function amountText(value, unit) {
  if (unit === 'share') return shareText(value);
  if (unit === 'bytes-per-second') return bytes(value);
  if (unit !== 'seconds') return figure(value);
  if (value > 0 && value < 0.1) return `${figure(1000 * value)}\u00a0ms`;
  return `${value >= 1 && value < 100 ? decimal(value, 1, Number(value < 10)) : figure(value)}\u00a0s`;
}

/** @param {number} us */
export function lengthText(us) {
  const seconds = us / 1e6;
  return seconds >= 60 && seconds % 60 === 0 ? `${count(seconds / 60)}\u00a0min` : amountText(seconds, 'seconds');
}

/**
 * Returns the sentence that states the window of a question's rates; '' if it has none.
 * @param {import('../../../engine/types.js').Question} question
 */
export function methodText({ measures, scope }) {
  const hasRates = measures.some(({ id, unit }) => RATE_UNITS.includes(unit) || id === 'believed-dead');
  return hasRates ? words.whatIf.window(lengthText(scope.window)) : '';
}

/**
 * @param {Measured} result
 * @param {Pick<Finding, 'asked' | 'horizon'>} finding
 */
export function resultText({ kind, value }, { asked, horizon }) {
  if (kind === 'never') return words.whatIf.never;
  if (kind === 'not-within') return words.whatIf.notWithin(lengthText(horizon));
  return value === null ? '–' : amountText(value, asked.unit);
}

/**
 * Whether the medians are far apart, but the runs vary too much to support that.
 * @param {Comparison} comparison
 */
function isUnclear({ verdict, before, after }) {
  const [a, b] = [before.value ?? Infinity, after.value ?? Infinity];
  return verdict === 'same' && Math.max(a, b) > MAX_SAME_RATIO * Math.min(a, b);
}

/**
 * “No false alarms” must be true of every run, and not only of the medians.
 * @param {Finding} finding
 */
const isAbsent = ({ before, after }) =>
  after.some(({ value }) => value === 0) &&
  [...before, ...after].every(({ kind, value }) => value === 0 || kind === 'none');

/**
 * Returns the size of a difference, as in “1 s sooner”; '' without a verdict.
 * @param {Finding} finding
 */
export function differenceText({ asked, comparison }) {
  const say = words.whatIf.difference;
  if (!comparison || comparison.verdict === 'unknown') return '';
  if (comparison.verdict === 'same') return isUnclear(comparison) ? say.unclear : say.same;
  const isMore = comparison.verdict === 'more';
  const [before, after] = [comparison.before.value ?? NaN, comparison.after.value ?? NaN];
  // The medians can be equal, or no numbers, although the runs differ.
  const hasSize = isMore ? after > before : after < before;
  if (asked.unit === 'seconds') {
    return (isMore ? say.later : say.sooner)(hasSize ? amountText(Math.abs(after - before), 'seconds') : '');
  }
  const hasRatio = hasSize && before > 0 && after > 0 && asked.unit !== 'share';
  if (hasRatio && after / before >= MIN_FACTOR) return say.times(figure(after / before));
  return (isMore ? say.higher : say.lower)(hasRatio ? percent(Math.abs(after - before), before) : '');
}

/**
 * Returns the sentence that says why a measure has no value, cannot appear or does not differ; '' if there is none.
 * @param {Finding} finding
 */
export function reasonText(finding) {
  const { asked, comparison, before } = finding;
  if (!comparison) return '';
  const { verdict, reason } = comparison;
  if (comparison.after.kind !== 'value') return sentenceOf(comparison.after.reason);
  if (comparison.before.kind === 'none' && before.length > 0) {
    const why = sentenceOf(comparison.before.reason);
    return skippedText(finding) || (why && words.whatIf.previously(why));
  }
  if (isAbsent(finding)) return sentenceOf(reason ?? comparison.after.reason ?? asked.reason);
  const isSame = verdict === 'same' && !isUnclear(comparison) && !comparison.needs_more;
  return isSame && !isAboutZero(asked.reason) ? sentenceOf(asked.reason) : '';
}

/** @param {Finding} finding */
function skippedText({ skipped = [] }) {
  return skipped.length > 0 ? words.whatIf.skippedBefore(readAct(skipped[0]).text, skipped.length - 1) : '';
}

/** @param {string | null} reason */
const isAboutZero = (reason) => Object.hasOwn(words.whatIf.whyZero, reason ?? '');

/** @param {string | null} reason */
function sentenceOf(reason) {
  /** @type {Record<string, string>} */
  const sentences = { ...words.whatIf.whyNone, ...words.whatIf.whyZero, ...words.whatIf.whySame };
  return sentences[reason ?? ''] ?? '';
}

/**
 * Returns what the median of the new runs hides: how many had no outcome, were not zero, or were left out.
 * @param {Finding} finding
 */
export function exceptionsText(finding) {
  const { before, after, comparison } = finding;
  if (!comparison) return '';
  const { inRuns, aboveZero, basedOn } = words.whatIf;
  const endless = ['never', 'not-within'].map((kind) => after.filter((result) => result.kind === kind));
  const some = endless.filter(({ length }) => length > 0 && length < after.length);
  const positive = comparison.after.value === 0 ? after.filter(({ value }) => value).length : 0;
  const sentences = some.map((runs) => inRuns(resultText(runs[0], finding), runs.length, after.length));
  if (positive > 0) sentences.push(inRuns(aboveZero, positive, after.length));
  const gaps = after.flatMap((result, i) => [result, before[i]].find((one) => one?.kind === 'none') ?? []);
  const used = after.length - gaps.length;
  if (gaps.length > 0 && used > 0) sentences.push(basedOn(used, after.length, sentenceOf(gaps[0].reason)));
  return sentences.join(' ');
}

/**
 * Returns what the caption claims about one measure, and whether that is better (−1) or worse (1) than before.
 * @param {Compared} finding
 * @returns {{ text: string, direction: number, isNews: boolean } | []}
 */
function claimOf({ asked, comparison, after, horizon }) {
  const { kind } = comparison.after;
  const say = words.whatIf;
  const measure = say.measures[asked.id];
  const direction = { more: 1, less: -1, same: 0, unknown: 0 }[comparison.verdict];
  if ((kind === 'never' || kind === 'not-within') && 'never' in measure) {
    const text = kind === 'never' ? measure.never : measure.notWithin(lengthText(horizon));
    return { text: after.every((result) => result.kind === kind) ? text : say.mostly(text), direction, isNews: true };
  }
  if (comparison.verdict === 'unknown') return [];
  if (isUnclear(comparison)) return { text: say.unclear(measure.label), direction, isNews: false };
  const isRare = direction === 0 && comparison.after.value === 0 && 'rare' in measure;
  const text = isRare ? measure.rare : measure[comparison.verdict];
  return { text, direction, isNews: direction !== 0 };
}

/**
 * Whether a shorter time is only a symptom of failure, and so no gain: a spread ends sooner because it dies out, or a
 * bad network has had the node declared dead before its crash.
 * @param {Compared} finding
 * @param {Compared[]} findings
 */
function isSymptom({ asked, comparison }, findings) {
  const [missed, believedDead] = ['missed', 'believed-dead'].map((id) => findings.find((one) => one.asked.id === id));
  if (asked.id === 'detection-time' && asked.role === 'cost') {
    const verdicts = [comparison.verdict, believedDead?.comparison.verdict];
    return verdicts.includes('less') && verdicts.includes('more');
  }
  if (asked.id !== 'last-delivery' || comparison.verdict !== 'less' || !missed) return false;
  const total = (/** @type {Measured[]} */ results) => results.reduce((sum, { value }) => sum + (value ?? 0), 0);
  return total(missed.after) > total(missed.before);
}

/**
 * Returns the caption for a change: every difference, and at least two measures.
 * @param {string} setting
 * @param {Compared[]} findings
 */
export function captionOf(setting, findings) {
  const say = words.whatIf;
  const [first] = findings;
  if (first.after.length === 1 && first.comparison.after.kind !== 'none') {
    const figures = findings.map((finding) => {
      const [now, was] = [finding.after[0], finding.before[0]].map((result) => resultText(result, finding));
      return say.figure(say.measures[finding.asked.id].label, now, was);
    });
    return [say.singleRun(setting), ...figures].join(' ');
  }
  const isExplained = (/** @type {Finding} */ finding) => isAbsent(finding) && reasonText(finding) !== '';
  // Nodes missed are measured whenever a spread could die out. If it never does, the other two measures say more.
  const isAside = (/** @type {Finding} */ finding) => finding.asked.id === 'missed' && isAbsent(finding);
  const told = findings.filter((finding) => !isSymptom(finding, findings) && !(findings[2] && isAside(finding)));
  const reasons = told.slice(0, 2).filter((finding, index) => index === 0 || isExplained(finding));
  const all = told.filter((finding) => !isExplained(finding)).flatMap(claimOf);
  const news = all.filter(({ isNews }) => isNews);
  const wanted = told.slice(0, 2).some(isExplained) ? 1 : 2;
  const claims = [...news, ...all.filter(({ isNews }) => !isNews)].slice(0, Math.max(wanted, news.length));
  const lead = claims.find(({ direction }) => direction !== 0)?.direction ?? 0;
  const texts = (/** @type {boolean} */ isOpposed) =>
    claims.filter(({ direction }) => direction * lead < 0 === isOpposed).map(({ text }) => text);
  const empty = told.every(isExplained) ? say.replaying(setting) : say.noResult(setting);
  const sentence = claims.length > 0 ? say.result(setting, texts(false), texts(true)) : empty;
  const detection = findings.find(({ asked }) => asked.id === 'detection-time');
  const seemsFaster = detection?.comparison.verdict === 'less' && !told.includes(detection);
  const remarks = [skippedText(first), seemsFaster ? say.onlySeemsFaster : '', ...reasons.map(reasonText)];
  const why = [...new Set(remarks)].filter(Boolean);
  return [sentence, ...why.slice(0, claims.length > 0 ? 1 : 2)].join(' ');
}

/**
 * @param {import('./measurement.js').Measurement} measurement
 * @returns {Finding[]}
 */
export function findingsOf({ question, before, after, comparisons, skipped }) {
  if (!question) return [];
  return question.measures.map((asked, i) => ({
    asked,
    horizon: question.scope.horizon,
    before: before.map(({ results }) => results[i]),
    after: after.map(({ results }) => results[i]),
    comparison: comparisons?.[i],
    skipped,
  }));
}
