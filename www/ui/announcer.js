/** The page's live regions. Screen readers speak one string in order, but not the parts of a template. */
import { words } from '../words/words.js';
import { byId, el } from './dom.js';

/** Live regions that change together are spoken in any order, and the caption should come first. */
const DELAY_MS = 300;
/** A spoken caption is then removed, so that browsing the page does not find an outdated copy of the heading. */
const CAPTION_MS = 5000;

/** @type {Record<string, ReturnType<typeof setTimeout>>} */
const timers = {};

/** @param {string} text An empty string withdraws the previous caption. */
export function announceCaption(text) {
  const region = byId('spoken-caption');
  region.textContent = text;
  clearTimeout(timers.caption);
  timers.caption = setTimeout(() => region.replaceChildren(), CAPTION_MS);
}

/**
 * Announces what the caption does not say. Each source has its own region, so that none cancels another.
 * @param {'lesson' | 'system'} source
 * @param {string} text Replaces that source's previous announcement. An empty string only withdraws that.
 */
export function announce(source, text) {
  const region = byId(`spoken-${source}`);
  region.replaceChildren();
  clearTimeout(timers[source]);
  if (text) timers[source] = setTimeout(() => region.replaceChildren(text), DELAY_MS);
}

/**
 * Announces every modal dialog as it opens. In browse mode, Orca is silent about the move of the focus into one,
 * because the control that opened it has left the accessibility tree.
 */
export function announceDialogs() {
  addEventListener('focusin', ({ target, relatedTarget }) => {
    const dialog = target instanceof Element ? target.closest('dialog') : null;
    if (!dialog || dialog.querySelector('.dialog-announcer')) return;
    // Otherwise, these would be spoken again when the dialog closes.
    announceCaption('');
    announce('lesson', '');
    announce('system', '');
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
