/** Reads durations as scenarios write them. tests/page/unit/durations.test.js checks this against the engine's parser. */

/** @type {Readonly<Record<string, number>>} */
const UNIT_US = { us: 1, µs: 1, ms: 1_000, s: 1_000_000, m: 60_000_000, min: 60_000_000, h: 3_600_000_000 };
const DURATION = /^(?=\.?\d)(\d*)(?:\.(\d{0,9}))?\s?([a-zµ]+)$/;

/**
 * Returns whole microseconds, or NaN unless the whole text is one duration. A space may precede the unit.
 * @param {string} text
 */
export function parseDuration(text) {
  const [, whole, fraction = '', unit] = DURATION.exec(text) ?? [];
  if (!Object.hasOwn(UNIT_US, unit)) return Number.NaN;
  return Number(whole) * UNIT_US[unit] + Math.floor((Number(fraction) * UNIT_US[unit]) / 10 ** fraction.length);
}

/**
 * Gives a bare number, or a range of two, the unit of the duration that it replaces. Returns other text unchanged.
 * @param {string} text
 * @param {string} previous Such as `1s` or `10ms..100ms`.
 */
export function withUnitOf(text, previous) {
  const [, unit = ''] = /\d\s?([a-zµ]+)$/.exec(previous) ?? [];
  const ends = text.trim().split(/\s*(?:–|-|\.\.)\s*/);
  const isBare = Object.hasOwn(UNIT_US, unit) && ends.every((end) => /^\d*\.?\d+$/.test(end));
  return isBare ? ends.map((end) => end + unit).join('..') : text;
}
