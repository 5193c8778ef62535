/** A disc shows what is true of a node. These badges show what other nodes believe about it. */
import { BELIEF, isUp, NODE, others } from '../../engine/frame.js';
import { isShown } from '../../stage/layout/placed.js';
import { badgeSize, drawBadge, drawNote } from '../../stage/marks/badges.js';
import { radiusOf } from '../../stage/marks/nodes.js';
import { write } from '../../stage/marks/text.js';
import { showsOperation } from '../../stage/operations.js';
import { BADGE, MAX_SPARSE_NODES } from '../../stage/visual-language.js';
import { beliefWord, words } from '../../words/words.js';

/** @import { Frame } from '../../engine/types.js' */
/** @import { Doubt, Row } from '../../stage/marks/badges.js' */
/** @import { Scene } from '../../stage/scene.js' */

/** More bubbles would hide the cluster. Other doubted nodes get only the symbol. */
const MAX_BADGES = 3;
/** @type {Record<number, Doubt | undefined>} */
const DOUBTS = { [BELIEF.SUSPECT]: 'suspect', [BELIEF.DEAD]: 'dead' };
/** The actions that explain any doubt about their nodes. */
const EXPLAINING = ['pause', 'resume', 'restart', 'join', 'leave'];
const MIN_SYMBOL_PX = 11;
/** The priority of a running node that some others have not heard of. */
const NEWCOMER = 0.5;
/** Where a symbol may sit on a node's edge, in order of preference. */
const EDGE_ANGLES = [-45, -135, 45, 135, -90, 0, 180, -20, -160].map((degrees) => (degrees * Math.PI) / 180);

/**
 * Returns what the other nodes believe about a node.
 * @param {Frame} frame
 * @param {number} i
 * @returns {(Row & { short?: string })[]}
 */
function rowsOf(frame, i) {
  const say = words.badges;
  if (frame.eyes) {
    const belief = beliefWord(frame.sight[i]);
    return [{ text: say.observer(frame.eyes, belief), short: belief, badge: DOUBTS[frame.sight[i]] }];
  }
  const total = others(frame, i);
  const doubts = /** @type {const} */ (['suspect', 'dead', 'left']).filter((belief) => frame[belief][i] > 0);
  if (doubts.length === 0) return [{ text: say[isUp(frame, i) ? 'known' : 'alive'](frame.alive[i], total) }];
  return doubts.map((belief) => {
    const text = say[belief](frame[belief][i], total);
    return belief === 'left' ? { text } : { text, short: words.number.of(frame[belief][i], total), badge: belief };
  });
}

/**
 * Returns how much a node needs a badge: most for a wrong belief, and 0 if there is nothing to say.
 * @param {Frame} frame
 * @param {number} i
 */
function priorityOf(frame, i) {
  if (frame.state[i] & NODE.ABSENT || frame.eyes === i + 1) return 0;
  const up = isUp(frame, i);
  if (frame.eyes) return up === (frame.sight[i] === BELIEF.ALIVE) ? Number(!up) : 2;
  const doubters = frame.suspect[i] + frame.dead[i] + frame.left[i];
  if (!up) return doubters + frame.alive[i] > 0 ? 2 : 0;
  if (doubters > 0) return frame.dead[i] > 0 ? 3 : 1;
  return frame.alive[i] < others(frame, i) ? NEWCOMER : 0;
}

/**
 * Returns the badges of the nodes in focus or, without a focus, of the few nodes that matter most.
 * @param {Frame} frame
 * @param {readonly number[]} focus
 */
export function badgesOf(frame, focus) {
  if (!frame.believes || (frame.eyes && !isUp(frame, frame.eyes - 1))) return [];
  const candidates = [];
  for (let i = 0; i < frame.nodes; i += 1) if (priorityOf(frame, i) > 0) candidates.push(i);
  const focused = candidates.filter((i) => focus.includes(i + 1));
  const ranked = (focused.length > 0 ? focused : candidates).sort(
    (a, b) => priorityOf(frame, b) - priorityOf(frame, a),
  );
  // When many nodes qualify, one badge serves as the key to the symbols on the rest.
  const shown = ranked.length > MAX_BADGES ? ranked.slice(0, 1) : ranked;
  return shown.map((i) => ({ node: i + 1, rows: rowsOf(frame, i) }));
}

/**
 * Returns the badges of a scene. Throughout a previewed step they belong to the same nodes: those that have one most.
 * @param {Scene} scene
 */
function bubblesOf({ frame, view, preview }) {
  const focus = view.selected ? [view.selected, ...view.focus] : view.focus;
  if (!preview || view.selected) return badgesOf(frame, focus);
  const moments = preview.frames.map((one) => badgesOf(one, focus).map(({ node }) => node)).reverse();
  const countOf = (/** @type {number} */ node) => moments.filter((nodes) => nodes.includes(node)).length;
  const seen = [...new Set(moments.flat())].sort((a, b) => countOf(b) - countOf(a));
  const focused = seen.filter((node) => focus.includes(node));
  const all = focused.length > 0 ? focused : seen;
  const owners = all.length > MAX_BADGES ? all.slice(0, Math.max(1, moments[0].length)) : all;
  // Keep a newcomer's badge after every node has heard of it.
  const isShownNow = (/** @type {number} */ node) =>
    priorityOf(frame, node - 1) > 0 || priorityOf(preview.frames[0], node - 1) === NEWCOMER;
  return owners.filter(isShownNow).map((node) => ({ node, rows: rowsOf(frame, node - 1) }));
}

/**
 * Breaks a row at the space nearest to its middle.
 * @param {Row} row
 * @returns {Row[]}
 */
function halve(row) {
  const offCenter = (/** @type {number} */ index) => Math.abs(index - row.text.length / 2 + 1);
  const [at] = [...row.text.matchAll(/ /g)].map(({ index }) => index).sort((a, b) => offCenter(a) - offCenter(b));
  return at ? [{ ...row, text: row.text.slice(0, at) }, { text: row.text.slice(at + 1) }] : [row];
}

/** @param {import('../../engine/types.js').ActionQuestion} question */
const isExplainedByPartition = ({ sides, action, kind }) =>
  sides.length > 0 || action === 'heal' || (action === 'join' && kind === 'members');

/**
 * In free play, only false alarms get a badge.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 */
export function drawBeliefBadges(context, scene) {
  const { frame, view } = scene;
  if (!frame.believes || !view.badges || (showsOperation(scene) && !frame.eyes)) return;
  const explained = new Set();
  // A question shows beliefs on the nodes that hold them.
  const question = frame.eyes ? null : scene.question;
  if (question && isExplainedByPartition(question)) return;
  const subjects = new Set(question?.subjects);
  for (const { node, rows } of question ? [] : bubblesOf(scene)) {
    const forms = [rows, rows.flatMap(halve), rows.map((row) => ({ ...row, text: row.short ?? row.text }))];
    if (drawNote(context, scene, { key: `belief ${node}`, index: node - 1, forms, isBubble: true }))
      explained.add(node);
  }
  if (view.badges === 'bubbles') return;
  for (let i = 0; i < frame.nodes; i += 1) {
    const counted = frame.dead[i] > 0 ? 'dead' : frame.suspect[i] > 0 ? 'suspect' : undefined;
    const doubt = frame.eyes ? DOUBTS[frame.sight[i]] : counted;
    if (!doubt || (question && (!isUp(frame, i) || (subjects.has(i + 1) && EXPLAINING.includes(question.action)))))
      continue;
    if (isShown(scene.layout, i) && !explained.has(i + 1)) drawOnEdge(context, scene, i, doubt);
  }
}

/**
 * Puts a symbol on a node's edge, clear of its number.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {number} i
 * @param {Doubt} doubt
 */
function drawOnEdge(context, scene, i, doubt) {
  const { layout, letters, space, plan } = scene;
  const size = badgeSize(scene);
  const distance = Math.max(radiusOf(scene, i) + 0.2 * size, 1.3 * size);
  const spotAt = (/** @type {number} */ index) => {
    const [x, y] = [Math.cos(EDGE_ANGLES[index]) * distance, Math.sin(EDGE_ANGLES[index]) * distance];
    return { box: { x: layout.x[i] + x, y: layout.y[i] + y, width: size, height: size }, cost: index };
  };
  const options = { owner: i, isRequired: Boolean(plan) };
  // In a crowd of placed nodes, a full-size symbol would touch several of them.
  const hasRoom = layout.radius >= letters && !(layout.isPlaced && layout.count > MAX_SPARSE_NODES);
  const placed = hasRoom && space.place(`doubt ${i}`, EDGE_ANGLES.length, spotAt, options);
  if (placed) drawBadge(context, scene, doubt, placed.box.x, placed.box.y);
  else drawSmallBadge(context, scene, i, doubt);
}

/**
 * Draws a badge on a small node. On a tiny one, a plain square means suspected, and one with a stroke means declared dead.
 * @param {CanvasRenderingContext2D} context
 * @param {Scene} scene
 * @param {number} i
 * @param {Doubt} doubt
 */
function drawSmallBadge(context, scene, i, doubt) {
  const { layout, palette, drawn } = scene;
  const radius = radiusOf(scene, i);
  const size = Math.round(
    Math.max(radius < 0.8 * MIN_SYMBOL_PX ? 4 : MIN_SYMBOL_PX, Math.min(0.8 * radius, 0.6 * badgeSize(scene))),
  );
  const [left, top] = [layout.x[i] + 0.8 * radius - size / 2, layout.y[i] - 0.8 * radius - size / 2].map(Math.round);
  context.fillStyle = palette[BADGE.looks[doubt].ink];
  context.fillRect(left - 1, top - 1, size + 2, size + 2);
  context.fillStyle = palette[BADGE.looks[doubt].fill];
  context.fillRect(left, top, size, size);
  context.fillStyle = palette[BADGE.looks[doubt].ink];
  context.textAlign = 'center';
  if (size >= MIN_SYMBOL_PX) write(context, BADGE.symbols[doubt], left + size / 2, top + size / 2, 800, size);
  else if (doubt === 'dead') context.fillRect(left + 0.4 * size, top + 0.2 * size, 0.2 * size, 0.6 * size);
  drawn.add(doubt);
}
