/** Arrows. A message has a solid head; a link that is no message has an open one. */
import { lengthOf, pointAt } from '../layout/paths.js';
import { ARROWHEAD, ARROWS, GLOW, LOST_BAR, MAX_SPARSE_NODES, MIN_TEXT_PX } from '../visual-language.js';

/** @import { Path } from '../layout/paths.js' */
/** @import { Scene } from '../scene.js' */
/** @typedef {CanvasRenderingContext2D} Context */
/**
 * @typedef {object} Arrow
 * @property {Path} path
 * @property {number} share How much of the path it covers.
 * @property {number} [end] How much of it it will cover. Default: `share`.
 * @property {import('../visual-language.js').ArrowVariant} variant
 * @property {import('../palette.js').Color} [color] Replaces the variant's, also for the label.
 * @property {string} key Identifies it from frame to frame.
 * @property {import('../../engine/types.js').MessageName} [message]
 * @property {string} [label]
 * @property {string} [longestLabel] Of all that it has on its way.
 * @property {number} [opacity]
 * @property {number} [minWidthPx] Of its shaft, as long as that is at most half as wide as news.
 * @property {number} [glow] From 0 to 1.
 * @property {boolean} [endsAtWall] Whether a partition stops it, so that it needs no bar of its own.
 * @property {boolean} [isResent] Whether TCP is sending it again. Its label then ranks with news.
 * @property {boolean} [isWaiting] Whether it stands at a partition. Its label then stays behind the head.
 * @property {boolean} [isCause] Whether it changed its receiver's answer, and so stays.
 * @property {number} [labelRank] Set if it belongs to a question's story. Of equal labels, only the lowest is written.
 * @property {boolean} [isFaint] Whether it is thinner, and text may cover it.
 * @property {boolean} [isDouble] Whether its shaft is two lines, which sets it apart without its color.
 * @property {boolean} [isUrgent] Whether its label goes before all others.
 */
/** @typedef {{ x: number, y: number, cos: number, sin: number, length: number }} Head Its tip, direction and length. */

/** Thin curves come in dozens, and are quicker to stroke with fewer points. */
export const COARSE_STRIDE = 3;
/** Browsers draw a line this thin without outlining it, which is much quicker. */
const HAIRLINE_PX = 1;
/** The shortest arrow, in head lengths. */
const MIN_LENGTH = 1.7;

/**
 * Returns the factor for the sizes in `ARROWS`, for an arrow that has room.
 * @param {Pick<Scene, 'letters' | 'layout'>} scene
 */
export const arrowScale = ({ letters, layout }) =>
  Math.max(letters / 2, Math.min(letters, 0.65 * layout.radius), 0.3 * layout.radius) / MIN_TEXT_PX;

/**
 * Draws an arrow, and leaves its label to `drawLabels`.
 * @param {Context} context
 * @param {Scene} scene
 * @param {Arrow} arrow
 */
export function drawArrow(context, scene, arrow) {
  const { layout, palette, space } = scene;
  const { path, variant, opacity = 1, glow = 0 } = arrow;
  const style = ARROWS[variant];
  const color = palette[arrow.color ?? style.color];
  const length = lengthOf(path);
  const isSparse = !arrow.isFaint && (layout.count <= MAX_SPARSE_NODES || Boolean(scene.view?.paths));
  const usual = arrowScale(scene);
  const room = length * (arrow.endsAtWall ? (arrow.end ?? 1) : 1);
  const isFullSize = isSparse || variant === 'news' || variant === 'past';
  const scale = Math.min(usual * (isFullSize ? 1 : 0.7), room / (MIN_LENGTH * style.head));
  const share = Math.max(arrow.share, (MIN_LENGTH * style.head * scale) / length);
  const head = headAt(path, share, style.head * scale);
  context.lineCap = 'round';
  if (glow > 0) {
    context.globalAlpha = glow;
    strokePart(context, path, 0, share, palette[GLOW.color], (style.width + 2 * GLOW.width) * scale);
  }
  context.globalAlpha = opacity;
  if (variant === 'lost') context.setLineDash(style.dashes.map((dash) => dash * scale));
  const isCrowd = layout.count > MAX_SPARSE_NODES;
  const stride = (variant === 'past' || isCrowd) && !isSparse ? COARSE_STRIDE : 1;
  const minWidth = Math.min(arrow.minWidthPx ?? 0, (ARROWS.news.width * usual) / 2);
  const isBackground = arrow.isFaint || (variant === 'routine' && layout.hasQueues && scene.view.asks);
  const width = isCrowd && isBackground ? HAIRLINE_PX : Math.max(style.width * scale, minWidth);
  strokePart(context, path, 0, share - (0.7 * head.length) / length, color, width, stride);
  if (variant === 'lost') context.setLineDash([]);
  if (arrow.isDouble)
    strokePart(context, path, 0, share - head.length / length, palette.paper, 0.35 * style.width * scale);
  if (variant === 'lost' && !arrow.endsAtWall) {
    const bar = { length: LOST_BAR.length * scale, width: LOST_BAR.width * scale, gap: LOST_BAR.gap * scale };
    drawBar(context, head, bar, palette[LOST_BAR.color]);
  }
  context.beginPath();
  for (const [along, aside] of ARROWHEAD) context.lineTo(...offset(head, along * head.length, aside * head.length));
  context.fillStyle = color;
  context.fill();
  context.globalAlpha = 1;
  context.lineCap = 'butt';
  scene.drawn.add(variant);
  if (isSparse) {
    const [x, y] = offset(head, -0.5 * head.length, 0);
    // Text that stays in place must leave the whole way free, but a head may pass by it.
    const end = scene.plan ? Math.max(share, arrow.end ?? share) : share;
    if (end === share) space.reserve({ x, y, width: 1.25 * head.length, height: 1.25 * head.length });
    space.avoid(path, end);
  }
  if (arrow.label) scene.labels.push({ ...arrow, label: arrow.label, head });
}

/**
 * Returns a head whose tip and base both lie on the path.
 * @param {Path} path
 * @param {number} share
 * @param {number} length
 * @returns {Head}
 */
export function headAt(path, share, length) {
  const [tip, base] = [pointAt(path, share), pointAt(path, share - length / lengthOf(path))];
  const chord = Math.hypot(tip.x - base.x, tip.y - base.y) || 1;
  return { ...tip, cos: (tip.x - base.x) / chord, sin: (tip.y - base.y) / chord, length };
}

/**
 * Returns a point relative to the tip of a head.
 * @param {Head} head
 * @param {number} along
 * @param {number} aside
 * @returns {[number, number]}
 */
export const offset = ({ x, y, cos, sin }, along, aside) => [
  x + along * cos - aside * sin,
  y + along * sin + aside * cos,
];

/**
 * Draws a bar across the way ahead of a head.
 * @param {Context} context
 * @param {Head} head
 * @param {{ length: number, width: number, gap: number }} bar
 * @param {string} color
 */
function drawBar(context, head, { length, width, gap }, color) {
  const ends = [...offset(head, gap, -length / 2), ...offset(head, gap, length / 2)];
  strokePart(context, Float32Array.from(ends), 0, 1, color, width);
}

/**
 * Draws an open head in the context's current stroke.
 * @param {Context} context
 * @param {Head} head
 */
export function drawOpenHead(context, head) {
  context.beginPath();
  context.moveTo(...offset(head, -head.length, -0.7 * head.length));
  context.lineTo(head.x, head.y);
  context.lineTo(...offset(head, -head.length, 0.7 * head.length));
  context.stroke();
}

/**
 * @param {Context} context
 * @param {Path} path
 * @param {number} from A share of the path.
 * @param {number} to
 * @param {string} color
 * @param {number} width
 * @param {number} [stride] Only every so many points of a curve are used.
 */
export function strokePart(context, path, from, to, color, width, stride = 1) {
  if (to <= from) return;
  const last = path.length / 2 - 1;
  const [start, end] = [pointAt(path, from), pointAt(path, to)];
  context.beginPath();
  context.moveTo(start.x, start.y);
  // Most paths are straight, and one segment is much quicker to stroke than fifty.
  const isStraight = Math.hypot(path[2 * last] - path[0], path[2 * last + 1] - path[1]) > 0.9995 * lengthOf(path);
  for (let i = Math.floor(from * last) + 1; !isStraight && i < to * last; i += stride) {
    context.lineTo(path[2 * i], path[2 * i + 1]);
  }
  context.lineTo(end.x, end.y);
  context.lineWidth = width;
  context.strokeStyle = color;
  context.lineJoin = 'round';
  context.stroke();
}
