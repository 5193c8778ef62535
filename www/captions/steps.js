/** Puts the steps of the engine's narrative into words. */
import { ANSWER } from '../engine/questions.js';
import { arrowsAt, findingsAt, narrativeOf } from '../stage/narrative.js';
import { words } from '../words/words.js';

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
 * @param {MessageKind[]} [kinds] Without them, no message is called a ping or a poll.
 */
export function stepWords(step, question, kinds = []) {
  if (step.id === 'action' || step.id === 'settled') return undefined;
  const isPing = Boolean(question.link?.probe_period) && kinds[step.kind ?? -1]?.shape === 'probe';
  const isPoll = kinds[step.request ?? step.kind ?? -1]?.name === 'poll';
  const nodes = step.nodes.toSorted((a, b) => a - b);
  return words.steps.steps[step.id]({ ...step, isPing, isPoll, nodes }, question);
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
  return step ? `${stepWords(step, question)?.entry}.` : '';
}

/**
 * Says how those that know of a crash or a comeback found out, or returns ''. It explains their marks.
 * @param {ActionQuestion} question
 * @param {Frame} frame
 */
export function mechanismsText(question, frame) {
  const narrative = narrativeOf({ question, frame });
  // A node may find out about each of several subjects in a different way.
  if (!narrative || !['dead', 'back'].includes(question.kind) || question.subjects.length > 1) return '';
  const knows = (/** @type {number} */ node) =>
    question.answers[node - 1] === ANSWER.YES || question.awareness[node - 1] === 'presumes';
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
