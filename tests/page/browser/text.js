// Turns entries of the text tables into patterns, for text whose values a test does not know.

/** Stands for any value in a call such as `words.share.thisRun(ANY)`. As a number, it prints as NaN. */
export const ANY = '{any}';

/**
 * Returns a pattern that finds `text`, with anything in the place of each `{name}` and each `ANY`.
 * @param {string} text
 */
export function patternOf(text) {
  const literal = (part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/\s+/g, '\\s+');
  const parts = text.split(/\{\w+\}|NaN/);
  return new RegExp(parts.map(literal).join('.+'));
}
