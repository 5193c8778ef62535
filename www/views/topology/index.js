/** The Topology view: any graph that a run reports, drawn according to its layout. */
import { nothing } from '../../vendor/lit-html-3.3.3.js';
import { translated, words } from '../../words/words.js';
import { windowStart } from '../affected.js';
import { describeCard } from '../card.js';
import { neutralRow, withPlainClock } from '../rows.js';
import { COLOR, heading, legend, paragraph, translate } from '../shapes.js';
import { withBrokenLinks, withCuts } from './broken-links.js';
import { layOut, prepareLayout } from './graph-layout.js';
import { barBytes, drawBars, noteText } from './graph-notes.js';
import { drawHashRing, ringLegend } from './hash-ring.js';
import { drawHashTrees, hashLegend } from './hash-trees.js';
import { drawLayers } from './layers.js';
import { linkEditor, MAX_EDITABLE_NODES } from './link-editor.js';
import { drawNodeGraph, EDGE_STYLE } from './node-graph.js';

/** @import { Graph } from '../reports.js' */
/** @import { Canvas, TopologySpec, ViewKind } from '../types.js' */

const MAX_DESCRIBED_EDGES = 60;
const MIN_HEIGHT = 220;
export const MAX_WHOLE_MESH = 12;

/** @param {Graph} graph */
function describe({ vertices, edges, notes, bars, legend: meanings }) {
  const say = words.views;
  const names = new Map(vertices.map(({ id, label }) => [id, label || id]));
  const links = edges.slice(0, MAX_DESCRIBED_EDGES).map(({ from, to, directed, label, style }) => {
    const meaning = translated(label || (meanings.find((one) => one.style === style)?.label ?? ''));
    return `${names.get(from)} ${directed ? '→' : '–'} ${names.get(to)}${meaning ? ` (${meaning})` : ''}`;
  });
  if (edges.length > links.length) links.push(say.more(edges.length - links.length));
  const stopped = vertices.filter(({ shape, truth }) => shape === 'disc' && truth !== 'running');
  return [
    ...notes.map(noteText),
    ...stopped.map(({ node, truth }) => `${words.node(node)}: ${say.truth[truth]}`),
    ...vertices.flatMap(({ id, card }) => (card ? `${names.get(id)}: ${describeCard(card)}` : [])),
    ...bars.map((bar) => `${translated(bar.label)}: ${say.bytes(barBytes(bar))}`),
    `${say.links(edges.length)}${links.length > 0 ? ': ' : ''}${links.join(', ')}.`,
  ].join('. ');
}

/**
 * @param {Graph} graph
 * @param {TopologySpec} spec
 * @param {Pick<Canvas, 'width' | 'height' | 'press'>} canvas With `press`, links can be edited.
 * @returns {{ body: unknown, height: number }}
 */
function drawGraph(graph, spec, { width, height, press }) {
  if (graph.vertices.length === 0) {
    return paragraph(width / 2, height / 3, words.views.noGraph, width, { color: COLOR.soft, anchor: 'middle' });
  }
  if (graph.layout === 'hash-ring') return drawHashRing(graph, width, height);
  if (graph.layout === 'layers') return drawLayers(graph, width, height);
  if (graph.vertices.some(({ shape }) => shape === 'chip')) return drawHashTrees(graph, width, height, spec.formula);
  const model = spec.layoutLike ?? graph;
  const layout = { ...layOut(model, width, height), width, height };
  const handles = graph.vertices.map(({ id, node }) => ({ x: 0, y: 0, ...layout.centers.get(id), node }));
  return { body: [drawNodeGraph(graph, layout), press ? linkEditor(handles, layout.radius, press) : nothing], height };
}

/**
 * @param {Graph} graph
 * @returns {Graph}
 */
const withoutVerdicts = (graph) => ({
  ...graph,
  notes: [],
  vertices: graph.vertices.map(({ card, ...vertex }) => ({
    ...vertex,
    status: 'neutral',
    card: card && { ...card, rows: card.rows.map((row) => withPlainClock(neutralRow(row))) },
  })),
});

/**
 * Gives every vector clock exactly the counters of these nodes.
 * @param {Graph} graph
 * @param {number[]} nodes
 * @returns {Graph}
 */
const withCounters = (graph, nodes) => ({
  ...graph,
  vertices: graph.vertices.map(({ card, ...vertex }) => ({
    ...vertex,
    card: card && {
      ...card,
      rows: card.rows.map((row) => ({
        ...row,
        clock: nodes.map((node) => row.clock.find((one) => one.node === node) ?? { node, counter: 0, changed: false }),
      })),
    },
  })),
});

/**
 * Returns the one node whose links are drawn in a full mesh that would be a solid web; otherwise nothing.
 * It is a running node, and of those the first with the most links that are cut.
 * @param {Graph} graph
 */
function sampleOfMesh({ layout, vertices, edges }) {
  if (layout !== 'mesh' || vertices.length <= MAX_WHOLE_MESH) return undefined;
  const running = vertices.filter(({ truth }) => truth === 'running');
  const cut = edges.filter(({ style }) => style === 'broken' || style === 'one-way');
  const cutsAt = (/** @type {{ id: string }} */ { id }) =>
    cut.filter(({ from, to }) => from === id || to === id).length;
  return running.sort((a, b) => cutsAt(b) - cutsAt(a))[0] ?? vertices[0];
}

/**
 * Adds the stage's shape to a complete graph of neighbors.
 * @param {Graph} graph
 * @param {Pick<import('../../session/run.js').Run, 'shown'> & { names?: string[] }} run
 * @returns {Graph}
 */
function withNetwork(graph, { shown, names }) {
  if (graph.name !== 'neighbors' || graph.layout === 'mesh') return graph;
  return { ...graph, names, network: graph.vertices.length === shown.nodes ? shown.network : undefined };
}

/**
 * @type {ViewKind<TopologySpec, Graph>}
 */
export const topologyView = {
  tab: {
    label: () => words.workbench.tabs.topology,
    options: ['graph'],
    spec: ({ graph, key, nodes }) => ({ graph, key, nodes }),
    isUntitled: true,
  },
  markdown: { reports: 'graphs', spec: ({ nodes, report }) => ({ nodes, graph: report }) },

  async load({ client, run }, spec) {
    const { graph: name = 'neighbors', nodes, key, neutral, clocks, bars } = spec;
    const since = windowStart(run, spec);
    const plain = withNetwork(await client.ask('graph', { name, nodes, key, since }), run);
    plain.lacksUpdate = name === 'broadcast' && run.shown.updates === 0;
    if (name === 'neighbors') await prepareLayout(plain);
    const links = bars === false ? { ...plain, bars: [] } : plain;
    const whole = name === 'broadcast' ? withBrokenLinks(links) : links;
    const reported = clocks === undefined || clocks === true ? whole : withCounters(whole, clocks || []);
    const showsUpdate = name === 'neighbors' || name === 'broadcast';
    const graph = neutral || (showsUpdate && run.shown.updates === 0) ? withoutVerdicts(reported) : reported;
    if (!run.shown.cut || !run.cuts) return graph;
    // The run's own copy may arrive after this load.
    const cuts = await client.ask('cuts');
    const split = showsUpdate ? withCuts(graph, cuts) : graph;
    return { ...split, sides: cuts.sides };
  },

  draw(graph, spec, { width, height, press }) {
    const say = words.views;
    const title = spec.title || translated(graph.title);
    const complete = graph.name === 'neighbors' && graph.omitted === 0 && graph.vertices.length <= MAX_EDITABLE_NODES;
    const editable = Boolean(spec.editable && press && complete);
    const head = heading(spec.title ?? title, width);
    const entries = graph.legend.map(({ style, label }) => ({ text: translated(label), line: EDGE_STYLE[style] }));
    const sample = sampleOfMesh(graph);
    const edges = graph.edges.filter(({ from, to }) => !sample || from === sample.id || to === sample.id);
    const remarks = [
      graph.lacksUpdate && graph.vertices.length > 0 ? say.noGraph : '',
      sample ? say.fullMesh(sample.node) : '',
      graph.omitted > 0 ? say.notShown(graph.omitted) : '',
      editable ? say.editHint : '',
    ];
    const footers = [
      graph.layout === 'hash-ring' ? ringLegend(graph, width) : hashLegend(graph, width),
      drawBars(graph.bars, width),
      legend(entries, width),
      paragraph(2, 0, remarks.join(' '), width, { color: COLOR.soft }),
    ];
    const room = Math.max(MIN_HEIGHT, height - head.height - footers.reduce((sum, one) => sum + one.height, 0));
    const content = drawGraph({ ...graph, edges }, spec, { width, height: room, press: editable ? press : undefined });
    let y = 0;
    const body = [head, { ...content, height: Math.max(room, content.height) }, ...footers].map((part) => {
      y += part.height;
      return translate(0, y - part.height, part.body);
    });
    return { title, description: describe(graph), body, height: y, interactive: editable };
  },
};
