/** A sweep as a plot: medians with their 90% bands, theory dashed, and the leading terms of its formula dotted. */
import { el } from '../../ui/dom.js';
import { nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { drawingAsSvg } from '../../views/export.js';
import { figure } from '../../views/figure.js';
import { drawPlot } from '../../views/plot/index.js';
import { COLOR, heading, paragraph } from '../../views/shapes.js';
import { svgImage } from '../../views/slides/element-image.js';
import { FONT } from '../../views/text.js';
import { decimal, percent, words } from '../../words/words.js';

/** @import { Line, Picture } from './types.js' */
/** @typedef {{ title: string, above: string, below: string }} Captions */

/** The last of the page's seven ordered colors is too pale for a line. */
const COLORS = 6;
/** Up to this many values of the swept setting each get a tick. */
const MAX_OWN_TICKS = 8;
/** Beyond this ratio of the highest value to the lowest, a linear axis would flatten all lines but one. */
const LOG_RATIO = 20;
const EXPORT_SIZE = { width: 1216, height: 656 };
const CAPTION_GAP = 10;

export class Plot {
  element = el('div', { className: 'plot' });
  /** @type {{ plot: import('../../views/types.js').Plot, description: string } | null} */
  #shown = null;

  constructor() {
    new ResizeObserver(() => this.restyle()).observe(this.element);
  }

  /**
   * @param {Picture} picture
   * @param {string} description For screen readers.
   */
  show(picture, description) {
    this.#shown = { plot: plotOf(picture), description };
    this.restyle();
  }

  clear() {
    this.#shown = null;
    render(nothing, this.element);
  }

  restyle() {
    const { element } = this;
    if (!this.#shown || element.clientWidth === 0) return;
    const { plot, description } = this.#shown;
    const scale = Number.parseFloat(getComputedStyle(element).fontSize) / FONT;
    const size = { width: element.clientWidth / scale, height: element.clientHeight / scale };
    const { body, bottom } = drawPlot(plot, { x: 0, y: 0, ...size });
    render(figure({ title: description, description: '', body, height: bottom }, size), element);
  }

  /**
   * Returns the chart between its captions, so that it can stand alone on a slide; null before the first result.
   * @param {Captions} captions
   * @returns {Promise<Blob | null>}
   */
  async asPng(captions) {
    if (!this.#shown) return null;
    const drawing = drawSlide(this.#shown.plot, captions);
    const image = await svgImage(drawingAsSvg(drawing, EXPORT_SIZE, { margin: 32, colors: this.element }));
    const canvas = el('canvas', { width: image.width, height: image.height });
    canvas.getContext('2d')?.drawImage(image, 0, 0);
    return new Promise((resolve) => canvas.toBlob(resolve));
  }
}

/**
 * @param {import('../../views/types.js').Plot} plot
 * @param {Captions} captions
 * @returns {import('../../views/types.js').Drawing}
 */
function drawSlide(plot, { title, above, below }) {
  const { width, height } = EXPORT_SIZE;
  const note = (/** @type {string} */ text, top = 0) => paragraph(2, top, text, width - 8, { color: COLOR.soft });
  const head = heading(title, width);
  const subtitle = note(above, head.height);
  const top = head.height + subtitle.height + CAPTION_GAP;
  const footHeight = note(below).height + CAPTION_GAP;
  const { body, bottom } = drawPlot(plot, { x: 0, y: top, width, height: height - top - footHeight });
  const foot = note(below, bottom + CAPTION_GAP);
  return { title, description: '', body: [head.body, subtitle.body, body, foot.body], height: bottom + footHeight };
}

/**
 * @param {Picture} picture
 * @returns {import('../../views/types.js').Plot}
 */
function plotOf({ lines, x, y, isWide, isShare, theory = '' }) {
  const colorOf = (/** @type {number} */ index) =>
    lines.length === 1 ? COLOR.current : `var(--scale-${1 + Math.round((index * (COLORS - 1)) / (lines.length - 1))})`;
  const bands = lines.map((line, index) => {
    // Without a median, the few runs that finished would suggest a value.
    const edge = (/** @type {'p5' | 'p95'} */ name) =>
      seriesOf(line, (dot) => (dot.median === null ? null : dot.summary?.[name]));
    const [low, high] = [edge('p5'), edge('p95')];
    return { x: low.x, low: low.y, high: high.y, color: colorOf(index) };
  });
  const measured = lines.map((line, index) => {
    const series = { x: line.dots.map((dot) => dot.x), y: line.dots.map((dot) => dot.median) };
    return { ...series, color: colorOf(index), label: line.label, dots: true, symbol: index };
  });
  /** @type {(name: 'value' | 'leading', dash: string, label: string) => import('../../views/types.js').PlotLine[]} */
  const expected = (name, dash, label) => {
    const all = lines.map((line, index) => ({
      ...seriesOf(line, (dot) => dot.expected?.[name]),
      color: colorOf(index),
    }));
    const drawn = all.filter((line) => line.x.length > 0).map((line) => ({ ...line, dash, label: '' }));
    // A line without points gives the legend one entry for all colors.
    return drawn.length > 0 ? [...drawn, { x: [], y: [], color: COLOR.soft, dash, label }] : [];
  };
  const plotted = [...measured, ...expected('value', '10 9', theory), ...expected('leading', '1 8', words.lab.leading)];
  const positions = [...new Set(lines.flatMap(({ dots }) => dots.map((dot) => dot.x)))].sort((a, b) => a - b);
  const highs = bands.flatMap(({ high }) => high).filter(Number.isFinite);
  const highest = Math.max(0, ...highs, ...plotted.flatMap((line) => line.y.map(Number)));
  const lowest = Math.min(...bands.flatMap(({ low }) => low));
  // The labels of unfinished runs stand above their points.
  const headroom = lines.some(({ dots }) => dots.some(({ losses }) => losses)) ? 1.3 : 1.06;
  const isLog = isWide && lowest > 0 && highest > LOG_RATIO * lowest;
  const range = isLog
    ? { log: true, min: 10 ** Math.floor(Math.log10(lowest)), max: highest * 1.2 * headroom }
    : { max: highest * headroom || 1 };
  const marks = lines.flatMap(({ label, dots }) =>
    dots
      .filter(({ losses }) => losses)
      .map(({ x, median, losses }) => ({
        x,
        y: median ?? range.max,
        label: label ? `${label}: ${losses}` : losses,
        shape: /** @type {'beyond' | 'note'} */ (median === null ? 'beyond' : 'note'),
      })),
  );
  const format = (/** @type {number} */ value) =>
    isShare ? percent(value, 1, 3) : decimal(Number(value.toPrecision(6)), 6, 0);
  return {
    title: '',
    x: {
      label: x.log ? words.lab.logScale(x.title) : x.title,
      log: x.log,
      ...paddedRange(positions, x.log),
      ticks: x.words || positions.length <= MAX_OWN_TICKS ? positions : undefined,
      format: (value) => tickText(x, value),
    },
    y: { label: isLog ? words.lab.logScale(y) : y, ...range, format },
    lines: plotted,
    // A percentile among unfinished runs lies beyond the chart.
    bands: bands.map((band) => ({ ...band, high: band.high.map((value) => Math.min(value, range.max)) })),
    marks,
  };
}

/**
 * Leaves out the points that have no value.
 * @param {Line} line
 * @param {(dot: Line['dots'][number]) => number | null | undefined} read
 */
function seriesOf({ dots }, read) {
  const known = dots.filter((dot) => typeof read(dot) === 'number');
  return { x: known.map((dot) => dot.x), y: known.map((dot) => Number(read(dot))) };
}

/**
 * @param {number[]} positions In ascending order.
 * @param {boolean} log
 */
function paddedRange(positions, log) {
  const [first, last] = [positions[0] ?? 0, positions.at(-1) ?? 1];
  if (log) return { min: first / 1.2, max: last * 1.2 };
  const padding = (last - first) * 0.04 || 0.5;
  return { min: first - padding, max: last + padding };
}

/**
 * @param {Picture['x']} axis
 * @param {number} value
 */
function tickText({ words, kind, named }, value) {
  if (words) return words[value] ?? '';
  if (value === named?.at) return named.text;
  if (kind === 'share') return percent(value, 1, 3);
  if (kind !== 'duration' && kind !== 'latency') return decimal(value, 6, 0);
  return value < 1_000_000 ? `${decimal(value / 1000, 3, 0)} ms` : `${decimal(value / 1_000_000, 3, 0)} s`;
}
