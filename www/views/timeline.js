/** The Timeline view: phases and timers as bars on one clock, each between two events of the run. */
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { decimal, seconds, words } from '../words/words.js';
import { COLOR, circle, heading, label, NARROW, paragraph, path, rectangle, translate } from './shapes.js';
import { textWidth } from './text.js';
import { findEvent, loadEvents } from './trace-events.js';

/** @import { EventPattern } from './trace-events.js' */
/**
 * @typedef {object} SpanSpec
 * @property {string} label
 * @property {EventPattern | 'previous'} [from] `previous` is the end of the span above. Default: the timeline's start.
 * @property {EventPattern} [after] Looks for `from` only after this event.
 * @property {boolean} [instant] Makes it a single moment, drawn as a dot.
 * @property {EventPattern} [each] Draws a dot for each such event after the span's start, instead of a bar.
 * @property {EventPattern} [to] Without it, the span lasts to the end of the timeline.
 * @property {number} [timeouts] Makes it a timer of this many of the failure detector's timeouts.
 */
/**
 * `digits` is the number of decimals in times. Default: 2. `zero` is the time shown as 0 s. Default: `since`.
 * The axis reaches at least `max` seconds.
 * @typedef {import('./types.js').BaseSpec & {
 *   nodes: number[], since: number, spans: SpanSpec[], digits?: number, zero?: number, max?: number,
 * }} TimelineSpec
 */
/**
 * Times count from the timeline's zero. `start` is null until the span begins, and `due` unless it is a timer.
 * @typedef {{ start: number | null, end: number, isOver: boolean, due: number | null, dots?: number[] }} Span
 */
/** @typedef {{ spans: Span[], now: number }} TimelineData */

const MARGIN = 16;
const AXIS_HEIGHT = 40;
const BAR = { min: 14, max: 36 };
const DOT_RADIUS = 12;
const TICK_SECONDS = [0.5, 1, 2, 5, 10, 30, 60, 300];

/**
 * @param {Span} span
 * @param {boolean} isFinal Whether the timeline has reached its end.
 * @param {number} [digits]
 */
function spanText({ start, end, isOver, due, dots }, isFinal, digits = 2) {
  const say = words.phases;
  if (start === null) return isFinal ? say.never : '';
  if (dots) return dots.map((at) => `${decimal(at / 1e6, digits)} s`).join(', ');
  if (due !== null && !isOver) return say.left(`${decimal((due - end) / 1e6, 1)} s`);
  if (due !== null && end < due) return say.stopped(seconds(end));
  const from = decimal(start / 1e6, start === 0 ? 0 : digits).replace('-', '−');
  if (isOver && start === end) return `${from} s`;
  return isOver ? say.between(from, `${decimal(end / 1e6, digits)} s`) : say.since(`${from} s`);
}

/**
 * Lays out a span's name and times: on one line, or on several if they do not fit.
 * @param {string} name
 * @param {string} times
 * @param {Span} span
 * @param {number} width
 */
function caption(name, times, { start, isOver, due }, width) {
  const size = width < NARROW ? 20 : 22;
  const isTicking = start !== null && due !== null && !isOver;
  const color = start === null ? COLOR.soft : COLOR.ink;
  const text = paragraph(0, 0, times && name, width, { size, weight: 650, color, halo: true });
  const isBeside = textWidth(name, size) + textWidth(times, size) + 12 < width;
  const height = Math.max(text.height, 28) + (isBeside ? 0 : 28);
  const y = height - 14;
  const body = [
    text.body,
    label(width, y, times, { size, anchor: 'end', color: isTicking ? COLOR.ink : COLOR.soft, halo: true }),
  ];
  return { height: height + 4, body };
}

/**
 * @param {Span} span
 * @param {(time: number) => number} xOf
 * @param {number} y
 * @param {number} height
 */
function bar({ start, end, isOver, due, dots }, xOf, y, height) {
  if (start === null) return nothing;
  if (dots || (isOver && start === end)) {
    const radius = Math.min(height / 2, DOT_RADIUS);
    return (dots ?? [start]).map((at) => circle({ x: xOf(at), y: y + height / 2 }, radius, { fill: COLOR.ink }));
  }
  const to = (/** @type {number} */ time) => ({ x: xOf(start), y, width: Math.max(4, xOf(time) - xOf(start)), height });
  // An arrowhead marks a span that is still running and has no known end.
  const tip = `M${xOf(start) + to(end).width - 3} ${y}l16 ${height / 2}l-16 ${height / 2}z`;
  return svg`<g data-span=${`${start}-${end}`}>
    ${isOver || due !== null ? nothing : svg`<path data-running d=${tip} fill=${COLOR.soft} />`}
    ${due === null ? nothing : rectangle(to(due), { stroke: COLOR.ink, radius: 4 })}
    ${rectangle(to(end), { fill: COLOR.soft, stroke: COLOR.soft, radius: 4 })}</g>`;
}

/**
 * @param {number} length
 * @param {(time: number) => number} xOf
 * @param {{ top: number, bottom: number }} extent
 */
function axis(length, xOf, { top, bottom }) {
  const step = TICK_SECONDS.find((tick) => xOf(tick * 1e6) - xOf(0) > 90) ?? length / 1e6;
  const ticks = Array.from({ length: Math.floor(length / 1e6 / step) + 1 }, (_, i) => i * step);
  return [
    ticks.map((tick) => {
      const x = xOf(tick * 1e6);
      const anchor = x === 0 ? 'start' : x > xOf(length) - 24 ? 'end' : 'middle';
      return [
        path(`M${x} ${top}V${bottom + 6}`, { color: COLOR.line, width: 1 }),
        label(x, bottom + 22, `${decimal(tick, 1, 0)} s`, { anchor, color: COLOR.soft }),
      ];
    }),
    path(`M0 ${bottom}H${xOf(length)}`),
  ];
}

/** @type {import('./types.js').ViewKind<TimelineSpec, TimelineData>} */
export const timelineView = {
  async load(source, spec) {
    const { since, until = Infinity, zero = since } = spec;
    const now = Math.max(0, Math.min(until, source.run.shown.now) - zero);
    const events = await loadEvents(source, spec);
    const hasTimers = spec.spans.some(({ timeouts }) => timeouts);
    const gauge = hasTimers ? await source.client.ask('gauge', { name: 'detector' }) : null;
    const timeout = (gauge?.threshold?.value ?? 0) * 1e6;
    /** @type {Span[]} */
    const spans = [];
    /** @param {SpanSpec} span */
    function beginningOf({ from, after }) {
      const previous = spans.at(-1);
      if (from === 'previous') return previous?.isOver ? zero + previous.end : undefined;
      return from ? findEvent(events, from, after && (findEvent(events, after)?.at ?? Infinity))?.at : zero;
    }
    /** @param {SpanSpec} span */
    function measure(span) {
      const { to, timeouts, instant, each } = span;
      const began = beginningOf(span);
      if (began === undefined) return { start: null, end: now, isOver: false, due: null };
      const start = began - zero;
      if (instant) return { start, end: start, isOver: true, due: null };
      const due = timeouts ? start + timeouts * timeout : null;
      const end = Math.min(((to && findEvent(events, to, began)?.at) ?? Infinity) - zero, due ?? Infinity);
      const times = each && events.filter((event) => findEvent([event], each)).map(({ at }) => at - zero);
      const dots = times?.filter((at) => at > start && at <= end);
      return { start, end: Math.min(end, now), isOver: end <= now, due, ...(dots && { dots }) };
    }
    for (const span of spec.spans) spans.push(measure(span));
    return { spans, now };
  },

  draw({ spans, now }, spec, canvas) {
    const width = canvas.width - 2 * MARGIN;
    const title = spec.title || words.phases.title;
    const head = heading(title, width);
    const { since, zero = since, until = zero } = spec;
    const [lead, window] = [zero - since, until - zero];
    const length = Math.max((spec.max ?? 1) * 1e6, now, window, ...spans.map(({ due }) => due ?? 0));
    const xOf = (/** @type {number} */ time) => ((lead + time) / (lead + length)) * width;
    const texts = spans.map((span) => spanText(span, now >= window, spec.digits));
    const captions = spans.map((span, i) => caption(spec.spans[i].label, texts[i], span, width));
    const fixed = captions.reduce((sum, { height }) => sum + height, head.height + AXIS_HEIGHT);
    const room = (canvas.height - fixed) / spans.length;
    const thickness = Math.max(BAR.min, Math.min(BAR.max, room * 0.6));
    const gap = Math.max(6, Math.min(28, room - thickness));
    let y = head.height;
    const rows = spans.map((span, i) => {
      const top = y + gap / 2;
      y += captions[i].height + thickness + gap;
      return [translate(0, top, captions[i].body), bar(span, xOf, top + captions[i].height, thickness)];
    });
    const height = y + AXIS_HEIGHT;
    const content = [head.body, axis(length, xOf, { top: head.height, bottom: y }), rows];
    return {
      title,
      description: texts.flatMap((text, i) => (text ? [`${spec.spans[i].label}: ${text}.`] : [])).join(' '),
      body: translate(MARGIN, Math.max(0, canvas.height - height) / 2, content),
      height,
    };
  },
};
