/** Draws lines of code: the current one lit, values beside them, and those that are turned off dimmed. */
import { GLOW, TIMER } from '../stage/visual-language.js';
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { COLOR, circle, label, NARROW, rectangle, translate } from './shapes.js';
import { FONT, textWidth, truncate } from './text.js';

/**
 * @typedef {object} CodeLine
 * @property {string} text Indented with spaces.
 * @property {boolean} [current] Gets the pointer and the glow.
 * @property {boolean} [ran] Gets a gray band.
 * @property {boolean} [dimmed]
 * @property {boolean} [gap] Leaves a little space above it.
 * @property {string} [value] Shown at the right if there is room. The current line's value is always shown.
 * @property {string} [shortValue] Replaces a value that has no room.
 * @property {number} [timeLeft] Adds a timer ring before the value: the share that is left, from 0 to 1.
 */
/**
 * @typedef {object} ListingOptions
 * @property {number} width
 * @property {number} height Lines are spread to fill it. If they need more, the result says how much.
 * @property {number} [glow] The strength of the current line's glow, from 0 to 1. Default: 1.
 */
/** @typedef {{ width: number, size: number, pitch: number, glow: number }} Layout */

const MONOSPACE = 'ui-monospace, "DejaVu Sans Mono", Menlo, Consolas, monospace';
/** The widest of those fonts, in ems. */
const ADVANCE = 0.603;
const LARGE_FONT = 23;
const MIN_PITCH = 26;
const MAX_PITCH = 54;
/** The space between blocks, as a share of the pitch. */
const GAP = 0.35;
const PADDING = 14;
const POINTER_WIDTH = 32;
const RING_WIDTH = 32;
/** With less room than this beside some line, a row below the listing is kept for the current value. */
const MIN_VALUE_WIDTH = 125;
const FOOTER_HEIGHT = 38;
/** Only a line's first word can be a keyword: the rest of it may be plain English. */
const KEYWORD = /^(?:every|on|after|if|elif|else|for|while|return)\b/;

/**
 * Breaks a line into rows of at most `columns` characters, at spaces where possible.
 * @param {string} text
 * @param {number} columns
 * @returns {{ indent: number, text: string }[]}
 */
function rowsOf(text, columns) {
  const indent = Math.min(text.length - text.trimStart().length, Math.floor(columns / 2));
  /** @type {{ indent: number, text: string }[]} */
  const rows = [];
  let rest = text.trim();
  do {
    const own = indent + (rows.length > 0 ? 2 : 0);
    const room = Math.max(1, columns - own);
    const space = rest.lastIndexOf(' ', room);
    const end = rest.length <= room || space <= 0 ? room : space;
    rows.push({ indent: own, text: rest.slice(0, end) });
    rest = rest.slice(end).trimStart();
  } while (rest);
  return rows;
}

/** @param {string} text */
const halveIndent = (text) => text.replace(/^ +/, (spaces) => spaces.slice(spaces.length / 2));

/**
 * @param {number} x
 * @param {number} y
 * @param {string} text
 * @param {{ size: number, color: string, startsLine: boolean }} style
 */
function codeText(x, y, text, { size, color, startsLine }) {
  const keyword = (startsLine && KEYWORD.exec(text)?.[0]) || '';
  return svg`<text x=${x} y=${y + size * 0.36} font-family=${MONOSPACE} font-size=${size} font-weight="400"
    fill=${color} style="white-space: pre"
    ><tspan font-weight="700">${keyword}</tspan><tspan>${text.slice(keyword.length)}</tspan></text>`;
}

/**
 * @param {number} x
 * @param {number} share
 */
function ring(x, share) {
  const radius = 10;
  const length = 2 * Math.PI * radius;
  return svg`${circle({ x, y: 0 }, radius, { fill: 'none', stroke: `var(--${TIMER.track})`, width: 4 })}
    <circle r=${radius} fill="none" stroke=${`var(--${TIMER.color})`} stroke-width="4"
      stroke-dasharray=${`${share * length} ${length}`} transform=${`translate(${x} 0) rotate(-90)`} />`;
}

/** @param {CodeLine} line */
const valueWidth = ({ value = '', timeLeft, current }) =>
  textWidth(value) + (timeLeft === undefined ? 0 : RING_WIDTH) + (current ? 16 : 0);

/**
 * Draws a line's value so that it ends at `right`, centered on y = 0.
 * @param {CodeLine} line
 * @param {number} right
 * @param {number} room
 * @param {number} pitch
 */
function drawValue(line, right, room, pitch) {
  const text = truncate(line.value ?? '', room - valueWidth({ ...line, value: '' }));
  const width = textWidth(text);
  if (!line.current) {
    const timer = line.timeLeft === undefined ? nothing : ring(right - width - RING_WIDTH / 2, line.timeLeft);
    return [timer, label(right, 0, text, { color: COLOR.soft, anchor: 'end' })];
  }
  const height = Math.max(24, Math.min(38, pitch - 9));
  const chip = { x: right - width - 12, y: -height / 2, width: width + 18, height };
  return [
    rectangle(chip, { stroke: COLOR.line, width: 1, radius: 6 }),
    label(chip.x + chip.width / 2, 0, text, { weight: 650, anchor: 'middle' }),
  ];
}

/**
 * Draws what is behind and before a line's text.
 * @param {CodeLine} line
 * @param {number} height
 * @param {Layout} layout
 */
function drawMarks({ current, ran }, height, { width, pitch, glow }) {
  const band = { x: 0, y: 1, width, height: height - 2 };
  const y = pitch / 2;
  const gray = rectangle(band, { fill: COLOR.wash, stroke: 'none', radius: 8 });
  if (!current) return ran ? gray : nothing;
  // The outline keeps the line apart from the others once its glow has faded.
  const outlined = rectangle({ ...band, x: 1, width: width - 2 }, { fill: COLOR.wash, radius: 8 });
  return svg`${glow < 1 ? outlined : nothing}<g opacity=${glow}>${rectangle(band, { fill: `var(--${GLOW.color})`, stroke: 'none', radius: 8 })}</g>
    <path d=${`M9 ${y - 9}l16 9l-16 9z`} fill=${glow > 0 ? `var(--${GLOW.pointer})` : COLOR.ink} />`;
}

/**
 * @param {CodeLine} line
 * @param {ReturnType<typeof rowsOf>} rows
 * @param {Layout} layout
 * @param {boolean} hasFooter
 */
function drawLine(line, rows, layout, hasFooter) {
  const { width, size, pitch } = layout;
  const color = line.dimmed ? 'var(--speck)' : COLOR.ink;
  const last = rows[rows.length - 1];
  const room = width - PADDING - POINTER_WIDTH - (last.indent + last.text.length + 1) * ADVANCE * size;
  const shown = valueWidth(line) <= room ? line : { ...line, value: line.shortValue ?? line.value };
  // Without a footer, the current value is shortened rather than left out.
  const showsValue = Boolean(shown.value) && (valueWidth(shown) <= room || (line.current && !hasFooter));
  const text = rows.map((row, i) =>
    codeText(POINTER_WIDTH + row.indent * ADVANCE * size, (i + 0.5) * pitch, row.text, {
      size,
      color,
      startsLine: i === 0,
    }),
  );
  const state = line.current ? 'current' : line.dimmed ? 'off' : line.ran ? 'ran' : 'idle';
  const body = svg`<g data-state=${state}>${drawMarks(line, rows.length * pitch, layout)}
    ${text}
    ${showsValue ? translate(0, (rows.length - 0.5) * pitch, drawValue(shown, width - PADDING, room, pitch)) : nothing}</g>`;
  return { body, showsValue };
}

/**
 * Lines keep their positions whichever is current and whatever values they have.
 * @param {CodeLine[]} lines
 * @param {ListingOptions} options
 * @returns {{ body: unknown, height: number }}
 */
export function drawListing(lines, { width, height, glow = 1 }) {
  const texts = lines.map(({ text }) => (width < NARROW ? halveIndent(text) : text));
  const longest = Math.max(0, ...texts.map((text) => text.length));
  const roomAt = (/** @type {number} */ size) => width - PADDING - POINTER_WIDTH - (longest + 1) * ADVANCE * size;
  const gaps = GAP * lines.filter(({ gap }) => gap).length;
  const isRoomy = roomAt(LARGE_FONT) >= MIN_VALUE_WIDTH && height / (lines.length + gaps) >= 1.4 * LARGE_FONT;
  const size = isRoomy ? LARGE_FONT : FONT;
  const footer = roomAt(size) < MIN_VALUE_WIDTH ? FOOTER_HEIGHT : 0;
  const rows = texts.map((text) => rowsOf(text, Math.floor((width - POINTER_WIDTH - 4) / (ADVANCE * size))));
  const pitches = rows.flat().length + gaps;
  const pitch = Math.max(MIN_PITCH, Math.min(MAX_PITCH, (height - footer) / pitches));
  const layout = { width, size, pitch, glow };
  const bottom = pitches * pitch;
  let y = 0;
  const body = lines.map((line, index) => {
    const top = y + (line.gap ? GAP * pitch : 0);
    y = top + rows[index].length * pitch;
    const drawn = drawLine(line, rows[index], layout, footer > 0);
    const isDisplaced = line.current && line.value && !drawn.showsValue;
    const below = isDisplaced ? drawValue(line, width - PADDING, width - 2 * PADDING, FOOTER_HEIGHT) : nothing;
    return [translate(0, top, drawn.body), translate(0, bottom + footer / 2, below)];
  });
  return { body, height: bottom + footer };
}
