/** The answer beside the stage: what a change gains and what it costs, over many seeds. Also its Details. */
import { button } from '../../../actions/buttons.js';
import { isFastForward } from '../../../stage/marks/stopwatch.js';
import { rollingIn } from '../../../stage/operations.js';
import { rumorIn } from '../../../stage/stop-rule.js';
import { el } from '../../../ui/dom.js';
import { keepFocus } from '../../../ui/ui.js';
import { html, nothing, render } from '../../../vendor/lit-html-3.3.3.js';
import { LoadPanel } from '../../../views/load-panel.js';
import { translated, words } from '../../../words/words.js';
import { changeText, findingsOf, methodText, settingText, valueText } from '../wording.js';
import { spreadBars } from './bars.js';
import { dotPlot } from './dot-plot.js';
import { experimentText, sideEffectsText } from './offers.js';
import { pairList } from './summary.js';

/** @import { Field } from '../../workbench/settings.js' */
/** @import { Change } from '../experiment.js' */
/** @import { Measurement } from './measurement.js' */
/** @typedef {{ field: Field, change: Change, measurement: Measurement }} Answer */

/** A row's label has room for this many characters. A longer one leaves out the setting's name. */
const MAX_LABEL_LENGTH = 12;
const DETAILS_LINKS = /** @type {const} */ (['allValues', 'findFailure']);

/**
 * Returns the names of the old value and the new one.
 * @param {Field} field
 * @param {Change} change
 */
function labelsOf(field, { initial, value }) {
  const full = [initial, value].map((one) => settingText(field, one));
  const fits = full.every(({ length }) => length <= MAX_LABEL_LENGTH);
  return fits ? full : [initial, value].map((one) => valueText(field, one));
}

export class Panel {
  /** Whether the plots have replaced the cluster. They stay until What if closes. */
  showsDetails = false;
  #app;
  #experiment;
  #load;
  /** The action that the remote has selected. */
  #selected = '';
  #host = el('section', { id: 'what-if-panel', className: 'what-if-panel', tabIndex: -1, hidden: true });
  #details = el('section', { className: 'what-if-details', hidden: true });
  /** Says that the replay is sped up. The stopwatch usually does, but the column hides it. */
  #fastForward = el('p', { className: 'fast-forward', hidden: true, 'aria-hidden': 'true' });

  /**
   * @param {import('../../../app.js').App} app
   * @param {import('../experiment.js').Experiment} experiment
   * @param {HTMLElement} column
   */
  constructor(app, experiment, column) {
    this.#app = app;
    this.#experiment = experiment;
    this.#load = new LoadPanel(app.run, app.view);
    this.#host.addEventListener('mousedown', keepFocus);
    this.#details.addEventListener('mousedown', keepFocus);
    column.append(this.#host);
    column.after(this.#details);
    app.region('over').append(this.#fastForward);
  }

  toggleDetails() {
    this.showsDetails = !this.showsDetails;
  }

  hide() {
    for (const host of [this.#host, this.#details, this.#fastForward]) {
      host.hidden = true;
      render(nothing, host);
    }
  }

  /**
   * @param {Field | undefined} field The setting that has changed, if one has.
   * @param {string} selected The action that the remote has selected.
   */
  paint(field, selected) {
    const { run, view, gate } = this.#app;
    const { change, measurement, isRevealed } = this.#experiment;
    const answer = field && change && measurement ? { field, change, measurement } : undefined;
    const hadFocus = this.#host.contains(document.activeElement);
    const hasDetails = answer !== undefined && gate.can('resultDetails');
    this.#selected = selected;
    this.#host.hidden = false;
    this.#host.ariaLabel = words.whatIf.results;
    this.#host.ariaBusy = String(hasDetails && isRevealed && !answer.measurement.comparisons);
    const outcomes = answer ? this.#outcomes(answer) : html`<p class="hint">${words.whatIf.hint}</p>`;
    render(html`<div class="outcomes">${outcomes}</div>${this.#footer(hasDetails ? answer : undefined)}`, this.#host);
    this.#details.hidden = !(hasDetails && this.showsDetails);
    this.#details.ariaLabel = words.actions.resultDetails[0];
    render(hasDetails && this.showsDetails ? this.#plots(answer) : nothing, this.#details);
    // Under a send limit, the line below the nodes says it.
    this.#fastForward.hidden = !isFastForward(run) || Boolean(rumorIn({ frame: run.shown, view }));
    render(words.question.stopwatch.hurried, this.#fastForward);
    // The button that shows the results disappears when it is pressed.
    if (hadFocus && !this.#host.contains(document.activeElement)) this.#host.focus({ preventScroll: true });
  }

  /**
   * Returns an action's button, unless the action is unavailable.
   * @param {import('../../../actions/names.js').ActionName} name
   * @param {string} look
   */
  #button(name, look) {
    const mark = name === this.#selected ? 'selected' : '';
    return this.#app.gate.can(name) ? button(this.#app, name, { look: `${look} ${mark}` }) : nothing;
  }

  /** @param {Answer} answer */
  #outcomes({ field, change, measurement }) {
    const { run, view } = this.#app;
    const { problem, question, before, after } = measurement;
    const sideEffects = sideEffectsText(this.#app, question);
    const heading = html`<p class="heading">${words.whatIf.experimentLabel}
      <span class="experiment">${experimentText(this.#app, change)}</span>${sideEffects && `. ${sideEffects}`}</p>`;
    // The link may forbid the commands of the experiment that the change needs.
    const missing = question?.offer && words.whatIf.noResult(changeText(field, change.value, change.initial));
    if (problem || missing) return html`${heading}<p class="missing">${problem ? translated(problem) : missing}</p>`;
    const limited = [...before, ...after].filter((sample) => sample?.limits.length).length;
    const isStorm = Boolean(rollingIn({ frame: run.shown, view }));
    return html`${heading}${spreadBars(run.shown, measurement, labelsOf(field, change), this.#experiment.isRevealed)}
      ${pairList(findingsOf(measurement), this.#experiment.isRevealed, change.name)}
      ${isStorm ? html`<div class="storm">${this.#load.renderChart()}</div>` : nothing}
      ${limited > 0 ? html`<p role="status">${words.notice.limitedRuns(limited)}</p>` : nothing}`;
  }

  /**
   * The number of runs replaces Show the results, so that a late click on that presses nothing.
   * @param {Answer | undefined} answer
   */
  #footer(answer) {
    // The search is under More and in Details, and a remote reaches neither.
    const isSearchSelected = this.#selected === 'findFailure' && !(answer && this.showsDetails);
    const last = this.#button(isSearchSelected ? 'findFailure' : 'resultDetails', 'plain minor last');
    return html`<footer>${answer ? this.#status(answer.measurement) : nothing}${last}</footer>`;
  }

  /** @param {Measurement} measurement */
  #status({ seeds, seedsDone, share, comparisons }) {
    const say = words.whatIf;
    const median = comparisons ? say.mediansOf(seeds) : say.seedsSoFar(seedsDone, seeds);
    const basis = html`<p class="basis">${seeds > 1 ? median : say.singleRuns}</p>`;
    return html`${comparisons ? nothing : html`<progress value=${share} aria-label=${median}></progress>`}
      ${this.#experiment.isRevealed ? basis : this.#button('revealResults', 'primary')}`;
  }

  /** @param {Answer} answer */
  #plots({ field, change, measurement }) {
    const { question, seeds } = measurement;
    const say = words.whatIf;
    const [before, after] = labelsOf(field, change);
    const findings = findingsOf(measurement).map((finding) =>
      this.#experiment.isRevealed ? finding : { ...finding, before: [], after: [], comparison: undefined },
    );
    const plots = findings.map((finding) => dotPlot(finding, { before, after }));
    // A link that is not available yet keeps its place.
    const links = DETAILS_LINKS.map((name) =>
      button(this.#app, name, { look: `plain minor ${name === this.#selected ? 'selected' : ''}` }),
    );
    return html`<div class="measures" tabindex="0">${plots}</div>
      <p class="method">${seeds > 1 ? say.test : say.untested} ${question ? methodText(question) : ''}</p>
      <footer><p class="symbols"><span class="ring" aria-hidden="true">${say.thisRun}</span>
        <span class=${seeds > 1 ? 'median' : ''}>${seeds > 1 ? say.medianOf(seeds) : say.singleRuns}</span></p>
        <p class="links">${links}</p></footer>`;
  }
}
