/** What the caption and the panel say about a change. They claim only what the engine's test supports. */
import { bytes, count, decimal, percent, words } from '../../words/words.js';
import { localized, readable } from '../workbench/values.js';
import { valueLabel } from './controls.js';
import { hasChanged, isAbsent, isEndless, isShared, relevantOf, repeatsMessages } from './in-general/findings.js';

/** @import { Field } from '../workbench/settings.js' */
/** @import { Asked, Comparison, Measured } from '../../engine/types.js' */
/** @typedef {Asked['unit'] | 'rounds'} Unit */
/**
 * One measure, with all of its runs.
 * @typedef {object} Finding
 * @property {Omit<Asked, 'unit'> & { unit: Unit }} asked
 * @property {number} horizon How long an outcome was waited for, in microseconds.
 * @property {number} [limit] The highest value that takes effect, if the setting's old or new value is above it.
 * @property {number} played The index of the run on stage.
 * @property {Measured[]} before
 * @property {Measured[]} after
 * @property {Comparison | undefined} comparison Undefined until all runs are done.
 */
/** @typedef {Finding & { comparison: Comparison }} Compared */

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
  return valueLabel(field, value) ?? custom ?? localized(readable(value, field.kind), field.kind);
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
 * Returns a setting with both of its values, as in “fanout 3 instead of 1”.
 * @param {Field} field
 * @param {string} value
 * @param {string} previous
 */
export function changeText(field, value, previous) {
  const say = words.whatIf;
  const text = field.name === 'nodes' ? count(Number(previous)) : valueText(field, previous);
  return say.change(settingText(field, value), field.name === 'protocol' ? text : say.value(text));
}

/**
 * Two significant digits, but never rounded above the point.
 * @param {number} value
 */
export const figure = (value) => (value >= 10 || value === 0 ? count(value) : decimal(value, digitsFor(value), 0));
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
 * @param {number} value
 * @param {Unit} unit
 */
export function amountText(value, unit) {
  if (unit === 'rounds') return words.rounds(value);
  if (unit === 'share') return shareText(value);
  if (unit === 'bytes-per-second') return bytes(value);
  if (unit !== 'seconds') return figure(value);
  if (value > 0 && value < 0.1) return `${figure(1000 * value)}\u00a0ms`;
  return `${value >= 1 && value < 100 ? decimal(value, 1, Number(value < 10)) : figure(value)}\u00a0s`;
}

/**
 * Returns the old and the new mean if the verdict rests on those, and otherwise the medians. A missing one is NaN.
 * @param {Compared['comparison']} comparison
 */
export const decisiveValues = (comparison) =>
  restsOn(comparison, 'mean') ? comparison.means : [comparison.before.value ?? NaN, comparison.after.value ?? NaN];

/**
 * Returns the two amounts that a claimed difference rests on, if it rests on any. Equal figures would contradict the
 * caption, so these may be the means, or have one more digit.
 * @param {Finding} finding
 */
export function decisiveFigures(finding) {
  const { comparison } = finding;
  const { unit } = finding.asked;
  if (!comparison || !hasChanged(finding)) return undefined;
  const isMean = restsOn(comparison, 'mean');
  const values = decisiveValues(comparison);
  if (restsOn(comparison, 'finished') || !values.every(Number.isFinite)) return undefined;
  const texts = values.map((value) => amountText(value, unit));
  return { isMean, texts: texts[0] === texts[1] ? values.map((value) => preciseText(value, unit)) : texts };
}

/**
 * Returns the two figures that sum up a measure; undefined until all runs are done. `before` may rely on the unit
 * that follows `after`, and `beforeAlone` does not.
 * @param {Finding} finding
 * @returns {{ before: string, beforeAlone: string, after: string, isMean: boolean } | undefined}
 */
export function pairOf(finding) {
  const { comparison } = finding;
  if (!comparison) return undefined;
  const rounds = [comparison.before.value, comparison.after.value];
  if (finding.asked.unit === 'rounds' && rounds[0] !== null && rounds[1] !== null && !restsOn(comparison, 'mean')) {
    const [beforeAlone, after] = [words.rounds(rounds[0]), words.rounds(rounds[1])];
    return { before: count(rounds[0]), beforeAlone, after, isMean: false };
  }
  const figures = decisiveFigures(finding);
  const [before, after] =
    figures?.texts ?? [comparison.before, comparison.after].map((one) => resultText(one, finding));
  return { before, beforeAlone: before, after, isMean: figures?.isMean ?? false };
}

/**
 * Three significant digits.
 * @param {number} value
 * @param {Unit} unit
 */
function preciseText(value, unit) {
  const digits = (/** @type {number} */ amount) => (amount >= 100 ? 0 : digitsFor(amount) + 1);
  if (unit === 'share') return percent(value, 1, digits(100 * value));
  if (unit === 'rounds') return words.rounds(value, 2);
  const suffix = unit === 'seconds' ? '\u00a0s' : unit === 'bytes-per-second' ? '\u00a0B' : '';
  return decimal(value, digits(value), 0) + suffix;
}

/** @param {number} us */
export function lengthText(us) {
  const seconds = us / 1e6;
  return seconds >= 60 && seconds % 60 === 0 ? `${count(seconds / 60)}\u00a0min` : amountText(seconds, 'seconds');
}

/**
 * Returns the sentences that state the windows of a question's rates; '' if it has none.
 * @param {import('../../engine/types.js').Question} question
 */
export function methodText({ measures, scope }) {
  const ownWindow = (/** @type {Asked} */ { id }) => scope.own_windows?.find(({ measure }) => measure === id)?.window;
  const rates = measures.filter(({ id, unit }) => RATE_UNITS.includes(unit) || id === 'believed-dead');
  const hasSpread = measures.some(({ id }) => ['spread-time', 'last-delivery', 'missed'].includes(id));
  const shared = words.whatIf[hasSpread ? 'spreadWindow' : 'window'](lengthText(scope.window));
  const own = rates.flatMap((asked) => {
    const length = ownWindow(asked);
    return length ? words.whatIf.ownWindow(measureWords(asked).label, lengthText(length)) : [];
  });
  return (own.length < rates.length ? [shared, ...own] : own).join(' ');
}

/**
 * Returns a measure's label and clauses.
 * @param {Finding['asked']} asked
 * @returns {(typeof words.whatIf.measures)[Finding['asked']['id']]}
 */
export function measureWords({ id, is_largest_group: isLargestGroup }) {
  const { measures, inLargestGroup } = words.whatIf;
  const isReplaced = isLargestGroup && (id === 'detection-time' || id === 'outage-time');
  return isReplaced ? { ...measures[id], ...inLargestGroup[id] } : measures[id];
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
 * Whether a difference is claimed, and rests on something other than the medians.
 * @param {Comparison} comparison
 * @param {'mean' | 'finished'} wanted
 */
export const restsOn = ({ verdict, basis }, wanted) => basis === wanted && (verdict === 'more' || verdict === 'less');

/**
 * Whether the two sides are far apart, and too few runs agree to claim a difference.
 * @param {Comparison} comparison
 */
export const isUnclear = (comparison) =>
  comparison.verdict === 'same' &&
  (comparison.is_unclear || isEndless(comparison.before) !== isEndless(comparison.after));

/**
 * Returns how long the runs without an outcome were waited for; '' if the protocol rules the outcome out in all of them.
 * @param {Finding} finding
 */
const waitText = ({ before, after, horizon }) =>
  [...before, ...after].some(({ kind }) => kind === 'not-within') ? lengthText(horizon) : '';

/**
 * Returns a clause such as “service returns in 7 of 20 runs (down from 20)”; '' for a measure that is not a time.
 * @param {Finding} finding
 */
function finishedText(finding) {
  const { before, after, asked } = finding;
  const measure = measureWords(asked);
  if (!('done' in measure)) return '';
  const [was, now] = [before, after].map((results) => results.filter(({ kind }) => kind === 'value').length);
  return words.whatIf.inSomeRuns(measure.done, waitText(finding), { now, was, all: after.length });
}

/**
 * Returns the size of a difference, as in “1 s sooner”; '' without a verdict.
 * @param {Finding} finding
 */
export function differenceText({ asked, comparison }) {
  const say = words.whatIf.difference;
  if (!comparison || comparison.verdict === 'unknown') return '';
  if (comparison.verdict === 'same') return isUnclear(comparison) ? say.unclear : say.same;
  const isMore = comparison.verdict === 'more';
  if (restsOn(comparison, 'finished')) return isMore ? say.fewerFinish : say.moreFinish;
  const [before, after] = decisiveValues(comparison);
  // The medians can be equal, or no numbers, although the runs differ.
  const hasSize = isMore ? after > before : after < before;
  if (asked.unit === 'seconds' || asked.unit === 'rounds') {
    return (isMore ? say.later : say.sooner)(hasSize ? amountText(Math.abs(after - before), asked.unit) : '');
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
  const { asked, comparison } = finding;
  if (!comparison) return '';
  const { verdict, reason } = comparison;
  if (comparison.after.kind !== 'value') return sentenceOf(comparison.after.reason);
  if (comparison.before.kind === 'none') {
    const why = sentenceOf(comparison.before.reason);
    return why && words.whatIf.previously(why);
  }
  if (isOmission(asked.reason)) return sentenceOf(asked.reason);
  if (isAbsent(finding) && asked.reason === 'already-overlap') return sentenceOf(asked.reason);
  if (isAbsent(finding)) return sentenceOf(reason ?? comparison.after.reason ?? asked.reason);
  const isSame = verdict === 'same' && !comparison.is_unclear && !comparison.needs_more;
  return isSame && !isAboutZero(asked.reason) ? sentenceOf(asked.reason) : '';
}

/** @param {string | null} reason */
const isAboutZero = (reason) => Object.hasOwn(words.whatIf.whyZero, reason ?? '');

/** @param {string | null} reason */
const isOmission = (reason) => Object.hasOwn(words.whatIf.notModeled, reason ?? '');

/**
 * Whether a change would look free unless the caption named the cost that the model leaves out.
 * @param {Compared} finding
 */
function hidesCost({ asked, comparison }) {
  // Faster links can even reduce the traffic, by preventing a storm.
  if (asked.reason === 'price-not-modeled') return comparison.verdict !== 'more';
  return isOmission(asked.reason) && comparison.verdict === 'same';
}

/** @param {string | null} reason */
function sentenceOf(reason) {
  const { whyNone, whyZero, whySame, notModeled } = words.whatIf;
  /** @type {Record<string, string>} */
  const sentences = { ...whyNone, ...whyZero, ...whySame, ...notModeled };
  return sentences[reason ?? ''] ?? '';
}

/**
 * Returns what the medians hide: how many had no outcome, were not zero, or were left out.
 * @param {Finding} finding
 */
export function exceptionsText(finding) {
  const { before, after, comparison } = finding;
  if (!comparison) return '';
  const { inRuns, aboveZero, basedOn, sentence } = words.whatIf;
  const isMixed = (/** @type {Measured[]} */ results) =>
    results.some(({ kind }) => kind === 'value') && results.some(isEndless);
  const positive = comparison.after.value === 0 ? after.filter(({ value }) => value).length : 0;
  const sentences = [];
  if (isMixed(before) || isMixed(after)) sentences.push(sentence(finishedText(finding)));
  if (positive > 0) sentences.push(inRuns(aboveZero, positive, after.length));
  const gaps = after.flatMap((result, i) => [result, before[i]].find((one) => one?.kind === 'none') ?? []);
  const used = after.length - gaps.length;
  if (gaps.length > 0 && used > 0) sentences.push(basedOn(used, after.length, sentenceOf(gaps[0].reason)));
  return sentences.join(' ');
}

/**
 * Returns the caption's clause about one measure; '' if there is nothing to say.
 * @param {Compared} finding
 */
function claimText(finding) {
  const { asked, comparison, before, after, horizon } = finding;
  const { verdict } = comparison;
  const say = words.whatIf;
  const measure = measureWords(asked);
  // The load per node has only figures, because “more” would sound the same for 10% as for 10×.
  if (!('more' in measure)) return '';
  // A total that stays is a remark, with its figure.
  if (!('same' in measure)) return hasChanged(finding) ? measure[verdict === 'more' ? 'more' : 'less'] : '';
  if ('never' in measure && verdict === 'same' && isShared(finding)) {
    const wait = waitText(finding);
    const outcome = wait ? measure.notWithin(wait) : measure.never;
    return [...before, ...after].every(isEndless) ? say.eitherWay(outcome) : say.mostlyEitherWay(outcome);
  }
  if ('never' in measure && verdict !== 'same' && after.every(isEndless))
    return after.every(({ kind }) => kind === 'never') ? measure.never : measure.notWithin(lengthText(horizon));
  if (verdict === 'unknown') return '';
  const hasEndlessMedian = isEndless(comparison.before) || isEndless(comparison.after);
  if (verdict !== 'same')
    return hasEndlessMedian || restsOn(comparison, 'finished') ? finishedText(finding) : measure[verdict];
  if (isUnclear(comparison)) return say.unclear(measure.label);
  return comparison.after.value === 0 && 'rare' in measure ? say.eitherWay(measure.rare) : measure.same;
}

/**
 * Whether a measure is the total of a spread's messages, and the change has left its median exactly as it was.
 * @param {Finding} finding
 */
const isSameTotal = ({ asked, comparison }) =>
  asked.id === 'total-messages' &&
  comparison?.verdict === 'same' &&
  !comparison.is_unclear &&
  comparison.after.value !== null &&
  comparison.before.value === comparison.after.value;

/**
 * Returns the caption for a change: every difference, and at most two remarks. The panel has the figures.
 * @param {string} setting
 * @param {Compared[]} findings
 * @param {string} [sideEffect] A sentence about what else the change has changed.
 */
export function captionOf(setting, findings, sideEffect) {
  const say = words.whatIf;
  const [first] = findings;
  const caveats = [...(first.limit ? [say.capped(first.limit)] : []), ...findings.filter(hidesCost).map(reasonText)];
  if (sideEffect) caveats.unshift(sideEffect);
  if (first.after.length === 1 && first.comparison.after.kind !== 'none')
    return [say.singleRun(setting), ...figureTexts(findings), ...caveats.slice(0, 1)].join(' ');

  // Nodes missed are measured whenever a spread could die out. If it never does, two other measures say more.
  const relevant = relevantOf(findings);
  const told = relevant.filter((one) => !(relevant.length > 2 && one.asked.id === 'missed' && isAbsent(one)));
  const explained = told.slice(0, 2).filter(isExplained);
  // A remark takes the room of a measure that has not changed.
  const claimed = claimedOf(told, caveats.length > 0 || explained.length > 0 ? 1 : 2);
  // A reason would dangle without the claim that it is about.
  const main = told.slice(0, 1).filter((one) => claimed.length === 0 || claimed.includes(one));
  const reasons = [...claimed.filter((one) => isEndless(one.comparison.after)), ...main, ...explained];
  // The class saw these times before the result, so the caption says why they are no gain.
  const symptoms = findings.filter(({ comparison }) => comparison.verdict === 'less' && comparison.follows_from);
  const remarks = new Set([
    ...caveats,
    ...symptoms.map(({ asked }) => say.onlySeems[asked.id]),
    ...findings.filter(isSameTotal).map(({ comparison }) => say.sameTotal(comparison.after.value ?? 0)),
    ...reasons.map(reasonText),
  ]);
  const [remark, another] = [...remarks].filter(Boolean);
  const empty = told.every(isExplained) ? say.replaying(setting) : say.noResult(setting);
  const sentences = claimed.length > 0 ? [resultSentence(setting, claimed), remark] : [empty, remark, another];
  return sentences.filter(Boolean).join(' ');
}

/**
 * Whether a measure is always zero, and a sentence says why.
 * @param {Finding} finding
 */
const isExplained = (finding) => isAbsent(finding) && reasonText(finding) !== '';

/**
 * Returns the findings that get a clause: all that have changed or lack their outcome, and others up to `wanted`.
 * @param {Compared[]} findings
 * @param {number} wanted
 */
function claimedOf(findings, wanted) {
  const claimable = findings.filter((one) => !isExplained(one) && claimText(one));
  const news = new Set([
    ...claimable.filter(hasChanged),
    ...claimable.filter((one) => isEndless(one.comparison.after)),
  ]);
  return [...new Set([...news, ...claimable])].slice(0, Math.max(wanted, news.size));
}

/**
 * Joins the clauses, with “but” before those that go against the first.
 * @param {string} setting
 * @param {Compared[]} claimed
 */
function resultSentence(setting, claimed) {
  const opposed = claimed.filter((one) => hasChanged(one) && one.comparison.verdict !== claimed[0].comparison.verdict);
  const others = claimed.filter((one) => !opposed.includes(one));
  return words.whatIf.result(setting, others.map(claimText), opposed.map(claimText));
}

/**
 * Returns a sentence with both figures for each measure, since single runs have no verdicts.
 * @param {Compared[]} findings
 */
const figureTexts = (findings) =>
  findings
    .filter((one) => one.asked.id !== 'total-messages' && !(one.asked.is_extra && isAbsent(one)))
    .map((finding) => {
      const { after = '', beforeAlone = '' } = pairOf(finding) ?? {};
      return words.whatIf.figure(measureWords(finding.asked).label, after, beforeAlone);
    });

/**
 * Returns the measures with their results so far, without those that would mislead or only repeat another.
 * @param {import('./in-general/measurement.js').Measurement} measurement
 * @returns {Finding[]}
 */
export function findingsOf({ question, before, after, comparisons, inRounds, played }) {
  if (!question) return [];
  const findings = question.measures.map((asked, i) => ({
    asked: i === inRounds?.index ? { ...asked, unit: /** @type {Unit} */ ('rounds') } : asked,
    horizon: question.scope.horizon,
    limit: question.cap?.limit,
    played,
    before: before.map(({ results }) => results[i]),
    after: after.map(({ results }) => results[i]),
    comparison: comparisons?.[i],
  }));
  return findings.filter((one) => !one.asked.is_hidden && !repeatsMessages(one, findings));
}
