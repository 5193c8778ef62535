/** Runs both sides of a change over the same seeds, in the pool, and has the engine compare them. */
import { roundOf, usesRounds } from '../../../engine/rounds.js';
import { typicalOf } from './typical.js';

/** @import { Comparison, Measured, Question, Sample, Setup } from '../../../engine/types.js' */
/** @typedef {{ pool: import('../../../engine/pool.js').Pool, cache: SampleCache, signal: AbortSignal }} Context */

/** The progress bar's total until the first seed has shown how many the engine's budget allows. */
const USUAL_SEEDS = 20;
/** The stage plays the most typical of this many seeds. The number is fixed, so that every machine plays the same. */
const FIRST_SEEDS = 9;
/** Cheap runs share a request, up to this many events, because each answer can wait a frame for the page. */
const BATCH_EVENTS = 100_000;
const MAX_CACHED_SETUPS = 32;
const SEED_RANGE = 2 ** 32;
/** The measures of how long an update spreads. */
export const SPREAD_TIMES = ['spread-time', 'last-delivery'];

/**
 * Groups the missing samples into requests for consecutive seeds.
 * @param {Sample[]} samples
 * @param {number} seeds
 */
function batchesOf(samples, seeds) {
  const size = samples[0] ? Math.floor(BATCH_EVENTS / samples[0].events) : 1;
  /** @type {{ index: number, count: number }[]} */
  const batches = [];
  for (let index = 0; index < seeds; index += 1) {
    if (samples[index]) continue;
    const last = batches.at(-1);
    if (last && last.index + last.count === index && last.count < size) last.count += 1;
    else batches.push({ index, count: 1 });
  }
  return batches;
}

/**
 * Counts the samples of a list that may have gaps.
 * @param {Sample[]} samples
 */
const countOf = (samples) => samples.filter(Boolean).length;

/** @type {(setup: Setup, index: number) => number} */
const seedOf = (setup, index) => (Number(setup.seed) + index) % SEED_RANGE;

/**
 * Runs the seeds that the sides still lack, the lowest first.
 * @param {{ setup: Setup, samples: Sample[] }[]} sides
 * @param {number} seeds
 * @param {Question['scope']} scope
 * @param {Context} context
 */
async function fillSides(sides, seeds, scope, { pool, signal }) {
  const batches = sides.flatMap((side) => batchesOf(side.samples, seeds).map((batch) => ({ ...side, ...batch })));
  const jobs = batches.sort((a, b) => a.index - b.index).values();
  const work = async () => {
    for (const { setup, samples, index, count } of jobs) {
      const batch = await pool.ask(signal, 'measure', setup, scope, seedOf(setup, index), count);
      for (const [offset, sample] of batch.entries()) samples[index + offset] = sample;
    }
  };
  await Promise.all(Array.from({ length: pool.sizeBesideStage }, work));
}

/**
 * Returns a time in whole rounds.
 * @param {Measured} result In seconds.
 * @param {number} length Of a round, in microseconds.
 */
export const countedInRounds = (result, length) =>
  result.value ? { ...result, value: roundOf(Math.round(result.value * 1e6), length) } : result;

/**
 * Rounds up a median that lies between two rounds.
 * @param {Measured} median
 */
export const wholeMedian = (median) => ({ ...median, value: median.value && Math.ceil(median.value) });

/**
 * Rounds up both medians. If that hides a difference, the means show it.
 * @param {Comparison} comparison
 * @returns {Comparison}
 */
function withWholeMedians(comparison) {
  const [before, after] = [comparison.before, comparison.after].map(wholeMedian);
  const isHidden = comparison.basis === 'median' && before.value === after.value;
  return { ...comparison, before, after, basis: isHidden ? 'mean' : comparison.basis };
}

/** The samples of recent setups, so that the previous value is not run again. */
export class SampleCache {
  /** @type {Map<string, Sample[]>} */
  #samples = new Map();

  /**
   * Returns the list to fill, by position after the setup's own seed. It may have gaps.
   * @param {Setup} setup
   * @param {Question['scope']} scope
   */
  of({ protocol, nodes, seed, topology, knobs, commands, program }, scope) {
    const sortedKnobs = Object.entries(knobs).sort();
    const key = JSON.stringify([
      protocol,
      Number(nodes),
      Number(seed),
      topology,
      sortedKnobs,
      commands,
      program,
      scope,
    ]);
    const samples = this.#samples.get(key) ?? [];
    this.#samples.delete(key);
    this.#samples.set(key, samples);
    if (this.#samples.size > MAX_CACHED_SETUPS) this.#samples.delete([...this.#samples.keys()][0]);
    return samples;
  }
}

export class Measurement {
  /**
   * Null until the engine has chosen the measures.
   * @type {Question | null}
   */
  question = null;
  /** How many seeds are being run. */
  seeds = USUAL_SEEDS;
  /**
   * One for each measure; null until all runs are done.
   * @type {Comparison[] | null}
   */
  comparisons = null;
  /** Why the engine could not measure, or ''. */
  problem = '';
  /** The run with the new value. */
  setup;
  /** The run with the old value. */
  previous;
  /** The index of the sample that the stage plays. */
  played = 0;
  /**
   * The typical spreads with the new value and with the old one, if a spread is measured.
   * @type {(import('../requests.js').Spread | null)[]}
   */
  spreads = [];
  /**
   * The measure that is counted in synchronous rounds, and their length. In seconds, it would include the wait for the
   * first round, which depends on the moment of the click.
   * @type {{ index: number, length: number } | null}
   */
  inRounds = null;
  /**
   * The new value comes first.
   * @type {{ setup: Setup, samples: Sample[] }[]}
   */
  #sides = [];

  /**
   * @param {Setup} setup
   * @param {Setup} previous
   */
  constructor(setup, previous) {
    this.setup = setup;
    this.previous = previous;
  }

  /** The samples so far, with gaps for those to come. */
  get after() {
    return this.#samplesOf(0);
  }

  get before() {
    return this.#samplesOf(1);
  }

  /** @param {number} side */
  #samplesOf(side) {
    const samples = this.#sides[side]?.samples.slice(0, this.seeds) ?? [];
    if (!this.inRounds) return samples;
    const { index, length } = this.inRounds;
    /** @type {(result: Measured, i: number) => Measured} */
    const convert = (result, i) => (i === index ? countedInRounds(result, length) : result);
    return samples.map((sample) => ({ ...sample, results: sample.results.map(convert) }));
  }

  /** How many seeds have been run on all sides. */
  get seedsDone() {
    const [first, ...others] = this.#sides;
    return first ? this.after.filter((_, index) => others.every(({ samples }) => samples[index])).length : 0;
  }

  /** The share of all runs that are done, from 0 to 1. */
  get share() {
    return (countOf(this.after) + countOf(this.before)) / (2 * this.seeds);
  }

  /** The progress of the runs from which the typical one is chosen. */
  get firstRuns() {
    const total = Math.min(FIRST_SEEDS, this.seeds);
    return { done: countOf(this.after.slice(0, total)), total };
  }

  /**
   * Rejects when `signal` aborts. Runs nothing if the question offers a missing action.
   * @param {string} setting
   * @param {Context} context
   * @param {(typical: Setup) => unknown} [onTypical] Receives a typical run with the new value, before the verdicts.
   */
  async run(setting, context, onTypical) {
    const { pool, cache, signal } = context;
    const { question, before } = await pool.ask(signal, 'question', this.previous, this.setup, setting);
    this.question = question;
    this.previous = before;
    if (question.offer || question.measures.length === 0) {
      await onTypical?.(this.setup);
      return;
    }
    const setups = [this.setup, before];
    this.#sides = setups.map((setup) => ({ setup, samples: cache.of(setup, question.scope) }));
    const fill = (/** @type {number} */ seeds, sides = this.#sides) => fillSides(sides, seeds, question.scope, context);

    await fill(1);
    const spread = question.measures.findIndex(({ id }) => SPREAD_TIMES.includes(id));
    if (spread >= 0) await this.#findRounds(spread, context);
    const events = this.#sides.reduce((sum, { samples }) => sum + samples[0].events, 0);
    const nodes = Math.max(...setups.map((setup) => Number(setup.nodes)));
    this.seeds = await pool.ask(signal, 'nextSeedCount', events, nodes, 1, false);

    const firstSeeds = this.firstRuns.total;
    const typicalRun = async (/** @type {number} */ side) => {
      await fill(firstSeeds, [this.#sides[side]]);
      const index = typicalOf(this.#samplesOf(side).slice(0, firstSeeds));
      const setup = await pool.ask(signal, 'withSeed', setups[side], seedOf(setups[side], index));
      return { index, setup, results: this.#samplesOf(side)[index].results };
    };
    const played = await typicalRun(0);
    this.played = played.index;
    await onTypical?.(played.setup);
    if (spread >= 0) {
      const runs = [played, await typicalRun(1)];
      this.spreads = await Promise.all(
        runs.map(({ setup, results }) => pool.ask(signal, 'spreadRounds', setup, results[spread].at)),
      );
    }

    for (;;) {
      await fill(this.seeds);
      const comparisons = await pool.ask(signal, 'compare', question.measures, this.before, this.after);
      const isUndecided = comparisons.some((one) => one.needs_more);
      const more = await pool.ask(signal, 'nextSeedCount', events, nodes, this.seeds, isUndecided);
      if (more === this.seeds) {
        this.comparisons = comparisons.map((one, i) => (i === this.inRounds?.index ? withWholeMedians(one) : one));
        return;
      }
      this.seeds = more;
    }
  }

  /**
   * Counts a spread's time in rounds, if both sides have synchronous rounds of one length.
   * @param {number} index Of its measure.
   * @param {Context} context
   */
  async #findRounds(index, { pool, signal }) {
    if (!this.#sides.every(({ setup }) => usesRounds(setup.knobs))) return;
    const [own, earlier] = await Promise.all(
      this.#sides.map(({ setup, samples }) => pool.ask(signal, 'spreadRounds', setup, samples[0].results[index].from)),
    );
    if (own && own.round === earlier?.round) this.inRounds = { index, length: own.round };
  }
}
