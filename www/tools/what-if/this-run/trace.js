/** In a worker: plays both runs of This run in step, and records each count that the engine tracks. */
import { readAct } from '../../../engine/acts.js';
import { isSettled } from '../../../engine/questions.js';

/** @import { ActionQuestion, Glue, QuestionKind, Setup, Workshop } from '../../../engine/types.js' */
/**
 * One side's count.
 * @typedef {object} Count
 * @property {number} yes
 * @property {number} total
 * @property {number | null} completedAt The time, if the count has become complete since the previous sample.
 */
/**
 * Both sides' counts of one kind, which hold until the next sample.
 * @typedef {object} Sample
 * @property {number} at
 * @property {Count[] | null} counts Left and right. Null once either side has stopped tracking this kind.
 * @property {number[]} subjects The nodes that a count of beliefs is about, on the left.
 * @property {boolean} isSettled Whether both sides have converged or are stuck.
 * @property {Pick<ActionQuestion, 'action' | 'command'> | null} cause The action that raised both questions at `at`.
 */
/**
 * Times are in microseconds.
 * @typedef {object} Trace
 * @property {Partial<Record<QuestionKind, Sample[]>>} samples Only those that differ from the previous one.
 * @property {Trace['samples'][]} ownSamples For each side, the same with that side paired with itself.
 * @property {number[]} actions The times of either side's commands, in order.
 * @property {number} end When both runs have their results, or else when the wait for them ends.
 * @property {number} until How far the runs were played.
 */

/** How long to wait for results after the last command. */
const MAX_WAIT_US = 120e6;
/** A write takes milliseconds and a failover a minute, so the gap between samples grows with the action's age. */
const GAP_SHARE = 1 / 50;
const MIN_GAP_US = 4000;
/** A count can dip briefly at any time, as under false suspicions. Only a shorter dip than this may go unseen. */
const MAX_GAP_US = 100_000;
/** The step size when replaying to find the moment at which a count reached its total. */
const REPLAY_STEP_US = 1000;
/** These kinds count what nodes believe about some subjects. */
const ABOUT_SUBJECTS = ['dead', 'left', 'back'];

/**
 * Returns the questions that have something to count, the newest first.
 * @param {Workshop} engine
 */
function countedQuestions(engine) {
  const questions = engine.questions().questions.map((question) => question.rumor ?? question);
  return questions.filter(({ total, reason }) => total > 0 && reason !== 'no-update');
}

/** @param {ActionQuestion | undefined} question */
const isFull = (question) => question !== undefined && question.yes === question.total;

/**
 * Advances a run to `now`, and returns its counted questions. A count can reach its total while the question is still
 * open, as Redis's shard count can. The chart needs that moment, so it is found by replay and returned as `end`.
 * @param {Workshop} engine
 * @param {ActionQuestion[]} before The result of the previous call.
 * @param {number} now
 */
function playTo(engine, before, now) {
  const previousAt = engine.now();
  engine.advance(now, Infinity);
  return countedQuestions(engine).map((question) => {
    const isSame = (/** @type {ActionQuestion} */ { kind, start }) =>
      kind === question.kind && start === question.start;
    const earlier = before.find(isSame);
    if (question.end !== null || !isFull(question) || !earlier || isFull(earlier)) return question;
    let end = previousAt;
    do {
      end = Math.min(now, end + REPLAY_STEP_US);
      engine.seek(end);
    } while (end < now && !isFull(countedQuestions(engine).find(isSame)));
    engine.seek(now);
    return { ...question, end };
  });
}

/**
 * Returns whether a run has nothing left to show. A rumor's cost is known only once it has fallen silent.
 * @param {Workshop} engine
 */
const isQuiet = (engine) => !engine.spreading()?.is_active && (engine.story().open_until ?? 0) <= engine.now();

/**
 * Returns the next time to sample. It depends on the commands alone, so a longer trace begins with a shorter one.
 * @param {number[]} actions
 * @param {number} now
 */
function nextSampleTime(actions, now) {
  const age = now - (actions.findLast((at) => at <= now) ?? 0);
  const nextAction = actions.find((at) => at > now) ?? Infinity;
  // The sample just before an action tells what that action found.
  const limit = now < nextAction - 1 ? nextAction - 1 : nextAction;
  const gap = Math.min(MAX_GAP_US, Math.max(MIN_GAP_US, Math.round(GAP_SHARE * age)));
  return Math.min(now + gap, limit);
}

/**
 * @param {(ActionQuestion | undefined)[]} questions Each side's question of one kind.
 * @param {number} previousAt The time of the previous sample.
 * @param {number} at
 * @returns {Sample}
 */
function sampleOf([left, right], previousAt, at) {
  if (!left || !right) return { at, counts: null, subjects: [], isSettled: true, cause: null };
  const counts = [left, right].map(({ yes, total, end, relapses }) => {
    const ends = [end, ...relapses.map((relapse) => relapse.end)];
    return { yes, total, completedAt: ends.findLast((time) => time !== null && time > previousAt) ?? null };
  });
  const isRaised = left.start === at && right.start === at && left.action === right.action;
  const cause = isRaised ? { action: left.action, command: left.command } : null;
  const subjects = ABOUT_SUBJECTS.includes(left.kind) ? left.subjects : [];
  return { at, counts, subjects, isSettled: isSettled(left) && isSettled(right), cause };
}

/** @param {Sample | undefined} sample */
const stateOf = (sample) =>
  sample?.counts && `${sample.counts.map(({ yes, total }) => [yes, total])} ${sample.isSettled}`;

/**
 * Adds a sample to each kind whose counts have changed, or were raised anew.
 * @param {Trace['samples']} samples
 * @param {ActionQuestion[][]} questions Each side's.
 * @param {number} previousAt
 * @param {number} at
 */
function record(samples, questions, previousAt, at) {
  const kinds = /** @type {QuestionKind[]} */ (Object.keys(samples));
  for (const kind of new Set([...kinds, ...questions[0].map((question) => question.kind)])) {
    const pair = questions.map((all) => all.find((question) => question.kind === kind));
    const sample = sampleOf(pair, previousAt, at);
    const earlier = samples[kind] ?? [];
    if (!sample.cause && stateOf(sample) === (stateOf(earlier.at(-1)) ?? null)) continue;
    earlier.push(sample);
    samples[kind] = earlier;
  }
}

/**
 * @param {Glue} glue
 * @param {Setup[]} setups Left and right.
 * @param {number} atLeastUs How far to play, even if the results come earlier.
 * @returns {Trace}
 */
export function traceBoth(glue, setups, atLeastUs) {
  const times = setups.flatMap(({ commands }) => commands.map((command) => readAct(command).at));
  const actions = [...new Set(times)].sort((a, b) => a - b);
  const lastAction = actions.at(-1) ?? 0;
  const engines = setups.map((setup) => new glue.Workshop(setup));
  try {
    /** @type {Trace['samples']} */
    const samples = {};
    /** @type {Trace['ownSamples']} */
    const ownSamples = [{}, {}];
    const round = Math.max(...engines.map((engine) => engine.frame(0).interval));
    let end = Infinity;
    let previousAt = -1;
    /** @type {ActionQuestion[][]} */
    let questions = [[], []];
    for (let now = 0; ; now = nextSampleTime(actions, now)) {
      questions = engines.map((engine, side) => playTo(engine, questions[side], now));
      record(samples, questions, previousAt, now);
      for (const [side, own] of questions.entries()) record(ownSamples[side], [own, own], previousAt, now);
      if (now >= lastAction && now < end) {
        // A count that is stuck can still fall, so it must have held for a round.
        const hasHeld = ownSamples.flatMap(Object.values).every((list) => list.at(-1).at + round <= now);
        const hasResults = hasHeld && questions.flat().every(isSettled) && engines.every(isQuiet);
        if (hasResults || now >= lastAction + MAX_WAIT_US) end = now;
      }
      if (now >= Math.max(end, atLeastUs)) return { samples, ownSamples, actions, end, until: now };
      previousAt = now;
    }
  } finally {
    for (const engine of engines) engine.free();
  }
}
