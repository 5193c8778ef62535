/** A sweep as a plot: medians with their 90% bands, theory dashed, and the leading terms of its formula dotted. */
import { el } from '../../ui/dom.js';
import { render } from '../../vendor/lit-html-3.3.3.js';
import { drawingAsSvg } from '../../views/export.js';
import { figure } from '../../views/figure.js';
import { plotView } from '../../views/plot/index.js';
import { COLOR } from '../../views/shapes.js';
import { svgImage } from '../../views/slides/element-image.js';
import { FONT } from '../../views/text.js';
import { decimal, percent } from '../../words/words.js';

/** @import { Line, Picture } from './types.js' */

/** The last of the page's seven ordered colors is too pale for a line. */
const COLORS = 6;
/** Up to this many values of the swept setting each get a tick. */
const MAX_OWN_TICKS = 8;
/** Beyond this ratio of the highest value to the lowest, a linear axis would flatten all lines but one. */
const LOG_RATIO = 20;
const EXPORT_SIZE = { width: 1216, height: 656 };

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

  restyle() {
    const { element } = this;
    if (!this.#shown || element.clientWidth === 0) return;
    const { plot, description } = this.#shown;
    const scale = Number.parseFloat(getComputedStyle(element).fontSize) / FONT;
    const size = { width: element.clientWidth / scale, height: element.clientHeight / scale };
    render(figure({ ...draw(plot, '', size), title: description }, size), element);
  }

  /**
   * Returns null before the first result.
   * @param {string} title
   * @returns {Promise<Blob | null>}
   */
  async asPng(title) {
    if (!this.#shown) return null;
    const drawing = draw(this.#shown.plot, title, EXPORT_SIZE);
    const image = await svgImage(drawingAsSvg(drawing, EXPORT_SIZE, { margin: 32, colors: this.element }));
    const canvas = el('canvas', { width: image.width, height: image.height });
    canvas.getContext('2d')?.drawImage(image, 0, 0);
    return new Promise((resolve) => canvas.toBlob(resolve));
  }
}

/**
 * @param {import('../../views/types.js').Plot} plot
 * @param {string} title
 * @param {{ width: number, height: number }} size
 */
const draw = (plot, title, size) => plotView.draw(plot, { kind: 'plot', plot, title }, { ...size, clock: 0 });

/**
 * @param {Picture} picture
 * @returns {import('../../views/types.js').Plot}
 */
function plotOf({ lines, x, y, isWide }) {
  const colorOf = (/** @type {number} */ index) =>
    lines.length === 1 ? COLOR.current : `var(--scale-${1 + Math.round((index * (COLORS - 1)) / (lines.length - 1))})`;
  const bands = lines.map((line, index) => {
    const [low, high] = [seriesOf(line, (dot) => dot.summary?.p5), seriesOf(line, (dot) => dot.summary?.p95)];
    return { x: low.x, low: low.y, high: high.y, color: colorOf(index) };
  });
  const plotted = lines.flatMap((line, index) => {
    const color = colorOf(index);
    return [
      { ...seriesOf(line, (dot) => dot.summary?.p50), color, label: line.label, dots: true },
      { ...seriesOf(line, (dot) => dot.expected?.value), color, label: '', dash: '10 9' },
      { ...seriesOf(line, (dot) => dot.expected?.leading), color, label: '', dash: '1 8' },
    ];
  });
  const positions = [...new Set(lines.flatMap(({ dots }) => dots.map((dot) => dot.x)))].sort((a, b) => a - b);
  const highest = Math.max(0, ...bands.flatMap(({ high }) => high), ...plotted.flatMap((line) => line.y));
  const lowest = Math.min(...bands.flatMap(({ low }) => low));
  const isLog = isWide && lowest > 0 && highest > LOG_RATIO * lowest;
  const range = isLog
    ? { log: true, min: 10 ** Math.floor(Math.log10(lowest)), max: highest * 1.2 }
    : { max: highest * 1.06 || 1 };
  return {
    title: '',
    x: {
      label: x.title,
      log: x.log,
      ...paddedRange(positions, x.log),
      ticks: x.words || positions.length <= MAX_OWN_TICKS ? positions : undefined,
      format: (value) => tickText(x, value),
    },
    y: { label: y, ...range, format: (value) => decimal(Number(value.toPrecision(6)), 6, 0) },
    lines: plotted,
    bands,
  };
}

/**
 * Leaves out the points that have no value.
 * @param {Line} line
 * @param {(dot: Line['dots'][number]) => number | null | undefined} read
 */
function seriesOf({ dots }, read) {
  const known = dots.filter((dot) => typeof read(dot) === 'number').sort((a, b) => a.x - b.x);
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
function tickText({ words, kind }, value) {
  if (words) return words[value] ?? '';
  if (kind === 'share') return percent(value, 1, 3);
  if (kind !== 'duration' && kind !== 'latency') return decimal(value, 6, 0);
  return value < 1_000_000 ? `${decimal(value / 1000, 3, 0)} ms` : `${decimal(value / 1_000_000, 3, 0)} s`;
}
