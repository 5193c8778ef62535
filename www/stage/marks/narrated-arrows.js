/** The messages that matter to the question on the stage: its causes are bold, and what led up to them is dark. */
import { FATE, nameOf, sameMessage } from '../../engine/frame.js';
import { words } from '../../words/words.js';
import { endOf } from '../flights.js';
import { pathBetween, shareAtCrossing } from '../layout/paths.js';
import { arrowsAt, narrativeOf } from '../narrative.js';
import { DIMMED } from '../visual-language.js';
import { isForClient } from '../waiting.js';
import { reachOf } from './reach.js';

/** @import { NarrativeArrow } from '../../engine/generated.js' */
/** @import { Scene } from '../scene.js' */

/** Among more nodes, only the latest round's arrows are bold. */
const MAX_BOLD_NODES = 24;
/** @type {Partial<Record<NonNullable<NarrativeArrow['answer']>, import('../palette.js').Color>>} */
const COLORS = { yes: 'knows', doubt: 'doubt' };

/** @param {NarrativeArrow} arrow */
const isCause = ({ role }) => role !== 'lead-up';

/**
 * Returns what a message means for the question, or else its kind.
 * @param {Scene} scene
 * @param {NarrativeArrow} arrow
 */
function meaningOf({ question, kinds, frame }, { kind, role, step, subject, belief, accusers, answer, from }) {
  const [say, { label, shape }] = [words.steps.arrows, kinds[kind]];
  if (step === 'hinted') return subject && shape !== 'reply' ? words.question.tags.hint([subject]) : label;
  if (accusers.length > 0) return say.confirmedBy(accusers);
  const own = step && question?.kind !== 'update' && say.steps[step];
  if (own) return own;
  if (role !== 'cause' || !question) return label;
  if (question.kind === 'update') {
    if (!question.value || frame.questions?.leaders.length) return label;
    // Beside a failure detector, an update rides on messages that have another job.
    return frame.believes ? `${label} + ${question.value}` : question.value;
  }
  if (answer === 'yes' && question.steps.some(({ id, node }) => id === 'took-over' && node === from))
    return say.tookOver(from);
  // Where a node hears from the subject itself, the kind of message says more.
  if (subject && belief && subject !== from) return say.beliefs[belief]?.(subject) ?? label;
  return question.kind === 'leader' && answer === 'yes' && subject === from
    ? words.question.tags.leaderIs(from)
    : label;
}

/**
 * Adds to a message's meaning what the network has done to it.
 * @param {Scene} scene
 * @param {NarrativeArrow} arrow
 * @param {boolean} isStopped
 */
function labelOf(scene, arrow, isStopped) {
  const { question, frame, flights } = scene;
  const { from, to, kind, sent, fate } = arrow;
  const [say, text] = [words.marks, meaningOf(scene, arrow)];
  if (isStopped) {
    const isQueued = isForClient(question, arrow) && frame.waiting.some((one) => one.from === from && one.to === to);
    return isQueued ? say.waitingLabel(text, 0) : say[fate === FATE.CUT ? 'blockedLabel' : 'lostLabel'](text);
  }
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
  const all = arrowsAt(narrative, clock);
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
 * @param {Scene} scene
 * @returns {Scene['arrows']}
 */
export function narratedArrows(scene) {
  const { question, frame, layout, walls, kin, clock } = scene;
  const all = visibleArrows(scene);
  const newest = all.findLast(isCause);
  const round = (question && frame.summaries?.[question.id]?.gossipInterval) ?? frame.interval;
  // A vote needs the middle of the stage, which the news of the failure has filled by then.
  const vote = narrativeOf(scene)?.steps.find(({ id, since }) => id === 'elected' && since < clock);
  const past = narrativeOf(scene)?.steps.filter(({ at }) => at <= clock) ?? [];
  // The label of an earlier step would contradict the caption. A spread or a request is one picture.
  const labeledFrom = (['update', 'replicas'].includes(question?.kind ?? '') ? past[0] : past.at(-2))?.at ?? -1;
  return all.flatMap((arrow, index) => {
    const { from, to, kind, sent, arrives, fate } = arrow;
    const path = pathBetween(layout, from - 1, to - 1);
    // It left before the partition, but would seem to pass through it.
    if (fate !== FATE.CUT && shareAtCrossing(path, walls) !== null) return [];
    const done = arrives > sent ? Math.min(1, (clock - sent) / (arrives - sent) / endOf(fate)) : 1;
    const isLost = fate !== FATE.ARRIVES && done === 1;
    const isOld = layout.count > MAX_BOLD_NODES && arrives <= (newest?.arrives ?? 0) - round;
    const isAside = kin !== null && !(kin.of[from - 1] && kin.of[to - 1]);
    return {
      ...reachOf(scene, path, fate, done),
      variant: isLost ? 'lost' : isCause(arrow) && !isOld ? 'news' : 'routine',
      color: (arrow.answer && COLORS[arrow.answer]) ?? 'ink',
      opacity: isOld || isAside || arrives < (vote?.since ?? 0) ? DIMMED : 1,
      key: `${from} ${to} ${kind} ${sent}`,
      label: arrow.role !== 'cause' || arrives > labeledFrom ? labelOf(scene, arrow, isLost) : undefined,
      isCause: isCause(arrow),
      labelRank: isCause(arrow) ? all.length - index : all.length + index + 1,
      message: { from, to, kind, sent_at: sent },
    };
  });
}
