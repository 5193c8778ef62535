/** Messages as arrows that grow from sender to receiver, and stay for a moment after they have ended. */

import { FATE, fateOf, isUp, keyOf, nameOf, sameMessage } from '../../engine/frame.js';
import { words } from '../../words/words.js';
import { drawnFlights, endTime, isNews, isToHub } from '../flights.js';
import { pathBetween, shareAtCrossing } from '../layout/paths.js';
import { isAtStop } from '../narrative.js';
import { lookupIn } from '../operations.js';
import { hasCount, hasFreshReply } from '../question.js';
import { labelOf, rowText } from '../staged.js';
import { flownShare, transitAt } from '../transit.js';
import { DIMMED } from '../visual-language.js';
import { drawnQueues, isAwaited, isForClient, isHeld } from '../waiting.js';
import { drawArrow, strokePart } from './arrow.js';
import { drawBands } from './exchange-band.js';
import { failureLabel } from './failure-label.js';
import { lookupArrows } from './lookup.js';
import { narratedArrows } from './narrated-arrows.js';
import { reachOf } from './reach.js';

/** @import { Frame } from '../../engine/types.js' */
/** @import { Scene } from '../scene.js' */
/** @import { Arrow } from './arrow.js' */
/** @typedef {CanvasRenderingContext2D} Context */

/** Among more nodes, messages have labels only while time stands still. */
const MAX_LABELED_NODES = 12;
/** The opacity of routine traffic beside the causes of an answer. */
const FAINT = 0.35;

/**
 * Draws all messages but the followed one.
 * @param {Context} context
 * @param {Scene} scene
 */
export function drawMessages(context, scene) {
  const { flights, layout, kin, run, palette, motion, view, arrows, question, clock } = scene;
  const isLabeled =
    layout.count <= MAX_LABELED_NODES || layout.isPlaced || motion === 'paused' || Boolean(scene.preview?.causes);
  const causes = [...narratedArrows(scene), ...lookupArrows(scene)];
  const isQuiet = isRoutineFaint(scene);
  const isForeseen = scene.frame.summaries?.[scene.question?.id ?? 0]?.knownUntil !== undefined;
  for (const { index: i, opacity } of drawnFlights(scene)) {
    const message = nameOf(flights, i);
    if (run.tracked && sameMessage(message, run.tracked)) continue;
    if (causes.some((cause) => sameMessage(message, cause.message))) continue;
    if (isHeld(scene.frame, flights, i)) continue;
    const { from, to } = message;
    const isAside =
      view.dim.includes(from) || view.dim.includes(to) || (kin !== null && kin.of[from - 1] + kin.of[to - 1] < 2);
    const arrow = arrowOf(scene, flights, i, isLabeled && !isAside && opacity !== DIMMED);
    arrow.opacity = opacity * (isAside ? DIMMED : 1);
    const fate = fateOf(flights.fate[i]);
    const areCausesKnown = isForeseen || transitAt(scene, message.sent_at);
    const mayMatter = fate !== FATE.ARRIVES || (arrow.variant === 'news' && !areCausesKnown);
    // While the hub is down, its lost requests are why nothing spreads.
    const isLostAtHub = isToHub(scene, i) && !isUp(scene.frame, to - 1);
    const isRival = scene.rival && flights.told[flights.tells[i] - 1]?.name === scene.rival;
    if (isRival && arrow.variant === 'news') Object.assign(arrow, { color: 'rival', isDouble: true });
    else if (isQuiet && !isLostAtHub && !(mayMatter && isAwaited(question, to, flights.told[flights.tells[i] - 1])))
      makeFaint(arrow);
    // A message that has ended would seem to have passed through a later partition.
    const isOver = arrow.isFaint && flights.arrives_at[i] <= clock;
    if (isOver && fate !== FATE.CUT && shareAtCrossing(arrow.path, scene.walls) !== null) continue;
    arrows.push(Object.assign(arrow, { message }));
  }
  arrows.push(...causes);
  drawBands(context, scene, isQuiet);
  // In a transit, a reply waits for its request.
  arrows.push(...arrows.splice(0).filter(({ message }) => flownShare(scene, message, message.sent_at) >= 0));
  if (motion === 'paused' && !isQuiet && layout.count <= MAX_LABELED_NODES) {
    // An arrow that stands still needs the rest of its way to show whom it is for.
    for (const { path, share, variant } of arrows) {
      if (variant !== 'lost') strokePart(context, path, share, 1, palette.line, layout.letters / 10);
    }
  }
  for (const queue of drawnQueues(scene)) {
    if (causes.some(({ message }) => message.from === queue.from && message.to === queue.to)) continue;
    const arrow = waitingArrow(scene, queue);
    if (isQuiet && !isForClient(question, queue) && !queue.carries) makeFaint(arrow);
    drawArrow(context, scene, arrow);
  }
  const layerOf = (/** @type {Arrow} */ { variant, opacity }) => (opacity === DIMMED ? 0 : variant === 'news' ? 2 : 1);
  for (const arrow of arrows.toSorted((a, b) => layerOf(a) - layerOf(b))) drawArrow(context, scene, arrow);
}

/**
 * Returns whether a question or a reply has the stage. An average has no causes: every share matters.
 * @param {Scene} scene
 */
function isRoutineFaint(scene) {
  const { question, motion } = scene;
  if (lookupIn(scene) || (motion !== 'paused' && hasFreshReply(scene))) return true;
  if (!question || question.kind === 'average' || !(hasCount(question) || question.store?.client)) return false;
  return motion !== 'paused' || isAtStop(scene) || transitAt(scene, scene.flights.now) !== null;
}

/** @param {Arrow} arrow */
function makeFaint(arrow) {
  const variant = arrow.variant === 'news' ? 'routine' : arrow.variant;
  Object.assign(arrow, { variant, isFaint: true, label: undefined, opacity: FAINT * (arrow.opacity ?? 1) });
}

/**
 * @param {Scene} scene
 * @param {Frame} flights
 * @param {number} i
 * @param {boolean} isLabeled
 * @returns {Arrow}
 */
export function arrowOf(scene, flights, i, isLabeled) {
  const { layout, view, kinds } = scene;
  const path = pathBetween(layout, flights.from[i] - 1, flights.to[i] - 1);
  const spec = view.messages[kinds[flights.kind[i]]?.name] ?? {};
  const fate = fateOf(flights.fate[i]);
  const message = nameOf(flights, i);
  const done = flownShare(scene, message, endTime(flights, i));
  const isLost = fate !== FATE.ARRIVES && done === 1;
  const hasNews = isNews({ ...scene, flights }, i);
  const variant = isLost ? 'lost' : hasNews ? 'news' : 'routine';
  const reach = reachOf(scene, path, fate, done, spec.rejected ? 1 : undefined);
  const color = spec.distinctAs ? 'ink' : undefined;
  if (!isLabeled) return { ...reach, variant, color, key: '' };
  const text = contentOf(scene, flights, i, hasNews);
  const key = keyOf(message);
  const isResent = flights.resent_after[i] > 0;
  const sent = isResent ? words.marks.resentLabel(text, flights.resent_after[i]) : text;
  const failed = failureLabel(text, fate);
  const ended = fate === FATE.ARRIVES ? sent : labelOf(view, spec.rejected ?? failed);
  const longestLabel = ended.length > sent.length ? ended : sent;
  return { ...reach, variant, color, key, isResent, label: isLost ? ended : sent, longestLabel };
}

/**
 * Returns an arrow that stands before the partition. After a heal, it stands halfway until TCP's next attempt.
 * @param {Scene} scene
 * @param {import('../waiting.js').Queue} queue
 * @returns {Arrow}
 */
function waitingArrow(scene, { from, to, kind, count, carries, update }) {
  const reach = reachOf(scene, pathBetween(scene.layout, from - 1, to - 1), FATE.CUT, 1);
  const name = carries && update ? update.name : (scene.kinds[kind]?.label ?? '');
  const label = words.marks.waitingLabel(name, count - 1);
  return { ...reach, variant: carries ? 'news' : 'routine', key: `${from} ${to} waiting`, label, isWaiting: true };
}

/**
 * Returns the update that a message carries, or else its kind.
 * @param {Scene} scene
 * @param {Frame} flights
 * @param {number} i
 * @param {boolean} hasNews
 */
function contentOf({ kinds, view }, flights, i, hasNews) {
  const spec = view.messages[kinds[flights.kind[i]]?.name] ?? {};
  const row = spec.row && flights.attached?.contents[i];
  if (row) return rowText(view, spec, row);
  if (!spec.row && spec.label !== undefined) return labelOf(view, spec.label);
  const update = flights.told[flights.tells[i] - 1];
  // A probe that repeats a known update is still a probe, and a share of an average is no update.
  const isAboutUpdate = update && (hasNews || !flights.believes) && flights.estimates.length === 0;
  // A renewal's letter appears nowhere else in free play.
  const isRenewal = view.asks && flights.questions?.services;
  return isAboutUpdate && !isRenewal ? update.name : (kinds[flights.kind[i]]?.label ?? '');
}

/**
 * In a crowded grid, messages pass behind the nodes in their way.
 * @param {Context} context
 * @param {Scene} scene
 */
export function clearDiscs(
  context,
  { flights, arrows, layout: { x, y, radius, count, style, isShaped }, size: { width, height } },
) {
  if (style !== 'grid' || flights.from.length + arrows.length === 0) return;
  context.globalCompositeOperation = 'destination-out';
  context.fillStyle = '#000';
  for (let i = 0; i < count; i += 1) {
    if (x[i] < -radius || y[i] < -radius || x[i] > width + radius || y[i] > height + radius) continue;
    context.beginPath();
    context.arc(x[i], y[i], isShaped ? radius : radius + 3, 0, 2 * Math.PI);
    context.fill();
  }
  context.globalCompositeOperation = 'source-over';
}
