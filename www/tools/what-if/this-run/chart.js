/** Draws This run's column: the harms that differ, both sides' counts on one time axis, and the costs. */
import { roundOf } from '../../../engine/rounds.js';
import { durationText } from '../../../stage/question.js';
import { html, nothing, svg } from '../../../vendor/lit-html-3.3.3.js';
import { percent, words } from '../../../words/words.js';
import { chartOf, labelsOf, shareOf } from './curves.js';
import { marksOf, originText, placeTexts } from './marks.js';
import { headingsOf } from './names.js';
import { ABSENT, costsOf, harmsOf } from './totals.js';

/** @import { Run } from '../../../session/run.js' */
/** @import { Period, Row } from './curves.js' */
/** @import { Mark } from './marks.js' */
/** @import { Sample, Trace } from './trace.js' */
/** @typedef {Period & { left: number, width: number }} Panel A period with its place, in percent of the axis. */
/**
 * What all rows share.
 * @typedef {object} Axis
 * @property {Panel[]} panels
 * @property {(Mark & { x: number })[]} marks
 * @property {Mark[]} allMarks Including those before the first panel.
 * @property {number} now How far the curves are drawn.
 * @property {(us: number) => string} timeText
 * @property {string[]} headings
 */

const SIDE_CLASSES = ['old', 'new'];
const NO_LABEL = '…';
/** Widths, relative to a period in which a row changes. */
const QUIET_WIDTH = 0.08;
const GAP_WIDTH = 0.03;
/** The share of a period's width that follows its last change. */
const TAIL = 0.1;
/** The size of the marks' texts, and the room for the vertical scale, in ems, as in chart.css. */
const SMALL_TEXT = 0.8;
const SCALE_WIDTH = 2.5;
/** The marks' texts get one more line below a single row, and one more unless the column is low. */
const MARK_LINES = 2;
const LOW_COLUMN_EMS = 20;

/** @type {(row: Row, side: number) => boolean} */
const hasSide = (row, side) => (row.side ?? side) === side;

/**
 * @param {Period[]} periods
 * @returns {Panel[]}
 */
function panelsOf(periods) {
  const widths = periods.map(({ hasChanges }) => (hasChanges ? 1 : QUIET_WIDTH));
  const whole = widths.reduce((sum, width) => sum + width + GAP_WIDTH, -GAP_WIDTH);
  let left = 0;
  return periods.map((period, i) => {
    const panel = { ...period, left: (100 * left) / whole, width: (100 * widths[i]) / whole };
    left += widths[i] + GAP_WIDTH;
    return panel;
  });
}

/**
 * Returns the position of a time, which stops at the panel's right edge.
 * @param {Panel} panel
 * @param {number} at
 */
function xOf({ left, width, start, last }, at) {
  const share = ((1 - TAIL) * Math.max(0, at - start)) / Math.max(1, last - start);
  return left + width * Math.min(1, share);
}

/**
 * Returns a side's curve in a panel, as an SVG path.
 * @param {Sample[]} samples
 * @param {number} side
 * @param {Panel} panel
 * @param {number} now
 */
function pathOf(samples, side, panel, now) {
  const end = Math.min(now, panel.next - 1);
  const past = samples.filter(({ at }, i) => at <= end && (samples[i + 1]?.at ?? Infinity) > panel.start);
  const segments = past.map((sample, i) => {
    const share = shareOf(sample, side);
    if (share === undefined) return '';
    const start = past[i - 1]?.counts ? 'V' : `M${xOf(panel, sample.at)} `;
    return `${start}${100 - 100 * share}H${xOf(panel, past[i + 1]?.at ?? end)}`;
  });
  return segments.join('');
}

/**
 * Returns a side's value. Screen readers also get the side's name.
 * @param {string} text
 * @param {number} side
 * @param {string[]} headings
 */
const sideValue = (text, side, headings) =>
  html`<span class="unseen">${headings[side]}: </span><b class=${SIDE_CLASSES[side]}>${text}</b>`;

/**
 * Returns both sides' values, as in “10 rounds → 6 rounds”.
 * @param {string[]} values Left and right.
 * @param {string[]} headings
 */
const pairOf = ([left, right], headings) =>
  html`${sideValue(left, 0, headings)} <span aria-hidden="true">→</span> ${sideValue(right, 1, headings)}`;

/**
 * Returns what a row's curves come to in one panel, as text and as SVG, or null if they do not change there.
 * @param {Row} row
 * @param {Panel} panel
 * @param {Axis} axis
 */
function resultOf(row, panel, { allMarks, now, timeText, headings }) {
  const result = labelsOf(row.samples, panel, now);
  if (!result) return null;
  const { origin, until, cause, labels } = result;
  const since = originText(allMarks, origin, cause);
  const dots = [];
  const values = [];
  for (const [side, label] of labels.entries()) {
    if (!hasSide(row, side)) values.push(ABSENT);
    // A time is shown only with what it counts from.
    else if (label && label.duration !== null && since) {
      dots.push(svg`<path class="dot ${SIDE_CLASSES[side]}" d="M${xOf(panel, label.at)} 0h0"></path>`);
      values.push(timeText(label.duration));
    } else if (label?.isUnaffected) values.push(words.compare.unaffected);
    else values.push(label ? words.number.of(label.count.yes, label.count.total) : NO_LABEL);
  }
  const isTimed = dots.length > 0;
  const text = html`<p class="result" style="--left: ${panel.left}%; --width: ${panel.width}%" data-origin=${origin}
    data-until=${until}><span>${pairOf(values, headings)}</span>
    <small>${isTimed ? since : nothing}</small></p>`;
  const originLine = isTimed ? svg`<path class="origin" d="M${xOf(panel, origin)} 0V100"></path>` : nothing;
  return { text, originLine, dots };
}

/**
 * @param {Row} row
 * @param {Axis} axis
 */
function rowOf(row, axis) {
  const { kind, samples } = row;
  const { panels, marks, now } = axis;
  const results = panels.flatMap((panel) => resultOf(row, panel, axis) ?? []);
  const curves = panels.map((panel) =>
    SIDE_CLASSES.map((name, side) => {
      const path = hasSide(row, side) ? pathOf(samples, side, panel, now) : '';
      return svg`<path class=${name} d=${path}></path>`;
    }),
  );
  // A single result stands beside the heading, and several stand above their panels.
  return html`<div class="row" ?data-summary=${row.isInSummary} data-kind=${kind}>
    <header class=${results.length > 1 ? 'several' : ''}><h2>${words.compare.counts[kind]}</h2>
      ${results.map(({ text }) => text)}</header>
    <div class="curves" data-top=${percent(1)} data-bottom=${percent(0)}>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        ${panels.map(({ left, width }) => svg`<rect x=${left} width=${width} height="100"></rect>`)}
        ${marks.map(({ x }) => svg`<path class="action" d="M${x} 0V100"></path>`)}
        ${results.map(({ originLine }) => originLine)}${curves}${results.map(({ dots }) => dots)}</svg></div></div>`;
}

/**
 * @param {Row[]} rows
 * @param {Axis} axis
 * @param {{ width: number, height: number }} ems
 */
function actionsOf(rows, { panels, marks, now, headings }, ems) {
  const origins = rows.flatMap(({ samples }) => panels.map((panel) => labelsOf(samples, panel, now)?.origin));
  const maxLines = MARK_LINES + (ems.height < LOW_COLUMN_EMS ? 0 : 1) + (rows.length > 1 ? 0 : 1);
  const texts = placeTexts(marks, origins, (ems.width - SCALE_WIDTH) / SMALL_TEXT, maxLines);
  const lines = 1 + Math.max(0, ...texts.map(({ line }) => line));
  const ticks = texts.map(({ x, line }) => html`<i style="left: ${x}%; --line: ${line}"></i>`);
  const labels = texts.map(({ x, left, width, line, text, side }) => {
    const place = left === x || left === 0 ? `left: ${left}%` : `right: ${100 - left - width}%`;
    return html`<span style="${place}; --line: ${line}">${side === null ? text : sideValue(text, side, headings)}</span>`;
  });
  return html`<p class="actions" style="--lines: ${lines}">${ticks}${labels}</p>`;
}

/**
 * @param {Run[]} runs
 * @param {Trace} trace
 * @param {{ inRounds: boolean, ems: { width: number, height: number }, headings: string[] }} options
 */
function curvesOf(runs, trace, { inRounds, ems, headings }) {
  const now = Math.min(trace.until, ...runs.map(({ shown }) => shown.now));
  const { rows, periods } = chartOf(trace, now);
  if (rows.length === 0) return html`<p class="empty">${words.compare.nothingCounted}</p>`;
  const panels = panelsOf(periods);
  const allMarks = marksOf(runs);
  const marks = allMarks.flatMap((mark) => {
    const panel = panels.findLast(({ start }) => start <= mark.at);
    return panel && mark.at <= now ? { ...mark, x: xOf(panel, mark.at) } : [];
  });
  const { interval } = runs[0].shown;
  const timeText = (/** @type {number} */ us) => (inRounds ? words.rounds(roundOf(us, interval)) : durationText(us));
  const axis = { panels, marks, allMarks, now, timeText, headings };
  return html`${rows.map((row) => rowOf(row, axis))}${actionsOf(rows, axis, ems)}`;
}

/**
 * @param {import('./totals.js').Total[]} totals
 * @param {string[]} headings
 */
const totalsOf = (totals, headings) =>
  totals.map(
    ({ id, values }) =>
      html`<div data-total=${id}><dt>${words.compare.totals[id]}</dt><dd>${pairOf(values, headings)}</dd></div>`,
  );

/**
 * @param {Run[]} runs Left and right.
 * @param {Pick<import('./tracer.js').Tracer, 'latest' | 'problem'> | null} tracer
 * @param {{ inRounds: boolean, ems: { width: number, height: number } }} options `ems` is the column's size.
 */
export function chart(runs, tracer, options) {
  const trace = tracer?.problem ? null : tracer?.latest;
  const frames = runs.map(({ shown }) => shown);
  const headings = headingsOf(runs);
  const waiting = html`<p class="empty">${tracer?.problem || words.compare.tracing}</p>`;
  return html`<dl class="harms">${totalsOf(harmsOf(frames), headings)}</dl>
    ${trace ? curvesOf(runs, trace, { ...options, headings }) : waiting}
    <dl>${totalsOf(costsOf(frames), headings)}</dl>
    <small>${words.compare.singleRun}</small>`;
}
