/** Lines over two labeled axes, with a threshold and marks. It knows nothing of the engine. */
import { scaleLinear, scaleLog } from '../../vendor/d3-scale-4.0.3.js';
import { nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../../words/words.js';
import { COLOR, heading, label, legend, NARROW, paragraph, path, translate } from '../shapes.js';
import { FONT, textWidth, truncate } from '../text.js';
import { PlotLabels } from './labels.js';
import { symbolAt } from './symbols.js';

/** @import { Box, Point } from '../shapes.js' */
/** @import { Axis, Plot, PlotLine, PlotSpec, ViewKind } from '../types.js' */
/** @typedef {{ x: ReturnType<typeof scaleOf>, y: ReturnType<typeof scaleOf>, area: Box }} Scales */

const LINE_COLORS = [COLOR.current, COLOR.second, COLOR.compare, COLOR.ink];
const DASHES = ['10 9', '1 8', '16 8 1 8', '5 14'];
const ROW = 30;
const TICK_LABEL_GAP = 8;
const MIN_HEIGHT = 170;
const MIN_WIDTH_FOR_LINE_LABELS = 740;

/** @param {number} value */
const formatValue = (value) => decimal(value, Math.abs(value) < 1 ? 3 : Math.abs(value) < 100 ? 1 : 0, 0);
/**
 * @param {number} value
 * @param {Axis} axis
 */
const tickText = (value, axis) => axis.format?.(value) ?? formatValue(value) + (axis.suffix ?? '');

/**
 * @param {Axis} axis
 * @param {(number | null)[]} values
 */
function scaleOf(axis, values) {
  const known = values.filter((value) => value !== null).filter((value) => !axis.log || value > 0);
  const min = axis.min ?? known.reduce((a, b) => Math.min(a, b), axis.log ? (known[0] ?? 1) : 0);
  const max = axis.max ?? known.reduce((a, b) => Math.max(a, b), min);
  return (axis.log ? scaleLog() : scaleLinear()).domain([min, max > min ? max : min + 1]).clamp(true);
}

/**
 * @param {Scales['x']} scale
 * @param {Axis} axis
 * @param {number} count
 */
function ticksOf(scale, axis, count) {
  if (axis.ticks) return axis.ticks.filter((_, i, all) => i % Math.ceil(all.length / Math.max(2, 1.5 * count)) === 0);
  if (axis.log) {
    const powers = scale.ticks().filter((value) => Number.isInteger(Math.log10(value)));
    return powers.length > 1 ? powers : scale.domain();
  }
  const ticks = scale.ticks(Math.max(2, Math.floor(count)));
  const whole = ticks.filter(Number.isInteger);
  return whole.length > 2 ? whole : ticks;
}

/**
 * Returns the ticks whose labels have room. The two ends come first.
 * @param {number[]} ticks In the order of the axis.
 * @param {Scales['x']} scale
 * @param {(value: number) => number} sizeOf The length of a label along the axis.
 */
function labeledTicks(ticks, scale, sizeOf) {
  /** @type {number[]} */
  const labeled = [];
  for (const tick of [...ticks.slice(0, 1), ...ticks.slice(-1), ...ticks]) {
    const isApart = (/** @type {number} */ other) =>
      Math.abs(scale(tick) - scale(other)) >= (sizeOf(tick) + sizeOf(other)) / 2;
    if (labeled.every(isApart)) labeled.push(tick);
  }
  return ticks.filter((tick) => labeled.includes(tick));
}

/**
 * Returns the unbroken stretches of a line, as points on the canvas.
 * @param {Pick<PlotLine, 'x' | 'y' | 'stepped'>} line
 * @param {Scales} scales
 */
function stretchesOf(line, { x, y }) {
  /** @type {Point[][]} */
  const stretches = [[]];
  const [first, last] = x.domain();
  line.y.forEach((value, i) => {
    if (line.x[i + 1] < first || line.x[i - 1] >= last) return;
    const points = stretches[stretches.length - 1];
    const previous = points.at(-1);
    if (line.stepped && previous) points.push({ x: x(line.x[i]), y: previous.y });
    if (value === null) stretches.push([]);
    else points.push({ x: x(line.x[i]), y: y(value) });
  });
  return stretches.filter((points) => points.length > 0);
}

/** @param {Point[]} points */
const polyline = (points) => points.map(({ x, y }, i) => `${i ? 'L' : 'M'}${x.toFixed(1)} ${y.toFixed(1)}`).join('');

/**
 * Fills what lies below the points and above `base`.
 * @param {Point[]} points
 * @param {number} base
 * @param {string} color
 */
function fillDownTo(points, base, color) {
  const above = points.map(({ x, y }) => ({ x, y: Math.min(y, base) }));
  return svg`<path d="${polyline(above)}V${base}H${points[0].x}z" fill=${color} />`;
}

/**
 * @param {PlotLine} line
 * @param {PlotLine[]} lines
 */
function lineStyle(line, lines) {
  const color = line.color ?? LINE_COLORS[lines.indexOf(line) % LINE_COLORS.length];
  const dash = line.dash ?? DASHES[lines.filter(({ dashed }) => dashed).indexOf(line) % DASHES.length];
  return { color, dash, width: line.dashed || line.dash ? 3.5 : 4.5 };
}

/**
 * @param {Plot} plot
 * @param {Scales} scales
 */
function drawLines({ lines, bands = [], threshold }, scales) {
  const { area, y } = scales;
  const stretches = lines.map((line) => stretchesOf(line, scales));
  const filled = stretches.filter((_, i) => lines[i].area).flat();
  const shaded = bands.map((band) => {
    const [high, low] = [band.high, band.low].map((edge) => stretchesOf({ x: band.x, y: edge }, scales).flat());
    return svg`<path d=${polyline([...high, ...low.reverse()])} fill=${band.color ?? COLOR.compare} opacity="0.16" />`;
  });
  const strokes = lines.map((line, i) => {
    const style = lineStyle(line, lines);
    const dots = line.dots ? stretches[i].flat() : [];
    return svg`<g data-line=${line.label}>${path(stretches[i].map(polyline).join(''), style)}
      ${dots.map((point) => symbolAt(point, line.symbol ?? 0, style.color))}</g>`;
  });
  return [
    filled.map((points) => fillDownTo(points, area.y + area.height, COLOR.area)),
    threshold?.excess ? filled.map((points) => fillDownTo(points, y(threshold.value), COLOR.ink)) : nothing,
    shaded,
    strokes.filter((_, i) => !lines[i].onTop).reverse(),
    strokes.filter((_, i) => lines[i].onTop),
  ];
}

/**
 * @param {Plot} plot
 * @param {Scales} scales
 */
function drawAxes(plot, { x, y, area }) {
  const bottom = area.y + area.height;
  const limit = plot.threshold?.value;
  const across = plot.x.ticks ?? ticksOf(x, plot.x, area.width / 130);
  const labeled = labeledTicks(across, x, (value) => textWidth(tickText(value, plot.x)) + TICK_LABEL_GAP);
  const xTicks = across.map((value) => [
    path(`M${x(value)} ${bottom}v6`),
    labeled.includes(value)
      ? label(x(value), bottom + 21, tickText(value, plot.x), { color: COLOR.soft, anchor: 'middle' })
      : nothing,
  ]);
  const yTicks = labeledTicks(ticksOf(y, plot.y, area.height / 80), y, () => FONT)
    .filter((value) => limit === undefined || Math.abs(y(value) - y(limit)) > 24)
    .map((value) => label(area.x - 10, y(value), tickText(value, plot.y), { color: COLOR.soft, anchor: 'end' }));
  return [path(`M${area.x} ${area.y}V${bottom}h${area.width}`), xTicks, yTicks];
}

/**
 * Names the area above the threshold, where it is large enough to hold the name.
 * @param {string} name
 * @param {Point[]} points
 * @param {number} level
 */
function drawExcessLabel(name, points, level) {
  let widest = { from: 0, to: 0 };
  let from = Infinity;
  for (const { x, y } of points) {
    from = y < level - 36 ? Math.min(from, x) : Infinity;
    if (x - from > widest.to - widest.from) widest = { from, to: x };
  }
  if (widest.to - widest.from < textWidth(name, 24) + 8) return nothing;
  const style = /** @type {const} */ ({ size: 24, weight: 700, color: COLOR.paper, anchor: 'middle' });
  return label((widest.from + widest.to) / 2, level - 20, name, style);
}

/**
 * @param {Plot} plot
 * @param {Scales} scales
 * @param {PlotLabels} labels
 */
function drawThreshold({ threshold, lines: [line], y: axis }, scales, labels) {
  if (!threshold || !line) return nothing;
  const { area } = scales;
  const level = scales.y(threshold.value);
  const moving = stretchesOf({ x: line.x, y: threshold.values ?? [], stepped: true }, scales);
  const d = moving.map(polyline).join('') || `M${area.x} ${level}h${area.width}`;
  const whole = [area.x, area.x + area.width].map((x) => ({ x, y: level }));
  for (const stretch of moving.length > 0 ? moving : [whole]) labels.avoidLine(stretch);
  const size = area.width < NARROW ? FONT : 22;
  const points = stretchesOf(line, scales).flat();
  const labelStart = area.x + area.width - textWidth(threshold.label, size);
  // On a narrow plot, a curve that crosses only at the left would push the label away from its line.
  const above = area.width < NARROW ? points.filter(({ y }) => y < level) : [];
  const goesRight = threshold.excess || (above.length > 0 && above.every(({ x }) => x < area.x + area.width / 2));
  const anchor = moving[0]?.[0] ?? { x: goesRight ? Infinity : 0, y: level };
  // The filled excess would hide a label above the line.
  const goesBelow = threshold.excess && points.some(({ x, y }) => x > labelStart + size / 2 && y < level);
  const y = anchor.y + (goesBelow ? 2 * size : 6);
  const near = { x: anchor.x, y };
  const name =
    moving.length > 0 ? labels.text(near, threshold.label, size) : labels.alongLine(near, threshold.label, size);
  return [
    path(d, { color: COLOR.ink, width: 3, dash: '9 9' }),
    label(area.x - 10, level, tickText(threshold.value, axis), { weight: 700, anchor: 'end' }),
    name === nothing ? labels.text({ x: Infinity, y: level + 6 }, threshold.label, size) : name,
    drawExcessLabel(threshold.excess ?? '', points, level),
  ];
}

/**
 * Returns the marks within the x axis, as points on the canvas, the latest first.
 * @param {Plot} plot
 * @param {Scales} scales
 */
function visibleMarks({ marks = [] }, { x, y }) {
  const [first, last] = x.domain();
  const visible = marks.filter((mark) => mark.x >= first && mark.x <= last);
  return visible.map((mark) => ({ ...mark, x: x(mark.x), y: y(mark.y) })).reverse();
}

/**
 * @param {Plot} plot
 * @param {Scales} scales
 */
function drawLineLabels({ lines }, { x, y, area }) {
  return lines.map((line) => {
    if (!line.labelAt) return nothing;
    const style = { size: 24, weight: 700, color: lineStyle(line, lines).color, halo: true };
    return paragraph(x(line.labelAt.x), y(line.labelAt.y), line.label, area.width * 0.31, style).body;
  });
}

/**
 * @param {PlotLine} line
 * @param {ReturnType<typeof lineStyle>} style
 */
function legendEntry({ label: text, symbol }, style) {
  if (symbol === undefined) return { text, line: style };
  return { text, sample: [path('M4 0h34', style), symbolAt({ x: 21, y: 0 }, symbol, style.color)] };
}

/**
 * Draws everything but the title into a box.
 * @param {Plot} plot
 * @param {Box} box
 */
export function drawPlot(plot, box) {
  const { lines, threshold } = plot;
  const isWide = box.width >= MIN_WIDTH_FOR_LINE_LABELS;
  const named = lines
    .filter((line) => line.label && !(isWide && line.labelAt))
    .map((line) => legendEntry(line, lineStyle(line, lines)));
  const key = legend(named, box.width);
  const limits = threshold ? [threshold.value * 1.2, ...(threshold.values ?? [])] : [];
  const x = scaleOf(
    plot.x,
    lines.flatMap((line) => line.x),
  );
  const y = scaleOf(plot.y, [...lines.flatMap((line) => line.y), ...limits]);
  const tickWidths = [...y.ticks(5), threshold?.value ?? 0].map((value) => textWidth(tickText(value, plot.y)));
  const left = Math.max(...tickWidths) + 14;
  const right = textWidth(tickText(Math.round(x.domain()[1]), plot.x)) / 2 + 4;
  const top = plot.y.label ? ROW + 10 : 12;
  const below = ROW + 6 + (plot.x.label ? ROW - 4 : 0);
  const height = Math.max(box.height, MIN_HEIGHT + key.height);
  const area = {
    x: box.x + left,
    y: box.y + top,
    width: box.width - left - right,
    height: height - top - below - key.height,
  };
  const bottom = area.y + area.height;
  x.range([area.x, area.x + area.width]);
  y.range([bottom, area.y]);
  const scales = { x, y, area };
  const labels = new PlotLabels(area);
  for (const stretch of lines.flatMap((line) => stretchesOf(line, scales))) labels.avoidCurve(stretch);
  const yLabel = textWidth(plot.y.label) > box.width ? (plot.y.shortLabel ?? plot.y.label) : plot.y.label;
  const marks = visibleMarks(plot, scales);
  const signs = marks.map((mark) => labels.sign(mark));
  const body = [
    label(box.x + 2, box.y + 13, truncate(yLabel, box.width), { color: COLOR.soft }),
    label(area.x + area.width / 2, bottom + ROW + 17, plot.x.label, { color: COLOR.soft, anchor: 'middle' }),
    drawLines(plot, scales),
    drawAxes(plot, scales),
    isWide ? drawLineLabels(plot, scales) : nothing,
    drawThreshold(plot, scales, labels),
    signs.reverse(),
    labels.names(marks),
    translate(box.x, bottom + below, key.body),
  ];
  return { body, scales, bottom: box.y + height };
}

/** @param {Plot} plot */
export function describePlot({ title, lines, threshold, marks = [], x, y }) {
  const summaries = lines.map((line) => {
    const values = line.y.filter((value) => value !== null);
    if (values.length === 0) return `${line.label || title}: ${words.views.noData}`;
    const [last, peak] = [values[values.length - 1], values.reduce((a, b) => Math.max(a, b))];
    return words.views.lineSummary(line.label || y.label || title, tickText(last, y), tickText(peak, y));
  });
  const limit = threshold ? [`${threshold.label}: ${tickText(threshold.value, y)}`] : [];
  const events = marks.slice(-8).map((mark) => `${tickText(mark.x, x)}: ${mark.label}`);
  return `${[...summaries, ...limit, ...events].join('. ')}.`;
}

/** @type {ViewKind<PlotSpec, Plot>} */
export const plotView = {
  load: async ({ run }, { plot }) => (typeof plot === 'function' ? plot(run.shown.now) : plot),
  draw(plot, spec, { width, height }) {
    const head = heading(spec.title ?? plot.title, width);
    const { body, bottom } = drawPlot(plot, { x: 0, y: head.height, width, height: height - head.height });
    return {
      title: spec.title || plot.title || plot.y.label,
      description: describePlot(plot),
      body: [head.body, body],
      height: bottom,
    };
  },
};
