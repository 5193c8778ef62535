/** Plays a found failure step by step, and stops at the broken promise. */
import { drawNote } from '../../stage/marks/badges.js';
import { words } from '../../words/words.js';
import { commandMoment, listedBy, momentsOf, notesOf } from './explanation.js';

/** How long the clock stands still at a step, and how long it then takes to the next. An update needs more. */
const HOLD_MS = 1500;
const TRAVEL_MS = 2000;
const SPREAD_MS = 6000;

export class FailureReplay {
  failure;
  #app;
  /** The latest time that was on screen. Later steps would give the result away. */
  #seen = 0;
  #heldMs = 0;
  #isBeforeViolation = false;
  #isMarked = false;

  /**
   * @param {Pick<import('../../app.js').App, 'run' | 'view'>} app
   * @param {import('./evidence.js').Failure} failure
   */
  constructor(app, failure) {
    this.#app = app;
    this.failure = failure;
  }

  /** Whether the user has acted, so that the explanation may no longer hold. */
  get isAltered() {
    return this.#app.run.history.commands.join() !== this.failure.setup.commands.join();
  }

  get #moments() {
    return momentsOf(this.failure);
  }

  /** The steps so far or, in an altered run, the commands that are still to come. */
  get steps() {
    if (!this.isAltered) return listedBy(this.#moments, this.#seen);
    const { history, shown } = this.#app.run;
    const { steps, setup } = this.failure;
    return steps
      .filter(({ at }, i) => at > shown.now && history.commands.includes(setup.commands[i]))
      .map(commandMoment);
  }

  get caption() {
    if (this.isAltered) return '';
    const say = words.findFailure;
    const moment = this.#moments.findLast(({ at }) => at <= this.#app.run.shown.now);
    return moment ? `${moment.text}. ${moment.detail ?? ''}`.trim() : say.intro(say.promises[this.failure.promise]);
  }

  /** Makes the run pause at the violation, also after a rewind. */
  update() {
    if (this.isAltered) return this.release();
    const { run } = this.#app;
    const { at } = this.failure.violation;
    const [isBefore, isAt] = [run.shown.now < at, run.shown.now === at];
    if (isBefore !== this.#isBeforeViolation && !isAt) run.stopAt(isBefore ? at : Infinity);
    // A step can land on the violation without clearing the stop.
    if (isAt && !run.playing) run.stopAt(Infinity);
    this.#isBeforeViolation = isBefore;
    this.#seen = Math.max(this.#seen, run.shown.now);
    this.#mark(isAt);
  }

  /** Removes the stop and the mark. */
  release() {
    if (this.#isBeforeViolation) this.#app.run.stopAt(Infinity);
    this.#isBeforeViolation = false;
    this.#mark(false);
  }

  /** @param {boolean} isMarked */
  #mark(isMarked) {
    if (isMarked !== this.#isMarked) this.#app.view.focus = isMarked ? this.failure.violation.nodes : [];
    this.#isMarked = isMarked;
  }

  /**
   * Gives each step the same time on screen, whether the next comes a millisecond or a minute later.
   * @param {number} ms The length of an animation frame.
   * @returns {import('../../session/playback.js').Move | undefined}
   */
  move(ms) {
    if (!this.#isBeforeViolation) return undefined;
    const { clock, speed } = this.#app.run;
    const times = this.#moments.map(({ at }) => at);
    const [from = 0, to = clock] = [times.findLast((at) => at <= clock), times.find((at) => at > clock)];
    this.#heldMs = clock === from ? this.#heldMs + ms : 0;
    if (clock === from && (this.#heldMs < HOLD_MS || from === to)) return { clock, tempo: 1 };
    const isSpreading = this.failure.steps.some(({ at, action }) => at === from && action === 'inject');
    const perMs = (to - from) / (isSpreading ? SPREAD_MS : TRAVEL_MS);
    return { clock: Math.min(to, Math.ceil(clock + ms * perMs)), tempo: perMs / (1000 * speed) };
  }

  /**
   * @param {CanvasRenderingContext2D} context
   * @param {import('../../stage/scene.js').Scene} scene
   */
  draw(context, scene) {
    if (scene.run !== this.#app.run || this.isAltered) return;
    for (const [node, lines] of notesOf(this.failure, scene.frame.now)) {
      const forms = [lines.map((text) => ({ text, weight: 700 }))];
      drawNote(context, scene, { key: `failure ${node}`, index: node - 1, forms, isBubble: true, isRequired: true });
    }
  }
}
