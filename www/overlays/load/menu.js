/** The menu of Rolling restart. */

import { button } from '../../actions/buttons.js';
import { el } from '../../ui/dom.js';
import { handleMenuKey } from '../../ui/menu-keys.js';
import { html, nothing, render } from '../../vendor/lit-html-3.3.3.js';
import { words } from '../../words/words.js';
import { scopeText } from './rolling.js';

/** @param {import('../../app.js').App} app */
export function openMenu(app) {
  const offer = app.protocol.rolling_restart;
  if (!offer) return;
  const { menu: say, fast, slow, pace } = words.load.rolling;
  const { nodes, settings } = offer.storm;
  /** @type {(name: string, gap: number) => unknown} */
  const paceButton = (name, gap) => button(app, 'restartInTurn', { text: `${name}: ${pace(gap / 1e6)}`, args: [gap] });
  const dialog = el('dialog', { className: 'rolling-menu', 'aria-label': say.title });
  render(
    html`<div>
      <h2>${say.storm}</h2>
      <p>${say.preset(nodes, Number(settings.capacity) / 1000)}</p>
      ${button(app, 'startStorm', { text: say.start, look: 'primary' })}
      <h2>${say.here}</h2>
      <p>${scopeText(app, offer)}</p>
      ${paceButton(fast[1], offer.fast_gap)}${paceButton(slow[1], offer.slow_gap)}
      ${app.gate.can('otherPace') ? button(app, 'otherPace') : nothing}
      <button type="button" class="button plain">${say.cancel}</button></div>`,
    dialog,
  );
  dialog.addEventListener('click', ({ target }) => {
    if (target === dialog || target instanceof HTMLButtonElement) dialog.close();
  });
  dialog.addEventListener('keydown', (event) => handleMenuKey(dialog, event));
  dialog.addEventListener('close', () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}
