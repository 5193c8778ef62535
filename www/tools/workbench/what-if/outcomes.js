/** The worker's side of What if: which commands still apply to a changed setup, and what comes of each. */
import { readAct } from '../../../engine/acts.js';
import { accurateIn, agreedEstimate } from '../../../engine/estimates.js';
import { isUp, spreadingIn } from '../../../engine/frame.js';

/** @import { Frame, Glue, Problem, Setup, Workshop } from '../../../engine/types.js' */
/**
 * What came of one update, one crash, or one search for an average. Times are in microseconds.
 * @typedef {object} Outcome
 * @property {'spread' | 'detection' | 'estimate'} kind
 * @property {number} from When it began.
 * @property {number} at When the result can be seen in the run.
 * @property {boolean} isComplete Whether every live node got there. If so, it took from `from` to `at`.
 * @property {number} live How many nodes were running.
 * @property {number} [informed] How many of them an incomplete spread reached.
 * @property {number} [error] The error, in percent, of an estimate that the nodes wrongly agree on.
 */
/** @typedef {{ setup: Setup, skipped: string[], problems: Problem[] }} Replayable */
/** @typedef {(until: number) => Frame | null} Advance Returns null once the budget of events is used up. */

/** A larger run gets no result, so that it cannot hold up the next question for minutes. */
const MAX_EVENTS = 3_000_000;
const MAX_OUTCOMES = 20;
const MAX_ROUNDS = 1000;
/** A spread that reaches nobody new for this long has stopped. It is reported a few rounds after its last delivery. */
const STALLED_ROUNDS = 60;
/** The same while nodes still gossip and no link is cut: in a star, the last leaf can wait for hundreds of rounds. */
const UNLUCKY_ROUNDS = 500;
const QUIET_ROUNDS = 3;
const SAMPLES_PER_ROUND = 10;

/**
 * Leaves out the commands that the engine refuses, as when their node is gone. `problems` are those of the settings.
 * @param {Pick<Glue, 'check'>} glue
 * @param {Setup} setup
 * @returns {Replayable}
 */
export function replayable(glue, setup) {
  const problems = glue.check({ ...setup, commands: [] });
  if (problems.length > 0 || glue.check(setup).length === 0) return { setup, skipped: [], problems };
  const skipped = setup.commands.filter((command) => glue.check({ ...setup, commands: [command] }).length > 0);
  const commands = setup.commands.filter((command) => !skipped.includes(command));
  return { setup: { ...setup, commands }, skipped, problems };
}

/**
 * Runs a setup unseen, and returns its outcomes in the order in which they can be seen.
 * @param {Pick<Glue, 'check' | 'Workshop'>} glue
 * @param {Setup} setup
 * @returns {Outcome[]}
 */
export function outcomesOf(glue, setup) {
  const engine = new glue.Workshop(replayable(glue, setup).setup);
  let budget = MAX_EVENTS;
  /** @type {Advance} */
  const advance = (until) => {
    if (until < engine.now()) engine.seek(until);
    else budget -= engine.advance(Math.round(until), Math.max(1, budget));
    return budget > 0 ? engine.frame(engine.now()) : null;
  };
  try {
    const starts = startsOf(engine).slice(0, MAX_OUTCOMES);
    const outcomes = starts.flatMap(({ kind, from }) => {
      const next = starts.find((start) => start.kind === kind && start.from > from);
      const result = MEASURES[kind](framesBetween(advance, from, (next?.from ?? Infinity) - 1), from, engine);
      return result && result.at > from ? [{ kind, from, ...result }] : [];
    });
    return outcomes.sort((a, b) => a.at - b.at);
  } finally {
    engine.free();
  }
}

/**
 * @param {Workshop} engine
 * @returns {Pick<Outcome, 'kind' | 'from'>[]}
 */
function startsOf(engine) {
  const acts = engine.setup().commands.map(readAct);
  const { believes, estimates } = engine.frame(0);
  const timesOf = (/** @type {RegExp} */ verbs) => acts.filter(({ verb }) => verbs.test(verb)).map(({ at }) => at);
  const starts = (/** @type {Outcome['kind']} */ kind, /** @type {number[]} */ times) =>
    [...new Set(times)].map((from) => ({ kind, from }));
  if (estimates.length > 0) return starts('estimate', [0, ...timesOf(/^(inject|read)$/)]);
  const crashes = starts('detection', believes ? timesOf(/^kill$/) : []);
  return [...starts('spread', timesOf(/^inject$/)), ...crashes].sort((a, b) => a.from - b.from);
}

/**
 * @param {Advance} advance
 * @param {number} from
 * @param {number} until
 */
function* framesBetween(advance, from, until) {
  for (let frame = advance(from); frame; ) {
    yield frame;
    if (frame.now >= Math.min(until, from + MAX_ROUNDS * frame.interval)) return;
    frame = advance(Math.min(until, frame.now + frame.interval / SAMPLES_PER_ROUND));
  }
}

/** @typedef {(frames: Iterable<Frame>, from: number, engine: Workshop) => Omit<Outcome, 'kind' | 'from'> | null} Measure */

/** @type {Record<Outcome['kind'], Measure>} */
const MEASURES = {
  spread(frames) {
    /** @type {Frame | undefined} */
    let previous;
    let progressAt = 0;
    /** @type {Frame | undefined} */
    let quiet;
    let hasStopped = false;
    for (const frame of frames) {
      if (frame.up > 0 && frame.knows === frame.up) {
        const heard = frame.heard_at.reduce((last, at, index) => (isUp(frame, index) && at > last ? at : last), 0);
        // The last uninformed node may have crashed instead.
        return { at: heard > (previous?.now ?? Infinity) ? heard : frame.now, isComplete: true, live: frame.up };
      }
      if (!previous || frame.knows > previous.knows) [progressAt, quiet] = [frame.now, undefined];
      previous = frame;
      const rounds = (frame.now - progressAt) / frame.interval;
      if (rounds >= QUIET_ROUNDS) quiet ??= frame;
      hasStopped = frame.cut || spreadingIn(frame) === 0 || rounds > UNLUCKY_ROUNDS;
      if (hasStopped && rounds > STALLED_ROUNDS) break;
    }
    return quiet && hasStopped ? { at: quiet.now, isComplete: false, live: quiet.up, informed: quiet.knows } : null;
  },

  detection(frames, from, engine) {
    for (const frame of frames) {
      const crashes = engine.detection().crashes.filter(({ at }) => at === from);
      const delays = crashes.flatMap(({ all }) => all ?? []);
      if (delays.length === crashes.length)
        return { at: from + Math.max(0, ...delays), isComplete: true, live: frame.up };
      if (crashes.some(({ lasts }) => !lasts)) break;
    }
    return null;
  },

  estimate(frames, from) {
    for (const frame of frames) {
      const { error, now: at, up: live } = frame;
      if (error === null) continue;
      if (accurateIn(frame) === live) return { at, isComplete: true, live };
      if (agreedEstimate(frame) !== null && at > from) return { at, isComplete: false, live, error };
    }
    return null;
  },
};
