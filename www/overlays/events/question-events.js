/** The few events that lead from an action to its answer. */
import { actionText, stepWords } from '../../captions/steps.js';
import { narrativeOf } from '../../stage/narrative.js';
import { countText, readOf } from '../../stage/question.js';
import { translated, words } from '../../words/words.js';

/** @import { Mark, Milestone } from '../../views/milestones.js' */

const MAX_EVENTS = 4;
/** @type {Partial<Record<import('../../engine/generated.js').NarrativeStepId, Mark>>} */
const MARKS = {
  'suspicion-spread': 'suspicion',
  confirmed: 'suspicion',
  reported: 'suspicion',
  'stepped-down': 'suspicion',
  'election-timeout': 'suspicion',
  hinted: 'suspicion',
  blocked: 'doubt',
  'helpers-asked': 'doubt',
  'verdict-spread': 'doubt',
  'vote-refused': 'doubt',
};

/** These steps are complete when a message arrives, but their words tell that it left. */
const DEPARTURES = ['asked', 'helpers-asked'];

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
 * Says what the user did at a question's start. Of several kills or restarts, that is only the last.
 * @param {import('../../engine/types.js').ActionQuestion} question
 */
function actionEntry(question) {
  const { series, start, subjects, outage_cause: cause } = question;
  const earlier = subjects.filter((node) => series.some(({ at, nodes }) => at < start && nodes.includes(node)));
  if (earlier.length === 0 || earlier.length === subjects.length) return withoutPeriod(actionText(question));
  const last = actionText({ ...question, subjects: subjects.filter((node) => !earlier.includes(node)) });
  const unlisted = earlier.filter((node) => !cause?.subjects.includes(node));
  return unlisted.length > 0 ? words.question.events.following(withoutPeriod(last), unlisted) : withoutPeriod(last);
}

/**
 * Returns the user's action, after the fault that began the outage if that was an earlier one. Both lead to the action's
 * moment, because another question had the stage before.
 * @param {import('../../engine/types.js').ActionQuestion} question
 * @returns {Milestone[]}
 */
function actionEvents(question) {
  const { outage_cause: cause, start: at } = question;
  const earlier = cause ? [{ ...question, ...cause, outage_cause: null, link: null, newcomer: null }] : [];
  return [...earlier, question].map((one) => ({
    at,
    since: one.start,
    mark: one.action === 'kill' ? 'crash' : 'action',
    text: actionEntry(one),
  }));
}

/**
 * Returns the count as it stood when the question was answered.
 * @param {import('../../engine/types.js').ActionQuestion} question
 * @param {import('../../engine/types.js').Frame} frame
 */
function finalCountText(question, frame) {
  const narrative = narrativeOf({ question, frame });
  const [informed, total] = narrative?.final_count ?? [question.yes, question.total];
  const yes = narrative?.final_count && question.kind !== 'leader' ? total : informed;
  const text = countText({ ...question, yes, total });
  return narrative?.dropout ? words.steps.dropout(narrative.dropout, text) : text;
}

/**
 * @param {import('../../engine/types.js').ActionQuestion} question
 * @param {import('../../engine/types.js').Frame} frame
 * @param {import('../../engine/types.js').MessageKind[]} [kinds]
 * @returns {Milestone[]}
 */
export function questionEvents(question, frame, kinds) {
  const { kind, outcome, store, yes, state } = question;
  const say = words.question;
  const read = readOf(question);
  const isFailure = store?.client?.verdict === 'stale' || store?.client?.verdict === 'failed';
  const settled =
    outcome === 'timed-out'
      ? withoutPeriod(say.outcomes[outcome])
      : kind === 'service'
        ? say.events.served(question)
        : finalCountText(question, frame);
  const steps =
    narrativeOf({ question, frame })?.steps.filter(({ id, at }) => id !== 'action' && at <= frame.now) ?? [];
  /** @type {(step: (typeof steps)[number]) => Mark} */
  const markOf = ({ id, belief }) => {
    if (id === 'replied' ? isFailure : id === 'settled' && (outcome || (state === 'stuck' && yes === 0)))
      return 'doubt';
    // One verdict is a yes only where the question is about a crash.
    const isPartial = id !== 'settled' && (belief === 'suspect' || (belief === 'dead' && kind !== 'dead'));
    return MARKS[id] ?? (isPartial ? 'suspicion' : 'change');
  };
  /** @type {Milestone[]} */
  const actions = read ? [{ at: read.at, mark: 'action', text: say.events.read(read.node) }] : actionEvents(question);
  return [
    ...actions,
    ...steps.map((step) => ({
      at: step.at,
      since: DEPARTURES.includes(step.id) ? step.since : undefined,
      mark: markOf(step),
      text: stepWords(step, question, kinds)?.entry ?? settled,
    })),
  ];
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
