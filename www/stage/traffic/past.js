/** Which of a question's arrows belong to the past. Only the others are bold. */
import { lastActionAt } from '../../engine/acts.js';
import { sameMessage } from '../../engine/frame.js';
import { MAX_NODES_WITH_HISTORY } from '../../engine/rounds.js';
import { isCause, messageOf, narrativeOf } from '../narrative.js';
import { MAX_CARD_NODES } from './exchanges.js';

/** @import { NarrativeArrow } from '../../engine/generated.js' */
/** @import { Sight } from './index.js' */

/** Among more nodes, a step that takes several rounds is bold only in the latest. */
const MAX_WHOLE_STEP_NODES = 8;

/**
 * Returns whether all of a question's steps belong together, as those of a spread or a request do.
 * @param {Sight['question']} question
 */
export const isOnePicture = (question) => question?.kind === 'update' || question?.kind === 'replicas';

/**
 * Returns whether past arrows stay, thinner. They draw a shape's wave, a followed path or a join's tree, but otherwise
 * tangle a large circle.
 * @param {Sight} scene
 */
export const keepsPast = ({ layout, kin, question }) =>
  layout.count <= MAX_NODES_WITH_HISTORY || Boolean(layout.isShaped || layout.hub || kin || question?.newcomer);

/**
 * Returns the arrows that arrived before the latest action.
 * @param {Sight} scene
 * @param {NarrativeArrow[]} arrows
 */
function ofEarlierActions({ run, clock }, arrows) {
  const actedAt = lastActionAt(run.acts, clock);
  return arrows.filter(({ arrives }) => arrives < actedAt);
}

/**
 * Returns the arrows of steps that are over, once a later step is complete or has arrows of its own.
 * @param {Sight} scene
 * @param {NarrativeArrow[]} arrows
 */
function ofEarlierSteps(scene, arrows) {
  const { question, clock } = scene;
  if (isOnePicture(question)) return [];
  const newest = arrows.findLast(isCause);
  // After a heal, each node's last missing peer is a different one, so these causes would form loops, not a tree.
  if (newest && question?.kind === 'members' && question.action === 'heal') {
    return arrows.filter(({ arrives }) => arrives < newest.sent);
  }
  const steps = narrativeOf(scene)?.steps ?? [];
  const last = steps.findLastIndex(
    ({ at }, i) => at < clock && (steps[i + 1]?.at <= clock || arrows.some(({ arrives }) => arrives > at)),
  );
  const later = steps.slice(last + 1);
  const stillMatters = (/** @type {NarrativeArrow} */ { role, answer, step, sent, arrives }) =>
    // The last step may have no arrow of its own, so the latest that brought the answer stand for it.
    (role === 'cause' && answer === 'yes' && arrives >= (newest?.sent ?? 0)) ||
    later.some(({ id, since }) => sent >= since && (role === 'lead-up' || id === step));
  return arrows.filter((arrow) => arrow.arrives <= steps[last]?.at && !stillMatters(arrow));
}

/**
 * Returns whether an arrow is the repair in an anti-entropy exchange.
 * @param {Sight} scene
 * @param {NarrativeArrow} arrow
 */
function isInExchange({ flights: { exchanges = [] } }, arrow) {
  const message = messageOf(arrow);
  return exchanges.some(({ messages }) => messages.some((one) => one.repairs && sameMessage(one, message)));
}

/**
 * Returns whether an arrow is a repair, or the reply with which a node caught up.
 * @param {Sight} scene
 * @param {NarrativeArrow} arrow
 */
function isRemedy(scene, arrow) {
  const { shape } = scene.kinds[arrow.kind];
  return shape === 'repair' || (shape === 'reply' && scene.question?.action !== 'inject') || isInExchange(scene, arrow);
}

/**
 * Returns the arrows from before the latest repair. Bands are too wide for a whole round of them to stay.
 * @param {Sight} scene
 * @param {NarrativeArrow[]} arrows
 */
function ofEarlierRepairs(scene, arrows) {
  // In a crowd, repairs follow each other too quickly to be seen one at a time.
  if (scene.layout.count > MAX_CARD_NODES && scene.question?.state === 'open') return [];
  const latest = arrows.findLast((arrow) => isCause(arrow) && arrow.arrives <= scene.flights.now);
  return latest && isInExchange(scene, latest) ? arrows.filter(({ arrives }) => arrives < latest.sent) : [];
}

/**
 * Returns the arrows that arrived at least a round ago.
 * @param {Sight} scene
 * @param {NarrativeArrow[]} arrows
 */
function ofEarlierRounds(scene, arrows) {
  const { question, frame, layout, clock } = scene;
  const summary = question && frame.summaries?.[question.id];
  const newest = arrows.findLast(isCause);
  const isSpread = Boolean(summary?.round);
  if (!newest || (!isSpread && (layout.count <= MAX_WHOLE_STEP_NODES || question?.kind === 'replicas'))) return [];
  // If the newest arrow is a repair, a catch-up reply or a listed step, it stays bold as the clock moves on.
  const now = isSpread && !isRemedy(scene, newest) ? clock : Math.min(clock, newest.arrives);
  const round = summary?.gossipInterval ?? frame.interval;
  return arrows.filter(({ arrives }) => arrives <= now - round);
}

/**
 * @param {Sight} scene
 * @param {NarrativeArrow[]} arrows Those on the stage, in order of arrival.
 */
export function pastArrows(scene, arrows) {
  // A small join's arrows form one tree, whose trunk matters as much as its last branches.
  const isTree = scene.question?.newcomer && narrativeOf(scene)?.introductions.length;
  if (isTree && scene.layout.count <= MAX_NODES_WITH_HISTORY) return new Set(ofEarlierActions(scene, arrows));
  const rules = [ofEarlierActions, ofEarlierSteps, ofEarlierRounds, ofEarlierRepairs];
  return new Set(rules.flatMap((rule) => rule(scene, arrows)));
}
