/** The History view: one lane per node, showing the value that it held at each time. It judges no value as stale. */
import { nothing } from '../../vendor/lit-html-3.3.3.js';
import { decimal, words } from '../../words/words.js';
import { arrowLabelStyle, message } from '../marks.js';
import { itemText } from '../rows.js';
import { COLOR, circle, cross, disc, label, NARROW, path, rectangle, STATUS_STYLE } from '../shapes.js';
import { FONT, textWidth } from '../text.js';
import { loadHistory, valueKey } from './data.js';

/** @import { HistoryData, Lane, Span, Transfer, Value } from './data.js' */
/** @import { Canvas, HistorySpec, ViewKind } from '../types.js' */
/** @typedef {ReturnType<typeof layOut>} Layout */

const AXIS_HEIGHT = 40;
/** Between two bands, for a crash or a message's label. */
const MIN_GAP = 34;
const MIN_ARROW_GAP = 32;
const TICK_SECONDS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600];
/** The first value written is filled, so that it can be followed from lane to lane. */
const FIRST_VALUE = { fill: COLOR.second, stroke: COLOR.second, text: COLOR.paper };
/** A later write with a timestamp competes with the first, so it must not look stale. */
const RIVAL_VALUE = { fill: COLOR.compare, stroke: COLOR.compare, text: COLOR.paper };
const LATER_VALUE = { fill: COLOR.wash, stroke: COLOR.ink, text: COLOR.ink, width: 3 };

/** @param {number} us */
const seconds = (us) => `${decimal(us / 1e6, 1, 0)}\u00a0s`;

/** @param {Value} value */
const valueText = ({ items, timestamp }) =>
  [items.map(itemText).join(', ') || words.views.empty, ...(timestamp ? [itemText(timestamp)] : [])].join(' · ');

/**
 * @param {HistoryData} data
 * @param {HistorySpec} spec
 * @param {Canvas} canvas
 */
function layOut({ lanes, now }, { until = now, clocks }, { width, height }) {
  const ruler = clocks ? 46 : 0;
  const room = height - (clocks ? 2 * ruler + 16 : AXIS_HEIGHT + MIN_GAP);
  const band = Math.max(40, Math.min(76, (room + MIN_GAP) / lanes.length - MIN_GAP - (clocks ? 50 : 0)));
  const pitch = Math.max(band + MIN_GAP, (room - band) / Math.max(1, lanes.length - 1));
  const radius = Math.min(width < NARROW ? 26 : 38, band / 2 + 8);
  const left = 2 * radius + 22 + (clocks && width >= NARROW ? 116 : 0);
  const scale = (width - left - 24) / Math.max(1, until, now);
  const step = 1e6 * (TICK_SECONDS.find((one) => one * 1e6 * scale >= 80) ?? 3600);
  const y = (/** @type {number} */ lane) => ruler + 10 + band / 2 + lane * pitch;
  return {
    band,
    radius,
    left,
    width,
    y,
    x: (/** @type {number} */ at) => left + at * scale,
    ticks: Array.from({ length: Math.floor(Math.max(until, now) / step) + 1 }, (_, i) => i * step),
    axis: y(lanes.length - 1) + band / 2 + (clocks ? ruler + 2 : MIN_GAP),
  };
}

/**
 * @param {Span & Value} value
 * @param {string} firstKey
 * @param {number} y
 * @param {Layout} layout
 */
function drawValue(value, firstKey, y, { x, band }) {
  const held = valueKey(value) === firstKey ? FIRST_VALUE : value.timestamp ? RIVAL_VALUE : LATER_VALUE;
  const style = value.items.length > 0 ? held : STATUS_STYLE.missing;
  const box = { x: x(value.since), y: y - band / 2, width: x(value.until) - x(value.since), height: band };
  const name = valueText({ items: value.items });
  const stamped = value.timestamp ? words.views.stamped(name, itemText(value.timestamp)) : name;
  const fit = [textWidth(stamped, 24) + 12 < box.width ? stamped : valueText(value), name]
    .flatMap((text) => (value.items.length > 0 ? [34, 28, 24, FONT] : [24, FONT]).map((size) => ({ text, size })))
    .find(({ text, size }) => size < band * 0.7 && textWidth(text, size) + 12 < box.width);
  const textStyle = /** @type {const} */ ({ size: fit?.size, weight: 650, color: style.text, anchor: 'middle' });
  return [rectangle(box, { ...style, radius: 6 }), label(box.x + box.width / 2, y, fit?.text ?? '', textStyle)];
}

/**
 * A heavy line that names a fault, with the name just below it.
 * @param {Span} span
 * @param {string} text
 * @param {number} y
 * @param {Layout} layout
 */
const drawFault = ({ since, until }, text, y, { x }) => [
  path(`M${x(since) + 4} ${y}H${Math.max(x(since) + 4, x(until) - 4)}`, { color: COLOR.ink, width: 8 }),
  label(x(since) + 2, y + 18, text, { size: 22, weight: 700 }),
];

/**
 * A node's clock: a dial with a second hand, and its readings along the lane.
 * @param {Lane} lane
 * @param {number} y
 * @param {number} side -1 puts the readings above the lane, and 1 below.
 * @param {number} now
 * @param {Layout} layout
 */
function drawClock({ node, skew }, y, side, now, { x, band, radius, left, ticks, width }) {
  const edge = y + (side * band) / 2;
  const style = /** @type {const} */ ({ size: 24, weight: skew ? 700 : 500, anchor: 'middle' });
  const readings = ticks.map((at) => [
    path(`M${x(at)} ${edge + side * 3}v${side * 8}`, { color: COLOR.ink }),
    label(x(at), edge + side * 27, seconds(at + skew), style),
  ]);
  if (width < NARROW) return readings;
  const center = { x: (2 * radius + left) / 2 - 4, y };
  const at = (/** @type {number} */ turn, /** @type {number} */ reach) =>
    `${center.x + reach * Math.sin(2 * Math.PI * turn)} ${y - reach * Math.cos(2 * Math.PI * turn)}`;
  const marks = Array.from({ length: 12 }, (_, i) => `M${at(i / 12, 28)}L${at(i / 12, 34)}`).join('');
  const name = label(2, edge + side * 27, words.views.clockOf(node), { size: 22, weight: 650 });
  const hand = path(`M${at(0, 0)}L${at((now + skew) / 60e6, 26)}`, { color: COLOR.ink, width: 5 });
  const offset = skew ? `${skew > 0 ? '+' : '−'}${seconds(Math.abs(skew))}` : '';
  const note = label(center.x, y - side * 58, offset, { size: 28, weight: 700, anchor: 'middle' });
  return [readings, name, circle(center, 36), path(marks), hand, note];
}

/**
 * @param {Transfer} transfer
 * @param {Lane[]} lanes
 * @param {Layout} layout
 */
function drawTransfer(transfer, lanes, { x, y, band, width }) {
  const [from, to] = [transfer.from, transfer.to].map((end) => lanes.findIndex(({ node }) => node === end));
  const sign = Math.sign(to - from);
  const start = { x: x(transfer.since), y: y(from) + (sign * band) / 2 };
  const end = { x: x(transfer.until), y: y(to) - sign * (band / 2 + 2) };
  const variant = transfer.isNews ? 'news' : 'routine';
  const text = valueText(transfer);
  const lines = transfer.timestamp && !transfer.isNews ? [text, words.views.discarded] : [text];
  const onLeft = lines.some((line) => end.x + 20 + textWidth(line, 22) > width);
  const style = { ...arrowLabelStyle(variant), size: 22, halo: true };
  const top = end.y - sign * 16 - (sign > 0 ? 26 * (lines.length - 1) : 0);
  const name = lines.map((line, i) =>
    label(end.x + (onLeft ? -44 : 18), top + 26 * i, line, { ...style, anchor: onLeft ? 'end' : 'start' }),
  );
  return [message(start, end, variant), name];
}

/**
 * The link between two nodes as it is now. A broken one has a gap with a cross.
 * @param {boolean} isBroken
 * @param {Layout} layout
 */
function drawLink(isBroken, { y, radius }) {
  const [x, middle] = [radius + 3, (y(0) + y(1)) / 2];
  const gap = isBroken ? 26 : 0;
  const halves = `M${x} ${y(0)}V${middle - gap}M${x} ${middle + gap}V${y(1)}`;
  return [path(halves, { width: 5 }), isBroken ? cross({ x, y: middle }, 13) : nothing];
}

/** @param {Layout} layout */
function drawAxis({ x, ticks, axis, left, width }) {
  const style = /** @type {const} */ ({ size: 22, color: COLOR.soft, anchor: 'middle' });
  return [
    path(`M${left} ${axis}H${width - 4}`),
    ticks.map((at) => [path(`M${x(at)} ${axis}v7`), label(x(at), axis + 23, seconds(at), style)]),
  ];
}

/** @param {Lane} lane */
function describe({ node, values, crashes }) {
  const spanText = (/** @type {Span} */ { since, until }) => `(${seconds(since)}–${seconds(until)})`;
  const held = values.map((value) => `${valueText(value)} ${spanText(value)}`);
  const down = crashes.map((crash) => `${words.views.truth.crashed} ${spanText(crash)}`);
  return `${words.node(node)}: ${[...held, ...down].join(', ')}.`;
}

/** @type {ViewKind<HistorySpec, HistoryData>} */
export const historyView = {
  load: loadHistory,

  draw(data, spec, canvas) {
    const { lanes, now, partitions, transfers } = data;
    const layout = layOut(data, spec, canvas);
    const { y, band, radius } = layout;
    const written = lanes.flatMap(({ values }) => values).filter(({ items }) => items.length > 0);
    const firstKey = written.toSorted((a, b) => a.since - b.since).map(valueKey)[0];
    const drawn = lanes.map((lane, i) => {
      const isDown = lane.crashes.some(({ isOngoing }) => isOngoing);
      const downtime = (/** @type {Span} */ crash) => words.views.downFor(seconds(crash.until - crash.since));
      return [
        disc({ x: radius + 3, y: y(i) }, radius, { node: lane.node, truth: isDown ? 'crashed' : 'running' }),
        lane.values.map((value) => (value.until > value.since ? drawValue(value, firstKey, y(i), layout) : nothing)),
        lane.crashes.map((crash) => drawFault(crash, downtime(crash), y(i) + band / 2 + 2, layout)),
        spec.clocks ? drawClock(lane, y(i), i === 0 ? -1 : 1, now, layout) : nothing,
      ];
    });
    const walls = partitions.map((span) => drawFault(span, words.views.linkDown, (y(0) + y(1)) / 2 - 8, layout));
    const isBroken = partitions.some(({ isOngoing }) => isOngoing);
    const link = lanes.length === 2 ? drawLink(isBroken, layout) : nothing;
    // On a long axis, two opposite messages would cover each other from end to end.
    const gaps = transfers.map(({ since }, i) => layout.x(since) - layout.x(transfers.at(i - 1)?.until ?? since));
    const isCrowded = transfers.length === 2 && gaps.every((gap) => Math.abs(gap) < MIN_ARROW_GAP);
    const arrows = transfers.filter(({ isNews }) => isNews || !isCrowded);
    // The clocks' readings take the place of the time axis.
    const axis = spec.clocks ? nothing : drawAxis(layout);
    return {
      title: words.views.history,
      description: lanes.map(describe).join(' '),
      body: [axis, link, drawn, walls, arrows.map((transfer) => drawTransfer(transfer, lanes, layout))],
      height: layout.axis + (spec.clocks ? 0 : AXIS_HEIGHT - 10),
    };
  },
};
