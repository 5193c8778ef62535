/** Trees of who sent an update to whom. A duplicate message is a leaf. */

/** @typedef {{ node: number, round: number, duplicate: boolean, children: Branch[] }} Branch */

/**
 * Builds the tree of a run that has one update.
 * @param {import('../types.js').Moment} moment
 * @returns {Branch}
 */
export function realTree({ frame, deliveries }) {
  /** @type {(node: number, at: number, duplicate: boolean) => Branch} */
  const branch = (node, at, duplicate) => ({
    node,
    round: Math.ceil(at / frame.interval),
    duplicate,
    children: deliveries
      .filter(({ from }) => from === node && !duplicate)
      .sort((a, b) => a.at - b.at || a.to - b.to)
      .map(({ to, at }) => branch(to, at, frame.parent[to - 1] !== node || frame.heard_at[to - 1] !== at)),
  });
  const writer = frame.heard_at.findIndex((at, i) => at >= 0 && frame.parent[i] === 0);
  return branch(writer + 1, frame.heard_at[writer], false);
}

/**
 * Builds the tree in which every message reaches a new node.
 * @param {number} nodes
 * @param {number} fanout
 * @returns {Branch}
 */
export function idealTree(nodes, fanout, node = 1, round = 0) {
  const children = Array.from({ length: fanout }, (_, i) => (node - 1) * fanout + 2 + i)
    .filter((child) => child <= nodes)
    .map((child) => idealTree(nodes, fanout, child, round + 1));
  return { node, round, duplicate: false, children };
}
