/** What is meant by a point: the nearest node within reach, so that nobody has to hit a small target. */

import { fullRadius } from './layout/boxes.js';

/** @import { Layout } from './layout/layout.js' */
/**
 * What the user points at: nodes, a link, a message or, with none of these, empty space.
 * @typedef {object} Target
 * @property {number[]} [nodes]
 * @property {number[]} [link] Its two nodes.
 * @property {import('../engine/types.js').MessageName} [message]
 * @property {import('../engine/types.js').MessageName} [via] The message from whose card a link's card was opened.
 * @property {{ x: number, y: number }} [point] In viewport coordinates, if the stage does not show where it is.
 * @property {boolean} [selects] Whether even a single node becomes the selection.
 */

/** Reach beyond a node's rim, in pixels. */
const REACH = 24;

/**
 * @param {Layout} layout @param {number} x @param {number} y
 * @returns {number} the node, or 0
 */
export function nodeAt(layout, x, y) {
  const { hub } = layout;
  if (hub && Math.hypot(layout.x[hub.index] - x, layout.y[hub.index] - y) <= hub.radius) return hub.index + 1;
  const reach = Math.max(REACH, layout.radius + 6);
  let nearest = 0;
  let best = reach * reach;
  for (let i = 0; i < layout.count; i += 1) {
    const dx = layout.x[i] - x;
    const dy = layout.y[i] - y;
    const distance = dx * dx + dy * dy;
    if (distance <= best) {
      best = distance;
      nearest = i + 1;
    }
  }
  return nearest;
}

/**
 * Returns the node whose disc contains a point, or 0.
 * @param {Layout} layout
 * @param {number} x
 * @param {number} y
 */
export function discAt(layout, x, y) {
  const node = nodeAt(layout, x, y);
  return node && Math.hypot(layout.x[node - 1] - x, layout.y[node - 1] - y) <= fullRadius(layout, node - 1) ? node : 0;
}

/**
 * Returns whether a cut blocks one direction of a link.
 * @param {import('../engine/types.js').Cuts} cuts
 * @param {number} from
 * @param {number} to
 */
export const isCut = (cuts, from, to) =>
  cuts.one_way.some(([senders, receivers]) => senders.includes(from) && receivers.includes(to));

/**
 * Returns what is drawn at a point, or null. A cut goes before the arrows along it, and any other link after them.
 * @param {import('./scene.js').Scene} scene
 * @param {import('./repertoire.js').Repertoire['tools']} tools
 * @param {number} x
 * @param {number} y
 * @returns {Target | null}
 */
export function targetAt(scene, { messageAt, linkAt }, x, y) {
  const { layout, view, run } = scene;
  const node = nodeAt(layout, x, y);
  const nodes = node ? { nodes: [node] } : null;
  if (view.picking || (node && (layout.style === 'dots' || discAt(layout, x, y)))) return nodes;
  const link = linkAt?.(scene, x, y);
  if (link && (isCut(run.cuts, link[0], link[1]) || isCut(run.cuts, link[1], link[0]))) return { link };
  const message = messageAt?.(scene, x, y);
  if (message) return { message };
  return nodes ?? (link ? { link } : null);
}

/**
 * Returns what a finished drag means. A link that ends nowhere means the node that it started from.
 * @param {Layout} layout
 * @param {import('./gestures.js').Trace} trace
 * @returns {Target}
 */
export function targetOfDrag(layout, { node, from, to }) {
  if (!node) return { nodes: nodesWithin(layout, from, to), selects: true };
  const other = nodeAt(layout, to.x, to.y);
  return other && other !== node ? { link: [node, other] } : { nodes: [node] };
}

/** How much a step sideways counts against a step ahead. */
const SIDEWAYS = 2.5;

/**
 * The next node in the direction of an arrow key.
 * @param {Layout} layout @param {number} node @param {number} dx @param {number} dy  A unit step.
 * @returns {number} the node, or the same one when none lies ahead
 */
export function neighbourTowards(layout, node, dx, dy) {
  let nearest = node;
  let best = Infinity;
  for (let i = 0; i < layout.count; i += 1) {
    const ox = layout.x[i] - layout.x[node - 1];
    const oy = layout.y[i] - layout.y[node - 1];
    const ahead = ox * dx + oy * dy;
    if (ahead < 1) continue;
    const distance = ahead + SIDEWAYS * Math.abs(ox * dy - oy * dx);
    if (distance < best) {
      best = distance;
      nearest = i + 1;
    }
  }
  return nearest;
}

/** The nodes whose centres lie in a rectangle, given by two corners. @param {Layout} layout @param {{ x: number, y: number }} a @param {{ x: number, y: number }} b @returns {number[]} */
export function nodesWithin({ count, x, y }, a, b) {
  const [left, right] = [Math.min(a.x, b.x), Math.max(a.x, b.x)];
  const [top, bottom] = [Math.min(a.y, b.y), Math.max(a.y, b.y)];
  const nodes = [];
  for (let i = 0; i < count; i += 1) if (x[i] >= left && x[i] <= right && y[i] >= top && y[i] <= bottom) nodes.push(i + 1);
  return nodes;
}
