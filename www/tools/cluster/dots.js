/** Twenty dots for as many crashes: how long it took until all knew. */
import { isUpright } from '../../ui/zoom.js';
import { html, nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../../words/words.js';

/** @typedef {{ label: string, times: number[], hollow: boolean }} Row */

const DOTS = 20;
/** In units of the design. On a phone the letters would be too small at full width. */
const [WIDE, NARROW] = [1130, 560];
/** Dots are as large as these heights leave room for. */
const RADII = Object.freeze([12, 9, 7, 5]);
const HIGHEST = 160;
/** Room above the highest pile for its name, and below the line for the seconds. */
const [ABOVE, BELOW] = [92, 56];
/** About how wide a letter of a name is, and how high its line. */
const [LETTER, LINE] = [14, 30];

/** @param {number[]} times  In order. @param {number} share */
const quantile = (times, share) => times[Math.min(times.length - 1, Math.floor(share * times.length))];

/**
 * Returns the time of each dot. Runs that never finished rank last, and get none.
 * @param {Row} row
 */
const dotTimes = ({ times }) =>
  Array.from({ length: DOTS }, (_, i) => quantile(times, (i + 0.5) / DOTS)).filter(Number.isFinite);

/** @param {Row} row */
export const hasDots = (row) => dotTimes(row).length > 0;

/** A round number of seconds, about so many of which make the longest. @param {number} longest @param {number} many */
function tick(longest, many) {
  const rough = longest / many;
  const power = 10 ** Math.floor(Math.log10(rough));
  return ([1, 2, 5].find((step) => step * power >= rough) ?? 10) * power;
}

/** Where each dot of a row lies, in piles; `y` is its height over the line. @param {Row} row @param {(seconds: number) => number} x @param {number} radius */
function pile(row, x, radius) {
  const step = 2 * radius + 4;
  /** @type {Map<number, number>} */
  const heights = new Map();
  return dotTimes(row).map((time) => {
    const column = Math.round(x(time) / step);
    const height = heights.get(column) ?? 0;
    heights.set(column, height + 1);
    return { x: column * step, y: radius + 6 + height * step };
  });
}

/** @param {Row} row @param {{ x: number, y: number }[]} piled @param {{ line: number, width: number, radius: number, names: { x: number, y: number, half: number }[] }} sizes */
function drawn({ label, hollow }, piled, { line, width, radius, names }) {
  const places = piled.map(({ x, y }) => ({ x, y: line - y }));
  const middle = places[Math.floor(places.length / 2)].x;
  const half = Math.min(width, LETTER * label.length) / 2;
  const name = { x: Math.min(width - half, Math.max(half, middle)), y: Math.min(...places.map(({ y }) => y)) - 26, half };
  // Two that take about as long have their names above each other.
  for (const other of names) if (Math.abs(other.x - name.x) < other.half + half && Math.abs(other.y - name.y) < LINE) name.y = other.y - LINE;
  names.push(name);
  return svg`${places.map(({ x: cx, y }) => svg`<circle class=${hollow ? 'hollow' : ''} cx=${cx} cy=${y} r=${hollow ? radius - 1.5 : radius}></circle>`)}
    <text class="row" x=${name.x} y=${name.y} textLength=${LETTER * label.length > width ? width : nothing} lengthAdjust="spacingAndGlyphs">${label}</text>`;
}

/** @param {Row[]} rows  Each with dots. */
export function dots(rows) {
  const longest = Math.max(...rows.map(({ times }) => quantile(times.filter(Number.isFinite), 0.99))) * 1.12;
  const width = isUpright() ? NARROW : WIDE;
  const step = tick(longest, width / 110);
  const x = (/** @type {number} */ seconds) => 20 + ((width - 80) * seconds) / longest;
  const ticks = Array.from({ length: Math.floor(longest / step) + 1 }, (_, i) => i * step);
  const piled = (/** @type {number} */ radius) => rows.map((row) => pile(row, x, radius));
  const height = (/** @type {number} */ radius) => Math.max(...piled(radius).flat().map(({ y }) => y));
  const radius = RADII.find((radius) => height(radius) <= HIGHEST) ?? RADII[RADII.length - 1];
  const piles = piled(radius);
  const line = ABOVE + height(radius);
  /** @type {{ x: number, y: number, half: number }[]} */
  const names = [];
  return html`<figure><svg viewBox="0 0 ${width} ${line + BELOW}" role="img" aria-label=${words.mine.dots}>
    <line x1="0" x2=${width} y1=${line} y2=${line}></line>
    ${ticks.map((at) => svg`<text x=${x(at)} y=${line + 36}>${decimal(at, at % 1 ? 1 : 0)}</text>`)}
    ${rows.map((row, place) => drawn(row, piles[place], { line, width, radius, names }))}</svg><figcaption>${words.mine.dots}</figcaption></figure>`;
}
