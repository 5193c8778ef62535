/** The actions that switch the page's language. */
import { takeParameter } from '../session/address.js';
import { chooseLanguage } from '../ui/language.js';
import { AVAILABLE_LANGUAGES, words } from '../words/words.js';

/**
 * A row in the menu for each language, under its own name.
 * @type {Record<string, import('./gate.js').Action>}
 */
export const SPEAK = Object.fromEntries(
  Object.entries(AVAILABLE_LANGUAGES).map(([tag, { name }]) => [
    name,
    {
      needs: 'nothing',
      place: 'more',
      on: () => words.name === name,
      async act(app) {
        if (!(await chooseLanguage(tag))) return;
        // After a reload, the address would override the choice.
        takeParameter('lang');
        app.restyle();
      },
    },
  ]),
);
