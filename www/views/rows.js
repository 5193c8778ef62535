/** One row of a state card: its version, label, chips and vector clock, wrapped to a width. */
import { durationText } from '../stage/question.js';
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { count, translated, words } from '../words/words.js';
import { badgeStyle } from './marks.js';
import { COLOR, GLOW_STYLE, glow, label, rectangle, STATUS_STYLE, translate } from './shapes.js';
import { FONT, textWidth, truncate, wrap } from './text.js';

/** @import { Item, Row, Status } from './reports.js' */
/** @typedef {{ width: number, body: unknown }} Token Drawn from x = 0 and centered on y = 0. */
/** @typedef {(typeof STATUS_STYLE)[Status] & { struck?: boolean }} ChipStyle */
/** @typedef {Row & { firstVersion?: number }} FoldedRow May stand for a range of versions. */

const GAP = 8;
const MAX_ITEMS = 12;
const MAX_TEXT_LINES = 3;
const CHANGED_TEXT = { weight: 700, color: COLOR.ink, underline: true };

/**
 * Roles and beliefs are not copies of a value, so they are never blue. They are struck out if they are wrong.
 * @type {Record<Status, ChipStyle>}
 */
export const LOCAL_STYLE = {
  ...STATUS_STYLE,
  current: { fill: 'none', stroke: 'none', text: COLOR.ink },
  stale: { fill: 'none', stroke: 'none', text: COLOR.soft, struck: true },
  new: { ...STATUS_STYLE.new, fill: COLOR.paper, text: COLOR.ink },
};

/** @param {Item} item */
export const itemText = ({ text, literal }) => (literal ? text : translated(text));

/** @param {Row} row */
export const rowLabel = (row) => (row.literal ? row.label : translated(row.label));

/** @param {FoldedRow} row */
function versionText({ version, firstVersion }) {
  if (version === null) return '';
  return firstVersion === undefined ? `v${count(version)}` : `v${count(firstVersion)}–v${count(version)}`;
}

/** @param {Row & { age?: number }} row `age` is that of a member's latest heartbeat, in microseconds. */
const ageText = ({ age }) => (age === undefined ? '' : words.views.ago(durationText(age)));

/** @param {{ node: number, counter: number }} entry */
export const counterText = ({ node, counter }) => `n${node}: ${counter}`;

/**
 * Returns a row that is not marked as up to date, changed or stale.
 * @param {Row} row
 * @returns {Row}
 */
export function neutralRow(row) {
  if (row.status === 'missing') return row;
  const items = row.items.map((item) => ({ ...item, status: /** @type {const} */ ('neutral') }));
  return { ...row, status: 'neutral', items };
}

/**
 * Returns the row with none of its clock's counters marked as changed.
 * @param {Row} row
 * @returns {Row}
 */
export const withPlainClock = (row) => ({ ...row, clock: row.clock.map((entry) => ({ ...entry, changed: false })) });

/**
 * The row's text alternative.
 * @param {Row} row
 */
export function describeRow(row) {
  const content = [rowLabel(row), row.items.map(itemText).join(', ')].filter(Boolean).join(': ');
  const clock = row.clock.length > 0 ? `[${row.clock.map(counterText).join(', ')}]` : '';
  const status = row.status === 'current' || row.status === 'neutral' ? '' : `(${words.views.status[row.status]})`;
  return [content, versionText(row), ageText(row), clock, status].filter(Boolean).join(' ');
}

/**
 * @param {string} text
 * @param {Status} status
 * @param {number} size
 * @param {number} maxWidth
 * @param {ChipStyle} [style]
 * @returns {Token}
 */
export function chip(text, status, size, maxWidth, style = STATUS_STYLE[status]) {
  const padding = size * 0.8;
  const shown = truncate(text, maxWidth - padding, size);
  const height = size * 1.6;
  const width = Math.max(height, textWidth(shown, size) + padding);
  const box = { x: 0, y: -height / 2, width, height };
  const body = svg`<g data-status=${status}>
    ${status === 'new' ? glow(rectangle(box, { ...GLOW_STYLE, width: 16 })) : nothing}
    ${rectangle(box, { ...style, radius: 8 })}
    ${label(width / 2, 0, shown, { size, weight: 600, color: style.text, struck: style.struck, anchor: 'middle' })}</g>`;
  return { width, body };
}

/**
 * An accusation has the colors of the stage's badge.
 * @param {Row} row
 * @param {Item} item
 * @param {number} size
 * @param {number} maxWidth
 */
function itemChip({ section, local, belief }, item, size, maxWidth) {
  const { status } = item;
  if (belief === 'suspect' || belief === 'dead') {
    const style = { ...badgeStyle(belief), struck: status === 'stale' };
    return chip(itemText(item), status, size, maxWidth, style);
  }
  return chip(
    itemText(item),
    status,
    size,
    maxWidth,
    (local || section === 'members' ? LOCAL_STYLE : STATUS_STYLE)[status],
  );
}

/**
 * @param {string} text
 * @param {number} maxWidth
 * @param {import('./shapes.js').TextStyle} style
 * @returns {Token[]}
 */
function textTokens(text, maxWidth, style) {
  const lines = wrap(text, maxWidth, style.size);
  const rest = lines.splice(MAX_TEXT_LINES - 1).join(' ');
  if (rest) lines.push(truncate(rest, maxWidth, style.size));
  return lines.map((line) => ({ width: textWidth(line, style.size), body: label(0, 0, line, style) }));
}

/**
 * @param {Row['clock']} clock
 * @param {number} size
 */
function clockTokens(clock, size) {
  return clock.flatMap((entry, index) => {
    const text = `${index === 0 ? '[' : ''}${counterText(entry)}${index === clock.length - 1 ? ']' : ','}`;
    return textTokens(text, Infinity, entry.changed ? { size, ...CHANGED_TEXT } : { size });
  });
}

/**
 * @param {FoldedRow} row
 * @param {number} width
 * @param {number} size
 * @param {number} labelWidth
 * @returns {Token[]}
 */
function contentTokens(row, width, size, labelWidth) {
  const name = rowLabel(row);
  const changed = row.status === 'new';
  const values = row.items.map(itemText).join(', ');
  if (row.status === 'missing') {
    const { missing } = words.views.status;
    const named = name ? `${name}: ${missing}` : missing;
    return [chip(textWidth(named, size) + size < width ? named : missing, 'missing', size, width)];
  }
  if (row.section === 'data' && row.version !== null && row.items.length <= 1) {
    const text = [name, values].filter(Boolean).join(': ');
    const version = chip(versionText(row), row.status, size, width, row.local ? LOCAL_STYLE[row.status] : undefined);
    return [
      version,
      ...textTokens(text, width, { size, weight: changed ? 650 : 500, struck: row.local && row.status === 'stale' }),
    ];
  }
  const muted = { size: Math.max(FONT, size * 0.8), color: COLOR.soft };
  const heads = textTokens(name, width, muted);
  if (row.section === 'details') {
    return [...heads, ...textTokens(values, width, { ...muted, weight: 600, color: COLOR.ink, underline: changed })];
  }
  const hidden = row.items.length - MAX_ITEMS;
  return [
    ...heads.map((token) => ({ ...token, width: Math.max(token.width, labelWidth) })),
    ...row.items.slice(0, MAX_ITEMS).map((item) => itemChip(row, item, size, width)),
    ...textTokens(hidden > 0 ? `+${count(hidden)}` : '', width, muted),
    ...textTokens(versionText(row), width, changed ? { ...muted, ...CHANGED_TEXT } : muted),
    ...textTokens(ageText(row), width, muted),
  ];
}

/**
 * Draws a row from the origin and returns the space it took.
 * @param {FoldedRow} row
 * @param {{ width: number, size: number, labelWidth?: number, clockBelow?: boolean }} options
 */
export function drawRow(row, { width, size, labelWidth = 0, clockBelow = false }) {
  // A missing detail is a chip, which needs a full line.
  const isSmall = row.section === 'details' && row.status !== 'missing';
  const step = isSmall ? Math.max(FONT, size * 0.8) * 1.4 : size * 1.6 + GAP;
  const clock = clockTokens(row.clock, size);
  const clockWidth = clock.reduce((sum, token) => sum + token.width + GAP, -GAP);
  let [x, lines, widest] = [0, 1, 0];
  const tokens = [...contentTokens(row, width, size, labelWidth), ...clock].map((token) => {
    const breaks = token === clock[0] ? clockBelow || x + clockWidth > width : x + token.width > width + 1;
    if (x > 0 && breaks) [x, lines] = [0, lines + 1];
    const placed = translate(x, (lines - 0.5) * step, token.body);
    widest = Math.max(widest, x + token.width);
    x += token.width + GAP;
    return placed;
  });
  const body = svg`<g data-row=${row.key}><title>${describeRow(row)}</title>${tokens}</g>`;
  return { width: widest, height: lines * step, lines, body };
}
