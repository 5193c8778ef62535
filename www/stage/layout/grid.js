/** Nodes in rows and columns of equal pitch, read like a page: one block, or one for each zone with its name above. */

import { words } from '../../words/words.js';

/** @import { Layout, Size } from './layout.js' */
/** @typedef {{ left: number, top: number, width: number, height: number }} Area */

/** A zone's name, in units of the design and in pixels; a block narrower than so many letters has no room for one. */
const NAME = 32;
const NAME_SIZES = Object.freeze([11, 40]);
const NAMED_WIDTH = 5;
/** From the top of a name to its nodes, in sizes of the name. */
const NAME_LINE = 1.6;
/** Around all, between zones, and below for the number, in units. */
const MARGIN = Object.freeze({ x: 64, y: 24 });
const GUTTER = Object.freeze({ dots: 24, discs: 104 });
const NUMBER = 200;
/** Radius, as a share of the pitch: of a disc with its number, and of a dot. */
export const SHARES = Object.freeze({ grid: 0.38, dots: 0.495, ring: 0.38 });
/** A pitch below this has to be of whole pixels: else some gaps are wider than others, which the eye takes for borders. */
const FINE = 24;
/** So much smaller may nodes be where that fills the last row better. */
const WORTH = 0.97;

/** @param {Layout} layout @param {Size} size @param {Uint16Array} [zones] */
export function placeGrid(layout, size, zones) {
  const area = reserveArea(layout, size);
  const groups = nodesByZone(layout.count, zones);
  if (groups.length > 1) placeBlocks(layout, groups, area, size);
  else {
    const { pitch, columns } = cells(layout.count, area.width, area.height, size.ratio);
    layout.pitch = pitch;
    fillBlock(layout, 0, groups[0], { columns, middle: size.width / 2, top: null, label: 0 }, area, size.ratio);
  }
  layout.radius = layout.pitch * SHARES[layout.style];
}

/**
 * Sets a layout's unit, middle and number, and returns the area that is left for its nodes.
 * @param {Layout} layout
 * @param {Size} size
 * @returns {Area}
 */
export function reserveArea(layout, size) {
  const { width, height } = size;
  const unit = Math.min(width / 1920, height / 744);
  layout.unit = Math.max(unit, 0.4);
  const margin = { x: Math.min(MARGIN.x * layout.unit, 0.04 * width), y: MARGIN.y * layout.unit };
  const below = size.number ? Math.min(NUMBER * layout.unit, 0.27 * height) : 0;
  const area = { left: margin.x, top: margin.y, width: width - 2 * margin.x, height: height - 2 * margin.y - below };
  layout.middle = { x: width / 2, y: area.top + area.height / 2 };
  const number = Math.min(112 * layout.unit, (width * 1.7) / (2 * String(layout.count).length + 5));
  if (below > 0) layout.number = { x: width / 2, y: area.top + area.height + below * 0.44, size: Math.min(number, below * 0.56), below: Math.min(number, below * 0.56) * 0.5 + Math.max(Math.min(number, below * 0.56) * 0.25, 0.6 * (size.letters ?? 0)) };
  return area;
}

/** @param {number} count @param {Uint16Array} [zones] @returns {number[][]} */
function nodesByZone(count, zones) {
  /** @type {number[][]} */
  const groups = [];
  for (let i = 0; i < count; i += 1) (groups[(zones?.[i] ?? 1) - 1] ??= []).push(i);
  return groups.filter(Boolean);
}

/** The arrangement of blocks with the best pitch, where broad blocks count for more than strips, and full rows for more than gaps. @param {Layout} layout @param {number[][]} groups @param {Area} area @param {Size} size */
function placeBlocks(layout, groups, area, { ratio, letters = layout.letters }) {
  const { width, height } = area;
  const gutter = GUTTER[layout.style === 'dots' ? 'dots' : 'discs'] * layout.unit;
  const largest = Math.max(...groups.map(({ length }) => length));
  const plans = groups.map((_, i) => {
    const across = i + 1;
    const down = Math.ceil(groups.length / across);
    const wide = (width - gutter * (across - 1)) / across;
    const fitting = Math.min(NAME_SIZES[1], NAME * layout.unit, wide / NAMED_WIDTH);
    const label = fitting >= NAME_SIZES[0] ? Math.max(letters, fitting) : 0;
    const tall = (height - gutter * (down - 1)) / down - label * NAME_LINE;
    const shape = Math.sqrt(Math.min(wide, tall) / Math.max(wide, tall));
    const { pitch, columns } = cells(largest, wide, tall, ratio);
    return { across, down, label, pitch, columns, rank: tall > 0 ? (pitch * shape * groups.length) / (across * down) : 0 };
  });
  const { across, down, label, pitch, columns } = plans.reduce((best, one) => (one.rank > best.rank ? one : best));
  layout.pitch = pitch;
  const wide = columns * pitch;
  const tall = Math.ceil(largest / columns) * pitch + label * NAME_LINE;
  // The outer blocks stand at the margins, and what is free lies between them: there messages pass.
  const gap = { x: across > 1 ? (width - across * wide) / (across - 1) : 0, y: (height - down * tall) / Math.max(1, down) };
  const left = across > 1 ? area.left : area.left + (width - wide) / 2;
  groups.forEach((nodes, i) => {
    const middle = left + (i % across) * (wide + gap.x) + wide / 2;
    const top = area.top + gap.y / 2 + Math.floor(i / across) * (tall + gap.y) + label * NAME_LINE;
    fillBlock(layout, i + 1, nodes, { columns, middle, top, label }, area, ratio);
  });
}

/**
 * @param {Layout} layout @param {number} zone @param {number[]} nodes
 * @param {{ columns: number, middle: number, top: number | null, label: number }} place  Without a top, in the middle of the height.
 * @param {Area} area @param {number} ratio
 */
function fillBlock(layout, zone, nodes, { columns, middle, top, label }, area, ratio) {
  const { pitch } = layout;
  const rows = Math.ceil(nodes.length / columns);
  const whole = (/** @type {number} */ value) => Math.round(value * ratio) / ratio;
  const left = whole(middle - (columns * pitch) / 2);
  const first = whole(top ?? area.top + (area.height - rows * pitch) / 2);
  nodes.forEach((node, i) => {
    layout.x[node] = left + ((i % columns) + 0.5) * pitch;
    layout.y[node] = first + (Math.floor(i / columns) + 0.5) * pitch;
  });
  layout.blocks.push({ name: zone ? words.stage.zone(zoneName(zone)) : '', short: zoneName(zone), counts: true, nodes, left, top: first, width: columns * pitch, height: rows * pitch, label });
}

/** A letter, while there are letters. @param {number} zone  From 1. */
export const zoneName = (zone) => (zone <= 26 ? String.fromCharCode(64 + zone) : String(zone));

/**
 * The columns that leave the widest pitch, or nearly so where they fill the last row better.
 * @param {number} count @param {number} width @param {number} height @param {number} ratio  Device pixels to stage pixels.
 */
function cells(count, width, height, ratio) {
  if (width <= 0 || height <= 0) return { pitch: 0, columns: 1 };
  const pitchOf = (/** @type {number} */ columns) => Math.min(width / columns, height / Math.ceil(count / columns));
  const usual = Math.sqrt((count * width) / height);
  const choices = [];
  for (let columns = Math.max(1, Math.min(count, Math.floor(usual * 0.9))); columns <= Math.min(count, Math.ceil(usual * 1.12) + 1); columns += 1) {
    choices.push({ columns, pitch: pitchOf(columns), empty: Math.ceil(count / columns) * columns - count });
  }
  const widest = Math.max(...choices.map(({ pitch }) => pitch));
  const { pitch, columns } = choices.filter((one) => one.pitch >= widest * WORTH).reduce((best, one) => (one.empty < best.empty ? one : best));
  return { columns, pitch: evenPitch(pitch, ratio) };
}

/** Where cells are small, the next lower pitch of whole device pixels. @param {number} pitch @param {number} ratio */
export function evenPitch(pitch, ratio) {
  const pixels = Math.floor(pitch * ratio);
  return pitch < FINE && pixels > 0 ? pixels / ratio : pitch;
}
