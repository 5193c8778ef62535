/** Keyboard and remote control of a dialog that holds a menu of buttons. */

/**
 * How far each key moves the focus. As in What if, a remote's back key selects and its forward key confirms.
 * @type {Readonly<Record<string, number>>}
 */
const MOVES = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1, PageUp: 1 };

/**
 * Returns the menu's buttons that can take the focus.
 * @param {HTMLDialogElement} dialog
 */
export const enabledButtons = (dialog) => [...dialog.querySelectorAll('button')].filter(({ disabled }) => !disabled);

/**
 * Moves the focus among the menu's buttons, or presses the focused one.
 * @param {HTMLDialogElement} dialog
 * @param {KeyboardEvent} event
 * @param {string} [key] The key that the press stands for, if a remote sent another one.
 */
export function handleMenuKey(dialog, event, key = event.key) {
  const target = /** @type {HTMLElement} */ (event.target);
  const movesCaret = target instanceof HTMLInputElement && (key === 'ArrowLeft' || key === 'ArrowRight');
  if (event.ctrlKey || event.metaKey || event.altKey || movesCaret) return;
  if (event.repeat && key.startsWith('Page')) return event.preventDefault();
  if (key === 'PageDown') target.closest('button')?.click();
  else if (Object.hasOwn(MOVES, key)) {
    const buttons = enabledButtons(dialog);
    const index = buttons.indexOf(/** @type {HTMLButtonElement} */ (target));
    buttons.at((index + MOVES[key]) % buttons.length)?.focus();
  } else return;
  event.preventDefault();
}
