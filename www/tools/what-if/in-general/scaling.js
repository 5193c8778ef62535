/** Tells a change of size as ratios, because growth with the size is neither a gain nor a cost. */
import { words } from '../../../words/words.js';
import { decisiveValues, figure, isUnclear, restsOn } from '../wording.js';
import { hasChanged } from './findings.js';

/** @import { Compared, Finding } from '../wording.js' */

const LOADS = ['busiest-node', 'messages-per-node'];

/**
 * Returns the measures that show how a system scales: its time, if it has one, its messages, and its bytes if they
 * grow differently. Empty for other settings.
 * @template {Finding} One
 * @param {string} name The setting.
 * @param {One[]} findings
 */
export function scalingMeasures(name, findings) {
  const time = findings.find(({ asked }) => !asked.is_harm && ['seconds', 'rounds'].includes(asked.unit));
  const load = findings.find(({ asked }) => LOADS.includes(asked.id));
  const bytes = findings.find(({ asked }) => asked.id === 'bytes-per-node');
  if (name !== 'nodes' || !load) return [];
  return [time, load, bytes].filter((one) => one !== undefined);
}

/**
 * Returns the new figure divided by the old one; NaN if the runs differ in whether they finish.
 * @param {Compared} finding
 */
function ratioOf({ comparison }) {
  if (restsOn(comparison, 'finished')) return NaN;
  const [before, after] = decisiveValues(comparison);
  return after / before;
}

/**
 * Returns the measures whose ratios answer a change. Empty if they would hide a harm, or a figure has no clear ratio.
 * @param {string} name The setting.
 * @param {Compared[]} findings
 */
export function scalingOf(name, findings) {
  const measures = scalingMeasures(name, findings);
  const isHarmed = findings.some((one) => (one.asked.is_harm || one.asked.id === 'missed') && hasChanged(one));
  const hasRatio = (/** @type {Compared} */ one) =>
    ratioOf(one) > 0 && ratioOf(one) < Infinity && !isUnclear(one.comparison);
  return !isHarmed && measures.every(hasRatio) ? measures : [];
}

/**
 * Returns a ratio to two digits; '' if the figures are the same.
 * @param {Compared} finding
 */
function factorText(finding) {
  const ratio = Number(ratioOf(finding).toPrecision(2));
  return finding.comparison.verdict === 'same' || ratio === 1 ? '' : figure(ratio);
}

/**
 * @param {import('../experiment.js').Choice} change
 * @param {Compared[]} measures As `scalingOf` returns them.
 */
export function scalingText({ value, initial }, measures) {
  const say = words.whatIf.scaling;
  // “Load” stands for both messages and bytes.
  const sayMessages = measures.some(({ asked }) => asked.id === 'bytes-per-node') ? say.messages : say.load;
  const clauses = measures.map((one) => {
    const { id } = one.asked;
    const factor = factorText(one);
    if (id === 'bytes-per-node') return say.bytes(factor);
    return LOADS.includes(id) ? sayMessages(factor, id === 'busiest-node') : say.time(factor);
  });
  return say.sentence(figure(Number(value) / Number(initial)), clauses);
}
