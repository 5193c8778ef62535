/** Fits a network's shape to the stage, so that linked nodes stand side by side. */
import { OnDemand } from '../../ui/on-demand.js';
import { MIN_TEXT_PX } from '../visual-language.js';
import { TAG_HEIGHT } from './boxes.js';
import { evenPitch, reserveArea, SHARES } from './grid.js';
import { withAddedCells } from './lattice.js';
import { emptyLayout } from './layout.js';
import { distance, edgesUpTo, extentOf, networkPoints, placementsOf } from './shapes.js';

/** @import { Frame } from '../../engine/types.js' */
/** @import { Area } from './grid.js' */
/** @import { Layout, Size } from './layout.js' */
/** @import { Point } from './paths.js' */

/** The largest radius: in ems, of the shortest link, which needs room for an arrow, and of the smallest distance. */
const MAX_RADIUS = { ems: 2.4, link: 0.31, gap: 0.42 };
/** Among more links, there is no room for one to bend around a node, and trying takes too long. */
const MAX_BENDING_LINKS = 300;
/** More links would only be a tangle in the circle where nodes wait for the force layout. */
const MAX_PROVISIONAL_LINKS = 30;

export const forceLayout = new OnDemand(
  () => import('./force.js'),
  (module) => module,
);

/** @param {Frame} frame */
export const needsForceLayout = ({ network, edges }) => Boolean(network && edges?.length && !placementsOf(network));

/**
 * Returns the part of a network that the force layout places.
 * @param {Frame} frame
 * @returns {[count: number, edges: number[][]]}
 */
export function foundingGraph({ network, nodes, edges = [] }) {
  const count = network?.founders ?? nodes;
  return [count, edgesUpTo(count, edges)];
}

/**
 * Returns the force layout, if a frame needs it and it is neither loading nor still at work.
 * @param {Frame} frame
 */
function readyForce(frame) {
  const force = forceLayout.value;
  if (!force || !needsForceLayout(frame) || force.isForcePending(...foundingGraph(frame))) return undefined;
  return force.forcePoints;
}

/**
 * Returns a key that changes whenever the places do, within one run.
 * @param {Frame} frame
 */
export const shapeKey = (frame) =>
  frame.network && `${frame.network.shape} ${frame.network.contacts} ${!readyForce(frame)}`;

/**
 * @param {Layout} layout
 * @param {Point[]} points
 * @param {number[][]} edges
 * @param {Area} area
 */
function fitDiscs(layout, points, edges, area) {
  const { left, top, width, height } = extentOf(points);
  const gaps = points.map((a, i) => Math.min(...points.slice(0, i).map((b) => distance(a, b))));
  const gap = points.length > 1 ? Math.min(...gaps) : 1;
  const link = Math.min(...edges.map(([a, b]) => distance(points[a - 1], points[b - 1])));
  const radius = Math.min(MAX_RADIUS.gap * gap, MAX_RADIUS.link * link);
  const scale = Math.min(area.width / (width + 2 * radius), area.height / (height + 2 * radius));
  layout.radius = Math.min(radius * scale, MAX_RADIUS.ems * layout.letters);
  layout.pitch = gap * scale;
  layout.hasStraightLinks = edges.length > MAX_BENDING_LINKS;
  for (const [i, { x, y }] of points.entries()) {
    layout.x[i] = area.left + area.width / 2 + (x - left - width / 2) * scale;
    layout.y[i] = area.top + area.height / 2 + (y - top - height / 2) * scale;
  }
}

/**
 * @param {Layout} layout
 * @param {Point[]} cells
 * @param {Area} area
 * @param {number} ratio Device pixels per pixel.
 */
function fitDots(layout, cells, area, ratio) {
  const extent = extentOf(cells);
  const [columns, rows] = [extent.width + 1, extent.height + 1];
  const pitch = evenPitch(Math.min(area.width / columns, area.height / rows), ratio);
  const [width, height] = [columns * pitch, rows * pitch];
  const left = Math.round((layout.middle.x - width / 2) * ratio) / ratio;
  const top = Math.round((layout.middle.y - height / 2) * ratio) / ratio;
  for (const [i, { x, y }] of cells.entries()) {
    layout.x[i] = left + (x - extent.left + 0.5) * pitch;
    layout.y[i] = top + (y - extent.top + 0.5) * pitch;
  }
  Object.assign(layout, { pitch, radius: SHARES.dots * pitch, cells });
  layout.blocks.push({ name: '', counts: true, nodes: [...cells.keys()], left, top, width, height, label: 0 });
}

/**
 * Returns null for a full mesh, and for a network that is too large for the layout of its shape.
 * @param {Frame} frame
 * @param {Size} size
 * @returns {Layout | null}
 */
export function placeShape(frame, size) {
  const { network, nodes, edges = [] } = frame;
  if (!network) return null;
  const layout = { ...emptyLayout(nodes), letters: size.letters ?? MIN_TEXT_PX, isShaped: true };
  // Links need discs, even among so many nodes that a mesh has dots.
  if (edges.length > 0) layout.style = 'grid';
  const room = reserveArea(layout, size);
  const tagHeight = size.tagWidth && layout.style !== 'dots' ? TAG_HEIGHT * layout.letters : 0;
  const area = { ...room, height: Math.max(1, room.height - tagHeight) };
  const aspect = area.width / area.height;
  if (layout.style === 'dots') {
    const cells = placementsOf(network)?.dots?.(network.founders, aspect);
    if (!cells) return null;
    fitDots(layout, withAddedCells(cells, network.contacts), area, size.ratio);
    return layout;
  }
  if (edges.length === 0) return null;
  const force = readyForce(frame);
  fitDiscs(layout, networkPoints(network, edges, aspect, force), edges, area);
  layout.isProvisional = edges.length > MAX_PROVISIONAL_LINKS && needsForceLayout(frame) && !force;
  return layout;
}
