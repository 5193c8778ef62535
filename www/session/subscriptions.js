/** What the stage wants to know about a run beyond its plain frames. The engine is asked only for what has changed. */

/** @import { AttachedQuery } from '../engine/attached.js' */
/** @import { Cuts, Frame, NodeView, Snapshot, WorkerApi } from '../engine/types.js' */

/**
 * How answers reach the run.
 * @typedef {object} Receiver
 * @property {(eyes: number, subject: number, attached: AttachedQuery | null) => Promise<void>} regard
 *   Shows a frame with these beliefs. The run asks for it, because it orders all requests that replace its frame.
 * @property {(tables: NodeView[]) => void} showTables
 * @property {(summaries: Frame['summaries']) => void} showSummaries
 * @property {() => void} changed Has whatever shows the run drawn again.
 */

const NO_REGARD = Object.freeze({ eyes: 0, subject: 0, query: 'null' });

export class Subscriptions {
  /** Whether frames tell how messages ended. */
  endings = true;
  /**
   * Where the network is split now.
   * @type {Cuts}
   */
  cuts = { sides: [], one_way: [], udp_blocks: [] };
  /**
   * The lesson step on screen, played ahead. It is null until the engine answers.
   * @type {import('../engine/preview.js').Preview | null}
   */
  preview = null;
  #run;
  #client;
  #receiver;
  /**
   * Through whose eyes, and about whom, frames tell beliefs; 0 = nobody. `query` names the attached reports.
   * @type {{ eyes: number, subject: number, query: string }}
   */
  #regarded = NO_REGARD;
  /** Whose tables were asked for last. */
  #looked = '';
  /** Whether the frame on screen has an earlier frame's story. */
  #isStoryStale = false;
  /**
   * The state of the look-ahead, as the engine last gave it.
   * @type {Snapshot['narration']}
   */
  #narration;
  /** False once the future of this run has crashed an engine. */
  #looksAhead = true;
  #isNarrating = false;
  #showsEarlier = false;
  /** What the preview was last asked for. */
  #previewed = '';
  /**
   * The commands after which the cuts were last read.
   * @type {{ acts: import('../engine/acts.js').Act[], done: number }}
   */
  #split = { acts: [], done: 0 };

  /**
   * @param {Readonly<import('./run.js').Run>} run
   * @param {import('../engine/client.js').EngineClient} client
   * @param {Receiver} receiver
   */
  constructor(run, client, receiver) {
    this.#run = run;
    this.#client = client;
    this.#receiver = receiver;
  }

  /** Whether the look-ahead is behind, and may catch up. */
  get isBehind() {
    return this.#narration === 'behind' && this.#looksAhead;
  }

  /** Starts over for a new run. */
  reset() {
    this.forgetRegard();
    this.#looked = '';
    this.#looksAhead = true;
  }

  /** A new run or a revived engine tells no beliefs until it is asked again. */
  forgetRegard() {
    this.#regarded = NO_REGARD;
  }

  /**
   * Notes what a snapshot lacks, before the run shows it.
   * @param {Frame} frame
   * @param {Snapshot['narration']} narration
   */
  noteSnapshot(frame, narration) {
    this.#narration = narration;
    this.#isStoryStale = !frame.story;
  }

  /**
   * Sets what frames should tell from now on. Resolves once the engine has answered.
   * @param {import('../stage/stage.js').Needs} needs
   */
  async heed({ endings, tables, eyes, about, attached, ahead, narrates = false, showsEarlier = false }) {
    this.endings = endings;
    if (this.#run.isBeingReplaced) return;
    const hasOtherTables = tables.join() !== this.#looked;
    this.#looked = tables.join();
    await Promise.all([
      this.regard(eyes, about, attached),
      hasOtherTables && this.look(tables),
      this.#readCuts(),
      this.#readStory(),
      this.#narrate(narrates, showsEarlier),
      this.#readPreview(ahead ? [ahead, { eyes, subject: about }, attached] : null),
    ]);
  }

  /**
   * Asks for beliefs: of one node about all, and of all about one. 0 = nobody.
   * @param {number} eyes
   * @param {number} subject
   * @param {AttachedQuery | null} [attached]
   */
  async regard(eyes, subject, attached = null) {
    const query = JSON.stringify(attached);
    if (eyes === this.#regarded.eyes && subject === this.#regarded.subject && query === this.#regarded.query) return;
    this.#regarded = { eyes, subject, query };
    await this.#receiver.regard(eyes, subject, attached);
  }

  /**
   * Asks for the tables that the stage has room for, when there are too many nodes for all.
   * @param {number[]} nodes
   */
  async look(nodes) {
    this.#receiver.showTables(await this.#client.ask('look', nodes));
  }

  /** Playback may skip the story in some frames, but a run at rest must have its own. */
  async #readStory() {
    if (!this.#isStoryStale || !this.#run.isAtRest) return;
    this.#isStoryStale = false;
    const { shown } = this.#run;
    shown.story = await this.#client.ask('story');
    this.#receiver.changed();
  }

  /**
   * Turns the summaries on or off, and drives the look-ahead. Other requests get their turn between two slices.
   * @param {boolean} isWanted
   * @param {boolean} showsEarlier
   */
  async #narrate(isWanted, showsEarlier) {
    const run = this.#run;
    const isSwitched = this.#narration && isWanted === (this.#narration === 'off');
    if (this.#isNarrating || !(isSwitched || run.isLookingAhead || showsEarlier !== this.#showsEarlier)) return;
    this.#isNarrating = true;
    this.#showsEarlier = showsEarlier;
    try {
      do {
        const { summaries, narration } = await this.#client.ask('narrate', isWanted, this.#looksAhead, showsEarlier);
        this.#receiver.showSummaries(summaries);
        this.#narration = narration;
      } while (run.isLookingAhead);
      this.#receiver.changed();
    } catch {
      // The client has replaced or stopped the engine, and says so itself.
      this.#looksAhead = false;
    } finally {
      this.#isNarrating = false;
    }
  }

  /** @param {Parameters<WorkerApi['preview']> | null} args */
  async #readPreview(args) {
    const wanted = args ? JSON.stringify(args) : '';
    if (wanted === this.#previewed) return;
    this.#previewed = wanted;
    this.preview = null;
    const preview = args && (await this.#client.ask('preview', ...args));
    if (!preview || this.#previewed !== wanted) return;
    this.preview = preview;
    this.#receiver.changed();
  }

  /** Reads the cuts again if a command was given, or if the clock has passed one. */
  async #readCuts() {
    const { shown, acts } = this.#run;
    const mayBeCut = shown.cut || acts.some(({ verb }) => verb === 'block-udp');
    const done = mayBeCut ? acts.filter(({ at }) => at <= shown.now).length : 0;
    if (done === this.#split.done && acts === this.#split.acts) return;
    const split = { acts, done };
    this.#split = split;
    const cuts = done > 0 ? await this.#client.ask('cuts') : { sides: [], one_way: [], udp_blocks: [] };
    if (this.#split === split) this.cuts = cuts;
  }
}
