/** What happened in the run so far, line by line, as the engine tells it: the log reads it, and so does whoever needs the event before. */

/** @import { LogLine } from './types.js' */

const NO_LIMIT = 2 ** 31 - 1;
/** As many lines as the engine keeps. */
const KEPT = 8192;
const TALK = new Set(['message', 'useful', 'redundant', 'lost', 'refused']);

export class Journal {
  /** Oldest first. What nodes say, which fills it in seconds, makes room for what happened to them. @type {readonly LogLine[]} */
  lines = [];
  /** The latest suspicions and crashes, where a part reads them. @type {Pick<import('./types.js').Detection, 'cases' | 'crashes'>} */
  detection = { cases: [], crashes: [] };
  #client;
  /** Index of the next line to ask for. */
  #next = 0;
  /** Grows with each jump to another moment: what was asked for in another past is of no use in this one. */
  #past = 0;

  /** @param {import('./client.js').EngineClient} client */
  constructor(client) {
    this.#client = client;
  }

  /** Reads on to where the run stands. */
  async read() {
    const past = this.#past;
    const lines = (await this.from(this.#next)).filter(({ index }) => index >= this.#next);
    if (past !== this.#past || lines.length === 0) return;
    let spare = this.lines.length + lines.length - KEPT;
    this.lines = [...this.lines, ...lines].filter(({ kind }) => spare <= 0 || !TALK.has(kind) || (spare -= 1, false)).slice(-KEPT);
    this.#next = lines[lines.length - 1].index + 1;
  }

  /**
   * All lines from number `first` on. It takes one request: a busy run logs faster than a series of them can catch up.
   * @param {number} first
   */
  from(first) {
    return this.#client.ask('log', first, NO_LIMIT);
  }

  /** The run stands at `at` now, all that happened then included; what came after is told anew. @param {number} at */
  rewind(at) {
    this.#past += 1;
    this.lines = this.lines.filter(({ at_us: then }) => then <= at);
    this.#next = (this.lines.at(-1)?.index ?? -1) + 1;
  }

  /** When the last event before `clock` happened. @param {number} clock */
  before(clock) {
    return this.lines.findLast(({ at_us: at }) => at < clock)?.at_us;
  }
}
