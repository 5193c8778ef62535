// A result describes what ran, and its errors keep their lines and identifiers in every language.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { INVALID_STATEMENTS } from '../../../scripts/translations/engine-text.mjs';
import { METRICS } from '../../../www/lessons/custom/metrics.js';
import { colorings } from '../../../www/overlays/looks/colorings.js';
import { COSTS, perNode } from '../../../www/tools/workbench/costs.js';
import { translatorOf } from '../../../www/words/translator.js';
import { LANGUAGES, words } from '../../../www/words/words.js';
import { loadEngine } from '../lessons/engine.js';
import '../lessons/languages.js';

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const glue = await loadEngine();
const translators = [LANGUAGES.de, LANGUAGES.es].map(({ engine }) => translatorOf(engine));

function problemOf(work) {
  try {
    work();
  } catch (problems) {
    return [problems].flat()[0].message;
  }
  return assert.fail('nothing was refused');
}

test('a scenario error names its line in every language, and keeps its identifiers', () => {
  for (const statement of INVALID_STATEMENTS) {
    const english = problemOf(() => glue.checkScenario(`gossip 4\n# A comment\n${statement}`));
    assert.match(english, /^Line 3: /);
    for (const translated of translators.map((translate) => translate(english))) {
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

test('a sweep refuses a program that crashes, but not nodes that were killed', () => {
  const sweep = (file, commands) =>
    glue.trials(
      { protocol: 'program', nodes: 4, seed: 1, program: read(`tests/fixtures/cases/programs/${file}`), commands },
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

test('redundancy is left out if a program encodes its messages, or before any update has arrived', () => {
  const shownAt = (program, seconds) => {
    const engine = new glue.Workshop({ protocol: 'program', nodes: 8, seed: 1, program, commands: ['0s inject 1'] });
    engine.seek(seconds * 1e6);
    const [frame, series] = [engine.frame(0), engine.series()];
    engine.free();
    return {
      share: COSTS.find(({ name }) => name === 'again').where(frame),
      copies: perNode(frame, series).some(({ name }) => name === words.costs.told),
      coloring: colorings(frame, []).some(({ name }) => name === 'times'),
      duplicates: /\d/.test(METRICS.duplicates({ frame })),
    };
  };
  const encoded = read('tests/fixtures/cases/encoded-messages.py');
  const plain = encoded.replace('json.loads(message)', 'message').replace('json.dumps(known)', 'known');
  assert.deepEqual(shownAt(plain, 20), { share: true, copies: true, coloring: true, duplicates: true });
  assert.deepEqual(shownAt(encoded, 20), { share: false, copies: false, coloring: false, duplicates: false });
  assert.equal(shownAt(plain, 0).share, false);
});
