/** The sides of a partition, and places that keep each side together, so that one wall can enclose it. */

/** @import { Layout } from './layout.js' */

const WALL_ANGLES = Array.from({ length: 60 }, (_, i) => (i * Math.PI) / 30);

/**
 * Returns each node's side, and the cuts that block only one direction. An isolated group is a side of its own.
 * @param {import('../../engine/types.js').Cuts} cuts
 * @param {number} count
 */
export function sidesOf({ sides, one_way: ways }, count) {
  const closed = new Set(ways.map((way) => JSON.stringify(way)));
  const alone = ways.filter(
    ([from, to]) => from.length + to.length === count && closed.has(JSON.stringify([to, from])),
  );
  const own = sides.length === count ? [...sides] : Array(alone.length > 0 ? count : 0).fill(0);
  for (const [i, [from]] of alone.filter(([from, to]) => from.length <= to.length).entries()) {
    // Nodes that were apart before stay apart.
    const earlier = from.map((node) => own[node - 1]);
    for (const node of from) own[node - 1] = -1 - i * count - earlier.indexOf(own[node - 1]);
  }
  return { sides: own, ways: ways.filter((way) => !alone.includes(way)) };
}

/**
 * Returns the indexes of a ring's nodes, clockwise.
 * @param {Layout} layout
 */
export function clockwise({ x, y, middle }) {
  const angles = Array.from(x, (_, i) => Math.atan2(y[i] - middle.y, x[i] - middle.x));
  return [...angles.keys()].sort((a, b) => angles[a] - angles[b]);
}

/**
 * Returns whether each side is one stretch of the ring.
 * @param {number[]} order Node indexes, around the ring.
 * @param {number[]} sides
 */
const areStretches = (order, sides) =>
  order.filter((i, k) => sides[i] !== sides[order[(k + 1) % order.length]]).length <= new Set(sides).size;

/**
 * Returns the columns and rows in which shards stand, and the side of each cell. An empty cell continues the one above.
 * @param {Layout} layout
 * @param {number[]} sides
 */
export function cellsOf({ x, y }, sides) {
  const [columns, rows] = [x, y].map((values) => [...new Set(values)].sort((a, b) => a - b));
  const cells = columns.map((left) => rows.map((top) => sides.findLast((_, i) => x[i] === left && y[i] <= top)));
  return { columns, rows, cells };
}

/**
 * Returns whether the nodes of each side can reach each other without crossing another side's part of the stage.
 * @param {Layout} layout
 * @param {number[]} sides
 */
export function areSidesTogether(layout, sides) {
  if (!layout.bar || layout.barRows) return areStretches(clockwise(layout), sides);
  const { cells } = cellsOf(layout, sides);
  /** @type {(column: number, row: number, side: number) => void} */
  const erase = (column, row, side) => {
    if (cells[column]?.[row] !== side) return;
    cells[column][row] = undefined;
    for (const step of [-1, 1]) {
      erase(column + step, row, side);
      erase(column, row + step, side);
    }
  };
  for (const side of new Set(sides)) {
    const column = cells.findIndex((one) => one.includes(side));
    erase(column, cells[column].indexOf(side), side);
  }
  return cells.flat().every((side) => side === undefined);
}

/**
 * Returns whether a straight wall fits between two sides. Nodes without a position do not count.
 * @param {Pick<Layout, 'x' | 'y' | 'radius'>} layout
 * @param {number[]} sides
 */
export function fitsStraightWall({ x, y, radius }, sides) {
  const groups = [...new Set(sides)].map((side) => [...x.keys()].filter((i) => sides[i] === side && x[i] >= 0));
  if (groups.length !== 2) return false;
  return WALL_ANGLES.some((angle) => {
    const [near, far] = groups.map((group) => group.map((i) => x[i] * Math.cos(angle) + y[i] * Math.sin(angle)));
    return Math.min(...far) - Math.max(...near) > 2 * radius;
  });
}

/**
 * Exchanges places on a ring until each side is one stretch, and moves few nodes to do so. Otherwise two sides' arrows
 * would cross, and no wall could run between them.
 * @param {Layout} layout
 * @param {number[]} sides
 * @returns {Layout}
 */
export function groupedBySide(layout, sides) {
  const order = clockwise(layout);
  if (areStretches(order, sides)) return layout;
  const wanted = [...new Set(order.map((i) => sides[i]))].flatMap((side) => sides.filter((one) => one === side));
  const turns = order.map((_, turn) =>
    order
      .map((place, k) => ({ place, side: wanted[(k + turn) % order.length] }))
      .filter(({ place, side }) => sides[place] !== side),
  );
  const spreadOf = (/** @type {{ place: number }[]} */ all) =>
    Math.max(...all.map(({ place }) => place)) - Math.min(...all.map(({ place }) => place));
  const [vacated] = turns.sort((a, b) => a.length - b.length || spreadOf(a) - spreadOf(b));
  const movers = vacated.map(({ place }) => place).sort((a, b) => sides[a] - sides[b]);
  const [x, y] = [layout.x.slice(), layout.y.slice()];
  for (const [k, { place }] of vacated.sort((a, b) => a.side - b.side).entries()) {
    [x[movers[k]], y[movers[k]]] = [layout.x[place], layout.y[place]];
  }
  return { ...layout, x, y };
}
