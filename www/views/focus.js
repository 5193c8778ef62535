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

/**
 * Parses a list such as "1, 3-5". Returns null if it is malformed, out of range or too long.
 * @param {string} text
 * @param {number} total
 * @param {number} limit
 */
export function parseNodes(text, total, limit) {
  /** @type {Set<number>} */
  const nodes = new Set();
  for (const part of text
    .replace(/\s*[-–]\s*/g, '-')
    .split(/[\s,]+/)
    .filter(Boolean)) {
    const match = /^(\d+)(?:-(\d+))?$/.exec(part);
    const [first, last] = [Number(match?.[1]), Number(match?.[2] ?? match?.[1])];
    if (!(first >= 1 && first <= last && last <= total)) return null;
    for (let node = first; node <= last; node += 1) nodes.add(node);
  }
  return nodes.size <= limit ? [...nodes] : null;
}
