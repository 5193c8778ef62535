// The title of a saved figure, on the real App.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openingAt } from '../../../www/session/opening.js';
import { screenFigures } from '../../../www/views/slides/panels.js';
import { app, open } from '../app/app.js';

async function titleOf(setup) {
  await open(setup);
  const [figure] = screenFigures(app.run, app.view, app.repertoire);
  return figure.title(app).replaceAll('\u00a0', ' ');
}

test('a figure’s title names every changed setting', async () => {
  const usual = openingAt(50);
  assert.match(await titleOf(usual), /^Rumor mongering · 50 nodes · [\d.]+ s$/);
  const knobs = { ...usual.knobs, loss: '0.3', fanout: '3', mode: 'pull' };
  const parts = (await titleOf({ ...usual, knobs })).split(' · ');
  assert.deepEqual(parts.slice(2, -1).sort(), ['fanout 3', 'mode pull', 'packet loss 30%']);
  assert.match(await titleOf({ ...usual, topology: 'ring' }), /^Rumor mongering · 50 nodes · ring · /);
});
