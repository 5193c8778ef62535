/**
 * What remains for a moment when a message has ended: its letters where nobody lives to take it, the cross of a lost one, the bar of a split
 * network, the bounce of a refused one, the blink of a node that already knew. It ages by the shown clock, so it holds still while the run is paused.
 */
import { FATE, fateOf, wasRedundant } from '../../engine/frame.js';
import { endOf, passesFilter } from '../flights.js';
import { angleAt, pathBetween, pointAt } from '../layout/paths.js';
import { FONT } from '../scene.js';
import { disc, drawCross } from './nodes.js';
import { drawComparison } from './messages.js';

/** @import { Scene } from '../scene.js' */
/** @import { Path } from '../layout/paths.js' */
/** @typedef {CanvasRenderingContext2D} Context */

/** Wall milliseconds that an ending is seen. */
const LASTS = 900;
const BLINKS = 240;

/** How long after its end the stage wants to know of a message, in simulated microseconds. @param {number} speed */
export const endingsOf = (speed) => LASTS * 1000 * speed;

/** @param {Context} context @param {Scene} scene */
export function drawEndings(context, scene) {
  const { flights, layout, kinds, clock } = scene;
  if (layout.style === 'dots') return;
  for (let i = 0; i < flights.from.length; i += 1) {
    const fate = fateOf(flights.fate[i]);
    const ended = flights.sent_at[i] + (flights.arrives_at[i] - flights.sent_at[i]) * endOf(fate);
    const age = (clock - ended) / (1000 * scene.run.rate);
    if (clock < ended || age >= LASTS || !passesFilter(scene, i)) continue;
    const notes = kinds[flights.kind[i]]?.shape === 'repair';
    const path = pathBetween(layout, flights.from[i] - 1, flights.to[i] - 1, notes);
    if (fate === FATE.ARRIVES) {
      if (notes) drawComparison(context, scene, flights, i, path, 1);
      else if (age < BLINKS && wasRedundant(flights.fate[i])) drawBlink(context, scene, flights.to[i] - 1, age / BLINKS);
    } else drawFailure(context, scene, i, path, age / LASTS);
  }
}

/** @param {Context} context @param {Scene} scene @param {number} i @param {Path} path @param {number} age */
function drawFailure(context, scene, i, path, age) {
  const { flights, layout, palette } = scene;
  const fate = fateOf(flights.fate[i]);
  const quiet = !flights.carries[i];
  if (fate === FATE.DOWN && !(layout.cards && flights.carries[i])) return; // the dead disc says so
  const at = pointAt(path, endOf(fate));
  const size = Math.max(4, Math.min(16, layout.radius * (quiet ? 0.14 : 0.24)));
  const word = layout.cards && flights.carries[i] ? flights.watched_says : null;
  context.globalAlpha = scene.motion === 'none' ? 1 : Math.min(1, 2 * (1 - age));
  if (word && (fate === FATE.DOWN || fate === FATE.LOST)) drawLetters(context, scene, at, word, scene.motion === 'none' ? 0.3 : age);
  else if (fate === FATE.CUT || fate === FATE.REFUSED) {
    const across = angleAt(path, endOf(fate)) + Math.PI / 2;
    const [dx, dy] = [Math.cos(across) * size * 1.4, Math.sin(across) * size * 1.4];
    context.strokeStyle = palette.ink;
    context.lineWidth = size * 0.5;
    context.lineCap = 'round';
    context.beginPath();
    context.moveTo(at.x - dx, at.y - dy);
    context.lineTo(at.x + dx, at.y + dy);
    context.stroke();
    context.lineCap = 'butt';
  } else drawCross(context, at.x, at.y, size * 0.7, size * 0.35, quiet ? palette.soft : palette.ink);
  context.globalAlpha = 1;
}

/** The card breaks into its letters, which fly up and fall. @param {Context} context @param {Scene} scene @param {{ x: number, y: number }} at @param {string} word @param {number} age */
function drawLetters(context, { layout: { unit }, palette }, at, word, age) {
  const letters = [...word].slice(0, 7);
  const out = 1 - (1 - Math.min(1, age / 0.45)) ** 2;
  const fall = Math.max(0, age - 0.45) / 0.55;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  letters.forEach((letter, i) => {
    const place = i - (letters.length - 1) / 2;
    context.save();
    context.translate(at.x + place * (28 + 44 * out + 20 * fall) * unit, at.y + ((-60 + (i % 2) * 40) * out + 150 * fall * fall) * unit);
    context.rotate(place * (0.44 * out + 0.6 * fall));
    context.beginPath();
    context.roundRect(-17 * unit, -26 * unit, 34 * unit, 52 * unit, 7 * unit);
    context.fillStyle = palette.paper;
    context.fill();
    context.lineWidth = 4 * unit;
    context.strokeStyle = palette.ink;
    context.stroke();
    context.fillStyle = palette.ink;
    context.font = `700 ${32 * unit}px ${FONT}`;
    context.fillText(letter, 0, 0);
    context.restore();
  });
}

/** “Already knew”: the disc pales for an instant. @param {Context} context @param {Scene} scene @param {number} node @param {number} age */
function drawBlink(context, { layout, palette, motion }, node, age) {
  if (motion !== 'flight') return; // a disc that stays pale would mean something
  context.globalAlpha = 0.25 * Math.sin(Math.PI * age);
  disc(context, layout.x[node], layout.y[node], layout.radius, palette.paper);
  context.globalAlpha = 1;
}

/** Messages pass behind the discs that stand in their way. @param {Context} context @param {Scene} scene */
export function clearDiscs(context, { flights, layout: { x, y, radius, count, style }, size: { width, height } }) {
  if (style !== 'grid' || flights.from.length === 0) return;
  context.globalCompositeOperation = 'destination-out';
  for (let i = 0; i < count; i += 1) {
    if (x[i] > -radius && y[i] > -radius && x[i] < width + radius && y[i] < height + radius) disc(context, x[i], y[i], radius + 3, '#000');
  }
  context.globalCompositeOperation = 'source-over';
}
