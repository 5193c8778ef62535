/** Beside a ring of keys, from the last crash on and to scale: who suspected it, who called it dead, who took over. */
import { isUp } from '../../engine/frame.js';
import { decimal, words } from '../../words.js';
import { since } from '../../stage/scene.js';
import { searchIn } from './turns.js';
import { STAYS } from './ballots.js';
import { disc, drawCross, ring, write, writeFitting } from '../../stage/marks/nodes.js';

/** @typedef {import('./turns.js').Keyed} Scene */
/** @typedef {CanvasRenderingContext2D} Context */
/** @typedef {{ at: number, text: string, mark: 'crash' | 'doubt' | 'heir' }} Event */

/** In units: from the rim to the axis, from there to the words, the room that these need, and where the axis begins and ends. */
const AXIS = Object.freeze({ aside: 90, words: 36, room: 450, top: 100, bottom: 640 });
const LETTERS = 30;
/** Of what comes close together, the words keep apart. */
const LINE = 48;
/** The axis shows at least so much time after a crash. */
const LEAST_US = 4_000_000;

/** @param {Scene} scene @returns {Event[]} none while all is as it was */
function eventsOf({ lines, cases, clock, frame }) {
  const say = words.chronicle;
  const last = lines.findLast(({ kind, at_us: at }) => kind === 'down' && at <= clock);
  if (!last) return [];
  // Who is back may be out of reach for another reason.
  const crashed = lines.filter(({ kind, at_us: at, node }) => kind === 'down' && at === last.at_us && !isUp(frame, node - 1)).map(({ node }) => node);
  if (crashed.every((node) => !frame.range_node.some((owner, k) => owner === node && frame.range_answers[k]))) return [];
  const found = cases.find(({ node, at }) => crashed.includes(node) && at >= last.at_us);
  /** @type {Event[]} */
  const events = [{ at: last.at_us, text: say.crash(crashed), mark: 'crash' }];
  if (found) events.push({ at: found.at, text: say.suspects(found.accuser), mark: 'doubt' });
  if (found?.condemned_at) events.push({ at: found.condemned_at, text: say.condemns(found.condemned_by), mark: 'doubt' });
  // Below the axis there is room for the first and the latest of many.
  const heirs = lines.filter(({ kind, at_us: at }) => kind === 'takeover' && at >= last.at_us).filter((_, i, { length }) => i === 0 || i === length - 1);
  events.push(...heirs.map(({ node, at_us: at }) => ({ at, text: say.takesOver(node), mark: /** @type {const} */ ('heir') })));
  return events.filter(({ at }) => at <= clock);
}

/** @param {Context} context @param {Scene} scene */
export function drawChronicle(context, scene) {
  const { layout: { rim, middle, unit }, size, palette, letters, clock, lines } = scene;
  if (!rim || size.width / 2 - rim.radius < (AXIS.aside + AXIS.words + AXIS.room) * unit) return;
  const search = searchIn(lines, clock);
  const events = search && since(scene, search.at) < STAYS ? [] : eventsOf(scene);
  if (events.length === 0) return;
  const x = middle.x + rim.radius + AXIS.aside * unit;
  const [top, bottom] = [AXIS.top, AXIS.bottom].map((y) => middle.y + (y - 372) * unit);
  const [start, end] = [events[0].at, events[events.length - 1].at];
  const perUs = (bottom - top) / Math.max(LEAST_US, end - start);
  drawAxis(context, x, top, bottom, unit, palette.line);
  drawAxis(context, x, top, Math.min(bottom, top + (clock - start) * perUs), unit, palette.ink);
  let below = -Infinity;
  context.textAlign = 'left';
  context.textBaseline = 'middle';
  const height = Math.max(letters, LETTERS * unit);
  for (const { at, text, mark } of events) {
    const y = top + (at - start) * perUs;
    drawEvent(context, x, y, unit, mark, palette);
    below = Math.max(y, below + LINE * unit);
    const time = `${decimal((at - start) / 1_000_000, 1, 1)} s`;
    context.fillStyle = palette.ink;
    write(context, time, x + AXIS.words * unit, below, 700, height);
    const left = x + AXIS.words * unit + context.measureText(`${time} `).width;
    writeFitting(context, text, left, below, { weight: 500, size: height, least: height * 0.7, room: size.width - left - 8 });
  }
}

/** @param {Context} context @param {number} x @param {number} from @param {number} to @param {number} unit @param {string} color */
function drawAxis(context, x, from, to, unit, color) {
  context.beginPath();
  context.moveTo(x, from);
  context.lineTo(x, to);
  context.lineWidth = 6 * unit;
  context.lineCap = 'round';
  context.strokeStyle = color;
  context.stroke();
  context.lineCap = 'butt';
}

/** An event wears the mark of what it did. @param {Context} context @param {number} x @param {number} y @param {number} unit @param {Event['mark']} mark @param {import('../../stage/palette.js').Palette} palette */
function drawEvent(context, x, y, unit, mark, palette) {
  disc(context, x, y, 18 * unit, palette.paper);
  disc(context, x, y, (mark === 'crash' ? 17 : 14) * unit, palette[mark === 'crash' ? 'dead' : mark === 'heir' ? 'fresh' : 'paper']);
  if (mark === 'crash') drawCross(context, x, y, 6.5 * unit, 4 * unit, palette['on-dead']);
  if (mark !== 'doubt') return;
  context.lineWidth = 5 * unit;
  ring(context, x, y, 12 * unit, palette.ink);
}
