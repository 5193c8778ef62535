/** A key's place on a hash ring, the walk to its replicas, and each replica's copy. */
import { nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { translated, words } from '../../words/words.js';
import { drawRow, LOCAL_STYLE } from '../rows.js';
import {
  COLOR,
  circle,
  disc,
  label,
  legend,
  NARROW,
  paragraph,
  path,
  rectangle,
  STATUS_STYLE,
  translate,
} from '../shapes.js';
import { truncate } from '../text.js';
import { onCircle } from './graph-layout.js';
import { drawNotes } from './graph-notes.js';

/** @import { Graph, Vertex } from '../reports.js' */

const CARD_GAP = 12;
const MIN_NOTES_RADIUS = 120;
/** Room for three replicas and two fallbacks, so that no node moves when a hint appears. */
const MIN_WALKED = 5;

/** @param {Vertex} vertex */
const holdsHint = ({ status, card }) => status === 'hint' || card?.rows.some((row) => row.status === 'hint');

/**
 * Returns how far around the ring each vertex is drawn: in true order, with the key on top, but spaced for legibility.
 * The nodes up to the last one with a card share the right half.
 * @param {Vertex[]} vertices
 */
function turnsOf(vertices) {
  const start = vertices.find(({ shape }) => shape === 'point')?.position ?? 0;
  const offset = (/** @type {Vertex} */ { position }) => ((position ?? 0) - start + 1) % 1;
  const nodes = vertices.filter(({ shape }) => shape !== 'point').sort((a, b) => offset(a) - offset(b));
  const walked = Math.max(nodes.findLastIndex(({ card }) => card) + 1, Math.min(MIN_WALKED, nodes.length - 1));
  const share = Math.max(0.5, (walked + 1) / (nodes.length + 4));
  const step = share / (walked + 1);
  const restStep = (1 - walked * step) / (nodes.length - walked + 1);
  const turn = (/** @type {number} */ i) => (i < walked ? (i + 1) * step : walked * step + (i - walked + 1) * restStep);
  return { nodes, step, restStep, turns: new Map(nodes.map(({ id }, i) => [id, turn(i)])) };
}

/**
 * A replica's role and its copy, side by side if there is room.
 * @param {Vertex} vertex
 * @param {number} width
 * @param {number} minHeight
 */
function drawCopy(vertex, width, minHeight) {
  const { card, node } = vertex;
  const wide = width >= NARROW;
  const hint = holdsHint(vertex);
  const role = translated(card?.title ?? '');
  const style = { size: wide ? 24 : 20, weight: 650 };
  const left = wide ? 230 : 14;
  const named = [words.node(node), role].filter(Boolean).join(' · ');
  const state = vertex.truth === 'crashed' ? ` (${words.views.truth.crashed})` : '';
  const text = wide ? role + state : named;
  const title = paragraph(wide ? 20 : 14, 0, text, (wide ? left - 8 : width) - 20, style);
  let y = 0;
  const rows = (card?.rows ?? []).map((row) => {
    const drawn = drawRow({ ...row, label: '' }, { width: width - left - 10, size: wide ? 26 : 20 });
    y += drawn.height;
    return translate(left, y - drawn.height, drawn.body);
  });
  const content = rows.length > 0 ? rows : label(left, 16, words.views.empty, { color: COLOR.soft });
  y ||= 32;
  const needed = wide ? Math.max(title.height, y) : title.height + y;
  const height = Math.max(minHeight, needed + 10);
  const titleTop = (height - (wide ? title.height : needed)) / 2;
  const body = [
    rectangle({ x: 0, y: 0, width, height }, hint ? STATUS_STYLE.hint : {}),
    translate(0, titleTop, title.body),
    translate(0, wide ? (height - y) / 2 : titleTop + title.height, content),
  ];
  return { body, height };
}

/**
 * Explains the styles of the copies. It is as high as the full list, so that the ring holds still.
 * @param {Graph} graph
 * @param {number} width
 */
export function ringLegend({ vertices }, width) {
  const rows = vertices.flatMap(({ card }) => card?.rows ?? []);
  const used = new Set([...vertices, ...rows, ...rows.flatMap(({ items }) => items)].map(({ status }) => status));
  const entries = /** @type {const} */ (['current', 'new', 'stale']).map((status) => ({
    status,
    text: words.views.status[status],
    swatch: status === 'new' ? LOCAL_STYLE.new : STATUS_STYLE[status],
  }));
  const shown = entries.filter(({ status }) => rows.length > 0 && used.has(status));
  return { body: legend(shown, width).body, height: legend(entries, width).height };
}

/**
 * @param {Graph} graph
 * @param {number} width
 * @param {number} height
 */
export function drawHashRing({ vertices, edges, notes }, width, height) {
  const narrow = width < NARROW;
  const roomy = Math.max(260, Math.min(height, width * 0.46));
  const side = narrow ? Math.min(width, 340) : roomy;
  const radius = side / 2 - 36;
  const center = { x: narrow ? width / 2 : side / 2 - 6, y: (narrow ? side : Math.max(side, height)) / 2 + 8 };
  const { nodes, step, restStep, turns } = turnsOf(vertices);
  const turnOf = (/** @type {string} */ id) => turns.get(id) ?? 0;
  const at = (/** @type {string} */ id) => {
    const { x, y } = onCircle(turnOf(id));
    return { x: center.x + radius * x, y: center.y + radius * y };
  };
  const arcs = edges
    .filter(({ style }) => style !== 'dotted')
    .map(({ from, to }) => {
      const long = Number((turnOf(to) - turnOf(from) + 1) % 1 > 0.5);
      const d = `M${at(from).x} ${at(from).y}A${radius} ${radius} 0 ${long} 1 ${at(to).x} ${at(to).y}`;
      return path(d, { color: COLOR.edge, width: 11 });
    });
  const holders = nodes.filter(({ card }) => card);
  const left = narrow ? 2 : side + width * 0.03;
  const pitch = narrow ? 0 : Math.min(124, (height + CARD_GAP - 4) / holders.length);
  const copies = holders.map((vertex) => drawCopy(vertex, width - left - 2, pitch - CARD_GAP));
  const total = copies.reduce((sum, copy) => sum + copy.height + CARD_GAP, -CARD_GAP);
  let y = narrow ? side + 8 : Math.max(2, (height - total) / 2);
  const cards = copies.map((copy, i) => {
    const [from, top] = [at(holders[i].id), y];
    y += copy.height + CARD_GAP;
    const end = Math.max(top + 16, Math.min(from.y, top + copy.height - 16));
    return [narrow ? nothing : path(`M${from.x} ${from.y}L${left} ${end}`), translate(left, top, copy.body)];
  });
  const keys = vertices
    .filter(({ shape }) => shape === 'point')
    .map((key) => {
      const text = `hash(“${truncate(key.label, side / 2, 22)}”)`;
      const style = /** @type {const} */ ({ size: 22, weight: 650, anchor: 'middle' });
      return [circle(at(key.id), 11, { width: 4 }), label(center.x, center.y - radius - 31, text, style)];
    });
  const discs = nodes.map((vertex) => {
    const size = vertex.card
      ? Math.min(38, 2.3 * radius * step)
      : Math.min(24, 2.8 * radius * Math.min(step, restStep));
    const body = disc(at(vertex.id), size, vertex.status === 'hint' ? { ...vertex, status: 'current' } : vertex);
    if (vertex.card || vertex.truth !== 'running') return body;
    // A node without a copy is faded, so that it does not look stale.
    return [circle(at(vertex.id), size, { fill: COLOR.paper, stroke: 'none' }), svg`<g opacity="0.6">${body}</g>`];
  });
  const ring = circle(center, radius, { fill: 'none', stroke: COLOR.line, width: 8 });
  // The cards already show who holds hints, and a small ring has no room for notes.
  const middle = notes.filter(({ status }) => status !== 'hint' && radius >= MIN_NOTES_RADIUS);
  return {
    body: [ring, arcs, cards, keys, discs, drawNotes(middle, { ...center, x: center.x - 2 }, 2 * radius - 84)],
    height: Math.max(side, y - CARD_GAP + 2),
  };
}
