/** In which language the page speaks: the address wins over what was chosen last time, and that over the browser. */
import { decimal, loadLanguage, speak, spokenOf, translated, words } from '../words/words.js';
import { failLoad } from './on-demand.js';
import { browserStorage } from './storage.js';

const LANGUAGE = 'gossip-workshop.language';

let chosen = '';

/** Resolves to false if another language was chosen while this one loaded. @param {string} tag */
async function change(tag) {
  chosen = tag;
  await loadLanguage(tag).catch(failLoad);
  if (chosen !== tag) return false;
  speak(tag);
  document.documentElement.lang = tag;
  for (const [id, name] of Object.entries(words.landmarks)) {
    document.getElementById(id)?.setAttribute('aria-label', name);
  }
  for (const [name, text] of Object.entries(words.overview)) {
    document.querySelector(`[data-overview=${name}]`)?.replaceChildren(text);
  }
  return true;
}

/**
 * Switches to a language and remembers it. Resolves to false if another was chosen while it loaded.
 * @param {string} tag
 */
export async function chooseLanguage(tag) {
  if (!(await change(tag))) return false;
  browserStorage.set(LANGUAGE, tag);
  return true;
}

/** @param {URLSearchParams} query */
export const setUpLanguage = (query) => change(spokenOf([query.get('lang') ?? '', browserStorage.get(LANGUAGE) ?? '', ...navigator.languages]));

/** What a program lacks is told with times, written as the visitor writes them. @param {string} english */
const told = (english) => translated(english).replace(/\d+\.\d(?= s\b)/g, (time) => decimal(Number(time), 1));

/**
 * What the engine says of its protocols, settings and challenges, in the visitor's language whenever it is read.
 * @template Thing @param {Thing} thing @returns {Thing}
 */
export function inLanguage(thing) {
  if (typeof thing !== 'object' || thing === null) return thing;
  for (const [name, english] of Object.entries(thing)) {
    const say = name === 'says' ? told : ['label', 'help', 'group', 'task', 'allowed'].includes(name) ? (/** @type {string} */ text) => translated(text) : null;
    if (say) Object.defineProperty(thing, name, { enumerable: true, get: () => say(english) });
    else inLanguage(english);
  }
  return thing;
}
