/** Cards in layers, from top to bottom: the versions of a value, and which descends from which. */
import { nothing } from '../../vendor/lit-html-3.3.3.js';
import { translated, words } from '../../words/words.js';
import { drawCard, fittingSize } from '../card.js';
import { neutralRow } from '../rows.js';
import { arrow, COLOR, disc, label, paragraph, path, translate, wall } from '../shapes.js';
import { textWidth } from '../text.js';
import { areConcurrent, compareCounters, deriveCounters } from './clock-comparison.js';
import { noteText } from './graph-notes.js';

/** @import { Edge, Graph, Vertex } from '../reports.js' */
/** @import { Box } from '../shapes.js' */

const MIN_GAP = 44;
const MAX_GAP = 110;
const MIN_LAYER_HEIGHT = 140;
/** From this width on there is room for the writers' discs and for notes between two siblings. */
const WIDE = 1000;

/**
 * Grays out a version that a later one has replaced, and underlines the counter that a version's write raised.
 * @param {Vertex} vertex
 * @param {boolean} isReplaced
 * @returns {Vertex}
 */
function styled({ card, ...vertex }, isReplaced) {
  const rows = (card?.rows ?? []).map((row) => ({
    ...(isReplaced ? neutralRow(row) : row),
    clock: row.clock.map((entry) => ({ ...entry, changed: !isReplaced && entry.node === vertex.node })),
  }));
  return { ...vertex, card: card && { ...card, rows } };
}

/** @param {Vertex} vertex */
const cardOf = ({ card }) => ({
  title: '',
  omitted: card?.omitted ?? 0,
  omitted_alive: card?.omitted_alive ?? 0,
  rows: card?.rows.map((row) => ({ ...row, label: '' })) ?? [],
});

/**
 * @param {Edge} edge
 * @param {Box} parent
 * @param {Box} child
 * @param {number} width
 * @param {boolean} labeled
 */
function drawEdge(edge, parent, child, width, labeled) {
  const shift = child.x + child.width / 2 - (parent.x + parent.width / 2);
  const lean = Math.abs(shift) < 1 ? 0 : Math.sign(shift) * 0.2;
  const from = { x: parent.x + parent.width * (0.5 + lean), y: parent.y + parent.height + 2 };
  const to = { x: child.x + child.width * (0.5 - lean), y: child.y - 11 };
  const onLeft = (from.x + to.x) / 2 < width / 2 - 1;
  const x = onLeft ? Math.min(from.x, to.x) - 16 : Math.max(from.x, to.x) + 16;
  const style = /** @type {const} */ ({ size: width < WIDE ? 20 : 24, anchor: onLeft ? 'end' : 'start' });
  const text = paragraph(x, 0, labeled ? translated(edge.label) : '', onLeft ? x : width - x, style);
  return [arrow(from, to, { head: 'open' }), translate(0, (from.y + child.y - text.height) / 2, text.body)];
}

/**
 * Labels a replaced version on its outer side. Without room there, two siblings share a label between them.
 * @param {number} x The card's center.
 * @param {number} y
 * @param {number} cardWidth
 * @param {number} width
 */
function drawReplaced(x, y, cardWidth, width) {
  const text = words.views.replaced;
  const onLeft = x < width / 2;
  const margin = (onLeft ? x : width - x) - cardWidth / 2 - 10;
  const style = { color: COLOR.soft };
  if (textWidth(text) < margin) {
    return label(onLeft ? margin : width - margin, y, text, { ...style, anchor: onLeft ? 'end' : 'start' });
  }
  const fitsBetween = onLeft && textWidth(text) + 16 < width - 2 * x - cardWidth;
  if (!fitsBetween) return nothing;
  const [edge, reach] = [x + cardWidth / 2, textWidth(text) / 2 + 6];
  return [
    path(`M${edge} ${y}H${width / 2 - reach}M${width / 2 + reach} ${y}H${width - edge}`),
    label(width / 2, y, text, { ...style, anchor: 'middle' }),
  ];
}

/**
 * A wall between two siblings whose writers cannot reach each other.
 * @param {number} x
 * @param {number} y
 * @param {number} height
 * @param {boolean} labeled
 */
const drawPartition = (x, y, height, labeled) => [
  wall(`M${x} ${y - height / 2}v${height}`),
  label(x, y - height / 2 - 24, labeled ? words.views.partition : '', { size: 28, weight: 700, anchor: 'middle' }),
];

/**
 * Compares two siblings' counters in the space between them.
 * @param {Vertex[]} pair
 * @param {number} x
 * @param {number} y
 * @param {number} height Of their cards.
 */
function drawVerdict([left, right], x, y, height) {
  const counters = compareCounters(left, right);
  const size = Math.max(20, Math.min(34, height / counters.length / 1.35));
  const style = /** @type {const} */ ({ size, weight: 700, anchor: 'middle' });
  return [
    counters.map(({ text }, i) => label(x, y + (i - (counters.length - 1) / 2) * size * 1.35, text, style)),
    label(x, y + height / 2 + 36, words.code.siblings.kept, style),
  ];
}

/**
 * Shows beside a merged version where its counters come from, if there is room.
 * @param {string[]} lines
 * @param {Box} box
 * @param {number} width
 */
function drawDerivation(lines, box, width) {
  const x = box.x + box.width + 18;
  const size = [28, 22].find(
    (one) => lines.length * one * 1.4 <= box.height && lines.every((line) => x + textWidth(line, one) < width),
  );
  if (!size) return nothing;
  const y = (/** @type {number} */ i) => box.y + box.height / 2 + (i - (lines.length - 1) / 2) * size * 1.4;
  return lines.map((line, i) => label(x, y(i), line, { size, weight: 650 }));
}

/**
 * Draws the latest layers that fit, and at least three.
 * @param {Graph} graph
 * @param {number} width
 * @param {number} height
 */
export function drawLayers({ vertices, edges, notes, sides = [] }, width, height) {
  const isReplaced = (/** @type {Vertex} */ { id, status }) =>
    status !== 'neutral' && edges.some(({ from }) => from === id);
  const sorted = vertices
    .map((vertex) => styled(vertex, isReplaced(vertex)))
    .sort((a, b) => Number(a.layer) - Number(b.layer));
  const shown = Math.max(3, Math.floor(height / MIN_LAYER_HEIGHT));
  const layers = [...Map.groupBy(sorted, ({ layer }) => layer).values()].slice(-shown);
  const pair = width >= WIDE ? layers.findLast((layer) => layer.length === 2) : undefined;
  const newest = layers.at(-1) ?? [];
  const isSplit = newest.length === 2 && sides[newest[0].node - 1] !== sides[newest[1].node - 1];
  const isJudged = pair === newest && !isSplit && notes.length > 0 && areConcurrent(newest[0], newest[1]);
  const footer = isJudged ? '' : notes.map(noteText).join(' · ');
  const room = height - (isJudged ? 60 : footer ? 40 : 4);
  const optionsOf = (/** @type {Vertex[]} */ layer) => ({
    width: layer === pair ? width * 0.31 : width / layer.length - 12,
    maxHeight: (room + MIN_GAP) / layers.length - MIN_GAP,
    size: Math.max(22, Math.min(30, (room / layers.length - MIN_GAP - 20) / 3.4)),
    shrink: true,
    clockBelow: true,
  });
  const size = Math.min(...layers.map((layer) => fittingSize(layer.map(cardOf), optionsOf(layer))));
  const cards = layers.map((layer) => layer.map((vertex) => drawCard(cardOf(vertex), { ...optionsOf(layer), size })));
  const heights = cards.map((layer) => Math.max(...layer.map((card) => card.height)));
  const spare = room - heights.reduce((sum, one) => sum + one, 0);
  const gap = Math.max(MIN_GAP, Math.min(MAX_GAP, spare / Math.max(1, layers.length - 1)));
  /** @type {Map<string, Box>} */
  const boxes = new Map();
  let y = 2;
  const drawn = layers.map((layer, depth) => {
    const middle = y + heights[depth] / 2;
    const row = layer.map((vertex, i) => {
      const card = cards[depth][i];
      const x = (width * (i + 0.5)) / layer.length;
      boxes.set(vertex.id, { ...card, x: x - card.width / 2, y });
      const writer = { x: i === 0 ? 42 : width - 42, y: middle };
      const tie = [path(`M${writer.x} ${middle}H${x}`), disc(writer, 40, { ...vertex, status: 'neutral' })];
      const body = translate(x - card.width / 2, y, card.body);
      if (!isReplaced(vertex)) return [layer === pair && isSplit && vertex.node ? tie : nothing, body];
      return [body, drawReplaced(x, middle, card.width, width)];
    });
    y += heights[depth] + gap;
    if (isSplit)
      return [
        row,
        layer === newest ? drawPartition(width / 2, middle, heights[depth], layer === pair && depth > 0) : nothing,
      ];
    return [row, layer === pair && isJudged ? drawVerdict(layer, width / 2, middle, heights[depth]) : nothing];
  });
  const arrows = edges.map((edge) => {
    const [parent, child] = [boxes.get(edge.from), boxes.get(edge.to)];
    if (!parent || !child) return nothing;
    const incoming = edges.filter((one) => one.to === edge.to);
    const labeled = incoming.findLast((one) => one.label === edge.label) === edge;
    if (incoming.length !== 2 || !pair || !labeled) return drawEdge(edge, parent, child, width, labeled);
    const between = label(width / 2, child.y - gap + 8, translated(edge.label), { size: 24, anchor: 'middle' });
    return [drawEdge(edge, parent, child, width, false), between];
  });
  const parents = sorted.filter(({ id }) => edges.some(({ from, to }) => from === id && to === newest[0].id));
  const merged = newest.length === 1 && parents.length > 1 && boxes.get(newest[0].id);
  const derivation = merged
    ? drawDerivation([`${words.node(newest[0].node)}:`, ...deriveCounters(newest[0], parents)], merged, width)
    : nothing;
  const bottom = Math.max(0, y - gap) + (isJudged ? 56 : 0);
  const note = label(width / 2, bottom + 22, footer, { size: 24, weight: 650, anchor: 'middle' });
  return { body: [arrows, drawn, derivation, note], height: bottom + (footer ? 38 : 2) };
}
