// Holds What if's answers against the protocols' declarations, and against runs with other seeds.
import { Measurement, SampleCache } from '../../../www/tools/what-if/in-general/measurement.js';
import { whatIfRequests } from '../../../www/tools/what-if/requests.js';
import { findingsOf, reasonText } from '../../../www/tools/what-if/wording.js';

/** @import { Asked, Comparison, Glue } from '../../../www/engine/types.js' */
/** @import { Step } from './steps.js' */
/**
 * One measure in one step.
 * @typedef {object} Answer
 * @property {string} control
 * @property {string} change
 * @property {Asked} asked
 * @property {Comparison} shown What the page shows.
 * @property {string} reason The page's explanation, or ''.
 * @property {Comparison} reference The same from other seeds.
 */

const FIRST_REFERENCE_SEED = 1_000_001;
const MAX_REVERSED = 0.05;
const MIN_NOTICED = 0.9;
/** Median times that differ by this share of the shorter one should be told apart. */
const LARGE_DIFFERENCE = 0.2;

/**
 * Answers each step as the page does, and again with `seeds` other seeds.
 * @param {Glue} glue
 * @param {Step[]} steps
 * @param {number} seeds
 * @returns {Promise<Answer[]>}
 */
export async function answersTo(glue, steps, seeds) {
  const requests = whatIfRequests(() => glue);
  const pool = { sizeBesideStage: 1, ask: async (_signal, name, ...args) => requests[name](...args) };
  const [cache, references] = [new SampleCache(), new SampleCache()];
  const answers = [];
  for (const { control, setting, from, to, before, after } of steps) {
    const measurement = new Measurement(after, before);
    await measurement.run(setting, { pool, cache, signal: new AbortController().signal });
    const { scope, offer } = measurement.question;
    if (offer) throw new Error(`${control}: the offered action left nothing to measure`);
    const sides = [before, after].map((setup) => {
      const samples = references.of(setup, scope);
      if (samples.length === 0) samples.push(...glue.measure(setup, scope, FIRST_REFERENCE_SEED, seeds));
      return samples;
    });
    const comparisons = requests.compare(measurement.question.measures, ...sides);
    for (const finding of findingsOf(measurement)) {
      const { asked, comparison: shown } = finding;
      const reference = comparisons[scope.measures.indexOf(asked.id)];
      answers.push({ control, change: `${from} → ${to}`, asked, shown, reason: reasonText(finding), reference });
    }
  }
  return answers;
}

/** @param {Comparison} comparison */
const isClaim = ({ verdict }) => verdict === 'more' || verdict === 'less';

/** @param {Comparison} comparison */
const medians = ({ before, after }) => [before.value ?? Infinity, after.value ?? Infinity];

/** @param {Answer} answer */
export function describe({ control, change, asked, shown, reason, reference }) {
  const figure = ({ kind, value }) => (value === null ? kind : Number(value.toPrecision(3)));
  const text = ({ before, after, verdict, pairs }) => `${figure(before)} → ${figure(after)} ${verdict} (${pairs})`;
  const declared = asked.expected ? `, declared ${asked.expected}` : '';
  return `${control} ${change}: ${asked.id} ${text(shown)}, reference ${text(reference)}${declared}. ${reason}`.trim();
}

/**
 * Returns the steps in which the other seeds move a measure against its declaration.
 * @param {Answer[]} answers
 */
export const contradictions = (answers) =>
  answers.filter(
    ({ asked, reference }) => asked.expected && isClaim(reference) && reference.verdict !== asked.expected,
  );

/**
 * Returns the measures that move at no step of their control, although the page gives no reason at some of them.
 * @param {Answer[]} answers Of whole controls.
 */
export function unexplained(answers) {
  // The load per node and the total are there to show that they can stay constant, and an extra harm is shown only
  // if it moves.
  const isConstant = ({ id }) => ['messages-per-node', 'bytes-per-node', 'total-messages'].includes(id);
  const declared = answers.filter(({ asked }) => !isConstant(asked) && !asked.is_extra);
  const groups = Map.groupBy(declared, ({ control, asked }) => `${control}: ${asked.id}`);
  const isInert = (/** @type {Answer[]} */ group) =>
    !group.some(({ shown }) => isClaim(shown)) && group.some(({ reason }) => !reason);
  return [...groups].flatMap(([name, group]) => (isInert(group) ? [name] : []));
}

/**
 * Counts the claims that the other seeds reverse, and the large differences in time that the page reports.
 * @param {Answer[]} answers
 */
export function accuracy(answers) {
  const claims = answers.filter(({ shown }) => isClaim(shown));
  const reversed = claims.filter(({ shown, reference }) => {
    const [before, after] = medians(reference);
    return shown.verdict === 'more' ? after < before : after > before;
  });
  const large = answers.filter(({ asked, reference }) => {
    const [short, long] = medians(reference).sort((a, b) => a - b);
    const isMeasured = reference.verdict !== 'unknown' && ['seconds', 'rounds'].includes(asked.unit);
    return isMeasured && short < long && long >= short * (1 + LARGE_DIFFERENCE);
  });
  const overlooked = large.filter(({ shown, reference }) => {
    const [before, after] = medians(reference);
    return shown.verdict !== (after > before ? 'more' : 'less');
  });
  return {
    claims,
    reversed,
    large,
    overlooked,
    isSound: reversed.length <= MAX_REVERSED * claims.length,
    isSensitive: large.length - overlooked.length >= MIN_NOTICED * large.length,
  };
}
