// A result describes what ran, and its errors and rules are complete in every language.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { translatorOf } from '../../www/words/translator.js';
import { LANGUAGES } from '../../www/words/words.js';
import { loadEngine } from '../lessons/engine.js';
import '../lessons/languages.js';

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const glue = await loadEngine();
const translators = [LANGUAGES.de, LANGUAGES.es].map(({ engine }) => translatorOf(engine));
const ENGLISH = /\b(the|must|may|is|are|not|of|with|node|nodes|Line|Unknown)\b/;
const unquoted = (text) => text.replace(/„[^“]*“|«[^»]*»/g, '');

function problemOf(work) {
  try {
    work();
  } catch (problems) {
    return [problems].flat()[0].message;
  }
  return assert.fail('nothing was refused');
}

test('a scenario error names its line in every language, and keeps its identifiers', () => {
  for (const statement of [
    'set stopp never',
    'set clok rounds',
    'set stop state',
    'set nonsense 1',
    'protocol catalog',
    'nodes 30000',
    'topology network',
    'at 1s repair 2',
    'at 1s kill 9',
    'at 1s kill zone 3',
    'at 1s remove 1',
    'at 1s set merge union',
    'at timeout kill 1',
    'branch clock seen 2s',
  ]) {
    const english = problemOf(() => glue.checkScenario(`gossip 4\n# A comment\n${statement}`));
    assert.match(english, /^Line 3: /);
    for (const translated of translators.map((translate) => translate(english))) {
      assert.doesNotMatch(unquoted(translated), ENGLISH);
      assert.match(translated, /^\p{L}+ 3: /u);
      for (const [, name] of english.matchAll(/“(.*?)”/g)) assert.ok(translated.includes(name), translated);
    }
  }
});

test('a single word is an identifier unless the translation says otherwise', () => {
  const translate = translatorOf({
    stop: 'Halt',
    'Key #': 'Schlüssel #',
    'It is #': 'Es ist ~',
    'Use “#”': 'Nimm „~“',
  });
  assert.deepEqual(['Key stop', 'It is stop', 'Use “stop”'].map(translate), [
    'Schlüssel stop',
    'Es ist Halt',
    'Nimm „stop“',
  ]);
});

test('every rule of a challenge is translated', () => {
  const challenges = [...glue.challenges(), glue.parseChallenge(read('examples/sensor-ring.yaml'))];
  const tests = challenges.flatMap(({ rows }) =>
    rows.flatMap((row) => [row.conditions, row.requirements, row.budgets]),
  );
  const sentences = new Set([...challenges.map(({ rules }) => rules), ...tests].flat());
  assert.ok(sentences.size > 50);
  for (const translate of translators) {
    const isEnglish = (sentence) => translate(sentence) === sentence || ENGLISH.test(unquoted(translate(sentence)));
    assert.deepEqual([...sentences].filter(isEnglish), []);
  }
});

test('a sweep refuses a program that crashes, but not nodes that were killed', () => {
  const sweep = (file, commands) =>
    glue.trials(
      { protocol: 'program', nodes: 4, seed: 1, program: read(`tests/cases/programs/${file}`), commands },
      '',
      7,
      2,
    );
  assert.match(
    problemOf(() => sweep('wrong-typo-a.py', [])),
    /seed 7, the program crashed on node \d: line 8: NameError/,
  );
  assert.ok(sweep('right-push-pull-a.py', ['1s kill 2']).length > 0);
});
