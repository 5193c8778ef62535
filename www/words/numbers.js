/** Numbers, plurals and lists as a language writes them. Everything here comes from the browser's own tables. */

const SECOND_US = 1_000_000;
const BYTES = /** @type {const} */ (['B', 'kB', 'MB', 'GB', 'TB']);

/** Anything smaller is a rounding error around zero. */
const MAX_DECIMALS = 9;

/**
 * Returns how many decimals show this many significant digits of a value.
 * @param {number} value
 * @param {number} digits
 */
export const decimalsFor = (value, digits) =>
  Math.min(MAX_DECIMALS, Math.max(0, digits - 1 - Math.floor(Math.log10(Math.abs(value) || 1))));

/**
 * Returns a function that calls `create` once for each key. An `Intl` format costs far more to create than to use.
 * @template Key, Value
 * @param {(key: Key) => Value} create
 * @returns {(key: Key) => Value}
 */
function cached(create) {
  const values = new Map();
  return (key) => {
    if (!values.has(key)) values.set(key, create(key));
    return values.get(key);
  };
}

const pluralRules = cached((/** @type {string} */ locale) => new Intl.PluralRules(locale));
const listFormat = cached((/** @type {string} */ locale) => new Intl.ListFormat(locale));
const numberFormat = cached((/** @type {string} */ json) => new Intl.NumberFormat(...JSON.parse(json)));

/** @param {string} locale  As in “en-US”. */
export function numbersIn(locale) {
  const format = (/** @type {Intl.NumberFormatOptions} */ options) => numberFormat(JSON.stringify([locale, options]));
  const whole = format({ maximumFractionDigits: 0 });

  /** @param {number} value */
  const count = (value) => whole.format(value);

  /** So many digits after the point, and no more than that. @param {number} value @param {number} digits @param {number} [least] */
  const decimal = (value, digits, least = digits) =>
    format({ minimumFractionDigits: least, maximumFractionDigits: digits }).format(value);

  return {
    count,
    decimal,
    /**
     * Writes an average, or an estimate of one, exactly enough to show an error of 1%.
     * @param {number} value
     * @param {number | null} [average] The error around an average of 0 is measured as if it were 1.
     */
    estimateText(value, average = value) {
      const size = Math.max(Math.abs(value), Math.abs(average || 1));
      return decimal(value, Math.max(1, decimalsFor(size, 3)), 1);
    },
    /** `#` stands for the number. @param {number} value @param {{ one: string, other: string } & Partial<Record<Intl.LDMLPluralRule, string>>} forms */
    plural: (value, forms) => (forms[pluralRules(locale).select(value)] ?? forms.other).replace('#', count(value)),
    /** @param {number} part @param {number} [all] @param {number} [digits]  After the point, at most. */
    percent: (part, all = 1, digits = 0) =>
      format({ style: 'percent', maximumFractionDigits: digits }).format(all === 0 ? 0 : part / all),
    /** Three digits are enough on a wall. @param {number} us  Microseconds. */
    seconds(us) {
      const s = us / SECOND_US;
      return `${s < 10 ? decimal(s, 2) : s < 100 ? decimal(s, 1) : count(s)} s`;
    },
    /** @param {number} value */
    bytes(value) {
      const unit = Math.min(BYTES.length - 1, Math.max(0, Math.floor(Math.log10(Math.max(1, Math.round(value))) / 3)));
      const scaled = value / 1000 ** unit;
      return `${unit > 0 && scaled < 10 ? decimal(scaled, 1) : count(scaled)} ${BYTES[unit]}`;
    },
    /** “2, 3, and 4”. @param {(string | number)[]} items */
    list: (items) => listFormat(locale).format(items.map(String)),
  };
}
