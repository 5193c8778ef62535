/** “Your turn”: a finished lesson hands over the controls, and keeps its task and the next lesson on screen. */
import { lineCaption } from '../../captions/story-lines.js';
import { ignoreAbort } from '../../engine/pool.js';
import { fitsStraightWall, sidesOf } from '../../stage/layout/sides.js';
import { isTouchDevice } from '../../ui/pointer.js';
import { translated, words } from '../../words/words.js';
import { kindsOf, resolveSpec } from '../board/view-specs.js';
import { filled, wordsOf } from '../takes.js';
import { ownLines, statusOf } from './goals.js';
import { valueText } from './variation.js';

/** @import { Track } from '../track.js' */

/**
 * Returns whether placed nodes leave no way for a partition's wall. The stage's own layout regroups them.
 * @param {import('../../app.js').App} app
 */
function lacksWall({ run, stage }) {
  const layout = stage.scene?.layout.target ?? stage.scene?.layout;
  const { sides } = sidesOf(run.cuts, run.shown.nodes);
  return layout?.isPlaced && new Set(sides).size > 1 && !fitsStraightWall(layout, sides);
}

export class Turn {
  #app;
  #lessons;
  #record;
  /**
   * The lesson that has handed over.
   * @type {Track | null}
   */
  #track = null;
  /** Whether the slider is yet to take the focus. A phone shows it only once the summary has closed. */
  #awaitsSlider = false;
  /** The system that the task is about. */
  #protocol = '';
  #keepsPicture = false;
  /** Whether a partition has made the nodes leave the lesson's places. */
  #isRegrouped = false;
  /** Whether the task's answer is open. */
  showsAnswer = false;
  /** @type {import('./goals.js').TaskStatus} */
  status = 'new';
  /**
   * The slider's position that was locked in. The verdict is null while it is being found.
   * @type {{ index: number, verdict: import('./goals.js').Verdict | null } | null}
   */
  #locked = null;

  /**
   * @param {import('../../app.js').App} app
   * @param {import('../lessons.js').Lessons} lessons
   * @param {import('./lesson-commands.js').LessonRecord} record
   */
  constructor(app, lessons, record) {
    this.#app = app;
    this.#lessons = lessons;
    this.#record = record;
  }

  get isOn() {
    return this.#track !== null && this.#track === this.#lessons.track;
  }

  /** Whether the task is done with the slider, within the lesson. */
  get isAtSlider() {
    return this.isOn && this.#track?.lesson.nextIn === 'slider';
  }

  /** Whether the task names its actions, rather than a goal. */
  get isDictated() {
    return this.#track?.lesson.nextActions !== undefined;
  }

  /** The answer to the task that the user is working on, or '' if it has none. */
  get answer() {
    return this.#track && this.isOn ? answerWords(this.#track) : '';
  }

  /** Whether another run or a changed setting has replaced the run that the answer was written for. */
  get hasOtherRun() {
    const { run, view } = this.#app;
    if (this.isAtSlider) return false;
    return view.lesson.turnStart === null || run.acts.slice(view.lesson.acts).some(({ verb }) => verb === 'set');
  }

  toggleAnswer() {
    this.showsAnswer = !this.showsAnswer;
    this.#app.refresh();
  }

  /** The task that the user is working on, after a word on where it stands, or ''. */
  get task() {
    if (!this.#track || !this.isOn) return '';
    const { tryNext, underway, keepGoing, notYet, done } = words.lesson;
    const say = { new: tryNext, underway, unmet: keepGoing, missed: notYet, done }[this.status];
    const task = taskWords(this.#track);
    return task && say(task);
  }

  /** The task, until the user has acted on the run. Then it is '', unless the run's own caption would not do. */
  get caption() {
    const { run, view } = this.#app;
    // One node's view and a chosen line of the story need their own captions.
    if (view.eyes || view.question.picked || view.lesson.turnStart === null || !this.task) return '';
    if (run.acts.length === view.lesson.acts) return this.task;
    const isMissed = this.status === 'missed';
    // The run's captions need a stage that shows its questions.
    if (!isMissed && !this.#views && !view.isPlain) return '';
    const latest = ownLines(run.shown, view.lesson.acts).at(-1);
    if (!latest) return this.task;
    const told = lineCaption(run, latest);
    return isMissed ? `${told} ${words.lesson.missed}` : told;
  }

  /** Whether the task is done, but its result is in a picture, which the user reads before asking for the answer. */
  get awaitsReading() {
    const { nextShow, nextControls } = this.#track?.lesson ?? {};
    return this.status === 'done' && this.isDictated && (nextShow !== undefined || nextControls?.hasCount === false);
  }

  /** Whether the main button locks in the slider's position. */
  get offersLock() {
    return this.isAtSlider && this.status !== 'done' && !this.showsAnswer;
  }

  /** Whether a locked position is being judged. */
  get isJudging() {
    return this.isAtSlider && this.#locked?.verdict === null;
  }

  /** Why the position that was locked in is not the answer, or ''. */
  get miss() {
    const values = this.#track?.lesson.slider?.values;
    const { index = 0, verdict } = this.#locked ?? {};
    if (!this.isAtSlider || !values || !verdict || verdict === 'correct') return '';
    return words.lesson.sliderMisses[verdict](valueText(values[index]));
  }

  /** Takes the slider's position as the user's answer. */
  async lockIn() {
    const track = this.#track;
    const slider = track?.lesson.slider;
    if (!track || !slider || !this.offersLock) return;
    const index = this.#lessons.slider.indexIn(track, slider);
    const pending = { index, verdict: null };
    this.#locked = pending;
    this.#app.refresh();
    const judged = this.#lessons.slider.judge(track, slider, index).catch(ignoreAbort);
    const verdict = await judged.catch(({ message }) => this.#app.say(translated(message)));
    if (this.#locked === pending) this.#locked = verdict ? { index, verdict } : null;
    this.#app.refresh();
  }

  /** Starts a task in free play over, in the run that it was written for. */
  async tryAgain() {
    this.showsAnswer = false;
    if (this.#track) await this.#handOver(this.#track, true);
  }

  /** Opens the place where the task can be done. */
  async begin() {
    const app = this.#app;
    const lessons = this.#lessons;
    const { track } = lessons;
    if (!track?.over) return;
    const { nextIn } = track.lesson;
    if (lessons.showsSummary) lessons.toggleSummary();
    this.showsAnswer = false;
    this.#locked = null;
    // The editor states its own task.
    if (nextIn === 'program' && nextIn in app.gate.actions) return app.press(nextIn);
    if (nextIn !== 'slider') return this.#handOver(track);
    // What if would hide the slider.
    if (this.#showsWhatIf) await app.gate.now('closeWhatIf');
    this.#track = track;
    this.#awaitsSlider = true;
    app.session.writeAddress();
    app.refresh();
  }

  /**
   * Continues a task in the run on screen.
   * @param {Track} track
   */
  resume(track) {
    track.place = track.lesson.steps.length - 1;
    track.pause();
    this.#track = track;
    this.#protocol = this.#app.setup.protocol;
    this.#isRegrouped = this.showsAnswer = false;
    this.#keepPicture();
    this.#app.refresh();
  }

  /**
   * Leaves the task's run to free play, whose story then lists the lesson's actions too. A run that only the task's
   * own picture explains starts over instead.
   */
  async end() {
    const app = this.#app;
    const needsPicture = this.isOn && app.view.lesson.turnStart !== null && this.#track?.lesson.nextEndsRun;
    this.#record.endTurn();
    if (needsPicture) await app.fresh(app.setup, false);
  }

  /**
   * Starts free play in the run that the task is about.
   * @param {Track} track
   * @param {boolean} [isRetry]
   */
  async #handOver(track, isRetry = false) {
    const app = this.#app;
    const { nextFrom } = track.lesson;
    const hasTask = taskOf(track) !== '';
    if (!hasTask && !this.#lessons.neighbor(1)) {
      this.#lessons.close();
      return app.session.play();
    }
    const { setup, at } = track.runAfter(nextFrom ?? track.step.name);
    // The slider may have replaced the run that the task was written for.
    const needsOwnRun = hasTask && Boolean(isRetry || nextFrom || track.variation);
    if (!needsOwnRun) app.session.end(app.session.activity);
    else if (!(await app.open(setup, { paused: true, isDetour: false }))) return;
    this.#track = track;
    this.#protocol = app.setup.protocol;
    this.#record.handOver(needsOwnRun ? at : app.run.shown.now, needsOwnRun);
    this.#isRegrouped = false;
    this.#keepPicture();
    app.refresh();
    if (needsOwnRun) await app.run.seek(at);
    if (this.isOn) app.session.play();
  }

  /** Follows the run, and ends the turn once the task can no longer be done on screen. */
  update() {
    const track = this.#track;
    if (!track) return;
    if (!this.isOn || !track.isLast || this.#hasLeftTask(track)) this.#track = null;
    else if (this.#awaitsSlider) this.#focusSlider();
    this.#updateStatus();
    const isAsWritten = this.#hasStage && !this.hasOtherRun;
    this.#record.showTask(this.task, isAsWritten ? this.#track?.lesson.nextControls : undefined);
    this.#showViews();
    this.#keepPicture();
  }

  /** Opens the answer when the task is done. In free play, undoing or rewinding takes the check mark back. */
  #updateStatus() {
    const { run, view } = this.#app;
    const track = this.#track;
    const wasDone = this.status === 'done';
    if (!track) this.status = 'new';
    else if (this.isAtSlider) this.status = this.#sliderStatus(track);
    else if (this.hasOtherRun) this.status = wasDone ? 'done' : 'unmet';
    else this.status = statusOf(track.lesson, ownLines(run.shown, view.lesson.acts), run.shown.now);
    if (this.status === 'done' && !wasDone && !this.awaitsReading) this.showsAnswer = true;
  }

  /**
   * A correct position stays the answer while the user tries others. A miss ends when the slider moves on.
   * @param {Track} track
   */
  #sliderStatus(track) {
    const { slider } = track.lesson;
    if (this.#locked?.verdict === 'correct') return 'done';
    if (slider && this.#locked?.index !== this.#lessons.slider.indexIn(track, slider)) this.#locked = null;
    return 'new';
  }

  /** Keeps the lesson's picture in the run that it handed over. It may be false of another, as a hash ring would be. */
  #keepPicture() {
    const { view, run } = this.#app;
    this.#isRegrouped = run.shown.cut && (this.#isRegrouped || Boolean(lacksWall(this.#app)));
    const isWanted = view.lesson.turnStart !== null && view.arrange === 'usual' && !this.#isRegrouped;
    const picture = isWanted ? this.#track?.taskView : undefined;
    // Free play hides no node.
    const fits = Object.keys(picture?.places ?? {}).length === run.shown.nodes;
    const isStagedByStep = view.since !== null;
    if (fits && !view.places) Object.assign(view, picture);
    else if (!fits && this.#keepsPicture && !isStagedByStep) view.stage({ color: view.color, arrange: view.arrange });
    // The language may have changed.
    if (fits && picture) view.labels = picture.labels;
    this.#keepsPicture = fits;
  }

  /** Tools that change the settings need the stage, and the task's views and controls may not suit their runs. */
  get #hasStage() {
    const { view, session } = this.#app;
    return view.lesson.turnStart !== null && !session.modes.has('what-if', 'workbench', 'compare');
  }

  get #views() {
    return this.#hasStage ? this.#track?.lesson.nextShow : undefined;
  }

  #showViews() {
    const track = this.#track;
    const views = track && this.#views?.map((spec) => resolveSpec(spec, track));
    this.#app.stageViews.show('turn', track && views ? { views, kinds: kindsOf(track.lesson) } : null);
  }

  get #showsWhatIf() {
    return this.#app.session.modes.has('what-if');
  }

  /**
   * A slider's task is done within the lesson. Any other is done in free play, on the lesson's system.
   * @param {Track} track
   */
  #hasLeftTask(track) {
    if (track.lesson.nextIn === 'slider') return track.strayed || this.#showsWhatIf;
    const { session, setup, isOpening } = this.#app;
    return session.isIn('lesson') || isOpening || setup.protocol !== this.#protocol;
  }

  #focusSlider() {
    const slider = document.getElementById('lesson-slider');
    slider?.focus();
    if (!slider || slider === document.activeElement) this.#awaitsSlider = false;
  }
}

/**
 * Returns a lesson's task with the gestures of the device in use, or '' if it sets none.
 * @param {Track} track
 */
export function taskWords(track) {
  const device = Number(isTouchDevice());
  const { click, openCard } = words.lesson.gestures;
  return track.words(filled(wordsOf(track.lesson).next, { click: click[device], openCard: openCard[device] }));
}

/**
 * Returns the answer to a lesson's task, or '' if it has none.
 * @param {Track} track
 */
export const answerWords = (track) => track.words(wordsOf(track.lesson).nextAnswer ?? '');

/**
 * Returns “Your turn: …”, or '' if the lesson sets no task.
 * @param {Track} track
 */
export function taskOf(track) {
  const task = taskWords(track);
  return task && words.lesson.tryNext(task);
}
