/** Draws a sequence diagram's lifelines, waits and rows. Nothing after the clock is drawn. */
import { NODE } from '../../engine/frame.js';
import { nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { boxAround, textBox } from '../boxes.js';
import { COLOR, circle, cross, disc, GLOW_STYLE, glow, label, path, rectangle } from '../shapes.js';
import { FONT, textWidth, truncate } from '../text.js';
import { PITCH } from './flights.js';
import { rowText, waitText } from './text.js';

/** @import { LinkedEvent, SequenceData } from '../trace.js' */
/**
 * @typedef {object} Diagram
 * @property {SequenceData} data
 * @property {import('../trace.js').SequenceSpec & { counters: boolean }} spec `counters` names incarnation numbers.
 * @property {import('./layout.js').Layout} layout
 * @property {(node: number) => number} x
 * @property {(event: LinkedEvent) => number} y
 * @property {(event: LinkedEvent) => string} time
 * @property {(event: LinkedEvent) => string[]} lines The one or two lines of a row's label.
 * @property {number} clock
 * @property {number} top Where the lifelines begin.
 * @property {number} bottom
 * @property {number} width
 * @property {number} timeWidth
 * @property {number} gutter The width of the labels on the left; 0 if they stand above their rows.
 * @property {number} spacing The distance between lifelines.
 * @property {number} stretch
 * @property {number} size The font size of rows.
 * @property {boolean} live Whether it follows the latest events.
 * @property {import('../types.js').Canvas['press']} press Set if messages can be selected.
 */

export const HEAD_RADIUS = 29;
const STOPS = ['crash', 'leave', 'pause'];
const STARTS = ['join', 'restart', 'wipe', 'resume'];

/** A row glows if it appears within this time of its event. */
const NOW_US = 1_000_000;

/**
 * @param {Diagram} diagram
 * @param {number} node
 */
function truthOf({ data }, node) {
  const state = data.states[node - 1];
  if (!(state & (NODE.UP | NODE.ABSENT))) return 'crashed';
  return state & NODE.FROZEN ? 'paused' : 'running';
}

/**
 * A lifeline is dotted while its node is not running.
 * @param {Diagram} diagram
 * @param {number[]} nodes
 */
export function lifeline(diagram, nodes) {
  const { data, layout, x, y, top, bottom, clock } = diagram;
  const [node] = nodes;
  const segment = (/** @type {number} */ from, /** @type {number} */ to, /** @type {boolean} */ running) =>
    path(`M${x(node)} ${from}V${to}`, running ? { color: COLOR.line, width: 4 } : { width: 3, dash: '1 9' });
  if (nodes.length > 1) return segment(top, bottom, true);
  const own = [...layout.y.keys()].filter((event) => event.node === node && event.at <= clock);
  const changes = own.filter(({ kind }) => STOPS.includes(kind) || STARTS.includes(kind));
  const isRunning = truthOf(diagram, node) === 'running' && !(data.states[node - 1] & NODE.ABSENT);
  const ends = [top, ...changes.map(y), bottom];
  const running = [
    own.length > 0 ? !STARTS.includes(own[0].kind) : isRunning,
    ...changes.map(({ kind }) => STARTS.includes(kind)),
  ];
  return running.map((runs, index) => segment(ends[index], ends[index + 1], runs));
}

/**
 * The nodes above their lifelines. Shared lifelines are neighbors, and have one name between them.
 * @param {Diagram} diagram
 */
export function heads(diagram) {
  const { data, layout, x, top } = diagram;
  const y = top - HEAD_RADIUS - 1;
  const claim = data.explanation?.claim;
  const discs = layout.columns.flatMap(([node, other]) => {
    if (other) return [];
    const isOfValue = claim?.about.value !== undefined && claim.node === node;
    const hasLatest = isOfValue ? !claim.stale : data.hasUpdate && (data.states[node - 1] & NODE.KNOWS) !== 0;
    const radius = Math.max(HEAD_RADIUS, textWidth(String(node)) / 1.75);
    const status = hasLatest ? 'current' : 'neutral';
    return [disc({ x: x(node), y }, radius, { node, truth: truthOf(diagram, node), status })];
  });
  const shared = layout.columns.filter((nodes) => nodes.length > 1).map(([node]) => x(node));
  if (shared.length === 0) return discs;
  const [left, right] = [Math.min(...shared), Math.max(...shared)];
  return [
    discs,
    path(`M${left} ${top}v-12H${right}v12`, { color: COLOR.line, width: 4 }),
    label((left + right) / 2, y, words.sequence.others, { anchor: 'middle' }),
  ];
}

/**
 * The name of a wait and its center: to the right of its bar, or else to the left.
 * @param {Diagram} diagram
 * @param {Diagram['layout']['waits'][number]} wait
 * @param {number} clock
 */
function waitLabel({ x, y, width, size, gutter, stretch }, { from, to, labeled }, clock) {
  const text = labeled ? waitText(from, to, clock) : '';
  const half = textWidth(text, size) / 2;
  const fitsRight = x(to.node) + 24 + 2 * half < width;
  const center = fitsRight ? x(to.node) + 24 + half : Math.max(half, x(to.node) - 24 - half);
  return { text, x: center, y: y(to) - PITCH * stretch * (gutter ? 0.9 : 1.9) };
}

/**
 * Whether a timeout is drawn at less than half the scale of a shorter wait.
 * @param {Diagram} diagram
 * @param {Diagram['layout']['waits'][number]} wait
 */
function isCompressed({ layout, y }, wait) {
  const duration = (/** @type {typeof wait} */ { from, to }) => to.at - from.at;
  const scale = (/** @type {typeof wait} */ one) => (y(one.to) - y(one.from)) / duration(one);
  if (!wait.labeled) return false;
  return layout.waits.some((other) => duration(other) < duration(wait) && scale(other) > 2 * scale(wait));
}

/**
 * The slanted gap that marks a break in a scale.
 * @param {number} x
 * @param {number} y
 */
const breakMark = (x, y) => svg`<g data-break>
  ${path(`M${x - 15} ${y + 5}l30 -10`, { color: COLOR.paper, width: 10 })}
  ${path(`M${x - 16} ${y}l32 -11m0 11l-32 11`, { color: COLOR.ink, width: 3 })}</g>`;

/**
 * A timer is a bar that grows with the clock. Its end is open while it runs.
 * @param {Diagram} diagram
 * @param {Diagram['layout']['waits'][number]} wait
 */
export function waitBar(diagram, wait) {
  const { x, y, clock, size } = diagram;
  const { from, to, labeled } = wait;
  if (clock <= from.at) return nothing;
  const height = (y(to) - y(from)) * Math.min(1, (clock - from.at) / (to.at - from.at));
  const half = labeled ? 9 : 5;
  const box = { x: x(to.node) - half, y: y(from), width: 2 * half, height };
  const outline = `M${box.x} ${box.y + height}V${box.y}h${box.width}v${height}${clock < to.at ? '' : 'Z'}`;
  const name = waitLabel(diagram, wait, clock);
  const isBroken = box.y + height > name.y && isCompressed(diagram, wait);
  return svg`<g data-wait=${to.at - from.at}>
    ${rectangle(box, { fill: COLOR.wash, stroke: 'none', radius: 0 })}
    ${path(outline, { color: COLOR.ink, width: labeled ? 3 : 2 })}
    ${isBroken ? breakMark(x(to.node), name.y) : nothing}
    ${label(name.x, name.y, name.text, { size, weight: 650, anchor: 'middle', halo: true })}</g>`;
}

/**
 * @param {Diagram} diagram
 * @param {number} node
 */
const sharesLifeline = ({ layout }, node) => layout.columns[layout.columnOf.get(node) ?? -1]?.length > 1;

/**
 * @param {Diagram} diagram
 * @param {number} node
 */
export const margin = (diagram, node) => (sharesLifeline(diagram, node) ? textWidth(String(node)) / 2 + 6 : 3);

/**
 * Names the node at a point of a shared lifeline.
 * @param {Diagram} diagram
 * @param {number} node
 * @param {{ x: number, y: number }} point
 */
export function nodeTag(diagram, node, { x, y }) {
  if (!sharesLifeline(diagram, node)) return nothing;
  const half = margin(diagram, node);
  return [
    rectangle({ x: x - half, y: y - 12, width: 2 * half, height: 24 }, { radius: 8 }),
    label(x, y, node, { weight: 600, anchor: 'middle' }),
  ];
}

/**
 * @param {Diagram['layout']} layout
 * @param {LinkedEvent} row
 */
const eventsOf = (layout, row) => layout.together.get(row) ?? [row];

/**
 * A faint line from a row's label to its lifeline, drawn behind everything else.
 * @param {Diagram} diagram
 * @param {LinkedEvent} event
 */
export function leader({ layout, x, y, gutter, width, timeWidth, size, lines }, event) {
  const start = Math.min(gutter, timeWidth + textWidth(lines(event)[0], size) + 12);
  if (!event.node) return path(`M${start} ${y(event)}H${width}`, { dash: '8 8' });
  const end = Math.max(...eventsOf(layout, event).map(({ node }) => x(node)));
  return gutter ? path(`M${start} ${y(event)}H${end}`, { color: COLOR.line, dash: '1 7' }) : nothing;
}

/**
 * Where a row's time begins, and the text that follows it.
 * @param {Diagram} diagram
 * @param {LinkedEvent} event
 */
function rowLabel({ y, gutter, width, timeWidth, size, lines }, event) {
  const isArrival = event.cause?.kind === 'receive' && y(event.cause) === y(event);
  const lift = gutter ? 0 : isArrival ? -PITCH * 0.8 : PITCH * 1.15;
  const x = gutter ? 0 : 2 * HEAD_RADIUS - 6;
  const text = truncate(gutter ? lines(event)[0] : lines(event).join(': '), (gutter || width) - x - timeWidth, size);
  return { x, y: y(event) - lift, text };
}

/**
 * @param {Diagram} diagram
 * @param {LinkedEvent} event
 * @param {boolean} isLatest
 */
export function row(diagram, event, isLatest) {
  const { gutter, timeWidth, size, clock } = diagram;
  const point = { x: diagram.x(event.node), y: diagram.y(event) };
  const { x, y, text } = rowLabel(diagram, event);
  const mark = eventsOf(diagram.layout, event).map(({ node, kind }) => {
    const at = { x: diagram.x(node), y: point.y };
    if (sharesLifeline(diagram, node)) return nodeTag(diagram, node, at);
    if (kind === 'crash') return [circle(at, 12, { fill: COLOR.ink }), cross(at, 5, COLOR.paper)];
    return circle(at, 10, { width: 3.5 });
  });
  const isNow = isLatest && event.node && clock - event.at < NOW_US;
  const title = eventsOf(diagram.layout, event).map((one) => rowText(one));
  return svg`<g data-event=${event.kind} data-at=${event.at}><title>${title.join(', ')}</title>
    ${label(x, y, diagram.time(event), { size: FONT, color: COLOR.soft, halo: true })}
    ${label(x + timeWidth, y, text, { size, weight: 650, halo: true })}
    ${label(timeWidth, y + size * 1.15, gutter ? (diagram.lines(event)[1] ?? '') : '', { size })}
    ${isNow ? glow(circle(point, 18, GLOW_STYLE)) : nothing}${event.node ? mark : nothing}</g>`;
}

/**
 * The box of the dot or the number at a point of a lifeline.
 * @param {Diagram} diagram
 * @param {number} node
 * @param {import('../shapes.js').Point} point
 */
export const markBox = (diagram, node, point) => boxAround(point, Math.max(22, 2 * margin(diagram, node)), 22);

/**
 * Returns the boxes of everything but the messages, as it will be when the diagram is complete.
 * @param {Diagram} diagram
 */
export function occupiedBoxes(diagram) {
  const { layout, size, timeWidth } = diagram;
  const waits = layout.waits.map((wait) => waitLabel(diagram, wait, Infinity)).filter(({ text }) => text);
  const rows = layout.rows.flatMap((event) => {
    const { x, y, text } = rowLabel(diagram, event);
    const marks = eventsOf(layout, event).map(({ node }) =>
      markBox(diagram, node, { x: diagram.x(node), y: diagram.y(event) }),
    );
    return [...marks, { x, y: y - size / 2, width: timeWidth + textWidth(text, size), height: size }];
  });
  return [...waits.map((name) => textBox(name, name.text, size)), ...rows];
}
