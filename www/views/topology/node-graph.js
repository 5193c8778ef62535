/** A graph of nodes and their links: a network's shape, or a broadcast tree. */
import { placeNames } from '../../stage/layout/name-boxes.js';
import { nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { translated } from '../../words/words.js';
import { arrow, COLOR, cross, disc, GLOW_STYLE, glow, label, legend, NARROW, pill, toward } from '../shapes.js';
import { FONT, textWidth } from '../text.js';

/** @import { Edge, Graph } from '../reports.js' */
/** @import { LineStyle, Point } from '../shapes.js' */
/** @typedef {{ centers: Map<string, Point>, radius: number, width: number, height: number }} Layout */

/** @type {Record<Edge['style'], LineStyle & { width: number }>} */
export const EDGE_STYLE = {
  solid: { color: COLOR.current, width: 5 },
  dotted: { color: COLOR.edge, width: 3, dash: '2 9' },
  lit: { color: COLOR.current, width: 8 },
  broken: { color: COLOR.line, width: 5 },
  'one-way': { color: COLOR.edge, width: 4, dash: '12 10' },
  compare: { color: COLOR.edge, width: 5 },
  message: { color: COLOR.edge, width: 3.5 },
};

const MAX_MINOR_EDGES = 4;
/** More broken links are a partition or a crash, which have marks of their own. */
const MAX_CROSSES = 4;
const MIN_LEGEND_WIDTH = 150;
/** Beyond this many edges, all are straight and thin. */
const DENSE = 60;
/** Offsets of a curve's control point to try, in disc radii. */
const BENDS = [0, 2, -2, 3.5, -3.5, 5, -5, 7, -7, 9, -9, 12, -12];
const SAMPLES = Array.from({ length: 15 }, (_, i) => (i + 1) / 16);

/**
 * @param {Point} a
 * @param {Point} b
 */
const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

/**
 * Finds the flattest curve that stays on the canvas and clears the other discs and the middles of `rivals`.
 * @param {Point} from
 * @param {Point} to
 * @param {Layout} layout
 * @param {{ rivals: Point[], branches: Point[], lines: Point[], labeled: boolean }} constraints
 *   `branches` are also avoided, and a label avoids the points on other `lines`.
 */
function route(from, to, { centers, radius, width, height }, { rivals, branches, lines, labeled }) {
  const discs = [...centers.values()];
  const obstacles = discs.filter((point) => point !== from && point !== to);
  const clearance = labeled ? 1.5 * radius : radius + 4;
  let best = { via: from, middle: from, points: [from], cost: Infinity };
  for (const bend of BENDS) {
    const offset = (bend * radius) / (distance(from, to) || 1);
    const via = {
      x: (from.x + to.x) / 2 + (to.y - from.y) * offset,
      y: (from.y + to.y) / 2 - (to.x - from.x) * offset,
    };
    const at = (/** @type {number} */ t) => ({
      x: (1 - t) ** 2 * from.x + 2 * t * (1 - t) * via.x + t ** 2 * to.x,
      y: (1 - t) ** 2 * from.y + 2 * t * (1 - t) * via.y + t ** 2 * to.y,
    });
    const middle = at(0.5);
    const near = (/** @type {Point} */ point, reach = 0) =>
      Math.abs(point.x - middle.x) < 56 + reach && Math.abs(point.y - middle.y) < 24 + reach;
    const points = SAMPLES.map(at);
    const margin = labeled ? 56 : 0;
    const outside = middle.x < margin || middle.x > width - margin || points.some(({ y }) => y < 16 || y > height - 16);
    const cost =
      obstacles.filter((one) => points.some((point) => distance(point, one) < clearance)).length +
      branches.filter((one) => points.some((point) => distance(point, one) < radius / 2)).length +
      (labeled && lines.some((one) => near(one)) ? 0.5 : 0) +
      2 * rivals.filter((one) => near(one, labeled ? 24 : 0)).length +
      2 * (labeled ? discs.filter((one) => near(one, radius)).length : 0) +
      (outside ? 10 : 0);
    if (cost < best.cost) best = { via, middle, points, cost };
    if (cost === 0) break;
  }
  return best;
}

/**
 * On a narrow tree, labels would cover the arrows. If all messages have the same one, returns it as a legend for the
 * corner beside the root.
 * @param {Graph} graph
 * @param {Layout} layout
 */
function messageLegend({ layout, edges }, { centers, radius, width }) {
  const labeled = edges.filter(({ label }) => label);
  const isUniform = labeled.every(({ style, label }) => style === 'message' && label === labeled[0].label);
  if (layout !== 'tree' || width >= NARROW || labeled.length === 0 || !isUniform) return undefined;
  const room = [...centers.values()].sort((a, b) => a.y - b.y || a.x - b.x)[0].x - radius;
  const sample = arrow({ x: 2, y: 0 }, { x: 42, y: 0 }, EDGE_STYLE.message);
  return room < MIN_LEGEND_WIDTH ? undefined : legend([{ text: translated(labeled[0].label), sample }], room).body;
}

/**
 * Draws the names that have room beside their nodes.
 * @param {Graph} graph
 * @param {Layout} layout
 */
function drawNames({ vertices, edges, names = [] }, { centers, ...room }) {
  if (names.length === 0) return nothing;
  const centerOf = (/** @type {string} */ id) => centers.get(id) ?? { x: 0, y: 0 };
  const nodes = new Map(vertices.map(({ id, node }) => [id, { ...centerOf(id), name: names[node - 1] ?? '' }]));
  const links = edges.map(({ from, to }) => [from, to].map((id) => nodes.get(id) ?? centerOf(id)));
  const boxes = placeNames([...nodes.values()], links, { ...room, fontSize: FONT, widthOf: textWidth });
  return boxes.map(({ x, y, text }) => label(x, y, text, { weight: 600, anchor: 'middle', halo: true }));
}

/**
 * Returns where a line's label stands. In a tree, it moves along its line, away from a crossing.
 * @param {{ middle: Point, points: Point[] }} line
 * @param {{ points: Point[] }[]} lines
 * @param {Graph} graph
 */
function labelPlace({ middle, points }, lines, { layout }) {
  const others = lines.flatMap((one) => (one.points === points ? [] : one.points));
  const isClear = (/** @type {Point} */ at) =>
    others.every(({ x, y }) => Math.abs(x - at.x) > 110 || Math.abs(y - at.y) > 40);
  return (layout === 'tree' && [middle, points[5], points[9]].find((at) => at && isClear(at))) || middle;
}

/**
 * @param {Graph} graph
 * @param {Layout} layout
 */
export function drawNodeGraph(graph, layout) {
  const { centers, radius } = layout;
  const crowded = graph.layout === 'tree' && graph.edges.filter(({ minor }) => minor).length > MAX_MINOR_EDGES;
  const edges = graph.edges
    .filter(({ minor }) => !(minor && crowded))
    .sort((a, b) => Number(a.style === 'message') - Number(b.style === 'message'));
  const branchEnds = graph.vertices.flatMap(({ id, parent }) => {
    const [child, above] = [centers.get(id), centers.get(parent ?? '')];
    return child && above ? [[child, above]] : [];
  });
  const key = messageLegend(graph, layout);
  const hasCrosses =
    graph.name === 'neighbors' && edges.filter(({ style }) => style === 'broken').length <= MAX_CROSSES;
  const dense = edges.length > DENSE;
  const thinning = Math.max(0.15, Math.min(1, radius / 30, 24 / edges.length));
  /** @type {{ ends: Point[], via: Point, middle: Point, points: Point[], text: string }[]} */
  const routed = [];
  const lines = edges.map((edge) => {
    const [from, to] = [centers.get(edge.from), centers.get(edge.to)];
    if (!from || !to) return nothing;
    const text = key ? '' : translated(edge.label);
    let via = toward(from, to, distance(from, to) / 2);
    const isBranch = branchEnds.some((ends) => ends.includes(from) && ends.includes(to));
    // An unlabeled message back along a drawn one shares its path, which gives one line with two heads.
    const forth =
      edge.style === 'message' && !edge.label && routed.find(({ ends }) => ends[0] === to && ends[1] === from);
    if (forth) via = forth.via;
    else if (text || !(dense || isBranch)) {
      const branches = branchEnds
        .filter((ends) => !ends.includes(from) && !ends.includes(to))
        .map(([a, b]) => toward(a, b, distance(a, b) / 2));
      const rivals = routed.filter((one) => (text && one.text) || (one.ends.includes(from) && one.ends.includes(to)));
      const found = route(from, to, layout, {
        rivals: rivals.map(({ middle }) => middle),
        branches,
        lines: routed.flatMap(({ points }) => points),
        labeled: text !== '',
      });
      routed.push({ ends: [from, to], ...found, text });
      via = found.via;
    }
    // A link of the network carries nothing, so it is gray and its head is open.
    const isLink = edge.style === 'solid' && graph.name === 'neighbors';
    const style = isLink ? { color: COLOR.edge, width: 4 } : EDGE_STYLE[edge.style];
    const head = edge.directed && edge.style !== 'broken' && (isLink || edge.style === 'one-way' ? 'open' : true);
    const [start, end] = [
      toward(from, via, radius + (edge.style === 'message' ? 12 : 0)),
      toward(to, via, radius + (head ? 3 : 0)),
    ];
    // In the middle, a cross could also lie on other links.
    const mark = hasCrosses && edge.style === 'broken' && toward(start, via, distance(start, via) / 2);
    return svg`<g data-edge="${edge.from} ${edge.to}" data-style=${edge.style}>
      ${edge.style === 'lit' ? glow(arrow(start, end, { color: GLOW_STYLE.fill, width: 22, via, head: false })) : nothing}
      ${arrow(start, end, { ...style, width: style.width * thinning, via, head })}
      ${mark ? cross(mark, radius / 3) : nothing}</g>`;
  });
  return [
    lines,
    key ?? nothing,
    drawNames(graph, layout),
    graph.vertices.map((vertex) => disc(centers.get(vertex.id) ?? { x: 0, y: 0 }, radius, vertex)),
    routed.filter(({ text }) => text).map((one) => pill(labelPlace(one, routed, graph), one.text, COLOR.edge)),
  ];
}
