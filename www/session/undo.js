/**
 * Undo and redo. A run is a function of its commands, so a gesture only has to keep the commands and branches that it
 * replaced. Being plain data, they survive a reload and a restart of the engine.
 */

/** @import { History } from '../engine/types.js' */
/**
 * @typedef {object} Gesture All that one click or key did. Times are in microseconds.
 * @property {string[]} texts Its commands, without their times. A switch to another branch has none.
 * @property {import('../engine/acts.js').Act[]} [acts] The same, as the engine took them. Older releases saved none.
 * @property {number} start The time of its first command.
 * @property {number} end The time of its last.
 * @property {number} seen How far the run had been played before it.
 * @property {History} other The run without it or, once it is undone, with it.
 */

/**
 * @param {readonly string[]} one
 * @param {readonly string[]} other
 */
export function commonPrefixLength(one, other) {
  const index = one.findIndex((command, i) => command !== other[i]);
  return index < 0 ? one.length : index;
}

export class UndoStack {
  /**
   * Called after each undo and redo, with the gesture, whose `other` is then the history that was just replaced.
   * @type {(gesture: Gesture) => Promise<void>}
   */
  onRestored = async () => {};
  #run;
  /** @type {Gesture[]} */
  #done = [];
  /** @type {Gesture[]} */
  #undone = [];
  /**
   * The commands that the gestures have led to.
   * @type {string[]}
   */
  #commands = [];
  /** @type {{ gesture?: Gesture } | null} */
  #group = null;

  /** @param {import('./run.js').Run} run */
  constructor(run) {
    this.#run = run;
  }

  get nextUndo() {
    this.#dropIfOutdated();
    return this.#done.at(-1);
  }

  get nextRedo() {
    this.#dropIfOutdated();
    return this.#undone.at(-1);
  }

  /**
   * Makes one gesture of all that `act` records. Resolves to whether it recorded anything.
   * @param {() => unknown} act
   */
  async group(act) {
    /** @type {{ gesture?: Gesture }} */
    const group = {};
    this.#group = group;
    try {
      await act();
    } finally {
      if (this.#group === group) this.#group = null;
    }
    return group.gesture !== undefined;
  }

  /**
   * Changes the run in a way that can be undone. A refused change leaves no trace.
   * @param {() => Promise<void>} change
   * @param {string} [text] The command that it gives.
   */
  async record(change, text) {
    const run = this.#run;
    const latest = this.nextUndo;
    const { history, frame } = run;
    await change();
    if (run.history === history) return;
    const { now } = run.frame;
    const continues = latest !== undefined && latest === this.#group?.gesture;
    /** @type {Gesture} */
    const gesture = continues ? latest : { texts: [], start: now, end: now, seen: frame.seen, other: history };
    if (!continues) this.#done.push(gesture);
    if (this.#group) this.#group.gesture = gesture;
    if (text) {
      gesture.texts.push(text);
      // A new command comes after all others up to its time.
      const given = run.acts.filter(({ at }) => at <= now).slice(-1);
      gesture.acts = [...(gesture.acts ?? []), ...given];
    }
    gesture.end = now;
    this.#undone = [];
    this.#commands = run.history.commands;
  }

  /** Removes the latest gesture, and goes to just before it. */
  async undo() {
    const gesture = this.nextUndo;
    if (gesture) await this.#swap(gesture, [this.#done, this.#undone], gesture.start, gesture.seen);
  }

  /** Brings back the gesture that was undone last, and goes to just after it. */
  async redo() {
    const gesture = this.nextRedo;
    if (gesture) await this.#swap(gesture, [this.#undone, this.#done], gesture.end, gesture.end);
  }

  clear() {
    this.#done = [];
    this.#undone = [];
  }

  /** Keeps the gestures for a new run that has the same commands, as with another seed. */
  carryOver() {
    this.#dropIfOutdated();
    this.#done = this.#done
      .filter(({ texts }) => texts.length > 0)
      .map((gesture) => ({ ...gesture, seen: 0, other: { ...gesture.other, branches: [] } }));
    this.#undone = [];
  }

  /** Returns both stacks as JSON. Commands that the run also has are only counted, to keep it small. */
  save() {
    this.#dropIfOutdated();
    const pack = (/** @type {Gesture} */ { other, ...rest }) => {
      const shared = commonPrefixLength(other.commands, this.#commands);
      return { ...rest, shared, other: { commands: other.commands.slice(shared), branches: other.branches } };
    };
    return [this.#done.map(pack), this.#undone.map(pack)];
  }

  /** @param {ReturnType<UndoStack['save']>} saved With the run that is on screen again. */
  load(saved) {
    this.#commands = this.#run.history.commands;
    [this.#done, this.#undone] = saved.map((stack) =>
      stack.map(({ shared, other, ...rest }) => {
        return { ...rest, other: { ...other, commands: [...this.#commands.slice(0, shared), ...other.commands] } };
      }),
    );
  }

  /**
   * @param {Gesture} gesture
   * @param {Gesture[][]} stacks The one that it leaves, and the one that it joins.
   * @param {number} at
   * @param {number} seen
   */
  async #swap(gesture, [from, to], at, seen) {
    const { history } = this.#run;
    await this.#run.restore(gesture.other, at, seen);
    gesture.other = history;
    from.pop();
    to.push(gesture);
    this.#commands = this.#run.history.commands;
    await this.onRestored(gesture);
  }

  /** Forgets all gestures if something else, such as a lesson's script, has changed the commands. */
  #dropIfOutdated() {
    const { commands } = this.#run.history;
    if (commands !== this.#commands && commands.join('\n') !== this.#commands.join('\n')) this.clear();
    this.#commands = commands;
  }
}
