/** The course on the page: opens lessons, keeps the class on the track, and lets it off. */
import { View } from '../../view.js';
import { words } from '../../words.js';
import { addressOf, placeIn } from './address.js';
import { COURSE, after, before } from './course.js';
import { bandOf } from './theory.js';
import { finish, finished } from './progress.js';
import { scriptsOf, takesLong, takesOf, wordsOf } from './takes.js';
import { Track } from './track.js';

/** @import { App } from '../../app.js' */
/** @import { Lesson } from './types.js' */

/** Whoever presses at the very instant at which an answer appears did not mean to skip it. */
const READ_MS = 600;
const LETTERS = 'abcde';

export class Lessons {
  /** @type {Track | null} */
  track = null;
  /** The name of a lesson that is being opened. */
  coming = '';
  /** How many lessons were finished, with the one that just was. */
  done = 0;
  /** Whether the remote has moved past the last answer, onto “Previous”. */
  offersBack = false;
  /** Whether somebody wanted to go on from a question without an answer. */
  urged = false;
  #app;
  /** @type {ReturnType<App['another']> | null} */
  #second = null;
  #menu;
  /** The one that was last seen to its end. @type {Track | null} */
  #finished = null;
  /** How many lessons were opened; only the latest may come onto the stage. */
  #openings = 0;
  /** When the answer came into sight. */
  #answered = 0;
  /** The visitor's speed while a step sets its own; otherwise 0. */
  #ownSpeed = 0;
  /** Whether the visitor was exploring at the last update. */
  #strayed = false;
  /** The move that is under way; whoever presses again meanwhile is heeded after it. */
  #moves = Promise.resolve();

  /** @param {App} app @param {() => void} menu  Shows all lessons. */
  constructor(app, menu) {
    this.#app = app;
    this.#menu = menu;
    addEventListener('hashchange', () => this.openAddress());
  }

  /** Whether a prediction is open: nothing may move the run until it is locked. */
  get asks() {
    return this.track?.asks ?? false;
  }

  /** Whether the last lesson leads to a node of the visitor's own. */
  get endsInWriting() {
    return 'program' in this.#app.gate.actions;
  }

  /** What stands over the stage. */
  get sentence() {
    if (this.offersBack) return words.lesson.goBack;
    return this.track?.strayed === false ? this.track.sentence : this.coming;
  }

  /** @returns {Promise<boolean>} whether the address names a lesson of ours */
  async openAddress() {
    const wanted = placeIn(location.hash);
    if (wanted === null) return false;
    const known = COURSE.some(({ id }) => id === wanted.id);
    const { track } = this;
    if (track?.lesson.id === wanted.id) await this.#go(() => track.go(wanted.place));
    else if (known) await this.open(wanted.id, wanted.place);
    else this.#app.refuse(words.course.unknown(wanted.id));
    return known;
  }

  /** @param {string} id @param {number} [place]  The step at whose end to begin; without it the lesson plays from its start. */
  async open(id, place = 0) {
    const app = this.#app;
    const lesson = /** @type {Lesson} */ (COURSE.find((one) => one.id === id));
    this.#leave();
    this.coming = wordsOf(lesson).name;
    const opening = ++this.#openings;
    const setup = await app.client.ask('parse', lesson.scenario);
    if (opening !== this.#openings) return;
    await app.open(setup); // while its runs are rehearsed, the class sees whom it is about
    app.run.playing = false;
    const scripts = scriptsOf(lesson, setup);
    const track = new Track(lesson, scripts, await this.#play(scripts.map(soon)), app);
    if (lesson.steps.some(takesLong)) track.wait(this.#play(scripts));
    track.expected = await this.#expected(track);
    if (opening !== this.#openings) return; // somebody chose another lesson meanwhile
    this.track = track;
    this.coming = '';
    app.notice.clear();
    app.press('forgetRuns');
    await this.#go(() => (place > 0 ? track.go(place) : track.start()));
  }

  /** What comes of a script. A second engine tries it, so that the page's own is free for the class. @param {import('./types.js').Script} script */
  async rehearse(script) {
    const { client } = await this.getReady();
    return client.ask('rehearse', script);
  }

  /** Starts the second engine, before somebody has to wait for it. */
  getReady() {
    return (this.#second ??= this.#app.another());
  }

  /** @param {ReturnType<typeof scriptsOf>} scripts */
  async #play(scripts) {
    return takesOf(await Promise.all(scripts.map(async ([name, script]) =>
      /** @type {[string, import('./types.js').Moment[]]} */ ([name, await this.rehearse(script)]))));
  }

  /** The run stays as it is, and the visitor plays on. */
  close() {
    if (!this.track) return;
    this.#leave();
    history.replaceState(null, '', location.pathname + location.search);
    this.#app.refresh();
  }

  /** On: to the next step, and at the end to the next lesson. */
  next() {
    const { track } = this;
    if (!track) return;
    if (track.strayed) return this.#go(() => track.skip());
    if (track.asks && track.guess === null && !this.urged) return this.#urge();
    if (track.answers && performance.now() - this.#answered < READ_MS) return;
    if (!track.over) return this.#go(() => track.next());
    const following = after(track.lesson.id);
    if (following) return this.open(following.id);
    this.close();
    if (this.endsInWriting) this.#app.press('program');
    else this.#menu();
  }

  /** The remote's forward key confirms whatever its back key has selected. */
  forward() {
    return this.offersBack ? this.back() : this.next();
  }

  /** At an open question, the remote's back key cycles through the answers and “Previous”. */
  backward() {
    const { track } = this;
    if (!track?.asks || track.strayed) return this.back();
    const { asks = [] } = track.step;
    return this.choose(asks[asks.indexOf(track.guess ?? '') + 1] ?? null);
  }

  /** Goes to the previous step or, from the first, to the end of the previous lesson. */
  back() {
    const { track } = this;
    if (!track) return;
    const previous = track.isFirst && before(track.lesson.id);
    return previous ? this.open(previous.id, previous.steps.length - 1) : this.#go(() => track.back());
  }

  /** @param {string | null} option  Null selects “Previous”. */
  choose(option) {
    this.track?.choose(option);
    this.offersBack = option === null;
    this.#app.say('');
  }

  /** @param {import('../lab/types.js').Plan} plan */
  openLab(plan) {
    return this.#app.press('lab', plan);
  }

  /** Plays a step that has a `duration` in that time, however much simulated time it covers. */
  keepPace() {
    const { track } = this;
    if (!track?.step.duration || track.moving || !track.runs) return this.#restoreSpeed();
    const { run } = this.#app;
    this.#ownSpeed ||= run.speed;
    run.speed = (track.moment.at - track.moment.from) / (track.step.duration * 1_000_000) / run.tempo;
  }

  #restoreSpeed() {
    if (this.#ownSpeed) this.#app.run.speed = this.#ownSpeed;
    this.#ownSpeed = 0;
  }

  #leave() {
    this.#view({});
    this.#restoreSpeed();
    this.offersBack = false;
    this.track = null;
  }

  /** A question takes digits, letters and Enter; on the way, arrows and space lead through the lesson. @param {KeyboardEvent} event @returns {boolean} whether the key was meant for the lesson */
  key({ key, target }) {
    const { track } = this;
    if (!track || track.strayed) return false;
    const wanted = /** @type {HTMLElement} */ (target);
    if (key === 'Enter' && wanted.closest('button, a, summary')) return false;
    if (track.asks && track.step.asks) {
      const place = /^[1-9]$/.test(key) ? Number(key) - 1 : LETTERS.indexOf(key.toLowerCase());
      const option = key.length === 1 && place >= 0 ? track.step.asks[place] : undefined;
      if (option) this.choose(option);
      if (key === 'Enter' && track.guess !== null) this.next();
      if (option || (key === 'Enter' && track.guess !== null)) return true;
    }
    if (/^[1-9]$/.test(key)) return true; // a late answer must not lead away
    if (wanted.closest('[type=radio]')) return false;
    if (key === 'ArrowRight' || (key === ' ' && !track.runs)) this.forward();
    else if (key === 'ArrowLeft') this.back();
    else return false;
    return true;
  }

  /** Follows the run, which may have come to the end of a step. */
  update() {
    const { track } = this;
    const strayed = track?.strayed ?? false;
    if (strayed && !this.#strayed) Object.assign(this.#app.view, { focus: [], traffic: null, followed: 0 });
    this.#strayed = strayed;
    if (!track?.answers) this.#answered = 0;
    else if (this.#answered === 0) this.#answered = performance.now();
    if (!track?.over || this.#finished === track) return;
    this.#finished = track;
    finish(track.lesson.id);
    this.done = finished().size;
  }

  #urge() {
    this.urged = true;
    this.#app.say(words.lesson.choose);
  }

  /** What theory says about the answer, if anything. @param {Track} track */
  async #expected(track) {
    const { expects } = track.lesson;
    if (!expects) return '';
    const setup = track.setup(expects.on);
    const band = bandOf(await this.#app.client.ask('forecast', { ...setup, commands: [] }), expects.share, Number(setup.nodes));
    return band ? words.lesson.between(...band) : '';
  }

  /** @param {() => Promise<void>} move */
  #go(move) {
    const { track } = this;
    const moved = this.#moves.then(async () => {
      if (!track || this.track !== track) return;
      this.urged = this.offersBack = false;
      this.#restoreSpeed();
      const done = move();
      this.#app.say('');
      this.#view(track.view);
      await done; // which may have opened another run, seen through nobody's eyes
      if (this.track !== track) return;
      history.replaceState(null, '', addressOf(track.lesson.id, track.place));
      this.#view(track.view);
      this.#app.refresh();
    });
    this.#moves = moved.catch(() => {}); // whoever asked for it hears of it
    return moved;
  }

  /** Most lessons leave the view to the teacher. @param {NonNullable<import('./types.js').Step['view']>} view */
  #view({ rounds, ...view }) {
    const { arrange, color, eyes, followed, counts, focus, traffic, events } = new View();
    const lesson = this.track?.lesson;
    if (!lesson?.view && !lesson?.steps.some((step) => step.view)) return;
    Object.assign(this.#app.view, { arrange, color, eyes, followed, counts, focus, traffic, events }, view);
  }
}

/** What the class sees first, without what takes long. @param {ReturnType<typeof scriptsOf>[0]} named @returns {ReturnType<typeof scriptsOf>[0]} */
const soon = ([name, { setup, steps }]) => [name, { setup, steps: steps.map(({ name: step, does, until }) => ({ name: step, does, until })) }];
