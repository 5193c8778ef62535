/** The State view of two nodes: their cards, and between them the messages they exchanged. */
import { nothing, svg } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { drawCard, drawMatchingCards, fittingSize, holderStatus } from '../card.js';
import { arrowColor, message as drawMessage } from '../marks.js';
import { COLOR, disc, label, NARROW, path, translate, wall } from '../shapes.js';
import { truncate } from '../text.js';

/** @import { NamedMessage, StateData } from './index.js' */
/** @import { Point } from '../shapes.js' */

/** From this width on, discs and lifelines fit beside the cards. */
const WIDE = 1050;
const NAME_HEIGHT = 34;

/** @param {import('../reports.js').MessageCard} message */
export function variantOf({ rows, outcome }) {
  if (outcome === 'lost') return 'lost';
  return rows.some(({ section, status }) => section === 'data' && status === 'new') ? 'news' : 'routine';
}

/** @param {NamedMessage} message */
function nameOf({ name, outcome }) {
  const { lost, pending } = words.sequence.deliveries;
  return outcome === 'lost' || outcome === 'in-flight' ? `${name} (${outcome === 'lost' ? lost : pending})` : name;
}

/**
 * @param {NamedMessage} message
 * @param {Point} from
 * @param {Point} to
 * @param {Point} [via]
 */
export const messageArrow = (message, from, to, via) =>
  svg`<g data-outcome=${message.outcome}>${drawMessage(from, to, variantOf(message), via)}</g>`;

/**
 * Draws the cards of messages so that together they fit in `height`.
 * @param {NamedMessage[]} messages
 * @param {{ width: number, height: number, size: number }} space
 */
export function messageCards(messages, { width, height, size }) {
  const natural = messages.map((message) => drawCard(message, { width }).height);
  const spare = (height - natural.reduce((sum, one) => sum + one, 0)) / messages.length;
  const limits = natural.map((own) => (spare >= 0 ? own + spare : height / messages.length));
  const shared = Math.min(...messages.map((one, i) => fittingSize([one], { width, size, maxHeight: limits[i] })));
  return messages.map((message, i) => {
    const frame = { stroke: arrowColor(variantOf(message)), width: 3 };
    return drawCard(message, { width, maxHeight: limits[i], size: shared, shrink: true, frame });
  });
}

/**
 * @param {StateData} data
 * @param {number} width
 * @param {number} height
 */
function drawStacked({ cards, messages, isSplit }, width, height) {
  const indent = 72;
  const ends = cards.map((card) => drawCard(card, { width: width - indent - 2, maxHeight: Math.max(190, height / 3) }));
  const holder = (/** @type {number} */ side, /** @type {number} */ top) => [
    disc({ x: 31, y: top + 30 }, 28, { ...cards[side], status: holderStatus(cards[side]) }),
    translate(indent, top, ends[side].body),
  ];
  let y = Math.max(60, ends[0].height) + 8;
  const space = { width: width - indent - 2, height: 140 * messages.length, size: 20 };
  const between = messageCards(messages, space).map((card, i) => {
    const top = y;
    y += NAME_HEIGHT + card.height + 4;
    const [from, to] = messages[i].from === cards[0].node ? [top + 14, y - 4] : [y - 4, top + 14];
    return [
      messageArrow(messages[i], { x: 31, y: from }, { x: 31, y: to }),
      label(indent, top + 18, truncate(nameOf(messages[i]), space.width), { weight: 650 }),
      translate(indent, top + NAME_HEIGHT, card.body),
    ];
  });
  const divider = isSplit ? wall(`M4 ${y + 3}H${width - 4}`) : nothing;
  return { body: [holder(0, 2), between, divider, holder(1, y + 12)], height: y + 16 + Math.max(60, ends[1].height) };
}

/**
 * @param {StateData} data
 * @param {number} width
 * @param {number} height
 * @returns {{ body: unknown, height: number }}
 */
export function drawExchange(data, width, height) {
  if (width < NARROW) return drawStacked(data, width, height);
  const { cards, messages, isSplit } = data;
  const wide = width >= WIDE;
  const cardWidth = width * (wide ? 0.25 : 0.3);
  const top = wide ? 4 : 74;
  const lifeline = cardWidth + (wide ? 64 : 2);
  const mirrored = (/** @type {number} */ side, /** @type {number} */ x) => (side === 0 ? x : width - x);
  const size = wide && [...cards, ...messages].every(({ rows }) => rows.length <= 1) ? 38 : 26;
  const space = { width: cardWidth, maxHeight: height - top - 4, minHeight: wide ? 80 : height - top - 4, size };
  const holders = drawMatchingCards(cards, space).map((card, side) => {
    const center = { x: mirrored(side, wide ? lifeline : cardWidth / 2), y: wide ? top + 38 : 33 };
    return [
      path(`M${center.x} ${center.y}V${wide ? height - 4 : top}`, { color: COLOR.line, width: 4 }),
      wide ? path(`M${center.x} ${center.y}H${mirrored(side, cardWidth)}`) : nothing,
      disc(center, wide ? 38 : 30, { ...cards[side], status: holderStatus(cards[side]) }),
      translate(side === 0 ? 1 : width - cardWidth - 1, top, card.body),
    ];
  });
  const span = width - 2 * lifeline;
  const wallX = width - lifeline - (wide ? 50 : 10);
  let y = 40;
  const room = height - y - messages.length * (NAME_HEIGHT + 12);
  const between = messageCards(messages, { width: span - (wide ? 130 : 64), height: room, size }).map((card, i) => {
    const side = messages[i].from === cards[0].node ? 0 : 1;
    const cardTop = y + NAME_HEIGHT;
    const middle = cardTop + card.height / 2;
    const from = { x: mirrored(side, lifeline + 4), y: middle - 12 };
    y = cardTop + card.height + 12;
    return [
      messageArrow(messages[i], from, { x: isSplit ? wallX - 6 : width - from.x, y: middle + 12 }),
      label(width / 2, cardTop - 18, truncate(nameOf(messages[i]), span, 22), {
        size: 22,
        weight: 650,
        anchor: 'middle',
      }),
      translate((width - card.width) / 2, cardTop, card.body),
    ];
  });
  // A presenter cannot scroll, so the oldest message makes room.
  if (y - 8 > height && messages.length > 1) {
    return drawExchange({ ...data, messages: messages.slice(1) }, width, height);
  }
  return { body: [holders, between, isSplit ? wall(`M${wallX} 4V${height - 4}`) : nothing], height: y - 8 };
}
