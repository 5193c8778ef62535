/** What stands below a question's count: its bars or its steps, each of which leads back to its moment. */
import { mechanismsText } from '../../captions/steps.js';
import { isSettled, timedFrom } from '../../engine/questions.js';
import { isHidden } from '../../session/allowed.js';
import { countText, durationText, hasCount, questionOf, roundsTaken } from '../../stage/question.js';
import { html, nothing } from '../../vendor/lit-html-3.3.3.js';
import { startOf, stepList } from '../../views/step-list.js';
import { words } from '../../words/words.js';
import { barChart, barsOf, barText, errorBarsOf } from './bars.js';
import { PreviousRun } from './previous-run.js';
import { questionEvents } from './question-events.js';
import { Walkthrough } from './walkthrough.js';

/** @import { Milestone } from '../../views/milestones.js' */

/** A longer list of steps has room for only one footer. */
const MAX_ROOMY_STEPS = 4;

export class Column {
  #app;
  /**
   * A look at the earlier question must not lose the latest one's later steps.
   * @type {Record<'latest' | 'earlier', Walkthrough<Milestone | import('./bars.js').Bar>>}
   */
  #walkthroughs = { latest: new Walkthrough(), earlier: new Walkthrough() };
  #previousRun = new PreviousRun();

  /** @param {Pick<import('../../app.js').App, 'run' | 'view' | 'setup' | 'protocol' | 'press'>} app */
  constructor(app) {
    this.#app = app;
  }

  get #walkthrough() {
    const { run, view } = this.#app;
    return this.#walkthroughs[run.shown.questions?.questions[0]?.id === view.earlierThan ? 'earlier' : 'latest'];
  }

  get #subject() {
    const { run, view } = this.#app;
    const question = questionOf(run.shown, view);
    return { question, summary: question && hasCount(question) ? run.shown.summaries?.[question.id] : undefined };
  }

  get #verbs() {
    return this.#app.run.acts.map(({ verb }) => verb);
  }

  /** How many messages brought news. A narrative that looks ahead has only the final count of all messages. */
  get #messagesText() {
    const { question, summary } = this.#subject;
    const messages = summary?.round ? summary.narrative?.messages : undefined;
    if (!question || !messages?.sent) return '';
    const { now, updates } = this.#app.run.shown;
    const causes = summary?.narrative?.arrows.filter(({ role, answer }) => role === 'cause' && answer === 'yes') ?? [];
    const news = messages.news - causes.filter(({ arrives }) => arrives > now).length;
    // Some of the messages may have brought news of another update.
    if (updates > 1 && news > 0)
      return `${words.how.told(news)}${news === messages.news ? `, ${words.how.allMessages(messages.sent)}` : ''}`;
    if (news === messages.news) return words.how.messages(messages.sent, news);
    return news > 0 ? words.how.newsSoFar(news) : '';
  }

  get #previousText() {
    return this.#previousRun.text(this.#verbs);
  }

  /**
   * Returns the current step or round in one line, or '' if the count or the caption says the same.
   * @param {string} caption
   * @param {number} [otherRound] The length of the rounds that are on screen elsewhere.
   */
  currentText(caption, otherRound) {
    const { question, summary } = this.#subject;
    const stop = this.#walkthrough.stops[this.#walkthrough.current];
    if (!question || !stop) return this.#previousText;
    if ('text' in stop) {
      const isTold = caption.includes(stop.text) || (caption !== '' && !isSettled(question));
      return isTold || stop.text === countText(question) ? this.#previousText : stop.text;
    }
    if (!summary?.round) return barText(stop);
    if (otherRound && otherRound !== summary.round) return this.#messagesText;
    // The bars go on if a node leaves later, but the count of messages ends with the answer.
    const round = Math.min(stop.round, Math.ceil(((question.end ?? Infinity) - summary.start) / summary.round));
    return [words.stage.round(round), this.#previousText || this.#messagesText].filter(Boolean).join(' · ');
  }

  /** Lists the steps or rounds for a screen reader, where there is no room to show them. */
  renderUnseen() {
    const { stops, current } = this.#walkthrough;
    const start = startOf(stops);
    const items = stops.slice(0, current + 1).map((stop) => {
      return html`<li>${'text' in stop ? `${durationText((stop.since ?? stop.at) - start)} ${stop.text}` : barText(stop)}</li>`;
    });
    return items.length > 0 ? html`<ol class="unseen" aria-label=${words.how.steps}>${items}</ol>` : nothing;
  }

  /** Brings the stops up to date with the frame on screen, and returns them. */
  update() {
    const { shown, acts } = this.#app.run;
    const { question, summary } = this.#subject;
    const isOver = !question || isSettled(question);
    const duration = question?.state === 'answered' ? (question.end ?? question.start) - timedFrom(question) : 0;
    const verbs = acts.filter(({ at }) => at <= shown.now).map(({ verb }) => verb);
    const result = question && duration > 0 ? { verbs, duration, rounds: roundsTaken(question, shown) } : undefined;
    this.#previousRun.update(this.#app.setup, this.#app.protocol.knobs, result);
    const errorBars = question && summary?.narrative ? errorBarsOf(summary.narrative, question, shown.now) : [];
    if (errorBars.length > 0 && !isHidden('curve')) {
      this.#walkthrough.update([acts, 'errors', question?.id], shown.now, errorBars, isOver);
    } else if (summary?.round && !isHidden('curve')) {
      const bars = barsOf(summary, shown.now, acts, isOver ? 0 : roundsTaken(question, shown));
      // The bars outlast later questions about the same update.
      this.#walkthrough.update([acts, 'bars', summary.start], shown.now, bars, isOver);
    } else {
      const steps = question ? questionEvents(question, shown, this.#app.protocol.messages) : [];
      this.#walkthrough.update([acts, 'steps', question?.id], shown.now, steps, isOver);
    }
    return this.#walkthrough;
  }

  /** @param {boolean} [hasLink] Whether a link to another question follows. */
  render(hasLink = false) {
    const { question } = this.#subject;
    const { stops, current } = this.#walkthrough;
    const previous = this.#previousText && html`<p class="note">${this.#previousText}</p>`;
    if (!question) return previous;
    const visit = (/** @type {number} */ index) => this.#app.press('seek', stops[index].at);
    const [bars, steps] = [stops.filter((stop) => 'round' in stop), stops.filter((stop) => 'text' in stop)];
    // One flat bar between its value and its round would read as a fraction.
    if (bars.length === 1 && bars[0].error !== undefined && isSettled(question))
      return html`<p class="note">${barText(bars[0])}</p>`;
    if (bars.length > 0) {
      // An error that is within the goal of 1% must look small, even beside no larger one.
      const total = question.average === null ? question.total : Math.abs(question.average) / 10;
      return html`${barChart(bars, { total, current, visit })}
        <p class="note">${this.#messagesText}</p>${previous}`;
    }
    const isCrowded = steps.length > MAX_ROOMY_STEPS && (hasLink || previous);
    const mechanisms = isCrowded ? '' : mechanismsText(question, this.#app.run.shown);
    return html`${stepList(steps, { current, visit })}${mechanisms && html`<p class="mechanisms">${mechanisms}</p>`}
      ${previous}`;
  }
}
