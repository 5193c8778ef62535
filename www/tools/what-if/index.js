/**
 * What if…: change a setting, and see what that does to this run, or what it gains and costs in general. It shares its
 * column with Find a failure.
 * `session/experiment-state.js` says which of them is open, and this part follows that state.
 */
import { allows, showsSettings } from '../../session/allowed.js';
import { byId, el } from '../../ui/dom.js';
import { isUpright } from '../../ui/zoom.js';
import { render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { FailureFinder, finderActions } from '../find-failure/finder.js';
import { FailurePanel } from '../find-failure/panel.js';
import { takeTurns } from '../workbench/open.js';
import { frameActions, resultActions, searchActions } from './actions.js';
import { isAdjustable, mainFields } from './controls.js';
import { Experiment } from './experiment.js';
import { Panel } from './in-general/panel.js';
import { scalingOf, scalingText } from './in-general/scaling.js';
import { replayTempo } from './in-general/tempo.js';
import { SettingPicker } from './setting.js';
import { captionOf, changeText, findingsOf } from './wording.js';

/** @import { App } from '../../app.js' */

export class WhatIf {
  #app;
  state;
  experiment;
  picker;
  finder;
  panel;
  #failurePanel;
  /** Holds the list of settings, or the results. */
  #column = el('div', { className: 'what-if-column', hidden: true });
  /** Says why the stage stands still. A screen reader has the panel's progress bar instead. */
  #measuring = el('p', { className: 'measuring', hidden: true, 'aria-hidden': 'true' });
  #hadResult = false;

  /** @param {App} app */
  constructor(app) {
    this.#app = app;
    this.state = app.navigation.experiment;
    this.experiment = new Experiment(app);
    this.picker = new SettingPicker(app, this.experiment);
    byId('foot').after(this.#column);
    app.region('over').append(this.#measuring);
    this.panel = new Panel(app, this.experiment, this.#column);
    this.finder = new FailureFinder(app);
    this.#failurePanel = new FailurePanel(app, this.finder);
  }

  get isAvailable() {
    const app = this.#app;
    const isSuitable = app.session.isIn('free') || app.session.isIn('lesson');
    if (!app.run.shown || !isSuitable || !allows('whatIf') || !showsSettings()) return false;
    return mainFields(app).some(isAdjustable);
  }

  /**
   * Shows the list of settings, in place of a comparison or of Find a failure.
   * @param {boolean} [isOwn] Whether to answer for this run. By default, that depends on the run.
   */
  async open(isOwn) {
    const { state } = this;
    if (state.isHolding || state.isSideBySide) await this.#app.gate.now('closeWhatIf');
    state.send('choose');
    this.picker.prefersOwn = isOwn;
    this.picker.selected = '';
    // The remote's next key may come before the next frame, and what it does depends on whether the list is shown.
    this.paint();
    this.picker.focus();
  }

  get canSearch() {
    if (!this.state.accepts('plan') || !this.isAvailable) return false;
    return this.state.is('closed') ? !this.#app.session.modes.has('lesson', 'compare') : this.hasRoom;
  }

  /** Opens Find a failure. From the More menu, it first has to make room. */
  async openSearch() {
    const app = this.#app;
    if (this.state.is('closed')) {
      app.press('closeWhy');
      if (app.gate.can('showCluster')) app.press('showCluster');
    }
    this.finder.reset();
    await this.state.send('plan');
    if (this.finder.isOpen) this.finder.showChoices();
  }

  /** Shows the steps of the failure that a link or a saved run names. */
  explain() {
    if (!this.#app.session.isIn('free')) return;
    this.state.send('explain');
    this.finder.explainLinked();
  }

  /** Brings the parts in line with a new state. */
  follow() {
    const { state, experiment, picker, finder, panel } = this;
    if (!state.is('trial') && !state.isSideBySide) experiment.end();
    if (!state.is('choosing', 'trial', 'comparing')) {
      experiment.forgetOwn();
      panel.showsDetails = false;
    }
    if (!finder.isOpen) finder.reset();
    if (state.is('choosing')) experiment.listProtocols();
    picker.show(state.isSideBySide ? experiment.change !== null : !state.is('closed'));
    this.arrange();
  }

  /** Gives the window's room to What if, or back to the workbench. */
  arrange() {
    const { modes } = this.#app.session;
    // The workbench has a column for a failure's steps, except on a phone.
    const sharesRoom = this.state.is('explaining') && !isUpright();
    // Present and embeds hide the workbench's columns anyway, so it stays open there.
    takeTurns(this.#app, this.picker.isOpen && !sharesRoom && !modes.has('presenter', 'embed'));
    const isOn = this.picker.isOpen && !(sharesRoom && this.#failurePanel.isInWorkbench);
    if (isOn === modes.has('what-if')) return;
    modes.set('what-if', isOn);
    // On a phone, the mode changes the caption's height, so its text must be fitted again.
    this.#app.restyle();
  }

  /** Called when a run has opened. */
  opened() {
    const { state, experiment } = this;
    if (state.isHolding) return;
    experiment.forgetOwn();
    this.picker.forgetProblem();
    if (!state.is('choosing')) return;
    if (this.isAvailable) experiment.listProtocols();
    else state.send('close');
  }

  /** @param {FailureFinder['choices']} [choices] */
  recall(choices) {
    if (!this.state.is('closed', 'choosing') || !this.#app.view.failure) return;
    if (choices) this.finder.choices = choices;
    this.explain();
  }

  /** What a reload brings back: the list, the choices of Find a failure, or “This run”. */
  get openTool() {
    const { state, experiment, finder, picker } = this;
    if (state.is('planning')) return { search: finder.choices };
    if (state.is('choosing')) return { isOwn: picker.prefersOwn };
    if (!experiment.change?.isOwn) return null;
    const { frame, playing } = this.#app.run;
    const { name, value } = experiment.change;
    return { isOwn: true, shown: { name, value, at: frame.now, playing } };
  }

  /** @param {NonNullable<WhatIf['openTool']>} saved */
  async reopen({ search, isOwn, shown }) {
    const app = this.#app;
    if (!this.isAvailable || !this.state.is('closed')) return;
    if (search) {
      this.finder.choices = search;
      return this.openSearch();
    }
    this.state.send('choose');
    this.picker.prefersOwn = isOwn;
    if (!shown) return;
    await app.press('trySetting', shown.name, shown.value);
    if (!app.beside) return;
    app.session.setPlaying(shown.playing);
    await app.run.seek(shown.at);
  }

  /** The setting that has changed. */
  get field() {
    const { change } = this.experiment;
    return change ? this.picker.fields.find(({ name }) => name === change.name) : undefined;
  }

  /** Whether the column is free. A lesson's step and other views keep their room. */
  get hasRoom() {
    return !this.#app.session.modes.has('lesson') && this.#app.stageViews.shown === undefined;
  }

  get #changeText() {
    const { change } = this.experiment;
    const { field } = this;
    return change && field ? changeText(field, change.value, change.initial) : '';
  }

  get #verdict() {
    const { change, measurement, isRevealed } = this.experiment;
    if (!change || !isRevealed || !measurement?.comparisons) return '';
    const findings = findingsOf(measurement).flatMap(({ comparison, ...rest }) =>
      comparison ? { ...rest, comparison } : [],
    );
    const scaling = scalingOf(change.name, findings);
    if (scaling.length > 0) return scalingText(change, scaling);
    // Otherwise the shape would get the credit for nodes that no longer stop.
    const dropsStopRule = change.adaptsStopRule && change.after.knobs.stop !== 'sends';
    return captionOf(this.#changeText, findings, dropsStopRule ? words.whatIf.stopRule() : undefined);
  }

  /** Until the answer, it asks the question. The run's own caption would credit the user with the trial's commands. */
  get caption() {
    if (this.finder.isOpen) return this.finder.replay?.caption ?? '';
    return this.state.is('trial') ? this.#verdict || words.whatIf.replaying(this.#changeText) : '';
  }

  get tempo() {
    const { isRevealed, resultAt = 0 } = this.experiment;
    const isAwaited = !isRevealed && this.#app.session.hasDefaultSpeed;
    return this.state.is('trial') ? replayTempo(this.#app, isAwaited ? resultAt : 0) : undefined;
  }

  /** Follows the run's clock. */
  frame() {
    const { experiment, finder } = this;
    finder.followClock();
    experiment.followClock();
    const hasResult = experiment.isRevealed && Boolean(experiment.measurement?.comparisons);
    // A remark would hide the verdict.
    if (hasResult && !this.#hadResult) this.#app.say('');
    this.#hadResult = hasResult;
  }

  /** The layout does not change when a result arrives. */
  paint() {
    const { picker, finder } = this;
    const hasColumn = this.state.is('choosing', 'trial') && this.hasRoom;
    const { isInWorkbench } = this.#failurePanel;
    const hasSearch = finder.isOpen && (this.hasRoom || isInWorkbench);
    this.#app.session.modes.set('column', hasColumn || (hasSearch && !isInWorkbench));
    this.#app.view.hasFailureSheet = hasSearch && isInWorkbench;
    this.#column.hidden = !hasColumn;
    picker.place(hasColumn ? this.#column : null, { isEmpty: finder.isOpen });
    picker.paint();
    if (hasColumn && !picker.showsList) this.panel.paint(this.field, picker.selected);
    else this.panel.hide();
    if (hasSearch) this.#failurePanel.paint(picker.selected);
    else this.#failurePanel.hide();
    this.#paintMeasuring();
  }

  #paintMeasuring() {
    const { awaited } = this.experiment;
    this.#measuring.hidden = !awaited;
    if (!awaited) return;
    const { done, total } = awaited.firstRuns;
    // The first seed shows how many the engine's budget allows.
    render(
      awaited.seedsDone > 0 && total > 1 ? words.whatIf.measuring(done, total) : words.whatIf.measuringFirst,
      this.#measuring,
    );
  }
}

/** @type {import('../../app.js').Part} */
export default (app) => {
  const whatIf = new WhatIf(app);
  const { picker, finder } = whatIf;
  app.session.addPacer((ms) => (app.session.hasDefaultSpeed ? finder.replay?.move(ms) : undefined));
  return {
    stage: { above: [(context, scene) => finder.replay?.draw(context, scene)] },
    actions: { ...frameActions(whatIf), ...resultActions(whatIf), ...searchActions(whatIf), ...finderActions(finder) },
    experimentChanged: () => whatIf.follow(),
    opened: () => whatIf.opened(),
    restyle: () => whatIf.arrange(),
    remember: () => ({ whatIf: { finder: finder.choices } }),
    recall: ({ whatIf: saved }) => whatIf.recall(saved?.finder),
    rememberOpen: () => ({ openTool: whatIf.openTool }),
    reopen: ({ openTool }) => openTool && whatIf.reopen(openTool),
    key({ key }) {
      const isTaken = app.session.modes.has('what-if') && picker.key(key);
      // The outline must be on what the forward key would press, even before the next frame.
      if (isTaken && key === 'PageUp') whatIf.paint();
      return isTaken;
    },
    frame: () => whatIf.frame(),
    paint: () => whatIf.paint(),
    tempo: () => whatIf.tempo,
    headline: () => whatIf.caption,
  };
};
