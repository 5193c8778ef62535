/** Find a failure: the user's choices, the search that is under way, and the failure on stage. */
import { ignoreAbort } from '../../../engine/pool.js';
import { isLocked } from '../../../session/allowed.js';
import { words } from '../../../words/words.js';
import { findFailure } from './search.js';

/** @import { Counterexample, FailureSearch, FaultKind, PromiseId, SearchPlan } from '../../../engine/generated.js' */

/** The time between two steps of a failure takes at most this much wall time. */
const MAX_STEP_US = 3_000_000;

export class FailureFinder {
  isOpen = false;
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
  /** Why the engine has refused the search, or ''. */
  problem = '';
  /**
   * The failure that is the run on screen.
   * @type {Counterexample | null}
   */
  found = null;
  /** Whether that failure was found in a smaller cluster than the user's. */
  wasResized = false;
  #app;
  #running = new AbortController();
  #isBeforeViolation = false;
  #isMarked = false;

  /** @param {import('../../../app.js').App} app */
  constructor(app) {
    this.#app = app;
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
  open() {
    this.close();
    this.isOpen = true;
    this.#inBackground(async (signal) => {
      this.plan = await this.#app.pool.ask(signal, 'planSearch', this.#app.done);
    });
  }

  close() {
    this.cancel();
    if (this.#isBeforeViolation) this.#app.run.stopAt(Infinity);
    this.#mark(false);
    Object.assign(this, { isOpen: false, plan: null, found: null });
    this.#isBeforeViolation = false;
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
    this.#inBackground(async (signal) => {
      const { pool } = app;
      const workers = app.session.isTicking ? pool.sizeBesideStage : pool.size;
      const onProgress = (/** @type {number} */ tried) => {
        this.tried = tried;
      };
      const navigation = app.currentNavigation();
      const found = await findFailure(app.done, search, { pool, workers, signal, onProgress });
      this.tried = null;
      this.foundNothing = !found;
      if (!found || navigation.aborted || !(await app.open(found.setup, { paused: true, isDetour: true }))) return;
      Object.assign(this, { isOpen: true, found, wasResized: isResized });
      app.session.play();
      this.update();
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
  get state() {
    const { isOpen, found, wasResized } = this;
    return { isOpen, found, wasResized, promise: this.#promise, faults: this.#faults };
  }

  /** @param {FailureFinder['state'] | undefined} state */
  recall(state) {
    if (!state?.isOpen) return;
    [this.#promise, this.#faults] = [state.promise, state.faults];
    if (state.found) Object.assign(this, { isOpen: true, found: state.found, wasResized: state.wasResized });
    else this.open();
  }

  /** Makes the run pause at the violation, also after a rewind. A command of the user's makes it another run. */
  update() {
    const { found } = this;
    const { run } = this.#app;
    if (!found) return;
    if (run.history.commands.join() !== found.setup.commands.join()) return this.close();
    const isBefore = run.shown.now < found.violation.at;
    if (isBefore !== this.#isBeforeViolation && (isBefore || !this.#isAtViolation)) {
      run.stopAt(isBefore ? found.violation.at : Infinity);
    }
    // A step can land on the violation without clearing the stop.
    if (this.#isAtViolation && !run.playing) run.stopAt(Infinity);
    this.#isBeforeViolation = isBefore;
    this.#mark(this.#isAtViolation);
  }

  /** @param {boolean} isMarked */
  #mark(isMarked) {
    if (isMarked !== this.#isMarked) this.#app.view.focus = (isMarked && this.found?.violation.nodes) || [];
    this.#isMarked = isMarked;
  }

  get #isAtViolation() {
    return this.found?.violation.at === this.#app.run.shown.now;
  }

  get caption() {
    return this.found && this.#isAtViolation ? words.findFailure.violation(this.found) : '';
  }

  /** A factor on the run's speed that keeps long waits short. */
  get tempo() {
    if (!this.found || !this.#isBeforeViolation) return undefined;
    const { shown, speed } = this.#app.run;
    const times = [0, this.found.violation.at, ...this.found.steps.map(({ at }) => at)];
    const gap = Math.min(...times.filter((at) => at > shown.now)) - Math.max(...times.filter((at) => at <= shown.now));
    return Math.max(1, gap / (MAX_STEP_US * speed));
  }
}

/**
 * @param {FailureFinder} finder
 * @param {() => boolean} hasPanel Whether What if has room for its panel.
 * @returns {import('../../../app.js').Hooks['actions']}
 */
export function finderActions(finder, hasPanel) {
  const canStart = () => hasPanel() && finder.tried === null && Boolean(finder.search?.faults.length);
  const added = () => (finder.foundNothing ? finder.leftOut : []);
  return {
    findFailure: {
      needs: 'picture',
      commands: true,
      can: () => hasPanel() && !finder.isOpen,
      act: () => finder.open(),
    },
    startSearch: {
      can: () => canStart() && (!finder.foundNothing || added().length > 0),
      name: () => (added().length > 0 ? words.findFailure.searchWith(added()) : 'startSearch'),
      act: () => finder.start(added()),
    },
    cancelSearch: { needs: 'picture', can: () => finder.tried !== null, act: () => finder.cancel() },
    leaveFailure: { needs: 'turn', can: (app) => finder.found !== null && app.canGoBack, act: (app) => app.goBack() },
    closeSearch: { needs: 'picture', can: () => finder.isOpen, act: () => finder.close() },
  };
}
