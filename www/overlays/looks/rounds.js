/** One band of columns per round, those who have not heard last: the bands' widths are the curve. */
import { receivedRounds } from '../../engine/rounds.js';
import { evenPitch } from '../../stage/layout/grid.js';
import { emptyLayout } from '../../stage/layout/layout.js';
import { count, words } from '../../words/words.js';

/** @import { Frame } from '../../engine/types.js' */
/** @import { Layout, Size } from '../../stage/layout/layout.js' */
/** @typedef {{ name: string, nodes: number[] }} Band */

export const MOST_BANDS = 16;
/** Between bands, in pitches: at least, and where there is room. */
const BAND_GAP = Object.freeze([0.6, 3]);
/** Width of a letter of a name, as a share of its size. */
export const LETTER = 0.62;
const MARGIN = 0.02;
const NAME_SHARE = 0.034;
const RADIUS_MAX = 64;

/** Of a name, in pixels. @param {Size} size */
export const nameSize = ({ height, letters = 0 }) => Math.max(letters, NAME_SHARE * height);

/** @param {Frame} frame @param {Size} size */
export function placeRounds(frame, size) {
  const { rounds } = receivedRounds(frame);
  // Rounds in which nobody heard get no band, so one late node does not merge all the others.
  const eventful = [...new Set(rounds)].filter(Boolean).sort((a, b) => a - b);
  const perBand = Math.max(1, Math.ceil(eventful.length / MOST_BANDS));
  /** @type {Map<number, Band>} */
  const bandOf = new Map();
  for (let i = 0; i < eventful.length; i += perBand) {
    const own = eventful.slice(i, i + perBand);
    const [first, last] = [own[0] - 1, own[own.length - 1] - 1];
    const band = { name: first === last ? words.stage.round(first) : `${count(first)}–${count(last)}`, nodes: [] };
    for (const round of own) bandOf.set(round, band);
  }
  bandOf.set(0, { name: words.stage.untold, nodes: [] });
  for (const [i, round] of rounds.entries()) bandOf.get(round)?.nodes.push(i);
  return placeBands([...new Set(bandOf.values())].filter(({ nodes }) => nodes.length > 0), frame.nodes, size);
}

/**
 * Bands side by side, each filled column by column. The pitch leaves room for as many bands as there may be, so that it stays
 * the same while they fill.
 * @param {Band[]} bands @param {number} count @param {Size} size @returns {Layout}
 */
export function placeBands(bands, count, size) {
  const { width, height, ratio } = size;
  const layout = emptyLayout(count);
  const margin = MARGIN * Math.min(width, height);
  const label = nameSize(size);
  const top = Math.round(margin + label * 1.5);
  const reserve = Math.min(count, MOST_BANDS) + 1;
  let pitch = Math.min(2.6 * RADIUS_MAX, height - top - margin);
  const rowsAt = (/** @type {number} */ p) => Math.max(1, Math.floor((height - top - margin) / p));
  while (count / rowsAt(pitch) + reserve * (1 + BAND_GAP[0]) > (width - 2 * margin) / pitch) pitch *= 0.99;
  pitch = evenPitch(pitch, ratio);
  const rows = rowsAt(pitch);
  const widths = bands.map(({ name, nodes }) => Math.max(Math.ceil(nodes.length / rows) * pitch, name.length * label * LETTER));
  const free = width - 2 * margin - widths.reduce((sum, one) => sum + one, 0);
  const gap = Math.min(BAND_GAP[1] * pitch, free / Math.max(1, bands.length - 1));
  let left = Math.round(margin);
  bands.forEach(({ name, nodes }, band) => {
    nodes.forEach((node, i) => {
      layout.x[node] = left + (Math.floor(i / rows) + 0.5) * pitch;
      layout.y[node] = top + ((i % rows) + 0.5) * pitch;
    });
    layout.blocks.push({ name, counts: false, nodes, left, top, width: widths[band], height: Math.min(rows, nodes.length) * pitch, label });
    left = Math.round(left + widths[band] + gap);
  });
  layout.pitch = pitch;
  layout.radius = pitch * (layout.style === 'dots' ? 0.495 : 0.38);
  return layout;
}
