// Lists the translations that need work, and records those that were reviewed. See docs/extending.md.
import { loadEngine } from '../tests/page/lessons/engine.js';
import { isTable } from '../www/words/fallback.js';
import { engineText, untranslated } from './translations/engine-text.mjs';
import { writeRecord } from './translations/record.mjs';
import { entriesOf, isWithin, loadTranslation, TRANSLATED_LANGUAGES } from './translations/status.mjs';

const USAGE = `Usage:
  node scripts/translations.mjs [LANGUAGE...]           List what needs work. Fails unless the list is empty.
  node scripts/translations.mjs accept LANGUAGE KEY...  Mark stale translations as reviewed.

LANGUAGE is ${TRANSLATED_LANGUAGES.join(' or ')}. KEY is an entry (top.title), a section (lessons.swim), or "all".`;

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(message);
  process.exit(2);
}

/** @param {unknown} value */
function format(value) {
  if (isTable(value)) return `{ ${Object.keys(value).join(', ')} }`;
  if (typeof value !== 'function') return JSON.stringify(value);
  return String(value)
    .replace(/\/\*\*.*?\*\/ ?/g, '')
    .replace(/\s*\n\s*/g, ' ');
}

/**
 * Prints what needs work, and returns whether there is any.
 * @param {string[]} languages
 */
async function list(languages) {
  const glue = await loadEngine().catch((error) => fail(`${error.message}\nRun \`cargo xtask build\` first.`));
  const sources = engineText(glue);
  let total = 0;
  for (const language of languages) {
    const entries = (await entriesOf(language)).filter(({ status }) => status !== 'current');
    for (const { source, english } of untranslated(sources, (await loadTranslation(language)).engine ?? {})) {
      entries.push({ status: 'missing', key: `engine (${source})`, english });
    }
    for (const { status, key, english, translation } of entries) {
      console.log(`${language} ${status} ${key}`);
      if (english !== undefined) console.log(`  en: ${format(english)}`);
      if (translation !== undefined) console.log(`  ${language}: ${format(translation)}`);
    }
    console.log(`${language}: ${entries.length === 0 ? 'up to date' : `${entries.length} to review`}\n`);
    total += entries.length;
  }
  return total > 0;
}

/**
 * @param {string} language
 * @param {string[]} keys
 */
async function accept(language, keys) {
  const entries = await entriesOf(language);
  const matches = (entry, key) => key === 'all' || isWithin(entry.key, key);
  const unknown = keys.find((key) => !entries.some((entry) => matches(entry, key)));
  if (unknown) fail(`Unknown key "${unknown}". Nothing was accepted.`);
  const chosen = entries.filter((entry) => keys.some((key) => matches(entry, key)));
  const accepted = new Set(chosen.filter(({ status }) => status === 'stale'));
  writeRecord(
    language,
    entries.filter((entry) => entry.status === 'current' || accepted.has(entry)),
  );
  console.log(`${language}: ${accepted.size} accepted`);
  for (const { key, status } of chosen.filter(({ status }) => status !== 'current' && status !== 'stale')) {
    console.error(`${language}: cannot accept ${key}, which is ${status}`);
    process.exitCode = 1;
  }
}

const args = process.argv.slice(2);
const isLanguage = (language) => TRANSLATED_LANGUAGES.includes(language);
if (args[0] === 'accept' && isLanguage(args[1]) && args.length > 2) await accept(args[1], args.slice(2));
else if (args.every(isLanguage)) process.exitCode = (await list(args.length > 0 ? args : TRANSLATED_LANGUAGES)) ? 1 : 0;
else if (args[0] === '--help') console.log(USAGE);
else fail(USAGE);
