// Importing this loads every language, so that a test can call `speak` with any of them.
import { AVAILABLE_LANGUAGES, loadLanguage } from '../../../www/words/words.js';

await Promise.all(Object.keys(AVAILABLE_LANGUAGES).map(loadLanguage));
