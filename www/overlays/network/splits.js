/** A split network as one thick line, a way that is closed in one direction, and what a hand is drawing. */
import { FATE } from '../../engine/frame.js';
import { endOf } from '../../stage/flights.js';
import { lengthOf, openPath, pathBetween, pointAt, straightPath } from '../../stage/layout/paths.js';
import { sidesOf } from '../../stage/layout/sides.js';
import { drawBar, drawOpenHead, headAt, strokePart } from '../../stage/marks/arrow.js';
import { udpLinksOf } from './blocked-udp.js';
import { bordersOf } from './borders.js';

/** @import { Scene } from '../../stage/scene.js' */
/** @import { Line } from './borders.js' */
/** @import { Cuts } from '../../engine/types.js' */
/** @typedef {{ x: number, y: number }} Point */
/** @typedef {CanvasRenderingContext2D} Context */

/** Borders are looked for again only when the cuts or the places have changed. @type {WeakMap<object, { cuts: Cuts, lines: Line[], blocked: import('../../stage/layout/paths.js').Path[] }>} */
const found = new WeakMap();

const MAX_BLOCKED_LINKS = 6;

/**
 * Splits a small one-way cut into its links. A larger one stays one line between two groups.
 * @param {Cuts['one_way'][number]} cut
 */
const linksOf = ([from, to]) =>
  from.length * to.length > MAX_BLOCKED_LINKS ? [[from, to]] : from.flatMap((a) => to.map((b) => [[a], [b]]));

/**
 * @param {Scene['run']} run
 * @param {Scene['layout']} layout
 * @param {{ width: number, height: number }} size
 */
function splitsOf({ cuts }, layout, size) {
  let known = found.get(layout);
  if (known?.cuts !== cuts) {
    const { sides, ways } = sidesOf(cuts, layout.count);
    const resting = (layout.groupsSides && layout.target) || layout;
    const lines = sides.length > 0 ? bordersOf(resting, sides, size) : [];
    if (layout.sides) layout.walls = layout.target ? [] : lines;
    const blocked = [...ways, ...udpLinksOf(cuts)].flatMap(linksOf).map(([from, to]) => (from.length + to.length === 2
      ? pathBetween(layout, from[0] - 1, to[0] - 1)
      : openPath(middleOf(layout, from), middleOf(layout, to), layout.radius + 10)));
    found.set(layout, (known = { cuts, blocked, lines }));
  }
  return known;
}

/** @type {import('../../stage/repertoire.js').Additions['walls']} */
export const wallsOf = (run, layout, size) => splitsOf(run, layout, size).lines;

/**
 * Draws the walls and the blocked links, beneath messages and text.
 * @type {import('../../stage/scene.js').Mark}
 */
export const drawSplits = (context, scene) => {
  const { run, layout, palette, size, letters, drawn } = scene;
  const { lines, blocked } = splitsOf(run, layout, size);
  const wide = Math.max(4, Math.min(0.35 * letters, layout.pitch));
  for (const [width, color] of /** @type {const} */ ([[wide + 4, palette.paper], [wide, palette.ink]])) {
    for (const [x1, y1, x2, y2] of lines) drawLine(context, { x: x1, y: y1 }, { x: x2, y: y2 }, width, color);
  }
  if (lines.length > 0) drawn.add('wall');
  for (const path of blocked) {
    drawBlocked(context, scene, path);
    drawn.add('blocked');
  }
};
drawSplits.sign = ({ run, layout }) => (layout.style === 'dots' ? '' : JSON.stringify(run.cuts));

/**
 * Keeps text off the walls and the blocked links. Among dots, which have no layer below them, it also draws them.
 * @param {Context} context
 * @param {Scene} scene
 */
export function guardSplits(context, scene) {
  const { run, layout, size, space, letters } = scene;
  if (layout.style === 'dots') return drawSplits(context, scene);
  const { lines, blocked } = splitsOf(run, layout, size);
  if (layout.style === 'ring') for (const line of lines) space.avoid(straightPath(line));
  for (const path of blocked) {
    space.avoid(path);
    space.reserve({ ...pointAt(path, endOf(FATE.CUT)), width: letters, height: letters });
  }
}

/** What is being drawn by hand: a rectangle, a line that cuts, a way that closes. @param {Context} context @param {Scene} scene */
export function drawTrace(context, scene) {
  const { hand: { trace }, palette } = scene;
  if (!trace) return;
  const { tool, from, to } = trace;
  if (tool === 'oneway') return drawBlocked(context, scene, openPath(from, to, 16));
  if (tool === 'cut') return drawLine(context, from, to, 8, palette.ink);
  context.fillStyle = palette.ink;
  context.globalAlpha = 0.08;
  context.fillRect(from.x, from.y, to.x - from.x, to.y - from.y);
  context.globalAlpha = 1;
  context.strokeStyle = palette.ink;
  context.lineWidth = 2.5;
  context.setLineDash([7, 5]);
  context.strokeRect(from.x, from.y, to.x - from.x, to.y - from.y);
  context.setLineDash([]);
}

/** @param {Context} context @param {Point} a @param {Point} b @param {number} width @param {string} color */
function drawLine(context, a, b, width, color) {
  context.beginPath();
  context.moveTo(a.x, a.y);
  context.lineTo(b.x, b.y);
  context.lineCap = 'round';
  context.lineWidth = width;
  context.strokeStyle = color;
  context.stroke();
  context.lineCap = 'butt';
}

/**
 * Draws a link that is closed in one direction, with a bar where its messages stop.
 * @param {Context} context
 * @param {Scene} scene
 * @param {import('../../stage/layout/paths.js').Path} path
 */
function drawBlocked(context, { palette, letters }, path) {
  const stop = endOf(FATE.CUT);
  const head = headAt(path, stop - (0.4 * letters) / lengthOf(path), 0.5 * letters);
  context.lineCap = 'round';
  strokePart(context, path, 0, 1, palette.speck, letters / 10);
  strokePart(context, path, 0, stop, palette.soft, letters / 6);
  drawOpenHead(context, head);
  drawBar(context, head, { length: 1.4 * letters, width: 0.3 * letters, gap: 0.4 * letters }, palette.ink);
  context.lineCap = 'butt';
}

/** @param {Scene['layout']} layout @param {number[]} nodes @returns {Point} */
function middleOf({ x, y }, nodes) {
  const sum = nodes.reduce((at, node) => ({ x: at.x + x[node - 1], y: at.y + y[node - 1] }), { x: 0, y: 0 });
  return { x: sum.x / Math.max(1, nodes.length), y: sum.y / Math.max(1, nodes.length) };
}
