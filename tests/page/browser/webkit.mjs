// Plays the one-file page from disk in WebKitGTK, which shares its engine with Safari: `node webkit.mjs FILE`.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { after, afterEach, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { addressOf } from '../../../www/lessons/address.js';
import { COURSE } from '../../../www/lessons/course.js';
import words from '../../../www/words/en.js';
import { archived } from '../links/archive.js';
import { everyNth } from '../sampling.js';
import { CHANGED_LABEL, withChangedEngine } from './changed-engine.js';
import { installClock } from './clock.js';
import { playLongDeck, SLIDE_TOOLS, writeLongDeck } from './slide-deck.js';
import { ENTER, eventually, WebKit } from './webkit-driver.js';

const PAGE = pathToFileURL(process.argv[2]).href;
let browser = new WebKit();
let hasRestarted = false;

/**
 * Declares a test. WebKitGTK 2.50 can segfault in JavaScriptCore on a busy machine, so the first crash of the browser
 * itself is reported, and its test repeated in a new browser. A second crash fails, as does any other error.
 */
function check(name, body) {
  test(name, async (context) => {
    try {
      await body();
    } catch (error) {
      if (hasRestarted || !(await browser.hasCrashed())) throw error;
      context.diagnostic('WebKit crashed, so this test was repeated.');
      hasRestarted = true;
      await browser.stop();
      browser = new WebKit();
      await browser.start();
      await body();
    }
  });
}

const textOf = (selector) => browser.evaluate((wanted) => document.querySelector(wanted)?.textContent ?? '', selector);

const expectText = (selector, text) =>
  eventually(async () => {
    const shown = await textOf(selector);
    assert.ok(shown.includes(text), `${selector} shows “${shown}” instead of “${text}”`);
  });

/** Passes the visible button whose name starts with `name` to `use`, as soon as there is one. */
const withButton = (name, use) =>
  eventually(async () => {
    const button = await browser.evaluate((start) => {
      const matches = (one) => (one.ariaLabel ?? one.textContent).trim().startsWith(start);
      return [...document.querySelectorAll('button')].find((one) => one.checkVisibility() && matches(one));
    }, name);
    assert.ok(button, `no button “${name}”`);
    await use(button);
  });

const press = (name) => withButton(name, (button) => browser.click(button));

/** Kills or restarts a node by keyboard. On a stalled machine, a click could turn into a long press. */
const toggleNode = (id) => withButton(words.node(id), (button) => browser.type(button, ENTER));

/** Loads the page, starts to record its errors and captions, and then goes to `hash`. */
async function open(hash = '') {
  await browser.goto('about:blank');
  await browser.goto(`${PAGE}?lang=en`);
  await eventually(async () => assert.match(await textOf('#status'), /\d/));
  await browser.evaluate(installClock);
  await browser.evaluate((address) => {
    Object.assign(window, { errors: [], captions: new Set() });
    addEventListener('error', (event) => window.errors.push(event.message));
    addEventListener('unhandledrejection', (event) => window.errors.push(String(event.reason)));
    const caption = document.getElementById('sentence');
    const observer = new MutationObserver(() => window.captions.add(caption.textContent));
    observer.observe(caption, { childList: true, characterData: true, subtree: true });
    if (address) location.hash = address;
  }, hash);
}

/** Goes to `hash` in the page that is already open, if any, because a page load takes seconds. */
async function navigate(hash) {
  if (!(await browser.evaluate(() => 'errors' in window))) return open(hash);
  await browser.evaluate((address) => void Object.assign(location, { hash: address }), hash);
}

/** Skips to the end of a lesson's step with Page Down, as a remote would, unless the step has already ended. */
async function finishStep(name) {
  const strip = `.lesson[data-step="${name}"]`;
  const waitFor = (selector) => eventually(async () => assert.notEqual(await textOf(selector), '', selector));
  await waitFor(strip);
  // Looks and presses in one frame, so that the key cannot start the next step.
  await browser.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    if (!document.querySelector('.lesson[aria-busy=true]')) return;
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
  });
  await waitFor(`body:not(:has(.view[aria-busy=true])) ${strip}:not([aria-busy=true])`);
}

/** Returns, for each kind of view in the course, the step that shows it with the fewest steps to replay before it. */
function stepsByView() {
  const steps = COURSE.flatMap((lesson) => lesson.steps.map((step, place) => ({ lesson, step, place })));
  const found = new Map();
  for (const { lesson, step, place } of steps.sort((a, b) => a.place - b.place)) {
    for (const { kind } of step.show ?? lesson.show ?? []) {
      if (kind && !found.has(kind)) found.set(kind, { lesson, place });
    }
  }
  assert.notEqual(found.size, 0, 'no lesson shows a view');
  return found;
}

before(async () => console.log(`WebKitGTK ${await browser.start()}`));
after(() => browser.stop());

afterEach(async () => {
  assert.deepEqual(await browser.evaluate(() => window.errors ?? []), []);
  assert.equal(await textOf('#notice:not([hidden])'), '');
});

check('the opening exercise: node 3 misses an update, and anti-entropy repairs it', async () => {
  const { story, status, actions } = words;
  const [first] = words.news;
  await open();
  await browser.evaluate(() => window.testClock.speedUp());
  await press(actions.inject[0]);
  await expectText('#sentence', story.killIt(4, first, 3));
  await toggleNode(3);
  await expectText('#sentence', story.changeIt([3]));
  await press(actions.inject[0]);
  await expectText('#sentence', story.restartIt(3));
  await toggleNode(3);
  await expectText('#sentence', story.saysTheOld([3], first));
  await expectText('#status', status.know(3, 4));
  await press(actions.antiEntropy[0]);
  await expectText('#status', status.know(4, 4));
});

for (const [kind, { lesson, place }] of stepsByView()) {
  check(`the ${kind} view is drawn in step ${place + 1} of the lesson ${lesson.id}`, async () => {
    await navigate(addressOf(lesson.id, place));
    await finishStep(`${lesson.id}/${place + 1}`);
    const view = `.view[data-view=${kind}]`;
    await eventually(async () => {
      const isDrawn = await browser.evaluate((selector) => {
        const { width, height } = document.querySelector(`${selector} > :not(.hint)`).getBoundingClientRect();
        return width > 100 && height > 50;
      }, view);
      assert.ok(isDrawn);
      assert.match(await textOf(view), /\w/);
    });
    assert.doesNotMatch((await textOf('#sentence')) + (await textOf(view)), /undefined|NaN/);
  });
}

check('a shared link replays to the digest that it was made with', async () => {
  const { link, outcome } = (await archived()).findLast(({ corrected }) => !corrected);
  await open(link);
  await eventually(async () =>
    assert.ok(await browser.evaluate((text) => window.captions.has(text), words.share.same)),
  );
  await press(words.actions.share[0]);
  await expectText('.digest', outcome.digest);
});

check('the editor takes typing, reports a mistake, and grades the starter program', async () => {
  await open('#write');
  await expectText('.write', words.program.run);
  await browser.type(await browser.evaluate(() => document.querySelector('.editor textarea')), '\nif if');
  await press(words.program.run);
  await expectText('.write [role=alert]', 'SyntaxError');
  await press(words.program.again);
  await press(words.program.run);
  await eventually(async () => assert.notEqual(await textOf('.trials li.passed'), ''));
});

check('Load pkg folder runs the chosen engine, which fits into the storage of the tab', () =>
  withChangedEngine(async (_folder, paths) => {
    await open();
    const files = await Promise.all(paths.map(async (path) => [basename(path), await readFile(path, 'base64')]));
    // The driver cannot choose a folder.
    await browser.evaluate((chosen) => {
      const transfer = new DataTransfer();
      for (const [name, base64] of chosen) {
        transfer.items.add(new File([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))], name));
      }
      const picker = document.getElementById('engine-folder');
      picker.files = transfer.files;
      picker.dispatchEvent(new Event('change'));
    }, files);
    await expectText('.engine-note', words.actions.usePrebuiltEngine[0]);
    await press(words.actions.workbench[0]);
    await expectText('#side', CHANGED_LABEL);
    await browser.evaluate(() => [sessionStorage.clear(), localStorage.clear()]);
  }),
);

for (const tool of everyNth(2, Object.keys(SLIDE_TOOLS), 1)) {
  check(`the cluster plays on slides 2, 9 and 20 in ${tool}, forward and back`, async () => {
    await browser.goto(await writeLongDeck(tool, 'target/decks/webkit'));
    await playLongDeck(tool, {
      press: (key) => browser.press(key),
      inDeck: (script, argument) => browser.evaluate(script, argument),
      inFrame: (index, script) => browser.evaluateInFrame(index, script),
    });
  });
}
