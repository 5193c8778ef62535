// Opens runs on the real App as a restricted link would, and finds the controls that its visitor sees.
import './window.js';
import assert from 'node:assert/strict';
import { loadEngine } from '../lessons/engine.js';
import { app, frame, open, press } from './app.js';

const glue = await loadEngine();
// happy-dom has no popovers.
HTMLElement.prototype.togglePopover = () => {};

export const scenario = (text) => glue.parse_scenario(`gossip 8; seed 1; ${text}`);
export const all = (selector) => [...document.querySelectorAll(selector)];

/** Shows a scenario as the run of a link with this query. */
export async function visit(query, text) {
  history.replaceState(history.state, '', `${location.pathname}${query}`);
  await open(scenario(text));
}

/** Opens a target's card, and returns its buttons. */
export async function cardButtons(target) {
  await press('card', target);
  return all('#card button:not(.dismiss)');
}

/** Opens a node in the workbench, and returns the buttons of its sheet. */
export async function inspectorButtons(node) {
  app.view.select(node);
  await press('inspect');
  await frame(0);
  // The sheet is read in one frame, and painted in a later one.
  for (let left = 10; !document.querySelector('.subject')?.textContent.includes(String(node)); left--) {
    assert.ok(left > 0, 'The sheet does not open.');
    await frame(300);
  }
  return all('.subject ~ .group button');
}

/** Clicks a button, and waits for what it has started. */
export async function click(button) {
  button.click();
  await frame(0);
}
