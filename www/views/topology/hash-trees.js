/** Hash trees side by side, with the hashes that were found to differ in bold. */
import { nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { translated, words } from '../../words/words.js';
import { itemText, rowLabel } from '../rows.js';
import {
  arrow,
  COLOR,
  disc,
  label,
  legend,
  NARROW,
  path,
  pill,
  rectangle,
  STATUS_STYLE,
  translate,
  wall,
} from '../shapes.js';
import { textWidth, truncate } from '../text.js';
import { forestLayout } from './graph-layout.js';

/** @import { Graph, Vertex } from '../reports.js' */
/** @import { Point } from '../shapes.js' */

const CHIP_WIDTH = 64;
/** Between two trees, as a share of the width. */
const GAP = 0.05;
const ROOT_Y = 36;
const CAPTION_HEIGHT = 70;
const MIN_LEVEL_HEIGHT = 52;
const ENTRY_HEIGHT = 23;
const MAX_ENTRIES = 4;
const CHIP_STYLE = {
  ...STATUS_STYLE,
  current: { fill: COLOR.area, stroke: COLOR.current, text: COLOR.ink, width: 2 },
  changed: STATUS_STYLE.current,
  stale: { ...STATUS_STYLE.stale, stroke: COLOR.ink, width: 4.5 },
  missing: { fill: COLOR.paper, stroke: COLOR.edge, text: COLOR.soft, width: 1.5 },
};

/** @param {Pick<Vertex, 'status'>} vertex */
const differs = ({ status }) => status === 'new' || status === 'stale';

/**
 * @param {Vertex} root
 * @param {Vertex[]} vertices
 * @param {(vertex: Vertex) => boolean} [expands]
 * @returns {Vertex[]}
 */
function subtree(root, vertices, expands = () => true) {
  const children = expands(root) ? vertices.filter(({ parent }) => parent === root.id) : [];
  return [root, ...children.flatMap((child) => subtree(child, vertices, expands))];
}

/** @param {Vertex[]} vertices */
const rootsOf = (vertices) => vertices.filter(({ shape, parent }) => shape === 'chip' && parent === null);

/**
 * @param {number} width
 * @param {number} trees
 */
const treeWidth = (width, trees) => (width < NARROW ? width : (width * (1 + GAP)) / trees - width * GAP);

/**
 * Returns each hash's key in `CHIP_STYLE`. A changed hash is bold only while its counterpart is known to differ.
 * @param {Vertex[]} vertices
 * @returns {Map<Vertex, keyof typeof CHIP_STYLE>}
 */
function stylesOf(vertices) {
  const trees = rootsOf(vertices).map((root) => subtree(root, vertices));
  /** @type {(vertex: Vertex, other?: Vertex) => keyof typeof CHIP_STYLE} */
  const styleOf = ({ status, label }, other) => {
    if (status !== 'new') return status;
    if (!other || other.status === 'missing') return 'changed';
    return other.label === label ? 'current' : 'new';
  };
  return new Map(trees.flatMap((tree, side) => tree.map((one, i) => [one, styleOf(one, trees[1 - side]?.[i])])));
}

/**
 * Lays out one tree. If it is too wide, the subtrees that do not differ fold into their roots.
 * @param {Vertex} root
 * @param {Vertex[]} all
 * @param {number} width
 */
function layOutTree(root, all, width) {
  const arrange = (/** @type {Vertex[]} */ vertices) => {
    const points = forestLayout(vertices, { cousinGap: 1 });
    const [left, right] = [Math.min(...points.map(({ x }) => x)), Math.max(...points.map(({ x }) => x))];
    return { vertices, points, middle: (left + right) / 2, pitch: Math.min(130, width / (right - left + 1)) };
  };
  const whole = arrange(subtree(root, all));
  const depth = Math.max(1, ...whole.points.map(({ y }) => y));
  return { ...(whole.pitch >= CHIP_WIDTH - 10 ? whole : arrange(subtree(root, all, differs))), depth };
}

/** @param {Point} tip */
const foldedSubtree = ({ x, y }) => path(`M${x} ${y}l20 22h-40z`, { color: CHIP_STYLE.missing.stroke, width: 1.5 });

/**
 * Returns how many lines it takes to list each leaf's entries by name, or 0 if they are too many or have no names.
 * @param {Vertex[]} vertices
 */
function bucketSize(vertices) {
  const leaves = vertices.flatMap(({ card }) => (card ? [card.rows] : []));
  const size = Math.max(0, ...leaves.map((rows) => rows.length));
  return size <= MAX_ENTRIES && leaves.flat().every(({ items }) => items.length === 1) ? size : 0;
}

/**
 * Draws a leaf's entries in a bucket that hangs from it.
 * @param {Vertex} leaf
 * @param {Point} top
 * @param {number} width
 * @param {number} height
 */
function drawBucket({ card }, { x, y }, width, height) {
  const entries = card?.rows.map(({ items, status }, i) => {
    const style = status === 'new' ? { weight: 700, color: COLOR.current } : {};
    const text = truncate(itemText(items[0]), width + 5);
    return label(x, y + 4 + (i + 0.5) * ENTRY_HEIGHT, text, { ...style, anchor: 'middle' });
  });
  const box = { x: x - width / 2, y: y - 10, width, height: height + 10 };
  return [rectangle(box, { fill: COLOR.wash, stroke: 'none', radius: 8 }), entries];
}

/**
 * Names the entries that differ and brackets skipped subtrees, as far as the captions fit side by side.
 * @param {Vertex[]} vertices
 * @param {(vertex: Vertex) => Point} at
 * @param {number} y
 * @param {boolean} hasBuckets The entries are already listed.
 */
function drawCaptions(vertices, at, y, hasBuckets) {
  /** @type {{ x: number, width: number }[]} */
  const taken = [];
  const caption = (/** @type {number} */ x, /** @type {string} */ text, /** @type {string} */ color) => {
    const width = textWidth(text, 22);
    if (taken.some((one) => Math.abs(one.x - x) < (one.width + width) / 2 + 4)) return nothing;
    taken.push({ x, width });
    return label(x, y + 18, text, { size: 22, weight: 600, color, anchor: 'middle' });
  };
  const entries = vertices.map((vertex) => {
    const rows = hasBuckets || !differs(vertex) ? [] : (vertex.card?.rows.filter(differs) ?? []);
    const texts = rows.map((row) => row.items.map(itemText).join(', ') || rowLabel(row));
    const color = vertex.status === 'new' ? COLOR.current : COLOR.ink;
    return texts.length > 0 ? caption(at(vertex).x, truncate(texts.join(', '), 130, 22), color) : nothing;
  });
  const notes = vertices.map((vertex) => {
    const xs = subtree(vertex, vertices).map((one) => at(one).x);
    const isSkipped = vertex.status === 'current' && vertices.some((one) => one.id === vertex.parent && differs(one));
    if (!vertex.note && !(isSkipped && xs.length > 1)) return nothing;
    const [left, right] = [Math.min(...xs) - 28, Math.max(...xs) + 28];
    const text = vertex.note ? translated(vertex.note) : words.views.skipped;
    if (textWidth(text, 22) > right - left + 40) return nothing;
    return [
      path(`M${left} ${y - 6}v6H${right}v-6`, { color: COLOR.soft }),
      caption((left + right) / 2, text, COLOR.soft),
    ];
  });
  return [entries, notes];
}

/**
 * @param {Vertex} root
 * @param {Vertex[]} all
 * @param {{ width: number, height: number, ownerOnRight: boolean }} space
 */
function drawTree(root, all, { width, height, ownerOnRight }) {
  const { vertices, points, middle, pitch, depth } = layOutTree(root, all, width);
  const styles = stylesOf(all);
  const lines = bucketSize(all);
  const bucket = lines && lines * ENTRY_HEIGHT + 8;
  const level = Math.max(MIN_LEVEL_HEIGHT, Math.min(120, (height - ROOT_Y - CAPTION_HEIGHT - bucket) / depth));
  const at = (/** @type {Vertex} */ vertex) => {
    const { x, y } = points[vertices.indexOf(vertex)];
    return { x: width / 2 + (vertex === root ? 0 : (x - middle) * pitch), y: ROOT_Y + y * level };
  };
  const edges = vertices.slice(1).map((vertex) => {
    const from = at(vertices.find(({ id }) => id === vertex.parent) ?? root);
    const name = styles.get(vertex);
    const quiet = { color: name === 'current' ? COLOR.current : COLOR.line, width: 3 };
    const style = name === 'new' || name === 'stale' ? { color: COLOR.ink, width: 7 } : quiet;
    return path(`M${from.x} ${from.y}L${at(vertex).x} ${at(vertex).y}`, style);
  });
  const chips = vertices.map((vertex) => {
    const { x, y } = at(vertex);
    const style = CHIP_STYLE[styles.get(vertex) ?? 'missing'];
    const wide = vertex === root ? CHIP_WIDTH + 12 : Math.min(CHIP_WIDTH + 12, pitch - Math.min(6, pitch / 4));
    const size = wide >= CHIP_WIDTH ? 24 : 20;
    const text = textWidth(vertex.label, size) < wide ? vertex.label : '';
    const weight = vertex.status === 'missing' ? 400 : 650;
    return svg`<g data-vertex=${vertex.id} data-status=${vertex.status}>
      ${rectangle({ x: x - wide / 2, y: y - 20, width: wide, height: 40 }, { ...style, radius: 8 })}
      ${label(x, y, text, { size, weight, color: style.text, anchor: 'middle' })}</g>`;
  });
  const below = vertices.map((vertex) => {
    const { x, y } = at(vertex);
    if (vertex.card) return bucket ? drawBucket(vertex, { x, y: y + 20 }, Math.min(76, pitch - 6), bucket) : nothing;
    const isFolded = !vertices.some(({ parent }) => parent === vertex.id);
    return isFolded ? foldedSubtree({ x, y: y + 20 }) : nothing;
  });
  const isBehind = all.some(({ parent, label, status }) => !parent && label !== root.label && status === 'new');
  const owner = { x: ownerOnRight ? width - 34 : 34, y: ROOT_Y };
  const bottom = ROOT_Y + depth * level;
  const body = [
    path(`M${owner.x} ${ROOT_Y}H${at(root).x}`),
    disc(owner, 32, { ...root, status: differs(root) ? root.status : isBehind ? 'stale' : 'current' }),
    edges,
    below,
    chips,
    drawCaptions(vertices, at, bottom + bucket + 30, bucket > 0),
  ];
  return { body, rootX: at(root).x, height: bottom + bucket + CAPTION_HEIGHT };
}

/** @type {(parent: Vertex, all: Vertex[]) => string} */
const hashOfChildren = ({ id }, all) =>
  `hash(${all.flatMap((one) => (one.parent === id ? one.label : [])).join(', ')})`;

/**
 * Explains the styles that are drawn. Until the nodes have compared some hashes, it says what a box is.
 * @param {Graph} graph
 * @param {number} width
 */
export function hashLegend({ vertices }, width) {
  const say = words.views;
  const styles = stylesOf(vertices);
  const roots = rootsOf(vertices);
  const drawn = roots.flatMap((root) => layOutTree(root, vertices, treeWidth(width, roots.length)).vertices);
  const used = new Set(drawn.map((vertex) => styles.get(vertex)));
  const isCompared = used.has('stale') || used.has('current') || used.has('new');
  const entries = [
    { shown: used.has('new') || used.has('changed'), text: say.hashes.new, swatch: CHIP_STYLE.changed },
    { shown: used.has('new') || used.has('stale'), text: say.hashes.stale, swatch: CHIP_STYLE.stale },
    { shown: used.has('current'), text: say.hashes.current, swatch: CHIP_STYLE.current },
    { shown: used.has('missing'), text: isCompared ? say.hashes.missing : say.hash, swatch: CHIP_STYLE.missing },
    { shown: drawn.length < styles.size, text: say.folded, sample: foldedSubtree({ x: 21, y: -11 }) },
  ].filter(({ shown }) => shown);
  return legend(entries, width);
}

/**
 * @param {Graph} graph
 * @param {number} width
 * @param {number} height
 * @param {boolean} [formula] Writes each root as the hash of its children, in place of the comparison.
 */
export function drawHashTrees({ vertices, edges, sides }, width, height, formula) {
  const roots = rootsOf(vertices);
  const isSplit = new Set(roots.map(({ node }) => sides?.[node - 1])).size > 1;
  if (width < NARROW) {
    const trees = roots.map((root) => drawTree(root, vertices, { width, height: height / 2, ownerOnRight: false }));
    const pitch = Math.max(...trees.map((one) => one.height));
    const body = trees.map((one, i) => {
      const sum = label(one.rootX + 46, ROOT_Y, `= ${hashOfChildren(roots[i], vertices)}`, { size: 20, weight: 650 });
      return translate(0, i * pitch, [one.body, formula ? sum : nothing]);
    });
    if (isSplit) body.push(wall(`M4 ${pitch - 8}H${width - 4}`));
    return { body, height: pitch * trees.length };
  }
  const space = { width: treeWidth(width, roots.length), height };
  const pitch = space.width + width * GAP;
  const trees = roots.map((root, i) => drawTree(root, vertices, { ...space, ownerOnRight: i > 0 }));
  const comparison = edges.find(({ style }) => style === 'compare');
  /** @type {unknown[]} */
  const body = trees.map((one, i) => translate(i * pitch, 0, one.body));
  if (formula) {
    const sums = roots.map((root, i) => {
      const text = hashOfChildren(root, vertices);
      const style = /** @type {const} */ ({ size: 26, weight: 650, anchor: i ? 'end' : 'start' });
      return label(i * pitch + trees[i].rootX + (i ? -48 : 48), ROOT_Y, i ? `${text} =` : `= ${text}`, style);
    });
    body.push(sums);
  } else if (isSplit) {
    body.push(wall(`M${width / 2} 4V${height - 8}`), pill({ x: width / 2, y: ROOT_Y }, words.views.partition));
  } else if (comparison && trees.length === 2) {
    const [from, to] = [trees[0].rootX + 52, pitch + trees[1].rootX - 52];
    body.push(arrow({ x: from, y: ROOT_Y }, { x: to, y: ROOT_Y }, { color: COLOR.edge, head: false }));
    if (comparison.label) body.push(pill({ x: (from + to) / 2, y: ROOT_Y }, translated(comparison.label), COLOR.edge));
  }
  return { body, height: Math.max(...trees.map((one) => one.height)) };
}
