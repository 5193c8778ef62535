/**
 * Runs one change of a setting. “This run” replays the user's commands with both values. “In general” measures both
 * values, and plays a typical run with the new one.
 */
import { isSameValue } from '../../engine/amount.js';
import { ignoreAbort } from '../../engine/pool.js';
import { words } from '../../words/words.js';
import { Measurement, SampleCache } from './in-general/measurement.js';
import { prepareExperiment, subjectOf } from './own-experiment.js';
import { prepareOwnRun } from './this-run/own-run.js';

/** @import { App } from '../../app.js' */
/** @import { Setup } from '../../engine/types.js' */
/**
 * @typedef {object} Choice
 * @property {string} name The setting.
 * @property {string} value Its new value.
 * @property {string} initial Its value in the user's run.
 * @property {boolean} isOwn Whether the answer is “This run”.
 * @property {string} [dropped] The setting that was tried before this one, and is back at its old value.
 */
/** @typedef {Choice & import('./own-experiment.js').Prepared} Change */
/**
 * What a change needs to know about the user's run.
 * @typedef {object} Own
 * @property {import('./own-experiment.js').Subject} subject
 * @property {App['protocol']} protocol
 * @property {Pick<App['view'], 'places' | 'upright'>} layout Where a lesson has put the nodes.
 * @property {boolean} isAboutScreen Whether the screen shows something that no setting's experiment contains. A dead
 *   node is not enough: most experiments crash one too, and also measure the cost that one replay hides.
 */

export class Experiment {
  /**
   * Null unless an answer is on stage.
   * @type {Change | null}
   */
  change = null;
  /** @type {Measurement | null} */
  measurement = null;
  /**
   * The protocols that the user's can be compared with.
   * @type {string[]}
   */
  protocols = [];
  /** Whether the replay has reached the result, or the user has asked for it. */
  isRevealed = false;
  #app;
  #cache = new SampleCache();
  #running = new AbortController();
  /**
   * A copy of `own`, taken before an answer replaced the user's run.
   * @type {Own | null}
   */
  #own = null;
  /** Whether the typical run has replaced the fresh cluster. */
  #isPlaying = false;

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
  }

  /**
   * The user's run, which every change is tried on.
   * @returns {Own}
   */
  get own() {
    if (this.#own) return this.#own;
    const { run, protocol, view, session } = this.#app;
    const { cut, questions, now } = run.shown;
    const hasLessonActed = session.isIn('lesson') && run.acts.some(({ at }) => at <= now);
    const isAboutScreen = cut || Boolean(questions?.rolling) || hasLessonActed;
    return { subject: subjectOf(run), protocol, layout: { places: view.places, upright: view.upright }, isAboutScreen };
  }

  /** Cancels the runs that are under way, and forgets the change. Finished runs stay in the cache. */
  end() {
    this.#running.abort();
    this.#running = new AbortController();
    this.change = null;
    this.measurement = null;
    this.isRevealed = false;
    this.#isPlaying = false;
  }

  /** Drops the copy, so that `own` reads the run on stage. */
  forgetOwn() {
    this.#own = null;
  }

  /**
   * Tries a value. Returns the engine's reason if it refuses the value, and otherwise ''.
   * @param {import('../workbench/settings.js').Field} field With its value in the user's run.
   * @param {string} value
   * @param {boolean} isOwn
   */
  async apply({ name, value: initial }, value, isOwn) {
    const { client, navigation } = this.#app;
    const { experiment: state, signal } = navigation;
    const { own, change: previous } = this;
    const isStep = previous?.name === name;
    if (isStep ? isSameValue(value, previous.value) && isOwn === previous.isOwn : isSameValue(value, initial))
      return '';
    if (isSameValue(value, initial)) {
      await state.send('choose');
      return '';
    }
    const choice = { name, value, initial, isOwn, dropped: isStep ? previous.dropped : previous?.name };
    const prepared = await (isOwn
      ? prepareOwnRun(client, own, choice)
      : prepareExperiment(client, own.subject, own.protocol.knobs, name, value));
    if (signal.aborted || !state.accepts('change')) return '';
    if ('problem' in prepared) return prepared.problem;
    this.end();
    this.#own = own;
    const change = { ...prepared, ...choice };
    this.change = change;
    const measurement = isOwn ? null : new Measurement(change.after, change.before);
    this.measurement = measurement;
    state.send(isOwn ? 'compare' : 'change');
    // In general, a fresh cluster stands in until the first seeds have shown which run is typical.
    const isOpen = await this.#open(isOwn ? change.before : { ...change.after, commands: [] });
    if (this.change !== change) return '';
    if (measurement) this.#measure(change, measurement);
    else if (isOpen) await this.#playBoth(change.after, own);
    return '';
  }

  /**
   * Puts the changed run beside the one on stage, and plays both from the user's latest command.
   * @param {Setup} right
   * @param {Own} own
   */
  #playBoth(right, { subject, layout }) {
    const { view, gate } = this.#app;
    // Both stages share the places, so every node of either run needs one.
    const places = Object.keys(layout.places ?? {}).length;
    if ([subject.setup, right].every(({ nodes }) => Number(nodes) === places)) view.stage(layout);
    return gate.now('runBoth', right, subject.actedAt);
  }

  /** @param {Setup} setup */
  async #open(setup) {
    const { navigation, view } = this.#app;
    const isOpen = await navigation.openExperiment(setup);
    // A lesson's staging names nodes that this run may lack.
    if (isOpen && view.since !== null) view.stage({});
    return isOpen;
  }

  /**
   * @param {Change} change
   * @param {Measurement} measurement
   */
  #measure({ name, after }, measurement) {
    const app = this.#app;
    const { signal } = this.#running;
    const play = (/** @type {Setup} */ typical) => this.#play({ ...typical, changed: after.changed }, signal);
    measurement
      .run(name, { pool: app.pool, cache: this.#cache, signal }, play)
      .catch(ignoreAbort)
      .catch(({ message }) => {
        measurement.problem = message;
      })
      .finally(() => app.refresh());
  }

  /**
   * @param {Setup} setup
   * @param {AbortSignal} signal
   */
  async #play(setup, signal) {
    const { run, session } = this.#app;
    if (signal.aborted || !(await this.#open(setup)) || signal.aborted) return;
    this.#isPlaying = true;
    // Nothing happens before the first command, except where nodes work on an estimate from the start.
    const start = run.shown.estimates.length > 0 ? 0 : (run.acts[0]?.at ?? 0);
    if (!(await run.replay(start, () => {})) || signal.aborted) return;
    session.play();
    if (this.change?.offer?.schedule === 'concurrent-writes') this.#announceWrites();
  }

  /** Names both writes, because the run's own caption is about the last command only. */
  #announceWrites() {
    const { run, setup } = this.#app;
    const writes = run.acts.filter(({ verb }) => verb === 'inject').map(({ text }) => text.split(' '));
    const nodes = writes.map(([, node]) => Number(node));
    // A counter ignores the words.
    const values = writes.map(([, , value]) => (setup.knobs.merge === 'counter' ? '+1' : value));
    this.#app.say(words.whatIf.wroteAtOnce(nodes, values));
  }

  /** The measurement, for as long as the stage waits for its typical run. Otherwise null. */
  get awaited() {
    return this.#isPlaying || this.measurement?.problem ? null : this.measurement;
  }

  /** When the run on stage has its result, in microseconds; undefined until the typical run plays. */
  get resultAt() {
    const { measurement } = this;
    const sample = this.#isPlaying ? measurement?.after[measurement.played] : undefined;
    return sample && Math.max(sample.results[0].at, this.#app.run.acts.at(-1)?.at ?? 0);
  }

  /** Reveals the result once the replay has reached it. */
  followClock() {
    if ((this.resultAt ?? Infinity) <= this.#app.run.shown.now) this.isRevealed = true;
  }

  async listProtocols() {
    const { client, run } = this.#app;
    const { generation } = run;
    // If the engine cannot tell, the menu has only the run's own protocol.
    const protocols = await client.ask('protocolsFor', this.own.subject.setup).catch(() => []);
    if (this.#own || generation === run.generation) this.protocols = protocols;
    this.#app.refresh();
  }
}
