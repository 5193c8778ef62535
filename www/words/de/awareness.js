/** What is said of nodes that have not heard of a crash, a leave or a return, although their belief is right. */
import { numbersIn } from '../numbers.js';

/** @import { ActionQuestion } from '../../engine/types.js' */

const { count, list } = numbersIn('de-DE');

const named = (/** @type {ActionQuestion} */ { subjects }) =>
  subjects.length > 4 ? `${count(subjects.length)} Knoten` : `Knoten ${list([...subjects])}`;
const them = (/** @type {ActionQuestion} */ { subjects }) => (subjects.length === 1 ? 'ihn' : 'sie');

/** @param {ActionQuestion} question */
function event({ kind, action }) {
  if (kind !== 'back') return kind === 'left' ? 'gegangen' : 'abgestürzt';
  return action === 'join' ? 'beigetreten' : 'zurück';
}

/** @type {import('../fallback.js').Translation<typeof import('../en/awareness.js').awareness>} */
export const awareness = {
  neverNoticed: ['nie', 'bemerkt'],
  presumes: (question) => [`hält ${them(question)}`, 'für tot'],
  othersPresume: (question, others) =>
    `${count(others)} ${others === 1 ? 'hält' : 'halten'} ${them(question)} nur für tot`,
  notMissed: (_) => ['vermisst', 'nichts'],
  noVerdict: ['kein', 'Urteil'],
  othersHaveNoVerdict: (others) => `${others === 1 ? 'Der andere hat' : 'Die anderen haben'} kein Urteil.`,
  noticedReturn(question, yes) {
    const verb = yes === 1 ? 'bemerkte' : 'bemerkten';
    return [`${verb} die Rückkehr von ${named(question)}`, `${verb} es`];
  },
  allPresume: (question) => `Alle halten ${named(question)} für tot, aber nicht wegen des Absturzes.`,
  partial: ['weiß von', 'einigen'],
  verifying: ['gehört,', 'prüft'],
  answer(question) {
    const { yes, total, subjects } = question;
    const kinds = new Set(question.awareness.filter(Boolean));
    const isOne = total - yes === 1;
    const fact = `dass ${named(question)} ${event(question)} ${subjects.length === 1 ? 'ist' : 'sind'}`;
    const presume = `${isOne ? 'hält' : 'halten'} ${them(question)} nur für tot`;
    const isPresumed = kinds.size === 1 && kinds.has('presumes');
    if (kinds.has('partial')) return `${yes > 0 ? 'Nicht jeder' : 'Niemand'} erfuhr alles: ${fact}.`;
    if (yes === 0)
      return `Bisher weiß niemand, ${fact}.${isPresumed ? ` ${isOne ? 'Einer' : 'Alle'} ${presume}.` : ''}`;
    const some = yes === 1 ? 'Einer weiß' : `${count(yes)} wissen`;
    const isReturn = question.kind === 'back' && question.action !== 'join';
    const unaware = isReturn
      ? `${isOne ? 'hält' : 'halten'} ${them(question)} einfach für aktiv`
      : `${isOne ? 'merkte' : 'merkten'} nichts`;
    const rest = isPresumed ? presume : unaware;
    return `${some}, ${fact}. ${isOne ? 'Der andere' : 'Die anderen'} ${rest}.`;
  },
};
