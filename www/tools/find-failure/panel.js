/** The panel of Find a failure. It takes the place of What if's results, or the workbench's right column. */

import { button } from '../../actions/buttons.js';
import { isHidden } from '../../session/allowed.js';
import { byId, el } from '../../ui/dom.js';
import { keepFocus } from '../../ui/ui.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { stepList } from '../../views/step-list.js';
import { translated, words } from '../../words/words.js';
import { isVisible } from '../workbench/open.js';
import { SCHEDULES } from './search.js';

export class FailurePanel {
  #app;
  #finder;
  #host = el('section', { className: 'what-if-panel find-failure', tabIndex: -1, hidden: true });
  /** The action that the remote has selected. */
  #selected = '';
  /** @type {string | null | undefined} */
  #currentStep;

  /**
   * @param {import('../../app.js').App} app
   * @param {import('./finder.js').FailureFinder} finder
   */
  constructor(app, finder) {
    this.#app = app;
    this.#finder = finder;
    this.#host.addEventListener('mousedown', keepFocus);
    byId('foot').after(this.#host);
  }

  get isInWorkbench() {
    return isVisible(this.#app) && !isHidden('measures') && !this.#app.session.modes.has('lesson');
  }

  #place() {
    const parent = this.isInWorkbench ? byId('details') : document.body;
    if (this.#host.parentElement === parent) return;
    if (this.isInWorkbench) parent.append(this.#host);
    else byId('foot').after(this.#host);
  }

  hide() {
    this.#host.hidden = true;
    render(nothing, this.#host);
  }

  /** @param {string} selected */
  paint(selected) {
    const host = this.#host;
    const { replay } = this.#finder;
    const hadFocus = host.hidden || host.contains(document.activeElement);
    this.#place();
    this.#selected = selected;
    host.hidden = false;
    host.ariaLabel = words.actions.findFailure[0];
    // While the stage is only for watching, Close is in the bar, unless a link hides that.
    const isInBar = this.#app.gate.placeOf('closeSearch') && !isHidden('deck') && !isHidden('actions');
    const close = isInBar ? nothing : this.#button('closeSearch', 'close');
    render(
      html`<header><h2>${words.actions.findFailure[0]}</h2>${close}</header>
        <div class="body" tabindex="0">${replay ? this.#failure(replay) : this.#choices()}</div>
        <div class="buttons">${this.#button('startSearch', 'primary')}${this.#button('cancelSearch')}
          ${this.#progress}</div>`,
      host,
    );
    const current = host.querySelector('[aria-current="true"]');
    if (current?.textContent !== this.#currentStep) current?.scrollIntoView({ block: 'nearest' });
    this.#currentStep = current?.textContent;
    // Each button that leads to the next state disappears when it is pressed.
    if (hadFocus && !host.contains(document.activeElement)) host.focus({ preventScroll: true });
  }

  /** @param {import('../../actions/names.js').ActionName} name */
  #button(name, look = '') {
    if (!this.#app.gate.can(name)) return nothing;
    return button(this.#app, name, { look: `${look} ${name === this.#selected ? 'selected' : ''}` });
  }

  #choices() {
    const finder = this.#finder;
    const { plan, options, search } = finder;
    const say = words.findFailure;
    const promises = plan?.searches.map(
      ({
        promise,
      }) => html`<label class="check"><input type="radio" name="promise" .checked=${promise === search?.promise}
        @change=${() => finder.choosePromise(promise)}>${say.promises[promise]}</label>`,
    );
    const faults = options?.faults.map(
      (kind) => html`<label class="check"><input type="checkbox" .checked=${search?.faults.includes(kind)}
        @change=${() => finder.toggleFault(kind)}>${say.faults[kind]}</label>`,
    );
    const only = plan?.searches.length === 1 ? html`<p>${say.promises[plan.searches[0].promise]}</p>` : undefined;
    const fields = html`<fieldset class="promises"><legend>${say.promise}</legend>${only ?? promises}</fieldset>
      <fieldset><legend>${say.faultsToTry}</legend>${faults}</fieldset>`;
    return html`${options ? fields : nothing}
      <p class="outcome" role="status">${this.#outcome}</p>
      ${finder.isResized ? html`<p class="remark">${say.resized(Number(plan?.setup.nodes))}</p>` : nothing}`;
  }

  get #progress() {
    const { tried } = this.#finder;
    if (tried === null) return nothing;
    return html`<label class="progress">${words.findFailure.progress(tried, SCHEDULES)}
      <progress max=${SCHEDULES} value=${tried}></progress></label>`;
  }

  get #outcome() {
    const { plan, search, problem, foundNothing, wasLimited } = this.#finder;
    if (problem) return translated(problem);
    if (!search) return plan ? words.findFailure.noPromise : '';
    if (search.faults.length === 0) return words.findFailure.noFaults;
    if (!foundNothing) return '';
    return `${words.findFailure.nothing(SCHEDULES, search.faults)} ${wasLimited ? words.findFailure.limited : ''}`;
  }

  /** @param {import('./replay.js').FailureReplay} replay */
  #failure({ failure, steps, isAltered }) {
    const say = words.findFailure;
    const app = this.#app;
    const { now } = app.run.shown;
    const current = steps.findLastIndex(({ at }) => at <= now);
    const start = failure.steps[0].at;
    const list = stepList(steps, { current, start, visit: (index) => app.press('seek', steps[index].at) });
    if (isAltered) return html`<h3>${say.altered}</h3>${list}`;
    const commands = failure.steps.filter(({ at }) => at <= failure.violation.at);
    const limits = failure.limits.map((limit) => words.notice.limits[limit]);
    const remarks = [
      ...(limits.length > 0 ? [words.notice.limitReached, ...limits] : []),
      now < failure.violation.at ? '' : failure.schedule.is_rare ? say.rare : say.confirmed,
      this.#finder.wasResized ? say.resized(Number(failure.setup.nodes)) : '',
    ];
    return html`<h3>${say.title(commands)}</h3>${list}<p class="remark">${remarks.join(' ')}</p>`;
  }
}
