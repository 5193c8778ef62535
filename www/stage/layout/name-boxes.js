/** Finds room for the nodes' names beside them, for the stage and the Topology view. */
import { distanceTo, LINE_HEIGHT, overlaps } from './boxes.js';

/** @import { Box } from './boxes.js' */
/** @import { Point } from './paths.js' */
/** @typedef {Point & { name: string }} NamedNode `name` is '' for a node that has none. */
/** @typedef {Box & { text: string }} NameBox */
/**
 * @typedef {object} Room
 * @property {number} width
 * @property {number} height
 * @property {number} radius Of a node.
 * @property {number} fontSize
 * @property {(text: string) => number} widthOf
 * @property {Box[]} [taken]
 * @property {number} [maxWidth] In ems. A longer name is shortened.
 */

/** In ems: the widest name, its distance from its node, and the least distance from anything else. */
const MAX_WIDTH = 9;
const GAP = 0.2;
const CLEARANCE = 0.25;
/** Below, right, above and left, and then the diagonals. */
const ANGLES = [2, 0, 6, 4, 1, 3, 7, 5].map((eighths) => (eighths * Math.PI) / 4);
/** A place is clear of a link that leaves its node at least this far from its direction. */
const CLEAR_ANGLE = Math.PI / 3;

/**
 * Shortens a name with an ellipsis, between whole characters.
 * @param {string} name
 * @param {Room} room
 */
function shortened(name, { fontSize, widthOf, maxWidth = MAX_WIDTH }) {
  const fits = (/** @type {string} */ text) => widthOf(text) <= maxWidth * fontSize;
  if (fits(name)) return name;
  let kept = '';
  for (const character of name) {
    if (!fits(`${kept}${character}…`)) break;
    kept += character;
  }
  return `${kept.trimEnd()}…`;
}

/**
 * Returns the places around a node, those that are clear of its links first.
 * @param {NamedNode} node
 * @param {Point[]} neighbors
 * @param {Room} room
 * @returns {NameBox[]}
 */
function placesAround({ x, y, name }, neighbors, room) {
  const text = shortened(name, room);
  const width = room.widthOf(text);
  const height = LINE_HEIGHT * room.fontSize;
  const reach = room.radius + GAP * room.fontSize;
  const links = neighbors.map((other) => Math.atan2(other.y - y, other.x - x));
  const directions = ANGLES.map((angle) => ({
    angle,
    clearance: Math.min(CLEAR_ANGLE, ...links.map((link) => Math.acos(Math.cos(link - angle)))),
  }));
  directions.sort((a, b) => b.clearance - a.clearance);
  return directions.map(({ angle }) => ({
    text,
    x: x + reach * Math.cos(angle) + (Math.round(Math.cos(angle)) * width) / 2,
    y: y + reach * Math.sin(angle) + (Math.round(Math.sin(angle)) * height) / 2,
    width,
    height,
  }));
}

/**
 * Returns the names that fit. Nodes with more links choose first.
 * @param {NamedNode[]} nodes
 * @param {Point[][]} edges Each has two ends: the objects in `nodes`, or points that are out of sight.
 * @param {Room} room
 */
export function placeNames(nodes, edges, room) {
  const { width, height, radius, fontSize, taken = [] } = room;
  const clearance = CLEARANCE * fontSize;
  // A name that is as close to another node would seem to be that node's.
  const leastDistance = radius + GAP * fontSize + clearance;
  /** @type {NameBox[]} */
  const placed = [];
  /** @type {(box: Box, others: Point[]) => boolean} */
  const isFree = (box, others) => {
    if (box.x < box.width / 2 || box.x + box.width / 2 > width) return false;
    if (box.y < box.height / 2 || box.y + box.height / 2 > height) return false;
    if (others.some(({ x, y }) => distanceTo(box, x, y) <= leastDistance)) return false;
    return ![...taken, ...placed].some((other) => overlaps(box, other, clearance));
  };
  const arcs = edges.flatMap((ends) => [ends, ends.toReversed()]);
  const arcsFrom = Map.groupBy(arcs, ([from]) => from);
  const neighborsOf = (/** @type {Point} */ node) => (arcsFrom.get(node) ?? []).map(([, to]) => to);
  const named = nodes.filter(({ name }) => name).sort((a, b) => neighborsOf(b).length - neighborsOf(a).length);
  for (const node of named) {
    const nearby = nodes.filter((other) => Math.abs(other.y - node.y) < 2 * leastDistance + LINE_HEIGHT * fontSize);
    const others = nearby.filter((other) => other !== node);
    const box = placesAround(node, neighborsOf(node), room).find((place) => isFree(place, others));
    if (box) placed.push(box);
  }
  return placed;
}
