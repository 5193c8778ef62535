// Missing and stale translations fail no test: they fall back to English, and `scripts/translations.mjs` lists them.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { engineText, untranslated } from '../../../scripts/translations/engine-text.mjs';
import { hashOf } from '../../../scripts/translations/record.mjs';
import { loadTranslation, pairEntries, statusOf, TRANSLATED_LANGUAGES } from '../../../scripts/translations/status.mjs';
import { BELIEF } from '../../../www/engine/frame.js';
import { COURSE } from '../../../www/lessons/course.js';
import { filled, wordsOf } from '../../../www/lessons/takes.js';
import { withFallback } from '../../../www/words/fallback.js';
import { translatorOf } from '../../../www/words/translator.js';
import { AVAILABLE_LANGUAGES, beliefWord, callCrashed, LANGUAGES, speak, words } from '../../../www/words/words.js';
import { LONGEST } from '../lessons/check.js';
import { loadEngine } from '../lessons/engine.js';
import '../lessons/languages.js';

test('every language file is registered under its own name', async () => {
  const files = readdirSync(new URL('../../../www/words/', import.meta.url)).filter((file) =>
    /^[a-z]{2}\.js$/.test(file),
  );
  assert.deepEqual(files.map((file) => file.slice(0, 2)).sort(), Object.keys(AVAILABLE_LANGUAGES).sort());
  for (const language of TRANSLATED_LANGUAGES) {
    assert.equal((await loadTranslation(language)).name, AVAILABLE_LANGUAGES[language].name);
  }
});

test('a translation is listed when it is missing, stale, mismatched or unused', () => {
  const before = { a: { same: 'One', reworded: 'Two', renamed: 'In {time}', removed: 'Four' } };
  const record = new Set(pairEntries(before, {}).map(hashOf));
  const english = { a: { same: 'One', reworded: 'Both', renamed: 'In {rounds}', added: 'Five' }, b: { new: 'Six' } };
  const german = { a: { same: 'Eins', reworded: 'Zwei', renamed: 'In {time}', removed: 'Vier' } };
  assert.deepEqual(
    pairEntries(english, german).map((entry) => `${entry.key} ${statusOf(entry, record)}`),
    [
      'a.same current',
      'a.reworded stale',
      'a.renamed mismatched',
      'a.added missing',
      'a.removed unused',
      'b.new missing',
    ],
  );
});

test("a function's hash follows its text and its parameters, but not its comments or formatting", () => {
  const hash = (english) => hashOf({ key: 'key', english });
  const original = hash((part, all) => `${part} of ${all}`);
  const annotated = (
    /** @type {number} */ part, // Nodes that are up.
    all,
  ) => `${part} of ${all}`;
  assert.equal(hash(annotated), original);
  for (const changed of [(part, all) => `${part} in ${all}`, (all, part) => `${part} of ${all}`]) {
    assert.notEqual(hash(changed), original);
  }
});

test('English replaces a translation whose placeholders or shape no longer fit', () => {
  const english = { fact: 'In {rounds}', step: ['Watch.', 'Done.'], pair: ['A', 'B'], empty: 'Text', value: 'Lunch' };
  const german = { fact: 'In {time}', step: 'Schau.', pair: ['A'], empty: ' ', value: '{pizza}', removed: 'Weg' };
  assert.deepEqual(withFallback(german, english), { ...english, value: '{pizza}' });
});

test('English replaces a function that expects another number of arguments', () => {
  const say = (translation) => withFallback(translation, (id) => `Node ${id}`)(3);
  assert.deepEqual([(a, b) => `${a} ${b}`, 'Knoten', (id) => `Knoten ${id}`].map(say), [
    'Node 3',
    'Node 3',
    'Knoten 3',
  ]);
});

test('a lesson with a new step shows that step in English, and the rest translated', (t) => {
  t.after(() => speak('en'));
  t.after(() => delete LANGUAGES.de.lessons.sample);
  LANGUAGES.de.lessons.sample = { steps: { old: 'Alt.' }, options: { yes: 'Ja', removed: 'Weg' } };
  speak('de');
  const lesson = { id: 'sample', words: { steps: { old: 'Old.', added: 'New.' }, options: { yes: 'Yes' } } };
  assert.deepEqual(wordsOf(lesson), { steps: { old: 'Alt.', added: 'New.' }, options: { yes: 'Ja' } });
});

test("every source of the engine's text yields some, and what a table lacks is listed", async () => {
  const sources = engineText(await loadEngine());
  for (const { source, texts } of sources) {
    // A migration has two notices: a replaced model, and a statement inside a comment.
    assert.ok(source === 'migration' ? texts.length === 2 : texts.length > 10, `${source}: ${texts.length}`);
  }
  const [first, ...rest] = untranslated(sources, {});
  assert.equal(rest.length + 1, new Set(sources.flatMap(({ texts }) => texts)).size);
  assert.ok(untranslated(sources, { [first.english]: 'Text' }).every(({ english }) => english !== first.english));
});

test('a reply that begins with a node is translated within its log line', () => {
  const translate = translatorOf({
    'Node # replies: #': 'Knoten # antwortet: #',
    'Node # is already leaving.': 'Knoten # tritt schon aus.',
  });
  assert.equal(
    translate('Node 1 replies: Node 2 is already leaving.'),
    'Knoten 1 antwortet: Knoten 2 tritt schon aus.',
  );
});

test("a protocol's word for a crashed node follows the language", (t) => {
  t.after(() => speak('en'));
  t.after(() => callCrashed(''));
  callCrashed('failed');
  const said = ['en', 'de', 'es'].map((language) => {
    speak(language);
    return beliefWord(BELIEF.DEAD);
  });
  assert.deepEqual(said, ['failed', 'ausgefallen', 'caído']);
});

for (const language of TRANSLATED_LANGUAGES) {
  test(`the lessons' captions, questions and options fit their space (${language})`, (t) => {
    t.after(() => speak('en'));
    speak(language);
    const tooLong = (texts, limit) =>
      texts
        .map((text) => filled(text, words.values).replaceAll(/\{\w+\}/g, '123'))
        .filter((text) => text.length > limit);
    for (const lesson of COURSE) {
      // English text has its own check, with the facts of a run.
      const english = new Set(pairEntries(lesson.words, {}).flatMap((entry) => entry.english));
      const translated = (texts) => texts.flat().filter((text) => !english.has(text));
      const { steps, question, options } = wordsOf(lesson);
      const long = [
        ...tooLong(translated(Object.values(steps)), LONGEST.sentence),
        ...tooLong(translated([question]), LONGEST.question),
        ...tooLong(translated(Object.values(options)), LONGEST.option),
      ];
      assert.deepEqual(long, [], lesson.id);
    }
  });
}
