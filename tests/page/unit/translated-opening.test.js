// The opening on the real App, after a switch to German or Spanish.
import '../app/window.js';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OPENING } from '../../../www/session/opening.js';
import { words } from '../../../www/words/words.js';
import { app, frame, open, press } from '../app/app.js';

async function openIn(language) {
  await app.press(language);
  await open(OPENING);
}

test('Undo names a setting in the page’s language', async () => {
  const labels = {
    Deutsch: ['Rückgängig: Anti-Entropie an', 'Rückgängig: Paketverlust auf 30%'],
    Español: ['Deshacer: activar la antientropía', 'Deshacer: Pérdida de paquetes a 30%'],
  };
  for (const [language, [antiEntropy, loss]] of Object.entries(labels)) {
    await openIn(language);
    await press('antiEntropy');
    assert.equal(app.gate.actions.undo.name(app), antiEntropy);
    await app.command('set loss 30%', '');
    assert.equal(app.gate.actions.undo.name(app), loss);
  }
});

test('the inspector translates facts and timers', async () => {
  const expected = {
    Deutsch: [/Stoppzähler/, /Gesendet\d von 7/, /Gossip/, /Anti-Entropie, falls aktiv/],
    Español: [/Contador de parada/, /Enviados\d de 7/, /antientropía, si/],
  };
  for (const [language, patterns] of Object.entries(expected)) {
    await openIn(language);
    await press('inject');
    await press('antiEntropy');
    app.view.select(1);
    await app.press('inspect');
    for (let i = 0; i < 5; i++) await frame();
    const text = [...document.querySelectorAll('dl.facts')].map((list) => list.textContent).join();
    for (const pattern of patterns) assert.match(text, pattern);
  }
});

test('the stage’s groups are renamed with the language', async () => {
  await openIn('Deutsch');
  const labels = ['.handles', '.blocks', '.sorted'].map((one) =>
    document.querySelector(one).getAttribute('aria-label'),
  );
  assert.deepEqual(labels, [words.stage.cluster, words.stage.zones, words.sorted.name]);
});
