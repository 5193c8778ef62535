/** Two siblings' vector clocks, compared counter by counter. */
import { counterText } from '../rows.js';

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
