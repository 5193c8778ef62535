/** The nodes' names, which end a custom topology as percent-encoded words: `lists 1:2 2:1 names Ann Bob%20Jr.` */

/** The first match counts, because a node may itself be called "names". */
const NAMES = /\snames\s.*/s;
/** Control characters cannot be drawn or exported, and direction overrides would reverse the text after a name. */
const UNPRINTABLE = /[\p{Cc}\p{Noncharacter_Code_Point}\u202a-\u202e\u2066-\u2069]/gu;
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;
const MAX_NAME_LENGTH = 200;

/** @param {string} text */
export const printable = (text) => text.replace(UNPRINTABLE, ' ');

/**
 * Keeps a right-to-left name from changing the order of the text around it.
 * @param {string} name
 */
export const isolated = (name) => (RIGHT_TO_LEFT.test(name) ? `\u2068${name}\u2069` : name);

/**
 * Returns the end of a topology that holds its names, or ''.
 * @param {string} [topology]
 */
export const namesSuffixOf = (topology = '') => NAMES.exec(topology)?.[0] ?? '';

/** @param {string} topology */
export const withoutNames = (topology) => topology.replace(NAMES, '');

/**
 * Returns the names to show, from node 1. Added nodes have none.
 * @param {string} [topology] One that the engine has accepted.
 */
export function nodeNamesOf(topology) {
  const [, ...encoded] = namesSuffixOf(topology).match(/\S+/g) ?? [];
  return encoded.map((word) => {
    const name = printable(decodeURIComponent(word)).trim();
    return name.length > MAX_NAME_LENGTH ? `${name.slice(0, MAX_NAME_LENGTH).toWellFormed()}…` : name;
  });
}
