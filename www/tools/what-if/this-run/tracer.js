/** Keeps the trace of two runs up to date. The pool computes it, so playback never waits. */
import { readAct } from '../../../engine/acts.js';
import { ignoreAbort } from '../../../engine/pool.js';
import { commonPrefixLength } from '../../../session/undo.js';
import { translated } from '../../../words/words.js';

/** @import { Pool } from '../../../engine/pool.js' */
/** @import { Run } from '../../../session/run.js' */
/** @import { Trace } from './trace.js' */

/** A longer trace is requested when playback comes this close to the end of the last one, in microseconds. */
const LEAD_US = 10e6;

/**
 * Returns the time of the first command that two lists do not share, or Infinity.
 * @param {string[]} one
 * @param {string[]} other
 */
function firstDifference(one, other) {
  const shared = commonPrefixLength(one, other);
  const next = [one[shared], other[shared]].filter(Boolean);
  return Math.min(...next.map((command) => readAct(command).at));
}

export class Tracer {
  /** Why the latest request has failed; '' if it has not. */
  problem = '';
  #pool;
  #runs;
  #onTrace;
  /**
   * The latest trace, with each side's commands when it was requested.
   * @type {{ trace: Trace, commands: string[][] } | null}
   */
  #known = null;
  /**
   * The request that is under way.
   * @type {{ commands: string[][], controller: AbortController, done: Promise<void> } | null}
   */
  #request = null;

  /**
   * @param {Pool} pool
   * @param {Run[]} runs Left and right.
   * @param {() => void} onTrace Called when a request has ended.
   */
  constructor(pool, runs, onTrace) {
    this.#pool = pool;
    this.#runs = runs;
    this.#onTrace = onTrace;
  }

  /**
   * Returns when the runs on screen part from those with these commands, or Infinity.
   * @param {string[][]} commands
   */
  #partsFrom(commands) {
    return Math.min(...this.#runs.map(({ history }, side) => firstDifference(history.commands, commands[side])));
  }

  /** The trace of the runs on screen, or null while it is being computed. */
  get current() {
    return this.#known && this.#partsFrom(this.#known.commands) === Infinity ? this.#known.trace : null;
  }

  /**
   * The latest trace, as far as it is true of the runs on screen.
   * @returns {Trace | null}
   */
  get latest() {
    if (!this.#known) return null;
    const { trace, commands } = this.#known;
    return { ...trace, until: Math.min(trace.until, this.#partsFrom(commands) - 1) };
  }

  /** Requests a trace if the commands have changed, or if playback will soon need a longer one. */
  async update() {
    if (this.#request && this.#partsFrom(this.#request.commands) !== Infinity) this.stop();
    const { current } = this;
    const { now } = this.#runs[0].frame;
    if (!this.#request && !current) this.#ask(now);
    else if (!this.#request && current && current.until < now + LEAD_US) this.#ask(2 * (now + LEAD_US));
    if (!current) await this.#request?.done;
  }

  /** @param {number} atLeastUs */
  #ask(atLeastUs) {
    const commands = this.#runs.map(({ history }) => history.commands);
    const setups = this.#runs.map(({ setup }, side) => ({ ...setup, commands: commands[side], branches: [] }));
    const controller = new AbortController();
    const done = this.#pool
      .ask(controller.signal, 'traceBoth', setups, atLeastUs)
      .then((trace) => {
        if (controller.signal.aborted) return;
        this.#known = { trace, commands };
        this.#request = null;
      }, ignoreAbort)
      .catch(({ message }) => {
        // The request stays in place, so that it is not repeated with every frame.
        this.problem = translated(message);
      })
      .finally(this.#onTrace);
    this.#request = { commands, controller, done };
  }

  /** Cancels the request that is under way. */
  stop() {
    this.problem = '';
    this.#request?.controller.abort();
    this.#request = null;
  }
}
