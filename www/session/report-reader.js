/** Asks the engine for the reports that a run's frames do not carry, and only when they may have changed. */

/** @import { Snapshot, WorkerApi } from '../engine/types.js' */

export class ReportReader {
  /**
   * The state of the look-ahead, as the engine last gave it.
   * @type {Snapshot['narration']}
   */
  narration;
  /** False once the future of this run has crashed an engine. */
  looksAhead = true;
  #run;
  #client;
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
   * @param {import('./run.js').Run} run It receives the reports.
   * @param {import('../engine/client.js').EngineClient} client
   */
  constructor(run, client) {
    this.#run = run;
    this.#client = client;
  }

  /**
   * Turns the summaries on or off, and drives the look-ahead. Other requests get their turn between two slices.
   * @param {boolean} isWanted
   * @param {boolean} showsEarlier
   */
  async narrate(isWanted, showsEarlier) {
    const run = this.#run;
    const isSwitched = this.narration && isWanted === (this.narration === 'off');
    if (this.#isNarrating || !(isSwitched || run.isLookingAhead || showsEarlier !== this.#showsEarlier)) return;
    this.#isNarrating = true;
    this.#showsEarlier = showsEarlier;
    try {
      do {
        const { summaries, narration } = await this.#client.ask('narrate', isWanted, this.looksAhead, showsEarlier);
        run.frame.summaries = summaries;
        this.narration = narration;
      } while (run.isLookingAhead);
      run.version += 1;
    } catch {
      // The client has replaced or stopped the engine, and says so itself.
      this.looksAhead = false;
    } finally {
      this.#isNarrating = false;
    }
  }

  /** @param {Parameters<WorkerApi['preview']> | null} args */
  async readPreview(args) {
    const wanted = args ? JSON.stringify(args) : '';
    if (wanted === this.#previewed) return;
    this.#previewed = wanted;
    this.#run.preview = null;
    const preview = args && (await this.#client.ask('preview', ...args));
    if (!preview || this.#previewed !== wanted) return;
    this.#run.preview = preview;
    this.#run.version += 1;
  }

  /** Reads the cuts again if a command was given, or if the clock has passed one. */
  async readCuts() {
    const { shown, acts } = this.#run;
    const mayBeCut = shown.cut || acts.some(({ verb }) => verb === 'block-udp');
    const done = mayBeCut ? acts.filter(({ at }) => at <= shown.now).length : 0;
    if (done === this.#split.done && acts === this.#split.acts) return;
    const split = { acts, done };
    this.#split = split;
    const cuts = done > 0 ? await this.#client.ask('cuts') : { sides: [], one_way: [], udp_blocks: [] };
    if (this.#split === split) this.#run.cuts = cuts;
  }
}
