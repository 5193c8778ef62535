/** The idle caption's mention of a gesture that opens the card. */
import { isTouchDevice } from '../ui/pointer.js';
import { words } from '../words/words.js';

/**
 * Returns a hint that suits the device, or '' where the gesture would not do what it says.
 * @param {Partial<import('../app.js').App>} app
 * @param {'cut' | 'inject' | 'more'} topic `more` is short enough to follow another sentence.
 */
export function gestureHint({ gate, session, setup, stage }, topic) {
  if (!gate?.actions.card || !session?.isIn('free') || setup?.protocol === 'recorded') return '';
  const needed = /** @type {const} */ ({ cut: ['kill', 'partition'], inject: ['inject'], more: [] })[topic];
  if (!needed.every((name) => gate.actions[name] && gate.isAllowed(name))) return '';
  const { hints } = words.card;
  const device = Number(isTouchDevice());
  // Among dots, a drag draws a rectangle.
  const isDragless = topic === 'cut' && stage?.scene?.layout.style === 'dots';
  return isDragless ? `${words.cluster.killOne} ${hints.more[device]}` : hints[topic][device];
}
