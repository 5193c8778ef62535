/**
 * The copy of a Markdown lesson that students get. It is made from what the parser has found to show or to play, so
 * it has no notes, whatever syntax hid them. Links and saved pages store it: a change to `Section` needs a migration.
 */
import { STYLES, safeLink } from './inline.js';
import { layOut } from './layout.js';
import { Mistakes } from './lesson-error.js';
import { sectionsOf } from './markdown.js';
import { minutesOf } from './outline.js';

/** @import { Section } from './markdown.js' */
/** @typedef {{ minutes: number, sections: Omit<Section, 'notes'>[] }} StudentsCopy */

/**
 * A Python program keeps its comments, because the code view shows them.
 * @param {import('./lesson-error.js').Line} source A line of a `gossip` block.
 */
const withoutComment = ({ text, line }) => ({ text: text.startsWith('|') ? text : text.split('#')[0], line });

/**
 * @param {string} markdown
 * @returns {StudentsCopy}
 */
export function studentsCopy(markdown) {
  const { sections } = sectionsOf(markdown, new Mistakes());
  const [head] = sections;
  // Drop the text under the title unless a page projects it.
  const { pages, goal } = layOut(structuredClone(sections), new Mistakes());
  if (goal.length > 0 && pages[0]?.heading.line !== head.heading.line) head.items = [];
  return {
    minutes: minutesOf(markdown),
    sections: sections.map(({ notes: _, code, ...shown }) => ({ ...shown, code: code.map(withoutComment) })),
  };
}

/**
 * Returns a deep copy, because `layOut` mutates its sections.
 * @param {StudentsCopy} copy
 * @returns {Section[]}
 */
export const sectionsIn = ({ sections }) => structuredClone(sections).map((section) => ({ ...section, notes: [] }));

/** @param {Partial<StudentsCopy> | null} item Parsed JSON. */
export const isStudentsCopy = (item) =>
  typeof item?.minutes === 'number' &&
  Array.isArray(item.sections) &&
  item.sections.length > 0 &&
  item.sections.every(
    (one) => typeof one?.heading?.text === 'string' && [one.items, one.code, one.options].every(Array.isArray),
  );

/**
 * A `JSON.parse` reviver that sanitizes an untrusted link: `href` becomes a URL, and `styles` become tag names.
 * @param {string} key
 * @param {unknown} value
 */
export function withSafeSpans(key, value) {
  if (key === 'href') return safeLink(String(value));
  return key === 'styles' ? [value].flat().filter((style) => STYLES.some((known) => known === style)) : value;
}
