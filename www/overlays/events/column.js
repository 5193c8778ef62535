/** What stands below a question's count: its bars or its steps, each of which leads back to its moment. */
import { mechanismsText } from '../../captions/steps.js';
import { isHidden } from '../../session/allowed.js';
import { durationText, hasCount, questionOf } from '../../stage/question.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { barChart, barsOf } from './bars.js';
import { questionEvents } from './question-events.js';
import { Walkthrough } from './walkthrough.js';

/** @import { Milestone } from '../../views/milestones.js' */

/**
 * @param {Milestone[]} steps They are timed from the first.
 * @param {{ current: number, visit: (index: number) => void }} state
 */
export function stepList(steps, { current, visit }) {
  const items = steps.map(({ at, mark, text }, i) => {
    const content = html`<b>${durationText(at - steps[0].at)}</b> ${text}`;
    const button = html`<button type="button" aria-current=${i === current} @click=${() => visit(i)}>${content}</button>`;
    return html`<li data-mark=${mark} ?data-later=${i > current}>${button}</li>`;
  });
  return html`<ol class="event-list steps" aria-label=${words.eventList.title}>${items}</ol>`;
}

export class Column {
  #app;
  /** @type {Walkthrough<Milestone | import('./bars.js').Bar>} */
  #walkthrough = new Walkthrough();

  /** @param {Pick<import('../../app.js').App, 'run' | 'view' | 'press'>} app */
  constructor(app) {
    this.#app = app;
  }

  get #subject() {
    const { run, view } = this.#app;
    const question = questionOf(run.shown, view);
    return { question, summary: question && hasCount(question) ? run.shown.summaries?.[question.id] : undefined };
  }

  /** Brings the stops up to date with the frame on screen, and returns them. */
  update() {
    const { shown, acts } = this.#app.run;
    const { question, summary } = this.#subject;
    const isSettled = question?.state !== 'open' && question?.store?.client?.verdict !== 'waiting';
    if (summary?.round && !isHidden('curve')) {
      // The bars outlast later questions about the same update.
      this.#walkthrough.update([acts, 'bars', summary.start], shown.now, barsOf(summary, shown.now), isSettled);
    } else {
      const steps = question ? questionEvents(question, shown) : [];
      this.#walkthrough.update([acts, 'steps', question?.id], shown.now, steps, isSettled);
    }
    return this.#walkthrough;
  }

  render() {
    const { question } = this.#subject;
    const { stops, current } = this.#walkthrough;
    if (!question) return nothing;
    const visit = (/** @type {number} */ index) => this.#app.press('seek', stops[index].at);
    const [bars, steps] = [stops.filter((stop) => 'round' in stop), stops.filter((stop) => 'text' in stop)];
    if (bars.length > 0) return barChart(bars, { total: question.total, current, visit });
    const mechanisms = mechanismsText(question, this.#app.run.shown);
    return html`${stepList(steps, { current, visit })}${mechanisms && html`<p class="mechanisms">${mechanisms}</p>`}`;
  }
}
