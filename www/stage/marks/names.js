/** What is written beside the nodes: names of zones and how many there know, and the number that matters now. */
import { NODE, absentIn } from '../../engine/frame.js';
import { ANSWER } from '../../engine/questions.js';
import { estimateText, percent, words } from '../../words/words.js';
import { countBox } from '../layout/boxes.js';
import { hasCount } from '../question.js';
import { labelOf } from '../staged.js';
import { countSign } from './count.js';
import { measure, write, writeFitting } from './text.js';

/** @import { Scene } from '../scene.js' */
/** @import { Block } from '../layout/layout.js' */
/** @typedef {CanvasRenderingContext2D} Context */

/** From the nodes up to the middle of the name, in sizes of the name. */
const ABOVE = 1.08;
/** So many letters wide, in their size, a zone has room for its whole name and its share. */
const ROOMY = 6.6;
/** Of what stands at the right of a zone's name. */
const SMALL = 0.75;

/** How many of these live, and how many of the living are blue. @param {Scene} scene @param {number[] | Uint32Array} nodes */
function tally({ frame: { state }, question }, nodes) {
  let [up, knows] = [0, 0];
  for (const i of nodes) {
    if (state[i] & NODE.UP) up += 1;
    if (question ? question.answers[i] === ANSWER.YES : state[i] & NODE.UP && state[i] & NODE.KNOWS) knows += 1;
  }
  return { up, knows, all: nodes.length };
}

/** Name, and what is said at its right where discs leave room for that. @param {Scene} scene @param {Block} block @returns {[string, string]} */
function titleOf(scene, { name, short, nodes, counts, width, label }) {
  const { frame, layout, question } = scene;
  const isCounted = question ? hasCount(question) && question.noun === 'nodes' : frame.updates > 0;
  if (!counts || !name || !isCounted) return [name, ''];
  const { up, knows, all } = tally(scene, nodes);
  if (layout.style === 'dots') return [words.stage.zoneShare(short && width < ROOMY * label ? short : name, percent(knows, up)), ''];
  return [name, words.stage.zoneCount(knows, all, all - up)];
}

/** All that is written, so that it is written anew only when it differs. @param {Scene} scene */
export function textOf(scene) {
  return [...scene.layout.blocks.flatMap((block) => titleOf(scene, block)), ...numberOf(scene), countSign(scene)].join('|');
}

/** @param {Context} context @param {Scene} scene */
export function drawNames(context, scene) {
  const { layout, palette, letters } = scene;
  for (const block of layout.blocks) {
    const [name, side] = titleOf(scene, block);
    const { left, top, width, label } = block;
    if (label === 0 || !name) continue;
    context.fillStyle = palette.paper;
    context.fillRect(left - 2, top - label * 1.58, Math.max(width, label * 6) + 4, label);
    context.fillStyle = palette.ink;
    context.textAlign = 'left';
    write(context, name, left, top - label * ABOVE, 600, label);
    const small = Math.max(letters, label * SMALL);
    const needed = measure(context, name, 600, label) + measure(context, side, 450, small) + label * 0.5;
    context.fillStyle = palette.soft;
    context.textAlign = 'right';
    if (side && needed < width) write(context, side, left + width, top - label * ABOVE, 450, small);
  }
}

/** In lessons and the opening, “2 of 4”, “say pizza”: who lives and has the newest value, of all live nodes. @param {Scene} scene @returns {[string, string]} */
function numberOf({ frame, view, layout, run }) {
  const { value, note = '' } = view.headline ?? {};
  // A lesson's result waits until its step has played.
  if (value !== undefined && view.since !== null && run.playing) return ['', ''];
  if (value !== undefined) return [labelOf(view, value), labelOf(view, note)];
  if (view.number && layout.number && frame.true_value !== null) {
    return [estimateText(frame.true_value), words.estimates.average];
  }
  if (!(view.number || view.headline) || !layout.number || (frame.updates === 0 && !frame.believes)) return ['', ''];
  const there = frame.nodes - absentIn(frame);
  if (frame.updates === 0) return [words.number.of(frame.up, there), words.number.up()];
  const { knows, watched_says: says } = frame;
  return [words.number.of(knows, frame.up), says ? words.number.say(knows, says) : words.number.know(knows)];
}

/** @param {Context} context @param {Scene} scene */
export function drawNumber(context, scene) {
  const { layout: { number }, palette } = scene;
  const [big, small] = numberOf(scene);
  if (!number) return;
  const { x, y, size, below } = number;
  const wide = size * 0.6 * (words.number.of(scene.frame.nodes, scene.frame.nodes).length + 1); // whatever stood here before
  context.fillStyle = palette.paper;
  if (scene.layout.style === 'dots') context.fillRect(x - wide / 2, y - size * 0.56, wide, below + size * 0.86);
  if (!big) return;
  context.textAlign = 'center';
  context.letterSpacing = `${(-size / 28).toFixed(1)}px`;
  context.fillStyle = palette.ink;
  const width = Math.max(countBox(scene.layout)?.width ?? 0, 4.5 * size);
  write(context, big, x, y, 700, Math.min(size, width / measure(context, big, 700, 1)));
  context.letterSpacing = '0px';
  context.fillStyle = palette.soft;
  const room = scene.layout.style === 'ring' ? (countBox(scene.layout)?.width ?? 0) * 1.1 : wide;
  writeFitting(context, small, x, y + below, { weight: 500, size: size * 0.4, least: scene.letters, room: Math.max(room, measure(context, small, 500, scene.letters)) });
}
