/**
 * Messages. Among a few nodes one that brings news is a card with the word; among dozens an arrow, thick up to its head. What brings no
 * news is thin and grey, and its dashes tell what it is.
 */
import { pathBetween, pointAt, angleAt } from '../layout/paths.js';
import { mayBeNews, shareOf, underWay } from '../flights.js';
import { NODE, nameOf, sameMessage } from '../../engine/frame.js';
import { FONT, eased } from '../scene.js';
import { entry, writeFitting } from './nodes.js';

/** @import { Frame, MessageKind } from '../../engine/types.js' */
/** @import { Path } from '../layout/paths.js' */
/** @import { Scene } from '../scene.js' */
/** @typedef {CanvasRenderingContext2D} Context */

/** Length of the comet behind a card, as a share of the way. */
const TAIL = 0.5;
/** A hop that takes less on the wall is over before a word can be read. */
const READABLE_MS = 500;
/** A card of the design: its height, the size of its word, and how wide that may be. */
const CARD = Object.freeze({ height: 68, letters: 45, least: 24, room: 128, edge: 5, corner: 12, inset: 19 });
/** Lines ahead of the head and behind it, and the head. */
const STROKES = Object.freeze({
  news: { color: /** @type {const} */ ('fresh'), ahead: 3, behind: 6, head: 1.25 },
  talk: { color: /** @type {const} */ ('edge'), ahead: 1.5, behind: 4, head: 1.1 },
  rest: { color: /** @type {const} */ ('speck'), ahead: 2, behind: 2, head: 0.7 },
});
/** Of lines that bring no news, in widths. @type {Partial<Record<MessageKind['shape'], number[]>>} */
const DASHES = Object.freeze({ request: [4, 3], probe: [1, 3] });

/** All but the one that is followed. @param {Context} context @param {Scene} scene */
export function drawMessages(context, scene) {
  const { flights, layout, kin, run: { tracked } } = scene;
  const found = underWay(scene).filter((i) => !tracked || !sameMessage(nameOf(flights, i), tracked));
  // What is news lies on top.
  for (const news of [false, true]) {
    for (const i of found) {
      if (isTold(scene, i) !== news) continue;
      context.globalAlpha = kin && kin.of[flights.from[i] - 1] + kin.of[flights.to[i] - 1] < 2 ? 0.25 : 1;
      drawMessage(context, scene, flights, i, layout.count <= 8);
    }
  }
  context.globalAlpha = 1;
}

/** Among a few nodes whatever tells the news counts; among dozens only what may be new to its target. @param {Scene} scene @param {number} i */
const isTold = ({ flights, layout }, i) => (layout.count <= 8 ? flights.carries[i] === 1 : mayBeNews(flights, i));

/** @param {Context} context @param {Scene} scene @param {Frame} frame @param {number} i @param {boolean} few */
export function drawMessage(context, scene, frame, i, few) {
  const { layout, palette, kinds } = scene;
  const shape = kinds[frame.kind[i]]?.shape ?? 'push';
  const path = pathBetween(layout, frame.from[i] - 1, frame.to[i] - 1, shape === 'repair');
  const share = shareOf(frame, i, scene);
  if (shape === 'repair') return drawComparison(context, scene, frame, i, path, share);
  if (few && frame.carries[i]) return drawNews(context, scene, frame, i, path, eased(share));
  // Where the living are told from the dead, questions and answers are what there is to see.
  const { color, ahead, behind, head } = mayBeNews(frame, i) ? STROKES.news : frame.believes && frame.updates === 0 ? STROKES.talk : STROKES.rest;
  const unit = Math.max(0.5, Math.min(1, layout.radius / 34));
  context.setLineDash((DASHES[shape] ?? []).map((part) => part * behind * unit));
  strokePart(context, path, share, 1, palette[color], ahead * unit);
  strokePart(context, path, 0, share, palette[color], behind * unit);
  context.setLineDash([]);
  drawHead(context, path, share, palette[color], head * unit);
}

/** The word on its way: a comet up to the card, a dotted line and a head before it. Where there is no room, the head flies alone. @param {Context} context @param {Scene} scene @param {Frame} frame @param {number} i @param {Path} path @param {number} share */
function drawNews(context, scene, frame, i, path, share) {
  const { layout, palette, run } = scene;
  const unit = layout.unit;
  const slow = (frame.arrives_at[i] - frame.sent_at[i]) / (1000 * run.rate) >= READABLE_MS;
  const word = layout.cards && (slow || scene.motion === 'paused') ? (frame.watched_says ?? entry(run, frame.watched_origin, frame.watched_version)) : '';
  // The line back to the sender shows where a curved path began.
  strokePart(context, path, 0, share, palette.fresh, Math.max(2.5, 4 * unit));
  drawComet(context, path, share, palette.fresh, unit);
  if (share < 0.94) {
    context.setLineDash(word ? [2 * unit, 12 * unit] : [1, 7]);
    context.lineCap = 'round';
    strokePart(context, path, share, 0.97, palette.fresh, Math.max(2.5, 4 * unit));
    context.lineCap = 'butt';
    context.setLineDash([]);
  }
  drawHead(context, path, word ? 1 : share, palette.fresh, word ? unit : Math.max(0.9, unit * 1.5));
  if (word) drawCard(context, scene, pointAt(path, share), word, Math.min(1, 0.35 + share * 4, 0.35 + (1 - share) * 5));
}

/** @param {Context} context @param {Scene} scene @param {{ x: number, y: number }} at @param {string} word @param {number} scale  It grows out of its sender, and shrinks into its target. */
function drawCard(context, { layout, palette }, { x, y }, word, scale) {
  const k = layout.unit * scale;
  context.font = `700 ${CARD.letters}px ${FONT}`;
  const wide = (Math.min(CARD.room, context.measureText(word).width) + 2 * CARD.inset) * k;
  const high = CARD.height * k;
  context.beginPath();
  context.roundRect(x - wide / 2, y - high / 2, wide, high, CARD.corner * k);
  context.fillStyle = palette.paper;
  context.fill();
  context.lineWidth = CARD.edge * k;
  context.strokeStyle = palette.fresh;
  context.stroke();
  context.fillStyle = palette.fresh;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  writeFitting(context, word, x, y, { weight: 700, size: CARD.letters * k, least: CARD.least * k, room: CARD.room * k });
}

/** Widens and brightens up to the head. @param {Context} context @param {Path} path @param {number} share @param {string} color @param {number} unit */
function drawComet(context, path, share, color, unit) {
  const from = Math.max(0, share - TAIL);
  const [tail, head] = [pointAt(path, from), pointAt(path, share)];
  if (share - from < 0.02) return;
  const fading = context.createLinearGradient(tail.x, tail.y, head.x, head.y);
  fading.addColorStop(0, `${color}1f`);
  fading.addColorStop(1, color);
  const sides = Array.from({ length: 17 }, (_, step) => {
    const at = from + ((share - from) * step) / 16;
    const { x, y } = pointAt(path, at);
    const angle = angleAt(path, at) + Math.PI / 2;
    const wide = (2 + (9 * step) / 16) * Math.max(0.6, unit);
    return { x, y, dx: Math.cos(angle) * wide, dy: Math.sin(angle) * wide };
  });
  context.beginPath();
  for (const { x, y, dx, dy } of sides) context.lineTo(x + dx, y + dy);
  for (const { x, y, dx, dy } of sides.reverse()) context.lineTo(x - dx, y - dy);
  context.fillStyle = fading;
  context.fill();
}

/** Among dozens, most pairs that compare notes find no difference: the others are to be seen. @param {Context} context @param {Scene} scene @param {Frame} frame @param {number} i @param {Path} path @param {number} share */
export function drawComparison(context, scene, frame, i, path, share) {
  const [one, other] = [frame.from[i] - 1, frame.to[i] - 1];
  const repaired = [one, other].some((node) => frame.state[node] & NODE.REPAIRED && frame.heard_at[node] >= frame.sent_at[i]);
  const differs = (frame.state[one] ^ frame.state[other]) & NODE.KNOWS || repaired;
  if (differs || frame.believes || scene.layout.count <= 8) drawNotes(context, scene, path, share);
  else strokePart(context, path, 0, scene.motion === 'none' ? 1 : eased(share), scene.palette.line, 2);
}

/** Two nodes compare notes: a double line that grows from the one who asked. @param {Context} context @param {Scene} scene @param {Path} path @param {number} share */
export function drawNotes(context, { layout, palette, motion }, path, share) {
  const wide = Math.max(1.5, Math.min(layout.radius / 20, 7));
  const reach = motion === 'none' ? 1 : eased(share);
  strokePart(context, path, 0, reach, palette.repaired, wide * 4);
  strokePart(context, path, 0, reach, palette.paper, wide * 2);
}

/** @param {Context} context @param {Path} path @param {number} from @param {number} to  Shares of the way. @param {string} color @param {number} width */
export function strokePart(context, path, from, to, color, width) {
  if (to <= from) return;
  const last = path.length / 2 - 1;
  const [start, end] = [pointAt(path, from), pointAt(path, to)];
  context.beginPath();
  context.moveTo(start.x, start.y);
  for (let i = Math.floor(from * last) + 1; i < to * last; i += 1) context.lineTo(path[2 * i], path[2 * i + 1]);
  context.lineTo(end.x, end.y);
  context.lineWidth = width;
  context.strokeStyle = color;
  context.lineJoin = 'round';
  context.stroke();
}

/** @param {Context} context @param {Path} path @param {number} share @param {string} color @param {number} scale */
export function drawHead(context, path, share, color, scale) {
  const { x, y } = pointAt(path, share);
  const angle = angleAt(path, share);
  const [cos, sin] = [Math.cos(angle) * scale, Math.sin(angle) * scale];
  context.beginPath();
  for (const [along, aside] of [[14, 0], [-14, -14], [-8, 0], [-14, 14]]) context.lineTo(x + along * cos - aside * sin, y + along * sin + aside * cos);
  context.fillStyle = color;
  context.fill();
}
