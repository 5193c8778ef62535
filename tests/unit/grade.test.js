// The page's engine grades as the command line does, and every language can explain its verdicts.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import de from '../../www/words/de.js';
import es from '../../www/words/es.js';
import { loadEngine } from '../lessons/engine.js';

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const glue = await loadEngine();

test('the verdicts are those of the command line', () => {
  for (const { program, challenge, seed, rows } of JSON.parse(read('tests/grade/verdicts.json'))) {
    const file = challenge.endsWith('.yaml') ? read(challenge) : undefined;
    for (const [row, expected] of Object.entries(rows)) {
      const { passed, says = '' } = glue.grade(read(program), challenge, row, 2, seed ?? undefined, file);
      assert.equal(`${passed} of 2. ${says}`.trim(), expected, `${program}: ${row}`);
    }
  }
});

test('every task and every sentence of an explanation is translated', () => {
  const explain = readdirSync(new URL('../../src/grade/explain/', import.meta.url)).map((name) => `explain/${name}`);
  const files = [...explain, 'property/state.rs', 'property/traffic.rs'];
  const source = files.map((name) => read(`src/grade/${name}`)).join('');
  const sentences = [...source.matchAll(/"([A-Z][^"\n]+)"/g)].map(([, text]) => text.replace(/\{[^}]*\}/g, '#'));
  const tasks = glue.challenges().flatMap(({ label, task, rows }) => [label, task, ...rows.map((row) => row.label)]);
  assert.ok(sentences.length > 40);
  for (const { engine } of [de, es]) {
    // Some sentences are put together from parts, so a `#` may stand for words.
    const isPart = (text) => {
      const pattern = new RegExp(`^${text.replace(/[.*+?()[\]]/g, '\\$&').replaceAll('#', '.+')}`);
      return Object.keys(engine).some((key) => pattern.test(key));
    };
    const missing = [...sentences.filter((text) => !isPart(text)), ...tasks.filter((text) => !(text in engine))];
    assert.deepEqual(missing, []);
  }
});
