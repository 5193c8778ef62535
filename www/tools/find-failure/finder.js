/** Find a failure: the user's choices, the search that is under way, and the failure on stage. */
import { ignoreAbort } from '../../engine/pool.js';
import { isLocked } from '../../session/allowed.js';
import { words } from '../../words/words.js';
import { FailureReplay } from './replay.js';
import { findAgain, findFailure, recipeOf } from './search.js';

/** @import { FailureSearch, FaultKind, PromiseId, SearchPlan } from '../../engine/generated.js' */

export class FailureFinder {
  /** @type {SearchPlan | null} */
  plan = null;
  /** @type {PromiseId | undefined} */
  #promise;
  /**
   * Clock jumps come last, so that the class first sees what a store survives.
   * @type {FaultKind[]}
   */
  #faults = ['crash', 'partition', 'loss', 'pause'];
  /**
   * How many schedules have been tried, while a search is under way.
   * @type {number | null}
   */
  tried = null;
  /** Whether a search with the current choices has ended without a failure. */
  foundNothing = false;
  /** Whether a run of that search reached a limit of the simulator. */
  wasLimited = false;
  /** Why the engine has refused the search, or ''. */
  problem = '';
  /**
   * The failure that is the run on screen.
   * @type {FailureReplay | null}
   */
  replay = null;
  /** Whether that failure was found in a smaller cluster than the user's. */
  wasResized = false;
  #app;
  #running = new AbortController();
  /** What a link needs to find the failure on stage again. */
  #recipe = '';

  /** @param {import('../../app.js').App} app */
  constructor(app) {
    this.#app = app;
  }

  get isOpen() {
    return this.#app.navigation.experiment.is('planning', 'searching', 'failure', 'explaining');
  }

  /** The chosen promise, with all the kinds of fault that can be chosen for it. */
  get options() {
    const searches = this.plan?.searches ?? [];
    const search = searches.find(({ promise }) => promise === this.#promise) ?? searches.at(0);
    return search && { ...search, faults: search.faults.filter((kind) => kind !== 'loss' || !isLocked('loss')) };
  }

  /** @returns {FailureSearch | undefined} */
  get search() {
    const { options } = this;
    return options && { ...options, faults: options.faults.filter((kind) => this.#faults.includes(kind)) };
  }

  get leftOut() {
    return this.options?.faults.filter((kind) => !this.#faults.includes(kind)) ?? [];
  }

  get isResized() {
    return this.plan !== null && Number(this.plan.setup.nodes) !== this.#app.run.shown.nodes;
  }

  /** @param {PromiseId} promise */
  choosePromise(promise) {
    this.#promise = promise;
    this.cancel();
  }

  /** @param {FaultKind} kind */
  toggleFault(kind) {
    const others = this.#faults.filter((other) => other !== kind);
    this.#faults = others.length < this.#faults.length ? others : [...others, kind];
    this.cancel();
  }

  /** Shows the choices for the run on screen. */
  showChoices() {
    this.reset();
    this.#inBackground(async (signal) => {
      this.plan = await this.#app.pool.ask(signal, 'planSearch', this.#app.done);
    });
  }

  /** Cancels the search, and forgets the failure. */
  reset() {
    this.cancel();
    this.replay?.release();
    Object.assign(this, { plan: null, replay: null, wasResized: false });
    this.#app.view.failure = this.#recipe = '';
  }

  cancel() {
    this.#running.abort();
    this.#running = new AbortController();
    Object.assign(this, { tried: null, foundNothing: false, problem: '' });
    this.#app.refresh();
  }

  /** @param {FaultKind[]} added More kinds of fault to try. */
  start(added) {
    const app = this.#app;
    this.#faults = [...this.#faults, ...added];
    const { search, isResized } = this;
    if (!search) return;
    this.cancel();
    this.tried = 0;
    const { experiment } = app.navigation;
    experiment.send('search');
    this.#inBackground(async (signal) => {
      const { pool } = app;
      const workers = app.session.isTicking ? pool.sizeBesideStage : pool.size;
      const onProgress = (/** @type {number} */ tried) => {
        this.tried = tried;
      };
      const { found, isLimited } = await findFailure(app.done, search, { pool, workers, signal, onProgress });
      this.tried = null;
      this.foundNothing = !found;
      this.wasLimited = isLimited;
      if (!found || !(await app.navigation.openExperiment(found.setup)) || signal.aborted) return;
      experiment.send('find');
      Object.assign(this, { replay: new FailureReplay(app, found), wasResized: isResized });
      app.view.failure = this.#recipe = recipeOf(search, found);
      app.session.play();
      this.followClock();
    });
  }

  /** @param {(signal: AbortSignal) => Promise<void>} task */
  #inBackground(task) {
    task(this.#running.signal)
      .catch(ignoreAbort)
      .catch(({ message }) => {
        this.cancel();
        this.problem = message;
      })
      .finally(() => this.#app.refresh());
  }

  /** Plain data, to save with the run. */
  get choices() {
    return { wasResized: this.wasResized, promise: this.#promise, faults: this.#faults };
  }

  set choices({ wasResized, promise, faults }) {
    this.wasResized = wasResized;
    this.#promise = promise;
    this.#faults = faults;
  }

  /** Finds the failure that the view names again, for its steps. */
  explainLinked() {
    const app = this.#app;
    this.#recipe = app.view.failure;
    this.#inBackground(async (signal) => {
      const found = await findAgain(app.done, this.#recipe, { pool: app.pool, signal });
      if (found) this.replay = new FailureReplay(app, found);
      else app.navigation.experiment.send('close');
      app.say(found ? '' : words.findFailure.unexplained);
    });
  }

  /** Ends the explanation once the user's own commands have replaced all of its steps. */
  followClock() {
    const { replay } = this;
    if (!replay) return;
    replay.update();
    this.#app.view.failure = replay.isAltered ? '' : this.#recipe;
    if (replay.isAltered && replay.steps.length === 0) this.#app.navigation.experiment.send('close');
  }
}

/**
 * @param {FailureFinder} finder
 * @returns {import('../../app.js').Hooks['actions']}
 */
export function finderActions(finder) {
  const canStart = (/** @type {import('../../app.js').App} */ { navigation }) =>
    navigation.experiment.accepts('search') &&
    finder.tried === null &&
    Boolean(finder.search?.faults.length) &&
    !(finder.isResized && isLocked('nodes'));
  const added = () => (finder.foundNothing ? finder.leftOut : []);
  return {
    startSearch: {
      needs: 'turn',
      can: (app) => canStart(app) && (!finder.foundNothing || added().length > 0),
      name: () => (added().length > 0 ? words.findFailure.searchWith(added()) : 'startSearch'),
      act: () => finder.start(added()),
    },
    cancelSearch: { needs: 'picture', can: () => finder.tried !== null, act: () => finder.cancel() },
  };
}
