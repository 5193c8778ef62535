/** Marks the links that a crash or a partition has broken. */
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
 * Draws the links that a partition blocks as broken, and adds them to the legend.
 * @param {Graph} graph
 * @param {number[]} sides Of each node.
 * @returns {Graph}
 */
export function withPartition(graph, sides) {
  const isBlocked = (/** @type {Edge} */ { from, to, style }) =>
    style !== 'message' && sides[Number(from) - 1] !== sides[Number(to) - 1];
  if (!graph.edges.some(isBlocked)) return graph;
  const legend = graph.legend.filter(({ style }) => style !== 'broken');
  return {
    ...graph,
    edges: graph.edges.map((edge) => (isBlocked(edge) ? { ...edge, style: 'broken' } : edge)),
    legend: [...legend, { style: 'broken', label: words.views.blockedLink }],
  };
}
