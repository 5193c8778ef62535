/**
 * A class on its way through one lesson: where it stands, what it guessed, and what moves the run from step to step.
 * Each step was rehearsed, so going back or jumping means to open the run as it was there.
 */
import { words } from '../words/words.js';
import { factsOf, filled, shownOn, takesLong, wordsOf } from './takes.js';
import { runVariation, variedCaption } from './task/variation.js';

/** @import { Lesson, Moment, Script, Takes } from './types.js' */
/** @import { Run } from '../session/run.js' */
/** @import { Setup } from '../engine/types.js' */
/**
 * How a track reaches the run on screen.
 * @typedef {object} Player
 * @property {Run} run
 * @property {(setup: Setup) => Promise<boolean>} open  Opens it paused; false if the lesson no longer owns the run.
 * @property {(us: number) => void} playTo
 */

export class Track {
  place = 0;
  /** The option that is chosen, and whether it may still be changed. @type {string | null} */
  guess = null;
  locked = false;
  lesson;
  /** The results of the lesson as it is written. */
  #takes;
  /** The run that the slider has put in the last step's place. @type {import('./task/variation.js').Variation | null} */
  variation = null;
  /** Whether that run is being brought on screen. The step stays over meanwhile. */
  isVarying = false;
  /** What theory expects, in words. */
  expected = '';
  /** Of each cast. @type {Record<string, Script>} */
  #scripts;
  /** What is still being found out. @type {Promise<void> | null} */
  #pending = null;
  #player;
  /** While the run is being brought to a step, nothing that it does is a visitor's doing. */
  #moving = false;
  #paused = false;

  /** @param {Lesson} lesson @param {[name: string, script: Script][]} scripts @param {Takes} takes @param {Player} player */
  constructor(lesson, scripts, takes, player) {
    this.lesson = lesson;
    this.#takes = takes;
    this.#scripts = Object.fromEntries(scripts);
    this.#player = player;
  }

  get takes() {
    return this.variation?.takes ?? this.#takes;
  }

  get step() {
    return this.lesson.steps[this.place];
  }

  /** Such as “Step 2 of 7”. */
  get progress() {
    return words.lesson.step(this.place + 1, this.lesson.steps.length);
  }

  /** The name of the run on screen. */
  get cast() {
    return shownOn(this.step);
  }

  /** The stage's settings: the lesson's, overridden by the step's. */
  get view() {
    const facts = this.#currentFacts;
    const labels = Object.entries(wordsOf(this.lesson).labels ?? {}).map(([name, text]) => [name, filled(text, facts)]);
    const view = { ...this.lesson.view, ...this.step.view };
    // What happened in a step's first instant belongs to the step before, unless this one gave commands.
    const start = this.moment.from + (this.step.does?.length ? 0 : 1);
    const since = view.since ? this.takes[this.cast][view.since].from : start;
    return { ...view, labels: Object.fromEntries(labels), since, step: this.#stagedStep() };
  }

  /** What the task keeps of the step that it starts from. */
  get taskView() {
    const { steps, view, nextFrom, nextView } = this.lesson;
    const step = steps.find(({ name }) => name === nextFrom) ?? this.step;
    const { places, upright } = { ...view, ...step.view };
    const all = { places: { ...places, ...nextView?.places }, upright: upright ? { ...upright, ...nextView?.upright } : null };
    return { ...nextView, ...all, labels: wordsOf(this.lesson).labels ?? {} };
  }

  /** @returns {import('../stage/staging.js').StagedStep} */
  #stagedStep() {
    const { lesson, step, place, isLast } = this;
    const { from, at, commands, frame } = this.moment;
    const hasStage = [step.during, step.show ?? lesson.show ?? ['stage']].some((shown) => shown?.includes('stage'));
    const captions = () => {
      const { takeaway } = wordsOf(lesson);
      const last = isLast && takeaway ? this.words(takeaway) : this.said(place, false);
      return at > from ? [this.said(place, true), last] : [last];
    };
    return { from, until: at, end: frame, setup: hasStage ? { ...this.setup(), commands } : null, captions };
  }

  /**
   * What is on screen now, from left to right.
   * @returns {import('./types.js').Shown[]}
   */
  get shows() {
    const { step, lesson } = this;
    return (this.runs ? step.during : undefined) ?? step.show ?? lesson.show ?? ['stage'];
  }

  /** What a phone shows of a step that has both the stage and panels. */
  get phone() {
    const isCode = this.shows.every((spec) => spec === 'stage' || spec.kind === 'code');
    return this.step.phone ?? this.lesson.phone ?? (isCode ? 'stage' : 'both');
  }

  /** Whether the run is being brought to a step. */
  get moving() {
    return this.#moving;
  }

  get isFirst() {
    return this.place === 0;
  }

  get isLast() {
    return this.place === this.lesson.steps.length - 1;
  }

  /** Whether a prediction is open: nothing may move until it is locked. */
  get asks() {
    return this.step.asks !== undefined && !this.locked && !this.holdsQuestion;
  }

  /** Whether the step has a question, but is still showing and saying what the answer needs. */
  get holdsQuestion() {
    return this.step.asks !== undefined && this.runs && this.moment.at > this.moment.from;
  }

  /** Whether the run is still on its way to where the step ends. */
  get runs() {
    if (this.isVarying) return false;
    return this.#moving || (this.#onScript && this.#player.run.shown.now < this.moment.at);
  }

  /** Whether the visitor went on alone. */
  get strayed() {
    return this.#paused || (!this.#moving && !this.isVarying && (!this.#onScript || this.#player.run.shown.now > this.moment.at));
  }

  /** Whether everything has been seen. */
  get over() {
    return this.isLast && !this.runs && !this.strayed;
  }

  /** Whether the answer is on show. */
  get answers() {
    return this.step.reveals === true && !this.runs && !this.strayed;
  }

  /** The latest prediction, once it is locked and its answer is known; otherwise null. */
  get prediction() {
    const { guess, locked, lesson, place } = this;
    if (guess === null || !locked) return null;
    const { text, answer } = this.questionAt(lesson.steps.findLastIndex(({ asks }, index) => asks && index <= place));
    return answer === null ? null : { text, guess, answer, isCorrect: guess === answer };
  }

  /** What the class should read now: before something comes, what to watch for; at the end, the takeaway. */
  get sentence() {
    const { takeaway } = wordsOf(this.lesson);
    if (this.#waits) return words.lesson.preparing;
    return takeaway && this.over ? this.words(takeaway) : this.caption(this.runs);
  }

  /** The line under the last picture, which follows the slider. It is empty if the sentence says it already. */
  get result() {
    const caption = this.over ? this.caption(false) : '';
    return caption === this.sentence ? '' : caption;
  }

  /**
   * Returns this step's caption, for the slider's value if that has moved.
   * @param {boolean} before Whether the step is still playing.
   */
  caption(before) {
    const { lesson, variation } = this;
    if (lesson.slider && variation) return variedCaption({ ...lesson, slider: lesson.slider }, variation);
    return this.said(this.place, before);
  }

  /** Whether all of the lesson's runs have finished. */
  get isRehearsed() {
    return this.#pending === null;
  }

  /** The slider's value, if it has moved. */
  get value() {
    return this.variation ? this.lesson.slider?.values[this.variation.index] : undefined;
  }

  /** @param {number} place @param {boolean} before */
  said(place, before) {
    const { steps, takeaway } = wordsOf(this.lesson);
    const said = steps[this.lesson.steps[place].name] ?? takeaway;
    return this.words(typeof said === 'string' ? said : said[before ? 0 : 1]);
  }

  /** Fills in the facts of the lesson as it is written: the slider changes no explanation. @param {string} text */
  words(text) {
    return text.includes('{') ? filled(text, this.#factsOf(this.#takes)) : text;
  }

  /** @param {Takes} takes */
  #factsOf(takes) {
    const { lesson } = this;
    return { ...factsOf(this.#pending ? { ...lesson, facts: () => ({}) } : lesson, takes), expected: this.expected };
  }

  /** The facts of the runs on screen, which follow the slider. */
  get #currentFacts() {
    const { lesson, variation, takes } = this;
    const varied = variation && lesson.slider?.facts?.(takes[this.cast], variation.typical, takes);
    return { ...this.#factsOf(takes), ...varied };
  }

  /**
   * Returns one of the lesson's `labels`, with its facts filled in.
   * @param {string} name
   */
  label(name) {
    return filled(wordsOf(this.lesson).labels?.[name] ?? name, this.#currentFacts);
  }

  /** The question that is being asked or answered, or else the next one. */
  get question() {
    return this.questionAt(this.place);
  }

  /**
   * `answer` is the correct option, or null until that is known.
   * @param {number} place
   */
  questionAt(place) {
    const { lesson } = this;
    const own = lesson.steps.slice(lesson.steps[place].reveals ? place - 1 : place).find((step) => step.question)?.question;
    const answer = this.#pending ? null : (own?.answer ?? lesson.answer?.(this.#takes) ?? null);
    return { text: this.words(own?.text ?? wordsOf(lesson).question), answer };
  }

  /** More of the same runs comes later; no step that needs it is shown before. @param {Promise<Takes>} takes */
  wait(takes) {
    this.#pending = takes.then((all) => {
      this.#takes = all;
      this.#pending = null;
    });
  }

  /** The option that a guess or an answer names, as the class reads it. @param {string | null} name */
  option(name) {
    return name === null ? '…' : this.words(wordsOf(this.lesson).options[name]);
  }

  /** What a step came to in the run that it shows. @returns {Moment} */
  get moment() {
    return this.takes[shownOn(this.step)][this.step.name];
  }

  /** The run that a cast starts with. @param {string} [cast] */
  setup(cast = shownOn(this.step)) {
    return (this.variation?.scripts[cast] ?? this.#scripts[cast]).setup;
  }

  /**
   * Returns the run at the end of a step, as the lesson is written.
   * @param {string} name
   */
  runAfter(name) {
    const cast = shownOn(this.lesson.steps.find((step) => step.name === name) ?? this.step);
    const { commands, at } = this.#takes[cast][name];
    return { setup: { ...this.#scripts[cast].setup, commands }, at };
  }

  /** @param {string | null} guess */
  choose(guess) {
    if (this.asks) this.guess = guess;
  }

  /** On to the next step, at the pace of the page; a run still under way is brought to its end first. */
  async next() {
    if (this.asks) this.locked = true;
    else if (this.runs) return this.skip();
    if (this.isLast) return;
    await this.#move(async () => {
      const cast = shownOn(this.step);
      this.place += 1;
      if (this.step.asks) [this.guess, this.locked] = [null, false];
      if (shownOn(this.step) !== cast) await this.#enter();
      await this.#play();
    });
  }

  /** Shows the last step with the slider at `index`. @param {number} index @param {import('./task/variation.js').Rehearse} rehearse */
  async vary(index, rehearse) {
    const { lesson } = this;
    if (!lesson.slider || !this.over) return;
    const variation = await this.#runVariation(lesson.slider, index, rehearse);
    if (!this.over) return;
    const { commands, at } = variation.takes[this.cast][this.step.name];
    this.isVarying = true;
    try {
      if (await this.#player.open({ ...variation.scripts[this.cast].setup, commands })) await this.#player.run.seek(at);
      this.variation = variation;
    } finally {
      this.isVarying = false;
    }
  }

  /**
   * Returns the medians at a position of the slider, without showing it.
   * @param {import('./types.js').Slider} slider @param {number} index @param {import('./task/variation.js').Rehearse} rehearse
   */
  async typicalAt(slider, index, rehearse) {
    if (index === this.variation?.index) return this.variation.typical;
    return (await this.#runVariation(slider, index, rehearse)).typical;
  }

  /** @param {import('./types.js').Slider} slider @param {number} index @param {import('./task/variation.js').Rehearse} rehearse */
  #runVariation(slider, index, rehearse) {
    return runVariation({ ...this.lesson, slider }, { setup: this.#scripts.main.setup, takes: this.#takes, index }, rehearse);
  }

  get isPaused() {
    return this.#paused;
  }

  /** Hands the run to the visitor until the lesson moves again. */
  pause() {
    this.#paused = true;
  }

  /** Goes to the end of the previous step. If that has two sentences, it plays again, so that both can be read. */
  async back() {
    if (this.isFirst) return;
    const place = this.place - 1;
    if (this.said(place, true) === this.said(place, false)) return this.go(place);
    await this.#move(async () => {
      this.#jumpTo(place);
      await this.#enter();
      await this.#play();
    });
  }

  /** To the end of this step, without waiting for it. */
  async skip() {
    await this.go(this.place);
  }

  /** To the end of any step, as it was there. @param {number} place */
  async go(place) {
    await this.#move(async () => {
      this.#jumpTo(place);
      const { at, commands } = this.moment;
      await this.#stand(commands, at);
    });
  }

  /** @param {number} place */
  #jumpTo(place) {
    const lastAsked = () => this.lesson.steps.findLastIndex(({ asks }, index) => asks && index <= this.place);
    const before = lastAsked();
    this.place = Math.min(place, this.lesson.steps.length - 1);
    // Whoever comes back to a question, or before it, may ask another class.
    if (this.step.asks || lastAsked() !== before) [this.guess, this.locked] = [null, false];
  }

  /** The first step, played from its beginning. */
  async start() {
    await this.#move(async () => {
      await this.#enter();
      await this.#play();
    });
  }

  /** Shows the step's own run, as it was before the step. */
  async #enter() {
    const { from, commands } = this.moment;
    await this.#stand(commands.slice(0, commands.length - this.#commands.length), from);
  }

  /** Gives the step's commands and lets the run go on to where the rehearsal says that the step ends. */
  async #play() {
    if (this.#waits) await this.#pending;
    for (const command of this.#commands) if (!this.#paused) await this.#player.run.command(command);
    const { from, at } = this.moment;
    if (at > from && !this.#paused) this.#player.playTo(at);
  }

  /** @param {string[]} commands @param {number} at */
  async #stand(commands, at) {
    if (this.#waits) await this.#pending;
    if (await this.#player.open({ ...this.setup(), commands })) await this.#player.run.seek(at);
  }

  /** @param {() => Promise<void>} how */
  async #move(how) {
    this.#moving = true;
    this.#paused = false;
    this.variation = null;
    try {
      await how();
    } finally {
      this.#moving = false;
    }
  }

  get #commands() {
    const { steps } = this.#scripts[shownOn(this.step)];
    const does = steps.find(({ name }) => name === this.step.name)?.does ?? [];
    // A migrated lesson plays without the commands that today's model refuses.
    return does.filter((_, place) => !this.moment.refused?.some(({ index }) => index === place));
  }

  /** Whether this step, or one before it, tells of more runs that are still under way. Facts wait for them too. */
  get #waits() {
    if (this.#pending === null) return false;
    const lacksFacts = /\{\w+\}/.test(this.said(this.place, false));
    return lacksFacts || this.lesson.steps.slice(0, this.place + 1).some(takesLong);
  }

  get #onScript() {
    const { commands } = this.#player.run.history;
    if (this.#paused) return false;
    return commands.length === this.moment.commands.length && commands.every((command, i) => command === this.moment.commands[i]);
  }
}
