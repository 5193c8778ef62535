/** Lists of values, as the Lab's fields and `gossip-lab sweep` take them. */

/**
 * Splits a list at its commas. One inside brackets, as in `lognormal(20ms,0.5)`, belongs to the value.
 * @param {string} text
 */
export const valuesIn = (text) => text.split(/,(?![^(]*\))/).map((value) => value.trim());
