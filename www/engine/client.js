/**
 * The page's side of the worker: a promise per request.
 *
 * An engine that breaks is replaced by another, in which the run is made once more, up to the last moment that was on screen. What broke it is
 * refused; what else was asked for is asked again. So a run is never lost, unless it can't be made twice.
 */
import { Past } from './past.js';
import { BROKEN } from './problem.js';

/** @import { Problem, Snapshot, WorkerApi } from './types.js' */
/** @typedef {{ name: string, args: unknown[], since: number, progress?: number, resolve: (value: any) => void, reject: (reason: Error) => void }} Request */

/** Who breaks so often within so many milliseconds is given up: something breaks it wherever it stands. */
const OFTEN = 3;
const SOON_MS = 10_000;

/** Something was refused, with the sentence to show and the field that it is about. */
export class Refusal extends Error {
  /** @param {Problem} problem */
  constructor({ field, message, candidates, off, remarks }) {
    super(message);
    this.field = field;
    this.candidates = candidates;
    this.off = off;
    this.remarks = remarks;
  }
}

export class EngineClient {
  /** Oldest first. @type {Map<number, Request>} */
  #waiting = new Map();
  #lastId = 0;
  /** The engine can't be brought back: it answers nothing sensible any more. */
  broken = false;
  /** Describes the crash for which the engine was last replaced; '' if the user canceled a request instead. */
  crash = '';
  /** Called when the run was made once more, with the moment at which it stands. @type {(snapshot: Snapshot) => void} */
  revived = () => {};
  /** Called for each request and each answer. @type {() => void} */
  onTraffic = () => {};
  #hire;
  /** @type {Worker} */
  #worker;
  #past = new Past();
  /** What the engine was opened with. @type {unknown[]} */
  #opened = [];
  #reviving = false;
  /** When it was brought back, by the wall clock. @type {number[]} */
  #revivals = [];

  /** @param {() => Worker} hire  Starts a worker. */
  constructor(hire) {
    this.#hire = hire;
    this.#worker = this.#employ();
  }

  /**
   * @template {keyof WorkerApi} Name
   * @param {Name} name
   * @param {Parameters<WorkerApi[Name]>} args
   * @returns {Promise<Awaited<ReturnType<WorkerApi[Name]>>>}
   */
  ask(name, ...args) {
    return this.#request(name, args, !this.#reviving);
  }

  /** How long the engine has been at the oldest request, in milliseconds. */
  get busyMs() {
    const [oldest] = this.#waiting.values();
    return oldest ? performance.now() - oldest.since : 0;
  }

  /** The completed fraction of a long seek, while one is under way. */
  get progress() {
    return [...this.#waiting.values()].find(({ progress }) => progress !== undefined)?.progress;
  }

  /** Ends the worker amid whatever it does; what waits is told. */
  end() {
    this.#worker.terminate();
    this.#fail('the engine was stopped');
  }

  /** Ends the worker amid the oldest request, which is refused, and brings the run back to where it stood. */
  async revive() {
    const [oldest] = this.#waiting.keys();
    this.crash = '';
    await this.#replace(oldest, 'The request took too long and was canceled.');
  }

  #employ() {
    const worker = this.#hire();
    worker.addEventListener('message', ({ data }) => worker === this.#worker && this.#settle(data));
    worker.addEventListener('error', ({ message }) => worker === this.#worker && this.#fail(message || 'the engine could not be started'));
    return worker;
  }

  /** @param {string} name @param {unknown[]} args @param {boolean} now  Else it waits until somebody posts it. @returns {Promise<any>} */
  #request(name, args, now) {
    const id = ++this.#lastId;
    this.onTraffic();
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { name, args, since: performance.now(), resolve, reject });
      if (now) this.#worker.postMessage({ id, name, args });
    });
  }

  /** @param {{ id: number, value?: any, problem?: Problem, progress?: number }} answer */
  #settle({ id, value, problem, progress }) {
    this.onTraffic();
    if (progress !== undefined) return this.#noteProgress(id, progress);
    if (problem?.field === BROKEN) {
      this.crash = problem.message;
      this.#replace(id, problem.message);
      return;
    }
    const request = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (!request) return;
    if (problem) return request.reject(new Refusal(problem));
    if (request.name === 'open') this.#opened = request.args;
    this.#past.note(request.name, request.args, value);
    request.resolve(value);
  }

  /**
   * An engine that makes progress is not stuck, however long its requests have waited.
   * @param {number} id
   * @param {number} progress
   */
  #noteProgress(id, progress) {
    for (const [key, request] of this.#waiting) {
      request.since = performance.now();
      if (key === id) request.progress = progress;
    }
  }

  /** Puts another engine in the place of one that broke at request `id`. @param {number} id @param {string} why */
  async #replace(id, why) {
    const culprit = this.#waiting.get(id);
    this.#waiting.delete(id);
    this.#worker.terminate();
    const now = performance.now();
    this.#revivals = [...this.#revivals.filter((when) => now - when < SOON_MS), now];
    let snapshot = null;
    if (this.#reviving || this.#revivals.length > OFTEN) {
      this.broken = true;
      this.#fail(why);
    } else snapshot = await this.#revived();
    // The clock asked for time to pass. It stands still now, where the run stands.
    if (snapshot && culprit?.name === 'advance') culprit.resolve(snapshot);
    else culprit?.reject(new Refusal({ field: BROKEN, message: why }));
  }

  /** Another engine, with the run as it stood; what waits is asked again. @returns {Promise<Snapshot | null>} null if there is no run */
  async #revived() {
    this.#reviving = true;
    this.#worker = this.#employ();
    const snapshot = await this.#replay().catch(() => null);
    this.#reviving = false;
    if (snapshot) this.revived(snapshot);
    for (const [id, { name, args, resolve }] of this.#waiting) {
      if (snapshot && name === 'advance') {
        this.#waiting.delete(id);
        resolve(snapshot);
      } else this.#worker.postMessage({ id, name, args });
    }
    return snapshot;
  }

  /** The run once more, up to where it stood; null if there was none. @returns {Promise<Snapshot | null>} */
  async #replay() {
    await this.#request('open', this.#opened, true);
    /** @type {Snapshot | null} */
    let snapshot = null;
    for (const [name, ...args] of this.#past.way) snapshot = Object.assign(snapshot ?? {}, await this.#request(name, args, true));
    return snapshot;
  }

  /** A worker that died answers nothing more, so everything that waits is told. @param {string} why */
  #fail(why) {
    const reason = new Error(why);
    for (const { reject } of this.#waiting.values()) reject(reason);
    this.#waiting.clear();
  }
}

/** The worker of the unbundled page. */
export function moduleWorker() {
  return new Worker(new URL('../worker.js', import.meta.url), { type: 'module' });
}
