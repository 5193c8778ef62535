/** The messages that matter to the question on the stage: its causes are bold, and what led up to them is dark. */

import { FATE, isUp, nameOf, sameMessage } from '../../engine/frame.js';
import { words } from '../../words/words.js';
import { endOf } from '../flights.js';
import { pathBetween, shareAtCrossing } from '../layout/paths.js';
import { withClearTail } from '../layout/tails.js';
import { arrowsAt, narrativeOf } from '../narrative.js';
import { ARROWS, DIMMED, EARLIER_NEWS } from '../visual-language.js';
import { isForClient } from '../waiting.js';
import { arrowScale } from './arrow.js';
import { failureLabel } from './failure-label.js';
import { reachOf } from './reach.js';

/** @import { NarrativeArrow } from '../../engine/generated.js' */
/** @import { Scene } from '../scene.js' */

/** Among more nodes, only the latest round's arrows are bold. */
const MAX_BOLD_NODES = 24;
/** @type {Partial<Record<NonNullable<NarrativeArrow['answer']>, import('../palette.js').Color>>} */
const COLORS = { yes: 'knows', doubt: 'doubt' };

/** The commands that can raise a wall. */
const WALL_VERBS = ['partition', 'isolate', 'cut'];

/**
 * Returns whether all of a question's steps belong together, as those of a spread or a request do.
 * @param {Scene['question']} question
 */
const isOnePicture = (question) => question?.kind === 'update' || question?.kind === 'replicas';

/** @param {NarrativeArrow} arrow */
const isCause = ({ role }) => role !== 'lead-up';

/**
 * Returns what a message carries for the question, or else its kind.
 * @param {Scene} scene
 * @param {NarrativeArrow} arrow
 */
function meaningOf({ question, kinds, frame }, arrow) {
  const { kind, role, step, subject, belief, claim, accusers, answer, from, to } = arrow;
  const [say, { label, shape }] = [words.steps.arrows, kinds[kind]];
  if (step === 'hinted') return subject && shape !== 'reply' ? words.question.tags.hint([subject]) : label;
  // After a full sync, memberlist counts the receiver itself as the accuser.
  if (accusers.length === 1 && ![from, to].includes(accusers[0])) return words.marks.relayedConfirmation(accusers[0]);
  if (accusers.length > 0) return words.marks.confirmations(accusers.length);
  const own = step && question?.kind !== 'update' && say.steps[step];
  if (own) return own;
  if (role !== 'cause' || !question) return label;
  if (question.kind === 'update') {
    // Among servers, a vote or an ack can let a leader commit an update that it does not carry.
    if (!question.value || question.noun !== 'nodes' || frame.questions?.leaders.length) return label;
    // Beside a failure detector, an update rides on messages that have another job.
    return frame.believes ? `${label} + ${question.value}` : question.value;
  }
  if (answer === 'yes' && question.steps.some(({ id, node }) => id === 'took-over' && node === from))
    return say.tookOver(from);
  // Where a node hears from the subject itself, the kind of message says more.
  if (subject && belief && subject !== from) {
    // A suspicion or a verdict may be the receiver's own conclusion from other news.
    const carried = belief === 'suspect' || belief === 'dead' ? claim : belief;
    // A dead node's last heartbeat may still be spreading.
    if (carried === 'alive' && !isUp(frame, subject - 1)) return say.oldNews(subject);
    return (say.beliefs[carried ?? ''] ?? words.marks.newsOf)(subject);
  }
  return question.kind === 'leader' && answer === 'yes' && subject === from
    ? words.question.tags.leaderIs(from)
    : label;
}

/**
 * Adds to a message's meaning what the network has done to it.
 * @param {Scene} scene
 * @param {NarrativeArrow} arrow
 * @param {boolean} isStopped
 * @param {boolean} passesWall
 */
function labelOf(scene, arrow, isStopped, passesWall) {
  const { question, frame, flights } = scene;
  const { from, to, kind, sent, fate } = arrow;
  const say = words.marks;
  const text = arrow.is_of_earlier_write ? words.steps.arrows.earlierWrite : meaningOf(scene, arrow);
  if (isStopped) {
    const queue = frame.waiting.find((one) => one.from === from && one.to === to);
    // TCP's attempt at a partition takes no time. A queue that began later holds other messages.
    const isQueued = queue && ((arrow.arrives === sent && queue.since <= sent) || isForClient(question, arrow));
    return isQueued ? say.waitingLabel(text, 0) : failureLabel(text, fate);
  }
  if (passesWall) return say.earlyLabel(text);
  const name = { from, to, kind, sent_at: sent };
  const delay = flights.resent_after.find((us, i) => us > 0 && sameMessage(nameOf(flights, i), name));
  return delay ? say.resentLabel(text, delay) : text;
}

/**
 * Returns the current arrows, one for each direction of a link: the latest, but never a lead-up over a cause.
 * @param {Scene} scene
 */
function visibleArrows(scene) {
  const { layout, view, clock } = scene;
  const narrative = narrativeOf(scene);
  // These arrangements draw the update's path themselves.
  if (!narrative || layout.style === 'dots' || view.paths || view.arrange === 'tree') return [];
  const turnStart = view.turnStart ?? Infinity;
  const all = arrowsAt(narrative, clock).filter(({ sent }) => clock < turnStart || sent > turnStart);
  const rankOf = (/** @type {NarrativeArrow} */ one) => (!isCause(one) ? 0 : one.arrives > clock ? 1 : 2);
  const ranked = all.toSorted((a, b) => rankOf(a) - rankOf(b));
  const kept = new Set(new Map(ranked.map((arrow) => [`${arrow.from} ${arrow.to}`, arrow])).values());
  // An arrow also stands for the confirmations of those that it hides.
  const accusersOf = (/** @type {NarrativeArrow} */ { from, to, arrives }) =>
    all.flatMap((one) => (one.from === from && one.to === to && one.arrives <= arrives ? one.accusers : []));
  return all
    .filter((arrow) => kept.has(arrow) || (isCause(arrow) && arrow.arrives > clock))
    .map((arrow) => (arrow.accusers.length > 0 && kept.has(arrow) ? { ...arrow, accusers: accusersOf(arrow) } : arrow));
}

/**
 * Returns the arrows of steps that are over, once a later step is complete or has arrows of its own.
 * @param {Scene} scene
 * @param {NarrativeArrow[]} arrows
 */
function ofEarlierSteps(scene, arrows) {
  const { question, clock } = scene;
  if (isOnePicture(question)) return [];
  // After a heal, each node's last missing peer is a different one, so these causes would form loops, not a tree.
  const latest = question?.kind === 'members' && question.action === 'heal' && arrows.findLast(isCause);
  if (latest) return arrows.filter(({ arrives }) => arrives < latest.sent);
  const steps = narrativeOf(scene)?.steps ?? [];
  const last = steps.findLastIndex(
    ({ at }, i) => at < clock && (steps[i + 1]?.at <= clock || arrows.some(({ arrives }) => arrives > at)),
  );
  const later = steps.slice(last + 1);
  const stillMatters = (/** @type {NarrativeArrow} */ { role, answer, step, sent }) =>
    // The arrows that bring the answer form one tree of who told whom.
    (role === 'cause' && answer === 'yes') ||
    later.some(({ id, since }) => sent >= since && (role === 'lead-up' || id === step));
  return arrows.filter((arrow) => arrow.arrives <= steps[last]?.at && !stillMatters(arrow));
}

/**
 * @param {Scene} scene
 * @returns {Scene['arrows']}
 */
export function narratedArrows(scene) {
  const { question, frame, layout, walls, kin, clock, run } = scene;
  const pathOf = (/** @type {NarrativeArrow} */ { from, to }) => pathBetween(layout, from - 1, to - 1);
  const passesWall = (/** @type {NarrativeArrow} */ arrow) =>
    arrow.fate !== FATE.CUT && arrow.fate !== FATE.LOST && shareAtCrossing(pathOf(arrow), walls) !== null;
  const cutAt = () => run.acts.findLast(({ at, verb }) => at <= clock && WALL_VERBS.includes(verb))?.at ?? clock;
  // A message in flight outruns a partition. One that arrived before it would only seem to pass through.
  const all = visibleArrows(scene).filter((arrow) => !passesWall(arrow) || arrow.arrives > cutAt());
  const newest = all.findLast(isCause);
  const round = (question && frame.summaries?.[question.id]?.gossipInterval) ?? frame.interval;
  const isOld = (/** @type {NarrativeArrow} */ { arrives }) =>
    layout.count > MAX_BOLD_NODES && arrives <= (newest?.arrives ?? 0) - round;
  const isAside = (/** @type {NarrativeArrow} */ { from, to }) => kin !== null && !(kin.of[from - 1] && kin.of[to - 1]);
  const irrelevant = new Set([...ofEarlierSteps(scene, all), ...all.filter(isAside)]);
  const pale = new Set([...irrelevant, ...all.filter(isOld)]);
  const past = narrativeOf(scene)?.steps.filter(({ at }) => at <= clock) ?? [];
  // The label of an earlier step would contradict the caption.
  const labeledFrom = (isOnePicture(question) ? past[0] : past.at(-2))?.at ?? -1;
  const headLength = ARROWS.news.head * arrowScale(scene);
  return all.map((arrow, index) => {
    const { from, to, kind, sent, arrives, fate } = arrow;
    const incoming = all.filter((one) => one.to === from && one.fate === FATE.ARRIVES && !pale.has(one));
    const path = withClearTail(layout, pathOf(arrow), from - 1, incoming.map(pathOf), headLength);
    const done = arrives > sent ? Math.min(1, (clock - sent) / (arrives - sent) / endOf(fate)) : 1;
    const isLost = fate !== FATE.ARRIVES && done === 1;
    const isLabeled = arrow.role !== 'cause' || arrives > labeledFrom;
    const isEarlierNews = isOld(arrow) && isCause(arrow) && fate === FATE.ARRIVES && !irrelevant.has(arrow);
    return {
      ...reachOf(scene, path, fate, done),
      variant: isLost ? 'lost' : isCause(arrow) && !isOld(arrow) ? 'news' : 'routine',
      color: (arrow.answer && COLORS[arrow.answer]) ?? 'ink',
      opacity: pale.has(arrow) ? DIMMED : 1,
      ...(isEarlierNews && EARLIER_NEWS),
      key: `${from} ${to} ${kind} ${sent}`,
      label: isLabeled ? labelOf(scene, arrow, isLost, passesWall(arrow) && sent <= cutAt()) : undefined,
      isCause: isCause(arrow),
      labelRank: isCause(arrow) ? all.length - index : all.length + index + 1,
      message: { from, to, kind, sent_at: sent },
    };
  });
}
