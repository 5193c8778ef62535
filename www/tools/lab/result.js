/**
 * A sweep's question with its runs. All that the Lab shows, saves or copies comes from here, never from the form. The Lab
 * and `gossip-lab` both get their setups from the engine's `Registry::experiment`.
 */
import { specialZero } from '../../captions/zeros.js';
import { amountOf } from '../../engine/amount.js';
import { durationUs } from '../../engine/pace.js';
import { usesRounds } from '../../session/setup.js';
import { countedInRounds, SPREAD_TIMES, wholeMedian } from '../what-if/in-general/measurement.js';
import { METRIC_PREFIX } from './question.js';
import { column, sweepCsv, unitOf } from './results.js';
import { sweep } from './sweep.js';
import { valuesIn } from './values.js';

/** @import { Lease, Pool } from '../../engine/pool.js' */
/** @import { Expected, Knob, Measured, Metric, Protocol, Setup } from '../../engine/types.js' */
/** @import { Point, Question, Reading, TableRow } from './types.js' */

/** The theory of this metric also holds for the time that one update takes to reach everyone. */
const CONVERGENCE = 'rounds_to_all';

export class Result {
  /** @type {'running' | 'done' | 'canceled'} */
  state = 'running';
  question;
  protocol;
  /** What if's measures that suit the commands, whether or not they were taken. */
  offered;
  /** The commands, with the size that they were written for. */
  scenario;
  /**
   * The measures that are taken. Null if the sweep takes the catalog's metrics instead.
   * @type {import('../../engine/types.js').Scope | null}
   */
  scope = null;
  /** The id of the measure or metric to show. */
  shown;
  /** @type {Point[]} */
  points;
  #metrics;

  /**
   * Rejects with the engine's refusal if the question is invalid.
   * @param {Lease} worker
   * @param {Question} question
   * @param {{ protocol: Protocol, metrics: Metric[] }} catalog
   */
  static async plan(worker, question, catalog) {
    return new Result(question, await worker.ask('planSweep', question), catalog);
  }

  /**
   * @param {Question} question
   * @param {ReturnType<import('../../engine/types.js').WorkerApi['planSweep']>} plan
   * @param {{ protocol: Protocol, metrics: Metric[] }} catalog
   */
  constructor(question, { cells, zeros, ignored, offered, windows, window, horizon, scenario }, { protocol, metrics }) {
    this.question = question;
    this.protocol = protocol;
    this.offered = offered;
    this.scenario = scenario;
    this.points = cells.map((cell, i) => ({
      cell,
      zeros: zeros[i],
      ignored: ignored[i],
      rows: [],
      samples: [],
      runs: 0,
    }));
    this.#metrics = metrics;
    this.shown = question.measure;
    if (question.measure.startsWith(METRIC_PREFIX)) return;
    const wanted = question.measures ?? [question.measure];
    const suited = wanted.flatMap((id) => offered.find((asked) => asked.id === id)?.id ?? []);
    const measures = suited.length > 0 ? suited : [offered[0].id];
    const shared = question.window ?? window;
    // A harm needs time to happen. As in What if, an extra one must not move the window of the other measures.
    const ownWindows = offered.flatMap(({ id, is_harm: isHarm, is_extra: isExtra }, i) => {
      const needsOwn = (isHarm && windows[i] > shared) || (isExtra && measures.length > 1);
      return needsOwn && measures.includes(id) ? { measure: id, window: windows[i] } : [];
    });
    this.scope = {
      measures,
      window: shared,
      own_windows: ownWindows,
      horizon: question.horizon ? Math.round(durationUs(question.horizon)) : horizon,
    };
    if (!this.has(this.shown)) [this.shown] = this.scope.measures;
  }

  /**
   * Returns whether another result has the same runs, and has measured something else.
   * @param {Result} other
   */
  complements(other) {
    const runsOf = (/** @type {Result} */ { points, question }) =>
      JSON.stringify([points.map(({ cell }) => cell), question.runs]);
    // The form holds one time limit for all measures.
    const hasOtherLimit = this.scope && other.scope && this.question.horizon !== other.question.horizon;
    return runsOf(this) === runsOf(other) && !hasOtherLimit && !this.has(other.shown);
  }

  /** The knob that has several values, or ''. */
  get varied() {
    return valuesIn(this.question.values).length > 1 ? this.question.knob : '';
  }

  get runsDone() {
    return this.points.reduce((sum, { runs }) => sum + runs, 0);
  }

  get runsWanted() {
    return this.points.length * Number(this.question.runs);
  }

  /** How many runs have reached a limit of the simulator. */
  get limitedRuns() {
    const isLimited = this.scope
      ? this.points.flatMap(({ samples }) => samples.map(({ limits }) => limits.length > 0))
      : this.points.flatMap((point) =>
          this.#resultsOf(point, `${METRIC_PREFIX}limits_reached`).map(({ value }) => value),
        );
    return isLimited.filter(Boolean).length;
  }

  /**
   * The ids of all that is taken, in the order of the CSV.
   * @returns {string[]}
   */
  get #ids() {
    return this.scope?.measures ?? this.#metrics.map(({ name }) => METRIC_PREFIX + name);
  }

  /** @param {string} id */
  has(id) {
    return this.#ids.includes(id);
  }

  /**
   * Returns whether any point's runs use a setting.
   * @param {string} name
   */
  uses(name) {
    return this.points.some(({ ignored }) => !ignored.includes(name));
  }

  /**
   * Returns a setting's value in a cell.
   * @param {Setup} setup
   * @param {string} name
   */
  valueIn({ knobs }, name) {
    return knobs[name] ?? this.protocol.knobs.find((knob) => knob.name === name)?.default ?? '';
  }

  /**
   * Returns what a setting stands for at the points where it is a special zero, if there are any. Its value is a range
   * if it differs among them.
   * @param {string} name
   */
  zeroIn(name) {
    const found = this.points.flatMap(
      ({ cell, zeros }) => specialZero(zeros, name, this.valueIn(cell.setup, name)) ?? [],
    );
    const values = [...new Set(found.map(({ value }) => value ?? ''))].sort((a, b) => amountOf(a) - amountOf(b));
    return values.length > 1 ? { ...found[0], value: `${values[0]}..${values.at(-1)}` } : found.at(0);
  }

  /**
   * Rejects when `signal` aborts, and keeps the runs so far.
   * @param {Pool} pool
   * @param {AbortSignal} signal
   * @param {() => void} onProgress
   */
  async run(pool, signal, onProgress) {
    const { setup, runs, until } = this.question;
    const plan = { first: Number(setup.seed), runs: Number(runs), workers: pool.sizeBesideStage, signal };
    const setups = this.points.map(({ cell }) => cell.setup);
    await sweep(pool, setups, { ...plan, until: this.scope ?? until }, (cell, batch, count) => {
      const point = this.points[cell];
      if (Array.isArray(batch)) point.samples.push(...batch);
      else point.rows.push(batch);
      point.runs += count;
      onProgress();
    });
    this.state = 'done';
  }

  /**
   * Returns one measure or metric of a point's runs, in the engine's units.
   * @param {Point} point
   * @param {string} id
   * @returns {Measured[]}
   */
  #resultsOf(point, id) {
    const index = this.#ids.indexOf(id);
    if (this.scope) return point.samples.map(({ results }) => results[index]);
    return Array.from(column(point, index, this.#metrics.length + 1), (value) => {
      const missing = Number.isNaN(value) ? 'none' : 'not-within';
      const result = Number.isFinite(value) ? { kind: 'value', value } : { kind: missing, value: null };
      return /** @type {Measured} */ ({ ...result, reason: null, from: 0, at: 0 });
    });
  }

  /** The length of a round in microseconds, if all points have the same synchronous rounds. */
  get #round() {
    const lengthIn = (/** @type {Setup} */ setup) =>
      usesRounds({ clock: this.valueIn(setup, 'clock') }) ? Math.round(durationUs(this.valueIn(setup, 'interval'))) : 0;
    const lengths = new Set(this.points.map(({ cell }) => lengthIn(cell.setup)));
    return lengths.size === 1 ? [...lengths][0] : 0;
  }

  /**
   * Returns each point's results of a measure or metric with their statistics, in the unit that is shown.
   * @param {Lease} worker
   * @param {string} id
   */
  async #shownStatistics(worker, id) {
    const round = SPREAD_TIMES.includes(id) ? this.#round : 0;
    const convert = (/** @type {Measured} */ result) => (round ? countedInRounds(result, round) : result);
    const columns = this.points.map((point) => this.#resultsOf(point, id).map(convert));
    const statistics = (await worker.ask('pointStatistics', columns)).map(({ median, summary }, i) => ({
      results: columns[i],
      median: median && round ? wholeMedian(median) : median,
      summary,
    }));
    return { statistics, isInRounds: round > 0 };
  }

  /**
   * Returns the statistics of the shown measure, for the runs so far.
   * @param {Lease} worker
   * @returns {Promise<Reading>}
   */
  async read(worker) {
    const { shown: id, points, state, runsDone } = this;
    const measured = points.map((point) => ({ setup: point.cell.setup, results: this.#resultsOf(point, id) }));
    const width = this.#metrics.length + 1;
    const capped = points.map((point) => column(point, width - 1, width).filter(Boolean).length);
    const { statistics, isInRounds } = await this.#shownStatistics(worker, id);
    const asked = this.offered.find((one) => one.id === id);
    const mayHavePauses = asked && state === 'done' && !this.question.isExperiment;
    return {
      result: this,
      id,
      state,
      runsDone,
      laterCommand: mayHavePauses ? await worker.ask('laterCommand', asked.id, measured) : null,
      asked: asked && { ...asked, unit: isInRounds ? 'rounds' : asked.unit },
      metric: this.#metrics.find(({ name }) => METRIC_PREFIX + name === id),
      points: statistics.map((one, i) => ({ ...one, cell: points[i].cell, capped: capped[i], expected: null })),
    };
  }

  /**
   * Returns a reading with what theory expects, and whether that is for nodes that never stop.
   * @param {Pool} pool
   * @param {AbortSignal} signal
   * @param {Reading} reading
   * @returns {Promise<Reading>}
   */
  async withTheory(pool, signal, reading) {
    const { setup, knob, until } = this.question;
    const isSpread = reading.id === 'spread-time' && reading.asked?.unit === 'rounds';
    if (!reading.metric && !isSpread) return reading;
    // No formula covers a stop rule, but the preset's lets nodes send for so long that it hardly slows the spread.
    const isPreset = !['stop', 'k'].some((name) => name in setup.knobs || name === knob);
    const dropsStopRule = isSpread && isPreset && this.points.some(({ cell }) => 'stop' in cell.setup.knobs);
    /** @type {(cell: Setup) => Promise<Expected>} */
    const ask = (cell) => {
      const { stop: _, ...others } = cell.knobs;
      const model = dropsStopRule ? { ...cell, knobs: others } : cell;
      return pool.ask(signal, 'expected', model, isSpread ? '' : until, reading.metric?.name ?? CONVERGENCE);
    };
    const theory = await Promise.all(reading.points.map(({ cell }) => ask(cell.setup)));
    // Theory for only some of the lines would look like a summary of all.
    if (isSpread && theory.some(({ value }) => value !== null) && theory.some(({ value }) => value === null))
      return reading;
    // The leading terms would crowd a chart that is made for a slide.
    const expected = isSpread ? theory.map((one) => ({ ...one, leading: null })) : theory;
    return {
      ...reading,
      dropsStopRule,
      points: reading.points.map((point, i) => ({ ...point, expected: expected[i] })),
    };
  }

  /** @param {Lease} worker */
  async csv(worker) {
    const byId = await Promise.all(
      this.#ids.map((id, index) => (this.scope ? this.#measureRows(worker, id) : this.#metricRows(worker, index))),
    );
    const byPoint = this.points.map((_, i) => byId.map((rows) => rows[i]));
    return sweepCsv(this.#withColumns(), byPoint);
  }

  /**
   * Returns a measure's row of the saved table, for each point.
   * @param {Lease} worker
   * @param {string} name
   * @returns {Promise<TableRow[]>}
   */
  async #measureRows(worker, name) {
    const unit = this.offered.find(({ id }) => id === name)?.unit ?? '';
    const columns = this.points.map((point) => this.#resultsOf(point, name));
    const shown = await this.#shownStatistics(worker, name);
    return (await worker.ask('pointStatistics', columns)).map(({ summary }, i) => {
      const rounds = shown.isInRounds ? shown.statistics[i].median?.value : null;
      return { name, summary, runs: columns[i].length, unit, rounds };
    });
  }

  /**
   * Returns a metric's row of the saved table, for each point.
   * @param {Lease} worker
   * @param {number} index The metric's position in the catalog.
   * @returns {Promise<TableRow[]>}
   */
  async #metricRows(worker, index) {
    const metric = this.#metrics[index];
    const columns = this.points.map((point) => column(point, index, this.#metrics.length + 1));
    return (await worker.ask('summaries', columns)).map((summary, i) => {
      const { cell, runs } = this.points[i];
      const unit = unitOf(metric, [cell], (knob) => this.valueIn(cell.setup, knob));
      return { name: metric.name, summary, runs, unit, rounds: unit === 'rounds' ? summary?.p50 : null };
    });
  }

  /** Returns the cells with a column for each setting that varies, and then for each that is not at its default. */
  #withColumns() {
    const cells = this.points.map(({ cell }) => cell);
    const { varied } = this;
    const isSet = (/** @type {Knob} */ { name, default: usual }) =>
      name !== varied && cells.some(({ setup }) => this.valueIn(setup, name) !== usual);
    const others = this.protocol.knobs.filter(isSet).map(({ name }) => name);
    return cells.map(({ setup, chosen }) => ({
      setup,
      chosen: [
        ...chosen.filter(([name]) => name === 'nodes' || name === varied),
        ...others.sort().map((name) => /** @type {[string, string]} */ ([name, this.valueIn(setup, name)])),
      ],
    }));
  }
}
