/** The walls of a partition among nodes that stand around a hub. */

/** The inner wall stands at this share of the way from the hub's rim to the nearest node. */
const INNER_SHARE = 0.4;
/** The longest straight piece of the inner wall, in radians. */
const MAX_STEP = 0.2;
const TURN = 2 * Math.PI;

/**
 * Returns a wall between each two neighbors on different sides, and one between the hub and each node on another side.
 * @param {import('../../stage/layout/layout.js').Layout} layout
 * @param {{ index: number, radius: number }} hub
 * @param {number[]} sides
 * @returns {[number, number, number, number][]}
 */
export function wallsAroundHub({ x, y, radius }, hub, sides) {
  const [centerX, centerY] = [x[hub.index], y[hub.index]];
  /** @type {(angle: number, distance: number) => [number, number]} */
  const pointAt = (angle, distance) => [centerX + distance * Math.cos(angle), centerY + distance * Math.sin(angle)];
  const ring = [...x.keys()]
    .filter((i) => i !== hub.index)
    .map((i) => ({
      side: sides[i],
      angle: Math.atan2(y[i] - centerY, x[i] - centerX),
      distance: Math.hypot(x[i] - centerX, y[i] - centerY),
    }));
  const nearest = Math.min(...ring.map(({ distance }) => distance)) - radius;
  const inner = hub.radius + INNER_SHARE * (nearest - hub.radius);
  /** @type {[number, number, number, number][]} */
  const walls = [];
  for (const [k, node] of ring.entries()) {
    const previous = ring[(k + ring.length - 1) % ring.length];
    const next = ring[(k + 1) % ring.length];
    const from = node.angle - ((node.angle - previous.angle + TURN) % TURN) / 2;
    const to = node.angle + ((next.angle - node.angle + TURN) % TURN) / 2;
    if (node.side !== next.side)
      walls.push([...pointAt(to, inner), ...pointAt(to, Math.min(node.distance, next.distance) + radius)]);
    if (node.side === sides[hub.index]) continue;
    for (let angle = from; angle < to; angle += MAX_STEP) {
      walls.push([...pointAt(angle, inner), ...pointAt(Math.min(to, angle + MAX_STEP), inner)]);
    }
  }
  return walls;
}
