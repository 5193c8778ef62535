/** One unbroken wall around each side of a partition, for layouts that keep each side together. */
import { TAG_HEIGHT } from '../../stage/layout/boxes.js';
import { cellsOf, clockwise } from '../../stage/layout/sides.js';

/** @import { Layout } from '../../stage/layout/layout.js' */
/** @import { Line } from './borders.js' */

/** From a node to the wall in front of it, in ems: room for a blocked arrow. */
const DEPTH = 2.2;
/** This share of the ring's width stays open to the largest side. */
const MIN_OPENING = 0.3;
/** How far a wall reaches past the outermost centers, in radii. */
const OVERHANG = 1.25;

/**
 * Returns how far the middle of a node with its tag lies below the node's center.
 * @param {Layout} layout
 */
const tagShift = ({ tagWidth, letters }) => (tagWidth ? (TAG_HEIGHT * letters) / 2 : 0);

/**
 * Walls off each side but the largest, which keeps the middle of the ring.
 * @param {Layout} layout
 * @param {number[]} sides
 * @returns {Line[]}
 */
export function aroundStretches(layout, sides) {
  const { x, y, radius, letters, middle, track } = layout;
  const order = clockwise(layout);
  const [scaleX, scaleY] = [track?.rx, track?.ry].map((axis) =>
    axis ? Math.max(MIN_OPENING, 1 - (radius + DEPTH * letters) / axis) : 0,
  );
  const gates = order.flatMap((i, k) => {
    const next = order[(k + 1) % order.length];
    if (sides[i] === sides[next]) return [];
    const [gapX, gapY] = [(x[i] + x[next]) / 2, (y[i] + y[next]) / 2];
    const [dx, dy] = [(gapX - middle.x) * (1 - scaleX), (gapY - middle.y) * (1 - scaleY)];
    const [reach, lowered] = [(OVERHANG * radius) / Math.hypot(dx, dy), gapY + tagShift(layout)];
    /** @type {Line} */
    const inward = [gapX + dx * reach, lowered + dy * reach, gapX - dx, lowered - dy];
    return { inward, size: sides.filter((side) => side === sides[next]).length };
  });
  const largest = gates.reduce((most, gate) => (gate.size > most.size ? gate : most));
  return gates.flatMap((gate, k) => {
    const [[, , x1, y1], [, , x2, y2]] = [gate.inward, gates[(k + 1) % gates.length].inward];
    return gate === largest || !track ? [gate.inward] : [gate.inward, /** @type {Line} */ ([x1, y1, x2, y2])];
  });
}

/**
 * Runs the walls between the columns and rows of shards.
 * @param {Layout} layout
 * @param {number[]} sides
 */
export function betweenCells(layout, sides) {
  const { columns, rows, cells } = cellsOf(layout, sides);
  /** @type {(centers: number[], margin: number) => number[]} */
  const edgesOf = (centers, margin) => [
    centers[0] - margin,
    ...centers.map((center, i) => (i + 1 < centers.length ? (center + centers[i + 1]) / 2 : center + margin)),
  ];
  const xs = edgesOf(columns, layout.pitch / 2);
  const ys = edgesOf(rows, OVERHANG * layout.radius + tagShift(layout)).map((y) => y + tagShift(layout));
  /** @type {Line[]} */
  const lines = [];
  for (const [c, column] of cells.entries()) {
    for (const [r, side] of column.entries()) {
      if (c > 0 && cells[c - 1][r] !== side) lines.push([xs[c], ys[r], xs[c], ys[r + 1]]);
      if (r > 0 && column[r - 1] !== side) lines.push([xs[c], ys[r], xs[c + 1], ys[r]]);
    }
  }
  return lines;
}
