// Every language says all that English says: the same names, sentences that take the same numbers, and no more than there is room for.
import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { test } from 'node:test';
import { COURSE } from '../../www/lessons/course.js';
import { filled } from '../../www/lessons/takes.js';
import en from '../../www/words/en.js';
import { translatorOf } from '../../www/words/translator.js';
import { AVAILABLE_LANGUAGES, LANGUAGES } from '../../www/words/words.js';
import { LONGEST } from '../lessons/check.js';
import { loadEngine } from '../lessons/engine.js';
import '../lessons/languages.js';

const folder = new URL('../../www/words/', import.meta.url);
const files = (await readdir(folder)).filter((file) => /^[a-z]{2}\.js$/.test(file) && file !== 'en.js');

/** What differs between two trees of sentences, by path. @returns {string[]} */
function differences(english, said, path = '') {
  if (typeof said !== typeof english || Array.isArray(said) !== Array.isArray(english)) return [`${path} is ${said === undefined ? 'missing' : `no ${typeof english}`}`];
  if (typeof english === 'function') return said.length === english.length ? [] : [`${path} takes ${said.length} things, in English ${english.length}`];
  if (typeof english === 'string') return said.trim() === '' && english !== '' ? [`${path} is empty`] : [];
  const extra = Object.keys(said).filter((name) => !(name in english)).map((name) => `${path}.${name} is not said in English`);
  return [...Object.keys(english).flatMap((name) => differences(english[name], said[name], `${path}.${name}`)), ...extra];
}

/** What the engine calls its protocols, settings and messages, and what it says of them. @returns {string[]} */
function labelsIn(thing) {
  if (typeof thing !== 'object' || thing === null) return [];
  return Object.entries(thing).flatMap(([name, part]) => (['label', 'help'].includes(name) ? [part] : labelsIn(part)));
}
const glue = await loadEngine();
const { protocols, topologies, metrics } = glue.catalog();
/** A name is the same in every language. */
const labels = [...new Set(labelsIn([protocols, topologies, metrics]))].filter((text) => text.includes(' '));

/** All of which the engine's log is made, with holes. */
const log = (await readFile(new URL('../../src/engine/log.rs', import.meta.url), 'utf8')).replace(/\/\/.*$|ts\(type = "[^"]*"/gm, '');
const words = [...log.matchAll(/"([^"]*)"/g)].map(([, text]) => text.replace(/\{[^}]*\}/g, '#')).filter((text) => / |^arrived$/.test(text));
const told = [...new Set([...words, ...protocols.map(({ crashed }) => crashed)])];

/** What the configuration reader says. */
const messages = (await readFile(new URL('../../src/advise/messages.rs', import.meta.url), 'utf8')).replace(/\\\n\s*/g, '');
const reasons = [...messages.matchAll(/&str =\s*"([^"]*)"/g)].map(([, text]) => text);

/** What it says of settings that cannot be: each knob in turn, then what is no knob. @type {string[]} */
const refusals = protocols.flatMap(({ name: protocol, knobs }) => {
  const setup = { protocol, nodes: 4, seed: 1, topology: 'mesh', knobs: {}, commands: [] };
  const wrong = [{ nodes: '0' }, { nodes: 100_000 }, { seed: 'x' }, { topology: 'rng' }, { topology: 'ring' }, { topology: 'random 9' }, { topology: 'lists 1:9' }, ...knobs.map(({ name }) => ({ knobs: { [name]: 'nonsense' } }))];
  return wrong.flatMap((change) => glue.check({ ...setup, ...change }).map(({ message }) => message));
});

/** What a text names in braces. */
const named = (texts) => new Set(JSON.stringify(texts).match(/\{\w+\}/g));

for (const file of files) {
  const { default: language } = await import(new URL(file, folder).href);
  const { lessons, engine, ...page } = language;

  test(`${language.name} says everything on the page`, () => {
    assert.ok(Object.values(LANGUAGES).some(({ name }) => name === language.name && Object.values(AVAILABLE_LANGUAGES).some((one) => one.name === name)), `${file} is not listed in www/words/words.js`);
    const { lessons: _, engine: __, ...english } = en;
    assert.deepEqual(differences(english, page), []);
  });

  test(`${language.name} has words for what the engine says`, (t) => {
    const missing = labels.filter((text) => !(text in engine));
    for (const text of missing) t.diagnostic(`said in English: ${text}`);
    assert.ok(missing.length <= labels.length / 4, `${missing.length} of ${labels.length} are missing`);
  });

  test(`${language.name} tells all that happens in a run, and why a setting cannot be`, () => {
    assert.ok(told.length > 25 && refusals.length > 100, `${told.length} ${refusals.length}`);
    assert.ok(reasons.length > 15, String(reasons));
    assert.deepEqual([...told, ...reasons].filter((text) => !(text in engine)), []);
    const translated = translatorOf(engine);
    assert.deepEqual([...new Set(refusals)].filter((text) => translated(text) === text), []);
  });

  test(`${language.name} says everything in the lessons, in the room that there is`, () => {
    assert.deepEqual(differences(Object.fromEntries(COURSE.map(({ id, words }) => [id, words])), lessons), []);
    for (const { id, words } of COURSE) {
      const facts = new Set([...named(words), ...Object.keys(en.values).map((name) => `{${name}}`)]);
      assert.deepEqual([...named(lessons[id])].filter((name) => !facts.has(name)), [], `${id}: names that no run knows`);
      const long = (texts, most) => texts.map((text) => filled(text, page.values).replaceAll(/\{\w+\}/g, '123')).filter((text) => text.length > most);
      const { steps, question, options } = lessons[id];
      assert.deepEqual([...long(Object.values(steps).flat(), LONGEST.sentence), ...long([question], LONGEST.question), ...long(Object.values(options), LONGEST.option)], [], id);
    }
  });
}
