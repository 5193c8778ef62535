/** Tells the author what a lesson file does not show as written. The class must never see this. */
import { el } from '../../ui/dom.js';
import { frameLoop } from '../../ui/frame-loop.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { way } from '../board/strip.js';
import { warningMessages } from './warning-order.js';

/** @import { Line } from './lesson-error.js' */

/** @param {Line[]} warnings */
export const warningList = (warnings) =>
  html`<ul>${warningMessages(warnings).map((text) => html`<li>${text}</li>`)}</ul>`;

export class WarningsPanel {
  #host = el('div', { className: 'lesson-warnings', role: 'alert', hidden: true });
  #app;
  #lessons;
  /** @type {(() => void) | undefined} */
  #close;

  /**
   * @param {import('../../app.js').App} app
   * @param {import('../lessons.js').Lessons} lessons
   */
  constructor(app, lessons) {
    this.#app = app;
    this.#lessons = lessons;
    app.region('over').after(this.#host);
  }

  /**
   * Shows the warnings of the lesson on screen until it moves on, unless the page is being presented.
   * @param {Line[]} warnings
   * @param {{ label: string, act: () => unknown }[]} actions
   * @param {string} [notice] About the whole lesson. It gives nothing away, so Present shows it too.
   */
  show(warnings, actions, notice = '') {
    this.#close?.();
    if (warnings.length === 0 && !notice) return;
    const { track } = this.#lessons;
    const place = track?.place;
    const close = () => {
      this.#host.hidden = true;
      render(nothing, this.#host);
      frameLoop.remove(watch);
    };
    const isStale = () =>
      this.#lessons.track !== track || track?.place !== place || this.#app.session.modes.has('presenter', 'embed');
    const watch = () => void (isStale() && close());
    if (isStale()) return void (notice && this.#app.notice.show(() => notice, []));
    this.#close = close;
    const buttons = [...actions, { label: words.notice.close, act() {} }].map(({ label, act }) =>
      way(label, () => {
        close();
        act();
      }),
    );
    const list = html`<p><b>${words.lessonWarnings.title}</b></p>${warningList(warnings)}`;
    render(
      html`<div class="scrolls" tabindex="0">${notice && html`<p>${notice}</p>`}
        ${warnings.length > 0 ? list : nothing}</div>
        <div class="group">${buttons}</div>`,
      this.#host,
    );
    this.#host.hidden = false;
    frameLoop.add(watch);
  }
}
