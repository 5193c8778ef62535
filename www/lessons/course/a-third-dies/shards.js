/** The shards of a key ring, each as a column of the nodes that store it. With `zones`, each zone is a row. */
import { isUp } from '../../../engine/frame.js';
import { nothing } from '../../../vendor/lit-html-3.3.3.js';
import {
  COLOR,
  circle,
  cross,
  heading,
  label,
  legend,
  NARROW,
  path,
  rectangle,
  translate,
} from '../../../views/shapes.js';
import { FONT, textWidth } from '../../../views/text.js';
import { words } from '../../../words/words.js';
import { servedBy } from '../../reading.js';

/** @import { Frame } from '../../../engine/types.js' */
/** @import { Point } from '../../../views/shapes.js' */
/** @typedef {'master' | 'replica' | 'promoted' | 'crashed'} Role */
/**
 * `data` has the shards before the failure. `zones` lists the nodes in each zone. `outage` also shows whether the
 * nodes reject requests.
 * @typedef {import('../../../views/types.js').BaseSpec & {
 *   data: ReturnType<typeof import('../../reading.js').shardsOf>, zones?: number[][], outage?: boolean,
 * }} ShardsSpec
 */

const MAX_RADIUS = 24;
const MIN_LANE = 25;
const DOWN = { fill: 'none', stroke: COLOR.ink, width: 4, radius: 4 };
const DARK = { fill: COLOR.line, stroke: 'none', radius: 0 };

/**
 * @param {Point} center
 * @param {number} radius
 * @param {Role} role
 */
function drawNode(center, radius, role) {
  if (role === 'crashed')
    return [circle(center, radius, { fill: COLOR.ink, width: 1 }), cross(center, 0.4 * radius, COLOR.paper)];
  const isReplica = role === 'replica';
  const letter = words.figures.roles[isReplica ? 'replica' : 'master'][0].toUpperCase();
  const { x, y } = center;
  const stroke = role === 'promoted' ? COLOR.ink : COLOR.edge;
  return [
    circle(center, radius, { fill: isReplica ? COLOR.paper : COLOR.wash, stroke, width: isReplica ? 1.5 : 3 }),
    label(x, y, letter, { weight: isReplica ? 400 : 650, anchor: 'middle' }),
    role === 'promoted'
      ? path(`M${x + radius + 5} ${y + 2}v-16m-4 5l4 -5l4 5`, { color: COLOR.ink, width: 3 })
      : nothing,
  ];
}

/**
 * @param {Frame} frame
 * @param {ShardsSpec} spec
 */
function shardsIn(frame, { data, zones }) {
  return data.map(({ place, nodes }) => {
    const serving = servedBy({ frame }, place);
    /** @type {(node: number) => Role} */
    const roleOf = (node) => {
      if (!isUp(frame, node - 1)) return 'crashed';
      if (!serving.includes(node)) return 'replica';
      return node === nodes[0] ? 'master' : 'promoted';
    };
    const cells = zones?.map((zone) => nodes.filter((node) => zone.includes(node))) ?? nodes.map((node) => [node]);
    return { cells: cells.map((cell) => cell.map(roleOf)), isDown: serving.length === 0 };
  });
}

/** @param {boolean} hasDarkZone */
function legendEntries(hasDarkZone) {
  const { roles } = words.figures;
  const kinds = /** @type {const} */ (['master', 'replica', 'promoted', 'crashed']);
  return [
    ...kinds.map((role) => ({ text: roles[role], sample: drawNode({ x: 20, y: 0 }, 13, role) })),
    { text: roles.down, swatch: DOWN },
    ...(hasDarkZone ? [{ text: roles.dark, swatch: DARK }] : []),
  ];
}

/** @type {import('../../../views/types.js').ViewKind<ShardsSpec, Frame>} */
export const shardsView = {
  load: async ({ run }) => run.shown,
  draw(frame, spec, { width, height }) {
    const text = words.figures;
    const { roles } = text;
    const shards = shardsIn(frame, spec);
    const isStopped = spec.outage && frame.refusing === frame.up;
    const serving = shards.filter(({ isDown }) => !isDown).length;
    const title = isStopped ? text.rejecting(frame.refusing) : text.shardsUp(serving, shards.length);
    const names = spec.zones?.map((_, i) => text.zone(i + 1)) ?? [roles.master, roles.replica];
    const dark = spec.zones?.map((zone) => zone.every((node) => !isUp(frame, node - 1))) ?? [];
    const [head, key] = [heading(title, width), legend(legendEntries(dark.includes(true)), width)];
    // On a phone each shard is a row: `along` counts through the shards, and `across` through one of them.
    const isNarrow = width < NARROW;
    const tall = Math.max(height - head.height - key.height - 8, isNarrow ? (shards.length + 1) * MIN_LANE : 160);
    const start = isNarrow ? 28 : 12 + Math.max(...[text.shard, text.serves, ...names].map((name) => textWidth(name)));
    const lane = ((isNarrow ? tall : width) - start) / shards.length;
    const [edge, depth] = isNarrow ? [textWidth(text.shard) + 8, width] : [32, tall];
    const cell = (depth - edge - (isStopped ? (isNarrow ? 90 : 36) : 0)) / names.length;
    /** @type {(along: number, across: number) => Point} */
    const at = (along, across) => (isNarrow ? { x: across, y: along } : { x: along, y: across });
    /** @type {(along: number, across: number, length: number, breadth: number) => import('../../../views/shapes.js').Box} */
    const box = (along, across, length, breadth) => {
      const size = at(length, breadth);
      return { ...at(along, across), width: size.x, height: size.y };
    };
    /** @type {(along: number, across: number, content: unknown) => unknown} */
    const write = (along, across, content) => {
      const { x, y } = at(along, across);
      return label(x, y, content, { size: FONT, weight: 700, anchor: 'middle' });
    };
    const verdictAt = (depth + edge + names.length * cell) / 2;
    const radius = Math.min(MAX_RADIUS, lane / 2 - (isNarrow ? 1.5 : 8), cell / 4 - 2);
    const columns = shards.map(({ cells, isDown }, i) => {
      const middle = start + (i + 0.5) * lane;
      const nodes = cells.map((all, row) =>
        all.map((role, k) => {
          const across = edge + (row + 0.5) * cell + (k - (all.length - 1) / 2) * (2 * radius + (isNarrow ? 14 : 4));
          return drawNode(at(middle, across), radius, role);
        }),
      );
      const frameStyle = isDown ? DOWN : { fill: 'none', stroke: COLOR.line, width: 1.5, radius: 4 };
      return [
        rectangle(box(middle - lane / 2 + 1, 2, lane - 2, depth - 4), frameStyle),
        write(middle, edge / 2, i + 1),
        nodes,
        isStopped ? write(middle, verdictAt, text.no) : nothing,
      ];
    });
    const rows = names.map((name, row) => [
      dark[row] || isStopped ? rectangle(box(start, edge + row * cell, shards.length * lane, cell), DARK) : nothing,
      rectangle(box(start, edge + row * cell, shards.length * lane, 1), DARK),
      write(start / 2, edge + (row + 0.5) * cell, name),
    ]);
    const headings = [
      write(start / 2, edge / 2, text.shard),
      isStopped ? write(start / 2, verdictAt, text.serves) : nothing,
    ];
    const down = shards.flatMap(({ isDown }, i) => (isDown ? [i + 1] : []));
    return {
      title,
      description: down.length > 0 ? `${title}. ${roles.down}: ${down.join(', ')}.` : `${title}.`,
      body: [
        head.body,
        translate(0, head.height, [rows, headings, columns]),
        translate(0, head.height + tall + 8, key.body),
      ],
      height: head.height + tall + 8 + key.height,
    };
  },
};
