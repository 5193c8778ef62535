/** Finds the glossary's terms in a lesson's text, and where the lesson first uses each. */
import { words } from '../../words/words.js';
import { wordsOf } from '../takes.js';

/** @import { Lesson } from '../types.js' */
/** @typedef {(typeof SLOTS)[number]} Slot */
/** @typedef {{ id: string, form: string }} Form */

/** A step's texts in reading order. `result` is the last step's caption, once the takeaway is the headline. */
const SLOTS = /** @type {const} */ (['headline', 'slide', 'result', 'question', 'summary']);

/** @type {Map<string, { forms: Form[], pattern: RegExp }>} */
const matchers = new Map();
/** @type {WeakMap<Lesson, { locale: string, positions: Map<string, number> }>} */
const firstUses = new WeakMap();

/** Returns the current language's word forms, and a pattern with one group for each. */
function matcher() {
  const cached = matchers.get(words.locale);
  if (cached) return cached;
  const forms = Object.entries(words.glossary.terms)
    .flatMap(([id, entry]) => ('forms' in entry ? entry.forms.split(', ').map((form) => ({ id, form })) : []))
    // “Push-pull” must be tried before “push”.
    .sort((a, b) => b.form.length - a.form.length);
  const groups = forms.map(({ form }) => `(${form.replace(/[\\^$.+?()[\]{}|]/g, '\\$&').replace('*', '\\p{L}*')})`);
  // A word in braces is a placeholder.
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}{])(?:${groups.join('|')})(?![\\p{L}\\p{N}])`, 'giu');
  matchers.set(words.locale, { forms, pattern });
  return { forms, pattern };
}

/**
 * Returns each use of a term in a text, in order.
 * @param {string} text
 * @returns {{ id: string, start: number, end: number }[]}
 */
export function termsIn(text) {
  const { forms, pattern } = matcher();
  return [...text.matchAll(pattern)].flatMap((match) => {
    const [found, ...groups] = match;
    const { id, form } = forms[groups.indexOf(found)];
    // Redis’s FAIL is a term, and the verb is not.
    if (form === form.toUpperCase() && found !== form) return [];
    return [{ id, start: match.index, end: match.index + found.length }];
  });
}

/**
 * Returns the texts that stay on screen once a step has played. A first sentence goes too soon to look up its terms.
 * @param {Lesson} lesson
 * @param {number} place
 * @returns {Partial<Record<Slot, string>>}
 */
function lastingTexts(lesson, place) {
  const text = wordsOf(lesson);
  const { name, asks, question, show = [] } = lesson.steps[place];
  const caption = [text.steps[name] ?? ''].flat().at(-1);
  const hasTakeaway = place === lesson.steps.length - 1 && text.takeaway;
  const items = show.flatMap((spec) => (spec === 'stage' ? [] : (spec.items ?? [])));
  return {
    headline: hasTakeaway ? text.takeaway : caption,
    slide: items.map((item) => (['text', 'heading'].includes(item.type) ? item.text : '')).join('\n'),
    result: hasTakeaway ? caption : '',
    question: asks ? (question?.text ?? text.question) : '',
  };
}

/**
 * @param {number} place
 * @param {Slot} slot
 */
const positionOf = (place, slot) => place * SLOTS.length + SLOTS.indexOf(slot);

/**
 * Returns the position of each term's first use, by its id.
 * @param {Lesson} lesson
 */
function firstUsesIn(lesson) {
  const cached = firstUses.get(lesson);
  if (cached?.locale === words.locale) return cached.positions;
  const positions = new Map();
  for (const place of lesson.steps.keys()) {
    const texts = lastingTexts(lesson, place);
    for (const slot of SLOTS) {
      for (const { id } of termsIn(texts[slot] ?? '')) {
        if (!positions.has(id)) positions.set(id, positionOf(place, slot));
      }
    }
  }
  firstUses.set(lesson, { locale: words.locale, positions });
  return positions;
}

/**
 * Returns the ids of the terms that the lesson has not used before one text of a step.
 * @param {Lesson} lesson
 * @param {number} place
 * @param {Slot} slot
 */
export function unexplainedTerms(lesson, place, slot) {
  const positions = firstUsesIn(lesson);
  // The summary defines the lesson's own terms beside its text.
  const defined = /** @type {string[]} */ (slot === 'summary' ? lesson.terms : []);
  const isNew = (/** @type {string} */ id) => (positions.get(id) ?? Infinity) >= positionOf(place, slot);
  return Object.keys(words.glossary.terms).filter((id) => isNew(id) && !defined.includes(id));
}

/**
 * Splits a text at the first use of each wanted term, and removes the terms that it finds from `wanted`.
 * @param {string} text
 * @param {Set<string>} wanted
 * @returns {{ text: string, id?: string }[]}
 */
export function splitAtTerms(text, wanted) {
  const parts = [];
  let position = 0;
  for (const { id, start, end } of termsIn(text)) {
    if (!wanted.delete(id)) continue;
    parts.push({ text: text.slice(position, start) }, { text: text.slice(start, end), id });
    position = end;
  }
  return [...parts, { text: text.slice(position) }];
}
