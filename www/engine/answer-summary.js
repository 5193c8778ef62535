/** Reduces the engine's record of a question to what the stage draws, which is small enough to send with each frame. */
import { playFor } from './play.js';
import { roundOf } from './rounds.js';

/** @import { AnswerRecord } from './generated.js' */
/** @import { Outlook } from './look-ahead.js' */
/**
 * @typedef {object} AnswerSummary
 * @property {number} start When the record begins, in microseconds.
 * @property {number | null} gossipInterval Null if the protocol does not gossip in rounds.
 * @property {number | null} round The gossip interval, if the question is about an update that spreads in rounds.
 * @property {{ round: number, yes: number }[]} rounds The count after each round in which it changed.
 * @property {Outlook['narrative']} [narrative] It reaches into the future if `knownUntil` is set.
 * @property {Outlook['knownUntil']} [knownUntil]
 * @property {Outlook['settledAt']} [settledAt]
 * @property {Outlook['endings']} [endings]
 */

/** How long a frame may wait for a narrative that the look-ahead has not reached. */
const MAX_REPLAY_MS = 25;
/** For this many rounds, an unfinished merge gets a new narrative in each. */
const MAX_MERGE_ROUNDS = 10;

/**
 * Returns whether a question is known to be open at some later time, and then settled.
 * @param {AnswerSummary | undefined} summary
 * @param {number} now
 */
export const settlesAgain = (summary, now) => summary?.endings?.some(({ after }) => after > now) ?? false;

/**
 * Returns a question's narrative with the arrows that the stage draws. Where a node checks the news of a start, the
 * message that brought the news matters, and the check is routine traffic.
 * @param {import('./types.js').Workshop} engine
 * @param {number} id
 */
function stageNarrative(engine, id) {
  const narrative = engine.narrative(id);
  if (!narrative) return narrative;
  const { arrows, introductions, heartbeats } = narrative;
  const beforeNews = arrows.filter(({ arrives }) => arrives < (introductions[0]?.arrives ?? Infinity));
  let all = [...beforeNews, ...introductions, ...heartbeats];
  const commit = arrows.find(({ step }) => step === 'committed');
  if (commit) {
    // The claimant's decision gets the stage to itself, as soon as its arrow has left.
    all = all.map((arrow) => ({ ...arrow, until: Math.min(arrow.until ?? Infinity, commit.sent + 1) }));
    all.push({ ...commit, role: 'cause', answer: 'yes' });
  }
  // The story announces a join, once the peers agree. This step would do so earlier, from the new node's own view.
  const steps = narrative.steps.filter((step) => step.id !== 'took-ranges');
  return { ...narrative, steps, arrows: all.sort((a, b) => a.arrives - b.arrives) };
}

/**
 * Returns a question's narrative, or undefined if its replay takes longer than `ms`. The next call continues that.
 * @param {import('./types.js').Workshop} engine
 * @param {number} id
 * @param {number} ms
 */
export function narrativeWithin(engine, id, ms) {
  const isReady = playFor({ advance: (_, maxEvents) => engine.prepare_narrative(id, maxEvents) }, Infinity, ms);
  return isReady ? stageNarrative(engine, id) : undefined;
}

/**
 * @param {AnswerRecord} record
 * @param {number} length Of a round.
 */
export function roundsOf({ start, counts }, length) {
  const rounds = counts.map(({ at, yes }) => ({ round: roundOf(at - start, length), yes }));
  return rounds.filter(({ yes }, i) => yes !== rounds[i - 1]?.yes);
}

/**
 * Returns the current update's record, with the last count of each round; null unless it spreads in rounds.
 * @param {import('./types.js').Workshop} engine
 */
export function readSpread(engine) {
  const question = engine.questions().questions.find(({ kind }) => kind === 'update');
  const record = question && engine.answer_record(question.id, question.revision, true);
  return question && record?.round ? { ...record, round: record.round, noun: question.noun } : null;
}

/**
 * Returns a key that changes when a question's narrative does. Reading a narrative can take a replay.
 * @param {import('./types.js').ActionQuestion} question
 * @param {number} round The number of gossip intervals since its start.
 */
export function narrativeKey({ kind, revision, state, steps, store, link, newcomer, merge }, round) {
  // The steps at a cut link change no answer, so they are looked for at growing intervals.
  const age = kind === 'average' ? round : link && state === 'open' ? Math.log2(1 + round) : 0;
  // Nor does a message that brings only some of the writes to merge.
  const mergeAge = merge && state !== 'answered' ? Math.min(round, MAX_MERGE_ROUNDS) : 0;
  return [
    kind,
    revision,
    state,
    steps.length,
    store?.client?.verdict,
    newcomer?.ring_since,
    newcomer?.commit?.arrives,
    Math.floor(age + mergeAge),
  ].join();
}

/** Summarizes the questions of one timeline. Replace it when the run's commands change. */
export class AnswerSummaries {
  #engine;
  /** @type {Record<number, AnswerSummary & { key: string }>} */
  #latest = {};
  #interval = 0;

  /** @param {import('./types.js').Workshop} engine */
  constructor(engine) {
    this.#engine = engine;
  }

  /**
   * Returns the summaries of these questions, by id. A record is read again only if it has changed.
   * @param {import('./types.js').ActionQuestion[]} questions
   * @param {(id: number) => Outlook | undefined} [outlookOf] Without an outlook, a narrative ends at the present.
   * @returns {Record<number, AnswerSummary>}
   */
  read(questions, outlookOf) {
    /** @type {Record<number, AnswerSummary>} */
    const summaries = {};
    const now = this.#engine.now();
    const previous = this.#latest;
    this.#latest = {};
    for (const question of questions) {
      this.#interval ||= this.#engine.frame(now).interval;
      const key = narrativeKey(question, (now - question.start) / this.#interval);
      const known = previous[question.id];
      const summary = known?.key === key ? known : this.#summarize(question, key);
      if (!summary) continue;
      const outlook = outlookOf?.(question.id);
      // A click's own question and one off the stage can wait for their outlooks, so that no replay delays the click.
      const isOnStage = question === questions[0] || questions[0].interrupts;
      const canWait = !isOnStage || now === Math.max(question.start, question.store?.client?.at ?? 0);
      if (!outlookOf) summary.narrative ??= stageNarrative(this.#engine, question.id);
      else if (!outlook && !canWait) summary.narrative ??= narrativeWithin(this.#engine, question.id, MAX_REPLAY_MS);
      this.#latest[question.id] = summary;
      summaries[question.id] = { ...summary, ...outlook };
    }
    return summaries;
  }

  /**
   * @param {import('./types.js').ActionQuestion} question
   * @param {string} key
   * @returns {(AnswerSummary & { key: string }) | undefined}
   */
  #summarize(question, key) {
    const { id, kind, revision } = question;
    const record = this.#engine.answer_record(id, revision, true);
    if (!record) return undefined;
    const round = kind === 'update' ? record.round : null;
    return {
      key,
      start: record.start,
      gossipInterval: record.round,
      round,
      rounds: round ? roundsOf(record, round) : [],
    };
  }
}
