/** What the lessons add for a student without a teacher: a bookmark, explained predictions, and a challenge. */
import { COURSE } from '../course.js';
import { wordsOf } from '../takes.js';
import { bookmark, finished, mistakeIn, setBookmark, setMistake } from './progress.js';

/** @import { Track } from '../track.js' */

export class SelfStudy {
  /** Returns whether the speaker's window is open. */
  hasSpeaker = () => false;
  /**
   * The lesson whose summary was last opened.
   * @type {Track | null}
   */
  explained = null;
  #app;
  #lessons;

  /**
   * @param {import('../../app.js').App} app
   * @param {import('../lessons.js').Lessons} lessons
   */
  constructor(app, lessons) {
    this.#app = app;
    this.#lessons = lessons;
  }

  /** In Present, in a slide or with a speaker's view, a teacher leads, and the prediction is the class's. */
  get isOn() {
    return !this.#app.session.modes.has('presenter', 'embed') && !this.hasSpeaker();
  }

  /** Whether the main button opens the summary, because a wrong prediction is yet to be explained. */
  get offersExplanation() {
    const { track, turn } = this.#lessons;
    if (!track?.over || this.explained === track || turn.isOn || !this.isOn) return false;
    return track.prediction?.isCorrect === false && Boolean(wordsOf(track.lesson).why);
  }

  get offersChallenge() {
    return Boolean(this.#lessons.track?.lesson.challenge) && this.isOn && this.#app.gate.offers('program');
  }

  openChallenge() {
    return this.#app.press('openChallenge', this.#lessons.track?.lesson.challenge);
  }

  /**
   * Opens a lesson at the end of a step. At the bookmark, it keeps the prediction that was made before. A finished
   * lesson has no bookmark, so a step after its question takes the recorded mistake, which must still be explained.
   * @param {Track} track
   * @param {number} place
   */
  async openStep(track, place) {
    const saved = bookmark();
    await track.go(place);
    const { lesson } = track;
    const isPastQuestion = place in lesson.steps && lesson.steps.slice(0, place).some(({ asks }) => asks);
    const mistake = COURSE.includes(lesson) && isPastQuestion ? mistakeIn(lesson) : null;
    const guess = saved?.lesson === lesson && saved.place === place ? saved.guess : mistake;
    if (!guess || !this.isOn) return;
    track.guess = guess;
    track.locked = true;
  }

  /**
   * Stores a built-in lesson's step and prediction.
   * @param {Track} track
   */
  save(track) {
    const { lesson, prediction, isFirst } = track;
    // A new prediction needs its own explanation.
    if (track.asks) this.explained = null;
    if (!COURSE.includes(lesson) || !this.isOn) return;
    if (prediction) setMistake(lesson.id, prediction.isCorrect ? null : prediction.guess);
    if (!isFirst && !finished().has(lesson.id)) setBookmark(track);
  }
}
