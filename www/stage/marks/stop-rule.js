/** Draws the line below the nodes, and the dots for sends left, in a node and as the line's legend. */
import { words } from '../../words/words.js';
import { ruleLineOf } from '../rule.js';
import { dotsIn, rumorIn } from '../stop-rule.js';
import { FILLS } from '../visual-language.js';
import { drawFastForward, isFastForward, stopwatchIn } from './stopwatch.js';
import { drawBackdrop, measure, write, writeFitting } from './text.js';

/** @import { Scene } from '../scene.js' */
/** @typedef {CanvasRenderingContext2D} Context */

/** The distance of the dots from the middle of their node, in radii. */
const ORBIT = 0.81;
/** In ems. */
const SAMPLE = { width: 2.6, height: 1.1, pitch: 0.72, radius: 0.24 };
const ICON = 1;
const GAP = 0.45;
const WEIGHT = 500;

/**
 * @param {Context} context
 * @param {number} x
 * @param {number} y
 * @param {number} radius
 */
function drawDot(context, x, y, radius) {
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
  context.fill();
}

/**
 * Draws a node's sends left along its lower rim, in the context's color. The other dots stay in place when one goes.
 * @param {Context} context
 * @param {Scene} scene
 * @param {number} index
 * @param {import('./nodes.js').Face} face
 */
export function drawSends(context, scene, index, { sends, radius }) {
  const dots = sends > 0 && dotsIn(scene);
  if (!dots) return;
  const { x, y } = scene.layout;
  const orbit = ORBIT * radius;
  for (let slot = 0; slot < sends; slot += 1) {
    const angle = ((slot - (dots.limit - 1) / 2) * dots.pitch) / orbit;
    drawDot(context, x[index] + orbit * Math.sin(angle), y[index] + orbit * Math.cos(angle), dots.radius);
  }
}

/**
 * Returns all that `drawRuleLine` shows, or null.
 * @param {Scene} scene
 */
export function ruleLineIn(scene) {
  const line = ruleLineOf(scene);
  if (!line) return null;
  // A running stopwatch says so itself, and an exported still has no speed.
  const saysHurried = isFastForward(scene.run) && scene.motion !== 'paused' && !stopwatchIn(scene)?.isHurried;
  if (!saysHurried || !rumorIn(scene)) return { ...line, notes: [''] };
  const { hurried } = words.question.stopwatch;
  return { ...line, notes: scene.frame.knows === scene.frame.up ? [words.stopRule.hurried, hurried] : [hurried] };
}

/**
 * @param {Context} context
 * @param {Scene} scene
 * @param {number} left
 * @param {number} y
 */
function drawSample(context, { letters, palette }, left, y) {
  const width = SAMPLE.width * letters;
  const x = left + width / 2;
  drawBackdrop(context, { x, y, width, height: SAMPLE.height * letters }, palette[FILLS.latest.fill]);
  context.fillStyle = palette[FILLS.latest.ink];
  for (const slot of [-1, 0, 1]) drawDot(context, x + slot * SAMPLE.pitch * letters, y, SAMPLE.radius * letters);
}

/**
 * @param {Context} context
 * @param {Scene} scene
 */
export function drawRuleLine(context, scene) {
  const { layout, letters, palette } = scene;
  const line = ruleLineIn(scene);
  const box = layout.ruleRoom;
  if (!line || !box) return;
  const widthOf = (/** @type {string} */ text) => measure(context, text, WEIGHT, letters);
  const sampleWidth = line.isLegend ? (SAMPLE.width + GAP) * letters : 0;
  /** @type {(wordings: string[], room: number) => string} */
  const fitting = (wordings, room) => wordings.find((one) => widthOf(one) <= room) ?? wordings[wordings.length - 1];
  const iconWidth = (3 * GAP + ICON) * letters;
  const note = fitting(line.notes, box.width - sampleWidth - widthOf(line.texts[0]) - iconWidth);
  const noteWidth = note ? iconWidth + widthOf(note) : 0;
  const room = box.width - sampleWidth - noteWidth;
  const text = fitting(line.texts, room);
  const textWidth = Math.min(room, widthOf(text));
  const width = sampleWidth + textWidth + noteWidth;
  const left = box.x - width / 2;

  // On a zoomed stage, nodes pass behind the line.
  drawBackdrop(context, { ...box, width }, palette.paper);
  if (line.isLegend) drawSample(context, scene, left, box.y);
  context.textAlign = 'left';
  context.fillStyle = palette.ink;
  writeFitting(context, text, left + sampleWidth, box.y, { weight: WEIGHT, size: letters, least: letters, room });
  if (!note) return;

  const iconLeft = left + sampleWidth + textWidth + 2 * GAP * letters;
  context.save();
  context.translate(iconLeft + (ICON * letters) / 2, box.y);
  context.scale((ICON * letters) / 24, (ICON * letters) / 24);
  drawFastForward(context, palette);
  context.restore();
  context.fillStyle = palette.fresh;
  write(context, note, iconLeft + (ICON + GAP) * letters, box.y, WEIGHT, letters);
}
