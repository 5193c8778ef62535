/** The few events that lead from an action to its answer. */
import { countText, hasCount, readOf, stalledAt } from '../../stage/question.js';
import { translated, words } from '../../words/words.js';

/** @import { Mark, Milestone } from '../../views/milestones.js' */

const MAX_EVENTS = 4;
/** @type {Partial<Record<import('../../engine/types.js').QuestionStep['id'], Mark>>} */
const MARKS = { suspected: 'suspicion', refused: 'doubt' };

const withoutPeriod = (/** @type {string} */ text) => text.replace(/\.$/, '');

/**
 * Returns the first event and the latest others.
 * @param {Milestone} first
 * @param {Milestone[]} others
 */
function firstAndLatest(first, others) {
  const latest = others.sort((a, b) => a.at - b.at).slice(1 - MAX_EVENTS);
  return [first, ...latest];
}

/**
 * @param {import('../../engine/types.js').ActionQuestion} question
 * @param {import('../../engine/types.js').Frame} frame
 * @returns {Milestone[]}
 */
export function questionEvents(question, frame) {
  const { action, kind, start, end, steps, store } = question;
  const say = words.question;
  const [client, read] = [store?.client, readOf(question)];
  /** @type {Milestone[]} */
  const events = [];
  if (client && client.answered_at !== null) {
    const mark = client.verdict === 'stale' || client.verdict === 'failed' ? 'doubt' : 'change';
    events.push({ at: client.answered_at, mark, text: say.events.verdict(client) });
  }
  if (read) return firstAndLatest({ at: read.at, mark: 'action', text: say.events.read(read.node) }, events);
  for (const step of steps) {
    // One verdict is a yes only where the question is about a crash.
    const mark = MARKS[step.id] ?? (step.id === 'declared-dead' && kind !== 'dead' ? 'suspicion' : 'change');
    events.push({ at: step.at, mark, text: say.events.steps[step.id](step, question) });
  }
  const last = end ?? stalledAt(question, frame);
  const isTold = kind === 'leader' && steps.some(({ id, at }) => id === 'elected' && at === end);
  if (last !== null && question.outcome === 'timed-out') {
    events.push({ at: last, mark: 'doubt', text: withoutPeriod(say.outcomes['timed-out']) });
  } else if (last !== null && hasCount(question) && !isTold && !question.outcome) {
    events.push({
      at: last,
      mark: 'change',
      text: kind === 'service' ? say.events.served(question) : countText(question),
    });
  }
  const text = withoutPeriod(say.actions[action](question));
  return firstAndLatest({ at: start, mark: action === 'kill' ? 'crash' : 'action', text }, events);
}

/**
 * Returns the protocol's own command that was given last, and the replies to it.
 * @param {Pick<import('../../app.js').App, 'run' | 'protocol'>} app
 * @returns {Milestone[]}
 */
export function replyEvents({ run: { shown, acts }, protocol }) {
  const replies = shown.questions?.replies ?? [];
  const { at = 0, verb = '' } = acts.findLast((act) => act.at <= shown.now) ?? {};
  const label = protocol.deeds.find(({ name }) => name === verb)?.label ?? verb;
  return firstAndLatest(
    { at, mark: 'action', text: withoutPeriod(words.did.deed(label, [replies[0].node])) },
    replies.map(({ at, node, text }) => ({ at, mark: 'doubt', text: words.question.reply(node, translated(text)) })),
  );
}
