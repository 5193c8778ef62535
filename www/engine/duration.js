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
