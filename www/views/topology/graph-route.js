/** Shows, on a network's links, the route that the latest update took, and which links lead to crashed nodes. */
import { words } from '../../words/words.js';

/** @import { Edge, Graph } from '../reports.js' */

/**
 * Turns each link that first brought a node the update into an arrow.
 * @param {Graph} graph
 * @param {ArrayLike<number>} parents Who first told each node, or 0.
 * @returns {Graph}
 */
export function withRoute(graph, parents) {
  const told = (/** @type {string} */ from, /** @type {string} */ to) => parents[Number(to) - 1] === Number(from);
  /** @type {(edge: Edge) => Edge} */
  const mark = (edge) => {
    const { from, to, style } = edge;
    if (style === 'broken') return edge;
    if (told(to, from)) return { ...edge, from: to, to: from, directed: true };
    return { ...edge, directed: told(from, to) };
  };
  const edges = graph.edges.map(mark).sort((a, b) => Number(a.directed) - Number(b.directed));
  /** @type {Graph['legend']} */
  const legend = [];
  if (edges.some(({ directed }) => directed)) legend.push({ style: 'solid', label: words.views.route });
  if (edges.some(({ style }) => style === 'broken')) legend.push({ style: 'broken', label: words.views.deadLink });
  return { ...graph, name: 'route', edges, legend };
}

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
