/** A box tied to a node: a title above the rows of a card, or above the dots of a tally. */
import { isUp } from '../../engine/frame.js';
import { DIMMED, GLOW, TAG } from '../visual-language.js';
import { spotsBeside } from './beside.js';
import { disc, radiusOf } from './nodes.js';
import { drawBackdrop, measure, textScale, write, writeFitting } from './text.js';

/** @import { Box } from '../layout/boxes.js' */
/** @import { Scene } from '../scene.js' */
/** @typedef {CanvasRenderingContext2D} Context */
/**
 * @typedef {object} Panel
 * @property {string} key Identifies it from frame to frame.
 * @property {number} index Of its node.
 * @property {string} title
 * @property {string} [shortTitle] Replaces the title where that leaves no good place.
 * @property {{ name: string, value: string, glows: boolean, hasChanged?: boolean }[]} rows
 * @property {number[]} dots The nodes that were counted, then 0 for each one that is missing.
 * @property {import('../staging.js').Sides} [side]
 * @property {string[]} [briefTitles] Titles for a tally's count-only form, longest first. Set only for tallies that
 *   come from the stage's question.
 * @property {{ form: Form, box: Box, em: number, mayCoverArrows?: boolean } | null} [placed] Arrows are routed around
 *   the box unless `mayCoverArrows` is set.
 */
/**
 * One way to lay out a panel.
 * @typedef {object} Form
 * @property {string} title
 * @property {number[][]} dotRows
 * @property {boolean} [isInline] Whether the dots follow the title on the same line.
 */

/** In ems. */
const PADDING = 0.55;
const LINE = 1.4;
const COLUMN_GAP = 0.9;
const INLINE_GAP = 0.3;
const DOT = { radius: 0.68, pitch: 1.65 };
const MAX_WIDTH = 17;
const GAPS = [0.9, 1.8, 3, 4.6, 7];
/** In a comparison, the only place clear of arrows can be the margin above or below the ring. */
const FAR_GAPS = [...GAPS, 10, 14];
/** A lesson's caption may depend on a panel, so it shrinks rather than disappears. */
const SCALES = [1, 0.88, 0.76];
const SHRINK_COST = 40;
/** The cost of each step down a list of forms. */
const FORM_COST = 14;

/**
 * Returns a panel's size in ems.
 * @param {Context} context
 * @param {Panel} panel
 * @param {Form} form
 */
function extentOf(context, { rows }, { title, dotRows, isInline }) {
  const widths = rows.map(
    ({ name, value }) =>
      measure(context, name, TAG.weight, 1) + (name && value ? COLUMN_GAP : 0) + measure(context, value, 700, 1),
  );
  const [titleWidth, dotsWidth] = [measure(context, title, 700, 1), (dotRows[0]?.length ?? 0) * DOT.pitch];
  const width = isInline
    ? titleWidth + INLINE_GAP + dotsWidth
    : Math.min(MAX_WIDTH, Math.max(titleWidth, dotsWidth, ...widths));
  const height = LINE * (Number(title !== '' && !isInline) + rows.length) + dotRows.length * DOT.pitch;
  return { width: width + 2 * PADDING, height: height + PADDING };
}

/**
 * Finds a panel's place, and reserves it. A comparison's stages are small, so there a tally never covers a node. The
 * choices are, in order: any form that arrows can avoid, a compact form over arrows, the count alone, and no tally.
 * @param {Context} context
 * @param {Scene} scene
 * @param {Panel} panel
 */
export function placePanel(context, scene, panel) {
  const { key, title, shortTitle, briefTitles, dots } = panel;
  const usual = (shortTitle ? [title, shortTitle] : [title]).map((title) => ({ title, dotRows: rowsOf(dots, 1) }));
  if (!briefTitles || !scene.view.room.hasSecondRun) {
    panel.placed = findPlace(context, scene, panel, usual, { isRequired: true });
    return;
  }
  const compact = [
    ...usual.map((form) => ({ ...form, isInline: true })),
    ...[2, 3].map((count) => ({ title: shortTitle ?? title, dotRows: rowsOf(dots, count) })),
  ];
  const counts = briefTitles.map((title) => ({ title, dotRows: [] }));
  const attempts = [
    { key, forms: [...usual, ...compact], sparesLines: true },
    { key: `${key} compact`, forms: compact, sparesLines: false },
    { key: `${key} count`, forms: counts, sparesLines: false },
  ];
  // A failed search is slow, so the attempts before the one that succeeded are skipped until its place is reviewed.
  const settled = attempts.findIndex(({ key }) => scene.space.isSettled(`panel ${key}`));
  for (const { key, forms, sparesLines } of attempts.slice(Math.max(0, settled))) {
    const placed = findPlace(context, scene, { ...panel, key }, forms, { sparesLines }, sparesLines ? FAR_GAPS : GAPS);
    panel.placed = placed && { ...placed, mayCoverArrows: !sparesLines };
    if (placed) return;
  }
}

/**
 * Splits dots into at most `count` rows, the longest first.
 * @param {number[]} dots
 * @param {number} count
 */
function rowsOf(dots, count) {
  const length = Math.ceil(dots.length / count);
  const rows = Array.from({ length: count }, (_, row) => dots.slice(row * length, (row + 1) * length));
  return rows.filter((row) => row.length > 0);
}

/**
 * Reserves the cheapest combination of form, scale and spot. Returns null if none is free.
 * @param {Context} context
 * @param {Scene} scene
 * @param {Panel} panel
 * @param {Form[]} forms The best first.
 * @param {Pick<import('../space.js').Request, 'isRequired' | 'sparesLines'>} [options]
 * @param {number[]} [gaps]
 */
function findPlace(context, scene, panel, forms, options, gaps = GAPS) {
  const scaled = forms.flatMap((form, i) => {
    const extent = extentOf(context, panel, form);
    return SCALES.map((scale, step) => ({ ...extent, form, scale, extra: i * FORM_COST + step * SHRINK_COST }));
  });
  const spots = spotsBeside(scene, panel.index, gaps, panel.side);
  const candidateAt = (/** @type {number} */ choice) => {
    const { width, height, form, scale, extra } = scaled[Math.floor(choice / spots.count) % scaled.length];
    const em = scale * textScale(scene) * scene.letters;
    const { box, cost } = spots.at(choice % spots.count, { width: width * em, height: height * em });
    return { form, box, em, cost: cost + extra };
  };
  return scene.space.place(`panel ${panel.key}`, scaled.length * spots.count, candidateAt, options);
}

/**
 * @param {Context} context
 * @param {Scene} scene
 * @param {Panel} panel
 */
export function drawPanel(context, scene, { index, rows, placed }) {
  if (!placed) return;
  const { palette, view, frame, drawn } = scene;
  const { box, em, form } = placed;
  const { title, dotRows, isInline } = form;
  const isPale = view.dim.includes(index + 1) || !isUp(frame, index);
  context.globalAlpha = isPale ? DIMMED : 1;
  drawTie(context, scene, index, box);
  context.globalAlpha = 1;
  drawBackdrop(context, box, palette.paper);
  context.globalAlpha = isPale ? DIMMED : 1;
  context.stroke();
  const [left, room] = [box.x - box.width / 2 + PADDING * em, box.width - 2 * PADDING * em];
  /** @type {(text: string, x: number, y: number, weight: number, width: number) => void} */
  const fit = (text, x, y, weight, width) =>
    writeFitting(context, text, x, y, { weight, size: em, least: em, room: width });
  let y = box.y - box.height / 2 + ((PADDING + LINE) * em) / 2;
  context.fillStyle = palette.ink;
  const isCentered = dotRows.length > 0 && !isInline;
  context.textAlign = isCentered ? 'center' : 'left';
  if (title) fit(title, isCentered ? box.x : left, isInline ? box.y : y, 700, room);
  if (title && !isInline) y += LINE * em;
  for (const { name, value, glows, hasChanged } of rows) {
    if (glows && !isPale) {
      drawBackdrop(context, { x: box.x, y, width: room + 0.6 * em, height: 0.94 * LINE * em }, palette[GLOW.color]);
      if (hasChanged) drawn.add('changed');
    }
    const nameWidth = Math.min(
      measure(context, name, TAG.weight, em),
      Math.max(room / 2, room - measure(context, value, 700, em) - COLUMN_GAP * em),
    );
    context.fillStyle = palette[glows ? 'ink' : TAG.color];
    context.textAlign = 'left';
    fit(name, left, y, TAG.weight, value ? nameWidth : room);
    context.fillStyle = palette.ink;
    context.textAlign = name ? 'right' : 'left';
    fit(value, name ? left + room : left, y, 700, room - (name ? nameWidth + COLUMN_GAP * em : 0));
    y += LINE * em;
  }
  const indent = isInline ? measure(context, title, 700, em) + INLINE_GAP * em : 0;
  for (const dots of dotRows) {
    drawDots(context, scene, dots, { x: box.x + indent / 2, y: y + 0.1 * em, width: room - indent, height: em });
    y += DOT.pitch * em;
  }
  context.globalAlpha = 1;
}

/**
 * Draws the line from a panel to its node, and leaves the stroke set for the panel's outline.
 * @param {Context} context
 * @param {Scene} scene
 * @param {number} index
 * @param {Box} box
 */
function drawTie(context, scene, index, box) {
  const { layout, palette, letters, tags } = scene;
  const [x, y] = [layout.x[index], layout.y[index]];
  /** @type {(value: number, center: number, extent: number) => number} */
  const within = (value, center, extent) => Math.max(center - extent / 2, Math.min(center + extent / 2, value));
  const [rootX, rootY] = [within(x, box.x, box.width - 0.4 * letters), within(y, box.y, box.height - 0.4 * letters)];
  const angle = Math.atan2(rootY - y, rootX - x);
  // A line to a panel below would cross the node's tag.
  const reach =
    tags[index] && Math.sin(angle) > 0.7 ? (layout.radius + 1.5 * letters) / Math.sin(angle) : radiusOf(scene, index);
  context.strokeStyle = palette.edge;
  context.lineWidth = letters / 10;
  context.beginPath();
  context.moveTo(rootX, rootY);
  context.lineTo(x + reach * Math.cos(angle), y + reach * Math.sin(angle));
  context.stroke();
}

/**
 * @param {Context} context
 * @param {Scene} scene
 * @param {number[]} dots
 * @param {Box} line Its height is the size of the text.
 */
function drawDots(context, { palette }, dots, { x, y, width, height }) {
  const em = Math.min(height, width / (dots.length * DOT.pitch));
  context.textAlign = 'center';
  for (const [k, node] of dots.entries()) {
    const center = x + (k - (dots.length - 1) / 2) * DOT.pitch * em;
    disc(context, center, y, DOT.radius * em, palette[node ? 'soft' : 'paper']);
    context.stroke();
    context.fillStyle = palette.paper;
    if (node) write(context, String(node), center, y, 700, (node > 9 ? 0.85 : 1) * em);
  }
}
