// The variables that the stepper keeps in view.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { namesInStatement } from '../../../www/tools/program/tokens.js';

test('a statement uses the names in its code, also on continued lines and in f-strings', () => {
  for (const [source, line, names] of [
    ['a = 1\nstore.put(k, v)  # not w', 2, 'store k v'],
    ['send(peer,\n     {"key": größe, ")": 2})\nother = 1', 1, 'send peer größe'],
    ['total = a + \\\n    b\nc = 1', 1, 'total a b'],
    ['print(f"{key}: {self.count} left", "{no}")', 1, 'print f key self'],
    ['a = 1', 0, ''],
  ]) {
    assert.equal([...namesInStatement(source, line)].join(' '), names);
  }
});
