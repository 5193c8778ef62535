/** Says in one line that a limit of the simulator has changed the run on screen. The line opens the details. */
import { byId, el } from '../../ui/dom.js';
import { keepFocus } from '../../ui/ui.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';

/** @type {import('../../app.js').Part} */
export default (app) => {
  const host = el('div', { className: 'limit-line', 'aria-live': 'polite' });
  host.addEventListener('mousedown', keepFocus);
  byId('deck').after(host);
  return {
    paint() {
      const say = words.notice;
      const details = app.run.shown.limits?.map((limit) => say.limits[limit]).join(' ');
      const line = html`<button type="button" popovertarget="limit-details">${say.limitLine}</button>
        <p id="limit-details" class="menu" popover>${say.limitReached} ${details}</p>`;
      render(details ? line : nothing, host);
    },
  };
};
