// The picture of a failed test shows the key that its explanation names.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LOOKS } from '../../../www/stage/colors.js';
import { missingColoring } from '../../../www/stage/missing.js';
import { loadEngine } from '../lessons/engine.js';

const glue = await loadEngine();

test('the writer shows the missing update, and the node that lacks it is hollow', () => {
  const [{ name, starter }] = glue.challenges();
  const { says, missing, scenario, at } = glue.grade(starter, name, 'byte-budget', 1);
  const [, node, key, writer] = /node (\d+) is missing (x(\d+)) = 1/.exec(says);
  const engine = new glue.Workshop(glue.parse_scenario(scenario));
  engine.seek(at);
  const frame = engine.frame(at);
  const { word, look } = missingColoring(missing, [engine.inspect(node), engine.inspect(writer)]);
  const faceOf = (number) => [word(frame, number - 1), look(frame, number - 1, at)];
  assert.deepEqual(faceOf(writer), [`${key} = 1`, LOOKS.knows]);
  assert.deepEqual(faceOf(node), [`no ${key}`, LOOKS.empty]);
});
