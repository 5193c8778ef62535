/** Close-ups of a version graph: what a clock's counters mean, and the application's part in a merge. */
import { words } from '../../words/words.js';
import { drawCard } from '../card.js';
import { counterText, drawRow, neutralRow } from '../rows.js';
import { arrow, COLOR, disc, label, NARROW, paragraph, path, rectangle, translate } from '../shapes.js';

/** @import { Graph, Row, Vertex } from '../reports.js' */

/** @param {Vertex} vertex */
const rowsOf = ({ card }) => card?.rows.map((row) => ({ ...neutralRow(row), label: '' })) ?? [];

/** @param {Graph} graph */
const newestOf = ({ vertices }) => vertices.reduce((a, b) => (Number(b.layer) > Number(a.layer) ? b : a));

/**
 * Draws the newest version large, with a line from each counter to its node.
 * @param {Graph} graph
 * @param {number} width
 * @param {number} height
 */
export function drawCounters(graph, width, height) {
  const [row] = rowsOf(newestOf(graph));
  const [size, pitch] = width < NARROW ? [36, 124] : [56, 196];
  const items = drawRow({ ...row, clock: [] }, { width, size });
  const cardWidth = Math.max(items.width, row.clock.length * pitch) + 48;
  const clockY = items.height + 14 + size * 0.8;
  const cardHeight = clockY + size;
  const column = Math.min(420, width / row.clock.length);
  const nodeY = cardHeight + 120;
  const counters = row.clock.map((entry, i) => {
    const offset = i - (row.clock.length - 1) / 2;
    const [x, nodeX] = [offset * pitch, offset * column];
    const text = `${i === 0 ? '[' : ''}${counterText(entry)}${i === row.clock.length - 1 ? ']' : ','}`;
    const style = /** @type {const} */ ({ size: size * 0.56, weight: 650, anchor: 'middle' });
    return [
      label(x, clockY, text, { size, anchor: 'middle' }),
      path(`M${x} ${clockY + size * 0.65}L${nodeX} ${nodeY}`, { width: 3 }),
      disc({ x: nodeX, y: nodeY }, 44, { node: entry.node }),
      paragraph(nodeX, nodeY + 54, words.views.writesThrough(entry.counter, entry.node), column - 12, style).body,
    ];
  });
  const needed = nodeY + 116;
  const body = [
    rectangle({ x: -cardWidth / 2, y: 2, width: cardWidth, height: cardHeight }),
    translate(-items.width / 2, 14, items.body),
    counters,
  ];
  return { body: translate(width / 2, Math.max(0, height - needed) / 2, body), height: needed };
}

/**
 * Draws the newest version's parents, the application that combines their items, and the version that it writes.
 * @param {Graph} graph
 * @param {number} width
 * @param {number} height
 */
export function drawApplicationMerge(graph, width, height) {
  const say = words.views.application;
  const merged = newestOf(graph);
  const parents = graph.vertices.filter(({ id }) =>
    graph.edges.some(({ from, to }) => from === id && to === merged.id),
  );
  const size = width < NARROW ? 22 : 30;
  const cardOf = (/** @type {Row[]} */ rows, /** @type {number} */ room, title = '', frame = {}) =>
    drawCard({ title, omitted: 0, rows }, { width: room, size, shrink: true, frame });
  const siblings = parents.map((parent) => cardOf(rowsOf(parent), width / parents.length - 12));
  const application = cardOf(rowsOf(merged), width - 4, say.combines, {
    fill: COLOR.wash,
    stroke: COLOR.ink,
    width: 4,
  });
  const stored = cardOf(merged.card?.rows.map((row) => ({ ...row, label: '' })) ?? [], width - 4);
  const top = Math.max(0, ...siblings.map((card) => card.height));
  const gap = Math.max(60, Math.min(120, (height - top - application.height - stored.height - 4) / 2));
  const [middle, bottom] = [top + gap, top + 2 * gap + application.height];
  const place = (/** @type {typeof stored} */ card, /** @type {number} */ x, /** @type {number} */ y) =>
    translate(x - card.width / 2, y, card.body);
  const style = { size: Math.max(20, size - 4) };
  const reads = siblings.map((card, i) => {
    const x = (width * (i + 0.5)) / siblings.length;
    const end = { x: (x + width * 1.5) / 4, y: middle - 5 };
    return [place(card, x, 0), arrow({ x, y: top + 2 }, end, { head: 'open' })];
  });
  const writes = paragraph(width / 2 + 18, 0, say.writes(merged.node), width / 2 - 20, style);
  const body = [
    reads,
    label(width / 2, top + gap * 0.3, say.reads, { ...style, anchor: 'middle' }),
    place(application, width / 2, middle),
    arrow({ x: width / 2, y: bottom - gap + 2 }, { x: width / 2, y: bottom - 5 }, { head: 'open' }),
    translate(0, bottom - (gap + writes.height) / 2, writes.body),
    place(stored, width / 2, bottom),
  ];
  return { body: translate(0, 2, body), height: bottom + stored.height + 4 };
}
