import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Window } from 'happy-dom';
import { el, say } from '../../../www/ui/dom.js';

globalThis.document = new Window().document;

test('new text keeps the text node, because a new node would restyle much of the page', () => {
  const line = el('p', {}, '1 of 50');
  const node = line.firstChild;
  say(line, '2 of 50');
  assert.equal(line.textContent, '2 of 50');
  assert.ok(line.firstChild === node);
});

test('new text replaces all other content, and an empty text leaves none', () => {
  for (const children of [[], ['a', 'b'], [el('b', {}, 'a')], ['a', el('br')]]) {
    const line = el('p', {}, ...children);
    say(line, 'c');
    assert.equal(line.innerHTML, 'c');
    say(line, '');
    assert.equal(line.childNodes.length, 0);
  }
});
