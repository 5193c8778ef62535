/** What is said of nodes that have not heard of a crash, a leave or a return, although their belief is right. */
import { numbersIn } from '../numbers.js';

/** @import { ActionQuestion } from '../../engine/types.js' */

const { count, list } = numbersIn('en-US');

/** @param {ActionQuestion} question */
function named({ subjects }) {
  if (subjects.length > 4) return `${count(subjects.length)} nodes`;
  return `${subjects.length === 1 ? 'node' : 'nodes'} ${list([...subjects])}`;
}

const them = (/** @type {ActionQuestion} */ { subjects }) => (subjects.length === 1 ? 'it' : 'them');

/** @param {ActionQuestion} question */
function event({ kind, action, subjects }) {
  if (kind !== 'back') return kind === 'left' ? 'left' : 'crashed';
  return action === 'join' ? 'joined' : `${subjects.length === 1 ? 'is' : 'are'} back`;
}

export const awareness = {
  neverNoticed: ['never', 'noticed'],
  /** @type {(question: ActionQuestion) => string[]} */
  presumes: (question) => [`takes ${them(question)}`, 'for dead'],
  /** @type {(question: ActionQuestion, others: number) => string} */
  othersPresume: (question, others) =>
    `${count(others)} only ${others === 1 ? 'takes' : 'take'} ${them(question)} for dead`,
  /** @type {(question: ActionQuestion) => string[]} */
  notMissed: (question) => ['does not', `miss ${them(question)}`],
  noVerdict: ['no', 'verdict'],
  othersHaveNoVerdict: (/** @type {number} */ others) =>
    `${others === 1 ? 'One node has' : 'The rest have'} no verdict.`,
  /** @type {(question: ActionQuestion, yes: number) => string[]} */
  noticedReturn: (question, _yes) => [`noticed the return of ${named(question)}`, 'noticed'],
  allPresume: (/** @type {ActionQuestion} */ question) =>
    `Everyone takes ${named(question)} for dead, but not because of the crash.`,
  partial: ['knows of', 'some'],
  verifying: ['heard,', 'checking'],
  /** @param {ActionQuestion} question */
  answer(question) {
    const { yes, total } = question;
    const kinds = new Set(question.awareness.filter(Boolean));
    const isOne = total - yes === 1;
    const fact = `${named(question)} ${event(question)}`;
    const presume = `${isOne ? 'takes' : 'take'} ${them(question)} for dead`;
    const isPresumed = kinds.size === 1 && kinds.has('presumes');
    if (kinds.has('partial')) return `${yes > 0 ? 'Not everyone' : 'Nobody'} heard the whole news: ${fact}.`;
    if (yes === 0)
      return `Nobody has heard that ${fact}.${isPresumed ? ` ${isOne ? 'One node' : 'All'} just ${presume}.` : ''}`;
    const some = yes === 1 ? 'One node knows' : `${count(yes)} nodes know`;
    // A node can pass on the news of a return without ever having missed the subjects.
    const isReturn = question.kind === 'back' && question.action !== 'join';
    const unaware = isReturn
      ? `simply ${isOne ? 'takes' : 'take'} ${them(question)} for alive`
      : `${isOne ? 'has' : 'have'} not noticed`;
    return `${some} that ${fact}. The ${isOne ? 'other' : 'others'} ${isPresumed ? presume : unaware}.`;
  },
};
