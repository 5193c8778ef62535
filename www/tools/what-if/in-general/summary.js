/** What if's answer: the main gain and the main cost as pairs of numbers that the back row can read. */
import { html, nothing } from '../../../vendor/lit-html-3.3.3.js';
import { words } from '../../../words/words.js';
import { differenceText, isUnclear, measureWords, pairOf, restsOn } from '../wording.js';
import { isAbsent, isShared, relevantOf } from './findings.js';
import { scalingMeasures, scalingOf } from './scaling.js';

/** @import { Compared, Finding } from '../wording.js' */

const MAIN_MEASURES = 2;
/** These always have a row with both figures, because what stays constant is their lesson. */
const CONSTANTS = ['messages-per-node', 'bytes-per-node', 'total-messages'];
/** The size of words among figures, as in summary.css. */
const SMALL = 0.65;
/** Widths in the page's bold font, in ems. The arrow's includes its spaces. */
const WIDTHS = { narrow: 0.3, usual: 0.66, wide: 1.05, arrow: 1.6 };

/**
 * Returns about how wide a text is, in ems, and rather too much.
 * @param {string} text
 */
function widthOf(text) {
  const widths = [...text].map((sign) => {
    if (/[%mwMW]/.test(sign)) return WIDTHS.wide;
    return /[\s.,il]/.test(sign) ? WIDTHS.narrow : WIDTHS.usual;
  });
  return widths.reduce((sum, width) => sum + width, 0);
}

/**
 * @param {Finding} finding
 * @returns {finding is Compared}
 */
const isCompared = (finding) => finding.comparison !== undefined;

/**
 * Puts the measures that only qualify others last. Nodes missed are measured whenever a spread could die out, but are
 * mostly zero.
 * @template {Finding} One
 * @param {One[]} findings
 */
function byImportance(findings) {
  const rank = (/** @type {Finding} */ { asked }) => [...CONSTANTS, 'missed'].indexOf(asked.id);
  return [...findings].sort((a, b) => rank(a) - rank(b));
}

/**
 * Whether a finding has a row whatever its verdict. A time alone would suggest that all nodes have heard.
 * @param {Finding} finding
 * @param {('before' | 'after')[]} sides The sides whose medians are in view.
 */
const isAlwaysShown = ({ asked, comparison }, sides) =>
  CONSTANTS.includes(asked.id) || (asked.id === 'missed' && sides.some((side) => comparison?.[side].value));

/**
 * Returns the measures to show before the result, which they must not give away.
 * @param {Finding[]} findings
 */
function usualFindings(findings) {
  const declared = byImportance(findings).filter(({ asked }) => !asked.is_extra && !CONSTANTS.includes(asked.id));
  return [...declared.slice(0, MAIN_MEASURES), ...findings.filter((one) => isAlwaysShown(one, ['before']))];
}

/**
 * Returns the measures for the first view: the main gain, and everything that got worse. Others fill it up to two.
 * @param {Compared[]} findings
 */
function mainFindings(findings) {
  // Single runs have no verdicts, so any measure may be the one that got worse.
  if (findings[0]?.after.length === 1) return findings.filter((one) => !(one.asked.is_extra && isAbsent(one)));
  const relevant = relevantOf(findings).filter(({ asked }) => !CONSTANTS.includes(asked.id));
  const withVerdict = (/** @type {string} */ verdict) => relevant.filter((one) => one.comparison.verdict === verdict);
  const gains = withVerdict('less');
  const needed = [...gains.slice(0, 1), ...withVerdict('more')];
  const ranked = new Set([...needed, ...gains, ...byImportance(relevant)]);
  return [
    ...[...ranked].slice(0, Math.max(MAIN_MEASURES, needed.length)),
    ...findings.filter((one) => isAlwaysShown(one, ['before', 'after'])),
  ];
}

/**
 * Returns a result as pieces of text. `isVerdict` says that `now` is a phrase, and not a figure.
 * @param {Compared} finding
 * @returns {{ note?: string, old?: string, now: string, isVerdict?: boolean }}
 */
function resultOf(finding) {
  const say = words.whatIf;
  const { asked, comparison } = finding;
  const { before = '', beforeAlone = '', after = '', isMean } = pairOf(finding) ?? {};
  const hasValues = comparison.before.kind === 'value' && comparison.after.kind === 'value';
  const isSame = comparison.verdict === 'same' && !CONSTANTS.includes(asked.id);
  // Medians can hide that more runs finish, and a pair of unequal medians would claim a difference.
  if ((hasValues && restsOn(comparison, 'finished')) || (isSame && !isShared(finding) && isUnclear(comparison)))
    return { now: differenceText(finding), isVerdict: true };
  if (isSame && (hasValues || isShared(finding)))
    return {
      now: say.eitherWay(beforeAlone === after || !hasValues ? after : say.about(beforeAlone)),
      isVerdict: true,
    };
  return { note: isMean ? say.mean : '', old: before, now: after };
}

/**
 * Returns the rows of the first view, in the same order before and after the result.
 * @param {Finding[]} findings
 * @param {boolean} isRevealed Until then, the class can predict the result.
 * @param {string} name The setting.
 * @returns {({ finding: Finding, side?: 'gain' | 'cost' } & ReturnType<typeof resultOf>)[]}
 */
export function rowsOf(findings, isRevealed, name) {
  if (isRevealed && findings.every(isCompared)) {
    const scaling = scalingOf(name, findings);
    if (scaling.length > 0) return scaling.map((finding) => ({ finding, ...resultOf(finding) }));
    const shown = mainFindings(findings);
    const ordered = byImportance(findings).filter((finding) => shown.includes(finding));
    return ordered.map((finding) => ({ finding, side: finding.comparison.effect ?? undefined, ...resultOf(finding) }));
  }
  // The bytes per node are there only if they differ from the messages, which is part of the result.
  const neutral = findings.filter(({ asked }) => asked.id !== 'bytes-per-node');
  const scaling = scalingMeasures(name, neutral);
  const shown = scaling.length > 0 ? scaling : usualFindings(neutral);
  const ordered = byImportance(findings).filter((finding) => shown.includes(finding));
  return ordered.map((finding) => ({ finding, old: pairOf(finding)?.beforeAlone, now: '?' }));
}

/**
 * @param {Finding[]} findings
 * @param {boolean} isRevealed
 * @param {string} name The setting.
 */
export function pairList(findings, isRevealed, name) {
  const rows = rowsOf(findings, isRevealed, name).map(({ finding, side, note = '', old = '', now, isVerdict }) => {
    const tag = side ? words.whatIf[side] : '';
    // By this, the style sheet chooses a size at which the line fits.
    const width =
      (old ? widthOf(old) + WIDTHS.arrow : 0) + (isVerdict ? SMALL : 1) * widthOf(now) + SMALL * widthOf(`${note} `);
    return html`<div data-measure=${finding.asked.id} class=${side ?? ''} style="--ems: ${width}; --tag: ${tag.length}">
      <dt>${measureWords(finding.asked).label}</dt>
      <dd><span>${note ? html`<small>${note}</small> ` : nothing}${old ? html`<b class="old">${old}</b> → ` : nothing}<b
        class=${isVerdict ? 'verdict' : 'new'}>${now}</b></span> ${tag ? html`<strong>${tag}</strong>` : nothing}</dd></div>`;
  });
  return html`<dl class="pairs">${rows}</dl>`;
}
