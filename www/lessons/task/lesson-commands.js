/** Tells a lesson's commands from the user's, so that no caption says “You” about what the lesson did. */
import { commonPrefixLength } from '../../session/undo.js';

/** @import { LessonFacts, View } from '../../session/view.js' */

/** Records what a lesson did to the run, and publishes that as `view.lesson`. The record outlasts the lesson. */
export class LessonRecord {
  #run;
  #view;
  /**
   * The commands that a lesson gave in this run. Another branch may have only some.
   * @type {string[]}
   */
  #commands = [];

  /**
   * @param {import('../../session/run.js').Run} run
   * @param {View} view
   */
  constructor(run, view) {
    this.#run = run;
    this.#view = view;
  }

  /**
   * Records the commands of a lesson that is playing, and counts those on the current branch.
   * @param {import('../track.js').Track | null | undefined} track
   */
  update(track) {
    if (track?.strayed === false) this.#commands = track.moment.commands;
    this.#publish({ acts: this.#sharedCount });
  }

  /**
   * Notes that the run on screen is the user's from some time on.
   * @param {number} turnStart
   * @param {boolean} isOwnRun Whether the run was opened for the task, so that all of its commands are the lesson's.
   */
  handOver(turnStart, isOwnRun) {
    if (isOwnRun) this.#commands = this.#run.history.commands;
    this.#publish({ turnStart });
  }

  endTurn() {
    this.#publish({ turnStart: null });
  }

  /**
   * @param {string} task The task that the user is working on, or ''.
   * @param {import('../types.js').Lesson['nextControls']} controls
   */
  showTask(task, controls) {
    const { actions = null, hasCount = true } = controls ?? {};
    this.#publish({ hasTask: task !== '', actions, hidesCount: !hasCount });
  }

  /** Keeps only the commands that a new run begins with, since the user may happen to repeat a later one. */
  opened() {
    this.#commands = this.#commands.slice(0, this.#sharedCount);
    this.endTurn();
  }

  /** Returns the fields that are stored with a run. */
  save() {
    return { lessonCommands: this.#commands, turnStart: this.#view.lesson.turnStart };
  }

  /** @param {{ lessonCommands?: string[], turnStart?: number | null }} saved */
  load({ lessonCommands = [], turnStart = null }) {
    this.#commands = lessonCommands;
    this.#publish({ turnStart });
  }

  get #sharedCount() {
    return commonPrefixLength(this.#commands, this.#run.history.commands);
  }

  /** @param {Partial<LessonFacts>} changes */
  #publish(changes) {
    this.#view.lesson = Object.freeze({ ...this.#view.lesson, ...changes });
  }
}
