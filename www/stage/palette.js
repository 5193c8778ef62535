/** The stage's colors, read from the style sheet so that each is written once. */

const NAMES = /** @type {const} */ ([
  'paper', 'wash', 'line', 'speck', 'ink', 'soft', 'edge',
  'empty', 'on-empty', 'fresh', 'on-fresh', 'knows', 'on-knows', 'repaired', 'dead', 'on-dead',
  'band', 'comparison', 'verdict', 'verdict-edge', 'rival', 'on-rival', 'glow', 'doubt', 'suspect', 'on-suspect',
  'scale-1', 'scale-2', 'scale-3', 'scale-4', 'scale-5', 'scale-6', 'scale-7',
  'on-scale-1', 'on-scale-2', 'on-scale-3', 'on-scale-4', 'on-scale-5', 'on-scale-6', 'on-scale-7',
]);

/** @typedef {(typeof NAMES)[number]} Color */
/** @typedef {Record<Color, string>} Palette */

/** @param {Element} element @returns {Palette} */
export function readPalette(element) {
  const style = getComputedStyle(element);
  return /** @type {Palette} */ (Object.fromEntries(NAMES.map((name) => [name, style.getPropertyValue(`--${name}`).trim()])));
}
