/** How a φ accrual detector gets its timeout: the gaps between heartbeats, their mean, and φ against silence. */
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../words/words.js';
import { describePlot, drawPlot } from './plot.js';
import { COLOR, heading, label, legend, path, rectangle, translate } from './shapes.js';
import { textWidth } from './text.js';

/** @import { Gauge } from './reports.js' */
/** @import { Box } from './shapes.js' */
/** @import { Canvas, ChartSpec, Plot } from './types.js' */

const SECOND_US = 1_000_000;
/** The detector counts whole milliseconds, so a shorter silence gives an inexact slope. */
const MIN_SILENCE_US = 100_000;
const MIN_GAP_AXIS = 3;
const MIN_SILENCE_AXIS = 45;
const MIN_TIME_AXIS = 20;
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
 * @param {{ start: number, longest: number, mean?: number, peers: number[][] }} options Times are in seconds.
 * @param {Box} box
 */
function drawBars(gaps, { start, longest, mean, peers }, box) {
  const say = words.views.gaps;
  const title = say.title(gaps.length);
  const ignored = { text: say.ignored(decimal(longest, 1, 0)), swatch: IGNORED };
  const key = legend(gaps.some((gap) => gap > longest) ? [ignored] : [], box.width);
  const fitsBeside = textWidth(title) + textWidth(ignored.text) + 60 < box.width;
  const keyHeight = fitsBeside ? 0 : key.height;
  const max = Math.ceil(Math.max(MIN_GAP_AXIS, ...gaps, ...peers.flat()));
  const ends = gaps.map((_, i) => gaps.slice(0, i + 1).reduce((sum, gap) => sum + gap, start));
  const plot = {
    title,
    x: { label: '', suffix: ' s', min: 0, max: 10 * Math.ceil(Math.max(MIN_TIME_AXIS, ...ends) / 10) },
    y: { label: title, suffix: ' s', max, ticks: [0, max / 2, max] },
    lines: [],
  };
  const room = textWidth(say.mean, 22) + 20;
  const { body, scales, bottom } = drawPlot(plot, { ...box, width: box.width - room, height: box.height - keyHeight });
  const { x, y, area } = scales;
  const bars = gaps.map((gap, i) => {
    const height = Math.max(MIN_BAR_HEIGHT, y(0) - y(gap));
    const bar = { x: x(ends[i] - gap) + 1, y: y(0) - height, width: Math.max(1, x(gap) - x(0) - 2), height };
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
  const keyAt = fitsBeside ? [box.width - textWidth(ignored.text) - 40, box.y - 2] : [0, bottom];
  return {
    bottom: bottom + keyHeight,
    body: [bars, body, meanLine || nothing, translate(keyAt[0], keyAt[1], key.body)],
  };
}

/**
 * φ since the last heartbeat, up to the verdict.
 * @param {Gauge} gauge
 * @param {number} mean
 * @returns {Plot}
 */
function silencePlot({ at, values, ticks, marks, threshold, unit }, mean) {
  const say = words.views.gaps;
  const last = ticks[ticks.length - 1];
  const limit = Number(threshold?.value);
  const verdict = marks.find((mark) => mark.kind === 'dead' && mark.at > last);
  const shown = [...at.keys()].filter((i) => at[i] > last && at[i] <= (verdict?.at ?? Infinity));
  const gapCount = limit * Math.LN10;
  const timeout = gapCount * mean;
  const text = `${decimal(gapCount, 1)} × ${decimal(mean, 2)}\u00a0s ≈ ${decimal(timeout, 0)}\u00a0s`;
  return {
    title: say.silence,
    x: { label: say.silence, suffix: ' s', min: 0, max: Math.max(MIN_SILENCE_AXIS, 1.1 * timeout) },
    y: { label: '', max: 1.5 * limit, ticks: [0], format: (value) => `${unit} = ${decimal(value, 1, 0)}` },
    lines: [
      {
        label: '',
        x: [0, ...shown.map((i) => (at[i] - last) / SECOND_US)],
        y: [0, ...shown.map((i) => values[i])],
        area: true,
      },
    ],
    threshold: { label: '', value: limit },
    marks: verdict ? [{ x: timeout, y: limit, shape: 'dead', label: say.deadAfter(text) }] : [],
  };
}

/**
 * @param {Gauge} gauge
 * @param {ChartSpec} spec
 * @param {Canvas} canvas
 */
export function drawGaps(gauge, spec, { width, height, peers = [] }) {
  const { title = '', gaps: part, longestGap = Infinity } = spec;
  const say = words.views.gaps;
  const gaps = gapsOf(gauge);
  const mean = meanOf(gauge);
  const hasCurve = part === 'timeout';
  const plot = hasCurve && mean ? silencePlot(gauge, mean) : undefined;
  const head = heading(title, width);
  const start = gauge.ticks[0] / SECOND_US;
  const bars = drawBars(
    gaps,
    { start, longest: longestGap / SECOND_US, mean, peers: /** @type {Gauge[]} */ (peers).map(gapsOf) },
    { x: 0, y: head.height, width, height: (height - head.height) * (hasCurve ? BARS_SHARE : 1) },
  );
  const top = bars.bottom - 8;
  const curve = plot && drawPlot(plot, { x: 0, y: top, width, height: height - top });
  const summary = `${say.title(gaps.length)}: ${gaps.map((gap) => decimal(gap, 1)).join('; ')}.`;
  return {
    title: title || say.title(gaps.length),
    description: [summary, mean && `${say.mean}: ${decimal(mean, 2)} s.`, plot && describePlot(plot)].join(' ').trim(),
    height: curve?.bottom ?? bars.bottom,
    body: [head.body, bars.body, curve?.body ?? nothing],
  };
}
