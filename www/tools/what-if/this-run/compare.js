/** A second run beside the first: the same seed and the same actions, one thing different, one clock. */
import { button } from '../../../actions/buttons.js';
import { byId, el, say } from '../../../ui/dom.js';
import { ignoreSecondClick } from '../../../ui/double-click.js';
import { lastActionAt } from '../../../engine/acts.js';
import { Refusal } from '../../../engine/client.js';
import { receivedRounds } from '../../../engine/rounds.js';
import { Playback } from '../../../session/playback.js';
import { isBulky } from '../../../session/reload.js';
import { Run } from '../../../session/run.js';
import { rivalOf } from '../../../stage/race.js';
import { render } from '../../../vendor/lit-html-3.3.3.js';
import { translated, words } from '../../../words/words.js';
import { chart } from './chart.js';
import { withSameChange } from './futures.js';
import { captionOf, headingsOf } from './names.js';
import { Tracer } from './tracer.js';

/** @import { App } from '../../../app.js' */
/** @import { EngineClient } from '../../../engine/client.js' */
/** @import { Setup } from '../../../engine/types.js' */
/** @import { Gesture } from '../../../session/undo.js' */
/** @import { Stage } from '../../../stage/stage.js' */

/**
 * Rethrows an error of the run on the right, which may lack a node, knob or command.
 * @param {unknown} error
 */
function throwLeftOnly(error) {
  if (!(error instanceof Refusal)) throw error;
  throw new Refusal({ field: error.field, message: words.compare.leftOnly(translated(error.message)) });
}

export class Comparison {
  #app;
  /** Made when first wanted: most visits never compare. @type {{ client: EngineClient, run: Run, stage: Stage } | null} */
  #second = null;
  /** Shared by all who ask for the second run while its worker starts. @type {Promise<{ client: EngineClient, run: Run, stage: Stage }> | null} */
  #making = null;
  #host = el('section', { id: 'twin', className: 'stage', 'aria-label': words.landmarks.twin });
  #captions = { left: el('p', { className: 'versus left' }), right: el('p', { className: 'versus right' }) };
  #chart = el('div', { className: 'this-run' });
  #column = el('section', { className: 'this-run-column', tabIndex: 0 }, this.#chart);
  #chartToggle = el('div', { className: 'this-run-toggle' });
  /**
   * Null unless two runs are on screen.
   * @type {Tracer | null}
   */
  #tracer = null;
  /** @type {Setup | null} */
  #right = null;
  #on = false;
  #playback = new Playback();
  /**
   * The history on the right without each gesture or, once that is undone, with it.
   * @type {WeakMap<Gesture, import('../../../engine/types.js').History>}
   */
  #otherHistories = new WeakMap();
  #close = el('button', { type: 'button', className: 'button close versus-close' }, words.notice.close);

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
    const { left, right } = this.#captions;
    byId('stage').after(this.#host, left, right, this.#close, this.#chartToggle, this.#column);
    this.#close.addEventListener('click', (event) => {
      ignoreSecondClick(event);
      app.press('compare');
    });
    app.session.gestures.onRestored = (gesture) => this.#followUndo(gesture);
  }

  /** The run on the right, while there is one. */
  get run() {
    return this.#on ? (this.#second?.run ?? null) : null;
  }

  /**
   * Both go through the same actions, unless the actions are what differs. Resolves to false if the user has gone
   * elsewhere meanwhile.
   * @param {Setup} right
   * @param {number} from The moment at which both begin, in microseconds.
   */
  async begin(right, from) {
    const app = this.#app;
    const asked = app.navigation.signal;
    const second = await this.#open(right);
    if (asked.aborted) return false;
    if (!app.navigation.experiment.isSideBySide) app.navigation.experiment.send('compare');
    const detour = app.navigation.signal;
    app.session.leaveScript();
    app.session.pause();
    await Promise.all([app.run.seek(from), second.run.seek(from)]);
    if (!detour.aborted) this.#show(second);
    return !detour.aborted;
  }

  /** The run on the right, to bring back after a reload. */
  get saved() {
    const { run } = this;
    // A second copy of a long recording would not fit into storage, and cost the first its place.
    if (!run || !this.#right || isBulky(this.#right)) return null;
    const { frame, playing } = this.#app.run;
    return { setup: { ...this.#right, commands: run.history.commands }, at: frame.now, playing };
  }

  get awaitsResult() {
    return this.#tracer !== null && this.#app.run.frame.now < (this.#tracer.current?.end ?? Infinity);
  }

  /** Moves both runs on until each has its result. */
  async skipToResults() {
    const { run: left, session, navigation } = this.#app;
    const { signal } = navigation;
    const tracer = this.#tracer;
    await tracer?.update();
    // The comparison may have been closed or changed while its trace was computed.
    const end = tracer === this.#tracer ? tracer?.current?.end : undefined;
    if (end === undefined || end <= left.frame.now) return;
    const wasPlaying = left.playing;
    session.pause();
    await Promise.all([left.seek(end), this.run?.seek(end)]);
    if (!signal.aborted) session.setPlaying(wasPlaying);
  }

  /** @param {Setup} right */
  async #open(right) {
    this.#making ??= this.#make().catch((error) => {
      this.#making = null;
      throw error;
    });
    const second = await this.#making;
    this.#stopTracing();
    this.#second = second;
    await second.run.create(right);
    this.#right = right;
    this.#otherHistories = new WeakMap();
    second.stage.reset();
    return second;
  }

  /** @param {{ client: EngineClient, run: Run, stage: Stage }} second */
  #show(second) {
    this.#on = true;
    const runs = [this.#app.run, second.run];
    this.#tracer = new Tracer(this.#app.pool, runs, () => this.#app.refresh());
    this.#app.beside = { ...second, words: headingsOf(runs)[1], caption: () => captionOf(runs) };
    this.#app.session.modes.set('compare', true);
    this.#app.refresh();
  }

  end() {
    if (!this.#on) return;
    this.#on = false;
    this.#stopTracing();
    this.#app.view.sharedRival = '';
    this.#app.beside = null;
    this.#app.session.setLeash(Infinity);
    this.#app.session.modes.set('compare', false);
    this.#app.session.modes.set('open-chart', false);
  }

  #stopTracing() {
    this.#tracer?.stop();
    this.#tracer = null;
  }

  /** The run on the left becomes the user's once they change it, so that Close does not discard their work. */
  #keepLeftRun() {
    const { experiment } = this.#app.navigation;
    if (experiment.is('comparing')) experiment.send('keep');
  }

  /** What is done on the left is done on the right in the same instant. @param {string} text */
  async command(text) {
    // Use the command's own time, because the left run may have advanced since.
    const { acts, frame } = this.#app.run;
    const at = lastActionAt(acts, frame.now);
    this.#keepLeftRun();
    const { run } = this;
    if (!run) return;
    await run.seek(at);
    const gesture = this.#app.session.gestures.nextUndo;
    if (gesture && !this.#otherHistories.has(gesture)) this.#otherHistories.set(gesture, run.history);
    await run.command(text).catch(throwLeftOnly);
  }

  /**
   * Undoes or redoes a gesture on the right too, even one from before the comparison.
   * @param {Gesture} gesture
   */
  async #followUndo(gesture) {
    this.#keepLeftRun();
    const { run } = this;
    if (!run || gesture.texts.length === 0) return;
    const { history, frame } = this.#app.run;
    const wanted = this.#otherHistories.get(gesture) ?? withSameChange(run.history, gesture.other, history);
    this.#otherHistories.set(gesture, run.history);
    await run.restore(wanted, frame.now, frame.seen).catch(throwLeftOnly);
  }

  /** One animation frame, before the first stage is drawn: both are measured by one scale, and the clock of both waits for the slower engine. @param {number} elapsed */
  frame(elapsed) {
    const { run } = this;
    if (!run) return;
    const { run: first, motion, view } = this.#app;
    view.sharedRival = rivalOf(first.shown) || rivalOf(run.shown);
    first.shown.latest = run.shown.latest = Math.max(receivedRounds(first.shown).latest, receivedRounds(run.shown).latest);
    this.#app.session.setLeash(run.frame.now);
    this.#playback.speed = first.speed;
    const isPaced = first.isPaced || first.transit?.isOver === false;
    run.chase(first.clock, isPaced ? elapsed * first.speedFactor : undefined);
    first.transit?.alignWith(run.transit);
    const alike = run.protocol?.name === first.protocol?.name && run.shown.nodes === first.shown.nodes;
    run.track(alike ? first.tracked : null);
    const stage = /** @type {Stage} */ (this.#second?.stage);
    stage.draw(run, motion);
    run.subscriptions.heed(stage.needsOf(run));
  }

  /** What sets them apart, each above its stage. */
  update() {
    if (!this.run) return;
    const runs = [this.#app.run, this.run];
    const [left, right] = headingsOf(runs);
    say(this.#captions.left, left);
    say(this.#captions.right, right);
    say(this.#close, words.notice.close);
    // In portrait, CSS replaces the label with an icon, so set the accessible name explicitly.
    this.#close.ariaLabel = words.notice.close;
    this.#drawChart(runs);
  }

  /** @param {Run[]} runs */
  #drawChart(runs) {
    this.#tracer?.update();
    const fontSize = Number.parseFloat(getComputedStyle(this.#chart).fontSize);
    const ems = { width: this.#column.clientWidth / fontSize, height: this.#column.clientHeight / fontSize };
    this.#column.ariaLabel = words.whatIf.answers.own;
    render(chart(runs, this.#tracer, { inRounds: this.#app.view.countsRounds, ems }), this.#chart);
    render(button(this.#app, 'comparisonChart'), this.#chartToggle);
  }

  restyle() {
    this.#second?.stage.restyle();
  }

  async #make() {
    const { client } = await this.#app.another();
    const run = new Run(client, this.#playback);
    return { client, run, stage: this.#app.stageIn(this.#host) };
  }
}
