/** The network on the stage: its links, the walls of a partition, and cuts. */
import { distanceToPath, pointAt, straightPath } from '../../stage/layout/paths.js';
import { sidesOf } from '../../stage/layout/sides.js';
import { udpLinksOf } from './blocked-udp.js';
import { bordersOf } from './borders.js';
import { cutLinks, drawCut, drawLinks, intactLinks } from './links.js';

/** @import { Scene } from '../../stage/scene.js' */
/** @import { Line } from './borders.js' */
/** @import { Cuts } from '../../engine/types.js' */
/** @typedef {{ x: number, y: number }} Point */
/** @typedef {CanvasRenderingContext2D} Context */

/** Borders are looked for again only when the cuts or the places have changed. @type {WeakMap<object, { cuts: Cuts, lines: Line[], blocked: import('./links.js').Cut[] }>} */
const found = new WeakMap();

/** How far from a link a click still means it, in pixels. */
const LINK_REACH = 14;

/**
 * @param {Scene['run']} run
 * @param {Scene['layout']} layout
 * @param {{ width: number, height: number }} size
 */
function splitsOf({ cuts, shown }, layout, size) {
  let known = found.get(layout);
  if (known?.cuts !== cuts) {
    const { sides, ways } = sidesOf(cuts, layout.count);
    const resting = (layout.groupsSides && layout.target) || layout;
    const lines = sides.length > 0 ? bordersOf(resting, sides, size) : [];
    if (layout.sides) layout.walls = layout.target ? [] : lines;
    const blocks = [...ways, ...udpLinksOf(cuts)];
    const edges = layout.style === 'dots' ? [] : (shown.edges ?? []);
    const blocked = cutLinks(layout, edges, blocks, lines.length > 0 ? [] : sides);
    layout.crosses = blocked.map(({ path, cross }) => ({ ...pointAt(path, cross), path }));
    found.set(layout, (known = { cuts, blocked, lines }));
  }
  return known;
}

/** @type {import('../../stage/repertoire.js').Additions['walls']} */
export const wallsOf = (run, layout, size) => splitsOf(run, layout, size).lines;

/**
 * Returns the two nodes of the drawn link or cut that is nearest to a point, if one is within reach.
 * @type {import('../../stage/repertoire.js').Additions['linkAt']}
 */
export function linkAt(scene, x, y) {
  const { blocked } = splitsOf(scene.run, scene.layout, scene.size);
  const hits = [...blocked, ...intactLinks(scene, blocked)]
    .map(({ ends, path }) => ({ ends, distance: distanceToPath({ x, y }, path) }))
    .filter(({ ends, distance }) => ends && distance <= LINK_REACH);
  return hits.sort((a, b) => a.distance - b.distance)[0]?.ends ?? null;
}

/**
 * Draws the links, the walls and the cuts, beneath messages and text.
 * @type {import('../../stage/scene.js').Mark}
 */
export const drawSplits = (context, scene) => {
  const { run, layout, palette, size, letters, drawn } = scene;
  const { lines, blocked } = splitsOf(run, layout, size);
  drawLinks(context, scene, intactLinks(scene, blocked));
  const wide = Math.max(4, Math.min(0.35 * letters, layout.pitch));
  for (const [width, color] of /** @type {const} */ ([[wide + 4, palette.paper], [wide, palette.ink]])) {
    for (const [x1, y1, x2, y2] of lines) drawLine(context, { x: x1, y: y1 }, { x: x2, y: y2 }, width, color);
  }
  if (lines.length > 0) drawn.add('wall');
  for (const link of blocked) drawCut(context, scene, link);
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
  if (layout.style === 'ring' || layout.isShaped) for (const line of lines) space.avoid(straightPath(line));
  for (const { path, cross } of blocked) {
    space.avoid(path);
    space.reserve({ ...pointAt(path, cross), width: letters, height: letters });
  }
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
