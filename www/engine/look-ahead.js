/**
 * Plays the run on stage ahead on a second engine. A message is known to be a cause only when it arrives, but it must
 * be bold, and playback must slow down, when it leaves.
 *
 * The work is done in passes, each in short slices. A pass never goes past the next command, which may replace the
 * questions. Its narratives are published only at its end, so that the steps on the stage do not keep changing.
 */
import { readAct } from './acts.js';
import { narrativeKey, narrativeWithin } from './answer-summary.js';
import { playFor } from './play.js';
import { isSettled, stageQuestions } from './questions.js';

/** @import { ActionQuestion, Glue, Setup, Workshop } from './types.js' */
/**
 * @typedef {object} Outlook What a pass has found out about a question. Times are in microseconds.
 * @property {ReturnType<Workshop['narrative']>} narrative
 * @property {number} knownUntil How far the narrative reaches.
 * @property {number | null} settledAt About when it is answered or stuck, with no client waiting, if it is by then.
 * @property {Ending[]} endings One for each time that it is settled, in order. It can reopen in between.
 */
/** @typedef {{ after: number, by: number }} Ending A question is still open at `after`, and is settled at `by`. */
/** @typedef {{ from: number, events: number, slices: number, isOver: boolean }} Pass */

const MAX_NODES = 24;
/** A click waits for at most one slice. */
const SLICE_MS = 4;
/** The budget of one pass. Slices count too, because a Python handler can take a thousand times as long as another. */
const MAX_EVENTS_PER_NODE = 2500;
const MAX_SLICES = 250;
/** How many gossip intervals a pass goes on after the questions are settled, for their last causes. */
const EXTRA_ROUNDS = 30;
/** The questions are read after each gossip interval, or after this share of the pass so far if that is longer. */
const STRIDE_SHARE = 0.05;

/**
 * Returns whether a run is small enough to play twice. Real nodes have no future to look into.
 * @param {Setup} setup
 */
export const canLookAhead = ({ nodes, protocol }) => Number(nodes) <= MAX_NODES && protocol !== 'recorded';

export class LookAhead {
  #glue;
  #setup;
  /** @type {Workshop | null} */
  #engine = null;
  #interval = 0;
  #acts;
  /** How many of the commands the second engine has been given. */
  #given = 0;
  /** The last moment before the next command. The outlooks are valid only until then. */
  #limit = -1;
  /** When playback needs the next pass. */
  #renewAt = 0;
  #hasEarlier = false;
  /** @type {Pass | null} */
  #pass = null;
  /** @type {Map<number, Pick<Outlook, 'settledAt' | 'endings'> & { openAt: number }>} */
  #progress = new Map();
  /** @type {Map<number, Outlook & { key: string }>} */
  #outlooks = new Map();

  /**
   * @param {Pick<Glue, 'Workshop'>} glue
   * @param {Setup} setup
   */
  constructor(glue, setup) {
    this.#glue = glue;
    this.#setup = setup;
    this.#acts = setup.commands.map(readAct);
  }

  /**
   * Follows a change of the run's commands. If some were only added, a long run need not be replayed.
   * @param {Setup} setup
   */
  update(setup) {
    if (this.#setup.commands.some((command, i) => command !== setup.commands[i])) this.free();
    this.#setup = setup;
    this.#acts = setup.commands.map(readAct);
    this.#limit = -1;
  }

  /**
   * Includes the earlier question, which is seldom on the stage, or leaves it out.
   * @param {boolean} isIncluded
   */
  includeEarlier(isIncluded) {
    if (isIncluded && !this.#hasEarlier) this.#limit = -1;
    this.#hasEarlier = isIncluded;
  }

  /**
   * Returns a question's outlook, if it reaches as far as playback.
   * @param {number} id
   * @param {number} now
   */
  outlook(id, now) {
    const outlook = this.#outlooks.get(id);
    return outlook && now <= outlook.knownUntil && this.#limitAt(now) === this.#limit ? outlook : undefined;
  }

  /** @param {number} now Where playback stands. */
  hasWork(now) {
    return this.#pass !== null || now >= this.#renewAt || this.#limitAt(now) !== this.#limit;
  }

  /**
   * Does one slice of work.
   * @param {number} now Where playback stands.
   */
  work(now) {
    if (!this.hasWork(now)) return;
    const deadline = performance.now() + SLICE_MS;
    const engine = this.#engine ?? this.#start();
    if (!this.#giveCommands(engine, deadline)) return;
    if (this.#limitAt(now) !== this.#limit) this.#restartAt(engine, now);
    if (engine.now() <= now && !playFor(engine, now, deadline - performance.now())) return;
    this.#pass ??= { from: now, events: 0, slices: 0, isOver: false };
    this.#pass.isOver ||= this.#play(engine, this.#pass, deadline);
    if (this.#pass.isOver) this.#publish(engine, now, deadline);
  }

  free() {
    this.#engine?.free();
    this.#engine = null;
  }

  /** @param {number} now */
  #limitAt(now) {
    return (this.#acts.find(({ at }) => at > now)?.at ?? Infinity) - 1;
  }

  /** @param {Workshop} engine */
  #questions(engine) {
    const { questions } = stageQuestions(engine);
    return questions.slice(0, this.#hasEarlier || questions[0]?.interrupts ? 2 : 1);
  }

  #start() {
    this.#engine = new this.#glue.Workshop({ ...this.#setup, branches: [] });
    this.#interval = this.#engine.frame(0).interval;
    this.#given = this.#acts.length;
    return this.#engine;
  }

  /**
   * Returns whether the second engine has all commands.
   * @param {Workshop} engine
   * @param {number} deadline
   */
  #giveCommands(engine, deadline) {
    for (const { at, text } of this.#acts.slice(this.#given)) {
      if (engine.now() > at) engine.rewind(at);
      if (!playFor(engine, at, deadline - performance.now())) return false;
      engine.command(text);
      this.#given += 1;
    }
    return true;
  }

  /**
   * @param {Workshop} engine
   * @param {number} now
   */
  #restartAt(engine, now) {
    [this.#limit, this.#renewAt, this.#pass] = [this.#limitAt(now), 0, null];
    this.#outlooks.clear();
    this.#progress.clear();
    engine.rewind(Math.min(now, engine.seen()));
  }

  /**
   * Returns whether the pass is over.
   * @param {Workshop} engine
   * @param {Pass} pass
   * @param {number} deadline
   */
  #play(engine, pass, deadline) {
    /** @type {Workshop['advance']} */
    const advance = (until, most) => {
      const events = engine.advance(until, most);
      pass.events += Math.max(1, events);
      return events;
    };
    const maxEvents = MAX_EVENTS_PER_NODE * Number(this.#setup.nodes);
    do {
      const ends = this.#questions(engine).map((question) => this.#noteEnd(question, engine.now(), pass));
      const goal = Math.min(this.#limit, Math.max(pass.from + this.#interval, ...ends));
      const stride = Math.ceil(Math.max(this.#interval, STRIDE_SHARE * (engine.now() - pass.from)));
      const isLast = engine.now() >= goal;
      const until = isLast ? engine.now() : Math.min(goal, engine.now() + stride);
      if (playFor({ advance }, until, deadline - performance.now()) && isLast) return true;
    } while (pass.events < maxEvents && performance.now() < deadline);
    pass.slices += 1;
    return pass.events >= maxEvents || pass.slices >= MAX_SLICES;
  }

  /**
   * Notes whether a question is settled, and returns how far the pass must go for it.
   * @param {ActionQuestion} question
   * @param {number} now Of the second engine.
   * @param {Pass} pass
   */
  #noteEnd(question, now, pass) {
    const { id, end, store, newcomer, aftermath_end: aftermathEnd } = question;
    const extra = EXTRA_ROUNDS * this.#interval;
    const { openAt = 0, settledAt = null, endings = [] } = this.#progress.get(id) ?? {};
    if (!isSettled(question)) {
      this.#progress.set(id, { openAt: now, settledAt: null, endings });
      // A false alarm that has not come by the end of the aftermath may never come.
      return question.waiting === 'false-alarm' ? Math.max(aftermathEnd, pass.from) + extra : Infinity;
    }
    const at = Math.max(end ?? settledAt ?? now, store?.client?.answered_at ?? newcomer?.joined_at ?? 0);
    const earlier = settledAt === null ? endings : endings.slice(0, -1);
    this.#progress.set(id, { openAt, settledAt: at, endings: [...earlier, { after: openAt, by: at }] });
    return Math.max(at, aftermathEnd, pass.from) + extra;
  }

  /**
   * Reads the narratives, and ends the pass once it has them all.
   * @param {Workshop} engine
   * @param {number} now
   * @param {number} deadline
   */
  #publish(engine, now, deadline) {
    const knownUntil = engine.now();
    for (const question of this.#questions(engine)) {
      const { id, start } = question;
      const [known, key] = [this.#outlooks.get(id), narrativeKey(question, (knownUntil - start) / this.#interval)];
      const { settledAt = null, endings = [] } = this.#progress.get(id) ?? {};
      if (known?.key === key && known.knownUntil === knownUntil) continue;
      const isUnchanged = known?.key === key && (settledAt !== null || known.knownUntil > question.aftermath_end);
      const narrative = isUnchanged ? known.narrative : narrativeWithin(engine, id, deadline - performance.now());
      if (narrative === undefined) return;
      this.#outlooks.set(id, { key, narrative, knownUntil, settledAt, endings });
    }
    this.#pass = null;
    this.#renewAt = knownUntil >= this.#limit ? Infinity : (now + knownUntil) / 2 + 1;
  }
}
