/** Real nodes, as they tell of themselves: each one's stream of lines, which together are the recording that the engine plays. */
import { Recording } from './recording.js';

/**
 * What a node says first.
 * @typedef {object} Hello
 * @property {number} version
 * @property {number} node
 * @property {number} at  By its own clock, in microseconds since 1970.
 * @property {number} since  When its process began.
 * @property {boolean} believes  Whether its protocol tells the living from the dead.
 * @property {{ name: string, label: string, shape: string }[]} messages
 * @property {Record<string, string>} nodes  Addresses of the others, by number.
 * @property {{ states: Record<string, number>, beliefs: Record<string, string> }} state
 * @property {Record<string, { up: boolean, states: Record<string, number> }>} [foreign]  Its foreign neighbors, by ID.
 * @property {string[]} [missed]  Its lines so far, if it has only just started.
 */

/** What this page understands; a node says which version it speaks. */
const VERSION = 1;
/** Each node takes a socket. Chromium has 256 for all its tabs, and lets further connections wait without an error. */
export const MAX_WATCHED = 200;
/** The picture starts without whoever has not answered by then. */
const PATIENCE_MS = 1500;
/** A node that only others tell of, and that they have not heard for so long, counts as dead, too. */
const SILENT_MS = 10_000;
/** Browsers do not retry a stream after a response of another type, such as a foreign node's. */
const RECONNECT_MS = 3000;

export class Cluster extends Recording {
  /** The address of each node that is known, by number. @type {Map<number, string>} */
  addresses = new Map();
  /** Who answers. @type {Set<number>} */
  #up = new Set();
  /** When others last told of a node that does not tell of itself: it was written in class, and speaks no more than JSON. @type {Map<number, number>} */
  #told = new Map();
  /**
   * The foreign nodes that a neighbor polls. They stay up until it reports otherwise.
   * @type {Set<number>}
   */
  #polled = new Set();
  /**
   * The nodes whose own stream is open.
   * @type {Set<number>}
   */
  #connected = new Set();
  /**
   * The nodes whose first connection has neither opened nor failed. The browser may be out of sockets, so they do not
   * count as dead.
   * @type {Set<number>}
   */
  #unanswered = new Set();
  /**
   * The nodes that have run, of those that came after the beginning.
   * @type {Set<number>}
   */
  #joined = new Set();
  /** @type {Map<string, EventSource>} */
  #streams = new Map();
  #reconnectTimer = 0;
  /**
   * The nodes that were running at the beginning. Any other is absent until it starts, because nobody saw it stop.
   * @type {Set<number>}
   */
  #founders = new Set();
  /** Whether the founders have changed since `setup` was last read. */
  isRevised = false;

  /**
   * Looks for a cluster through one of its nodes.
   * @param {string} address
   * @returns {Promise<import('../../engine/types.js').Setup>}
   * @throws {'silent' | 'version' | 'large'}
   */
  async open(address) {
    const hello = await this.#listen(address, 2 * PATIENCE_MS);
    if (!hello) throw 'silent';
    if (hello.version !== VERSION) throw 'version';
    this.addresses.set(hello.node, address);
    const host = address.replace(/:\d+$/, '');
    // What a node calls this machine is another one to who looks on from afar.
    for (const [node, at] of Object.entries(hello.nodes)) this.addresses.set(Number(node), at.replace(/^(127\.0\.0\.1|localhost)(?=:)/, host));
    if (this.addresses.size > MAX_WATCHED) throw 'large';
    const others = [...this.addresses].filter(([node]) => node !== hello.node);
    for (const [node] of others) if (!this.#polled.has(node)) this.#unanswered.add(node);
    const hellos = [hello, ...(await Promise.all(others.map(([node, at]) => this.#listen(at, PATIENCE_MS, node))))].filter((one) => one !== null);
    for (const node of this.#unanswered) this.#up.add(node);
    this.#founders = new Set([hello.node, ...this.#up]);
    const head = [`since ${hello.at}`, ...(hello.believes ? ['believes'] : []), ...hello.messages.map(({ shape, name, label }) => `message ${shape} ${name} ${label}`)];
    this.begin(hello.at, hello.at, [...head, ...hellos.flatMap(initialLines)], this.#up.has(hello.node) ? [] : [`0s kill ${hello.node}`]);
    this.#reconnectTimer = setInterval(() => this.#reconnect(), RECONNECT_MS);
    return this.setup;
  }

  /** @param {number} node */
  isForeign(node) {
    return !this.#connected.has(node) && (this.#polled.has(node) || this.#told.has(node));
  }

  /** How many nodes the page has yet to hear from. */
  get unanswered() {
    return this.#unanswered.size;
  }

  get size() {
    return Math.max(...this.addresses.keys(), ...this.#told.keys(), ...this.#polled);
  }

  get setup() {
    this.isRevised = false;
    const last = Math.max(...this.#founders);
    const gaps = Array.from({ length: last }, (_, i) => i + 1).filter((node) => !this.#founders.has(node));
    return this.scenario(this.size, this.size - last, gaps);
  }

  news() {
    for (const [node, at] of this.#told) if (Date.now() - at > SILENT_MS) this.#die(node);
    return super.news();
  }

  close() {
    clearInterval(this.#reconnectTimer);
    for (const stream of this.#streams.values()) stream.close();
  }

  /** Looks for a gossip-node wherever a foreign node has stopped. */
  #reconnect() {
    for (const [node, address] of this.addresses) {
      const isClosed = this.#streams.get(address)?.readyState === EventSource.CLOSED;
      if (isClosed && !this.#up.has(node)) this.#listen(address, PATIENCE_MS);
    }
  }

  /** @param {{ node: number, up: boolean, at: number }} report A neighbor's finding about a foreign node. */
  #setLiveness({ node, up, at }) {
    if (this.#connected.has(node)) return;
    this.#polled.add(node);
    if (this.#unanswered.delete(node) && !up && !this.#told.has(node)) this.#markAbsent(node);
    this.#told.delete(node);
    if (up) this.#live(node, at - 1);
    else this.#die(node);
  }

  /**
   * Corrects the beginning for a node that counted as running only because its connection had not failed yet.
   * @param {number} node
   */
  #markAbsent(node) {
    this.#up.delete(node);
    if (this.#founders.delete(node)) this.isRevised = true;
  }

  /**
   * Listens to a node from now on. The browser reconnects by itself whenever the stream ends.
   * @param {string} address
   * @param {number} ms
   * @param {number} [expected] The node at that address, if it is known.
   * @returns {Promise<Hello | null>}
   */
  #listen(address, ms, expected = 0) {
    const stream = new EventSource(`http://${address}/events`);
    this.#streams.set(address, stream);
    let node = 0;
    return new Promise((resolve) => {
      setTimeout(() => resolve(null), ms);
      stream.addEventListener('hello', ({ data }) => {
        /** @type {Hello} */
        const hello = JSON.parse(data);
        node = hello.node;
        this.#unanswered.delete(expected);
        this.#live(node, hello.since);
        this.#connected.add(node);
        this.#told.delete(node);
        for (const [other, { up }] of Object.entries(hello.foreign ?? {})) {
          this.#setLiveness({ node: Number(other), up, at: hello.at });
        }
        if (this.since) for (const line of [...(hello.missed ?? []), ...initialLines(hello)]) this.note(line);
        resolve(hello);
      });
      stream.addEventListener('message', ({ data }) => data.split('\n').forEach((/** @type {string} */ line) => this.#take(line, node)));
      stream.addEventListener('foreign', ({ data }) => this.#setLiveness(JSON.parse(data)));
      stream.addEventListener('error', () => {
        if (this.#connected.delete(node)) this.#die(node);
        if (this.#unanswered.delete(expected) && !this.#told.has(expected)) this.#markAbsent(expected);
        if (node === 0) resolve(null);
      });
    });
  }

  /**
   * @param {string} line
   * @param {number} teller
   */
  #take(line, teller) {
    const [at, node] = line.split(' ', 2).map(Number);
    if (node !== teller && !this.#polled.has(node) && !this.#connected.has(node)) {
      this.#live(node, at - 1, teller);
      this.#told.set(node, Date.now());
    }
    this.note(line);
  }

  /**
   * Records that a node has joined or restarted, unless it was already up.
   * @param {number} node
   * @param {number} at By the nodes' clock.
   * @param {number} [contact] The node that it spoke to. The replay needs one, so the default is a running node, or a founder.
   */
  #live(node, at, contact = [...this.#up, ...this.#founders][0]) {
    if (this.#up.has(node)) return;
    this.#up.add(node);
    if (!this.since) return;
    const isNew = !this.#founders.has(node) && !this.#joined.has(node);
    if (isNew) this.#joined.add(node);
    const command = isNew ? `joined ${node} via ${contact}` : `restart ${node}`;
    this.befall(`${Math.max(0, at - this.since)}us ${command}`);
  }

  /** @param {number} node */
  #die(node) {
    if (this.#up.delete(node) && this.since) this.befall(`${Math.max(0, Math.round(this.now))}us kill ${node}`);
  }
}

/**
 * Returns the lines that record what a node and its foreign neighbors knew when its stream opened.
 * @param {Hello} hello
 */
function initialLines(hello) {
  const foreign = Object.entries(hello.foreign ?? {}).filter(([, { up }]) => up);
  const others = foreign.map(([node, { states }]) => ({ ...hello, node: Number(node), state: { states, beliefs: {} } }));
  return [hello, ...others].map(soFar);
}

/** All that a node knew when it began to tell, as a line. @param {Hello} hello */
function soFar({ at, node, state: { states, beliefs } }) {
  const known = Object.entries(states).filter(([, version]) => version > 0).map(([writer, version]) => `learned:${writer}:${version}`);
  const believed = Object.entries(beliefs).filter(([, belief]) => belief !== 'unknown').map(([other, belief]) => `${belief}:${other}`);
  return [at, node, 'does', ...known, ...believed].join(' ');
}
