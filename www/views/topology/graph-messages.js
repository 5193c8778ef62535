/** Adds labeled arrows for messages to a graph of nodes. */

import { words } from '../../words/words.js';
import { loadEvents } from '../trace-events.js';

/** @import { Edge, Graph } from '../reports.js' */

const MAX_EVENTS = 2000;

/**
 * @param {Edge} a
 * @param {Edge} b
 */
export const haveSameEnds = (a, b) => [a.from, a.to].every((end) => end === b.from || end === b.to);

/**
 * Replaces each link by the latest message that arrived over it after `since`. A message that first told a node the
 * update keeps its arrow in the tree. The same message in both directions gets two arrows and one label. A lazy link
 * stays beside an IHAVE, and beside any message while only one end has the update. The legend goes, unless IHAVEs are
 * drawn or a crash has broken links.
 * @param {Graph} graph
 * @param {import('../types.js').Source} source
 * @param {Record<string, string>} labels By the name of a kind of message. Other kinds are left out.
 * @param {number} [since]
 * @returns {Promise<Graph>}
 */
export async function withMessages(graph, source, labels, since = 0) {
  const { run } = source;
  const { shown } = run;
  const window = { nodes: [], since: Math.max(0, since - shown.interval), capacity: MAX_EVENTS };
  const events = await loadEvents(source, window);
  let { edges } = graph;
  /** @type {Map<string, Edge>} */
  const sent = new Map();
  for (const { kind, node, peer, message } of events) {
    if (kind !== 'send' || message?.delivery !== 'delivered' || message.due <= since) continue;
    const label = labels[run.protocol?.messages[message.kind].name ?? ''];
    if (!label || (message.carries && shown.heard_at[peer - 1] === message.due)) continue;
    /** @type {Edge} */
    const arrow = { from: String(node), to: String(peer), style: 'message', directed: true, label, minor: false };
    const back = sent.get(`${peer} ${node} ${label}`);
    sent.set(`${node} ${peer} ${label}`, arrow);
    edges = [...edges.filter((edge) => !haveSameEnds(edge, arrow)), arrow, ...(back ? [{ ...back, label: '' }] : [])];
  }
  const showsIHave = 'i-have' in labels;
  const lacks = (/** @type {string} */ id) => graph.vertices.some((one) => one.id === id && one.status === 'stale');
  // The engine reports a message in place of a lazy link, but in addition to an eager one.
  const isAlone = (/** @type {Edge} */ edge) => graph.edges.every((one) => one === edge || !haveSameEnds(one, edge));
  /** @type {Edge[]} */
  const lazy = graph.edges
    .filter((edge) => (edge.style === 'dotted' ? !edges.includes(edge) : edge.style === 'message' && isAlone(edge)))
    .filter(({ from, to }) => showsIHave || lacks(from) !== lacks(to))
    .map((edge) => ({ ...edge, style: 'dotted', directed: false, label: '' }));
  const hasLegend = showsIHave || edges.some(({ style }) => style === 'broken');
  return { ...graph, edges: [...edges, ...lazy], legend: hasLegend ? graph.legend : [] };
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
