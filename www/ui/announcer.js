/** Tells screen readers what the caption does not. They speak one string in order, but not the parts of a template. */
import { words } from '../words/words.js';
import { byId, el } from './dom.js';

/** Live regions that change together are spoken in any order, and the caption should come first. */
const DELAY_MS = 300;

/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer;

/** @param {string} text Replaces the previous announcement. An empty string only withdraws that. */
export function announce(text) {
  const region = byId('announcer');
  region.replaceChildren();
  clearTimeout(timer);
  if (text) timer = setTimeout(() => region.replaceChildren(text), DELAY_MS);
}

/**
 * Announces every modal dialog as it opens. In browse mode, Orca is silent about the move of the focus into one,
 * because the control that opened it has left the accessibility tree.
 */
export function announceDialogs() {
  addEventListener('focusin', ({ target, relatedTarget }) => {
    const dialog = target instanceof Element ? target.closest('dialog') : null;
    if (!dialog || dialog.querySelector('.dialog-announcer')) return;
    // Otherwise, both would be spoken again when the dialog closes. The next caption is live again.
    byId('sentence').setAttribute('aria-live', 'off');
    announce('');
    // Outside a modal dialog, live regions are inert.
    const region = el('span', { className: 'unseen dialog-announcer', 'aria-live': 'polite' });
    dialog.append(region);
    dialog.addEventListener('close', () => region.remove(), { once: true });
    // A menu button has put the screen reader in focus mode, where it needs no help.
    if (relatedTarget instanceof Element && relatedTarget.hasAttribute('aria-haspopup')) return;
    setTimeout(() => region.replaceChildren(describe(dialog)), DELAY_MS);
  });
}

/**
 * Returns a dialog's name, and that of the button that Enter would press.
 * @param {HTMLDialogElement} dialog
 */
function describe(dialog) {
  const name = dialog.getAttribute('aria-label') ?? dialog.querySelector('h2')?.textContent ?? '';
  const button = dialog.querySelector('button:focus')?.textContent ?? '';
  return words.dialogOpened(name.trim(), button.trim());
}
