/** The built-in update values in each language, and helpers that quote users' values and capitalize text. */

/** What the opening injects, in order. */
export const NEWS = {
  en: ['pizza', 'sushi', 'curry', 'soup', 'tacos', 'salad'],
  de: ['Pizza', 'Sushi', 'Curry', 'Suppe', 'Döner', 'Salat'],
  es: ['pizza', 'sushi', 'curry', 'sopa', 'tacos', 'ensalada'],
};

/** What lessons inject. */
export const VALUES = {
  en: {
    pizza: 'pizza',
    sushi: 'sushi',
    oak: 'Oak St',
    elm: 'Elm St',
    lake: 'Lake Rd',
    pasta: 'pasta',
    tacos: 'tacos',
    curry: 'curry',
    ramen: 'ramen',
    paella: 'paella',
  },
  de: {
    pizza: 'Pizza',
    sushi: 'Sushi',
    oak: 'Eichenweg',
    elm: 'Ulmenweg',
    lake: 'Seeweg',
    pasta: 'Pasta',
    tacos: 'Tacos',
    curry: 'Curry',
    ramen: 'Ramen',
    paella: 'Paella',
  },
  es: {
    pizza: 'pizza',
    sushi: 'sushi',
    oak: 'Calle Roble',
    elm: 'Calle Olmo',
    lake: 'Calle Lago',
    pasta: 'pasta',
    tacos: 'tacos',
    curry: 'curry',
    ramen: 'ramen',
    paella: 'paella',
  },
};

const MARKS = { en: '“”', de: '„“', es: '«»' };
/** Those of every language, because a shared run keeps its words. */
const OWN = new Set([...Object.values(NEWS), ...Object.values(VALUES)].flatMap((values) => Object.values(values)));

/**
 * Returns a function that quotes an update. The page's own words read as part of a sentence, and stay unquoted.
 * @param {keyof typeof MARKS} language
 * @returns {(value: string | null) => string}
 */
export function quoteIn(language) {
  const [open, close] = MARKS[language];
  return (value) => (value && !OWN.has(value.replace(/\d+$/, '')) ? `${open}${value}${close}` : (value ?? ''));
}

/** @param {string} text */
export const capitalized = (text) => text.charAt(0).toUpperCase() + text.slice(1);
