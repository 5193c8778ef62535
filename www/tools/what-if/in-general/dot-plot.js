/** One measure on an axis: a dot for each seed, a bar for the median, and a ring for the run on stage. */
import { html, nothing } from '../../../vendor/lit-html-3.3.3.js';
import { words } from '../../../words/words.js';
import {
  amountText,
  decisiveFigures,
  differenceText,
  exceptionsText,
  measureWords,
  reasonText,
  resultText,
} from '../wording.js';
import { isEndless } from './findings.js';

/** @import { Measured } from '../../../engine/types.js' */
/** @import { Finding } from '../wording.js' */

/** Axes end at one of these times a power of ten, so that their middles are round, too. */
const AXIS_ENDS = [1, 1.2, 1.6, 2, 3, 4, 6, 8, 10];
/** Spreads the dots of a row evenly over its height, however many there are. */
const GOLDEN_RATIO = 0.618034;

/**
 * Returns the round number at which an axis from zero ends.
 * @param {Measured[]} results
 */
export function axisEnd(results) {
  const largest = results.reduce((most, { value }) => Math.max(most, value ?? 0), 0) || 1;
  const power = 10 ** Math.floor(Math.log10(largest));
  return power * (AXIS_ENDS.find((end) => power * end >= largest) ?? 10);
}

/**
 * @param {Finding} finding
 * @param {'before' | 'after'} side
 * @param {string} label
 * @param {number} end
 */
function rowOf(finding, side, label, end) {
  const results = finding[side];
  const median = results.length > 0 ? finding.comparison?.[side] : undefined;
  /** An outcome that did not come lies beyond the axis. */
  const mark = (/** @type {string} */ look, /** @type {Measured | undefined} */ result, height = 0.5) =>
    !result || result.kind === 'none'
      ? nothing
      : html`<i class="${look} ${result.value === null ? 'beyond' : ''}"
          style="--x: ${(result.value ?? end) / end}; --y: ${height}"></i>`;
  return html`<div class="runs ${side}">
    <span class="label" title=${label}>${label}</span>
    <span class="marks ${results.some(isEndless) ? 'endless' : ''}" aria-hidden="true">
      ${results.map((result, index) => mark('dot', result, (0.5 + index * GOLDEN_RATIO) % 1))}
      ${results.length > 1 && median?.kind === 'value' ? mark('median', median) : nothing}
      ${side === 'after' ? mark('ring', results[finding.played]) : nothing}
    </span>
    <b class="value ${median?.kind === 'not-within' ? 'long' : ''}">${median ? summaryOf(finding, side, median) : ''}</b>
    <span class="unseen">${median ? spreadText(finding, side) : ''}</span></div>`;
}

/**
 * @param {Finding} finding
 * @param {'before' | 'after'} side
 * @param {Measured} median
 */
function summaryOf(finding, side, median) {
  const figures = decisiveFigures(finding);
  const text = figures?.texts[side === 'before' ? 0 : 1] ?? resultText(median, finding);
  return figures?.isMean ? html`<small>${words.whatIf.mean}</small> ${text}` : text;
}

/**
 * Says what the dots show, for a screen reader.
 * @param {Finding} finding
 * @param {'before' | 'after'} side
 */
function spreadText(finding, side) {
  const results = finding[side].filter(({ kind }) => kind !== 'none');
  if (results.length < 2) return '';
  const sorted = results.sort((a, b) => (a.value ?? Number.MAX_VALUE) - (b.value ?? Number.MAX_VALUE));
  const [least, most] = [sorted[0], sorted[sorted.length - 1]].map((result) => resultText(result, finding));
  const own = side === 'after' ? resultText(finding.after[finding.played], finding) : '';
  const isMean = decisiveFigures(finding)?.isMean;
  return (isMean ? words.whatIf.range : words.whatIf.spread)(least, most, own);
}

/**
 * @param {Finding} finding
 * @param {{ before: string, after: string }} labels
 */
export function dotPlot(finding, labels) {
  const { asked, before, after } = finding;
  const all = [before, after].flat();
  const end = axisEnd(all);
  const hasValues = all.some(({ value }) => value !== null);
  const omitsMiddle = asked.unit === 'rounds' || (asked.unit === 'nodes' && end % 2 !== 0);
  const middle = omitsMiddle ? '' : amountText(end / 2, asked.unit);
  const ticks = hasValues ? ['0', middle, amountText(end, asked.unit)] : [];
  const isSame = finding.comparison?.verdict === 'same';
  return html`<div class="measure" data-measure=${asked.id}>
    <header><h2>${measureWords(asked).label}</h2>
      <p class="difference ${isSame ? 'same' : ''}">${differenceText(finding)}</p></header>
    ${rowOf(finding, 'before', labels.before, end)}
    ${rowOf(finding, 'after', labels.after, end)}
    <p class="axis" aria-hidden="true">${ticks.map((tick) => html`<span>${tick}</span>`)}</p>
    <p class="reason">${`${exceptionsText(finding)} ${reasonText(finding)}`.trim()}</p></div>`;
}
