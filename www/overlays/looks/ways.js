/** Where news go, as lines: all that came in the tree, the way to one whom we follow, and the links by which they will travel. */
import { isUp } from '../../engine/frame.js';
import { pathBetween } from '../../stage/layout/paths.js';
import { drawOpenHead, headAt, strokePart } from '../../stage/marks/arrow.js';
import { disc } from '../../stage/marks/nodes.js';
import { DIMMED } from '../../stage/visual-language.js';

/** @import { Scene } from '../../stage/scene.js' */
/** @typedef {CanvasRenderingContext2D} Context */

/** Who told whom, in the tree. @param {Context} context @param {Scene} scene */
export function drawBranches(context, { layout, frame, view, palette, drawn }) {
  if (view.arrange !== 'tree' || layout.style === 'dots') return;
  context.strokeStyle = palette.speck;
  context.lineWidth = layout.letters / 10;
  for (let i = 0; i < frame.nodes; i += 1) {
    const from = frame.parent[i] - 1;
    if (from < 0 || frame.heard_round[i] === 0) continue;
    drawn.add('branch');
    const half = (layout.y[from] + layout.y[i]) / 2;
    context.beginPath();
    context.moveTo(layout.x[from], layout.y[from]);
    context.bezierCurveTo(layout.x[from], half, layout.x[i], half, layout.x[i], layout.y[i]);
    context.stroke();
  }
}

/** Between two that pass news on to each other at once, and between two that only mention them; in ems; dashes in pixels. */
const LINK = Object.freeze({ eager: 0.25, lazy: 0.15, dashes: [7, 8] });

/** @param {Context} context @param {Scene} scene */
function drawLinks(context, { layout, frame, view, palette, drawn }) {
  const { link_from: from, link_to: to, link_eager: eager } = frame;
  if (layout.style === 'dots' || !view.links) return;
  /** Each pair once, and as the closer of the two has it. @type {Map<string, boolean>} */
  const pairs = new Map();
  from.forEach((node, k) => {
    const pair = [Math.min(node, to[k]), Math.max(node, to[k])].join();
    pairs.set(pair, pairs.get(pair) || eager[k] === 1);
  });
  for (const [pair, isEager] of pairs) {
    const [one, other] = pair.split(',').map(Number);
    drawn.add(isEager ? 'eager' : 'lazy');
    context.globalAlpha = isUp(frame, one - 1) && isUp(frame, other - 1) ? 1 : DIMMED;
    context.setLineDash(isEager ? [] : LINK.dashes);
    strokePart(context, pathBetween(layout, one - 1, other - 1, true), 0, 1, palette.speck, layout.letters * (isEager ? LINK.eager : LINK.lazy));
  }
  context.setLineDash([]);
  context.globalAlpha = 1;
}

/** Trees that grow while they are used: what is thick is one. */
export const links = Object.assign(drawLinks, { sign: (/** @type {Scene} */ { frame, view }) => `${view.links}/${frame.link_to}/${frame.link_eager}` });

/** The way of the news to the followed node, teller by teller. @param {Context} context @param {Scene} scene */
export function drawWay(context, { kin, layout, palette, frame, clock, drawn }) {
  if (!kin) return;
  const way = kin.way.filter((node) => !(frame.heard_at[node - 1] > clock)); // of a sorted run an earlier moment may be shown
  const dots = layout.style === 'dots';
  const scale = Math.max(0.55, Math.min(1, layout.unit));
  const wide = dots ? 3.5 * scale : Math.max(3.5, Math.min(0.3 * layout.letters, layout.radius * 0.2));
  const steps = way.slice(1).map((node, i) => pathBetween(layout, way[i] - 1, node - 1));
  for (const path of steps) strokePart(context, path, 0, 1, palette.paper, wide + 5);
  for (const path of steps) {
    strokePart(context, path, 0, 1, palette.ink, wide);
    if (!dots) drawOpenHead(context, headAt(path, 1, 3.2 * wide));
    drawn.add('path');
  }
  if (!dots) return;
  for (const [i, node] of way.entries()) {
    const [x, y, radius] = [layout.x[node - 1], layout.y[node - 1], (i === 0 ? 10 : 7) * scale];
    disc(context, x, y, radius + 2, palette.paper);
    disc(context, x, y, radius, palette.ink);
  }
}
