/** Two siblings' vector clocks, compared counter by counter. */
import { words } from '../../words/words.js';
import { drawCard } from '../card.js';
import { counterText, neutralRow } from '../rows.js';
import { COLOR, label, paragraph, translate } from '../shapes.js';

/** @import { Vertex } from '../reports.js' */

/** @param {Vertex} vertex */
const clockOf = ({ card }) => card?.rows[0]?.clock ?? [];

/**
 * @param {Vertex} vertex
 * @param {number} node
 */
const counterOf = (vertex, node) => clockOf(vertex).find((entry) => entry.node === node)?.counter ?? 0;

/**
 * Returns a text such as "n2: 2 > 1" for each counter that differs.
 * @param {Vertex} a
 * @param {Vertex} b
 */
export function compareCounters(a, b) {
  return clockOf(a).flatMap((entry) => {
    const other = counterOf(b, entry.node);
    const isBehind = entry.counter < other;
    return entry.counter === other ? [] : { isBehind, text: `${counterText(entry)} ${isBehind ? '<' : '>'} ${other}` };
  });
}

/**
 * Whether each clock is ahead in some counter. Two writes through one node can be siblings without that.
 * @param {Vertex} a
 * @param {Vertex} b
 */
export const areConcurrent = (a, b) => new Set(compareCounters(a, b).map(({ isBehind }) => isBehind)).size === 2;

/**
 * Returns how each counter of a merged version follows from its parents: "n2: max(2, 1) + 1 = 3".
 * @param {Vertex} merged
 * @param {Vertex[]} parents
 */
export function deriveCounters(merged, parents) {
  return clockOf(merged).map(({ node, counter }) => {
    const inherited = parents.map((parent) => counterOf(parent, node));
    const added = counter - Math.max(...inherited);
    return `n${node}: max(${inherited.join(', ')})${added > 0 ? ` + ${added}` : ''} = ${counter}`;
  });
}

/**
 * Draws a node's own version and its sibling, each with the counter that keeps it from replacing the other.
 * @param {Vertex[]} pair The node's own version comes first.
 * @param {number} width
 * @param {number} height
 */
export function drawClockComparison(pair, width, height) {
  const { owners, covers, no } = words.code.siblings;
  const [size, gap] = height < 380 ? [22, 12] : [28, 34];
  let y = 0;
  const body = pair.map((vertex, side) => {
    const rows = vertex.card?.rows.map((row) => ({ ...neutralRow(row), label: '' })) ?? [];
    const card = drawCard({ title: '', omitted: 0, rows }, { width: width - 124, size, clockBelow: true });
    const behind = compareCounters(vertex, pair[1 - side]).find(({ isBehind }) => isBehind);
    const test = `${covers(owners[side], owners[1 - side])} ${no(behind?.text ?? '')}`;
    const verdict = paragraph(2, card.height + 10, test, width - 4, { size: size - 2, weight: 650 });
    const top = y;
    y += card.height + verdict.height + 10 + gap;
    const name = label(2, card.height / 2, owners[side], { size, weight: 650, color: COLOR.soft });
    return translate(0, top, [name, translate(120, 2, card.body), verdict.body]);
  });
  return { body: translate(0, Math.max(0, height - y + gap) / 2, body), height: y - gap };
}
