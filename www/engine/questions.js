/** Values of `ActionQuestion.answers`, one for each node. */
export const ANSWER = Object.freeze({ UNASKED: 0, NO: 1, DOUBT: 2, YES: 3, DOWN: 4 });

/**
 * Returns whether a question is answered or stuck, and no client is waiting.
 * @param {import('./types.js').ActionQuestion} question
 */
export const isSettled = ({ state, store }) => state !== 'open' && store?.client?.verdict !== 'waiting';
