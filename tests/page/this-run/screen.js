// Opens This run on the real App, and reads what it shows.
import '../app/window.js';
import assert from 'node:assert/strict';
import { readAct } from '../../../www/engine/acts.js';
import { glue } from '../views/render.js';

/** The texts that each stage has drawn, by its id. */
const written = { stage: [], twin: [] };
const { getContext } = HTMLCanvasElement.prototype;
HTMLCanvasElement.prototype.getContext = function () {
  return Object.assign(getContext.call(this), { fillText: (text) => written[this.parentElement?.id]?.push(text) });
};
// The second stage takes its size when it is made.
for (const [name, value] of Object.entries({ clientWidth: 430, clientHeight: 420 })) {
  Object.defineProperty(HTMLElement.prototype, name, {
    get() {
      return this.matches('#twin, .this-run-column') ? value : 0;
    },
  });
}
export const { app, caption, frame, open, press } = await import('../app/app.js');

export const parse = (scenario) => glue.parse_scenario(`gossip 8; protocol ${scenario}`);
export const plain = (text) => text.replace(/\s+/g, ' ').trim();
const all = (parent, selector) => [...parent.querySelectorAll(selector)];

/** Opens a run just after its last command, and This run with a new value. Fails if there is no second run. */
export async function openThisRun(setup, name, value) {
  await press('closeWhatIf');
  await open(setup);
  await app.run.seek(readAct(setup.commands.at(-1) ?? '0s ').at);
  await press('compare');
  await frame(0);
  await press('trySetting', name, value);
  assert.ok(app.beside, `no second run: ${document.querySelector('#what-if .note')?.textContent}`);
  app.session.pause();
  await frame(0);
}

/** Moves both runs to a time, in microseconds. */
export async function seekBoth(at) {
  app.session.pause();
  for (const { run } of [app, app.beside]) await run.seek(at);
  await frame(0);
}

export async function showResults() {
  if (app.gate.can('skipToResults')) await press('skipToResults');
  await frame(0);
}

/** Returns the share at which a curve ends, or undefined if it is empty. */
function finalShare(path) {
  const y = /([\d.e-]+)H[\d.e-]+$/.exec(path.getAttribute('d'))?.[1];
  return y && 1 - y / 100;
}

/** Returns the column's contents, and the texts on both stages. */
export async function readScreen() {
  // A stage has no count while its nodes glide to new places.
  await frame(2000);
  for (const texts of Object.values(written)) texts.length = 0;
  app.restyle();
  await frame(0);
  const column = document.querySelector('.this-run');
  const rows = all(column, '.row').map((row) => ({
    kind: row.dataset.kind,
    shares: ['old', 'new'].map((side) => finalShare(all(row, `path.${side}:not(.dot)`).at(-1))),
    periods: all(row, '.result').map((labels) => ({
      origin: Number(labels.dataset.origin),
      until: Number(labels.dataset.until),
      values: all(labels, 'b').map(({ textContent }) => plain(textContent)),
      since: plain(labels.querySelector('small')?.textContent ?? ''),
    })),
  }));
  const totals = all(column, '[data-total]').map((row) => [
    row.dataset.total,
    all(row, 'b').map(({ textContent }) => plain(textContent)),
  ]);
  return {
    caption: plain(caption()),
    stages: [written.stage.map(plain), written.twin.map(plain)],
    rows,
    actions: all(column, '.actions > span').map(({ textContent }) => plain(textContent)),
    totals: Object.fromEntries(totals),
  };
}
