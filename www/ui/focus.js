/** Keeps the focus from falling to the page body when the control that had it disappears or is disabled. */
import { announceCaption } from './announcer.js';
import { byId } from './dom.js';
import { isZoomed } from './zoom.js';

/**
 * The control that was used last, with its ancestors as they were then.
 * @type {{ control: HTMLElement, path: EventTarget[], byKeyboard: boolean } | null}
 */
let last = null;
let isPointing = false;
/** Whether the last input reached or pressed a control by keyboard, unlike a click, a shortcut or a remote. */
let isUsingKeyboard = false;
/** Selects the control that takes the focus once it appears, unless the user does something else first. */
let awaited = '';

/** @param {KeyboardEvent} event */
function operatesControl({ key, target }) {
  const isOnButton = target instanceof HTMLButtonElement;
  return key === 'Tab' || (isOnButton && (key === 'Enter' || key === ' '));
}

/**
 * Moves a keyboard user's focus to a control that is about to appear.
 * @param {string} selector
 */
export function focusWhenShown(selector) {
  if (isUsingKeyboard) awaited = selector;
}

/** @param {Element} element */
const isUsable = (element) =>
  element.isConnected && !element.matches(':disabled') && element.getClientRects().length > 0;

/**
 * Moves the focus to where all of the page's keys work.
 * @param {EventTarget[]} path
 */
function focusNeutral(path) {
  const dialog = path.find((target) => target instanceof HTMLDialogElement && target.open);
  // A new caption would be spoken twice: as news, and for taking the focus.
  if (!dialog && !isPointing) announceCaption('');
  /** @type {HTMLElement} */ (dialog ?? byId('sentence')).focus({ preventScroll: true });
}

export function watchFocus() {
  // `pointerType` would say this, but a click has it only from Firefox 129 and Safari 18.2.
  for (const type of ['pointerdown', 'keydown']) {
    const note = (/** @type {Event} */ event) => {
      isPointing = type === 'pointerdown';
      isUsingKeyboard = event instanceof KeyboardEvent && operatesControl(event);
      awaited = '';
    };
    addEventListener(type, note, { capture: true });
  }
  for (const type of ['focusin', 'click']) {
    addEventListener(type, (event) => remember(event), { capture: true });
  }
  // An answer or a slider that was clicked would otherwise keep the arrow keys from the remote.
  addEventListener('click', (event) => isPointing && release(event, '[type=radio]'));
  addEventListener('pointerup', (event) => release(event, '[type=range]'));
}

/** @param {Event} event */
function remember(event) {
  const { target, type } = event;
  const control = type === 'click' && target instanceof Element ? target.closest('button') : target;
  if (control instanceof HTMLElement) last = { control, path: event.composedPath(), byKeyboard: isUsingKeyboard };
}

/**
 * Takes the focus from a control that was clicked, unless it has `data-keeps-focus`.
 * @param {Event} event
 * @param {string} selector
 */
function release(event, selector) {
  if (!(event.target instanceof HTMLInputElement) || !event.target.matches(selector)) return;
  // Safari does not focus a slider that is dragged.
  if ('keepsFocus' in event.target.dataset) return event.target.focus({ preventScroll: true });
  event.target.blur();
  focusNeutral(event.composedPath());
}

/**
 * Returns the nearest control that took the place of one that is gone: the main button, or a lesson's Next.
 * @param {EventTarget[]} path
 */
function successorIn(path) {
  for (const ancestor of path) {
    if (ancestor === document.body) break;
    if (!(ancestor instanceof HTMLElement)) continue;
    const successor = [...ancestor.querySelectorAll('.primary, .default')].find(isUsable);
    if (successor instanceof HTMLElement) return successor;
  }
  return null;
}

/**
 * Returns the next usable button beside a disabled one, or else the previous one.
 * @param {HTMLElement} control
 */
function neighborOf(control) {
  const buttons = [...(control.parentElement?.querySelectorAll('button') ?? [])];
  const index = buttons.indexOf(/** @type {HTMLButtonElement} */ (control));
  return buttons.slice(index + 1).find(isUsable) ?? buttons.findLast(isUsable);
}

function focusAwaited() {
  const control = document.querySelector(awaited);
  if (!(control instanceof HTMLElement)) return;
  awaited = '';
  control.focus({ preventScroll: !isZoomed() });
}

/** Call this after the page has changed. */
export function rescueFocus() {
  if (awaited) focusAwaited();
  const active = document.activeElement;
  if (!last || !document.hasFocus() || (active && active !== document.body && isUsable(active))) return;
  if (isUsable(last.control)) return;
  const { control, path, byKeyboard } = last;
  last = null;
  const neighbor = byKeyboard && control.matches('button:disabled') ? neighborOf(control) : null;
  // After a click, a focused button would take the space key, which pauses the run.
  const successor = isPointing ? null : (neighbor ?? successorIn(path));
  if (!successor) return focusNeutral(path);
  // Scrolling to a neighbor would undo the scroll that has just brought the pressed button's result into view.
  successor.focus({ preventScroll: Boolean(neighbor) || !isZoomed() });
}
