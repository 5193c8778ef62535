/** The State view of a merge, written out like a sum: what each of two nodes had, what it received, and the result. */
import { nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { holderStatus } from '../card.js';
import { chip, counterText, itemText } from '../rows.js';
import { COLOR, disc, label, NARROW, paragraph, path, rectangle, translate, wall } from '../shapes.js';
import { FONT, textWidth } from '../text.js';
import { messageArrow, messageCards } from './exchange.js';

/** @import { Item, NodeCard, Row } from '../reports.js' */
/** @import { NamedMessage, StateData } from './index.js' */

const TOTAL_SIZE = 28;

/** @param {Row} row With a key of the form `update:WRITER:ENTRY`. */
const writerOf = ({ key }) => Number(key.split(':')[1]);

/**
 * Returns a row with one count per writer, or no row if nobody has written.
 * @param {Row[]} rows
 * @returns {Row[]}
 */
export function countRows(rows) {
  const counts = rows.filter(({ key }) => key.startsWith('update:'));
  const items = counts.map((row) => ({
    text: counterText({ node: writerOf(row), counter: row.status === 'missing' ? 0 : Number(row.version) }),
    number: row.status === 'missing' ? 0 : Number(row.version),
    writer: writerOf(row),
    literal: true,
    status: row.status,
  }));
  const named = { key: 'value', label: words.views.counts, literal: true, version: null, items };
  const written = counts.find(({ status }) => status === 'new') ?? counts.find(({ status }) => status !== 'missing');
  return written ? [{ ...written, ...named, section: 'data' }] : [];
}

/**
 * Adds a stale count of zero for each writer that only `all` has.
 * @param {Row[]} rows
 * @param {Row[]} all
 * @returns {Row[]}
 */
function withZeros(rows, all) {
  if (rows.length === 0 || all.some(({ key }) => key === 'value')) return rows;
  const known = rows.filter(({ status }) => status !== 'missing');
  return all.map((row) => known.find(({ key }) => key === row.key) ?? { ...row, version: 0, status: 'stale' });
}

/**
 * Returns a count's number, and its writer's column. Any other item is its own column.
 * @param {Item} item
 */
function readItem(item) {
  const { writer, number } = item;
  if (writer === undefined) return { column: itemText(item), count: Number.NaN };
  return { column: `n${writer}: ${'0'.repeat(String(number).length)}`, count: Number(number) };
}

/**
 * Returns a counter's value, or NaN if the items are not counts.
 * @param {Item[]} items
 */
const totalOf = (items) => items.reduce((sum, item) => sum + readItem(item).count, 0);

/**
 * Returns what is merged: the value or, without one, a count per writer.
 * @param {Row[]} rows
 */
function valueRows(rows) {
  const values = rows.filter(({ key, status }) => key === 'value' && status !== 'missing');
  return values.length > 0 ? values : countRows(rows);
}

/** @param {Row[]} rows */
const valueItems = (rows) => valueRows(rows).flatMap(({ items }) => items.filter(({ status }) => status !== 'missing'));

/**
 * Returns the three lines of a node's sum. Discarded items and outdated counts are stale, and gained ones are new.
 * @param {NodeCard} card
 * @param {NamedMessage[]} messages
 * @returns {Item[][]}
 */
function sumOf(card, messages) {
  const had = valueItems(withZeros(card.before, card.rows));
  const received = messages.findLast(({ to, outcome }) => to === card.node && outcome === 'delivered');
  const result = valueItems(withZeros(card.rows, card.rows));
  const statusOf = (/** @type {Item} */ item) => {
    if (item.status === 'neutral') return 'neutral';
    const kept = result.find(({ text }) => text === item.text);
    if (!kept || (kept.writer && kept.status === 'stale')) return 'stale';
    return had.some(({ text }) => text === item.text) ? 'current' : 'new';
  };
  const lines = [had, valueItems(received?.rows ?? []), result];
  return lines.map((items) => items.map((item) => ({ ...item, status: statusOf(item) })));
}

/**
 * Equal items line up in columns where there is room for that.
 * @param {Item[][]} sum
 * @param {string[]} columns
 * @param {string} resultLabel
 * @param {{ width: number, height: number }} box
 */
function drawSum(sum, columns, resultLabel, { width, height }) {
  const { had, has, received } = words.views;
  // A node that received nothing has merged nothing: any change is its own write.
  const names = sum[1].length > 0 ? [had, received, resultLabel] : [had, '', has];
  const left = 34 + Math.max(...[had, has, received, resultLabel].map((name) => textWidth(name, 24)));
  const step = (height - 32) / 3;
  const total = totalOf(sum[2]);
  const totalText = total > 0 ? `= ${total}` : '';
  const room = width - left - 8 - textWidth(totalText, TOTAL_SIZE);
  const span = (/** @type {string[]} */ texts, /** @type {number} */ size, limit = Infinity) =>
    texts.reduce((total, text) => total + chip(text, 'current', size, limit).width + 8, 0);
  const aligned = sum.some((items) => items.length > 1) && span(columns, 24) <= room;
  const slots = sum.map((items) => (aligned ? columns : items.map(itemText)));
  const fits = (/** @type {number} */ size) => size * 1.75 < step && slots.every((texts) => span(texts, size) <= room);
  const size = [38, 32, 28, 24].find(fits) ?? FONT;
  const lines = sum.map((items, line) => {
    const y = 8 + (line + 0.5) * step + (line === 2 ? 16 : 0);
    const limit = span(slots[line], size) <= room ? Infinity : room / items.length - 8;
    const chips = items.map((item, index) => {
      const earlier = slots[line].slice(0, aligned ? columns.indexOf(readItem(item).column) : index);
      return translate(left + span(earlier, size, limit), y, chip(itemText(item), item.status, size, limit).body);
    });
    if (line < 2) return [label(20, y, names[line], { size: 24, color: COLOR.soft }), chips];
    const end = left + span(slots[line], size, limit);
    const value = totalText ? label(end, y, totalText, { size: TOTAL_SIZE, weight: 700 }) : nothing;
    return [label(20, y, names[line], { size: 24, weight: 700 }), chips, value];
  });
  const rule = path(`M20 ${16 + 2 * step}H${width - 20}`, { color: COLOR.ink, width: 3 });
  return [rectangle({ x: 0, y: 0, width, height }), rule, lines];
}

/**
 * The value that both nodes hold, once they agree.
 * @param {Item[][][]} sums
 * @param {number} width
 */
function drawAgreement(sums, width) {
  const [first, second] = sums.map((sum) => sum[2].map(itemText).sort().join(', '));
  if (first === '' || first !== second || width < 160) return nothing;
  const counts = sums[0][2].map((item) => readItem(item).count);
  const total = totalOf(sums[0][2]);
  const set = counts.length > 1 ? `{${first}}` : first;
  const text = Number.isNaN(total) ? set : `${counts.join(' + ')} = ${total}`;
  const size = Math.max(24, Math.min(68, width / textWidth(text, 1.05)));
  const value = paragraph(0, 0, text, width, { size, weight: 700, anchor: 'middle' });
  const style = /** @type {const} */ ({ size: 26, color: COLOR.soft, anchor: 'middle' });
  return [value.body, paragraph(0, value.height, words.views.onBoth, width, style).body];
}

/**
 * @param {StateData} data
 * @param {string} resultLabel
 * @param {number} width
 * @param {number} height
 */
export function drawMerge({ cards, messages: all, isSplit }, resultLabel, width, height) {
  const carrying = all
    .map((message) => ({ ...message, rows: valueRows(withZeros(message.rows, cards[0].rows)) }))
    .map((message) => ({ ...message, title: '', rows: message.rows.map((row) => ({ ...row, label: '' })) }))
    .filter(({ rows }) => rows.length > 0);
  // Later messages only repeat the result, so prefer the one that brought something new.
  const messages = cards.flatMap(({ node }) => {
    const sent = carrying.filter(({ from }) => from === node);
    return sent.findLast(({ rows }) => rows.some(({ status }) => status === 'new')) ?? sent[0] ?? [];
  });
  const sums = cards.map((card) => sumOf(card, messages));
  const columns = [...new Set(sums.flat(2).map((item) => readItem(item).column))].sort();
  const narrow = width < NARROW;
  const band = narrow ? 150 : Math.max(150, height * 0.42);
  const box = narrow
    ? { width: width - 74, height: 170 }
    : { width: Math.min(420, width * 0.48), height: Math.max(170, height - band - 4) };
  const radius = narrow ? 28 : Math.min(band * 0.36, width * 0.06);
  const inset = width < 1000 ? radius + 24 : box.width / 2;
  const holders = cards.map((card, side) => {
    const corner = narrow
      ? { x: 72, y: 2 + side * (box.height + band) }
      : { x: 1 + side * (width - box.width - 2), y: band };
    const center = narrow ? { x: 31, y: corner.y + 85 } : { x: side ? width - inset : inset, y: band / 2 - 4 };
    const isBehind = sums[side][2].some(({ status }) => status === 'stale');
    return [
      path(`M${center.x} ${center.y}${narrow ? `H${corner.x}` : `V${corner.y}`}`),
      disc(center, radius, { ...card, status: isBehind ? 'stale' : holderStatus(card) }),
      translate(corner.x, corner.y, drawSum(sums[side], columns, resultLabel, box)),
    ];
  });
  const space = { width: width * 0.38, height: messages.length * (band / 2 - 12), size: narrow ? 20 : 34 };
  const between = messageCards(messages, space).map((card, i) => {
    const sign = messages[i].from === cards[0].node ? -1 : 1;
    const middle = narrow
      ? { x: 72 + box.width * (0.5 + sign / 4), y: box.height + 2 + band / 2 }
      : { x: width / 2, y: band / 2 - 4 + sign * band * 0.24 };
    const [from, to] = [sign, -sign].map((end) =>
      narrow
        ? { x: middle.x, y: middle.y + end * (band / 2 - 6) }
        : { x: middle.x + end * (width / 2 - inset - radius - 12), y: band / 2 - 4 + sign * 18 },
    );
    if (isSplit) {
      // The message ends at the wall, and its card stays on the sender's side.
      const end = narrow ? { x: width / 2 + sign * 24, y: middle.y + sign * 6 } : { x: middle.x + sign * 6, y: from.y };
      const start = narrow ? { x: end.x, y: from.y } : from;
      const x = (start.x + end.x) / 2 + sign * (narrow ? card.width / 2 + 14 : 10);
      const beside = translate(x - card.width / 2, (start.y + end.y - card.height) / 2, card.body);
      return [messageArrow(messages[i], start, end), beside];
    }
    const via = narrow ? middle : { x: middle.x, y: 2 * middle.y - from.y };
    const placed = translate(middle.x - card.width / 2, middle.y - card.height / 2, card.body);
    return [messageArrow(messages[i], from, to, via), placed];
  });
  const agreement = translate(width / 2, band + box.height / 4, drawAgreement(sums, width - 2 * box.width - 40));
  const divider = wall(
    narrow ? `M4 ${box.height + 2 + band / 2}H${width - 4}` : `M${width / 2} 4V${band + box.height}`,
  );
  return { body: [holders, between, isSplit ? divider : agreement], height: band + box.height * (narrow ? 2 : 1) + 4 };
}
