/** The frame's own messages, whether or not they matter to a question. */
import { FATE, fateOf, isUp, nameOf } from '../../engine/frame.js';
import { words } from '../../words/words.js';
import { drawnFlights, isNews, isToHub } from '../flights.js';
import { pathBetween, shareAtCrossing } from '../layout/paths.js';
import { labelOf, rowText } from '../staged.js';
import { transitAt } from '../transit.js';
import { DIMMED } from '../visual-language.js';
import { failureLabel } from './failure-label.js';
import { flightAt } from './flight.js';
import { pullLabel } from './pull-label.js';
import { updateLabel } from './update-label.js';
import { isAwaited, isHeld } from './waiting.js';

/** @import { Frame } from '../../engine/types.js' */
/** @import { MessageArrow, Sight } from './index.js' */

/** Among more nodes, messages have labels only while time stands still. */
export const MAX_LABELED_NODES = 12;
/** The opacity of routine traffic beside the causes of an answer. */
const FAINT = 0.35;

/**
 * @template {import('../marks/arrow.js').Arrow} One
 * @param {One} arrow
 * @returns {One}
 */
export function faint(arrow) {
  const variant = arrow.variant === 'news' ? 'routine' : arrow.variant;
  return { ...arrow, variant, isFaint: true, label: undefined, opacity: FAINT * (arrow.opacity ?? 1) };
}

/**
 * Returns the update that a message carries, or else its kind.
 * @param {Sight} scene
 * @param {Frame} flights
 * @param {number} i
 * @param {boolean} hasNews
 */
function contentOf(scene, flights, i, hasNews) {
  const { kinds, view } = scene;
  const spec = view.messages[kinds[flights.kind[i]]?.name] ?? {};
  const row = spec.row && flights.attached?.contents[i];
  if (row) return rowText(view, spec, row);
  if (!spec.row && spec.label !== undefined) return labelOf(view, spec.label);
  const update = flights.told[flights.tells[i] - 1];
  const name = updateLabel(scene, update?.name, update?.is_removal);
  const pull = pullLabel(scene, flights.kind[i], name);
  if (pull) return pull;
  // A probe that repeats a known update is still a probe, and a share of an average is no update.
  const isAboutUpdate = update && (hasNews || !flights.believes) && flights.estimates.length === 0;
  // A renewal's letter appears nowhere else in free play.
  const isRenewal = view.asks && flights.questions?.services;
  return isAboutUpdate && !isRenewal ? name : (kinds[flights.kind[i]]?.label ?? '');
}

/**
 * @param {Sight} scene
 * @param {Frame} flights
 * @param {number} i
 * @param {boolean} isLabeled
 * @returns {MessageArrow}
 */
export function arrowOf(scene, flights, i, isLabeled) {
  const { layout, view, kinds, preview } = scene;
  const path = pathBetween(layout, flights.from[i] - 1, flights.to[i] - 1);
  const spec = view.messages[kinds[flights.kind[i]]?.name] ?? {};
  const fate = fateOf(flights.fate[i]);
  const message = { ...nameOf(flights, i), arrives_at: flights.arrives_at[i], fate };
  const { isLost, ...flight } = flightAt(scene, message, path, spec.rejected ? 1 : undefined);
  const hasNews = isNews({ flights, view, kinds, preview }, i);
  const variant = isLost ? 'lost' : hasNews ? 'news' : 'routine';
  const color = spec.distinctAs ? 'ink' : undefined;
  if (!isLabeled) return { ...flight, variant, color };
  const text = contentOf(scene, flights, i, hasNews);
  const isResent = flights.resent_after[i] > 0;
  const sent = isResent ? words.marks.resentLabel(text, flights.resent_after[i]) : text;
  const failed = failureLabel(text, fate);
  const ended = fate === FATE.ARRIVES ? sent : labelOf(view, spec.rejected ?? failed);
  const longestLabel = ended.length > sent.length ? ended : sent;
  return { ...flight, variant, color, isResent, label: isLost ? ended : sent, longestLabel };
}

/**
 * Returns whether a message keeps its strength beside the causes of an answer.
 * @param {Sight} scene
 * @param {number} i
 * @param {MessageArrow} arrow
 */
function standsOut(scene, i, { message, variant }) {
  const { frame, flights, question } = scene;
  // While the hub is down, its lost requests are why nothing spreads.
  if (isToHub(scene, i) && !isUp(frame, message.to - 1)) return true;
  if (!isAwaited(question, message.to, flights.told[flights.tells[i] - 1])) return false;
  if (fateOf(flights.fate[i]) !== FATE.ARRIVES) return true;
  const isForeseen = frame.summaries?.[question?.id ?? 0]?.knownUntil !== undefined;
  // Until the causes are known, any news may turn out to be one.
  return variant === 'news' && !isForeseen && !transitAt(scene, message.sent_at);
}

/**
 * @param {Sight} scene
 * @param {boolean} isQuiet Whether routine traffic is faint.
 * @returns {MessageArrow[]}
 */
export function routineArrows(scene, isQuiet) {
  const { flights, layout, kin, motion, view, clock } = scene;
  const isLabeled =
    layout.count <= MAX_LABELED_NODES || layout.isPlaced || motion === 'paused' || Boolean(scene.preview?.causes);
  const arrows = [];
  for (const { index: i, opacity } of drawnFlights(scene)) {
    if (isHeld(scene.frame, flights, i)) continue;
    const { from, to } = nameOf(flights, i);
    const isAside =
      view.dim.includes(from) || view.dim.includes(to) || (kin !== null && kin.of[from - 1] + kin.of[to - 1] < 2);
    let arrow = arrowOf(scene, flights, i, isLabeled && !isAside && opacity !== DIMMED);
    arrow.opacity = opacity * (isAside ? DIMMED : 1);
    const isRival = scene.rival && flights.told[flights.tells[i] - 1]?.name === scene.rival;
    if (isRival && arrow.variant === 'news') arrow = { ...arrow, color: 'rival', isDouble: true };
    else if (isQuiet && !standsOut(scene, i, arrow)) arrow = faint(arrow);
    // A message that has ended would seem to have passed through a later partition.
    const isOver = arrow.isFaint && flights.arrives_at[i] <= clock;
    if (isOver && fateOf(flights.fate[i]) !== FATE.CUT && shareAtCrossing(arrow.path, scene.walls) !== null) continue;
    arrows.push(arrow);
  }
  return arrows;
}
