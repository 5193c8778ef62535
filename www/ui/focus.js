/** Keeps the focus from falling to the page body when the control that had it disappears or is disabled. */
import { byId } from './dom.js';

/**
 * The control that was used last, with its ancestors as they were then.
 * @type {{ control: HTMLElement, path: EventTarget[] } | null}
 */
let last = null;
let isPointing = false;

/** @param {Element} element */
const isUsable = (element) =>
  element.isConnected && !element.matches(':disabled') && element.getClientRects().length > 0;

/**
 * Moves the focus to where all of the page's keys work.
 * @param {EventTarget[]} path
 */
function focusNeutral(path) {
  const dialog = path.find((target) => target instanceof HTMLDialogElement && target.open);
  /** @type {HTMLElement} */ (dialog ?? byId('sentence')).focus({ preventScroll: true });
}

export function watchFocus() {
  // `pointerType` would say this, but a click has it only from Firefox 129 and Safari 18.2.
  for (const type of ['pointerdown', 'keydown']) {
    const note = () => {
      isPointing = type === 'pointerdown';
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
  if (control instanceof HTMLElement) last = { control, path: event.composedPath() };
}

/**
 * @param {Event} event
 * @param {string} selector
 */
function release(event, selector) {
  if (!(event.target instanceof HTMLInputElement) || !event.target.matches(selector)) return;
  event.target.blur();
  focusNeutral(event.composedPath());
}

/**
 * Returns the nearest control that took the place of one that is gone: a question, or the main button.
 * @param {EventTarget[]} path
 */
function successorIn(path) {
  for (const ancestor of path) {
    if (ancestor === document.body) break;
    if (!(ancestor instanceof HTMLElement)) continue;
    const successor = [...ancestor.querySelectorAll('fieldset.question, .primary')].find(isUsable);
    if (successor instanceof HTMLElement) return successor;
  }
  return null;
}

/** Call this after the page has changed. */
export function rescueFocus() {
  const active = document.activeElement;
  if (!last || !document.hasFocus() || (active && active !== document.body && isUsable(active))) return;
  if (isUsable(last.control)) return;
  const { path } = last;
  last = null;
  // After a click, a focused button would take the space key, which pauses the run.
  const successor = isPointing ? null : successorIn(path);
  if (!successor) return focusNeutral(path);
  if (successor instanceof HTMLFieldSetElement) successor.tabIndex = -1;
  successor.focus({ preventScroll: true });
}
