// Where a plot puts the labels of its marks and ticks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { markupOf } from '../views/render.js';

const { PlotLabels } = await import('../../../www/views/plot/labels.js');
const { drawPlot } = await import('../../../www/views/plot/index.js');
const { FONT, textWidth } = await import('../../../www/views/text.js');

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

/** Returns the tick labels of both axes, with their positions. The anchor tells which axis a label is on. */
function tickLabels(x, y, box) {
  const plot = { title: '', x: { label: '', ...x }, y: { label: '', ...y }, lines: [] };
  const markup = markupOf(drawPlot(plot, { x: 0, y: 0, ...box }).body);
  const texts = [...markup.matchAll(/<text x="(.*?)" y="(.*?)"[^>]*text-anchor="(\w+)"[^>]*>([^<]+)</g)];
  const labels = texts.map(([, left, top, anchor, text]) => ({ x: Number(left), y: Number(top), anchor, text }));
  return ['middle', 'end'].map((anchor) => labels.filter((label) => label.anchor === anchor));
}

test('tick labels never overlap, and both ends of the horizontal axis keep theirs', () => {
  const names = ['precise-newest', 'precise-oldest', 'scuttle-breadth', 'scuttle-depth'];
  const axes = [
    { min: 0, max: 52, ticks: [0, 0.1, 1, 10, 50], suffix: '%' },
    { min: 0, max: 1040, ticks: [10, 990, 1000] },
    { min: 0, max: 3, ticks: [0, 1, 2, 3], format: (index) => names[index] },
  ];
  for (const axis of axes) {
    for (const width of [400, 700, 1216]) {
      const [across, up] = tickLabels(axis, { log: true, min: 1, max: 1e9 }, { width, height: 200 });
      const ends = [axis.ticks[0], axis.ticks.at(-1)].map((tick) => axis.format?.(tick) ?? tick.toLocaleString('en'));
      assert.deepEqual(
        [across[0].text, across.at(-1).text],
        ends.map((end) => end + (axis.suffix ?? '')),
      );
      for (const [i, label] of across.slice(1).entries()) {
        const needed = (textWidth(label.text) + textWidth(across[i].text)) / 2;
        assert.ok(label.x - across[i].x >= needed, `${across[i].text} and ${label.text} at ${width}`);
      }
      assert.ok(up.length > 1);
      for (const [i, label] of up.slice(1).entries()) assert.ok(up[i].y - label.y >= FONT, label.text);
    }
  }
});
