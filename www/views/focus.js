/** Picks the few nodes that are worth showing. */
import { classOf } from '../engine/frame.js';

/**
 * Returns up to `limit` nodes in ascending order, covering as many different situations as possible: the writer,
 * a crashed node, a suspected one, a stale one, and so on. Low numbers come first, so the choice rarely changes.
 * @param {import('../engine/types.js').Frame} frame
 * @param {number} limit
 */
export function focusNodes(frame, limit) {
  /** @type {Map<string, number>} */
  const examples = new Map();
  /** @type {number[]} */
  const first = [];
  frame.state.forEach((bits, index) => {
    const name = classOf(bits);
    if (name === 'absent') return;
    let situation = frame.parent[index] === 0 ? 'writer' : 'informed';
    if (name === 'down' || name === 'waiting') situation = name;
    if (name !== 'down' && frame.suspect[index] + frame.dead[index] > 0) situation = 'suspected';
    if (!examples.has(situation)) examples.set(situation, index + 1);
    if (first.length < limit) first.push(index + 1);
  });
  return [...new Set([...examples.values(), ...first])].slice(0, limit).sort((a, b) => a - b);
}
