/** Makes the runs that a question about a cluster asks for, in workers. Which, and what they come to, says the engine: `src/advise/search.rs`. */
import { ignoreAbort } from '../../engine/pool.js';
import { sweep } from '../lab/sweep.js';

/** @import { App } from '../../app.js' */
/** @import { Asked } from './address.js' */
/** @import { ClusterFound as Found, ClusterStage as Stage, ClusterStep as Step } from '../../engine/types.js' */

export class Asking {
  /** What is known so far. @type {Step} */
  step;
  /** @readonly */
  asked;
  /** How many runs have reached a limit of the simulator. */
  limitedRuns = 0;
  #app;
  #running = new AbortController();
  #tell;
  /** Of each variant; the first is the configuration as it is. @type {Found[]} */
  #found = [];
  #asks = false;

  /** @param {App} app @param {Asked} asked @param {Step} step  What is said of it before any run. @param {() => void} tell  Something has come. */
  constructor(app, asked, step, tell) {
    this.#app = app;
    this.asked = { ...asked };
    this.step = step;
    this.#tell = tell;
  }

  stop() {
    this.#running.abort();
  }

  /** Seconds from each crash until all knew. @param {number} variant */
  times(variant) {
    return (this.#found[variant]?.crash ?? []).map(([time]) => time).filter((time) => !Number.isNaN(time)).sort((one, other) => one - other);
  }

  /** @param {boolean} [searches]  Whether other values are tried, too. */
  async run(searches = true) {
    while (this.step.next && !this.#running.signal.aborted && (searches || this.step.next.event !== 'trial')) {
      await this.#make(this.step.next).catch(ignoreAbort);
      await this.#ask();
    }
    this.#running.abort();
  }

  /** @param {Stage} stage */
  async #make({ event, variants, setups, until, first, runs }) {
    const { metrics } = this.#app.catalog;
    const columns = this.step.measures.map((name) => metrics.findIndex((metric) => metric.name === name));
    const limits = metrics.findIndex(({ name }) => name === 'limits_reached');
    const { pool } = this.#app;
    // Nothing plays meanwhile, so all workers are for the answer.
    await sweep(pool, setups, { first, runs, until, workers: pool.size, signal: this.#running.signal }, (place, rows) => {
      for (let at = 0; at < rows.length; at += metrics.length + 1) {
        this.#of(variants[place])[event].push(columns.map((column) => rows[at + column]));
        if (rows[at + limits] > 0) this.limitedRuns += 1;
      }
      if (!this.#asks && variants[0] === 0) this.#ask();
    });
  }

  /** @param {number} variant */
  #of(variant) {
    while (this.#found.length <= variant) this.#found.push({ crash: [], trial: [], calm: [], pause: [] });
    return this.#found[variant];
  }

  async #ask() {
    this.#asks = true;
    const step = await this.#app.client.ask('advise', this.asked, this.#found);
    this.#asks = false;
    if (this.#running.signal.aborted) return;
    this.step = step;
    this.#tell();
  }
}
