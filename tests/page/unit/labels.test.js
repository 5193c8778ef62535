// Labels follow the run and the language, on the real App.
import '../app/window.js';
import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { nextItemIn } from '../../../www/captions/events.js';
import { lineCaption } from '../../../www/captions/story-lines.js';
import { stagePanel } from '../../../www/views/slides/panels.js';
import { glue } from '../views/render.js';

/** Every text that a canvas has drawn. */
const drawn = new Set();
const { getContext } = HTMLCanvasElement.prototype;
HTMLCanvasElement.prototype.getContext = function () {
  return Object.assign(getContext.call(this), { fillText: (text) => drawn.add(text) });
};
const { app, caption, frame, open, press } = await import('../app/app.js');

const parse = (scenario) => glue.parse_scenario(`gossip 8; seed 1; protocol ${scenario}`);

afterEach(() => press('English'));

for (const system of ['rumor', 'cassandra']) {
  test(`naming the nodes of a mesh changes neither the title nor the layout of ${system}`, async () => {
    const looks = [];
    for (const topology of ['mesh', 'mesh names Ann Bob Cy Dan']) {
      await open(parse(`${system}; nodes 4; topology ${topology}`));
      const { x, y, style } = app.stage.scene.layout;
      looks.push([document.getElementById('title').textContent, style, [...x], [...y]]);
    }
    assert.deepEqual(looks[1], looks[0]);
  });
}

/** Returns all that the page says and draws. */
async function texts() {
  drawn.clear();
  app.restyle();
  await frame(0);
  const story = app.run.shown.story.lines.map((line) => lineCaption(app.run, line));
  return [caption(), document.getElementById('status').textContent, ...story, ...drawn].join('\n');
}

test('a store’s items follow the language, both ways', async () => {
  await open(parse('dynamo; nodes 6; at 1s put 1 item soup; at 2s put 2 item tea; at 3s get 3; at 4s put 1 item rice'));
  app.session.pause();
  await app.run.seek(5e6);
  assert.match(await texts(), /soup.*rice/s);
  await press('Deutsch');
  for (const at of [5e6, 1.1e6, 1.5e6, 3.5e6]) {
    await app.run.seek(at);
    const german = await texts();
    assert.match(german, /Suppe/);
    assert.doesNotMatch(german, /soup|rice|tea\b/);
  }
  await press('English');
  assert.doesNotMatch(await texts(), /Suppe/);
});

test('a word that the user has injected stays, even if it is also an item', async () => {
  await open(parse('cassandra; nodes 4; at 1s inject 1 soup'));
  await app.run.seek(2e6);
  await press('Deutsch');
  assert.doesNotMatch(await texts(), /Suppe/);
});

test('in German too, the next item is one that no node holds', async () => {
  await open(parse('dynamo; nodes 6; at 1s put 1; at 2s put 1'));
  await app.run.seek(3e6);
  const english = nextItemIn(app.run);
  await press('Deutsch');
  assert.equal(nextItemIn(app.run), english);
  assert.doesNotMatch(app.run.shown.story.lines.map(({ event }) => event.value).join(), new RegExp(english));
});

test('an open notice follows the language, with its buttons', async () => {
  await open(parse('swim'));
  await press('customTopology');
  const parts = () => [...document.querySelectorAll('#notice p, #notice button')].map((part) => part.textContent);
  const english = parts();
  await press('Deutsch');
  assert.equal(english.length, 3);
  for (const [i, text] of parts().entries()) assert.notEqual(text, english[i]);
  app.notice.clear();
});

test('choosing a language takes `lang` out of the address, and nothing else', async () => {
  history.replaceState(history.state, '', '?only=inject,kill&lang=de&loss=10%25#here');
  await press('English');
  assert.equal(location.search + location.hash, '?only=inject,kill&loss=10%25#here');
});

test('a picture’s stage stops listening when its slide is finished', async (t) => {
  const listeners = [];
  const query = { matches: false, addEventListener: (_type, _listener, { signal }) => listeners.push(signal) };
  t.mock.method(globalThis, 'matchMedia', () => query);
  const slide = new AbortController();
  const slot = { element: document.createElement('div'), box: { x: 0, y: 0, width: 800, height: 600 }, source: app };
  await stagePanel(app.run, app.view, app.repertoire).mount({ ...slot, signal: slide.signal });
  slide.abort();
  assert.deepEqual(
    listeners.map((signal) => signal?.aborted),
    [true],
  );
});
