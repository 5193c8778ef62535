/** Places a plot's marks and labels clear of one another and of its threshold. What finds no room is left out. */
import { BADGE } from '../../stage/visual-language.js';
import { nothing } from '../../vendor/lit-html-3.3.3.js';
import { boxAround, isClear, textBox } from '../boxes.js';
import { badge } from '../marks.js';
import { COLOR, circle, label, NARROW, path, toward } from '../shapes.js';
import { FONT, textWidth, truncate } from '../text.js';

/** @import { Box, Point } from '../shapes.js' */
/** @typedef {NonNullable<import('../types.js').Plot['marks']>[number]} Mark With canvas coordinates. */

const MIN_WIDTH_FOR_MARK_LABELS = 320;
const STEP = BADGE.size + 4;
/** Pixels between the samples of a curve. */
const CURVE_STEP = 10;
const MIN_LEADER = 6;

/**
 * Breaks text at the space that is nearest to its middle.
 * @param {string} text
 */
function inTwoLines(text) {
  const spaces = [...text.matchAll(/ /g)].map(({ index }) => index);
  const at = spaces.reduce((a, b) => (Math.abs(b - text.length / 2) < Math.abs(a - text.length / 2) ? b : a));
  return [text.slice(0, at), text.slice(at + 1)];
}

/**
 * Draws a line from the edge of a mark to the nearest point of its label.
 * @param {Point} mark
 * @param {Box} box
 */
function leader(mark, box) {
  const x = Math.max(box.x, Math.min(mark.x, box.x + box.width));
  const y = Math.max(box.y, Math.min(mark.y, box.y + box.height));
  if (Math.hypot(x - mark.x, y - mark.y) < STEP / 2 + MIN_LEADER) return nothing;
  const start = toward(mark, { x, y }, STEP / 2 - 2);
  return path(`M${start.x} ${start.y}L${x} ${y}`, { color: COLOR.soft, width: 1.5 });
}

export class PlotLabels {
  #area;
  /** @type {Box[]} */
  #taken = [];
  /**
   * Where the curves run. Text covers them only if it has no other place.
   * @type {Box[]}
   */
  #curves = [];

  /** @param {Box} area */
  constructor(area) {
    this.#area = area;
  }

  /**
   * Reserves and returns the first of `points` that is inside the area and has room.
   * @template {Point} Place
   * @param {Place[]} points
   * @param {(point: Place) => Box} boxAt
   */
  #take(points, boxAt) {
    const { y: top, height } = this.#area;
    const found = points.find(
      (one) => one.y >= top - 6 && one.y <= top + height - 12 && isClear(boxAt(one), this.#taken),
    );
    if (found) this.#taken.push(boxAt(found));
    return found;
  }

  /** @param {Point[]} points A line of horizontal and vertical segments. */
  avoidLine(points) {
    points.slice(1).forEach((to, i) => {
      const from = points[i];
      const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
      this.#taken.push(boxAround(middle, Math.abs(to.x - from.x) + 4, Math.abs(to.y - from.y) + 4));
    });
  }

  /** @param {Point[]} points */
  avoidCurve(points) {
    points.slice(1).forEach((to, i) => {
      const from = points[i];
      const samples = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / CURVE_STEP);
      for (let k = 0; k < samples; k += 1) {
        const share = k / samples;
        this.#curves.push(boxAround({ x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) }, 4));
      }
    });
  }

  /**
   * Draws a mark. A badge that would cover another moves up or down, on a stem.
   * @param {Mark} mark
   */
  sign(mark) {
    const { x, y, shape } = mark;
    if (shape === 'dot' || shape === 'ring') {
      this.#taken.push(boxAround(mark, 20));
      return circle(mark, 9, { fill: shape === 'dot' ? COLOR.ink : COLOR.paper });
    }
    if (shape === 'note' || shape === 'beyond') {
      this.#taken.push(boxAround(mark, 26));
      if (shape === 'note') return circle(mark, 13, { fill: 'none', width: 2 });
      return path(`M${x} ${y + 16}v-22m-8 8l8-8l8 8`, { color: COLOR.ink, width: 3 });
    }
    const level = Math.min(y, this.#area.y + this.#area.height - STEP / 2);
    const points = [0, 1, -1, -2].map((steps) => ({ x, y: level + steps * STEP }));
    const center = this.#take(points, (point) => boxAround(point, BADGE.size));
    if (!center) return circle(mark, 4, { fill: COLOR.ink, width: 0 });
    return [path(`M${x} ${y}V${center.y}`, { color: COLOR.ink }), badge(center, shape)];
  }

  /**
   * Draws text near a point, above it if possible. A narrow plot breaks it in two if that keeps it off the curves.
   * @param {Point} near
   * @param {string} text
   * @param {number} size
   * @param {boolean} [hasLeader] Whether a line ties the text to the point, if they are apart.
   */
  text(near, text, size, hasLeader = false) {
    if (!text) return nothing;
    const area = this.#area;
    const shown = truncate(text, area.width - 8, size);
    const layouts = area.width < NARROW && shown.includes(' ') ? [[shown], inTwoLines(shown)] : [[shown]];
    const places = layouts.flatMap((lines) => this.#placesFor(lines, near, size));
    const offCurves = places.filter(({ box }) => isClear(box, this.#curves));
    const place = this.#take([...offCurves, ...places], ({ box }) => box);
    if (!place) return nothing;
    const style = /** @type {const} */ ({ size, weight: 650, anchor: 'middle', halo: true });
    const lines = place.lines.map((line, i) => label(place.x, place.y + i * size, line, style));
    return [hasLeader ? leader(near, place.box) : nothing, lines];
  }

  /**
   * Labels a horizontal line at a spot that is clear of the curves. The label leaves the line only if there is none.
   * @param {Point} near
   * @param {string} text
   * @param {number} size
   */
  alongLine(near, text, size) {
    const { x: left, width } = this.#area;
    const xs = Array.from({ length: Math.ceil(width / STEP) + 1 }, (_, i) => left + width - i * STEP);
    const x = [near.x, ...xs].find((one) => {
      const [{ box }] = this.#placesFor([text], { x: one, y: near.y }, size);
      return isClear(box, this.#curves) && isClear(box, this.#taken);
    });
    return this.text({ x: x ?? near.x, y: near.y }, text, size);
  }

  /**
   * Lists where a label could go, the best place first. Each point is the center of its first line.
   * @param {string[]} lines
   * @param {Point} near
   * @param {number} size
   */
  #placesFor(lines, near, size) {
    const area = this.#area;
    const widest = lines.reduce((a, b) => (textWidth(b) > textWidth(a) ? b : a));
    const half = textWidth(widest, size) / 2;
    const extra = (lines.length - 1) * size;
    const inside = (/** @type {number} */ x) => Math.max(area.x + 10 + half, Math.min(x, area.x + area.width - half));
    const rises = [size + 3, size + 10, -size - 10, 0, size + 36, -size - 36, size + 62];
    return rises.flatMap((rise) =>
      [0, -half - 20, half + 20, half + 60, -half - 60].map((shift) => {
        const point = { x: inside(near.x + shift), y: near.y - rise - (rise < 0 ? 0 : extra) };
        const box = textBox(point, widest, size);
        return { ...point, lines, box: { ...box, height: box.height + extra } };
      }),
    );
  }

  /**
   * A repeated label appears once, on the earliest mark, so that it stays there as time passes. A small plot has only
   * short ones.
   * @param {Mark[]} marks The latest first.
   */
  names(marks) {
    const { width } = this.#area;
    const repeats = (/** @type {Mark} */ { shape }) => shape === 'note' || shape === 'beyond';
    const firsts = marks.filter((mark) => repeats(mark) || marks.findLast((one) => one.label === mark.label) === mark);
    const fitting = firsts.filter((mark) => width >= MIN_WIDTH_FOR_MARK_LABELS || textWidth(mark.label) < width / 4);
    return fitting.map(({ x, y, shape, label: name }) => {
      const lift = shape === 'dead' ? 5 : 0;
      return this.text({ x, y: y - lift }, name, width < NARROW ? FONT : 24, true);
    });
  }
}
