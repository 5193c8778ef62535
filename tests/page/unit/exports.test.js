// What the engine exports to JavaScript.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { VERSION } from '../../../www/engine/version.js';
import { listFiles } from '../../project/files.js';
import { loadEngine } from '../lessons/engine.js';

const ROOT = new URL('../../../', import.meta.url);
const read = (path) => readFileSync(new URL(path, ROOT), 'utf8');
const glue = await loadEngine();

test('the page expects the version of its engine', () => assert.equal(glue.version(), VERSION));

test('every exported function is called by the page, or named in the user docs', () => {
  const sources = (folder, pattern) =>
    listFiles(new URL(folder, ROOT), { recursive: true })
      .filter((file) => pattern.test(file))
      .map((file) => read(folder + file));
  const page = sources('www/', /^(?!dist\/|vendor\/|words\/).*\.js$/);
  const text = [...page, ...sources('docs/', /\.md$/), read('npm/README.md')].join('\n');
  // A class needs no mention, because a method may return it.
  const functions = Object.keys(glue).filter((name) => /^[a-z]/.test(name));
  const unused = functions.filter((name) => !new RegExp(`\\b${name}\\b`).test(text));
  assert.deepEqual(unused, []);
});

test('a summary of trials counts the runs that never finish', () => {
  const setup = glue.parse_scenario('gossip 8; nodes 50; set stop sends; set k 3; set fanout 2; at 0s inject 1');
  const names = glue.catalog().metrics.map(({ name }) => name);
  const rows = glue.trials(setup, '', 1, 200);
  const column = (name) => rows.filter((_, i) => i % (names.length + 1) === names.indexOf(name));
  const missed = column('residue').filter((share) => share > 0).length;
  const { unfinished, p50 } = glue.summary(column('rounds_to_all'));
  assert.ok(missed > 100);
  assert.deepEqual([unfinished, p50], [missed, Infinity]);
});
