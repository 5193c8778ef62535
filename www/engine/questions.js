/** Values of `ActionQuestion.answers`, one for each node. */
export const ANSWER = Object.freeze({ UNASKED: 0, NO: 1, DOUBT: 2, YES: 3, DOWN: 4 });

/** @param {import('./types.js').ActionQuestion['newcomer']} newcomer */
export const isJoiningRing = (newcomer) => Boolean(newcomer?.awaits_ring || newcomer?.awaits_peers);

/**
 * Returns whether a question is answered or stuck, no client is waiting, and no added node is still joining a ring.
 * @param {import('./types.js').ActionQuestion} question
 */
export const isSettled = ({ state, store, newcomer }) =>
  state !== 'open' &&
  store?.client?.verdict !== 'waiting' &&
  !(state === 'answered' && isJoiningRing(newcomer) && !newcomer?.blocker);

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
 * Returns the key that a store's questions are about, with its replicas and their copies.
 * @param {Pick<import('./types.js').Frame, 'questions'>} frame
 */
export const storeIn = ({ questions }) => questions?.questions.find(({ store }) => store)?.store;

/** How long the result of a lookup stands before a question that it has interrupted returns, in microseconds. */
export const LOOKUP_RESULT_US = 300_000;

/**
 * Returns the lookup, unless it has given way to a question that was still open at its end.
 * @param {import('./generated.js').Questions} report
 * @param {number} now
 */
function shownLookup({ lookup, questions: [latest] }, now) {
  if (!lookup || lookup.end === null || now <= lookup.end + LOOKUP_RESULT_US) return lookup;
  const wasOpen = latest?.state === 'open' || (latest?.end ?? 0) > lookup.end;
  return wasOpen ? null : lookup;
}

/**
 * Returns the questions as the stage asks them: a word that was written at several nodes at once is one rumor.
 * Such a question keeps its `rumor` field. A lookup or a rolling restart has a picture of its own instead.
 * @param {import('./types.js').Workshop} engine
 * @returns {import('./generated.js').Questions}
 */
export function stageQuestions(engine) {
  const report = engine.questions();
  if (report.lookup) {
    // Its picture and its line in the story tell the reply.
    report.replies = [];
    report.lookup = shownLookup(report, engine.now());
  }
  if (report.lookup || report.rolling) return { ...report, questions: [] };
  return {
    ...report,
    questions: report.questions.map((one) => (one.rumor ? { ...one.rumor, rumor: one.rumor } : one)),
  };
}

/**
 * Returns the kind of a manual failover, as the key of its wording.
 * @param {{ command: string }} action
 */
export function failoverKind({ command }) {
  if (command.includes('takeover')) return 'takeover';
  return command.includes('force') ? 'forcedFailover' : 'failover';
}
