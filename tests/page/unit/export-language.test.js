// The language of an exported figure, on the real App.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OPENING } from '../../../www/session/opening.js';
import { screenFigures } from '../../../www/views/slides/panels.js';
import { app, open, press } from '../app/app.js';

/** Draws the stage as Share does for a slide, and returns the protocol's label in the slide's title. */
async function exportedLabel() {
  const { client, run, view, repertoire } = app;
  const [figure] = screenFigures(run, view, repertoire);
  const source = { client, run };
  const box = { x: 0, y: 0, width: 1366, height: 570 };
  const element = document.createElement('div');
  Object.defineProperties(element, { clientWidth: { value: 1366 }, clientHeight: { value: 470 } });
  await figure.panels[0].mount({ element, box, source, isVideo: false });
  return figure.title(source).split(' · ')[0];
}

test('an export after a switch from German to English has the English label', async () => {
  const { label: english } = app.catalog.protocols.find(({ name }) => name === 'mail');
  await press('Deutsch');
  await open({ ...OPENING, protocol: 'mail', knobs: {} });
  assert.notEqual(await exportedLabel(), english);
  await press('English');
  assert.equal(await exportedLabel(), english);
});
