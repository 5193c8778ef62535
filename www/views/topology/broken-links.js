/** Marks the links that a crash, a partition or a cut has broken. */
import { words } from '../../words/words.js';

/** @import { Edge, Graph } from '../reports.js' */

/**
 * Draws a broadcast tree's lazy links to crashed nodes as broken, like its eager ones, and adds them to the legend.
 * @param {Graph} graph
 * @returns {Graph}
 */
export function withBrokenLinks(graph) {
  const crashed = new Set(graph.vertices.filter(({ truth }) => truth === 'crashed').map(({ id }) => id));
  /** @type {Edge[]} */
  const edges = graph.edges.map((edge) =>
    edge.style === 'dotted' && (crashed.has(edge.from) || crashed.has(edge.to)) ? { ...edge, style: 'broken' } : edge,
  );
  if (!edges.some(({ style }) => style === 'broken')) return graph;
  return { ...graph, edges, legend: [...graph.legend, { style: 'broken', label: words.views.deadLink }] };
}

/**
 * Draws the links that a partition or a cut blocks as broken, and adds them to the legend. As on the stage, a link
 * that is cut in only one direction points that way.
 * @param {Graph} graph
 * @param {import('../../engine/types.js').Cuts} cuts
 * @returns {Graph}
 */
export function withCuts(graph, { sides, one_way: ways }) {
  /** @type {(from: number, to: number) => boolean} */
  const isBlocked = (from, to) =>
    sides[from - 1] !== sides[to - 1] ||
    ways.some(([senders, receivers]) => senders.includes(from) && receivers.includes(to));
  /** @type {Edge[]} */
  const edges = graph.edges.map((edge) => {
    if (edge.style === 'message' || edge.style === 'broken') return edge;
    const [from, to] = [Number(edge.from), Number(edge.to)];
    const isCutForward = isBlocked(from, to);
    const isCutBackward = edge.directed ? isCutForward : isBlocked(to, from);
    if (isCutForward === isCutBackward) return isCutForward ? { ...edge, style: 'broken' } : edge;
    const ends = isCutForward ? {} : { from: edge.to, to: edge.from };
    return { ...edge, ...ends, directed: true, style: 'one-way' };
  });
  const marked = new Set(edges.filter((edge, i) => edge !== graph.edges[i]).map(({ style }) => style));
  const legend = graph.legend.filter(({ style }) => !marked.has(style));
  if (marked.has('broken')) legend.push({ style: 'broken', label: words.views.blockedLink });
  if (marked.has('one-way')) legend.push({ style: 'one-way', label: words.views.oneWayLink });
  return { ...graph, edges, legend };
}
