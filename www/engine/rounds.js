/** Counts rounds as an update's bars do: in gossip intervals since its injection. */

/** @import { AnswerSummary } from './answer-summary.js' */
/** @import { ActionQuestion, Frame } from './types.js' */

/** @type {WeakMap<Frame, { summaries: Frame['summaries'], rounds: Uint16Array, latest: number }>} */
const cache = new WeakMap();
const MAX_ROUND = 0xffff;

/**
 * Returns whether nodes take their turns in rounds, in which messages take no time.
 * @param {import('./types.js').Setup['knobs']} values
 */
export const usesRounds = ({ clock }) => clock === 'rounds' || clock === 'sweep';

/**
 * Returns the round of an event, `elapsed` after the update. The update itself is round 0. Synchronous rounds begin
 * within one `length` of it, so their numbers do not depend on the moment of the click.
 * @param {number} elapsed
 * @param {number} length
 */
export const roundOf = (elapsed, length) => Math.max(0, Math.ceil(elapsed / length));

/**
 * Returns the latest round that is over or has changed the count. The count on screen is that round's.
 * @param {Pick<AnswerSummary, 'start' | 'round' | 'rounds'>} summary Of an update that spreads in rounds.
 * @param {number} now
 */
export const roundReached = ({ start, round, rounds }, now) =>
  Math.max(rounds.at(-1)?.round ?? 0, Math.floor((now - start) / (round ?? Infinity)));

/**
 * Returns the counts for the bars. While the update is on its way, they include the rounds that reached nobody.
 * @param {ActionQuestion | undefined} question
 * @param {AnswerSummary} summary
 * @param {number} now
 */
export function roundsSoFar(question, summary, now) {
  const { rounds } = summary;
  const last = rounds.at(-1);
  const round = roundReached(summary, now);
  return question?.state === 'open' && last && round > last.round ? [...rounds, { ...last, round }] : rounds;
}

/** @type {(start: number, length: number) => (time: number) => number} */
const counterFrom = (start, length) => (time) => roundOf(time - start, length);

/** @param {Float64Array} times NaN for never. */
const firstOf = (times) =>
  times.reduce((first, time) => (Number.isNaN(time) ? first : Math.min(first, time)), Infinity);

/**
 * Returns the summary of a current question that has bars, if there is one.
 * @param {Frame} frame
 */
export function spreadOf({ questions, summaries }) {
  const update = questions?.questions.find(({ kind }) => kind === 'update');
  const summary = update && summaries?.[update.id];
  return summary?.round ? summary : undefined;
}

/**
 * Returns the function from a time to its bar, if a current question has bars.
 * @param {Frame} frame
 * @returns {((time: number) => number) | undefined}
 */
function barCounter(frame) {
  const { start = 0, round } = spreadOf(frame) ?? {};
  return round ? counterFrom(start, round) : undefined;
}

/**
 * Counts from the update, as its bars and the nodes' cards do. Returns undefined without an update.
 * @param {Frame} frame
 */
export function currentRound(frame) {
  const spread = spreadOf(frame);
  if (spread) return roundReached(spread, frame.now);
  const question = frame.questions?.questions[0];
  const writtenAt = question?.kind === 'update' ? firstOf(frame.heard_at) : Infinity;
  if (writtenAt === Infinity) return undefined;
  const rounds = [{ round: receivedRounds(frame).latest - 1, yes: frame.knows }];
  return roundReached({ start: writtenAt, round: frame.interval, rounds }, frame.now);
}

/**
 * Returns the round in which each node received the watched update, plus 1 (0 for never), and the latest of those.
 * @param {Frame} frame
 */
export function receivedRounds(frame) {
  const { summaries, heard_round: heard, heard_at: times } = frame;
  const known = cache.get(frame);
  if (known && known.summaries === summaries) return known;
  const roundAt = barCounter(frame) ?? counterFrom(firstOf(times), frame.interval);
  const rounds = heard.map((round, i) => round && Math.min(MAX_ROUND, roundAt(times[i]) + 1));
  const result = { summaries, rounds, latest: rounds.reduce((most, round) => Math.max(most, round), 0) };
  cache.set(frame, result);
  return result;
}

/** Among more nodes, the stage shows one round at a time. */
export const MAX_NODES_WITH_HISTORY = 16;
/** Nobody can follow more arrows at once. */
const MAX_ROUND_MESSAGES = 60;

/**
 * Returns the latest round's messages with the update, as long as a large cluster is waiting for it.
 * @param {import('./types.js').Workshop} engine
 * @param {Frame} frame
 */
export function roundMessagesOf(engine, { nodes, questions }) {
  const isSpreading = questions?.questions.some(({ kind, state }) => kind === 'update' && state !== 'answered');
  return isSpreading && nodes > MAX_NODES_WITH_HISTORY ? engine.latest_round(MAX_ROUND_MESSAGES) : [];
}
