/** A state card: a title and as many rows as fit. Nodes, messages and versions are all drawn as cards. */
import { translated, words } from '../words/words.js';
import { describeRow, drawRow, rowLabel } from './rows.js';
import { COLOR, label, paragraph, rectangle, translate } from './shapes.js';
import { FONT, textWidth } from './text.js';

/** @import { Card } from './reports.js' */
/** @import { FoldedRow } from './rows.js' */
/**
 * @typedef {object} CardOptions
 * @property {number} width
 * @property {number} [maxHeight] Rows that do not fit are counted instead. Unchanged rows go first.
 * @property {number} [minHeight]
 * @property {number} [size] The font size.
 * @property {boolean} [shrink] Takes only the width that the content needs.
 * @property {boolean} [clockBelow]
 * @property {import('./shapes.js').BoxStyle} [frame]
 */

const PAD_X = 14;
const PAD_Y = 8;
const NOTE_HEIGHT = 28;
const FONT_SIZES = [44, 38, 34, 30, 26, 24, 22];
const SECTION_RANK = { data: 0, members: 4, details: 8 };

/** @param {Card} card */
export function describeCard({ title, rows, omitted }) {
  const parts = [translated(title), ...rows.map(describeRow), omitted > 0 ? words.views.more(omitted) : ''];
  return parts.filter(Boolean).join('; ') || words.views.empty;
}

/**
 * Folds unchanged rows with consecutive versions into one, such as "v1–v5".
 * @param {FoldedRow[]} rows
 */
function foldVersions(rows) {
  /** @type {FoldedRow[]} */
  const folded = [];
  for (const row of rows) {
    const last = folded.at(-1);
    const unchanged = [last, row].every((one) => one?.section === 'data' && !one.local && one.status === 'current');
    if (unchanged && last?.version && row.version === last.version + 1) {
      folded[folded.length - 1] = { ...row, label: '', items: [], firstVersion: last.firstVersion ?? last.version };
    } else folded.push(row);
  }
  return folded;
}

/**
 * Returns the rows that fit in `room`, at least one, and how many are left out.
 * @param {Card} card
 * @param {number} room
 * @param {Parameters<typeof drawRow>[1]} options
 */
function fitRows({ rows, omitted }, room, options) {
  // Among many members that are alive, the one that is dead matters most.
  const byValue = Map.groupBy(rows, ({ items }) => items[0]?.text);
  const commonest = [...byValue.values()].reduce((a, b) => (b.length > Math.max(1, a.length) ? b : a), []);
  const isRoutine = (/** @type {FoldedRow} */ row) =>
    row.section === 'members' && commonest.includes(row) && row.status !== 'stale';
  const rank = (/** @type {FoldedRow} */ row) =>
    (row.affected ? -20 : 0) +
    SECTION_RANK[row.section] +
    2 * Number(isRoutine(row)) +
    Number(row.status === 'current');
  const fill = (/** @type {FoldedRow[]} */ candidates) => {
    /** @type {Map<FoldedRow, ReturnType<typeof drawRow>>} */
    const kept = new Map();
    let hidden = omitted + rows.length;
    let used = 0;
    for (const row of candidates.toSorted((a, b) => rank(a) - rank(b))) {
      const drawn = drawRow(row, options);
      const remaining = hidden - (row.firstVersion ? Number(row.version) - row.firstVersion + 1 : 1);
      if (kept.size > 0 && used + drawn.height + (remaining > 0 ? NOTE_HEIGHT : 0) > room) break;
      kept.set(row, drawn);
      used += drawn.height;
      hidden = remaining;
    }
    return {
      kept: candidates.flatMap((row) => kept.get(row) ?? []),
      hidden,
      complete: hidden === omitted && used <= room,
    };
  };
  const unfolded = fill(rows);
  return unfolded.complete ? unfolded : { ...fill(foldVersions(rows)), complete: false };
}

/**
 * Draws a card from the origin. `roomy` tells whether every row fit without wrapping.
 * @param {Card} card
 * @param {CardOptions} options
 */
export function drawCard(card, { width, maxHeight = Infinity, minHeight = 0, size = FONT, shrink, clockBelow, frame }) {
  const inner = width - 2 * PAD_X;
  const text = translated(card.title);
  const titleSize = Math.min(size, 26);
  const title = paragraph(PAD_X, PAD_Y + 4, text, inner, { size: titleSize, weight: 600 });
  let y = PAD_Y + (title.height && title.height + 8);
  const labels = card.rows
    .filter(({ section }) => section !== 'details')
    .map((row) => textWidth(rowLabel(row), Math.max(FONT, size * 0.8)));
  const labelWidth = Math.max(0, ...labels.filter((one) => one < inner * 0.45));
  const room = maxHeight - y - PAD_Y;
  const { kept, hidden, complete } = fitRows(card, room, { width: inner, size, labelWidth, clockBelow });
  const rows = kept.map((row) => {
    y += row.height;
    return translate(PAD_X, y - row.height, row.body);
  });
  let note = hidden > 0 ? words.views.more(hidden) : '';
  if (!text && kept.length === 0) note ||= words.views.empty;
  const content = Math.max(textWidth(text, titleSize), textWidth(note), ...kept.map((row) => row.width));
  const box = {
    width: shrink ? Math.min(inner, content) + 2 * PAD_X : width,
    height: Math.max(minHeight, y + (note ? NOTE_HEIGHT : 0) + PAD_Y),
  };
  const fillsCard = !shrink && !text && kept.length === 0;
  const noteY = fillsCard ? box.height / 2 : y + NOTE_HEIGHT / 2;
  const footer = label(PAD_X, noteY, note, { size: fillsCard ? titleSize : FONT, color: COLOR.soft });
  return {
    ...box,
    roomy: complete && kept.every((row) => row.lines <= (clockBelow ? 2 : 1) && row.width < inner - size / 2),
    body: [rectangle({ x: 0, y: 0, ...box }, frame), title.body, rows, footer],
  };
}

/**
 * Returns the largest font size at which all the cards fit without wrapping.
 * @param {Card[]} cards
 * @param {CardOptions} options `size` is the upper limit.
 */
export function fittingSize(cards, options) {
  const sizes = FONT_SIZES.filter((size) => size <= (options.size ?? Infinity));
  const fits = (/** @type {number} */ size) => cards.every((card) => drawCard(card, { ...options, size }).roomy);
  return fits(FONT) ? (sizes.find(fits) ?? FONT) : FONT;
}

/**
 * Draws cards with one font size and one height.
 * @param {Card[]} cards
 * @param {CardOptions} options
 */
export function drawMatchingCards(cards, options) {
  const size = fittingSize(cards, options);
  const minHeight = Math.max(...cards.map((card) => drawCard(card, { ...options, size }).height));
  return cards.map((card) => drawCard(card, { ...options, size, minHeight }));
}

/**
 * The fill of the disc that holds a card: blue only if the node has the latest value.
 * @param {import('./reports.js').NodeCard} card
 * @returns {import('./reports.js').Status}
 */
export function holderStatus({ rows, informed, behind }) {
  const statuses = rows.filter(({ section, local }) => section === 'data' && !local).map(({ status }) => status);
  if (behind || statuses.includes('stale') || statuses.includes('missing')) return 'stale';
  return informed || statuses.includes('current') || statuses.includes('new') ? 'current' : 'neutral';
}
