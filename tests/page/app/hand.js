// Types and clicks with a browser's sequence of events, which happy-dom leaves to its caller.
import { frame } from './app.js';

const send = (target, type, Kind = window.Event) =>
  target.dispatchEvent(new Kind(type, { bubbles: true, cancelable: true }));

/** Replaces a field's text, and does not press Enter. As in a browser, `change` comes when the field loses the focus. */
export function type(field, text) {
  send(field, 'pointerdown');
  field.focus();
  field.value = text;
  send(field, 'input');
  field.addEventListener('blur', () => send(field, 'change'), { once: true });
}

/** Chooses an option of a menu, which keeps the focus. */
export async function choose(menu, value) {
  menu.focus();
  menu.value = value;
  send(menu, 'input');
  send(menu, 'change');
  await frame(0);
}

/** Clicks with a pointer, which takes the focus unless the page cancels `mousedown`. */
export async function click(element) {
  send(element, 'pointerdown');
  if (send(element, 'mousedown', MouseEvent)) document.activeElement.blur();
  send(element, 'click', MouseEvent);
  await frame(0);
}

/** Plays frames until a condition holds, for work that loads a module or goes to the pool. */
export async function until(holds) {
  const deadline = Date.now() + 60_000;
  while (!holds()) {
    if (Date.now() > deadline) throw new Error(`Timed out: ${holds}`);
    await frame(20);
  }
}
