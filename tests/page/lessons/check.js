// What can be wrong with a lesson file, each mistake with the words in the file that it is about.
import { rehearse } from '../../../www/lessons/rehearsal/rehearse.js';
import { factsOf, filled, scriptsOf, takesOf } from '../../../www/lessons/takes.js';
import { waitFor } from '../../../www/lessons/rehearsal/waits.js';
import glossary from '../../../www/words/en/glossary.js';
import beliefs from '../../../www/overlays/beliefs/index.js';
import looks from '../../../www/overlays/looks/index.js';
import { Repertoire } from '../../../www/stage/repertoire.js';

/** @typedef {import('../../../www/lessons/types.js').Lesson} Lesson */
/** @typedef {{ about: string, message: string }} Mistake */

const stage = new Repertoire();
for (const part of [looks, beliefs]) stage.add(part(/** @type {any} */ ({})).stage);

const WORDS = ['name', 'question', 'why', 'takeaway', 'teacher', 'next'];
/** Two lines over the stage, and the question's place beside its answers. */
export const LONGEST = { sentence: 96, question: 60, option: 32, why: 210, takeaway: 80 };

/** Everything wrong with a lesson; where it cannot even run, only that. @param {any} glue @param {Lesson} lesson @returns {Mistake[]} */
export function mistakesIn(glue, lesson) {
  const stops = [...scenarioMistakes(glue, lesson), ...stepMistakes(glue, lesson), ...panelMistakes(lesson)];
  if (stops.length > 0) return stops;
  const found = play(glue, lesson);
  return 'takes' in found ? [...wordMistakes(lesson, found.takes), ...storyMistakes(lesson, found.takes)] : [found];
}

/** @param {Mistake} mistake @param {string} file @param {string} source */
export function located({ about, message }, file, source) {
  const line = source.split('\n').findIndex((text) => text.includes(about)) + 1;
  return `${file}:${line || 1}: ${message}`;
}

function scenarioMistakes(glue, { scenario }) {
  try {
    const problems = glue.check(glue.parse_scenario(scenario));
    return problems.map(({ field, message }) => ({ about: scenario.includes(`set ${field}`) ? `set ${field}` : 'scenario:', message }));
  } catch (problem) {
    return [{ about: 'scenario:', message: problem.message }];
  }
}

function stepMistakes(glue, { scenario, steps, words, casts = {} }) {
  const [, protocol] = scenario.match(/protocol ([\w-]+)/) ?? [];
  const { groups } = glue.catalog().protocols.find(({ name }) => name === protocol) ?? { groups: [] };
  return steps.flatMap(({ name, until, on = 'main', asks = [], view = {} }) => [
    ...unnamed(view.arrange, stage.arrangements, 'arrangement'),
    ...unnamed(view.color, stage.colorsFor(/** @type {any} */ ({ believes: true, estimates: [] }), groups), 'coloring'),
    ...[on].flat().filter((cast) => cast !== 'main' && !(cast in casts))
      .map((cast) => ({ about: `'${cast}'`, message: `step “${name}” is on “${cast}”, which is no cast` })),
    ...(words.steps[name] || name === steps.at(-1).name ? [] : [{ about: `name: '${name}'`, message: `step “${name}” has no sentence in words.steps` }]),
    ...asks.filter((option) => !words.options?.[option]).map((option) => ({ about: `'${option}'`, message: `option “${option}” has no words` })),
    ...(typeof until !== 'string' || !words.steps[name] || /^[\d.]+ ?(round|m?s)/.test(until) || Array.isArray(words.steps[name]) ? [] : [{ about: `${name}:`, message: `step “${name}” waits for “${until}”: it needs a sentence for before and one for after` }]),
    ...(typeof until !== 'string' ? [] : waitMistakes(until)),
  ]);
}

/** Names in `show` and `terms` that refer to nothing. */
function panelMistakes({ steps, show = [], nextShow = [], nextFrom, words, plots = {}, terms = [] }) {
  const names = Object.fromEntries(steps.map((step) => [step.name, step]));
  const { labels = {} } = words;
  const known = {
    since: names, until: names, nextFrom: names,
    title: labels, merge: labels, plot: plots, term: glossary.terms,
  };
  const specs = [...show, ...nextShow, { nextFrom }, ...steps.flatMap((step) => step.show ?? [])];
  return [...specs, ...terms.map((term) => ({ term }))].flatMap(Object.entries)
    .filter(([field, name]) => field in known && name && typeof name === 'string' && !(name in known[field]))
    .map(([field, name]) => ({ about: `'${name}'`, message: `unknown ${field} “${name}”` }));
}

/** What the stage does not know. */
const unnamed = (wanted, known, noun) =>
  wanted === undefined || known.some(({ name }) => name === wanted) ? [] : [{ about: `'${wanted}'`, message: `“${wanted}” is no ${noun} of the stage` }];

function waitMistakes(until) {
  try {
    waitFor(until);
    return [];
  } catch (error) {
    return [{ about: `until: '${until}'`, message: error.message }];
  }
}

/** The run of the shipped seed, or the command at which the engine refused to go on. */
function play(glue, lesson) {
  const engine = { command: '' };
  // Remembers the last command, which is the one that a refusal is about.
  class Told extends glue.Workshop {
    command(text) {
      engine.command = text;
      super.command(text);
    }
  }
  try {
    const scripts = scriptsOf(lesson, glue.parse_scenario(lesson.scenario));
    return { takes: takesOf(scripts.map(([name, script]) => [name, rehearse({ ...glue, Workshop: /** @type {any} */ (Told) }, script)])) };
  } catch (thrown) {
    const [problem] = [thrown].flat();
    return { about: engine.command || 'casts', message: problem.message };
  }
}

function wordMistakes(lesson, takes) {
  const { words } = lesson;
  const facts = { ...factsOf(lesson, takes), expected: '8 to 9 rounds' };
  // The stage fills these two in a label from the row that it shows.
  const labels = Object.values(words.labels ?? {}).map((label) => label.replace(/\{(value|version)\}/g, ''));
  const sentences = Object.values(words.steps).flat();
  const task = words.next?.replace(/\{(click|openCard)\}/g, '');
  const texts = [...WORDS.map((name) => (name === 'next' ? task : words[name])), words.result, words.so, ...labels, ...sentences, ...Object.values(words.options)];
  const unknown = texts.flatMap((text) => [...(text ?? '').matchAll(/\{(\w+)\}/g)]).filter(([, name]) => !(name in facts));
  const early = Object.values(words.steps).filter(Array.isArray)
    .flatMap(([watch]) => [...watch.matchAll(/\{(\w+)\}/g)]).filter(([, name]) => name in lesson.facts(takes));
  return [
    ...WORDS.filter((name) => !words[name]).map((name) => ({ about: 'words:', message: `words.${name} is missing` })),
    ...unknown.map(([brace, name]) => ({ about: brace, message: `there is no fact “${name}”` })),
    ...early.map(([brace]) => ({ about: brace, message: `“${brace}” is told before it has come` })),
    ...[...tooLong(sentences, LONGEST.sentence, facts), ...tooLong([words.question], LONGEST.question, facts), ...tooLong(Object.values(words.options), LONGEST.option, facts)],
    ...tooLong([words.why ?? ''], LONGEST.why, facts),
    ...tooLong([words.takeaway ?? ''], LONGEST.takeaway, facts),
    ...Object.keys(words.steps).filter((name) => !lesson.steps.some((step) => step.name === name))
      .map((name) => ({ about: `${name}:`, message: `no step is called “${name}”` })),
  ];
}

const tooLong = (texts, most, facts) => texts.filter((text) => filled(text, facts).length > most)
  .map((text) => ({ about: text, message: `${filled(text, facts).length} letters, and there is room for ${most}: “${filled(text, facts)}”` }));

function storyMistakes(lesson, takes) {
  const asks = lesson.steps.find((step) => step.asks)?.asks;
  if (!asks) return [{ about: 'steps:', message: 'no step asks the class a question' }];
  const answer = lesson.answer(takes);
  const late = Object.entries(takes).flatMap(([cast, take]) => Object.values(take).filter(({ came }) => !came).map(({ name }) => ({ cast, name })));
  return [
    ...late.map(({ cast, name }) => ({ about: `name: '${name}'`, message: `what step “${name}” waits for never comes (${cast})` })),
    ...(asks.includes(answer) ? [] : [{ about: 'answer:', message: `the answer “${answer}” cannot be chosen` }]),
    ...(lesson.holds(takes) ? [] : [{ about: 'holds:', message: 'the claim is false for the shipped seed' }]),
    ...(lesson.picked?.(takes) ?? true ? [] : [{ about: 'picked:', message: 'this is not what the seed was chosen for' }]),
  ];
}
