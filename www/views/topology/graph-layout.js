/** Positions a graph's vertices by its shape. The same graph always gets the same positions. */
import { finishForce, forcePoints } from '../../stage/layout/force.js';
import { edgesUpTo, networkPoints, placementsOf } from '../../stage/layout/shapes.js';
import { hierarchy, tree } from '../../vendor/d3-hierarchy-3.1.3.js';

/** @import { Graph, Vertex } from '../reports.js' */
/** @import { Point } from '../shapes.js' */

const MAX_RADIUS = 40;
/** How far a layout may be stretched along one axis to fill the canvas. */
const MAX_STRETCH = 1.7;

/**
 * A point on the unit circle, clockwise from the top.
 * @param {number} turn From 0 to 1.
 */
export const onCircle = (turn) => ({ x: Math.sin(2 * Math.PI * turn), y: -Math.cos(2 * Math.PI * turn) });

/**
 * A tidy forest in which siblings are 1 apart and `y` is the depth.
 * @param {Vertex[]} vertices
 * @param {{ cousinGap?: number, deepestLast?: boolean }} [options] The last subtree has free space beside it.
 * @returns {Point[]}
 */
export function forestLayout(vertices, { cousinGap = 1.2, deepestLast = false } = {}) {
  const ids = new Set(vertices.map(({ id }) => id));
  const children = Map.groupBy(vertices, ({ parent }) => (parent !== null && ids.has(parent) ? parent : ''));
  const root = hierarchy({ id: '' }, ({ id }) => children.get(id));
  if (deepestLast) root.sort((a, b) => a.height - b.height);
  const layout = /** @type {import('../../vendor/d3-hierarchy-3.1.3.js').TreeLayout<{ id: string }>} */ (tree());
  const placed = layout.nodeSize([1, 1]).separation((a, b) => (a.parent === b.parent ? 1 : cousinGap))(root);
  const points = new Map(placed.descendants().map(({ data, x, depth }) => [data.id, { x, y: depth - 1 }]));
  return vertices.map(({ id }, index) => points.get(id) ?? { x: index, y: root.height });
}

/**
 * Returns a graph as a network, with links between the vertices' positions from 1.
 * @param {Graph} graph
 */
function asNetwork({ layout, vertices, edges, network }) {
  const numbers = new Map(vertices.map(({ id }, index) => [id, index + 1]));
  // A link's direction must not move its nodes.
  const links = edges.map(({ from, to }) => [numbers.get(from) ?? 1, numbers.get(to) ?? 1].sort((a, b) => a - b));
  return { network: network ?? { shape: layout, founders: vertices.length, contacts: [] }, links };
}

/**
 * Runs the force layout in slices, so that `layOut` does not block the page.
 * @param {Graph} graph
 */
export async function prepareLayout(graph) {
  if (graph.layout !== 'force') return;
  const { network, links } = asNetwork(graph);
  if (placementsOf(network)) return;
  await finishForce(network.founders, edgesUpTo(network.founders, links));
}

/**
 * @param {Graph} graph
 * @param {number} aspect
 * @returns {Point[]}
 */
function unscaledLayout(graph, aspect) {
  const { name, layout, vertices } = graph;
  if (!graph.network && layout === 'tree') return forestLayout(vertices, { deepestLast: name !== 'neighbors' });
  if (!graph.network && (layout === 'mesh' || layout === 'ring')) {
    return vertices.map((_, i) => onCircle((i - 0.5) / vertices.length));
  }
  const { network, links } = asNetwork(graph);
  return networkPoints(network, links, aspect, forcePoints);
}

/**
 * Returns each vertex's center within the given size, and a radius at which no two discs touch.
 * @param {Graph} graph
 * @param {number} width
 * @param {number} height
 */
export function layOut(graph, width, height) {
  const unscaled = unscaledLayout(graph, width / height);
  const [xs, ys] = [unscaled.map(({ x }) => x), unscaled.map(({ y }) => y)];
  const [left, right, top, bottom] = [Math.min(...xs), Math.max(...xs), Math.min(...ys), Math.max(...ys)];
  const stretch = graph.layout === 'tree' ? 1.3 * MAX_STRETCH : MAX_STRETCH;
  // Messages curve around the right side of a small broadcast tree.
  const reserve = graph.name === 'broadcast' && right - left < 8 ? width * 0.14 : 0;
  const fit = (/** @type {number} */ maxRadius) => {
    const scaleX = (width - reserve - 2 * maxRadius - 16) / Math.max(right - left, 0.01);
    const scaleY = (height - 2 * maxRadius - 16) / Math.max(bottom - top, 0.01);
    const points = unscaled.map(({ x, y }) => ({
      x: (width - reserve) / 2 + (x - (left + right) / 2) * Math.min(scaleX, scaleY * stretch),
      y:
        height / 2 + (y - (top + bottom) / 2) * (graph.layout === 'tree' ? scaleY : Math.min(scaleY, scaleX * stretch)),
    }));
    const gaps = points.map((a, i) => Math.min(...points.slice(0, i).map((b) => Math.hypot(a.x - b.x, a.y - b.y))));
    const closest = Math.min(...gaps);
    // Crowded discs give up the space between them before they give up their numbers.
    return { points, radius: Math.min(maxRadius, Math.max(closest * 0.34, Math.min(17, closest * 0.48))) };
  };
  const { points, radius } = fit(Math.max(17, fit(MAX_RADIUS).radius));
  return { centers: new Map(graph.vertices.map(({ id }, i) => [id, points[i]])), radius };
}
