/** Rates a route against a partition's walls: a blocked message must meet one, and any other must keep clear. */

/** @typedef {{ x: number, y: number }} Point */

/** In ems. */
const CLEARANCE = 0.5;
/** A wrong crossing tells a falsehood, so it outweighs any overlap with nodes or text. In ems of such overlap. */
const WRONG_CROSSING = 1000;

/**
 * Returns the share of a segment at which it crosses a line, or null.
 * @param {Point} from
 * @param {Point} to
 * @param {readonly number[]} line As x1, y1, x2, y2.
 */
export function crossingOf({ x, y }, to, [x1, y1, x2, y2]) {
  const [dx, dy] = [to.x - x, to.y - y];
  const cross = dx * (y2 - y1) - dy * (x2 - x1);
  const onSegment = ((x1 - x) * (y2 - y1) - (y1 - y) * (x2 - x1)) / cross;
  const onLine = ((x1 - x) * dy - (y1 - y) * dx) / cross;
  return onSegment >= 0 && onSegment <= 1 && onLine >= 0 && onLine <= 1 ? onSegment : null;
}

/**
 * Returns whether a box covers a wall, or stands behind one as seen from a point.
 * @param {import('./boxes.js').Box} box
 * @param {Point} point
 * @param {readonly number[][]} walls
 */
export function isPastWall({ x, y, width, height }, point, walls) {
  /** @type {(across: number, down: number) => Point} */
  const corner = (across, down) => ({ x: x + (across * width) / 2, y: y + (down * height) / 2 });
  const lines = [
    [point, { x, y }],
    [corner(-1, -1), corner(1, 1)],
    [corner(-1, 1), corner(1, -1)],
  ];
  return walls.some((wall) => lines.some(([from, to]) => crossingOf(from, to, wall) !== null));
}

/**
 * @param {Point} point
 * @param {readonly number[]} line
 */
function distanceToLine({ x, y }, [x1, y1, x2, y2]) {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const share = Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)));
  return Math.sqrt((x - x1 - share * dx) ** 2 + (y - y1 - share * dy) ** 2);
}

/**
 * Returns the cost in pixels of overlap.
 * @param {import('./layout.js').Layout} layout
 * @param {number} from
 * @param {number} to
 * @param {Point[]} points
 */
export function wallCost({ sides, walls = [], letters }, from, to, points) {
  if (!sides || walls.length === 0) return 0;
  const crosses = walls.some((wall) => points.some((end, k) => k > 0 && crossingOf(points[k - 1], end, wall) !== null));
  if (crosses === (sides[from] === sides[to])) return WRONG_CROSSING * letters;
  let depth = 0;
  for (const wall of crosses ? [] : walls) {
    for (const point of points) depth += Math.max(0, CLEARANCE * letters - distanceToLine(point, wall));
  }
  return depth;
}
