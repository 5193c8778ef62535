/** The Buckets view: two replicas' entries by key, in the buckets that their Merkle trees hash. */
import { itemText } from './rows.js';
import { arrow, COLOR, disc, label, pill, rectangle } from './shapes.js';
import { topologyView } from './topology/index.js';

/** @import { Graph, Row } from './reports.js' */
/** @import { BaseSpec, ViewKind } from './types.js' */

const LEFT = 76;
const LINE = 30;
const GAP = 150;
const MIN_PITCH = 136;
const TREES = /** @type {const} */ ({ kind: 'topology', graph: 'merkle', bars: false });

/** @param {Row} row With a key of the form `update:WRITER:ENTRY`. */
const keyOf = ({ key }) => Number(key.split(':')[2]) + 1;

/**
 * `cardLabels` gives the words for a key and a bucket. The highest key serves as the example. Where the buckets do
 * not fit side by side, the view shows the trees.
 * @type {ViewKind<BaseSpec & { cardLabels: { key: string, bucket: string } }, Graph>}
 */
export const bucketsView = {
  load: (source, spec) => topologyView.load(source, { ...spec, ...TREES }),

  draw(graph, spec, canvas) {
    const trees = topologyView.draw(graph, { ...spec, ...TREES }, canvas);
    const roots = graph.vertices.filter(({ parent }) => parent === null);
    const sides = roots.map(({ node }) =>
      graph.vertices.flatMap((one) => (one.node === node && one.card ? [one.card.rows] : [])),
    );
    const pitch = (canvas.width - LEFT) / sides[0].length;
    if (pitch < MIN_PITCH) return trees;
    const { key, bucket } = spec.cardLabels;
    const example = Math.max(...sides[0].flat().map(keyOf));
    const height = (1.5 + Math.max(...sides.flat().map((rows) => rows.length))) * LINE;
    const replicas = sides.map((buckets, side) => {
      const y = 8 + side * (height + GAP);
      const boxes = buckets.map((rows, i) => {
        const x = LEFT + i * pitch;
        const entries = rows.map((row, line) => {
          const style = keyOf(row) === example ? { weight: 700, color: COLOR.current } : {};
          return label(x + 4, y + (line + 1.8) * LINE, `${key} ${keyOf(row)}: ${itemText(row.items[0])}`, style);
        });
        return [
          rectangle({ x, y, width: pitch - 6, height }, { fill: COLOR.wash, stroke: 'none', radius: 8 }),
          label(x + 4, y + 0.7 * LINE, `${bucket} ${i + 1}`, { size: 22, weight: 700 }),
          entries,
        ];
      });
      return [disc({ x: 34, y: y + height / 2 }, 32, { ...roots[side], status: 'current' }), boxes];
    });
    const index = sides[0].findIndex((rows) => rows.some((row) => keyOf(row) === example));
    const at = { x: LEFT + (index + 0.5) * pitch, y: 8 + height + GAP / 2 };
    const rule = [
      [-1, 1].map((sign) => arrow(at, { ...at, y: at.y + sign * (GAP / 2 - 4) }, { head: 'open' })),
      pill(at, `hash(${key} ${example}) → ${bucket} ${index + 1}`),
    ];
    return { ...trees, body: [replicas, index < 0 ? [] : rule], height: 2 * height + GAP + 16 };
  },
};
