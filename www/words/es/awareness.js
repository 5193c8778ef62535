/** What is said of nodes that have not heard of a crash, a leave or a return, although their belief is right. */
import { numbersIn } from '../numbers.js';

/** @import { ActionQuestion } from '../../engine/types.js' */

const { count, list } = numbersIn('es-ES');

/** @type {(question: ActionQuestion, one: string, several: string) => string} */
const bySubjects = ({ subjects }, one, several) => (subjects.length === 1 ? one : several);
const named = (/** @type {ActionQuestion} */ q) =>
  q.subjects.length > 4
    ? `${count(q.subjects.length)} nodos`
    : `${bySubjects(q, 'el nodo', 'los nodos')} ${list([...q.subjects])}`;

/** @param {ActionQuestion} question */
function event({ kind, action }) {
  if (kind !== 'back') return kind === 'left' ? 'salido' : 'caído';
  return action === 'join' ? 'entrado' : 'vuelto';
}

/** @type {import('../fallback.js').Translation<typeof import('../en/awareness.js').awareness>} */
export const awareness = {
  neverNoticed: ['nunca', 'lo notó'],
  presumes: ({ subjects }) => (subjects.length === 1 ? ['lo cree', 'muerto'] : ['los cree', 'muertos']),
  othersPresume(question, others) {
    const verb = others === 1 ? 'da' : 'dan';
    return `${count(others)} solo ${bySubjects(question, `lo ${verb} por muerto`, `los ${verb} por muertos`)}`;
  },
  notMissed: (_) => ['no nota', 'su falta'],
  noVerdict: ['sin', 'veredicto'],
  othersHaveNoVerdict: (others) => `${others === 1 ? 'El otro no tiene' : 'Los demás no tienen'} veredicto.`,
  noticedReturn(question, yes) {
    const verb = yes === 1 ? 'notó' : 'notaron';
    return [`${verb} que ${question.subjects.length === 1 ? 'volvió' : 'volvieron'} ${named(question)}`, `lo ${verb}`];
  },
  allPresume: (question) =>
    `Todos creen que ${named(question)} ${bySubjects(question, 'ha', 'han')} muerto, pero no a causa de la caída.`,
  partial: ['sabe de', 'algunos'],
  verifying: ['lo oyó,', 'verifica'],
  answer(question) {
    const { yes, total } = question;
    const kinds = new Set(question.awareness.filter(Boolean));
    const isOne = total - yes === 1;
    const fact = `${named(question)} ${bySubjects(question, 'ha', 'han')} ${event(question)}`;
    const verb = isOne ? 'da' : 'dan';
    const presume = bySubjects(question, `lo ${verb} por muerto`, `los ${verb} por muertos`);
    const isPresumed = kinds.size === 1 && kinds.has('presumes');
    if (kinds.has('partial')) return `${yes > 0 ? 'No todos oyeron' : 'Nadie oyó'} la noticia entera: ${fact}.`;
    if (yes === 0) return `Nadie ha oído que ${fact}.${isPresumed ? ` ${isOne ? 'Un nodo' : 'Solo'} ${presume}.` : ''}`;
    const some = yes === 1 ? 'Un nodo sabe' : `${count(yes)} nodos saben`;
    const isReturn = question.kind === 'back' && question.action !== 'join';
    const unaware = isReturn
      ? bySubjects(question, `solo lo ${verb} por vivo`, `solo los ${verb} por vivos`)
      : `no lo ${isOne ? 'notó' : 'notaron'}`;
    const rest = isPresumed ? presume : unaware;
    return `${some} que ${fact}. ${isOne ? 'El otro' : 'Los demás'} ${rest}.`;
  },
};
