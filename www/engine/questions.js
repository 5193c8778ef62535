/** Values of `ActionQuestion.answers`, one for each node. */
export const ANSWER = Object.freeze({ UNASKED: 0, NO: 1, DOUBT: 2, YES: 3, DOWN: 4 });

/**
 * Returns whether a question is answered or stuck, no client is waiting, and no added node is about to take over keys.
 * @param {import('./types.js').ActionQuestion} question
 */
export const isSettled = ({ state, store, newcomer }) =>
  state !== 'open' &&
  store?.client?.verdict !== 'waiting' &&
  !(state === 'answered' && newcomer?.awaits_ring && !newcomer.blocker);

/**
 * Returns the questions as the stage asks them: a word that was written at several nodes at once is one rumor.
 * Such a question keeps its `rumor` field.
 * @param {import('./types.js').Workshop} engine
 * @returns {import('./generated.js').Questions}
 */
export function stageQuestions(engine) {
  const report = engine.questions();
  return {
    ...report,
    questions: report.questions.map((one) => (one.rumor ? { ...one.rumor, rumor: one.rumor } : one)),
  };
}
