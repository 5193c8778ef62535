/** The shapes that all views share: text, discs, arrows and boxes. Messages and beliefs are in `marks.js`. */
import { ARROWHEAD, FILLS, GLOW } from '../stage/visual-language.js';
import { nothing, svg } from '../vendor/lit-html-3.3.3.js';
import { FONT, textWidth, wrap } from './text.js';

/** @import { Status, Truth } from './reports.js' */
/** @typedef {{ x: number, y: number }} Point */
/** @typedef {Point & { width: number, height: number }} Box */
/**
 * @typedef {object} TextStyle
 * @property {number} [size]
 * @property {number} [weight]
 * @property {string} [color]
 * @property {'start' | 'middle' | 'end'} [anchor]
 * @property {boolean} [underline] Marks text that has just changed.
 * @property {boolean} [struck] Marks text that is no longer true.
 * @property {boolean} [halo] Keeps the text legible on top of lines.
 */
/** @typedef {{ color?: string, width?: number, dash?: string }} LineStyle */
/** @typedef {{ fill?: string, stroke?: string, dash?: string, width?: number, radius?: number }} BoxStyle */

export const COLOR = Object.freeze({
  paper: 'var(--paper)',
  wash: 'var(--wash)',
  line: 'var(--line)',
  edge: 'var(--edge)',
  soft: 'var(--soft)',
  ink: 'var(--ink)',
  current: `var(--${FILLS.latest.fill})`,
  second: 'var(--series)',
  compare: 'var(--repaired)',
  area: 'var(--area)',
});

/** @type {Record<Status, { fill: string, stroke: string, text: string, dash?: string, width?: number }>} */
export const STATUS_STYLE = {
  current: { fill: COLOR.current, stroke: COLOR.current, text: `var(--${FILLS.latest.ink})` },
  new: { fill: COLOR.current, stroke: COLOR.ink, text: `var(--${FILLS.latest.ink})`, width: 4.5 },
  hint: { fill: COLOR.paper, stroke: COLOR.current, text: COLOR.ink, dash: '9 6', width: 3 },
  stale: { fill: `var(--${FILLS.hollow.fill})`, stroke: COLOR.edge, text: COLOR.ink },
  missing: { fill: COLOR.paper, stroke: COLOR.edge, text: COLOR.soft, dash: '6 5' },
  neutral: { fill: COLOR.paper, stroke: COLOR.edge, text: COLOR.ink },
};

/** Declared dead. */
export const VERDICT_STYLE = Object.freeze({
  fill: `var(--${FILLS.verdict.fill})`,
  stroke: `var(--${FILLS.verdict.edge})`,
  text: `var(--${FILLS.verdict.ink})`,
});

export const GLOW_STYLE = Object.freeze({ fill: `var(--${GLOW.color})`, stroke: `var(--${GLOW.color})`, width: 8 });

/**
 * Shows shapes of `GLOW_STYLE` for a moment after they appear. A settled view and an export have no glow.
 * @param {unknown} body
 */
export const glow = (body) => svg`<g class="glow" opacity="0">${body}</g>`;

/** Canvases narrower than this get the one-column layout. */
export const NARROW = 600;
const LINE_HEIGHT = 1.3;

/**
 * One line of text, vertically centered on `y`.
 * @param {number} x
 * @param {number} y
 * @param {unknown} content
 * @param {TextStyle} [style]
 */
export function label(
  x,
  y,
  content,
  { size = FONT, weight = 500, color = COLOR.ink, anchor = 'start', halo, underline, struck } = {},
) {
  if (content === '') return nothing;
  return svg`<text x=${x} y=${y + size * 0.36} font-size=${size} font-weight=${weight} fill=${color}
    text-anchor=${anchor} stroke=${halo ? COLOR.paper : 'none'} stroke-width="6" stroke-linejoin="round"
    paint-order="stroke" text-decoration=${underline ? 'underline' : struck ? 'line-through' : nothing}>${content}</text>`;
}

/**
 * Wrapped text that starts at `top`.
 * @param {number} x
 * @param {number} top
 * @param {string} text
 * @param {number} width
 * @param {TextStyle} [style]
 */
export function paragraph(x, top, text, width, style = {}) {
  const step = (style.size ?? FONT) * LINE_HEIGHT;
  const lines = wrap(text, width, style.size);
  return { height: lines.length * step, body: lines.map((one, i) => label(x, top + (i + 0.5) * step, one, style)) };
}

/**
 * A view's title, at the top left. An empty title takes no space.
 * @param {string} title
 * @param {number} width
 */
export function heading(title, width) {
  const { height, body } = paragraph(2, 0, title, width - 8, { size: width < NARROW ? 22 : 26, weight: 650 });
  return { height: height && height + 6, body };
}

/**
 * @param {Box} box
 * @param {BoxStyle} [style]
 */
export function rectangle(box, { fill = COLOR.paper, stroke = COLOR.edge, dash, width = 2, radius = 12 } = {}) {
  return svg`<rect x=${box.x} y=${box.y} width=${Math.max(0, box.width)} height=${Math.max(0, box.height)}
    rx=${radius} fill=${fill} stroke=${stroke} stroke-width=${width} stroke-dasharray=${dash ?? nothing} />`;
}

/**
 * @param {string} d
 * @param {LineStyle} [style]
 */
export function path(d, { color = COLOR.edge, width = 2, dash } = {}) {
  return svg`<path d=${d} fill="none" stroke=${color} stroke-width=${width} stroke-dasharray=${dash ?? nothing}
    stroke-linecap="round" stroke-linejoin="round" />`;
}

/**
 * @param {Point} center
 * @param {number} radius
 * @param {BoxStyle} [style]
 */
export function circle({ x, y }, radius, { fill = COLOR.paper, stroke = COLOR.ink, width = 3 } = {}) {
  return svg`<circle cx=${x} cy=${y} r=${radius} fill=${fill} stroke=${stroke} stroke-width=${width} />`;
}

/**
 * @param {Point} center
 * @param {number} reach
 * @param {string} [color]
 */
export function cross({ x, y }, reach, color = COLOR.ink) {
  const side = 2 * reach;
  return path(`M${x - reach} ${y - reach}l${side} ${side}m0 ${-side}l${-side} ${side}`, { color, width: reach / 2 });
}

/**
 * A node as it really is: hollow, unless `status` says that it has the latest value.
 * Discs too small for a legible number have none.
 * @param {Point} center
 * @param {number} radius
 * @param {{ node: number, truth?: Truth, status?: Status }} state
 */
export function disc(center, radius, { node, truth = 'running', status = 'neutral' }) {
  const { x, y } = center;
  const crashed = { fill: COLOR.ink, stroke: COLOR.ink, text: COLOR.paper };
  const style =
    truth === 'crashed' ? crashed : STATUS_STYLE[status === 'current' || status === 'new' ? 'current' : 'stale'];
  const fitting = Math.min(radius * 1.4, (1.8 * radius) / textWidth(String(node), 1));
  const number = (/** @type {number} */ offset, /** @type {number} */ size) =>
    label(x, y + offset, fitting < FONT ? '' : node, { size, weight: 600, color: style.text, anchor: 'middle' });
  const sign = (/** @type {Point} */ at, /** @type {number} */ reach, /** @type {string} */ color) =>
    truth === 'crashed'
      ? cross(at, reach, color)
      : path(`M${at.x - reach / 2} ${at.y - reach}v${2 * reach}m${reach} 0v${-2 * reach}`, { color, width: reach / 2 });
  let face = [number(0, Math.max(FONT, Math.min(fitting, radius * 0.85)))];
  if (truth !== 'running' && radius >= 24) {
    face = [number(-radius * 0.42, FONT), sign({ x, y: y + radius * 0.33 }, radius * 0.26, style.text)];
  } else if (truth !== 'running') {
    face.push(sign({ x: x + radius + 4, y: y - radius + 2 }, 5, COLOR.ink));
  }
  return svg`<g data-node=${node} data-truth=${truth} data-status=${status}>
    ${status === 'new' ? glow(circle(center, radius + GLOW.width / 2, GLOW_STYLE)) : nothing}
    ${circle(center, radius, { ...style, width: 2.5 })}${face}</g>`;
}

/**
 * Returns the point at `distance` from `from` in the direction of `to`.
 * @param {Point} from
 * @param {Point} to
 * @param {number} distance
 */
export function toward(from, to, distance) {
  const share = distance / (Math.hypot(to.x - from.x, to.y - from.y) || 1);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

const SOLID_HEAD = `M${ARROWHEAD.map((corner) => corner.join(' ')).join('L')}z`;

/**
 * An arrow, curved if `via` gives a control point. Only a message has a solid head; any other link has an open one.
 * @param {Point} from
 * @param {Point} to
 * @param {LineStyle & { via?: Point, head?: boolean | 'open', length?: number }} [style] `length` is the head's.
 */
export function arrow(
  from,
  to,
  { color = COLOR.ink, width = 4, dash, via = from, head = true, length = 10 + 2.5 * width } = {},
) {
  const end = head === true ? toward(to, via, length * 0.7) : to;
  const shaft = path(`M${from.x} ${from.y}Q${via.x} ${via.y} ${end.x} ${end.y}`, { color, width, dash });
  if (!head) return shaft;
  const turn = `translate(${to.x} ${to.y}) rotate(${(Math.atan2(to.y - via.y, to.x - via.x) * 180) / Math.PI})`;
  if (head === true) return [shaft, svg`<path d=${SOLID_HEAD} fill=${color} transform="${turn} scale(${length})" />`];
  const barbs = path(`M${-0.7 * length} ${-length / 2}L0 0L${-0.7 * length} ${length / 2}`, { color, width });
  return [shaft, svg`<g data-head="open" transform=${turn}>${barbs}</g>`];
}

/**
 * A framed label, such as a message's name on its arrow.
 * @param {Point} center
 * @param {string} text
 * @param {string} [stroke]
 */
export function pill({ x, y }, text, stroke = COLOR.ink) {
  const width = textWidth(text, 22) + 28;
  return [
    rectangle({ x: x - width / 2, y: y - 20, width, height: 40 }, { stroke, width: 3 }),
    label(x, y, text, { size: 22, weight: 650, anchor: 'middle' }),
  ];
}

/**
 * A partition's wall.
 * @param {string} outline An SVG path.
 */
export const wall = (outline) => svg`<g data-wall>${path(outline, { color: COLOR.ink, width: 8 })}</g>`;

/**
 * @param {number} x
 * @param {number} y
 * @param {unknown} body
 */
export const translate = (x, y, body) => svg`<g transform="translate(${x} ${y})">${body}</g>`;

/**
 * A legend that flows into as many lines as it needs. An entry has a line, a swatch, or a `sample` that is drawn
 * from the origin and 40 units wide.
 * @param {{ text: string, line?: LineStyle, swatch?: BoxStyle, sample?: unknown }[]} entries
 * @param {number} width
 */
export function legend(entries, width) {
  let x = 0;
  let y = 15;
  const body = entries.map(({ text, line, swatch, sample: own }) => {
    const indent = swatch ? 30 : 48;
    const needed = indent + textWidth(text);
    if (x > 0 && x + needed > width) [x, y] = [0, y + 28];
    const sample = line
      ? path(`M${x + 4} ${y}h34`, line)
      : rectangle({ x: x + 2, y: y - 10, width: 20, height: 20 }, { ...swatch, radius: 5 });
    const placed = own ? translate(x, y, own) : sample;
    const caption = paragraph(x + indent, y - 13, text, width - indent, { color: COLOR.soft });
    x += needed + 24;
    y += Math.max(0, caption.height - FONT * LINE_HEIGHT);
    return [placed, caption.body];
  });
  return { height: entries.length > 0 ? y + 15 : 0, body };
}
