/**
 * Workers for everything that only computes, so that the engine of the run on screen never waits for it. The pool grows
 * on demand. A task takes an `AbortSignal`, and a canceled request that does not finish in time loses its worker. Only a
 * second run that is drawn, as in This run, gets a worker of its own, from `app.another()`.
 */

/** @import { EngineClient } from './client.js' */
/** @import { WorkerApi } from './types.js' */
/** @typedef {Pick<EngineClient, 'ask'>} Lease A worker that one task has to itself. */
/**
 * @typedef {object} Job
 * @property {(worker: Lease) => Promise<any>} task
 * @property {AbortSignal | undefined} signal
 * @property {(value: any) => void} resolve
 * @property {(reason: unknown) => void} reject
 */

/** More workers would only wait for memory. */
const MAX_WORKERS = 16;
/** A canceled request gets this long to finish, because replacing its worker costs about as much. */
const GRACE_MS = 200;
/** A worker never returns its memory, so only a few are kept after this long without work. */
const IDLE_MS = 10_000;
const KEPT_WORKERS = 2;

export class Pool {
  /** The most workers at a time. At least two, so that one long task does not hold up all others. */
  size;
  /** How many workers to use while the stage is drawn: one core is left to the page. */
  sizeBesideStage;
  #startWorker;
  /** @type {Job[]} */
  #queue = [];
  /** @type {EngineClient[]} */
  #idle = [];
  #starting = 0;
  /** Workers that have started, whether idle or not. */
  #started = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #idleTimer;

  /**
   * @param {() => Promise<{ client: EngineClient }>} startWorker
   * @param {number} [cores]
   */
  constructor(startWorker, cores = navigator.hardwareConcurrency || 1) {
    this.#startWorker = startWorker;
    this.size = Math.min(MAX_WORKERS, Math.max(2, cores));
    this.sizeBesideStage = this.size - 1;
  }

  /** Starts the first worker before anybody has to wait for it. */
  prepare() {
    if (this.#started + this.#starting === 0) this.#grow();
  }

  /**
   * Runs a task on the next free worker. When `signal` aborts, this rejects with its reason at once, and the task's
   * requests stop. A task must not wait for another task of the pool.
   * @template Value
   * @param {(worker: Lease) => Promise<Value>} task
   * @param {AbortSignal} [signal]
   * @returns {Promise<Value>}
   */
  async run(task, signal) {
    signal?.throwIfAborted();
    let onAbort = () => {};
    try {
      return await new Promise((resolve, reject) => {
        const job = { task, signal, resolve, reject };
        onAbort = () => {
          this.#queue = this.#queue.filter((other) => other !== job);
          reject(signal?.reason);
        };
        signal?.addEventListener('abort', onAbort);
        this.#queue.push(job);
        this.#dispatch();
      });
    } finally {
      signal?.removeEventListener('abort', onAbort);
    }
  }

  /**
   * Sends one request to the next free worker.
   * @template {keyof WorkerApi} Name
   * @param {AbortSignal | undefined} signal
   * @param {Name} name
   * @param {Parameters<WorkerApi[Name]>} args
   */
  ask(signal, name, ...args) {
    return this.run((worker) => worker.ask(name, ...args), signal);
  }

  #dispatch() {
    while (this.#queue.length > 0 && this.#idle.length > 0) {
      this.#work(/** @type {EngineClient} */ (this.#idle.pop()), /** @type {Job} */ (this.#queue.shift()));
    }
    // The pool at most doubles at a time, because a short queue is gone before many workers have started.
    const wanted = Math.min(this.#queue.length, Math.max(1, this.#started), this.size - this.#started);
    while (this.#starting < wanted) this.#grow();
  }

  async #grow() {
    this.#starting += 1;
    try {
      const { client } = await this.#startWorker();
      this.#starting -= 1;
      this.#started += 1;
      this.#release(client);
    } catch (error) {
      this.#starting -= 1;
      if (this.#started + this.#starting === 0) for (const { reject } of this.#queue.splice(0)) reject(error);
    }
  }

  /**
   * @param {EngineClient} client
   * @param {Job} job
   */
  async #work(client, { task, signal, resolve, reject }) {
    let isEnded = false;
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let graceTimer;
    const onAbort = () => {
      graceTimer = setTimeout(() => {
        isEnded = true;
        client.end();
      }, GRACE_MS);
    };
    /** @type {Lease['ask']} */
    const ask = (name, ...args) => (signal?.aborted ? Promise.reject(signal.reason) : client.ask(name, ...args));
    signal?.addEventListener('abort', onAbort);
    await (async () => task({ ask }))().then(resolve, reject);
    signal?.removeEventListener('abort', onAbort);
    clearTimeout(graceTimer);
    // A task that fails can leave other requests of its own running.
    if (isEnded || client.broken || client.busyMs > 0) this.#retire(client);
    else this.#release(client);
  }

  /** @param {EngineClient} client */
  #release(client) {
    this.#idle.push(client);
    this.#dispatch();
    clearTimeout(this.#idleTimer);
    if (this.#idle.length <= KEPT_WORKERS) return;
    this.#idleTimer = setTimeout(() => {
      for (const spare of this.#idle.splice(KEPT_WORKERS)) this.#retire(spare);
    }, IDLE_MS);
  }

  /** @param {EngineClient} client */
  #retire(client) {
    client.end();
    this.#started -= 1;
    this.#dispatch();
  }
}

/**
 * For a `catch`: lets canceled work end quietly, and throws any other error again.
 * @param {unknown} error
 */
export function ignoreAbort(error) {
  if (!(error instanceof DOMException && error.name === 'AbortError')) throw error;
}
