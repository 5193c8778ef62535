/** Puts the steps of the engine's narrative into words. */
import { ANSWER } from '../engine/questions.js';
import { arrowsAt, findingsAt, narrativeOf } from '../stage/narrative.js';
import { durationText, readOf } from '../stage/question.js';
import { translated, words } from '../words/words.js';

/** @import { NarrativeStep } from '../engine/generated.js' */
/** @import { ActionQuestion, Frame, MessageKind } from '../engine/types.js' */

/**
 * The steps that an answer does not make evident.
 * @type {NarrativeStep['id'][]}
 */
const REMEDIES = ['handed-off', 'read-repaired', 'repaired', 'rejoined'];
const NO_BREAK_SPACE = '\u00a0';

/**
 * Says what the user did.
 * @param {ActionQuestion} question
 */
export function actionText(question) {
  const { action, link, newcomer } = question;
  const say = words.question;
  if (link) return say.link[action === 'cut' ? 'cut' : 'restored'](link);
  return newcomer ? say.newcomer.added(newcomer.node) : say.actions[action](question);
}

/**
 * Returns a step's words. The question's own words tell the action and the answer.
 * @param {NarrativeStep} step
 * @param {ActionQuestion} question
 * @param {MessageKind[]} [kinds] Without them, messages go unnamed.
 */
export function stepWords(step, question, kinds = []) {
  if (step.id === 'action' || step.id === 'settled') return undefined;
  const message = kinds[step.kind ?? -1]?.label ?? '';
  const time = step.timeout === null ? '' : durationText(step.timeout);
  const nodes = step.nodes.toSorted((a, b) => a - b);
  return words.steps.steps[step.id]({ ...step, nodes, message, time, timer: translated(step.timer ?? '') }, question);
}

/**
 * Returns the sentence about the step that is under way or has just happened, unless the story is over.
 * @param {ActionQuestion} question
 * @param {Frame} frame
 * @param {MessageKind[]} kinds
 * @returns {{ id: string, text: string } | undefined}
 */
export function stepCaption(question, frame, kinds) {
  const narrative = narrativeOf({ question, frame });
  // Bars tell the spread of an update.
  const steps = narrative?.steps.filter(({ id }) => id !== 'first-told' || !narrative.round) ?? [];
  const [last, next] = [steps.findLast(({ at }) => at <= frame.now), steps.find(({ at }) => at > frame.now)];
  const during = next && last && Math.max(next.since, last.at) < frame.now && stepWords(next, question, kinds)?.during;
  // The first step may begin at once, before anyone has read what the action was.
  const isFirst = last?.id === 'action' || (last?.id === 'blocked' && last.at === question.start);
  const did = isFirst && !readOf(question) ? `${actionText(question)} ` : '';
  if (during) return { id: `before ${next.id}`, text: did + during };
  // The bars take over once the update is on its way to others.
  if (last && narrative?.round && narrative.arrows.some(({ sent }) => last.at < sent && sent < frame.now))
    return undefined;
  const text = last && stepWords(last, question, kinds)?.caption;
  if (!text) return undefined;
  const isFalseAlarm = question.waiting === 'false-alarm' && ['suspect', 'dead'].includes(last.belief ?? '');
  return { id: last.id, text: isFalseAlarm ? `${text} ${words.question.link.falseAlarm}` : did + text };
}

/**
 * Says how a node caught up, or returns ''.
 * @param {ActionQuestion} question
 * @param {Frame} frame
 */
export function remedyText(question, frame) {
  const step = narrativeOf({ question, frame })?.steps.findLast(
    ({ id, at }) => REMEDIES.includes(id) && at <= frame.now,
  );
  return (step && stepWords(step, question)?.caption) ?? '';
}

/**
 * Says how those that know of a crash or a comeback found out, or returns ''. It explains their marks.
 * @param {ActionQuestion} question
 * @param {Frame} frame
 */
export function mechanismsText(question, frame) {
  const narrative = narrativeOf({ question, frame });
  if (!narrative || !['dead', 'split', 'back'].includes(question.kind)) return '';
  const knows = (/** @type {number} */ node) => question.answers[node - 1] === ANSWER.YES;
  const told = arrowsAt(narrative, frame.now).filter(
    ({ role, to, arrives }) => role === 'cause' && knows(to) && arrives <= frame.now,
  );
  const found = findingsAt(narrative, frame.now).filter(({ node, answer }) => answer === 'yes' && knows(node));
  /** @type {string[]} */
  const ways = [
    ...found.map(({ kind }) => kind),
    ...told.map(({ from, subject }) => (from === subject ? 'subject' : 'message')),
  ];
  return Object.entries(words.steps.by)
    .filter(([way]) => ways.includes(way))
    .map(([way, name]) => `${name}: ${words.steps.nodes(ways.filter((one) => one === way).length)}`)
    .map((text) => text.replaceAll(' ', NO_BREAK_SPACE))
    .join('; ');
}
