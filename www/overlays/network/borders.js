/** Where a split of the network runs across the stage: as straight as the places of the nodes allow. */
import { countBox, distanceTo } from '../../stage/layout/boxes.js';
import { clockwise } from '../../stage/layout/sides.js';
import { aroundStretches, betweenCells } from './enclosures.js';
import { wallsAroundHub } from './hub-walls.js';

/** @import { Block, Layout } from '../../stage/layout/layout.js' */
/** From one end to the other. @typedef {[x1: number, y1: number, x2: number, y2: number]} Line */

/** Directions that are tried for a straight border. */
const DIRECTIONS = 90;
/** A line beside a block reaches so far above its name, in sizes of the name. */
const ABOVE_NAME = 1.5;

/** @param {Layout} layout @param {number[]} sides  Of each node. @param {{ width: number, height: number }} size @returns {Line[]} */
export function bordersOf(layout, sides, size) {
  if (layout.hub) return wallsAroundHub(layout, layout.hub, sides);
  if (layout.blocks.length > 1) {
    const whole = layout.blocks.every(({ nodes }) => nodes.every((/** @type {number} */ i) => sides[i] === sides[nodes[0]]));
    return whole ? betweenBlocks(layout.blocks, sides) : layout.blocks.flatMap((block) => withinBlock(layout, block, sides));
  }
  // A strip or a column for the count is not part of the cluster.
  const { countRoom, bounds } = layout;
  const line = lineBetween(layout, sides, countRoom && bounds ? { width: bounds.x, height: bounds.y } : size);
  if (layout.groupsSides) {
    if (layout.bar && !layout.barRows) return betweenCells(layout, sides);
    const isHalved = Math.abs(2 * sides.filter((side) => side === sides[0]).length - sides.length) <= 1;
    return line && (isHalved || !layout.track) ? [line] : aroundStretches(layout, sides);
  }
  if (line) return aroundNumber(layout, line);
  if (layout.cells) return betweenDots(layout, layout.cells, sides);
  if (layout.blocks.length === 1) return withinBlock(layout, layout.blocks[0], sides);
  return layout.style === 'ring' && !layout.isPlaced ? throughRing(layout, sides) : [];
}

/**
 * Joins the bars between the sides into one wall, along the ring's long axis. If a side is scattered around the ring,
 * a wall would separate nodes that can talk, so the bars stay apart.
 * @param {Layout} layout
 * @param {number[]} sides
 * @returns {Line[]}
 */
function throughRing(layout, sides) {
  const bars = acrossRing(layout, sides);
  if (bars.length !== new Set(sides).size) return bars;
  const bay = bars.length === 2 ? bayBetween(layout, bars) : null;
  if (bay) return bay;
  const { middle, track } = layout;
  const reach = track ? track.rx - track.ry : 0;
  const clamp = (/** @type {number} */ value, /** @type {number} */ center, /** @type {number} */ limit) =>
    Math.max(center - limit, Math.min(center + limit, value));
  const xs = bars.map(([, , x]) => clamp(x, middle.x, Math.max(0, reach)));
  const ys = bars.map(([, , , y]) => clamp(y, middle.y, Math.max(0, -reach)));
  /** @type {Line[]} */
  const inner = bars.map(([, , x, y], i) => [x, y, xs[i], ys[i]]);
  inner.push([Math.min(...xs), Math.min(...ys), Math.max(...xs), Math.max(...ys)]);
  const visible = inner.flatMap((line) => aroundNumber(layout, line));
  return [...bars, ...visible.filter(([x1, y1, x2, y2]) => Math.hypot(x2 - x1, y2 - y1) > 1)];
}

/**
 * Closes off a few neighbors with a short wall, which leaves the middle to the others. Returns null if there is no room.
 * @param {Layout} layout
 * @param {Line[]} bars Two, each pointing inward.
 * @returns {Line[] | null}
 */
function bayBetween(layout, bars) {
  const { x, y, radius } = layout;
  const [a, b] = bars.map(([x1, y1, x2, y2]) => [x2 + 0.2 * (x2 - x1), y2 + 0.2 * (y2 - y1)]);
  /** @type {Line} */
  const back = [a[0], a[1], b[0], b[1]];
  const points = Array.from({ length: 21 }, (_, k) => [a[0] + ((b[0] - a[0]) * k) / 20, a[1] + ((b[1] - a[1]) * k) / 20]);
  if (points.some(([px, py]) => x.some((_, i) => Math.hypot(x[i] - px, y[i] - py) < 1.1 * radius))) return null;
  /** @type {Line[]} */
  const walls = [[bars[0][0], bars[0][1], a[0], a[1]], back, [bars[1][0], bars[1][1], b[0], b[1]]];
  return walls.flatMap((wall) => aroundNumber(layout, wall, layout.countRoom ? layout.letters : 0)).filter(([x1, y1, x2, y2]) => Math.hypot(x2 - x1, y2 - y1) > 1);
}

/** A line in each gutter between neighbors that may not talk. @param {Block[]} blocks @param {number[]} sides @returns {Line[]} */
function betweenBlocks(blocks, sides) {
  /** @type {Line[]} */
  const lines = [];
  const overlap = (/** @type {number} */ a, /** @type {number} */ b, /** @type {number} */ c, /** @type {number} */ d) => Math.min(b, d) - Math.max(a, c) > 0;
  for (const one of blocks) {
    const right = blocks.filter((other) => other.left >= one.left + one.width && overlap(one.top, one.top + one.height, other.top, other.top + other.height)).sort((a, b) => a.left - b.left)[0];
    const below = blocks.filter((other) => other.top >= one.top + one.height && overlap(one.left, one.left + one.width, other.left, other.left + other.width)).sort((a, b) => a.top - b.top)[0];
    if (right && sides[right.nodes[0]] !== sides[one.nodes[0]]) {
      const x = (one.left + one.width + right.left) / 2;
      lines.push([x, one.top - one.label * ABOVE_NAME, x, one.top + Math.max(one.height, right.height)]);
    }
    if (below && sides[below.nodes[0]] !== sides[one.nodes[0]]) {
      const y = (one.top + one.height + below.top - below.label * ABOVE_NAME) / 2;
      lines.push([one.left, y, one.left + one.width, y]);
    }
  }
  return lines;
}

/** Along the edges of cells, as on squared paper. @param {Layout} layout @param {Block} block @param {number[]} sides @returns {Line[]} */
function withinBlock({ x, y, pitch }, { nodes, width }, sides) {
  const columns = Math.max(1, Math.round(width / pitch));
  const half = pitch / 2;
  /** @type {Line[]} */
  const lines = [];
  for (let k = 0; k < nodes.length; k += 1) {
    const i = nodes[k];
    if ((k + 1) % columns > 0 && k + 1 < nodes.length && sides[nodes[k + 1]] !== sides[i]) lines.push([x[i] + half, y[i] - half, x[i] + half, y[i] + half]);
    if (k + columns < nodes.length && sides[nodes[k + columns]] !== sides[i]) lines.push([x[i] - half, y[i] + half, x[i] + half, y[i] + half]);
  }
  return lines;
}

/**
 * Returns a wall between each two dots of a shape that face each other, also across an empty row or column.
 * @param {Layout} layout
 * @param {{ x: number, y: number }[]} cells
 * @param {number[]} sides
 * @returns {Line[]}
 */
function betweenDots({ x, y, pitch }, cells, sides) {
  const indexes = new Map(cells.map((cell, i) => [`${cell.x} ${cell.y}`, i]));
  /** @type {(i: number, dx: number, dy: number) => Line[]} */
  const wallToward = (i, dx, dy) => {
    const at = (/** @type {number} */ steps) => indexes.get(`${cells[i].x + steps * dx} ${cells[i].y + steps * dy}`);
    const next = at(1) ?? at(2) ?? i;
    if (sides[next] === sides[i]) return [];
    const [midX, midY, half] = [(x[i] + x[next]) / 2, (y[i] + y[next]) / 2, pitch / 2];
    return [[midX - half * dy, midY - half * dx, midX + half * dy, midY + half * dx]];
  };
  return cells.flatMap((_, i) => [...wallToward(i, 1, 0), ...wallToward(i, 0, 1)]);
}

/** A bar across the track between neighbors that may not talk. @param {Layout} layout @param {number[]} sides @returns {Line[]} */
function acrossRing(layout, sides) {
  const { count, x, y, radius, middle } = layout;
  const around = clockwise(layout);
  /** @type {Line[]} */
  const lines = [];
  for (const [k, i] of around.entries()) {
    const next = around[(k + 1) % count];
    if (sides[i] === sides[next]) continue;
    const [px, py] = [(x[i] + x[next]) / 2, (y[i] + y[next]) / 2];
    const far = Math.hypot(x[next] - x[i], y[next] - y[i]) || 1;
    let [dx, dy] = [-(y[next] - y[i]) / far, (x[next] - x[i]) / far];
    if (dx * (middle.x - px) + dy * (middle.y - py) < 0) [dx, dy] = [-dx, -dy];
    lines.push([px - dx * radius, py - dy * radius, px + dx * radius, py + dy * radius]);
  }
  return lines;
}

/** The straight line that keeps two sides apart with the most room, if there is one. @param {Layout} layout @param {number[]} sides @param {{ width: number, height: number }} size @returns {Line | null} */
function lineBetween({ count, x, y, radius }, sides, { width, height }) {
  const [one, ...others] = new Set(sides);
  if (others.length !== 1) return null;
  let best = { room: 1e-6, at: 0, turn: 0 };
  for (let direction = 0; direction < DIRECTIONS; direction += 1) {
    const turn = (Math.PI * direction) / DIRECTIONS;
    const [dx, dy] = [Math.cos(turn), Math.sin(turn)];
    const ends = [{ least: Infinity, most: -Infinity }, { least: Infinity, most: -Infinity }];
    for (let i = 0; i < count; i += 1) {
      const end = ends[sides[i] === one ? 0 : 1];
      const along = x[i] * dx + y[i] * dy;
      if (along < end.least) end.least = along;
      if (along > end.most) end.most = along;
    }
    const [a, b] = ends[0].most < ends[1].most ? ends : [ends[1], ends[0]];
    if (b.least - a.most > best.room + 1e-6) best = { room: b.least - a.most, at: (a.most + b.least) / 2, turn };
  }
  if (best.room <= 2 * radius) return null; // it would run through discs
  const [cos, sin] = [Math.cos(best.turn), Math.sin(best.turn)];
  const [px, py] = [best.at * cos, best.at * sin];
  const edge = 16;
  // How far one may go from there along the border, to the edges of the stage.
  const [fromX, toX] = Math.abs(sin) < 1e-6 ? [-Infinity, Infinity] : [(edge - px) / sin, (width - edge - px) / sin].sort((a, b) => a - b);
  const [fromY, toY] = Math.abs(cos) < 1e-6 ? [-Infinity, Infinity] : [(py - edge) / cos, (py - height + edge) / cos].sort((a, b) => a - b);
  const [from, to] = [Math.max(fromX, fromY), Math.min(toX, toY)];
  return [px + sin * to, py - cos * to, px + sin * from, py - cos * from];
}

/** Nothing crosses the number. @param {Layout} layout @param {Line} line @param {number} [slack]  How far a line may reach into the top or bottom of its box. @returns {Line[]} */
function aroundNumber(layout, [x1, y1, x2, y2], slack = 0) {
  const whole = countBox(layout);
  const box = whole && { ...whole, height: whole.height - 2 * slack };
  if (!box || layout.style !== 'ring') return [[x1, y1, x2, y2]];
  const inside = (/** @type {number} */ t) => distanceTo(box, x1 + (x2 - x1) * t, y1 + (y2 - y1) * t) < 4;
  const steps = Array.from({ length: 201 }, (_, i) => i / 200).filter(inside);
  if (steps.length === 0) return [[x1, y1, x2, y2]];
  const at = (/** @type {number} */ t) => /** @type {const} */ ([x1 + (x2 - x1) * t, y1 + (y2 - y1) * t]);
  return [[x1, y1, ...at(steps[0])], [...at(steps[steps.length - 1]), x2, y2]];
}
