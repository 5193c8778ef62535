/** Keeps the stage from saying “knows” of a node that has not heard of the event in question. */
import { words } from '../words/words.js';

/** @import { ActionQuestion } from '../engine/types.js' */

/**
 * Returns the words for a question that ends although some nodes have not heard; otherwise null.
 * @param {ActionQuestion} question
 * @param {(question: ActionQuestion, yes: number) => string[]} counts
 */
export function awarenessWording(question, counts) {
  const { kind, state, awareness, yes, total } = question;
  const say = words.question;
  // A node that never missed the subjects does know that they are there.
  if (kind === 'back' && question.action !== 'join' && awareness.includes('unaware'))
    return { counts: say.awareness.noticedReturn, answer: say.awareness.answer };
  const hasDeadSide = kind === 'split' && question.sides.some((side) => side.total === 0);
  if (state !== 'answered' || (awareness.length === 0 && !hasDeadSide)) return null;
  if (kind === 'dead' && awareness.filter((own) => own === 'presumes').length === total)
    return { counts, answer: say.awareness.allPresume };
  const count = `${words.number.of(yes, total)} ${counts(question, yes)[0]}`;
  if (awareness.includes('presumes') && awareness.some((own) => own && own !== 'presumes'))
    return { counts, answer: () => `${withPresumers(count, question)}.` };
  if (kind === 'back' || awareness.some((own) => own && own !== 'unaware'))
    return { counts, answer: say.awareness.answer };
  return {
    counts,
    answer: () => `${count}. ${yes > 0 && yes < total ? say.awareness.othersHaveNoVerdict(total - yes) : ''}`.trim(),
  };
}

/**
 * Returns the face of a node that is still unaware when the question is over. During the aftermath, it may yet notice.
 * @param {ActionQuestion} question
 * @param {number} [now]
 */
function unawareLines(question, now = Infinity) {
  const say = words.question.awareness;
  if (question.kind !== 'back') return say.noVerdict;
  return now < question.aftermath_end ? say.notMissed(question) : say.neverNoticed;
}

/**
 * Returns the lines on a node's face, or null if its answer says it all.
 * @param {ActionQuestion} question
 * @param {number} index
 * @param {number} [now]
 * @returns {string[] | null}
 */
export function awarenessLines(question, index, now) {
  const say = words.question.awareness;
  const own = question.outcome === 'unnoticed' ? 'unaware' : question.awareness[index];
  // While the question is open, the news may still come.
  if (own === 'unaware' && question.state === 'open') return question.kind === 'back' ? say.notMissed(question) : null;
  if (own === 'unaware') return unawareLines(question, now);
  if (own === 'presumes') return say.presumes(question);
  return own ? say[own] : null;
}

/**
 * Returns the legend's labels for no and doubt, or null if the usual ones hold.
 * @param {ActionQuestion} question
 */
export function awarenessLegend(question) {
  const { awareness, kind } = question;
  if (awareness.length === 0) return null;
  const [usual, doubt] = words.question.kinds[kind].faces;
  const no = question.state === 'answered' ? unawareLines(question).join(' ') : usual;
  const others = [...new Set(awareness)].filter((own) => own && own !== 'unaware');
  return [no, [doubt, ...others.map((own) => awarenessLines(question, awareness.indexOf(own))?.join(' '))].join(' / ')];
}

/**
 * Adds to a count of those who know how many others only take the subjects for dead.
 * @param {string} count
 * @param {ActionQuestion} question
 */
export function withPresumers(count, question) {
  // Once it is answered, a node that has heard of only some crashes takes the other subjects for dead.
  const kinds = question.kind === 'dead' && question.state === 'answered' ? ['presumes', 'partial'] : ['presumes'];
  const others = question.awareness.filter((own) => own && kinds.includes(own)).length;
  return others > 0 ? `${count}; ${words.question.awareness.othersPresume(question, others)}` : count;
}
