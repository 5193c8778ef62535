/**
 * Makes a click count as Enter in the field that has the focus.
 *
 * Most buttons, and the nodes, do not take the focus, so the browser would neither report the typed value nor give the
 * keys back to the page. The field is left at the click and not at the press, so that its answer, such as an error,
 * cannot move the button from under the pointer.
 */

/** These keep all keys to themselves. A text area is an editor, which may stay in use while the run is steered. */
const FIELD = 'select, input:not([type=range], [type=checkbox], [type=radio])';
/** A click on one of these gives no command. */
const CONTROL = 'input, select, textarea, label, summary, a';

/**
 * The pointer's press that has yet to become a click: the element that had the focus, and the work on its value.
 * @type {{ focused: Element | null, work?: unknown } | null}
 */
let press = null;

/**
 * Makes the click that has entered a value wait until the value is in force, waiting or refused.
 * @param {unknown} work What the field's handler returned. Only a promise delays the click.
 */
export function delayClickFor(work) {
  if (press) press.work = work;
}

/**
 * Returns what stands for a clicked element now. A new run may have redrawn the buttons.
 * @param {Element} clicked
 * @param {string | null} action The action that it had at the click.
 */
function successorOf(clicked, action) {
  if (clicked.isConnected && clicked.getAttribute('data-action') === action) return clicked;
  return action === null ? null : document.querySelector(`[data-action="${action}"]`);
}

/** @param {MouseEvent} event */
async function onClick(event) {
  const { target } = event;
  if (!press || !(target instanceof Element)) return;
  const clicked = target.closest('button') ?? target;
  const action = clicked.getAttribute('data-action');
  const { focused } = press;
  if (focused instanceof HTMLElement && focused.matches(FIELD)) focused.blur();
  const { work } = press;
  press = null;
  if (!(work instanceof Promise)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  await work;
  const successor = successorOf(clicked, action);
  if (!successor?.matches(':disabled')) successor?.dispatchEvent(new MouseEvent('click', event));
}

export function watchTyping() {
  // Selecting a field's text can end outside of it, which the browser also reports as a click.
  const begin = (/** @type {Event} */ { target }) => {
    const isOnControl = target instanceof Element && target.closest(CONTROL);
    press = isOnControl ? null : { focused: document.activeElement };
  };
  // Enter in a form clicks its button, and must leave the focus in the field.
  const cancel = () => {
    press = null;
  };
  addEventListener('pointerdown', begin, { capture: true });
  addEventListener('keydown', cancel, { capture: true });
  addEventListener('click', onClick, { capture: true });
}
