/** The phones of a room, as the laptop between them tells of them: one stream of lines, with the recording so far in front. */
import { words } from '../../words/words.js';
import { Recording } from './recording.js';

/** @typedef {{ names: Record<string, string>, size: number, phones: number, network: Record<string, string> }} Faces  Who is called how; how many the picture has room for; how many phones have come; the loss and latency in force. */

/** What this page understands; the laptop says which version it speaks. */
const VERSION = 3;

export class Classroom extends Recording {
  /** Nobody is asked one by one. @type {Map<number, string>} */
  addresses = new Map();
  /** Where phones come in. @type {string[]} */
  links = [];
  /** @type {Faces} */
  faces = { names: {}, size: 0, phones: 0, network: {} };
  #place = '';
  /** @type {EventSource | null} */
  #stream = null;
  /** When the stream ended, in microseconds of the recording. */
  #lostAt = Infinity;

  /**
   * Looks for the class. @param {string} address @returns {Promise<import('../../engine/types.js').Setup>}
   * @throws {'silent' | 'locked' | 'version'}
   */
  open(address) {
    this.#place = `http://${address}`;
    const stream = new EventSource(`${this.#place}/events`);
    this.#stream = stream;
    stream.addEventListener('message', ({ data }) => data.split('\n').forEach((/** @type {string} */ line) => this.#take(line)));
    return new Promise((resolve, reject) => {
      // A browser gives up on a stream only after a refusal. Without any response, it tries again.
      stream.addEventListener('error', () => {
        if (this.since) this.#lostAt = this.now;
        else reject(stream.readyState === EventSource.CLOSED ? 'locked' : 'silent');
      });
      stream.addEventListener('hello', ({ data }) => {
        const { version, at, since, links, faces, commands, program } = JSON.parse(data);
        if (version !== VERSION) return reject('version');
        // What was told in the meantime stands in the recording. So the page starts with it anew.
        if (this.since) return location.reload();
        Object.assign(this, { links, faces });
        this.begin(since, at, program.trimEnd().split('\n'), commands);
        resolve(this.setup);
      });
    });
  }

  /** Whether the relay's stream has ended. If it opens again, the page reloads. */
  get isLost() {
    return this.#lostAt < Infinity;
  }

  /** Without the relay, nothing is known of the nodes, so the recording ends. */
  get now() {
    return Math.min(super.now, this.#lostAt);
  }

  get size() {
    return this.faces.size;
  }

  get setup() {
    return this.scenario(this.size, this.size - 1);
  }

  /** Lets phones do something, or the network between them. @param {string} command  As of a simulation. @returns {Promise<string>} why they cannot, or '' */
  async command(command) {
    const answer = await fetch(`${this.#place}/command`, { method: 'POST', body: command }).catch(() => null);
    if (answer?.ok) return '';
    return answer?.status === 400 ? words.classroom.cannot : words.classroom.lost;
  }

  close() {
    this.#stream?.close();
  }

  /** @param {string} line */
  #take(line) {
    if (line.startsWith('{')) this.faces = JSON.parse(line);
    else if (line.startsWith('!')) this.befall(line.slice(1));
    else if (line) this.note(line);
  }
}
