/** The messages that matter to the question on the stage: its causes in color, and what led up to them dark. */

import { FATE, isUp, nameOf, sameMessage } from '../../engine/frame.js';
import { words } from '../../words/words.js';
import { accusesLiveNodes } from '../beliefs.js';
import { pathBetween, shareAtCrossing } from '../layout/paths.js';
import { withClearTail } from '../layout/tails.js';
import { arrowScale } from '../marks/arrow.js';
import { arrowsAt, isCause, isCleared, messageOf, narrativeOf, newsOf } from '../narrative.js';
import { ruleIn } from '../rule.js';
import { ARROWS, DIMMED, EARLIER_NEWS, MAX_SPARSE_NODES } from '../visual-language.js';
import { failureLabel } from './failure-label.js';
import { flightAt, flightOf } from './flight.js';
import { isOnePicture, keepsPast, pastArrows } from './past.js';
import { pullLabel } from './pull-label.js';
import { updateLabel } from './update-label.js';
import { isForClient } from './waiting.js';

/** @import { NarrativeArrow } from '../../engine/generated.js' */
/** @import { MessageArrow, Sight } from './index.js' */

/** @type {Partial<Record<NonNullable<NarrativeArrow['answer']>, import('../palette.js').Color>>} */
const COLORS = { yes: 'knows', doubt: 'doubt' };
/** @type {typeof COLORS} */
const VERDICT_COLORS = { ...COLORS, yes: 'verdict-edge' };

/** The commands that can raise a wall. */
const WALL_VERBS = ['partition', 'isolate', 'cut'];

/**
 * Returns whether a message tells of a start that its receiver has yet to check.
 * @param {NarrativeArrow} arrow
 */
const isIntroduction = ({ step, belief }) => step === 'introduced' && belief === null;

/**
 * Returns whether a message tells its receiver that it is suspect or dead, which the receiver then refutes.
 * @param {NarrativeArrow} arrow
 */
const isAccusation = ({ step, claim }) => step === 'refuted' && (claim === 'suspect' || claim === 'dead');

/**
 * Returns what a message carries for the question, or else its kind.
 * @param {Sight} scene
 * @param {NarrativeArrow} arrow
 */
function meaningOf(scene, arrow) {
  const { question, kinds, frame } = scene;
  const { kind, role, step, subject, belief, claim, accusers, answer, from, to } = arrow;
  const [say, { name, label, shape }] = [words.steps.arrows, kinds[kind]];
  if (subject && arrow.counter !== null) return say.heartbeatOf(subject, arrow.counter);
  if (subject && isIntroduction(arrow)) return name === 'ring' ? say.ringWith(subject) : say.isHere(subject);
  if (claim && isAccusation(arrow)) return say.beliefs[claim](to);
  const isDenial = belief === 'alive' && ruleIn(scene)?.id === 'refutation';
  if (subject && isDenial && isUp(frame, subject - 1)) return say.beliefs.alive(subject);
  const share = step === 'committed' && question?.newcomer?.commit?.share;
  if (share) return words.question.newcomer.gets(to, share);
  if (step === 'hinted') return subject && shape !== 'reply' ? words.question.tags.hint([subject]) : label;
  // After a full sync, memberlist counts the receiver itself as the accuser.
  if (accusers.length === 1 && ![from, to].includes(accusers[0])) return words.marks.relayedConfirmation(accusers[0]);
  if (accusers.length > 0) return words.marks.confirmations(accusers.length);
  const own = step && question?.kind !== 'update' && say.steps[step];
  if (own) return own;
  const value = updateLabel(scene, question?.value, question?.is_removal);
  const news = updateLabel(scene, newsOf(arrow));
  const pull = pullLabel(scene, kind, role === 'cause' ? news || value : '');
  if (pull) return pull;
  if (role !== 'cause' || !question) return label;
  if (question.merge) return news || label;
  if (question.kind === 'update') {
    // Among servers, a vote or an ack can let a leader commit an update that it does not carry.
    if (!value || question.noun !== 'nodes' || frame.questions?.leaders.length) return label;
    // Beside a failure detector, an update rides on messages that have another job.
    return frame.believes ? `${label} + ${value}` : value;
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
 * @param {Sight} scene
 * @param {NarrativeArrow} arrow
 * @param {boolean} isStopped
 * @param {boolean} passesWall
 */
function labelOf(scene, arrow, isStopped, passesWall) {
  const { question, frame, flights } = scene;
  const { from, to, sent, fate } = arrow;
  const say = words.marks;
  const text = arrow.is_of_earlier_write ? words.steps.arrows.earlierWrite : meaningOf(scene, arrow);
  if (isStopped) {
    const queue = frame.waiting.find((one) => one.from === from && one.to === to);
    // TCP's attempt at a partition takes no time. A queue that began later holds other messages.
    const isQueued = queue && ((arrow.arrives === sent && queue.since <= sent) || isForClient(question, arrow));
    return isQueued ? say.waitingLabel(text, 0) : failureLabel(text, fate);
  }
  if (passesWall) return say.earlyLabel(text);
  const name = messageOf(arrow);
  const delay = flights.resent_after.find((us, i) => us > 0 && sameMessage(nameOf(flights, i), name));
  return delay ? say.resentLabel(text, delay) : text;
}

/**
 * Returns the current arrows, one for each direction of a link: the latest, but never a lead-up over a cause.
 * @param {Sight} scene
 */
function visibleArrows(scene) {
  const { layout, view, clock, question, flights } = scene;
  // During a transit, the messages are one frame ahead of the nodes.
  const narrative = narrativeOf({ question, frame: flights });
  // These arrangements draw the update's path themselves.
  if (!narrative || layout.style === 'dots' || view.paths || view.arrange === 'tree') return [];
  const turnStart = view.lesson.turnStart ?? Infinity;
  const all = arrowsAt(narrative, clock)
    .filter(({ sent, arrives }) => (clock < turnStart || sent > turnStart) && !isCleared(scene, arrives))
    // The clock runs slightly ahead of the engine, and an instantaneous message must wait for its transit.
    .filter(({ sent, arrives }) => sent < arrives || sent <= flights.now);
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
 * @param {Sight} scene
 * @returns {MessageArrow[]}
 */
export function narratedArrows(scene) {
  const { question, layout, walls, kin, clock, run } = scene;
  const pathOf = (/** @type {NarrativeArrow} */ { from, to }) => pathBetween(layout, from - 1, to - 1);
  const passesWall = (/** @type {NarrativeArrow} */ arrow) =>
    arrow.fate !== FATE.CUT && arrow.fate !== FATE.LOST && shareAtCrossing(pathOf(arrow), walls) !== null;
  const cutAt = () => run.acts.findLast(({ at, verb }) => at <= clock && WALL_VERBS.includes(verb))?.at ?? clock;
  // A message in flight outruns a partition. One that arrived before it would only seem to pass through.
  const candidates = visibleArrows(scene).filter((arrow) => !passesWall(arrow) || arrow.arrives > cutAt());
  const past = pastArrows(scene, candidates);
  const all = keepsPast(scene) ? candidates : candidates.filter((arrow) => !past.has(arrow));
  const newest = all.findLast(isCause);
  const isAside = (/** @type {NarrativeArrow} */ { from, to }) => kin !== null && !(kin.of[from - 1] && kin.of[to - 1]);
  const steps = narrativeOf(scene)?.steps.filter(({ at }) => at <= clock) ?? [];
  // The label of an earlier step would contradict the caption.
  const labeledFrom = (isOnePicture(question) ? steps[0] : steps.at(-2))?.at ?? -1;
  const hasClearHead = (/** @type {NarrativeArrow} */ one) =>
    !past.has(one) || (isCause(one) && layout.count <= MAX_SPARSE_NODES);
  const landing = all.filter((one) => one.fate === FATE.ARRIVES && hasClearHead(one) && !isAside(one));
  const colors = question && accusesLiveNodes(question) ? VERDICT_COLORS : COLORS;
  const headLength = ARROWS.news.head * arrowScale(scene);
  return all.map((arrow, index) => {
    const { from, sent, arrives } = arrow;
    const incoming = landing.filter(({ to }) => to === from);
    const path = withClearTail(layout, pathOf(arrow), from - 1, incoming.map(pathOf), headLength);
    const { isLost, ...flight } = flightAt(scene, flightOf(arrow), path);
    // These two say what a finished spread was about, and why it missed a node.
    const sumsUp = (question?.kind === 'update' || isIntroduction(arrow)) && (arrow === newest || isLost);
    const isBackground = past.has(arrow) && !sumsUp;
    const isLabeled = !isBackground && (arrow.role !== 'cause' || isIntroduction(arrow) || arrives > labeledFrom);
    const causeVariant = past.has(arrow) ? 'past' : 'news';
    const variant = isLost ? 'lost' : isCause(arrow) || isAccusation(arrow) ? causeVariant : 'routine';
    // A thin black arrow would pass for a request of the current step.
    const neutralColor = variant === 'past' ? 'edge' : 'ink';
    const isDimmed = isAside(arrow) || (isBackground && variant !== 'past');
    // A pull is easiest to follow if the two labels belong to one request and its reply.
    const isAnswered = question?.kind === 'update' && from === newest?.to && arrow.to === newest.from;
    return {
      ...flight,
      variant,
      color: (arrow.answer && colors[arrow.answer]) ?? (newsOf(arrow) ? 'knows' : neutralColor),
      opacity: 1,
      ...(isAccusation(arrow) && { color: arrow.claim === 'dead' ? 'verdict-edge' : 'doubt' }),
      ...(variant === 'past' && EARLIER_NEWS),
      ...(isDimmed && { opacity: DIMMED }),
      label: isLabeled ? labelOf(scene, arrow, isLost, passesWall(arrow) && sent <= cutAt()) : undefined,
      isCause: isCause(arrow),
      labelRank: isCause(arrow) ? all.length - index : all.length + (isAnswered ? 0 : index) + 1,
    };
  });
}
