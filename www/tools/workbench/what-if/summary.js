/** What if's first view: the main gain and the main cost as pairs of numbers that the back row can read. */
import { html, nothing } from '../../../vendor/lit-html-3.3.3.js';
import { words } from '../../../words/words.js';
import { differenceText, isAbsent, isSameTotal, isSymptom, measureWords, pairOf, restsOn } from './wording.js';

/** @import { Compared, Finding } from './wording.js' */

const MAIN_MEASURES = 2;

/**
 * @param {Finding} finding
 * @returns {finding is Compared}
 */
const isCompared = (finding) => finding.comparison !== undefined;

/**
 * Nodes missed are measured whenever a spread could die out, but say little unless they have changed.
 * @param {Finding[]} findings
 */
const byImportance = (findings) => [
  ...findings.filter(({ asked }) => asked.id !== 'missed'),
  ...findings.filter(({ asked }) => asked.id === 'missed'),
];

/**
 * Whether the findings show how the load scales. All of them are then shown, since what stays the same is the point.
 * @param {Finding[]} findings
 */
const isAboutScale = (findings) => findings.some(({ asked }) => asked.id === 'messages-per-node');

/**
 * A spread's total is always shown, because its rate alone would overstate the cost.
 * @param {Finding[]} shown
 * @param {Finding[]} findings
 */
const withTotal = (shown, findings) => [
  ...new Set([...shown, ...findings.filter(({ asked }) => asked.id === 'total-messages')]),
];

/**
 * Returns the measures to show without regard to their results.
 * @param {Finding[]} findings
 */
const usualFindings = (findings) =>
  isAboutScale(findings) ? findings : byImportance(findings).slice(0, MAIN_MEASURES);

/**
 * Returns the measures for the first view: the main gain, and everything that got worse. Others fill it up to two.
 * @param {Finding[]} findings
 */
export function mainFindings(findings) {
  if (isAboutScale(findings) || !findings.every(isCompared)) return usualFindings(findings);
  // Single runs have no verdicts, so any measure may be the one that got worse.
  if (findings[0]?.after.length === 1) return findings;
  const withVerdict = (/** @type {string} */ verdict) => findings.filter((one) => one.comparison.verdict === verdict);
  const isShown = (/** @type {Compared} */ one) => one.comparison.verdict === 'more' || !isSymptom(one, findings);
  const gains = withVerdict('less').filter(isShown);
  const needed = [...gains.slice(0, 1), ...withVerdict('more')];
  const all = new Set([...needed, ...gains, ...byImportance(findings.filter(isShown))]);
  return [...all].slice(0, Math.max(MAIN_MEASURES, needed.length));
}

/**
 * Returns the words that take the place of a pair of numbers, or ''.
 * @param {Finding} finding
 */
function verdictText(finding) {
  const { comparison } = finding;
  if (!comparison || finding.before.length === 0 || isAbsent(finding) || isSameTotal(finding)) return '';
  const hasValues = comparison.before.kind === 'value' && comparison.after.kind === 'value';
  // Medians can hide that more runs finish, and a pair of unequal medians would claim a difference.
  const isMisleading = comparison.verdict === 'same' || restsOn(comparison, 'finished');
  return hasValues && isMisleading ? differenceText(finding) : '';
}

/**
 * @param {Finding} finding
 * @param {{ hasChange: boolean, isRevealed: boolean }} state Until the new value is revealed, the class can predict it.
 */
function resultOf(finding, { hasChange, isRevealed }) {
  const verdict = isRevealed ? verdictText(finding) : '';
  const pair = pairOf(finding);
  // The earlier value stays in view, because “about the same” alone gives no amount.
  const earlier =
    pair && finding.comparison?.verdict === 'same' ? html`<b class="old">${pair.beforeAlone}</b> → ` : nothing;
  if (verdict) return html`${earlier}<b class="verdict">${verdict}</b>`;
  const after = html`<b class="new">${pair && isRevealed ? pair.after : '?'}</b>`;
  if (!pair || !hasChange) return after;
  return html`${pair.isMean && isRevealed ? html`<small>${words.whatIf.mean}</small> ` : nothing}
    <b class="old">${isRevealed ? pair.before : pair.beforeAlone}</b> → ${after}`;
}

/**
 * @param {Finding[]} findings
 * @param {{ hasChange: boolean, isRevealed: boolean }} state
 */
export function pairList(findings, state) {
  // Which measures have changed would give the result away.
  const shown = withTotal(state.isRevealed ? mainFindings(findings) : usualFindings(findings), findings);
  const rows = shown.map(
    (finding) => html`<div data-measure=${finding.asked.id}>
      <dt>${measureWords(finding.asked).label}</dt><dd>${resultOf(finding, state)}</dd></div>`,
  );
  return html`<dl class="pairs" tabindex="0">${rows}</dl>`;
}
