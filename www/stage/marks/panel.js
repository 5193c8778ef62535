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
 * @property {string[]} [briefTitles] One-line versions of a tally, longest first. Set only for tallies that come from
 *   the stage's question.
 * @property {boolean} [isBrief] True for the one-line version of a tally.
 * @property {{ box: Box, em: number, title: string, isBrief: boolean } | null} [placed]
 */

/** In ems. */
const PADDING = 0.55;
const LINE = 1.4;
const COLUMN_GAP = 0.9;
const DOT = { radius: 0.68, pitch: 1.65 };
const MAX_WIDTH = 17;
const GAPS = [0.9, 1.8, 3, 4.6, 7];
/** A lesson's caption may depend on a panel, so it shrinks rather than disappears. */
const SCALES = [1, 0.88, 0.76];
const SHRINK_COST = 40;
const SHORT_TITLE_COST = 14;

/**
 * Returns a panel's size in ems.
 * @param {Context} context
 * @param {Panel} panel
 */
function extentOf(context, { title, rows, dots }) {
  const widths = rows.map(
    ({ name, value }) =>
      measure(context, name, TAG.weight, 1) + (name && value ? COLUMN_GAP : 0) + measure(context, value, 700, 1),
  );
  const width = Math.max(measure(context, title, 700, 1), dots.length * DOT.pitch, ...widths);
  const height = LINE * (Number(title !== '') + rows.length) + (dots.length > 0 ? DOT.pitch : 0);
  return { width: Math.min(MAX_WIDTH, width) + 2 * PADDING, height: height + PADDING };
}

/**
 * Finds a panel's place, and reserves it. In a comparison, the stage is too small to route arrows around a tally, so
 * a tally with no free place shrinks to one line. The line may cover arrows, and is omitted if it would cover a node.
 * @param {Context} context
 * @param {Scene} scene
 * @param {Panel} panel
 */
export function placePanel(context, scene, panel) {
  const { key, title, shortTitle, briefTitles } = panel;
  const titles = shortTitle ? [title, shortTitle] : [title];
  panel.placed =
    briefTitles && scene.view.room.hasSecondRun
      ? (findPlace(context, scene, panel, titles, { sparesLines: true }) ??
        findPlace(context, scene, { ...panel, key: `${key} brief`, dots: [], isBrief: true }, briefTitles))
      : findPlace(context, scene, panel, titles, { isRequired: true });
}

/**
 * @param {Context} context
 * @param {Scene} scene
 * @param {Panel} panel
 * @param {string[]} titles The best first.
 * @param {Pick<import('../space.js').Request, 'isRequired' | 'sparesLines'>} [options]
 */
function findPlace(context, scene, panel, titles, options) {
  const forms = titles.flatMap((title, i) => {
    const extent = extentOf(context, { ...panel, title });
    return SCALES.map((scale, step) => ({ ...extent, title, scale, extra: i * SHORT_TITLE_COST + step * SHRINK_COST }));
  });
  const spots = spotsBeside(scene, panel.index, GAPS, panel.side);
  const candidateAt = (/** @type {number} */ choice) => {
    const { width, height, title, scale, extra } = forms[Math.floor(choice / spots.count) % forms.length];
    const em = scale * textScale(scene) * scene.letters;
    const { box, cost } = spots.at(choice % spots.count, { width: width * em, height: height * em });
    return { box, em, title, isBrief: panel.isBrief ?? false, cost: cost + extra };
  };
  return scene.space.place(`panel ${panel.key}`, forms.length * spots.count, candidateAt, options);
}

/**
 * @param {Context} context
 * @param {Scene} scene
 * @param {Panel} panel
 */
export function drawPanel(context, scene, { index, rows, dots: allDots, placed }) {
  if (!placed) return;
  const { palette, view, frame, drawn } = scene;
  const { box, em, title, isBrief } = placed;
  const dots = isBrief ? [] : allDots;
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
  context.textAlign = dots.length > 0 ? 'center' : 'left';
  if (title) fit(title, dots.length > 0 ? box.x : left, y, 700, room);
  if (title) y += LINE * em;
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
  drawDots(context, scene, dots, { x: box.x, y: y + 0.1 * em, width: room, height: em });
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
