/** A phone in class. It is one node among others, and shows no more than how that one is doing. */
import { entryValue } from '../../session/address.js';
import { el } from '../../ui/dom.js';
import { Refusal } from '../../engine/client.js';
import { tabStorage } from '../../ui/storage.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @import { EngineClient } from '../../engine/client.js' */
/** @import { Setup, Told } from '../../engine/types.js' */
/** What the relay says first; `believes`: whether nodes tell the living from the dead. @typedef {{ number: number, door: number, setup: Setup, name: string, believes: boolean, full?: true }} Hello */
/** How many of the others believe what. @typedef {{ alive?: number, suspect?: number, dead?: number }} Regard */

const RECONNECT_MS = 1000;
/** The relay closes the socket after a longer message. */
const MAX_MESSAGE_BYTES = 64 << 10;
const KEY = 'gossip-workshop.seat';

const newKey = () => Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(36)).join('').padEnd(16, '0');

/** Says who this is, as long as the tab is open: another load of the page is the same phone. */
function ownKey() {
  const key = tabStorage.get(KEY) ?? newKey();
  // If storage is blocked, the history entry also survives a reload.
  return tabStorage.set(KEY, key) ? key : entryValue(KEY, key);
}

export class Phone {
  #client;
  #host = el('main', { className: 'phone' });
  #place = `ws://${location.host}${location.pathname.replace(/\/$/, '')}`;
  #key = ownKey();
  /** @type {Hello | null} */
  #hello = null;
  /** @type {'waits' | 'lives' | 'dead'} */
  #state = 'waits';
  /**
   * The connection to the relay, while this phone has a slot.
   * @type {WebSocket | null}
   */
  #socket = null;
  #isFull = false;
  /** @type {Regard} */
  #regard = {};
  #news = 0;
  /** Why its program ended by itself. */
  #fault = '';
  #timer = 0;

  /** @param {EngineClient} client  With the engine opened. */
  constructor(client) {
    this.#client = client;
    document.body.replaceChildren(this.#host);
    this.#listen();
    this.#draw();
  }

  #listen() {
    const socket = new WebSocket(`${this.#place}/socket?${this.#key}`);
    socket.addEventListener('message', ({ data }) => {
      if (this.#socket) this.#hear(data.split('\n'));
      else this.#greet(socket, JSON.parse(data));
    });
    socket.addEventListener('close', () => {
      this.#socket = null;
      this.#draw();
      setTimeout(() => this.#listen(), RECONNECT_MS);
    });
  }

  /**
   * Handles the relay's first message.
   * @param {WebSocket} socket
   * @param {Hello} hello
   */
  #greet(socket, hello) {
    this.#isFull = Boolean(hello.full);
    if (this.#isFull) return this.#draw();
    const isNewSlot = hello.number !== this.#hello?.number;
    this.#hello = hello;
    this.#socket = socket;
    if (isNewSlot) this.#start();
    else if (this.#state === 'lives') this.#hear(['lives', 'recount']);
    else this.#say('dies\n');
    this.#draw();
  }

  /** Leaves the slot to a duplicate of this tab. The next connection is that of a new phone. */
  #changeKey() {
    this.#key = newKey();
    tabStorage.set(KEY, this.#key);
  }

  #start() {
    const { setup, number, door } = /** @type {Hello} */ (this.#hello);
    this.#state = 'lives';
    this.#fault = '';
    this.#say('starts\n');
    this.#ask(this.#client.ask('bear', setup, number, door));
  }

  #die() {
    this.#state = 'dead';
    clearTimeout(this.#timer);
    this.#say('dies\n');
    this.#draw();
  }

  /** @param {string[]} lines  From the relay. */
  #hear(lines) {
    for (const line of lines) {
      if (line.startsWith('{')) this.#regard = JSON.parse(line);
      else if (line === 'die' && this.#state === 'lives') this.#die();
      else if (line === 'live' && this.#state === 'dead') this.#start();
      else if (line === 'lives') this.#say('lives\n');
      else if (line === 'replaced') this.#changeKey();
    }
    const letters = lines.filter((line) => /^(?:\d|write|refused|recount|room)/.test(line));
    if (letters.length > 0 && this.#state === 'lives') this.#ask(this.#client.ask('hear', letters));
    this.#draw();
  }

  /** @param {Promise<Told>} answer  Of the node. */
  async #ask(answer) {
    try {
      const { said, due, news } = await answer;
      if (this.#state !== 'lives') return;
      this.#news = news;
      this.#say(said);
      const [, fault] = /^fails (.*)$/m.exec(said) ?? [];
      if (fault) {
        this.#fault = fault;
        this.#die();
        return;
      }
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#ask(this.#client.ask('hear', [''])), due);
    } catch (error) {
      // A node that breaks down is dead, as any process.
      if (!(error instanceof Refusal)) throw error;
      this.#die();
    }
    this.#draw();
  }

  /**
   * Sends lines to the relay. Those that cannot be sent are lost, as messages are.
   * @param {string} text
   */
  #say(text) {
    const fits = (/** @type {string} */ line) => new TextEncoder().encode(line).length <= MAX_MESSAGE_BYTES;
    for (const line of text.split('\n')) if (line && fits(line)) this.#socket?.send(line);
  }

  get #sentence() {
    const say = words.phone;
    const { alive = 0, suspect = 0, dead = 0 } = this.#regard;
    if (this.#isFull) return say.full;
    if (!this.#socket || !this.#hello) return this.#hello ? say.lost : say.waits;
    if (this.#fault) return say.failed(this.#fault);
    if (!this.#hello.believes) return this.#state === 'dead' ? say.dead : say.holds(this.#news);
    if (this.#state === 'dead') return suspect + dead === 0 ? say.unnoticed : say.noticed(suspect, dead, alive);
    if (dead > 0) return say.buried(dead);
    return suspect > 0 ? say.suspected(suspect) : say.known(alive);
  }

  #draw() {
    const say = words.phone;
    const isDead = this.#state === 'dead';
    const look = isDead ? 'dead' : this.#news > 0 ? 'knows' : 'empty';
    const named = (/** @type {any} */ { target }) => this.#say(`named ${target.value.replaceAll('\n', ' ')}\n`);
    render(this.#hello ? html`
      <input type="text" maxlength="20" autocomplete="off" enterkeyhint="done" aria-label=${say.name} placeholder=${say.name} value=${this.#hello.name} @change=${named}>
      <div class="disc ${look}" role="img" aria-label=${words.node(this.#hello.number)}>${this.#hello.number}</div>
      <p role="status">${this.#sentence}</p>
      <button type="button" class="button ${isDead ? 'primary' : 'die'}" @click=${() => (isDead ? this.#start() : this.#die())}>${isDead ? say.live : say.die}</button>`
      : html`<p role="status">${this.#sentence}</p>${nothing}`, this.#host);
  }
}
