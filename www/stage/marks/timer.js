/** A timer: a ring with its name and the time left. The ring fills as the time passes. */
import { words } from '../../words/words.js';
import { MIN_TEXT_PX, TIMER } from '../visual-language.js';
import { drawNote } from './badges.js';
import { radiusOf } from './nodes.js';

/** @import { Scene } from '../scene.js' */
/**
 * @typedef {object} Timer Times are microseconds.
 * @property {number} index
 * @property {string} name
 * @property {string} [detail] Stands below the name, if there is room.
 * @property {number} left
 * @property {number} duration
 * @property {import('../staging.js').Sides} [side]
 * @property {number} [subject] The node that it waits for, if that is not evident.
 * @property {boolean} [hasFired] Whether it has run out at this very moment.
 * @property {boolean} [sharesName] Whether its name is written for only one of the timers that have it.
 * @property {boolean} [isUpperBound] Whether it may be cut short.
 */

const TOP = -Math.PI / 2;

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {Timer} timer
 */
export function drawTimerRing(context, scene, { index, left, duration }) {
  const { layout, palette, letters } = scene;
  const width = Math.min((TIMER.width * letters) / MIN_TEXT_PX, 0.16 * layout.radius);
  const radius = radiusOf(scene, index) + 1.1 * width;
  context.lineWidth = width;
  context.lineCap = 'round';
  for (const [color, share] of /** @type {const} */ ([
    [TIMER.track, 1],
    [TIMER.color, Math.max(0, 1 - left / duration)],
  ])) {
    context.beginPath();
    context.arc(layout.x[index], layout.y[index], radius, TOP, TOP + 2 * Math.PI * share);
    context.strokeStyle = palette[color];
    context.stroke();
  }
  context.lineCap = 'butt';
  scene.drawn.add('timer');
}

/**
 * Breaks a long text into two lines, but not between a number and its unit.
 * @param {string} text
 */
function halvesOf(text) {
  const parts = text.match(/\S*\d\s\S+|\S+/g) ?? [];
  const half = Math.ceil(parts.length / 2);
  return parts.length > 2 ? [parts.slice(0, half).join(' '), parts.slice(half).join(' ')] : [text];
}

/** @param {Timer} timer */
function timeRowOf({ left, isUpperBound, sharesName, hasFired }) {
  const due = hasFired ? words.marks.ranOut : words.steps.due;
  return {
    text: sharesName && left === 0 ? due : words.marks[isUpperBound ? 'mostTimeLeft' : 'timeLeft'](left),
    weight: 500,
    color: /** @type {const} */ ('soft'),
  };
}

/**
 * Returns whether there was room for the name.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {Timer} timer
 */
export function drawTimerName(context, scene, timer) {
  const { index, name, subject, side, sharesName } = timer;
  const time = timeRowOf(timer);
  const forms = [[name], name.split(/ |(?<=-)/)].map((lines) => [
    ...[...lines, subject ? words.marks.forNode(subject) : ''].filter(Boolean).map((text) => ({ text, weight: 700 })),
    time,
  ]);
  if (sharesName) forms.push([...forms[1].slice(0, -1), ...halvesOf(time.text).map((text) => ({ ...time, text }))]);
  if (sharesName && scene.view.room.hasSecondRun) {
    // One line fits in the margin above or below a crowded ring.
    const titles = subject ? [`${name} ${words.marks.forNode(subject)}`, name] : [name];
    forms.push(...titles.map((title) => [{ text: `${title}: ${time.text}`, weight: 700 }]));
  }
  if (timer.detail) {
    const withDetail = (/** @type {string[]} */ lines) =>
      forms[0].toSpliced(-1, 0, ...lines.map((text) => ({ text, weight: 500 })));
    forms.unshift(withDetail([timer.detail]), withDetail(halvesOf(timer.detail)));
  }
  const key = `timer ${index} ${name}`;
  return drawNote(context, scene, { key, index, forms, side, hasLeader: sharesName, sparesLines: sharesName });
}

/**
 * Draws the time left without the timer's name, and returns whether there was room for it.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {Timer} timer
 */
export function drawTimeLeft(context, scene, timer) {
  const { index, name } = timer;
  const forms = [[timeRowOf(timer)]];
  return drawNote(context, scene, {
    key: `timer ${index} ${name} left`,
    index,
    forms,
    hasLeader: true,
    sparesLines: true,
  });
}
