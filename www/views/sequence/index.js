/** The Sequence view: a space-time diagram of messages, timers and what they changed. */
import { svg } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { COLOR, heading, label, NARROW, paragraph, rectangle } from '../shapes.js';
import { FONT, textWidth, truncate, wrap } from '../text.js';
import { loadSequence } from './data.js';
import { layOut } from './layout.js';
import { HEAD_RADIUS, heads, leader, lifeline, row, waitBar } from './marks.js';
import { deliveryAt, messageArrow, placeLabels } from './messages.js';
import {
  detailText,
  detectedCrash,
  footnote,
  isRefutation,
  messageText,
  resendText,
  rowText,
  timeText,
  withNoun,
} from './text.js';

/** @import { LinkedEvent, SequenceData, SequenceSpec } from '../trace.js' */
/** @import { Canvas } from '../types.js' */

const MIN_SPACING = 76;
const MAX_SPACING = 520;
const MAX_STRETCH = 2.2;
const MAX_FONT = 28;
/** The most of the width that row labels take. */
const GUTTER_SHARE = 0.44;
/** The room for a row's time when its label stands above the row. */
const INDENT = 130;
/** No more of the latest events than this fit on any screen. */
const MAX_LATEST = 80;

/** @type {import('../types.js').ViewKind<SequenceSpec, SequenceData>} */
export const sequenceView = {
  tab: { label: () => words.workbench.tabs.sequence, options: ['nodes'] },
  markdown: {},
  animated: true,
  load: loadSequence,
  draw(data, spec, canvas) {
    const title = heading(spec.title ?? '', canvas.width);
    const isOver = spec.until === undefined || canvas.clock >= spec.until;
    const resends = data.explanation ? resendText(data.events) : '';
    const crash = spec.explanation && detectedCrash(spec.explanation);
    const origin = crash ? words.sequence.sinceCrash(crash.node) : words.sequence.sinceStart;
    const notes = [footnote(data.explanation, data.events.length === 0 && isOver), resends];
    if (spec.explanation && data.events.length > 0) notes.push(origin);
    const text = spec.why ? '' : notes.filter(Boolean).join(' ');
    const note = (/** @type {number} */ top) =>
      paragraph(canvas.width / 2, top, text, canvas.width, { color: COLOR.soft, anchor: 'middle' });
    const noteHeight = note(0).height;
    const diagram = arrange(data, spec, canvas, title.height + 2 * HEAD_RADIUS + 4, canvas.height - noteHeight - 4);
    const { layout, clock, bottom } = diagram;
    const past = data.events.filter((event) => layout.y.has(event) && event.at <= clock);
    const rows = layout.rows.filter(({ at }) => at <= clock);
    const labelOf = (/** @type {LinkedEvent} */ event) => diagram.lines(event).join(' ');
    const sentence = (/** @type {LinkedEvent} */ event) =>
      `${diagram.time(event)}: ${event.message ? messageText(event, deliveryAt(event, clock)) : labelOf(event)}.`;
    const places = placeLabels(diagram);
    const height = bottom + 4 + noteHeight;
    const isComplete = past.length === layout.y.size;
    const backdrop = rectangle({ x: 0, y: 0, width: canvas.width, height: diagram.top }, { stroke: 'none', radius: 0 });
    return {
      title: spec.title || words.sequence.title,
      description: [...past.filter((event) => event.message || rows.includes(event)).map(sentence), text].join(' '),
      height,
      reveal: isComplete ? height : Math.max(0, ...past.map(diagram.y)) + 2 * HEAD_RADIUS,
      shrinks: Boolean(spec.explanation),
      interactive: Boolean(diagram.press),
      body: [
        diagram.live && diagram.gutter ? messageTimes(diagram, past) : [],
        rows.map((event) => leader(diagram, event)),
        layout.columns.map((nodes) => lifeline(diagram, nodes)),
        layout.waits.map((wait) => waitBar(diagram, wait)),
        past.map((event) => messageArrow(diagram, event, places.get(event))),
        rows.map((event) => row(diagram, event, event === rows.at(-1))),
        note(bottom + 4).body,
        svg`<g class="pinned">${backdrop}${title.body}${heads(diagram)}</g>`,
      ],
    };
  },
};

/**
 * Dates the messages that have no row beside them.
 * @param {import('./marks.js').Diagram} diagram
 * @param {LinkedEvent[]} events
 */
function messageTimes({ layout, y, time }, events) {
  const taken = layout.rows.map(y);
  return events.flatMap((event) => {
    if (!event.message || taken.some((other) => Math.abs(other - y(event)) < FONT + 4)) return [];
    taken.push(y(event));
    return label(0, y(event), time(event), { color: COLOR.soft });
  });
}

/**
 * Rows say "node 3" rather than "3" if all of them have room for it.
 * @param {LinkedEvent[]} events
 * @param {number} width
 * @returns {(event: LinkedEvent) => string}
 */
function wordingFor(events, width) {
  const hasRoom = events.map(rowText).every((text) => withNoun(text) === text || textWidth(withNoun(text)) <= width);
  return hasRoom ? (event) => withNoun(rowText(event)) : rowText;
}

/**
 * Returns a row's label in one or two lines.
 * @param {LinkedEvent} event
 * @param {boolean} counters
 * @param {number} width
 * @param {(event: LinkedEvent) => string} text
 */
function linesOf(event, counters, width, text) {
  const [first = '', ...rest] = wrap(text(event), width);
  return [first, truncate([...rest, detailText(event, counters)].join(' ').trim(), width)].filter(
    (line, i) => line || i === 0,
  );
}

/**
 * Fits the diagram between `top` and `limit`. A chain or a fixed window is shown whole, and scrolls if it must.
 * Otherwise the oldest events make room.
 * @param {SequenceData} data
 * @param {SequenceSpec} spec
 * @param {Canvas} canvas
 * @param {number} top
 * @param {number} limit
 * @returns {import('./marks.js').Diagram}
 */
function arrange(data, spec, { width, clock, press }, top, limit) {
  const stacked = width < NARROW;
  const isWhole = data.explanation !== null || spec.until !== undefined;
  const room = limit - top - 20;
  const maxColumns = Math.max(4, Math.round((stacked ? width : width - 260) / MIN_SPACING));
  const counters = data.explanation !== null && data.events.some(isRefutation);
  const widthOfTime = (/** @type {string} */ text) => textWidth(text.replaceAll('1', '0')) + 14;
  const maxLabel = stacked ? Infinity : GUTTER_SHARE * width - widthOfTime(timeText(data.events.at(-1)?.at ?? 0, 2));
  const text = wordingFor(data.events, !isWhole || (stacked && counters) ? 0 : Math.min(maxLabel, width - INDENT));
  const labels = new Map(
    data.events.slice(isWhole ? 0 : -MAX_LATEST).map((event) => [event, linesOf(event, counters, maxLabel, text)]),
  );
  const detail = (/** @type {LinkedEvent} */ event) => labels.get(event)?.[1] ?? '';
  const maxJoined = Math.min(maxLabel, width / 2);
  const joined = (/** @type {LinkedEvent[]} */ events) =>
    [text, rowText].map((say) => events.map(say).join(', ')).find((line) => textWidth(line) <= maxJoined) ?? '';
  const fits = (/** @type {LinkedEvent[]} */ events) => joined(events) !== '';
  const options = { pinned: data.nodes, maxColumns, stacked, detail, fits, live: !isWhole };
  const place = (/** @type {LinkedEvent[]} */ events) =>
    layOut(events, { ...options, order: nodeOrder(events, data, spec) });
  let layout = place(isWhole ? data.events : latest(data.events, MAX_LATEST));
  const overflows = () => layout.height > room || layout.columnOf.size > Math.max(maxColumns, data.nodes.length);
  for (let count = MAX_LATEST; !isWhole && overflows() && count > 2;) {
    count = Math.min(count, data.events.length) - 1;
    layout = place(latest(data.events, count));
  }
  const lines = (/** @type {LinkedEvent} */ event) => {
    const together = layout.together.get(event);
    return together ? [joined(together)] : (labels.get(event) ?? ['']);
  };
  const stretch = isWhole ? Math.max(1, Math.min(MAX_STRETCH, room / layout.height)) : 1;
  const span = (layout.rows.at(-1)?.at ?? 0) - (layout.rows[0]?.at ?? 0);
  const origin = (spec.relative ? spec.since : spec.explanation && detectedCrash(spec.explanation)?.at) ?? 0;
  const time = (/** @type {LinkedEvent} */ { at }) => timeText(at - origin, isWhole && span > 1_500_000 ? 1 : 2);
  const timeWidth = Math.max(
    14,
    ...(isWhole ? layout.rows : [...layout.y.keys()]).map((event) => widthOfTime(time(event))),
  );
  const ems = Math.max(1, ...layout.rows.flatMap(lines).map((line) => textWidth(line, 1)));
  // A live diagram has only two widths of gutter, so that its lifelines rarely move.
  const labelEms = isWhole || layout.rows.length === 0 ? ems : Math.max(10, ems);
  const fitting = ((stacked ? 1 : GUTTER_SHARE) * width - timeWidth) / labelEms;
  const size = stacked ? FONT : Math.max(FONT, Math.min(MAX_FONT, 21 * stretch, fitting));
  const gutter = stacked ? 0 : Math.min(GUTTER_SHARE * width, timeWidth + labelEms * size);
  const gaps = layout.columns.length - 1;
  const usable = width - gutter - 2 * (HEAD_RADIUS + 8);
  const spacing = Math.min(MAX_SPACING, usable / Math.max(1, gaps));
  const left = gutter + HEAD_RADIUS + 8 + (usable - gaps * spacing) / 2;
  return {
    data,
    spec: { ...spec, counters },
    layout,
    x: (node) => left + (layout.columnOf.get(node) ?? 0) * spacing,
    y: (event) => top + (layout.y.get(event) ?? 0) * stretch,
    time,
    lines,
    clock,
    top,
    bottom: Math.max(limit, top + layout.height * stretch + 20),
    width,
    timeWidth,
    gutter,
    spacing,
    stretch,
    size,
    live: options.live,
    press: spec.since === undefined && spec.until === undefined ? press : undefined,
  };
}

/**
 * The last `count` events, without arrivals whose messages were sent earlier.
 * @param {LinkedEvent[]} events
 * @param {number} count
 */
function latest(events, count) {
  const tail = events.slice(-count);
  return tail.filter(({ kind, cause }) => kind !== 'receive' || (cause && tail.includes(cause)));
}

/**
 * Named nodes keep their order. A chain reads from left to right, and ends at the node that was probed or asked.
 * @param {LinkedEvent[]} events
 * @param {SequenceData} data
 * @param {SequenceSpec} spec
 */
function nodeOrder(events, { nodes, explanation }, spec) {
  const involved = events.flatMap(({ node, peer, message }) => (message ? [node, peer] : [node])).filter(Boolean);
  if (!explanation || spec.nodes) return [...new Set([...nodes, ...involved.sort((a, b) => a - b)])];
  const { claim } = explanation;
  const isAnnounced = events.find(({ message }) => message)?.node === claim.about.node;
  const last = (!isAnnounced && claim.about.node) || claim.node;
  return [...new Set([...involved, claim.node].filter((node) => node !== last)), last];
}
