// Where a plot puts the labels of its marks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { markupOf } from '../views/render.js';

const { PlotLabels } = await import('../../../www/views/plot/labels.js');

function linesBeside(curveX) {
  const labels = new PlotLabels({ x: 0, y: 0, width: 400, height: 400 });
  labels.avoidCurve([0, 400].map((y) => ({ x: curveX, y })));
  const markup = markupOf(labels.text({ x: 390, y: 200 }, '1,000 nodes: 8 rounds', 20));
  return [...markup.matchAll(/>([^<]+)<\/text>/g)].map((match) => match[1].trim());
}

test('a narrow plot breaks a label in two only if that keeps it off the curves', () => {
  assert.deepEqual(linesBeside(10), ['1,000 nodes: 8 rounds']);
  assert.deepEqual(linesBeside(200), ['1,000 nodes:', '8 rounds']);
});
