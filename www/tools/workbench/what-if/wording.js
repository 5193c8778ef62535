/** What the caption and the panel say about a change. They claim only what the engine's test supports. */
import { bytes, count, decimal, percent, words } from '../../../words/words.js';
import { readable } from '../values.js';
import { valueLabel } from './controls.js';
import { contraryVerdict, restsOnDeadSpreads } from './exceptions.js';

/** @import { Field } from '../settings.js' */
/** @import { Asked, Comparison, Measured } from '../../../engine/types.js' */
/** @typedef {Asked['unit'] | 'rounds'} Unit */
/**
 * One measure, with all of its runs.
 * @typedef {object} Finding
 * @property {Omit<Asked, 'unit'> & { unit: Unit }} asked
 * @property {number} horizon How long an outcome was waited for, in microseconds.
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
 * Returns the two amounts that a claimed difference rests on, if it rests on any. Equal figures would contradict the
 * caption, so these may be the means, or have one more digit.
 * @param {Finding} finding
 */
export function decisiveFigures({ comparison, asked: { unit } }) {
  if (comparison?.verdict !== 'more' && comparison?.verdict !== 'less') return undefined;
  const isMean = restsOn(comparison, 'mean');
  const values = isMean ? comparison.means : [comparison.before.value ?? NaN, comparison.after.value ?? NaN];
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
 * Returns the sentence that states the window of a question's rates; '' if it has none.
 * @param {import('../../../engine/types.js').Question} question
 */
export function methodText({ measures, scope }) {
  const hasRates = measures.some(({ id, unit }) => RATE_UNITS.includes(unit) || id === 'believed-dead');
  const hasSpread = measures.some(({ id }) => ['spread-time', 'last-delivery', 'missed'].includes(id));
  return hasRates ? words.whatIf[hasSpread ? 'spreadWindow' : 'window'](lengthText(scope.window)) : '';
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
 * Returns a clause such as “42 of 100 runs never finish”.
 * @param {Finding} finding
 * @param {'before' | 'after'} side
 */
function unfinishedText(finding, side) {
  const { runs } = words.whatIf;
  const results = finding[side];
  const endless = results.filter(({ kind }) => kind === 'never' || kind === 'not-within');
  const say = finding.asked.id === 'outage-time' ? runs.recover : runs.finish;
  if (endless.length === 0) return say.all(results.length);
  // Only the protocol can say never, so one run that still might finish weakens the clause.
  return endless.every(({ kind }) => kind === 'never')
    ? say.never(endless.length, results.length)
    : say.notWithin(endless.length, results.length, lengthText(finding.horizon));
}

/**
 * “No false alarms” must be true of every run, and not only of the medians.
 * @param {Finding} finding
 */
export const isAbsent = ({ before, after }) =>
  after.some(({ value }) => value === 0) &&
  [...before, ...after].every(({ kind, value }) => value === 0 || kind === 'none');

/**
 * Returns the size of a difference, as in “1 s sooner”; '' without a verdict.
 * @param {Finding} finding
 */
export function differenceText({ asked, comparison }) {
  const say = words.whatIf.difference;
  if (!comparison || comparison.verdict === 'unknown') return '';
  if (comparison.verdict === 'same') return comparison.is_unclear ? say.unclear : say.same;
  const isMore = comparison.verdict === 'more';
  if (restsOn(comparison, 'finished')) return isMore ? say.fewerFinish : say.moreFinish;
  const medians = [comparison.before.value ?? NaN, comparison.after.value ?? NaN];
  const [before, after] = restsOn(comparison, 'mean') ? comparison.means : medians;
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
  const { inRuns, aboveZero, basedOn, unfinished } = words.whatIf;
  const isMixed = (/** @type {Measured[]} */ results) =>
    results.some(({ kind }) => kind === 'value') &&
    results.some(({ kind }) => kind === 'never' || kind === 'not-within');
  const positive = comparison.after.value === 0 ? after.filter(({ value }) => value).length : 0;
  const sentences = [];
  if (isMixed(before) || isMixed(after)) {
    sentences.push(unfinished(unfinishedText(finding, 'after'), unfinishedText(finding, 'before')));
  }
  if (positive > 0) sentences.push(inRuns(aboveZero, positive, after.length));
  const gaps = after.flatMap((result, i) => [result, before[i]].find((one) => one?.kind === 'none') ?? []);
  const used = after.length - gaps.length;
  if (gaps.length > 0 && used > 0) sentences.push(basedOn(used, after.length, sentenceOf(gaps[0].reason)));
  return sentences.join(' ');
}

/**
 * Returns what the caption claims about one measure, and whether that is better (−1) or worse (1) than before.
 * @param {Compared} finding
 * @returns {{ id: string, text: string, direction: number, isNews: boolean } | []}
 */
function claimOf(finding) {
  const { asked, comparison, before, after, horizon } = finding;
  const { kind } = comparison.after;
  const say = words.whatIf;
  const measure = measureWords(asked);
  // The load per node and the total have only figures, because “more” would sound the same for 10% as for 10×.
  if (!('more' in measure)) return [];
  const direction = { more: 1, less: -1, same: 0, unknown: 0 }[comparison.verdict];
  const isEndless = kind === 'never' || kind === 'not-within';
  if (isEndless && 'never' in measure && after.every((result) => result.kind === kind)) {
    const text = kind === 'never' ? measure.never : measure.notWithin(lengthText(horizon));
    return { id: asked.id, text, direction, isNews: true };
  }
  if (isEndless || restsOn(comparison, 'finished')) {
    const [was, now] = [before, after].map((results) => results.filter((result) => result.kind === 'value').length);
    // “All 20 runs finish” counts the runs that do; the other clauses count those that do not.
    const earlier = now === after.length ? was : comparison.unfinished[0];
    return { id: asked.id, text: say.insteadOf(unfinishedText(finding, 'after'), earlier), direction, isNews: true };
  }
  if (comparison.verdict === 'unknown') return [];
  if (comparison.is_unclear) return { id: asked.id, text: say.unclear(measure.label), direction, isNews: false };
  const isRare = direction === 0 && comparison.after.value === 0 && 'rare' in measure;
  const text = isRare ? measure.rare : measure[comparison.verdict];
  return { id: asked.id, text, direction, isNews: direction !== 0 };
}

/**
 * Whether a verdict is only a symptom of another, and so must not be claimed: spreads have died out, a bad network has
 * had the node declared dead before its crash, or nodes that are cut off count as alive only until they are noticed.
 * @param {Compared} finding
 * @param {Compared[]} findings
 */
export function isSymptom(finding, findings) {
  const { asked } = finding;
  const withId = (/** @type {string} */ id) => findings.find((one) => one.asked.id === id);
  const [missed, detection, believedDead] = ['missed', 'detection-time', 'believed-dead'].map(withId);
  if (detection?.asked.role === 'cost' && (finding === detection || finding === believedDead)) {
    const verdicts = [detection.comparison.verdict, believedDead?.comparison.verdict];
    const isNoticedLater = detection.asked.is_largest_group && verdicts[0] === 'more';
    const symptom = isNoticedLater ? believedDead : detection;
    return verdicts.includes('less') && verdicts.includes('more') && finding === symptom;
  }
  return asked.id === 'last-delivery' && missed !== undefined && restsOnDeadSpreads(finding, missed);
}

/**
 * Whether a measure is the total of a spread's messages, and the change has left its median exactly as it was.
 * @param {Finding} finding
 */
export const isSameTotal = ({ asked, comparison }) =>
  asked.id === 'total-messages' &&
  comparison?.verdict === 'same' &&
  !comparison.is_unclear &&
  comparison.after.value !== null &&
  comparison.before.value === comparison.after.value;

/**
 * Returns the sentence that says why one side of a change does not show, or ''.
 * @param {Compared[]} findings
 * @param {Parameters<typeof captionOf>[2]} missing
 * @param {string | undefined} sendLimit
 */
function caveatOf(findings, missing, sendLimit) {
  const say = words.whatIf;
  const verdictOn = (/** @type {string[]} */ ...ids) =>
    findings.find(({ asked }) => ids.includes(asked.id))?.comparison.verdict;
  const time = verdictOn('spread-time', 'last-delivery');
  if (sendLimit && verdictOn('messages') === 'same' && (time === 'less' || time === 'more'))
    return say.sameSends(sendLimit, time === 'less');
  const showsOtherCost = missing === 'cost' && findings.some(({ comparison }) => comparison.verdict === 'more');
  return missing ? say.cannotShow[showsOtherCost ? 'mainCost' : missing] : '';
}

/**
 * Returns the caption for a change: every difference, and at least two measures. The panel has the figures.
 * @param {string} setting
 * @param {Compared[]} findings
 * @param {'gain' | 'cost' | 'effect' | null} [missing] What only another experiment would show.
 * @param {string} [sendLimit] For a change of fanout, after how many sends a node stops, if it does.
 */
export function captionOf(setting, findings, missing = null, sendLimit = undefined) {
  const say = words.whatIf;
  const [first] = findings;
  const omitted = findings.filter(hidesCost);
  const caveats = [caveatOf(findings, missing, sendLimit), ...omitted.map(reasonText)];
  if (first.after.length === 1 && first.comparison.after.kind !== 'none') {
    const figures = findings
      .filter(({ asked }) => asked.id !== 'total-messages')
      .map((finding) => {
        const { after: now = '', beforeAlone: was = '' } = pairOf(finding) ?? {};
        return say.figure(measureWords(finding.asked).label, now, was);
      });
    return [say.singleRun(setting), ...figures, caveats.find(Boolean) ?? ''].join(' ').trim();
  }
  const isExplained = (/** @type {Finding} */ finding) => isAbsent(finding) && reasonText(finding) !== '';
  // Nodes missed are measured whenever a spread could die out. If it never does, the other two measures say more.
  const isAside = (/** @type {Finding} */ finding) => finding.asked.id === 'missed' && isAbsent(finding);
  const told = findings.filter((finding) => !isSymptom(finding, findings) && !(findings[2] && isAside(finding)));
  const all = told.filter((finding) => !isExplained(finding)).flatMap(claimOf);
  const news = all.filter(({ isNews }) => isNews);
  const exception = told.map((finding) => thisRunText(finding, findings)).find(Boolean);
  // A second sentence takes the room of a measure that has not changed.
  const wanted = exception || caveats.some(Boolean) || told.slice(0, 2).some(isExplained) ? 1 : 2;
  const claims = [...news, ...all.filter(({ isNews }) => !isNews)].slice(0, Math.max(wanted, news.length));
  // A reason would dangle if the caption left out the claim that it is about.
  const isMentioned = claims.length === 0 || claims.some(({ id }) => id === told[0].asked.id);
  const reasons = told.slice(0, 2).filter((finding, index) => (index === 0 && isMentioned) || isExplained(finding));
  const lead = claims.find(({ direction }) => direction !== 0)?.direction ?? 0;
  const texts = (/** @type {boolean} */ isOpposed) =>
    claims.filter(({ direction }) => direction * lead < 0 === isOpposed).map(({ text }) => text);
  const empty = told.every(isExplained) ? say.replaying(setting) : say.noResult(setting);
  const sentence = claims.length > 0 ? say.result(setting, texts(false), texts(true)) : empty;
  // The panel shows these shorter times, so the caption says why they are no gain.
  const symptoms = findings
    .filter((finding) => finding.comparison.verdict === 'less' && isSymptom(finding, findings))
    .map(
      ({ asked }) => ({ 'detection-time': say.onlySeemsFaster, 'last-delivery': say.onlyDiesOut })[String(asked.id)],
    );
  const totals = findings.filter(isSameTotal).map(({ comparison }) => say.sameTotal(comparison.after.value ?? 0));
  // The class has just watched the exception, so it takes the place of remarks that only add detail.
  const details = exception ? [] : [...totals, ...reasons.map(reasonText)];
  const why = [...new Set([...caveats, ...symptoms, ...details])].filter(Boolean);
  return [sentence, exception, ...why.slice(0, claims.length > 0 ? 1 : 2)].filter(Boolean).join(' ');
}

/**
 * Returns a sentence if the run on stage does not show the difference that the caption claims; otherwise ''.
 * @param {Compared} finding
 * @param {Compared[]} findings
 */
function thisRunText(finding, findings) {
  const verdict = contraryVerdict(finding, findings);
  const measure = measureWords(finding.asked);
  if (!verdict || !('more' in measure)) return '';
  const { kind, value } = finding.after[0];
  const say = words.whatIf.inThisRun;
  if (kind === 'never' && 'never' in measure) return say(measure.never);
  if (kind === 'not-within' && 'never' in measure) return say(measure.notWithin(lengthText(finding.horizon)));
  if (value !== 0 || !('zero' in measure)) return say(measure[verdict]);
  // Zero contradicts a claim of fewer only because the previous run had none either.
  return say(finding.comparison.verdict === 'less' ? words.whatIf.eitherWay(measure.zero) : measure.zero);
}

/**
 * @param {import('./measurement.js').Measurement} measurement
 * @returns {Finding[]}
 */
export function findingsOf({ question, before, after, comparisons, inRounds }) {
  if (!question) return [];
  return question.measures.map((asked, i) => ({
    asked: i === inRounds?.index ? { ...asked, unit: 'rounds' } : asked,
    horizon: question.scope.horizon,
    before: before.map(({ results }) => results[i]),
    after: after.map(({ results }) => results[i]),
    comparison: comparisons?.[i],
  }));
}
