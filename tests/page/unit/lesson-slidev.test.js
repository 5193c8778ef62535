// What Slidev 52 hides or drops is not projected, and inline marks may wrap.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { load, projected } from '../lessons/load.js';

const sample = (name) => readFileSync(new URL(`../../fixtures/lessons/cases/${name}.md`, import.meta.url), 'utf8');
const shown = async (markdown) => projected(await load(markdown)).join('\n');
const yaml = (text, language = 'yaml') => `\`\`\`${language}\n${text}\n\`\`\``;
const deck = (slide, dialect = 'dialect: slidev') =>
  `---\ntitle: Deck\n${dialect}\n---\n\n# Deck\n\n---\n${slide}\n\n---\n\n# End\n\nDone.\n`;

test('a yaml block that opens a slide holds its properties', async () => {
  const text = await shown(sample('slidev-block-front-matter'));
  assert.match(text, /Two majorities.*That is all/s);
  assert.doesNotMatch(text, /layout|transition|hide|Exam answer|smallest safe/);
  assert.doesNotMatch(await shown(`${yaml('layout: cover')}\n\n# First\n\nText.\n\n---\n\n# Second\n\nMore.`), /cover/);
});

test('any value that is true in JavaScript hides a slide', async () => {
  const values = { true: true, True: true, yes: true, 1: true, '"no"': true, false: false, 0: false, '~': false };
  for (const [value, hides] of Object.entries(values)) {
    for (const properties of [`\n${yaml(`hide: ${value}`, 'yml')}`, `disabled: ${value}\n---`]) {
      const text = await shown(deck(`${properties}\n\n# Answer\n\nSecret.`));
      assert.equal(text.includes('Secret'), !hides, properties);
    }
  }
  const slide = (properties) => `\n${yaml(properties)}\n\n# Answer\n\nSecret.`;
  assert.doesNotMatch(await shown(deck(slide('{ layout: two, hide: true }'))), /Secret/);
  assert.doesNotMatch(await shown(deck(slide('title: Exam\nhide: true'), '')), /Secret/);
  assert.match(await shown(deck('hide: no\n---\n\n# Answer\n\nShown.', 'marp: true')), /Shown/);
});

test('any other yaml block is code', async () => {
  for (const markdown of [
    deck(`layout: center\n---\n\n${yaml('replicas: 3')}`),
    deck(`\n# Settings\n\n${yaml('replicas: 3')}`),
    deck(`\n${yaml('replicas: 3')}`, 'marp: true'),
    deck(`\n${yaml('class: SimpleStrategy\nreplicas: 3')}`, ''),
  ]) {
    assert.match(await shown(markdown), /replicas: 3/, markdown);
  }
});

test('slot marks are dropped, however they are spelled', async () => {
  const text = await shown(sample('slidev-spaced-slots'));
  assert.match(text, /Read repair fixes.*Anti-entropy fixes.*Hints wait.*Merkle trees/s);
  assert.doesNotMatch(text, /::/);
  assert.doesNotMatch(await shown(deck('\n# Slots\n\nOne\n::  top.left:a-b::  \nTwo')), /::/);
});

test('an inline mark reads the same across a line break', async () => {
  const spans = async (markdown) => JSON.stringify((await load(markdown)).lesson.steps);
  assert.match(await spans(sample('marked-across-lines')), /"text":"serve more readers","styles":\["mark"\]/);
  const marks = ['==a b==', '^^a b^^', '~~a b~~', '**a b**', '`a b`', '$a = b$', '[a b](https://example.com)'];
  for (const mark of [...marks, ...['s', 'del', 'sup', 'sub', 'mark'].map((tag) => `<${tag}>1 2</${tag}>`)]) {
    const [flat, wrapped] = [mark, mark.replace(' ', '\n  ')].map((text) => deck(`\n# Marks\n\n- Say ${text} now`));
    assert.equal(await shown(wrapped), await shown(flat), mark);
  }
});
