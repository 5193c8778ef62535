/** Nodes as circles. The fill and the words inside say what a node holds. */
import { ANSWER } from '../../engine/questions.js';
import { words } from '../../words/words.js';
import { fullRadius, LINE_HEIGHT, MIN_RADIUS_FOR_VALUE } from '../layout/boxes.js';
import { showsOperation } from '../operations.js';
import { showsQuestions } from '../question.js';
import { groupTag, MAX_TAGGED_NODES } from '../roles.js';
import { dotsIn, sendsLeft } from '../stop-rule.js';
import { DIMMED, GLOW, MIN_TEXT_PX } from '../visual-language.js';
import { drawSends } from './stop-rule.js';
import { measure, write, writeFitting } from './text.js';

/** @import { Scene } from '../scene.js' */
/** @import { Look } from '../colors.js' */
/** @typedef {CanvasRenderingContext2D} Context */
/**
 * How a node looks at this moment.
 * @typedef {{ look: Look, lines: string[], glow: number, shift: number, radius: number, isPale: boolean,
 *   sends: number }} Face
 */

/** The minimum radius, in ems, that fits a node's number and a symbol below the number. */
const MIN_RADIUS_FOR_SYMBOL = 1.05;
/** The minimum radius, in ems, at which a stopped node displays a one-digit number above its symbol. */
const MIN_RADIUS_FOR_DIGIT = 0.9;
/** In a crowd, a number that is too small for the back row still tells the presenter which node is which. */
const CROWD = { nodes: 24, minRadius: 9 };
/** The nodes that a question counts, or else a protocol's first group, such as masters, are larger than the rest. */
const MINOR_SCALE = 0.82;
const MAX_LINES = 3;
/** A set of letters up to this length, such as “A B C”, takes one line. */
const MAX_SET_CHARS = 7;
/** In ems. The fill and the count's label say the same, so an answer may be smaller than other text. */
export const MIN_ANSWER_SIZE = 0.8;
/** In radii. Captions name nodes by number, so under a question the number is the largest text on a face. */
const NUMBER_SIZE = 0.6;
/** For an answer of one line and of two, in radii. */
const ANSWER_FACES = [
  { numberY: -0.42, firstY: 0.2, size: 0.48, width: 1.65 },
  { numberY: -0.52, firstY: 0, size: 0.38, width: 1.4 },
];
/** How far a node's answer moves up, in radii, so that its descenders do not touch the dots for sends left. */
const LIFT_ABOVE_DOTS = 0.1;
const SHAKE_MS = 320;
/** In radii. */
const SHAKE = [0, -0.11, 0.1, -0.07, 0.04, 0];

/**
 * @param {Scene} scene
 * @param {number} index
 */
export function radiusOf({ layout, groups, frame, letters, question, view }, index) {
  const radius = fullRadius(layout, index);
  // Nodes keep their full size where links or spokes must touch them.
  // They also do during a lookup or a rolling restart, in which clients matter as much as servers.
  if (layout.isShaped || layout.hub || showsOperation({ frame, view })) return radius;
  // A new node is not asked about itself, but its face gives the result of the join.
  if (question?.newcomer?.node === index + 1) return radius;
  const isMajor = groups.length < 2 || frame.group[index] === 0 || frame.estimates.length > 0;
  if (question ? question.answers[index] !== ANSWER.UNASKED : isMajor) return radius;
  // A smaller node must still have room for all that a larger one shows.
  const needed = [MIN_RADIUS_FOR_VALUE, MIN_RADIUS_FOR_SYMBOL].find((ems) => ems * letters <= radius) ?? 0;
  return Math.max(radius * MINOR_SCALE, needed * letters);
}

/**
 * Returns how strongly a node glows. In a replay of who heard first, the slider's time counts as now.
 * @param {Scene} scene
 * @param {number} index
 */
export function glowOf({ view, frame, clock, glows, now }, index) {
  if (view.at === null) return glows.strength(index, now);
  return Number(frame.heard_at[index] <= clock && clock - frame.heard_at[index] < frame.interval);
}

/**
 * @param {Scene} scene
 * @param {number} index
 * @returns {Face}
 */
export function faceOf(scene, index) {
  const { frame, coloring, clock, deaths, now, motion, kin, view } = scene;
  const look = coloring.look(frame, index, clock);
  const died = deaths.since(index, now);
  const radius = radiusOf(scene, index);
  return {
    look,
    radius,
    isPale: view.dim.includes(index + 1) || (kin !== null && !kin.of[index] && !look.cross),
    lines: radius < MIN_RADIUS_FOR_VALUE * scene.letters ? [] : contentsOf(scene, index),
    sends: sendsLeft(scene, index),
    glow: look.cross || view.dim.includes(index + 1) ? 0 : glowOf(scene, index),
    shift: motion !== 'none' && look.cross && died < SHAKE_MS ? radius * shakeAt(died / SHAKE_MS) : 0,
  };
}

/**
 * @param {Face} a
 * @param {Face} b
 */
export const isSameFace = (a, b) =>
  a.look === b.look &&
  a.glow === b.glow &&
  a.sends === b.sends &&
  a.isPale === b.isPale &&
  a.shift === b.shift &&
  a.radius === b.radius &&
  a.lines.length === b.lines.length &&
  a.lines.every((line, i) => line === b.lines[i]);

/**
 * Returns whether nodes name their roles on their faces: a low stage has no room for tags, but until a question is
 * asked, the faces are free.
 * @param {Scene} scene
 */
export function hasRolesOnFaces({ layout, groups, frame, view, question, letters }) {
  const isUntagged = groups.length > 1 && frame.nodes <= MAX_TAGGED_NODES && !layout.tagWidth && !layout.isPlaced;
  return isUntagged && showsQuestions(view) && !question && layout.radius >= MIN_RADIUS_FOR_VALUE * letters;
}

/**
 * Returns the lines on a node's face. A hub always names its role there; other nodes usually have a tag for that.
 * @param {Scene} scene
 * @param {number} index
 */
function contentsOf(scene, index) {
  const { layout, groups, frame } = scene;
  const lines = linesOf(scene, index);
  const hasRole = layout.hub ? index === layout.hub.index : lines.length === 0 && hasRolesOnFaces(scene);
  const role = hasRole && groupTag(groups[frame.group[index]]);
  return role ? [role, ...lines] : lines;
}

/** @param {number} share */
function shakeAt(share) {
  const at = share * (SHAKE.length - 1);
  const i = Math.floor(at);
  return SHAKE[i] + ((SHAKE[i + 1] ?? 0) - SHAKE[i]) * (at - i);
}

/**
 * Returns what a node holds: its merged value, its shared value, or else each writer's latest update.
 * @param {Scene} scene
 * @param {number} index
 */
function linesOf({ frame, run, coloring, question }, index) {
  const lines = coloring.lines ? coloring.lines(frame, index) : [coloring.word(frame, index)].filter(Boolean);
  if (lines) return lines;
  const { known = [], holds = [], deleted = false } = run.tables.find(({ node }) => node === index + 1) ?? {};
  // A bare total would read like the node's number.
  if (question?.merge?.is_counter) return holds.map((total) => `= ${total}`);
  if (holds.length > 0) return question && holds.join(' ').length <= MAX_SET_CHARS ? [holds.join(' ')] : holds;
  if (deleted) return [words.stage.deleted];
  const spoken = known.findLast(({ says }) => says);
  return (spoken ? [spoken] : known).map(({ name }) => name);
}

/** @param {Scene} scene */
export function nodesInSight({ layout: { count, x, y, radius }, size }) {
  const found = [];
  for (let i = 0; i < count; i += 1) {
    if (x[i] > -radius && y[i] > -radius && x[i] < size.width + radius && y[i] < size.height + radius) found.push(i);
  }
  return found;
}

/**
 * @param {Context} context
 * @param {Scene} scene
 * @param {number} i
 * @param {Face} face
 */
export function drawGlow(context, { layout, palette, letters, drawn }, i, { glow, radius }) {
  if (glow === 0) return;
  const width = Math.max(0.2 * radius, Math.min(0.4 * radius, (GLOW.width * letters) / MIN_TEXT_PX));
  context.globalAlpha = glow;
  disc(context, layout.x[i], layout.y[i], radius + width, palette[GLOW.color]);
  context.globalAlpha = 1;
  drawn.add('glow');
}

/**
 * @param {Context} context
 * @param {Scene} scene
 * @param {number} i
 * @param {Face} face
 */
export function drawNode(context, scene, i, face) {
  const { layout, palette } = scene;
  const { look, radius, isPale } = face;
  const [x, y] = [layout.x[i] + face.shift, layout.y[i]];
  if (isPale) disc(context, x, y, radius, palette.paper); // Lines must not show through.
  context.globalAlpha = isPale ? DIMMED : 1;
  // Among links, a fainter outline would hide a small node.
  const widest = Math.max(radius * 0.1, layout.isShaped ? Math.min(1.3, radius / 2) : 0);
  const outline = look.edge ? Math.min(widest, look.thin ? 1.7 : 2.4 + radius * 0.018) : 0;
  disc(context, x, y, radius - outline / 2, palette[look.fill]);
  if (look.edge) {
    context.lineWidth = outline;
    context.strokeStyle = palette[look.edge];
    if (look.ghost) context.setLineDash([Math.max(3, radius * 0.13), Math.max(2.5, radius * 0.09)]);
    context.stroke();
    context.setLineDash([]);
  }
  context.fillStyle = palette[look.ink];
  context.strokeStyle = palette[look.ink];
  context.textAlign = 'center';
  const lift = face.lines.length > 0 && scene.question && dotsIn(scene) ? LIFT_ABOVE_DOTS * radius : 0;
  if (look.cross || look.paused) drawStopped(context, scene, String(i + 1), x, y, face);
  else drawContents(context, scene, String(i + 1), x, y - lift, face);
  drawSends(context, scene, i, face);
  context.globalAlpha = 1;
}

/**
 * Draws the number above a cross or a pause symbol. A small node has room for the symbol only.
 * @param {Context} context
 * @param {Scene} scene
 * @param {string} number
 * @param {number} x
 * @param {number} y
 * @param {Face} face
 */
function drawStopped(context, { letters, question }, number, x, y, { look, radius }) {
  const size = Math.max(letters, (question ? NUMBER_SIZE : 0.42) * radius);
  const hasNumber = radius >= MIN_RADIUS_FOR_DIGIT * letters && measure(context, number, 600, size) < 1.4 * radius;
  const isRoomy = radius >= MIN_RADIUS_FOR_VALUE * letters;
  if (hasNumber) write(context, number, x, y - radius * (isRoomy ? 0.5 : 0.34), 600, size);
  const arm = radius * (hasNumber ? (isRoomy ? 0.3 : 0.21) : 0.42);
  const middle = y + (hasNumber ? radius * (isRoomy ? 0.24 : 0.45) : 0);
  context.beginPath();
  for (const side of [-1, 1]) {
    context.moveTo(x + side * arm * (look.cross ? 1 : 0.55), middle - arm);
    context.lineTo(x + side * arm * (look.cross ? -1 : 0.55), middle + arm);
  }
  context.lineWidth = radius * (hasNumber ? 0.14 : 0.2);
  context.lineCap = 'round';
  context.stroke();
  context.lineCap = 'butt';
}

/**
 * Draws the number and as many lines as fit.
 * @param {Context} context
 * @param {Scene} scene
 * @param {string} number
 * @param {number} x
 * @param {number} y
 * @param {Face} face
 */
function drawContents(context, { letters, layout, question, coloring }, number, x, y, { lines, radius }) {
  // A shortened value can still be recognized, but a shortened answer cannot.
  const isWord = coloring.hasAnswers || (question && words.question.kinds[question.kind].faces.length > 0);
  const least = question ? MIN_ANSWER_SIZE * letters : letters;
  const ems = Math.max(...lines.map((line) => measure(context, line, 600, 1)));
  const isTooTall = coloring.hasAnswers && (lines.length + 1) * least > 1.6 * radius;
  if (lines.length === 0 || isTooTall || (isWord && ems * least > 1.8 * radius)) {
    // A shape's discs can be small, and their numbers then share one size.
    const [span, widest] = layout.isShaped ? [1.5, String(layout.count).replace(/./g, '0')] : [1.7, number];
    const room = (span * radius) / Math.max(1, measure(context, widest, 600, 1));
    const size = Math.min(Math.max(letters, 0.9 * radius), room);
    const isLegible =
      size >= letters ||
      (layout.isShaped && radius >= CROWD.minRadius) ||
      (layout.count > CROWD.nodes && (layout.isEllipse || radius >= CROWD.minRadius));
    if (isLegible) write(context, number, x, y, 600, size);
    return;
  }
  if (isWord || (question && lines.length <= (question.merge ? ANSWER_FACES.length : 1))) {
    const face = ANSWER_FACES[lines.length - 1];
    const size = Math.max(least, radius * Math.min(face.size, face.width / ems));
    write(context, number, x, y + face.numberY * radius, 700, Math.max(letters, NUMBER_SIZE * radius));
    for (const [row, line] of lines.entries()) {
      writeFitting(context, line, x, y + face.firstY * radius + row * size, {
        weight: 600,
        size,
        least,
        room: 1.8 * radius,
      });
    }
    return;
  }
  const fitting = Math.max(1, Math.min(MAX_LINES, Math.floor((1.6 * radius) / (LINE_HEIGHT * letters)) - 1));
  const shown = lines.length > fitting ? [...lines.slice(0, fitting - 1), `${lines[fitting - 1]}…`] : lines;
  const size = Math.max(letters, radius * (shown.length > 1 ? 0.31 : 0.46));
  const first = y + 0.14 * radius - ((shown.length - 1) * 1.05 * size) / 2 + (shown.length > 1 ? 0.05 * radius : 0);
  write(context, number, x, first - 1.12 * size, question ? 700 : 500, Math.max(letters, 0.8 * size));
  for (const [row, line] of shown.entries()) {
    writeFitting(context, line, x, first + row * 1.05 * size, {
      weight: 700,
      size,
      least,
      room: 1.8 * radius,
    });
  }
}

/**
 * Fills a circle, and leaves it as the current path.
 * @param {Context} context
 * @param {number} x
 * @param {number} y
 * @param {number} radius
 * @param {string} color
 */
export function disc(context, x, y, radius, color) {
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
  context.fillStyle = color;
  context.fill();
}
