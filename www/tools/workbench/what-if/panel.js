/** The panel beside the stage: what a change gains and what it costs, over many seeds. */
import { byId, el } from '../../../ui/dom.js';
import { button, keepFocus } from '../../../ui/ui.js';
import { html, nothing, render } from '../../../vendor/lit-html-3.3.3.js';
import { translated, words } from '../../../words/words.js';
import { dotPlot } from './dot-plot.js';
import { offerText } from './offers.js';
import { findingsOf, methodText, settingText, valueText } from './wording.js';

/** @import { Field } from '../settings.js' */
/** @import { Measurement } from './measurement.js' */

/** A row's label has room for this many characters. A longer one leaves out the setting's name. */
const MAX_LABEL_LENGTH = 12;

export class Panel {
  #app;
  #experiment;
  #host = el('section', { id: 'what-if-panel', className: 'what-if-panel', tabIndex: -1, hidden: true });

  /**
   * @param {import('../../../app.js').App} app
   * @param {import('./experiment.js').Experiment} experiment
   */
  constructor(app, experiment) {
    this.#app = app;
    this.#experiment = experiment;
    this.#host.addEventListener('mousedown', keepFocus);
    // After the row, so that Tab leads from a setting to its results.
    byId('foot').after(this.#host);
  }

  hide() {
    this.#host.hidden = true;
    render(nothing, this.#host);
  }

  /**
   * @param {Measurement} measurement
   * @param {Field | undefined} field The setting that has changed.
   * @param {string} selected The action that the remote has selected.
   */
  paint(measurement, field, selected) {
    const app = this.#app;
    const { isRevealed, accepted } = this.#experiment;
    const { question, problem } = measurement;
    const labels = this.#labels(field);
    const findings = findingsOf(measurement).map((finding) =>
      isRevealed ? finding : { ...finding, before: [], after: [], comparison: undefined },
    );
    const action = (/** @type {'revealResults' | 'acceptOffer'} */ name) =>
      app.gate.can(name) ? button(app, name, { look: `primary ${name === selected ? 'selected' : ''}` }) : nothing;
    const missing = problem ? translated(problem) : question?.offer && words.whatIf.whyOffered[question.offer.id];
    const look = `${missing ? '' : 'plain'} ${selected === 'findFailure' ? 'selected' : ''}`;
    const search = app.gate.can('findFailure') ? button(app, 'findFailure', { look }) : nothing;
    const plots = findings.map((one, index) => dotPlot(one, labels, index === 0 ? action('revealResults') : nothing));
    const hadFocus = this.#host.contains(document.activeElement);
    this.#host.hidden = false;
    this.#host.ariaLabel = words.whatIf.results;
    this.#host.ariaBusy = String(isRevealed && !missing && !measurement.comparisons);
    render(
      missing
        ? html`<div class="offer"><p>${missing}</p>${action('acceptOffer')}${search}</div>`
        : html`${accepted ? html`<p class="experiment">${offerText(app, accepted)}:</p>` : nothing}
          <div class="measures" tabindex="0">${plots}</div>
          ${action('acceptOffer')}${this.#footer(measurement, search)}`,
      this.#host,
    );
    // Both of the panel's main buttons disappear when they are pressed.
    if (hadFocus && !this.#host.contains(document.activeElement)) this.#host.focus({ preventScroll: true });
  }

  /** @param {Field | undefined} field */
  #labels(field) {
    const { change, previousValue } = this.#experiment;
    if (!field || !change || previousValue === null)
      return { after: this.#experiment.measurement?.seeds === 1 ? '' : words.whatIf.median };
    const values = [previousValue, change.value];
    const full = values.map((value) => settingText(field, value));
    const fits = full.every(({ length }) => length <= MAX_LABEL_LENGTH);
    const [before, after] = fits ? full : values.map((value) => valueText(field, value));
    return { before, after };
  }

  /**
   * @param {Measurement} measurement
   * @param {unknown} search The button of Find a failure.
   */
  #footer({ question, seeds, seedsDone, previous, comparisons, before, after }, search) {
    const app = this.#app;
    const say = words.whatIf;
    const median = comparisons ? say.medianOf(seeds) : say.seedsSoFar(seedsDone, seeds);
    const progress = html`<progress max=${seeds} value=${seedsDone} aria-label=${median}></progress>`;
    const limited = [...before, ...after].filter((sample) => sample?.limits.length).length;
    const notes = [
      previous ? (seeds > 1 ? say.test : say.untested) : say.sentSoFar(app.run.shown.sent),
      question ? methodText(question) : '',
    ];
    const link = (/** @type {'sideBySide' | 'allValues'} */ name) =>
      app.gate.can(name) ? button(app, name, { look: 'plain' }) : nothing;
    const warning = limited > 0 ? html`<p role="status">${words.notice.limitedRuns(limited)}</p>` : nothing;
    return html`${warning}<footer>${comparisons ? nothing : progress}
      <p class="symbols"><span class="ring" aria-hidden="true">${say.thisRun}</span>
        <span class=${seeds > 1 ? 'median' : ''}>${seeds > 1 ? median : say.singleRuns}</span></p>
      <p class="links">${link('sideBySide')}${link('allValues')}${search}</p>
      <p class="method">${notes.join(' ')}</p></footer>`;
  }
}
