/**
 * Steps through the handler calls of the run's Python program. It opens from the editor, and takes the place of the
 * Code view's pseudocode. The engine traces one call at a time, by replay.
 */
import { byId, el } from '../../ui/dom.js';
import { keepFocus } from '../../ui/ui.js';
import { render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { caption, isFinished } from './step-text.js';
import { revealStep, stepperPanels } from './stepper-panels.js';

/** @import { Call, CallQuery } from './calls.js' */
/** @typedef {'back' | 'line' | 'event'} Move */
/**
 * @typedef {object} Origin What the editor opens the stepper with.
 * @property {() => { title: string, detail: string }} heading
 * @property {(line: number) => void} edit Returns to the editor, at a line or at 0 for none.
 */

/** @type {Record<string, Move>} */
const KEYS = { ArrowLeft: 'back', PageUp: 'back', ArrowRight: 'line', PageDown: 'line' };
/** A step number past the end of any call. */
const LAST_STEP = 1e9;

/**
 * Returns the spec of the Code view, if that is open.
 * @param {import('../../app.js').App} app
 */
const codeView = ({ stageViews }) =>
  /** @type {{ node?: number } | undefined} */ (stageViews.shown?.views.find(({ kind }) => kind === 'code'));

export class Stepper {
  #app;
  #element = el('section', { className: 'debugger', hidden: true });
  /** @type {Origin | null} */
  #origin = null;
  /** @type {Call | null} */
  #call = null;
  #node = 1;
  /** The state of the run that `#call` was chosen for; see `#runState`. */
  #chosenFor = '';
  /** Grows with every move, so that a late answer cannot undo one. */
  #moves = 0;
  #isMoving = false;
  /** Whether the user chose the step, rather than the run's clock. */
  #isPinned = false;
  /**
   * Set if the last move found no call to go to.
   * @type {'noEarlierCall' | 'noLaterCall' | null}
   */
  #deadEnd = null;
  /** @type {Call | null} */
  #revealed = null;

  /** @param {import('../../app.js').App} app */
  constructor(app) {
    this.#app = app;
    this.#element.addEventListener('mousedown', keepFocus);
    byId('stage').after(this.#element);
  }

  /** Whether it was opened from the editor, to which it returns. */
  get coversEditor() {
    return this.#origin !== null;
  }

  get isShown() {
    return this.#origin !== null || (codeView(this.#app) !== undefined && this.#app.protocol.name === 'program');
  }

  /** The node that the Code view or the user has chosen, or else the one that is followed already. */
  get #wantedNode() {
    return codeView(this.#app)?.node || this.#app.view.selected || this.#node;
  }

  get caption() {
    if (!this.isShown || !this.#isPinned || !this.#call) return '';
    return this.#deadEnd ? words.stepper.captions[this.#deadEnd](this.#node) : caption(this.#call);
  }

  /** What the current call depends on, unless the user steps. */
  get #runState() {
    const { run } = this.#app;
    return [run.shown.now, this.#wantedNode, run.history.commands.length, run.history.branches.length].join();
  }

  /**
   * Opens from the editor, at the first of `queries` that finds a call.
   * @param {Origin} origin
   * @param {CallQuery[]} queries
   */
  async open(origin, queries) {
    await this.#go(async () => {
      for (const query of queries) {
        const call = await this.#app.client.ask('findCall', query);
        if (call) return call;
      }
      return null;
    });
    if (!this.#app.session.isIn('editor')) return;
    this.#origin = origin;
    this.paint();
    scrollTo(0, 0);
    /** @type {HTMLElement} */ (this.#element.querySelector('button.primary')).focus({ preventScroll: true });
  }

  close() {
    this.#origin = null;
    this.paint();
  }

  /** Forgets the previous run. */
  reset() {
    this.#moves += 1;
    this.#call = null;
    this.#node = 1;
    this.#chosenFor = '';
    this.#isPinned = false;
    this.close();
  }

  /**
   * Goes one line forward or back, continuing in the node's next or previous call, or goes to its next call.
   * @param {Move} move
   */
  async move(move) {
    const [call, { client, run }] = [this.#call, this.#app];
    const { node, at, index } = call ?? { node: this.#node, at: run.shown.now, index: null };
    const step = (call?.step ?? 0) + (move === 'back' ? -1 : 1);
    await this.#go(async () => {
      if (!call || move === 'event' || step < 0 || step === call.lines.length) {
        const direction = move === 'back' ? 'previous' : 'next';
        return client.ask('findCall', { node, at, index, direction, step: move === 'back' ? LAST_STEP : 0 });
      }
      const isLoaded = step >= call.first_step && step < call.first_step + call.steps.length;
      return isLoaded ? { ...call, step } : client.ask('findCall', { node, at, index, step });
    }, move === 'back');
  }

  /**
   * Shows the call that `find` returns, and moves the run to it: to just before it, until its last step.
   * @param {() => Promise<Call | null>} find
   * @param {boolean} [isBackward]
   */
  async #go(find, isBackward = false) {
    const { session, run, view, gate } = this.#app;
    const moves = ++this.#moves;
    session.pause();
    this.#isMoving = true;
    try {
      const call = await find();
      if (moves !== this.#moves) return;
      this.#deadEnd = call ? null : isBackward ? 'noEarlierCall' : 'noLaterCall';
      this.#isPinned = true;
      if (call) {
        this.#call = call;
        this.#node = call.node;
        view.select(call.node);
        const at = Math.max(0, isFinished(call) ? call.at : call.at - 1);
        if (run.shown.now !== at) await gate.now('seek', at);
      }
      this.#chosenFor = this.#runState;
    } finally {
      this.#isMoving = false;
      this.#app.refresh();
    }
  }

  /** Follows the run: shows the selected node's latest call. */
  async read() {
    if (!this.isShown || this.#isMoving || this.#chosenFor === this.#runState) return;
    const { client, run } = this.#app;
    const [moves, state, node] = [this.#moves, this.#runState, this.#wantedNode];
    const call = await client.ask('findCall', { node, at: run.shown.now });
    if (moves !== this.#moves) return;
    this.#call = call;
    this.#node = node;
    this.#chosenFor = state;
    this.#deadEnd = null;
    this.#isPinned = false;
    this.paint();
  }

  /**
   * Returns whether it took the key.
   * @param {import('../../actions/keys.js').KeyPress} event
   */
  key({ key, shiftKey }) {
    if (!this.isShown) return false;
    if (key === 'Escape' && this.#origin) this.edit();
    else if (KEYS[key]) this.#app.press('stepProgram', shiftKey && key === 'ArrowRight' ? 'event' : KEYS[key]);
    else return false;
    return true;
  }

  /** Returns to the editor, at the current line. */
  edit() {
    const [origin, call] = [this.#origin, this.#call];
    this.close();
    origin?.edit(call?.lines[call.step] ?? 0);
  }

  paint() {
    const app = this.#app;
    const { isShown } = this;
    if (isShown && this.#element.hidden) app.refresh();
    this.#element.hidden = !isShown;
    app.session.modes.set('stepping', isShown);
    if (!isShown) {
      this.#revealed = null;
      return;
    }
    const panels = stepperPanels({
      call: this.#call,
      node: this.#node,
      nodes: app.run.shown.nodes,
      isStageEarlier: this.#call !== null && app.run.shown.now < this.#call.at,
      heading: this.#origin?.heading() ?? { title: '', detail: '' },
      move: (move) => app.press('stepProgram', move),
      select: (node) => {
        app.view.select(node);
        app.refresh();
      },
      edit: this.#origin && (() => this.edit()),
    });
    render(panels, this.#element);
    if (this.#revealed !== this.#call) revealStep(this.#element);
    this.#revealed = this.#call;
  }
}
