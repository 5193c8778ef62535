/** Reduces the engine's record of a question to what the stage draws, which is small enough to send with each frame. */

/** @import { AnswerChange, AnswerRecord } from './generated.js' */
/** @import { Outlook } from './look-ahead.js' */
/**
 * @typedef {object} AnswerSummary
 * @property {number} start When the record begins, in microseconds.
 * @property {AnswerChange[]} causes Each node's latest change, oldest first, if a message, timer or connection made it.
 * @property {number} first The node that was first to find out for itself, or 0.
 * @property {number | null} round The gossip interval, if the question is about an update that spreads in rounds.
 * @property {{ round: number, yes: number }[]} rounds The count after each round in which it changed.
 * @property {Outlook['narrative']} [narrative] It reaches into the future if `knownUntil` is set.
 * @property {Outlook['knownUntil']} [knownUntil]
 * @property {Outlook['settledAt']} [settledAt]
 */

/** A larger cluster has no room for an arrow to each node. */
const MAX_CAUSE_NODES = 60;

/** @param {AnswerChange} change */
export const isOwnFinding = ({ trigger }) => trigger.type === 'timer' || trigger.type === 'disconnect';

/**
 * @param {AnswerRecord} record
 * @param {import('./types.js').ActionQuestion} question
 * @returns {Pick<AnswerSummary, 'causes' | 'first'>}
 */
function causesOf({ changes, skipped, initial }, { kind, subjects }) {
  const earliest = changes.find(({ answer }) => answer === 'yes') ?? changes.find(({ answer }) => answer === 'doubt');
  // A coordinator that reads before it writes makes the first copy itself, when the replies arrive.
  const isOrigin = kind === 'replicas' && !initial.includes('yes') && earliest?.node === subjects[0];
  const latest = new Map(changes.map((change) => [change.node, change]));
  if (isOrigin && latest.get(subjects[0]) === earliest) latest.delete(subjects[0]);
  const isCause = (/** @type {AnswerChange} */ change) =>
    ['no', 'doubt', 'yes'].includes(change.answer) && (change.trigger.type === 'message' || isOwnFinding(change));
  const causes = changes.filter((change) => latest.get(change.node) === change && isCause(change));
  const isFirst = earliest && skipped === 0 && causes.includes(earliest) && isOwnFinding(earliest);
  return { causes, first: isFirst ? earliest.node : 0 };
}

/**
 * @param {AnswerRecord} record
 * @param {number} length Of a round.
 */
function roundsOf({ start, counts }, length) {
  const last = new Map(counts.map(({ at, yes }) => [Math.ceil((at - start) / length), yes]));
  const rounds = Array.from(last, ([round, yes]) => ({ round, yes }));
  return rounds.filter(({ yes }, i) => yes !== rounds[i - 1]?.yes);
}

/**
 * Returns a key that changes when a question's narrative does. Reading a narrative can take a replay.
 * @param {import('./types.js').ActionQuestion} question
 * @param {number} round The number of gossip intervals since its start.
 */
export const narrativeKey = ({ kind, revision, state, steps, store }, round) =>
  [revision, state, steps.length, store?.client?.verdict, kind === 'average' && Math.floor(round)].join();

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
      if (question.kind === 'average') this.#interval ||= this.#engine.frame(now).interval;
      const key = narrativeKey(question, (now - question.start) / this.#interval);
      const known = previous[question.id];
      const summary = known?.key === key ? known : this.#summarize(question, key);
      if (!summary) continue;
      const outlook = outlookOf?.(question.id);
      // The earlier question can wait for its outlook, so that its replay does not delay a click.
      if (!outlook && (!outlookOf || question === questions[0]))
        summary.narrative ??= this.#engine.narrative?.(question.id);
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
    const { id, kind, answers, revision } = question;
    // An estimate comes from many shares, so no single message is its cause.
    const hasCauses = answers.length <= MAX_CAUSE_NODES && kind !== 'average';
    const record = this.#engine.answer_record(id, hasCauses ? 0 : revision);
    if (!record) return undefined;
    const round = kind === 'update' ? record.round : null;
    return {
      ...causesOf(record, question),
      key,
      start: record.start,
      round,
      rounds: round ? roundsOf(record, round) : [],
    };
  }
}
