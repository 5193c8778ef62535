/** Keys lead to the same actions as buttons do; the table says which. */
import { isKeyEnabled } from '../ui/shortcuts.js';
import { watchTyping } from '../ui/typing.js';
import { isZoomed } from '../ui/zoom.js';

/** @import { App } from '../app.js' */
/** @typedef {{ key: string, shiftKey: boolean, repeat?: boolean, target: EventTarget | null }} KeyPress */

/**
 * While a class is watching, these keys of presenters' remotes act as the page keys.
 * @type {Readonly<Record<string, string>>}
 */
const REMOTE_KEYS = { ArrowDown: 'PageDown', ArrowUp: 'PageUp' };

/**
 * Other remotes send these. Outside Present they single-step, so they act as the page keys only there.
 * @type {Readonly<Record<string, string>>}
 */
const SIDEWAYS_KEYS = { ArrowRight: 'PageDown', ArrowLeft: 'PageUp' };

/**
 * Returns the page key that Left or Right stands for in Present, or undefined for any other press.
 * @param {import('../session/modes.js').Modes} modes
 * @param {KeyboardEvent} event
 */
export function sidewaysPageKey(modes, { key, shiftKey, target }) {
  if (!modes.has('presenter') || shiftKey || !(key in SIDEWAYS_KEYS)) return undefined;
  const focused = /** @type {HTMLElement} */ (target);
  return focused.matches('input:not([type=checkbox]), textarea, select') ? undefined : SIDEWAYS_KEYS[key];
}

/** The keys that single-step. Any other shortcut acts once, however long it is held. */
const REPEATING_KEYS = ['ArrowLeft', 'ArrowRight'];

/** @param {App} app */
export function listen(app) {
  watchTyping();
  /** The shortcut that is down. Its repeats must not scroll the page, or type into a field that it opened. */
  let heldKey = '';
  /** @param {KeyboardEvent} event */
  const dropRepeat = (event) => {
    if (!event.repeat) heldKey = '';
    // Browsers click a focused button again for each repeat of Enter.
    const clicks = event.key === 'Enter' && !(event.target instanceof HTMLTextAreaElement);
    if (!event.repeat || !(clicks || event.key === heldKey)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  addEventListener('keydown', dropRepeat, { capture: true });
  addEventListener('keydown', (event) => {
    if (event.altKey || event.defaultPrevented) return;
    if (event.ctrlKey || event.metaKey) return handleChord(app, event);
    const { modes } = app.session;
    const mayRepeat = REPEATING_KEYS.includes(event.key) && !modes.has('dark') && !sidewaysPageKey(modes, event);
    if ((event.repeat && !mayRepeat) || !handle(app, event)) return;
    event.preventDefault();
    if (!mayRepeat) heldKey = event.key;
  });
}

/**
 * Handles a shortcut such as Ctrl+Z, or Cmd+Z on a Mac. Text fields keep their own.
 * @param {App} app
 * @param {KeyboardEvent} event
 */
function handleChord(app, event) {
  const { gate, session } = app;
  const chord = `Ctrl+${event.shiftKey ? 'Shift+' : ''}${layoutIndependentKey(event).toUpperCase()}`;
  const name = gate.names.find((one) => gate.actions[one].keys?.includes(chord));
  if (!name || wants(/** @type {HTMLElement} */ (event.target), chord)) return;
  event.preventDefault();
  if (!event.repeat) app.press(session.modes.has('dark') ? 'blank' : name);
}

/**
 * Returns whether the page used the key.
 * @param {App} app
 * @param {KeyboardEvent} event
 */
function handle(app, event) {
  const { session, gate } = app;
  const target = /** @type {HTMLElement} */ (event.target);
  const actionOf = (/** @type {string} */ key) =>
    gate.names.find((name) => gate.actions[name].keys?.includes(key.length === 1 ? key.toLowerCase() : key));
  const press = (/** @type {import('./names.js').ActionName | undefined} */ name) => {
    if (name) app.press(name);
    return name !== undefined;
  };
  if (session.modes.has('dark')) return press('blank');
  if (event.key === 'Escape' && closeMenu()) return true;
  const hasAudience = session.modes.has('presenter') || session.isIn('lesson');
  if (hasAudience && event.key === 'F5') return press('startPresenting');
  const typed = actionOf(event.key) ? event.key : layoutIndependentKey(event);
  // A student who has zoomed in needs Up and Down to scroll between the caption and the buttons.
  const scrollsPage = isZoomed() && !session.modes.has('presenter');
  const keepsArrows = scrollsPage || target.closest('[type=radio], .scrolls') || canScroll(target, typed);
  const upOrDown = hasAudience && !keepsArrows ? REMOTE_KEYS[typed] : undefined;
  const key = upOrDown ?? sidewaysPageKey(session.modes, event) ?? typed;
  // In Present, Shift only tells Left and Right from a remote's keys.
  const shiftKey = event.shiftKey && !(session.modes.has('presenter') && key in SIDEWAYS_KEYS);
  if (wants(target, key) || !isKeyEnabled(key)) return false;
  if (hasAudience && key === '.') return press('blank');
  if (app.parts.some((part) => part.key?.({ key, shiftKey, repeat: event.repeat, target }))) return true;
  if (hasAudience && /^b$/i.test(key)) return press('blank');
  return press((shiftKey && actionOf(`Shift+${key}`)) || actionOf(key));
}

/** Closes the open menu, and returns whether there was one. */
function closeMenu() {
  const menu = /** @type {HTMLElement | null} */ (document.querySelector(':popover-open:not([popover=manual])'));
  menu?.hidePopover();
  return menu !== null;
}

/**
 * Falls back to the physical key for letters of other scripts, for AZERTY's digit row, and for a remote's period.
 * @param {KeyboardEvent} event
 */
function layoutIndependentKey({ key, code, shiftKey }) {
  if (key.length !== 1 || /[a-z\d]/i.test(key)) return key;
  if (code.startsWith('Key') && /\p{L}|\p{M}/u.test(key)) return code.slice('Key'.length).toLowerCase();
  if (shiftKey) return key;
  return code === 'Period' ? '.' : (/^Digit(\d)$/.exec(code)?.[1] ?? key);
}

/**
 * Whether a key would scroll the focused region further. At either end, a remote moves the lesson again.
 * @param {HTMLElement} target
 * @param {string} key
 */
function canScroll(target, key) {
  if (!(key in REMOTE_KEYS) || getComputedStyle(target).overflowY !== 'auto' || target.tabIndex < 0) return false;
  const { scrollTop, scrollHeight, clientHeight } = target;
  return (key === 'ArrowUp' ? scrollTop : scrollHeight - clientHeight - scrollTop) > 1;
}

/**
 * Whether the focused element has its own use for a key. Buttons, sliders and choices never take a remote's keys.
 * @param {HTMLElement} target
 * @param {string} key
 */
function wants(target, key) {
  // A screen reader's cursor can move the focus from a modal dialog to the body.
  if (document.querySelector('dialog[open]')) return true;
  const textEntry = 'select, textarea, input:not([type=range], [type=checkbox], [type=radio])';
  if (target.closest(textEntry)) return true;
  if (target.closest('[type=range], [type=radio]') && key.startsWith('Arrow')) return true;
  if (target.closest('[type=range]')) return key === 'Home' || key === 'End';
  return key === ' ' && target.closest('button, summary, [type=checkbox], [type=radio]') !== null;
}
