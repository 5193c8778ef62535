/** The Spread view: who first told whom of a change in membership, as a tree that grows from the left. */
import { svg } from '../vendor/lit-html-3.3.3.js';
import { translated, words } from '../words/words.js';
import { arrowLabelStyle, message } from './marks.js';
import { timeText } from './sequence/text.js';
import { COLOR, disc, heading, label, toward } from './shapes.js';
import { textWidth } from './text.js';
import { loadEvents } from './trace-events.js';

/**
 * With `until`, the whole tree is laid out at once and revealed as the clock moves.
 * @typedef {object} SpreadOptions
 * @property {number} subject The node that the change is about.
 * @property {import('./trace.js').Verdict} belief What the others come to believe of it.
 * @property {Record<string, string>} [messageLabels] Replaces the labels of these kinds of message, by name.
 */
/** @typedef {import('./types.js').BaseSpec & SpreadOptions & { since: number }} SpreadSpec */
/**
 * A node that knows. `at` counts from `since`. `from` is 0 unless a message told it, and `via` names that message.
 * @typedef {{ node: number, at: number, from: number, via: string }} Informed
 */

const MAX_RADIUS = 44;
const MAX_SPACING = 420;
const TIME_HEIGHT = 30;

/**
 * Gives each node its number of hops and a lane. Leaves have lanes of their own, and a parent is centered on its children.
 * @param {Informed[]} informed
 */
function arrange(informed) {
  /** @type {Map<number, { hops: number, lane: number }>} */
  const places = new Map();
  let lanes = 0;
  /** @type {(parent: number, hops: number) => number[]} */
  const placeChildren = (parent, hops) =>
    informed
      .filter(({ from }) => from === parent)
      .map(({ node }) => {
        const below = placeChildren(node, hops + 1);
        const lane = below.length > 0 ? (below[0] + below[below.length - 1]) / 2 : lanes++;
        places.set(node, { hops, lane });
        return lane;
      });
  placeChildren(0, 0);
  return { places, lanes, depth: Math.max(0, ...[...places.values()].map(({ hops }) => hops)) };
}

/** @type {import('./types.js').ViewKind<SpreadSpec, Informed[]>} */
export const spreadView = {
  animated: true,

  async load(source, spec) {
    const events = await loadEvents(source, { ...spec, nodes: [], ahead: spec.until !== undefined });
    /** @type {Map<number, Informed>} */
    const informed = new Map();
    for (const { kind, node, peer, belief, at, adopted, cause } of events) {
      if (kind !== 'verdict' || peer !== spec.subject || belief !== spec.belief || informed.has(node)) continue;
      const trigger = events[cause ?? -1];
      const arrival = adopted && trigger?.kind === 'receive' ? trigger : { peer: 0, name: '' };
      const { peer: from, name } = arrival;
      if (from && !informed.has(from)) informed.set(from, { node: from, at: 0, from: 0, via: '' });
      const via = spec.messageLabels?.[name] ?? source.run.protocol?.messages.find((one) => one.name === name)?.label;
      informed.set(node, { node, at: at - spec.since, from, via: translated(via ?? '') });
    }
    return [...informed.values()];
  },

  draw(informed, spec, { width, height, clock }) {
    const head = heading(spec.title ?? '', width);
    const { places, lanes, depth } = arrange(informed);
    const pitch = (height - head.height) / Math.max(1, lanes);
    const radius = Math.max(20, Math.min(MAX_RADIUS, (pitch - TIME_HEIGHT) / 2 - 4, width / 16));
    const spacing = Math.min(MAX_SPACING, (width - 2 * MAX_RADIUS - 8) / Math.max(1, depth));
    const center = (/** @type {number} */ node) => {
      const { hops = 0, lane = 0 } = places.get(node) ?? {};
      return { x: width / 2 + (hops - depth / 2) * spacing, y: head.height + (lane + 0.5) * pitch - TIME_HEIGHT / 2 };
    };
    const arrow = (/** @type {Informed} */ { node, from, via }) => {
      const [start, end] = [center(from), center(node)];
      const name = textWidth(via, 22) < spacing - 2 * radius - 16 ? via : '';
      const style = { ...arrowLabelStyle('news'), size: 22, halo: true };
      // The label stays clear of a sloping arrow, on the side away from its siblings.
      const slope = (end.y - start.y) / spacing;
      const offset = (slope > 0 ? 1 : -1) * (20 + (Math.abs(slope) * textWidth(name, 22)) / 2);
      return svg`<g data-told=${`${from}-${node}`}>
        ${message(toward(start, end, radius + 4), toward(end, start, radius + 4), 'news')}
        ${label((start.x + end.x) / 2, (start.y + end.y) / 2 + offset, name, { ...style, anchor: 'middle' })}</g>`;
    };
    const marker = (/** @type {Informed} */ { node, at, from }) => {
      const { x, y } = center(node);
      // On a narrow screen, an arrow that comes from below would end under the label.
      const side = from && center(from).y - y > spacing ? -1 : 1;
      return [
        disc({ x, y }, radius, { node, status: 'current' }),
        label(x, y + side * (radius + 17), timeText(at, 2), { color: COLOR.soft, anchor: 'middle', halo: true }),
      ];
    };
    const past = informed.filter(({ at }) => spec.since + at <= clock);
    const told = past.filter(({ from }) => from);
    return {
      title: spec.title || words.sequence.title,
      description: told.map(({ node, from, via, at }) => `${timeText(at, 2)}: ${from} → ${node} ${via}.`).join(' '),
      body: [head.body, told.map(arrow), past.map(marker)],
    };
  },
};
