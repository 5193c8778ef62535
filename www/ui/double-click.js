/** Guards a button that disappears when it is pressed, so that a double click does not press what takes its place. */

/** The default on Windows and macOS. */
const DOUBLE_CLICK_MS = 500;
/** A finger's second tap lands less precisely than a mouse's second click. */
const MAX_DISTANCE_PX = 16;
/** The stage acts on pointer events, and buttons on clicks. */
const EVENT_TYPES = /** @type {const} */ (['pointerdown', 'pointerup', 'click', 'dblclick']);

/**
 * Ignores a second click at the same spot.
 * @param {MouseEvent} first
 */
export function ignoreSecondClick(first) {
  // A key has pressed the button.
  if (!first.detail) return;
  const guard = new AbortController();
  let isSecond = false;
  /** @param {MouseEvent} event */
  const check = (event) => {
    if (event.type === 'pointerdown') {
      const distance = Math.hypot(event.clientX - first.clientX, event.clientY - first.clientY);
      isSecond = event.timeStamp - first.timeStamp < DOUBLE_CLICK_MS && distance <= MAX_DISTANCE_PX;
    }
    if (!isSecond || (event.type === 'click' && !event.detail)) return guard.abort();
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  for (const type of EVENT_TYPES) addEventListener(type, check, { capture: true, signal: guard.signal });
}
