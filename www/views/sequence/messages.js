/** Draws the messages of a sequence diagram, and places their labels clear of all other text. */
import { NODE, sameMessage } from '../../engine/frame.js';
import { nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { boxAround, isClear, textBox } from '../boxes.js';
import { arrowLabelStyle, message as drawMessage } from '../marks.js';
import { COLOR, label, path, toward } from '../shapes.js';
import { textWidth } from '../text.js';
import { margin, markBox, nodeTag, occupiedBoxes } from './marks.js';
import { isBlockedAt, resendCount, wasBlocked } from './resends.js';
import { messageLabel, messageName, messageText } from './text.js';

/** @import { Diagram } from './marks.js' */
/** @import { Box, Point } from '../shapes.js' */
/** @import { Delivery, LinkedEvent, SequenceData } from '../trace.js' */
/** @typedef {Parameters<typeof messageLabel>[2]} Detail */
/** @typedef {{ center: Point, box: Box, detail: Detail }} Place Without `detail`, there is room only for the name. */

const MAX_FONT = 26;
const MIN_LENGTH = 36;
/** A label tries places this far apart along its arrow. */
const SLIDE = 12;
/** The lost first try of a resent message: its length at most, and how far it rises, to stay clear of the resend. */
const LOST_TRY = { length: 64, rise: 16 };
/** The share of its way that a message covers while it waits at a partition. */
const WAITING_SHARE = 0.5;

/** @param {Delivery} delivery */
const hasFailed = (delivery) => !['pending', 'waiting', 'delivered'].includes(delivery);

/**
 * What has become of a message by the time on screen.
 * @param {LinkedEvent} send
 * @param {number} clock
 * @returns {Delivery}
 */
export function deliveryAt(send, clock) {
  const { message, arrival } = send;
  if (message?.delivery === 'dropped') return 'dropped';
  const delivery = message && clock >= (arrival?.at ?? message.due) ? message.delivery : 'pending';
  return delivery === 'pending' && isBlockedAt(send, clock) ? 'waiting' : delivery;
}

/**
 * @param {LinkedEvent} send
 * @param {SequenceData} data
 * @param {number} clock
 */
export function variantAt(send, { states }, clock) {
  const delivery = deliveryAt(send, clock);
  if (hasFailed(delivery)) return 'lost';
  const willTell = delivery !== 'delivered' && send.message?.carries && !(states[send.peer - 1] & NODE.KNOWS);
  return send.news || willTell ? 'news' : 'routine';
}

/**
 * Returns the points on both lifelines, and where the arrow stops once it is complete.
 * @param {Diagram} diagram
 * @param {LinkedEvent} send
 */
function endsOf(diagram, send) {
  const { layout, x, y, top, stretch, spacing } = diagram;
  const { arrival, peer } = send;
  const from = { x: x(send.node), y: y(send) };
  const landing = top + (layout.landings.get(send) ?? 0) * stretch;
  // Two nodes on one shared lifeline: the receiver is drawn beside it.
  const aside = x(peer) === from.x ? spacing * (layout.columnOf.get(peer) === 0 ? 0.7 : -0.7) : 0;
  const to = { x: x(peer) + aside, y: landing };
  const hasDot = layout.rows.some(({ cause }) => cause && cause === arrival && y(cause) === landing);
  const gap = hasFailed(send.message?.delivery ?? 'pending') ? 12 : hasDot ? 10 : 0;
  const length = Math.hypot(to.x - from.x, to.y - from.y) - margin(diagram, peer) - gap;
  return { from, to, length, tip: toward(from, to, length) };
}

/**
 * Returns where the lost first try of a message ends, if TCP resent it.
 * @param {LinkedEvent} send
 * @param {{ from: Point, to: Point }} ends
 */
function lostTryEnd(send, { from, to }) {
  if (resendCount(send) === 0) return null;
  const length = Math.min(LOST_TRY.length, Math.abs(to.x - from.x) / 2);
  return { x: from.x + Math.sign(to.x - from.x) * length, y: from.y - LOST_TRY.rise };
}

/**
 * Returns the places for a label, best first: above the arrow and near its head, then beyond either end.
 * @param {Diagram} diagram
 * @param {ReturnType<typeof endsOf>} ends
 * @param {number} half Half the label's width.
 * @param {number} size
 */
function placesFor({ gutter, width }, { from, to, tip }, half, size) {
  const direction = Math.sign(to.x - from.x);
  const span = Math.abs(tip.x - from.x);
  const best = Math.max(span / 2, span - half - 30);
  const offsets = [best];
  for (let shift = SLIDE; shift < span + half; shift += SLIDE) offsets.push(best - shift, best + shift);
  const heightAt = (/** @type {number} */ offset) =>
    from.y + (tip.y - from.y) * Math.min(1, Math.max(0, offset / span));
  const above = offsets
    .filter((offset) => offset + half > 24 && offset - half < span - 24)
    .map((offset) => ({ x: from.x + direction * offset, y: heightAt(offset - half) - size * 0.8 }));
  const beyond = [
    { x: to.x + direction * (half + 28), y: to.y },
    { x: from.x - direction * (half + 28), y: from.y },
  ];
  return [...above, ...beyond].filter(({ x }) => x - half >= gutter && x + half <= width);
}

/**
 * Whether an arrow, which never rises, passes through a box.
 * @param {{ from: Point, to: Point }} line
 * @param {Box} box
 */
function crosses({ from, to }, box) {
  const left = Math.max(box.x, Math.min(from.x, to.x));
  const right = Math.min(box.x + box.width, Math.max(from.x, to.x));
  const heights = [left, right].map((x) => from.y + ((to.y - from.y) * (x - from.x)) / (to.x - from.x));
  return left < right && Math.min(...heights) < box.y + box.height - 4 && Math.max(...heights) > box.y + 4;
}

/**
 * Gives every name a place if it can, and then lengthens the labels that have room. It does not depend on the clock, so
 * labels hold still while the diagram is revealed.
 * @param {Diagram} diagram
 * @returns {Map<LinkedEvent, Place>}
 */
export function placeLabels(diagram) {
  const size = Math.min(diagram.size, MAX_FONT);
  const sends = [...diagram.layout.y.keys()].filter(({ message }) => message);
  const all = sends.map((send) => ({ send, ends: endsOf(diagram, send) })).sort((a, b) => a.ends.to.y - b.ends.to.y);
  // Equal messages that fan out from one point share the label of the topmost.
  const fanOf = (/** @type {(typeof all)[number]} */ { send, ends: { from } }) =>
    `${from.x} ${from.y} ${messageLabel(send, deliveryAt(send, Infinity), {})}`;
  const arrows = [...Map.groupBy(all, fanOf).values()].map(([topmost]) => topmost);
  const tagBox = (/** @type {number} */ node, /** @type {Point} */ point) =>
    nodeTag(diagram, node, point) === nothing ? [] : [markBox(diagram, node, point)];
  const taken = new Set([
    ...occupiedBoxes(diagram),
    ...all.flatMap(({ send, ends: { from, to, tip } }) => [
      boxAround(toward(tip, from, 10), 22, 12),
      ...[lostTryEnd(send, { from, to })].flatMap((end) => (end ? [boxAround(toward(end, from, 16), 48, 20)] : [])),
      ...tagBox(send.node, from),
      ...tagBox(send.peer, to),
    ]),
  ]);
  /** @type {Map<LinkedEvent, Place>} */
  const places = new Map();
  const { noAnswer } = diagram.spec;
  const isTooWide = (/** @type {string} */ text, /** @type {ReturnType<typeof endsOf>} */ { from, to }) =>
    textWidth(text, size) > Math.abs(to.x - from.x) - 24;
  // Either all unanswered messages say so or none does, or they would seem to have fared differently.
  const unanswered = arrows.filter(({ send }) => noAnswer && send.message?.delivery === 'down');
  const isCramped = unanswered.some(({ send, ends }) => isTooWide(messageLabel(send, 'down', { noAnswer }), ends));
  const counters = diagram.spec.counters || undefined;
  const longer = diagram.live
    ? []
    : [
        { noAnswer, counters },
        { noAnswer, counters, noun: true },
      ];
  for (const detail of [undefined, { noAnswer, counters: counters && !diagram.live ? false : undefined }, ...longer]) {
    for (const { send, ends } of arrows) {
      const text = detail ? messageLabel(send, deliveryAt(send, Infinity), detail) : messageName(send);
      if (longer.some((one) => one === detail) && isTooWide(text, ends)) continue;
      if (detail && isCramped && send.message?.delivery === 'down') continue;
      const old = places.get(send)?.box;
      const near = [...taken].filter(
        (box) => box !== old && box.y < ends.to.y + size && box.y + box.height > ends.from.y - 2 * size,
      );
      const fits = (/** @type {Point} */ point) => isClear(textBox(point, text, size), near);
      const free = placesFor(diagram, ends, textWidth(text, size) / 2, size).filter(fits);
      const lines = all.filter(({ ends: { from, to } }) => from.y < ends.to.y + size && to.y > ends.from.y - 2 * size);
      const isCrossed = (/** @type {Point} */ point) =>
        lines.some((line) => crosses(line.ends, textBox(point, text, size)));
      const center = free.find((point) => !isCrossed(point)) ?? free[0];
      if (!center) continue;
      if (old) taken.delete(old);
      const box = textBox(center, text, size);
      taken.add(box);
      places.set(send, { center, box, detail });
    }
  }
  return places;
}

/**
 * @param {Diagram} diagram
 * @param {LinkedEvent} send
 * @param {Place} [place] Without one, the message is named only in its tooltip.
 */
export function messageArrow(diagram, send, place) {
  const { data, clock, press } = diagram;
  const { message, at } = send;
  if (!message) return nothing;
  const delivery = deliveryAt(send, clock);
  const variant = variantAt(send, data, clock);
  const { from, to, length } = endsOf(diagram, send);
  const flown = variant === 'lost' || clock >= message.due ? 1 : (clock - at) / (message.due - at);
  const share = delivery === 'waiting' ? WAITING_SHARE : Math.max(flown, wasBlocked(send) ? WAITING_SHARE : 0);
  const tip = toward(from, to, Math.max(Math.min(length, MIN_LENGTH), length * share));
  const text = place?.detail ? messageLabel(send, delivery, place.detail) : messageName(send);
  const style = { ...arrowLabelStyle(variant), size: Math.min(diagram.size, MAX_FONT), halo: true };
  const name = { from: send.node, to: send.peer, kind: message.kind, sent_at: at };
  const select = () => press?.('selectMessage', name);
  const onKey = (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    select();
  };
  const lostTry = clock >= (message.attempts[1]?.sent ?? 0) ? lostTryEnd(send, { from, to }) : null;
  const backdrop = { color: sameMessage(name, data.selected) ? COLOR.area : 'transparent', width: 26 };
  return svg`<g data-message=${send.name} data-from=${send.node} data-to=${send.peer} data-delivery=${delivery}
    data-sent=${at} cursor=${press ? 'pointer' : nothing} @click=${select} @keydown=${onKey}>
    ${place ? nothing : svg`<title>${messageText(send, delivery)}</title>`}
    <g role=${press ? 'button' : nothing} tabindex=${press ? 0 : nothing}
      aria-label=${press ? messageText(send, delivery) : nothing}>
      ${path(`M${from.x} ${from.y}L${to.x} ${to.y}`, backdrop)}${drawMessage(from, tip, variant)}</g>
    ${lostTry ? drawMessage({ x: from.x, y: lostTry.y }, lostTry, 'lost') : nothing}
    ${place ? label(place.center.x, place.center.y, text, { ...style, anchor: 'middle' }) : nothing}
    ${nodeTag(diagram, send.node, from)}${nodeTag(diagram, send.peer, to)}</g>`;
}
