/** How a φ accrual detector gets its timeout: the gaps between heartbeats, their mean, and φ against silence. */
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../words/words.js';
import { describePlot, drawPlot, plotView } from './plot/index.js';
import { COLOR, heading, label, legend, NARROW, path, rectangle, translate } from './shapes.js';
import { textWidth } from './text.js';

/** @import { Gauge } from './reports.js' */
/** @import { Box } from './shapes.js' */
/** @import { Canvas, ChartSpec, Plot, PlotSpec } from './types.js' */

const SECOND_US = 1_000_000;
/** The detector counts whole milliseconds, so a shorter silence gives an inexact slope. */
const MIN_SILENCE_US = 100_000;
const MIN_GAP_AXIS = 3;
const MIN_SILENCE_AXIS = 45;
const MIN_BAR_SLOTS = 20;
/** The values of φ below the threshold whose odds are written out. */
const ODDS_LEVELS = [1, 2, 3];
const MIN_BAR_HEIGHT = 5;
const BARS_SHARE = 0.48;
const COUNTED = { fill: COLOR.edge, stroke: COLOR.edge, width: 0, radius: 0 };
const IGNORED = { fill: COLOR.paper, stroke: COLOR.edge, width: 1.5, radius: 0 };

/** @param {number} us */
const wholeMs = (us) => Math.floor(us / 1000) * 1000;

/** @param {Gauge} gauge */
const gapsOf = ({ ticks }) => ticks.slice(1).map((at, i) => (at - ticks[i]) / SECOND_US);

/**
 * Returns the detector's own mean gap in seconds, from its latest reading of φ = silence / (mean × ln 10).
 * @param {Gauge} gauge
 */
function meanOf({ at, values, ticks, threshold }) {
  for (let i = at.length - 1; i >= 0; i -= 1) {
    const silence = wholeMs(at[i]) - wholeMs(ticks.findLast((tick) => tick < at[i]) ?? Infinity);
    const phi = values[i];
    // Readings far above the threshold are clipped.
    if (phi && phi <= Number(threshold?.value) && silence >= MIN_SILENCE_US) {
      return silence / SECOND_US / (phi * Math.LN10);
    }
  }
  return undefined;
}

/**
 * @param {number[]} gaps
 * @param {{ longest: number, mean?: number, peers: number[][] }} options Times are in seconds.
 * @param {Box} box
 */
function drawBars(gaps, { longest, mean, peers }, box) {
  const say = words.views.gaps;
  const { title } = say;
  const ignored = { text: say.ignored(decimal(longest, 1, 0)), swatch: IGNORED };
  const key = legend(gaps.some((gap) => gap > longest) ? [ignored] : [], box.width);
  const fitsBeside = textWidth(title) + textWidth(ignored.text) + 60 < box.width;
  const keyHeight = fitsBeside ? 0 : key.height;
  const max = Math.ceil(Math.max(MIN_GAP_AXIS, ...gaps, ...peers.flat()));
  const plot = {
    title,
    x: { label: '', max: Math.max(MIN_BAR_SLOTS, gaps.length), ticks: [] },
    y: { label: title, suffix: ' s', max, ticks: [0, max] },
    lines: [],
  };
  const room = textWidth(say.mean, 22) + 20;
  const { body, scales, bottom } = drawPlot(plot, { ...box, width: box.width - room, height: box.height - keyHeight });
  const { x, y, area } = scales;
  const bars = gaps.map((gap, i) => {
    const height = Math.max(MIN_BAR_HEIGHT, y(0) - y(gap));
    const bar = { x: x(i) + 1, y: y(0) - height, width: Math.max(1, x(1) - x(0) - 2), height };
    const isCounted = gap <= longest;
    return svg`<g data-gap=${isCounted ? 'counted' : 'ignored'}>${rectangle(bar, isCounted ? COUNTED : IGNORED)}</g>`;
  });
  const right = area.x + area.width;
  const style = { size: 22, weight: 700, color: COLOR.current };
  const meanLine = mean && [
    path(`M${area.x} ${y(mean)}H${right + 4}`, { color: COLOR.current, width: 4 }),
    label(right + 12, y(mean) - 13, say.mean, style),
    label(right + 12, y(mean) + 13, `${decimal(mean, 2)}\u00a0s`, style),
  ];
  const order = label(area.x + area.width / 2, y(0) + 18, say.order, { color: COLOR.soft, anchor: 'middle' });
  const keyAt = fitsBeside ? [box.width - textWidth(ignored.text) - 40, box.y - 2] : [0, bottom];
  return {
    bottom: bottom + keyHeight,
    body: [bars, body, order, meanLine || nothing, translate(keyAt[0], keyAt[1], key.body)],
  };
}

/**
 * Returns φ against the seconds since the last heartbeat, up to the threshold.
 * @param {Gauge} gauge
 * @param {number} mean
 */
function climbOf({ at, values, ticks, marks, threshold }, mean) {
  const last = ticks[ticks.length - 1];
  const limit = Number(threshold?.value);
  const gapCount = limit * Math.LN10;
  const isDead = marks.some((mark) => mark.kind === 'dead' && mark.at > last);
  const shown = [...at.keys()].filter((i) => at[i] > last && at[i] < last + gapCount * mean * SECOND_US);
  const x = [0, ...shown.map((i) => (at[i] - last) / SECOND_US), ...(isDead ? [gapCount * mean] : [])];
  const y = [0, ...shown.map((i) => values[i]), ...(isDead ? [limit] : [])];
  return { line: { label: '', x, y, area: true }, limit, gapCount, isDead };
}

/** @param {number} value */
const formatPhi = (value) => `φ = ${decimal(value, 1, 0)}`;

/**
 * φ against silence, with the timeout's formula.
 * @param {Gauge} gauge
 * @param {number} mean
 * @returns {Plot}
 */
function silencePlot(gauge, mean) {
  const say = words.views.gaps;
  const { line, limit, gapCount, isDead } = climbOf(gauge, mean);
  const timeout = gapCount * mean;
  const text = `${decimal(gapCount, 1)} × ${decimal(mean, 2)}\u00a0s ≈ ${decimal(timeout, 0)}\u00a0s`;
  return {
    title: say.silence,
    x: { label: say.silence, suffix: ' s', min: 0, max: Math.max(MIN_SILENCE_AXIS, 1.1 * timeout) },
    y: { label: '', max: 1.5 * limit, ticks: [0], format: formatPhi },
    lines: [line],
    threshold: { label: '', value: limit },
    marks: isDead ? [{ x: timeout, y: limit, shape: 'dead', label: say.deadAfter(text) }] : [],
  };
}

/**
 * φ against silence counted in mean gaps, with the odds that the detector gives a live node of such a silence.
 * @param {Gauge} gauge
 * @param {number} mean
 * @param {number[]} levels The values of φ to mark below the threshold.
 * @returns {Plot}
 */
function oddsPlot(gauge, mean, levels) {
  const say = words.views.gaps;
  const { line, limit, gapCount } = climbOf(gauge, mean);
  const marks = [...levels, limit].map((phi) => ({
    x: phi * Math.LN10,
    y: phi,
    shape: /** @type {'dead' | 'dot'} */ (phi === limit ? 'dead' : 'dot'),
    label: `${say.odds(decimal(10 ** phi, 0))} (${formatPhi(phi)})`,
  }));
  const product = `${limit} × ${decimal(Math.LN10, 1)} = `;
  const format = (/** @type {number} */ gaps) => (gaps === gapCount ? product : '') + decimal(gaps, 1, 0);
  const guides = { x: marks.flatMap(({ x }) => [x, x, x]), y: marks.flatMap(({ y }) => [0, y, null]) };
  return {
    title: say.inGaps,
    x: { label: say.inGaps, min: 0, max: 1.3 * gapCount, ticks: [0, ...marks.map(({ x }) => x)], format },
    y: { label: '', max: 1.2 * limit, ticks: [0], format: formatPhi },
    lines: [
      { ...line, x: line.x.map((silence) => silence / mean) },
      { ...guides, label: '', color: COLOR.edge, dashed: true },
    ],
    threshold: { label: '', value: limit },
    marks,
  };
}

/**
 * @param {Gauge} gauge
 * @param {ChartSpec} spec
 * @param {Canvas} canvas
 */
export function drawGaps(gauge, spec, canvas) {
  const { width, height, peers = [] } = canvas;
  const { title = '', gaps: part, longestGap = Infinity } = spec;
  const say = words.views.gaps;
  const gaps = gapsOf(gauge);
  const mean = meanOf(gauge);
  if (part === 'odds' && mean) {
    const odds = oddsPlot(gauge, mean, width < NARROW ? [1] : ODDS_LEVELS);
    return plotView.draw(odds, /** @type {PlotSpec} */ ({ title }), canvas);
  }
  const hasCurve = part === 'timeout';
  const plot = hasCurve && mean ? silencePlot(gauge, mean) : undefined;
  const head = heading(title, width);
  const bars = drawBars(
    gaps,
    { longest: longestGap / SECOND_US, mean, peers: /** @type {Gauge[]} */ (peers).map(gapsOf) },
    { x: 0, y: head.height, width, height: (height - head.height) * (hasCurve ? BARS_SHARE : 1) },
  );
  const top = bars.bottom - 8;
  const curve = plot && drawPlot(plot, { x: 0, y: top, width, height: height - top });
  const summary = `${say.title}: ${gaps.map((gap) => decimal(gap, 1)).join('; ')}.`;
  return {
    title: title || say.title,
    description: [summary, mean && `${say.mean}: ${decimal(mean, 2)} s.`, plot && describePlot(plot)].join(' ').trim(),
    height: curve?.bottom ?? bars.bottom,
    body: [head.body, bars.body, curve?.body ?? nothing],
  };
}
