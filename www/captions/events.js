/** A small run as the opening's table of states sees it, and what has just happened in it, as far as that is worth a sentence. */
import { countsCopies, NODE } from '../engine/frame.js';
import { frameLoop } from '../ui/frame-loop.js';
import { words } from '../words/words.js';
import { declaredCaption, settingNow } from './declared.js';

/** @import { App } from '../app.js' */
/** @import { State } from './story.js' */
/** @import { LogLine } from '../engine/types.js' */

/** Up to so many nodes the engine sends what each of them says. */
const MOST_NODES = 12;
/** News that is on its way so long is worth a word. */
const LATE_MS = 3500;
/** The least that an event stays. */
const SHOWN_MS = 2000;

export class Events {
  #app;
  #delivered = { number: -1, at: 0 };
  /** The line of the log that was read last. */
  #read = -1;
  /** Who came back while the others were still telling; 0 = nobody. */
  #returned = 0;
  #event = { text: '', until: 0 };
  /** Whether somebody was telling when this was last asked. */
  #telling = false;

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
  }

  /** What was injected so far, the newest last; null if any of it has no words. */
  get told() {
    const { acts, shown } = this.#app.run;
    const told = acts.flatMap(({ at, command }) => (command?.kind === 'inject' && at <= shown.now ? [command.word] : []));
    return told.includes(null) ? null : /** @type {string[]} */ (told);
  }

  /** Null where the table does not apply: to many nodes, to news without words, to protocols that are about who is alive. @returns {State | null} */
  state() {
    const { run, protocol } = this.#app;
    const { shown, tables, frame, acts } = run;
    const { told } = this;
    if (shown.nodes > MOST_NODES || tables.length < shown.nodes || shown.believes || declaredCaption(this.#app, 'opening') || !told || told.length < Math.min(1, shown.updates)) return null;
    if (shown.state.some((state) => state & NODE.ABSENT)) return null;
    if (shown.updates > 0 && !shown.watched_says) return null; // under a merge rule, the newest word need not win
    const isRepair = (/** @type {number} */ i) => protocol.messages[frame.kind[i]]?.shape === 'repair';
    const underWay = frame.carries.some((carries, i) => carries && frame.arrives_at[i] > shown.now && !isRepair(i));
    const telling = underWay || tables.some(({ up, known }) => up && known.some(({ hot, says }) => hot && says !== null));
    return {
      nodes: tables.map(({ node, up, known }) => ({ id: node, up, says: known.find(({ says }) => says !== null)?.says ?? null })),
      told: told.filter((word, i) => word !== told[i - 1]),
      telling,
      late: this.#isLate(telling, shown.useful + (countsCopies(shown) ? shown.redundant : 0)),
      antiEntropy: shown.anti_entropy,
      rule: declaredCaption(this.#app, 'spreading'),
      replaces: ['', 'newest'].includes(settingNow(this.#app, 'merge')),
      killed: acts.some(({ at, verb }) => verb === 'kill' && at <= shown.now),
      sides: [...(shown.questions?.questions[0]?.side_of ?? [])],
    };
  }

  /** Whether news is on its way, and none has arrived for a while, on the visitor's own clock. @param {boolean} telling @param {number} number  That have arrived. */
  #isLate(telling, number) {
    const now = performance.now();
    if (!telling || number !== this.#delivered.number || !this.#app.run.playing) this.#delivered = { number, at: now };
    return now - this.#delivered.at > LATE_MS;
  }

  /** What has just happened; '' = nothing worth a sentence. @param {State} state */
  latest(state) {
    const { lines } = this.#app.journal;
    const last = lines.at(-1)?.index ?? -1;
    if (last < this.#read) this.#forget(); // time was turned back
    else for (const line of lines) if (line.index > this.#read) this.#note(line, state);
    this.#read = last;
    this.#telling = state.telling;
    return performance.now() < this.#event.until ? this.#event.text : '';
  }

  #forget() {
    this.#event = { text: '', until: 0 };
    this.#returned = 0;
  }

  /** @param {string} text */
  #happened(text) {
    this.#event = { text, until: performance.now() + SHOWN_MS };
    frameLoop.wakeAfter(SHOWN_MS);
  }

  /** @param {LogLine} line @param {State} state */
  #note({ kind, node }, { told, telling, replaces }) {
    const say = words.story;
    switch (kind) {
      case 'command':
        return this.#forget();
      case 'wrote':
        return replaces && told.length > 1 && this.#telling && this.#happened(say.newer(told[told.length - 1], told[told.length - 2]));
      case 'up':
        if (!telling) return undefined;
        this.#returned = node;
        return this.#happened(say.backAmongTellers(node));
      case 'learned':
        if (node === this.#returned) this.#happened(say.toldAfterAll(node));
        return undefined;
      default:
        return undefined;
    }
  }
}
