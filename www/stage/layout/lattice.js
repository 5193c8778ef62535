/** Shapes as cells of a square lattice, in the order of their nodes. These layouts take linear time. */

/** @import { Point } from './paths.js' */

/**
 * @param {number} count
 * @returns {Point[]}
 */
export function gridCells(count) {
  const columns = Math.ceil(Math.sqrt(count));
  return Array.from({ length: count }, (_, i) => ({ x: i % columns, y: Math.floor(i / columns) }));
}

/**
 * Returns each node's column, row and slice in the smallest cube that holds them all.
 * @param {number} count
 */
export function cubeOf(count) {
  let side = 1;
  while (side ** 3 < count) side += 1;
  const nodes = Array.from({ length: count }, (_, i) => ({
    column: i % side,
    row: Math.floor(i / side) % side,
    slice: Math.floor(i / side ** 2),
  }));
  return { side, nodes };
}

/**
 * A cube's slices, in reading order.
 * @param {number} count
 * @param {number} aspect Width over height.
 * @returns {Point[]}
 */
export function cubeCells(count, aspect) {
  const { side, nodes } = cubeOf(count);
  const across = Math.max(1, Math.round(Math.sqrt(Math.ceil(count / side ** 2) * aspect)));
  return nodes.map(({ column, row, slice }) => ({
    x: column + (slice % across) * (side + 1),
    y: row + Math.floor(slice / across) * (side + 1),
  }));
}

/**
 * A line that winds back and forth. Every other row has only the node at the turn, or it would look like a grid.
 * @param {number} count
 * @param {number} aspect
 * @returns {Point[]}
 */
export function lineCells(count, aspect) {
  const rows = Math.max(2, Math.round(Math.sqrt(count / (2 * aspect)) + 0.3));
  const period = Math.max(2, Math.ceil((count + 1) / rows));
  return Array.from({ length: count }, (_, i) => {
    const [row, step] = [Math.floor(i / period), i % period];
    const along = Math.min(step, period - 2);
    return { x: row % 2 === 0 ? along : period - 2 - along, y: 2 * row + step - along };
  });
}

/**
 * A ring that winds down in loops of two rows, and returns along the left edge.
 * @param {number} count
 * @param {number} aspect
 * @returns {Point[]}
 */
export function ringCells(count, aspect) {
  const loops = Math.max(1, Math.round(Math.sqrt(count / (8 * aspect))));
  const totalWidth = Math.max(0, Math.ceil(count / 2) - 4 * loops);
  const cells = [{ x: 0, y: 0 }];
  /** @type {(x: number, y: number) => void} */
  const walkTo = (x, y) => {
    for (let at = cells[cells.length - 1]; at.x !== x || at.y !== y; cells.push(at)) {
      at = at.x === x ? { x, y: at.y + Math.sign(y - at.y) } : { x: at.x + Math.sign(x - at.x), y: at.y };
    }
  };
  for (let loop = 0; loop < loops; loop += 1) {
    if (loop > 0) walkTo(2, 4 * loop);
    walkTo(2 + Math.floor((totalWidth + loop) / loops), 4 * loop + 2);
  }
  walkTo(0, 1);
  // A cycle on a lattice has an even length, so an odd ring cuts its first corner.
  return cells.slice(-count);
}

/**
 * Adds a cell for each added node: the free one that is nearest to its contact.
 * @param {Point[]} founders
 * @param {number[]} contacts
 */
export function withAddedCells(founders, contacts) {
  const cells = [...founders];
  const taken = new Set(contacts.length > 0 ? cells.map(({ x, y }) => `${x} ${y}`) : []);
  for (const contact of contacts) {
    const { x, y } = cells[contact - 1];
    let free;
    for (let reach = 1; !free; reach += 1) {
      const steps = [0, -reach, reach];
      const around = steps.flatMap((dy) => steps.map((dx) => ({ x: x + dx, y: y + dy })));
      free = around.find((cell) => !taken.has(`${cell.x} ${cell.y}`));
    }
    taken.add(`${free.x} ${free.y}`);
    cells.push(free);
  }
  return cells;
}
