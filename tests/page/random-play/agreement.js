// Finds the disagreements between the story, the questions, the stopwatch, the faces and the legend. Each check yields a
// sentence for each.
import { isUp, NODE } from '../../../www/engine/frame.js';
import { timedFrom } from '../../../www/engine/questions.js';
import { colorCounts } from '../../../www/overlays/events/color-legend.js';
import { View } from '../../../www/session/view.js';
import { answerColoring } from '../../../www/stage/answer-coloring.js';
import { LOOKS } from '../../../www/stage/colors.js';
import { answerText, countLabels, hasCount, questionOf } from '../../../www/stage/question.js';

/** @import { ActionQuestion, StoryCount, StoryLine } from '../../../www/engine/generated.js' */
/** @import { Moment } from './overlaps.js' */

/** @param {StoryLine} [line] */
const countOf = (line) => (line?.result?.type === 'count' ? line.result : null);
/** @param {StoryLine} line */
const takeoversOf = (line) => countOf(line)?.takeovers ?? line.event.takeovers ?? [];
const includes = ({ ranges }, node) => ranges.some(([first, last]) => first <= node && node <= last);

/**
 * Returns the line that reports the same thing as a question, if there is one.
 * @param {StoryLine[]} lines
 * @param {ActionQuestion} question
 */
function lineOf(lines, question) {
  const line = lines.find(({ event }) => event.type === 'action' && event.question === question.id);
  const action = line?.event.action;
  // A request's line has the client's result, and a write's line leaves out the writes that it is merged with.
  const isWrite = ['inject', 'remove', 'write', 'read'].includes(action);
  if (isWrite && (question.store || question.merge?.count > 1)) return undefined;
  // During another outage, the line of a manual failover times the promotion, and its question the whole outage.
  if (action === 'failover' && question.outage_cause) return undefined;
  return line;
}

/**
 * @param {StoryCount} count
 * @param {ActionQuestion} question
 * @param {boolean} hasSameNodes Whether no node can have stopped by itself since the line counted them.
 */
function* compareCount(count, question, hasSameNodes) {
  if (count.ending !== question.state) yield `the line is ${count.ending}, but its question is ${question.state}`;
  else if (count.ending === 'answered' && count.at !== question.end) yield 'the line and the stopwatch end apart';
  else if (count.outcome !== question.outcome) yield 'the line and its question have different outcomes';
  else if (hasSameNodes && (count.yes !== question.yes || count.total !== question.total)) {
    yield 'the line and its question have different counts';
  }
}

/** @param {Moment} moment */
function* compareLines({ lines, questions }) {
  const hasLeave = lines.some(({ event }) => event.action === 'leave');
  for (const [index, asked] of questions.entries()) {
    const question = asked.rumor ?? asked;
    const line = lineOf(lines, asked);
    if (line?.is_open && question.state !== 'open') yield `the line is open, but its question is ${question.state}`;
    const count = countOf(line);
    // A later action fixes the line's result, while the question goes on.
    if (!count || count.ending === 'interrupted' || (line.is_final && index > 0)) continue;
    if (count.yes > 0 && question.unwatched.some((node) => includes(count.subjects, node))) {
      yield 'the line counts a node that nobody watches as detected';
    }
    // The line keeps the first answer. The question tells what has become of it.
    if (question.relapses.length > 0 || count.outcome === 'timed-out') continue;
    yield* compareCount(count, question, count.ending === 'stuck' || !hasLeave);
  }
}

/** @param {Moment} moment */
function* compareStopwatch({ lines, questions: [question] }) {
  if (question?.kind !== 'service' && question?.kind !== 'leader') return;
  const timed = lines.flatMap(takeoversOf).filter(({ at }) => question.start < at && at <= (question.end ?? Infinity));
  if (timed.some(({ since }) => since !== null && since < timedFrom(question))) {
    yield 'the stopwatch starts later than a takeover';
  }
}

/**
 * A takeover gets a line of its own if the line of its cause has ended, and that must then say how far things got.
 * @param {Moment} moment
 */
function* findDroppedTakeovers({ lines, commandTimes }) {
  for (const { since } of lines.flatMap(({ event }) => event.takeovers ?? [])) {
    const cause = lines.find(({ event }) => event.commands?.some((index) => commandTimes[index] === since));
    if (cause?.is_final && !cause.result) yield 'the action that caused a takeover has no result';
  }
}

/** @param {Moment} moment */
function* findUntoldObstacles({ lines, questions }) {
  const [latest] = questions;
  // Until something is written, a fault has no result to tell. A request's line has the client's result.
  if (!latest || latest.reason === 'no-update' || latest.outcome === 'timed-out' || latest.store) return;
  const stuck = lines.map(countOf).filter((count) => count?.ending === 'stuck');
  if (latest.state === 'stuck' && latest.id >= 0 && stuck.length === 0) yield 'the question is stuck, but no line is';
  const isLoss = ({ reason }) => reason === 'update-lost';
  if (latest.action === 'heal' && questions.some(isLoss) && !stuck.some(isLoss)) {
    yield 'after a heal, no line says that the update is lost';
  }
}

/** Returns the question on the stage, its coloring, and each running node's look and face. */
function pictureOf({ frame }) {
  const question = questionOf(frame, Object.assign(new View(), { asks: true }));
  if (!question || !hasCount(question)) return {};
  const coloring = answerColoring(question, false);
  const running = [...frame.state.keys()].filter((i) => isUp(frame, i) && !(frame.state[i] & NODE.FROZEN));
  const nodes = running.map((i) => ({
    look: coloring.look(frame, i, frame.now),
    face: answerText(question, frame, i),
  }));
  return { question, coloring, nodes };
}

/** @param {Moment} moment */
function* compareFaces(moment) {
  const { question, coloring, nodes = [] } = pictureOf(moment);
  for (const { look, face } of nodes) {
    const hasVerdictColor = look === coloring.counted || look.fill === LOOKS.verdict.fill;
    if (/\bdead$/.test(face) && !hasVerdictColor) yield `a face says “${face}” without the color of a verdict`;
    // If a counted node never listed the subject, the count and its color claim only that it is absent.
    const isAbsence = face === 'says absent' && look === coloring.counted && question.awareness.includes('unaware');
    if (look.fill === LOOKS.verdict.fill && !/dead$|other side$|^leaves$/.test(face) && !isAbsence) {
      yield `a face with the color of a verdict says “${face}”`;
    }
  }
}

/** The faces that add a detail to their color, or belong to the node that the action was about. */
const DETAILED_FACE = /\d|^$|^leaves$/;

/** @param {Moment} moment */
function* compareLegend(moment) {
  const { frame } = moment;
  const { question, coloring, nodes } = pictureOf(moment);
  if (!question) return;
  const rows = coloring.legend(frame, frame.now);
  const counted = rows.filter(({ look }) => look.fill === coloring.counted.fill && look.paused);
  counted.push(...rows.filter(({ look }) => look === coloring.counted));
  // A count of shards is not one of nodes.
  if (question.kind !== 'service' && counted.reduce((sum, row) => sum + row.nodes, 0) !== question.yes) {
    yield 'the count differs from the number of nodes with its color';
  }
  // The nodes are too small for words, so that the legend is shown.
  const scene = { question, coloring, frame, clock: frame.now, letters: 20, layout: { radius: 5, style: 'ring' } };
  for (const { label } of colorCounts(scene)) {
    if (label === countLabels(question, 2)[0]) yield 'the legend repeats the count';
    const { look } = rows.find((row) => row.label === label);
    const faces = nodes.filter((node) => node.look === look && !DETAILED_FACE.test(node.face ?? ''));
    const other = faces.find(({ face }) => face !== label);
    if (other) yield `the legend says “${label}” of a face that says “${other.face}”`;
  }
}

/**
 * @param {Moment} before
 * @param {Moment} after
 */
function* findErasures(before, after) {
  for (const [index, line] of before.lines.entries()) {
    if (!line.result) continue;
    const count = countOf(line);
    const next = after.lines[index];
    const givesWayToResult = count?.ending === 'stuck' && next.is_open;
    if (!next.result && !givesWayToResult) yield 'an action erased a result';
    else if (count?.ending === 'answered' && countOf(next)?.at !== count.at) yield 'an action changed an answer';
  }
}

/**
 * Returns how many of a run's questions have a line with a count at some moment, and so are compared with it.
 * @param {Moment[]} moments
 */
export function comparedIn(moments) {
  const compared = moments.flatMap(({ lines, questions }) => questions.filter((one) => countOf(lineOf(lines, one))));
  return new Set(compared.map(({ id }) => id)).size;
}

const CHECKS = [compareLines, compareStopwatch, findDroppedTakeovers, findUntoldObstacles, compareFaces, compareLegend];

/**
 * Yields each disagreement in a run, with the moment at which it is shown.
 * @param {Moment[]} moments
 */
export function* disagreements(moments) {
  for (const [index, moment] of moments.entries()) {
    const kinds = CHECKS.flatMap((check) => [...check(moment)]);
    const previous = moments[index - 1];
    if (previous && previous.commandTimes.length < moment.commandTimes.length) {
      kinds.push(...findErasures(previous, moment));
    }
    yield* kinds.map((kind) => ({ kind, moment }));
  }
}
