/** The worker's side of What if. The engine decides what to measure, when a run is over, and what the runs support. */
import { readSpread, roundsOf } from '../../engine/answer-summary.js';
import { findWithEvidence } from '../find-failure/evidence.js';
import { experimentRequests } from './in-general/experiment-requests.js';

/** @import { Asked, Glue, Sample, Scope, Setup } from '../../engine/types.js' */
/** @typedef {{ round: number, rounds: ReturnType<typeof roundsOf> }} Spread `round` is a length, in microseconds. */

/** @param {() => Glue} glue */
export const whatIfRequests = (glue) => ({
  ...changeRequests(glue),
  ...experimentRequests(glue),
  ...measureRequests(glue),
  ...searchRequests(glue),
  /** @type {(setup: Setup, untilUs: number) => Spread | null} */
  spreadRounds: (setup, untilUs) => spreadRounds(new (glue().Workshop)(setup), untilUs),
});

/**
 * Plays a run and frees it. Returns its update's count after each round, or null if it has no rounds.
 * @param {import('../../engine/types.js').Workshop} engine
 * @param {number} untilUs
 */
function spreadRounds(engine, untilUs) {
  try {
    engine.advance(untilUs, Infinity);
    const record = readSpread(engine);
    return record && { round: record.round, rounds: roundsOf(record, record.round) };
  } finally {
    engine.free();
  }
}

/** @param {() => Glue} glue */
const searchRequests = (glue) => ({
  /** @type {Glue['plan_search']} */
  planSearch: (setup) => glue().plan_search(setup),

  /** @type {Glue['scan_schedules']} */
  scanForFailure: (...args) => glue().scan_schedules(...args),

  /** @param {Parameters<Glue['find_failure']>} args */
  findFailure: (...args) => findWithEvidence(glue(), ...args),
});

/** @param {() => Glue} glue */
const changeRequests = (glue) => ({
  /** @param {Setup} setup */
  protocolsFor: (setup) => glue().protocols_for(setup),
});

/** @param {() => Glue} glue */
const measureRequests = (glue) => ({
  /** @type {Glue['next_seed_count']} */
  nextSeedCount: (events, nodes, seeds, isUndecided) => glue().next_seed_count(events, nodes, seeds, isUndecided),

  /**
   * Also returns `before` as it is measured, without the commands that do not apply to it.
   * @param {Setup} before
   * @param {Setup} after
   * @param {string} name
   */
  question(before, after, name) {
    const { setup } = glue().with_commands(before, before, '');
    return { question: glue().question(setup, after, name), before: setup };
  },

  /** @type {Glue['with_seed']} */
  withSeed: (setup, seed) => glue().with_seed(setup, seed),

  /** @type {Glue['measure']} */
  measure: (setup, scope, first, count) => glue().measure(setup, scope, first, count),

  /**
   * Returns the values with which all commands apply, and a scope that waits long enough for each of them. Its window
   * stays, so that rates are those of the panel.
   * @param {Setup} setup
   * @param {string} name
   * @param {string[]} candidates
   * @param {Scope} scope
   */
  sweepable(setup, name, candidates, scope) {
    const changed = (/** @type {string} */ value) => glue().with_setting(setup, name, value);
    const values = candidates.filter((value) => glue().check(changed(value)).length === 0);
    const horizons = values.map((value) => glue().question(setup, changed(value), name).scope.horizon);
    return { values, scope: { ...scope, horizon: Math.max(scope.horizon, ...horizons) } };
  },

  /**
   * Returns one comparison for each measure.
   * @param {Asked[]} measures
   * @param {Sample[]} before
   * @param {Sample[]} after
   */
  compare(measures, before, after) {
    const column = (/** @type {Sample[]} */ samples, /** @type {number} */ i) =>
      samples.map(({ results }) => results[i]);
    return glue().judge(measures.map((asked, i) => ({ asked, before: column(before, i), after: column(after, i) })));
  },
});
