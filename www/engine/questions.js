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

/** @param {Pick<import('./types.js').ActionQuestion, 'action'>} question */
export const hasStoppedNodes = ({ action }) => ['kill', 'pause', 'leave'].includes(action);

/**
 * Returns the moment from which a question is timed: its action, or the earlier fault that began its outage.
 * @param {import('./types.js').ActionQuestion} question
 */
export const timedFrom = ({ outage_cause: cause, start }) => cause?.start ?? start;

/**
 * Returns whether a question's action has changed nothing so far.
 * @param {import('./types.js').ActionQuestion} question
 */
export const hadNoEffect = ({ outcome }) => outcome === 'unnoticed' || outcome === 'unaffected';

/**
 * Returns whether a question about members leaves out some nodes, such as dead or paused ones.
 * @param {import('./types.js').ActionQuestion} question
 */
export const omitsNodes = ({ total, answers, sees }) =>
  total < answers.length || sees.some(([, all]) => all < answers.length);

/**
 * Returns whether nobody has noticed a restart or a resume, and nobody is about to: the question is answered, or those
 * who miss the subjects are cut off from them.
 * @param {import('./types.js').ActionQuestion} question
 */
export const isUnnoticedReturn = ({ kind, action, state, sides, informed, awareness }) =>
  kind === 'back' &&
  action !== 'join' &&
  (state === 'answered' || sides.length > 0) &&
  informed === 0 &&
  awareness.length > 0 &&
  awareness.every((own) => !own || own === 'unaware');

/**
 * Counts and colors only the nodes that have heard of the event itself. An answered question may then have fewer
 * `yes` than `total`. If nobody noticed anything, the count says just that, and stays.
 * @param {import('./types.js').ActionQuestion} question
 */
function countingInformed(question) {
  const { awareness = [], informed, outcome, side_of: sideOf } = question;
  if (awareness.length === 0 || outcome === 'unnoticed') return { ...question, awareness };
  if (isUnnoticedReturn(question)) {
    // If it is answered, it was open only until an added node had met the subjects.
    return { ...question, outcome: question.state === 'answered' ? /** @type {const} */ ('unnoticed') : outcome };
  }
  const answers = question.answers.map((answer, i) => {
    if (!awareness[i]) return answer;
    return awareness[i] === 'unaware' ? ANSWER.NO : ANSWER.DOUBT;
  });
  const sides = question.sides.map((side, index) => ({
    ...side,
    yes: answers.filter((answer, i) => answer === ANSWER.YES && sideOf[i] === index).length,
  }));
  const doubt = question.answers.filter((answer, i) => answer === ANSWER.DOUBT && !awareness[i]).length;
  return { ...question, answers, sides, yes: informed, doubt };
}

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
    questions: report.questions.map((one) => (one.rumor ? { ...one.rumor, rumor: one.rumor } : countingInformed(one))),
  };
}
