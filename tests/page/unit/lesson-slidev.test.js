// What Slidev 52 hides or drops is not projected, frames replace one another, and inline marks may wrap.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { studentsCopy } from '../../../www/lessons/custom/students-copy.js';
import { load, projected } from '../lessons/load.js';
import { MINIMAL } from '../lessons/markdown.js';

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

const FRAMES = {
  'v-switch':
    '<v-switch>\n<template #1>\n\nOne\n\n- a\n\n</template>\n<template #2>\n\nTwo\n\n</template>\n</v-switch>',
  'v-click.hide': '<div v-click.hide>\n\nOne\n\n- a\n\n</div>\n<div v-after>Two</div>',
  'r-stack': '::: {.r-stack}\nOne\n\n- a\n\n::: {.fragment}\nTwo\n:::\n:::',
  'r-stack in HTML':
    '<div class="r-stack">\n<img alt="One" src="a.png">\n<img class="fragment" alt="Two" src="b.png">\n</div>',
  'fade-out': 'One <!-- .element: class="fragment fade-out" -->\n\nTwo <!-- .element: class="fragment" -->',
  'current-visible': '<p class="fragment current-visible">One</p>\n<p class="fragment">Two</p>',
  'magic-move': '````md magic-move\n```js\nOne\n```\n\nA remark\n\n```js {1}\nTwo\n```\n````',
};

for (const [name, frames] of Object.entries(FRAMES)) {
  test(`frames that replace one another are shown one at a time, also to students: ${name}`, async () => {
    const markdown = deck(`\n# Frames\n\n\`\`\`js\nBefore\n\`\`\`\n\n${frames}\n\n<p v-click>After</p>`, '');
    for (const source of [markdown, studentsCopy(markdown)]) {
      const steps = projected(await load(source)).filter((step) => step.startsWith('Frames'));
      const seen = steps.map((step) => step.match(/Before|One|• a|Two|After|remark/g).join(' '));
      const first = frames.includes('- a') ? 'Before One • a' : 'Before One';
      assert.deepEqual(seen.slice(-3), [first, 'Before Two', 'Before Two After']);
    }
  });
}

// https://revealjs.com/fragments/: fade-out starts visible, and current-visible stays until the next fragment.
test('a fragment that leaves takes as many presses as in reveal.js', async () => {
  const cases = {
    '<p class="fragment current-visible">One</p>': ['Before', 'Before One After'],
    '<div class="fragment fade-in-then-out">\n\nOne\n\nTwo\n\n</div>': ['Before', 'Before One Two After'],
    '<p class="fragment fade-out">One</p>': ['Before One', 'Before After'],
    'One <!-- .element: class="fragment fade-out" -->': ['Before One', 'Before After'],
    '<div v-click.hide>One</div>': ['Before One', 'Before After'],
    'One <span class="fragment current-visible">Two</span>\n\n<p class="fragment">Three</p>': [
      'Before One',
      'Before One Two',
      'Before One Two Three After',
    ],
  };
  for (const [fragment, expected] of Object.entries(cases)) {
    const markdown = deck(`\n# Frames\n\n\`\`\`js\nBefore\n\`\`\`\n\n${fragment}\n\nAfter`, '');
    for (const source of [markdown, studentsCopy(markdown)]) {
      const steps = projected(await load(source)).filter((step) => step.startsWith('Frames'));
      const seen = steps.map((step) => step.match(/Before|One|Two|Three|After/g).join(' '));
      assert.deepEqual(seen, expected, fragment);
    }
  }
});

test('a fragment that starts shown reveals nothing that another fragment hides', async () => {
  for (const slide of [
    '<div v-click>Answer</div>\n\n<arrow v-click.hide x1="1" />',
    '<p class="fragment">Answer</p>\n\n<div class="fragment fade-out"></div>',
    '::: {.fragment .fade-in}\n::: {.fragment .fade-out}\nAnswer\n:::\n:::',
    '<div v-click>\n<div v-click.hide>\n\nAnswer\n\n</div>\n</div>',
    '<div v-click><div v-click.hide>Answer</div></div>',
    '<!-- pause -->\n\n<p class="fragment fade-out">Answer</p>',
  ]) {
    const markdown = deck(`\n# Frames\n\n\`\`\`js\nBefore\n\`\`\`\n\n${slide}`, '');
    const steps = projected(await load(markdown)).filter((step) => step.startsWith('Frames'));
    assert.deepEqual(
      steps.map((step) => step.includes('Answer')),
      [false, true],
      slide,
    );
  }
});

test('a table stays when one of its cells fades out', async () => {
  const table = '| a | b |\n| - | - |\n| Kept | 2 <!-- .element: class="fragment fade-out" --> |';
  const steps = projected(await load(deck(`\n# Frames\n\n${table}\n\n<p class="fragment">After</p>`, '')));
  const seen = steps.filter((step) => step.startsWith('Frames')).map((step) => step.match(/Kept|After/g)?.join(' '));
  assert.deepEqual(seen, ['Kept', 'Kept After']);
});

test('a label in an r-stack leaves its picture in place, whereas v-switch replaces it', async () => {
  const picture = '<img alt="Ring" src="a.png">';
  const last = async (frames) =>
    projected(await load(deck(`\n# Frames\n\n${frames}`, ''))).findLast((step) => step.startsWith('Frames'));
  assert.match(await last(`<div class="r-stack">\n${picture}\n<p class="fragment">Label</p>\n</div>`), /Ring.*Label/s);
  const templates = `<template #1>\n\n${picture}\n\n</template>\n<template #2>\n\nLabel\n\n</template>`;
  assert.match(await last(`<v-switch>\n${templates}\n</v-switch>`), /^Frames \| ¶ Label$/);
});

test('magic-move shows its first frame with the question, and its second after a press', async () => {
  assert.deepEqual(projected(await load(sample('magic-move-stacked'))), [
    'Which merge is right? | ``` def merge(mine, theirs):\n    return mine + theirs',
    'Which merge is right? | ``` def merge(mine, theirs):\n    return max(mine, theirs)',
  ]);
});

test('a quiz slide has its own title, and a question about the run keeps the last result', async () => {
  const titleOf = async (markdown) => {
    const track = await load(markdown);
    return track.said(
      track.lesson.steps.findLastIndex(({ asks }) => asks),
      false,
    );
  };
  const answers = '- [ ] Push\n- [x] Pull';
  const quiz = `## Quiz: which is faster?\n\n${answers}\n\n`;
  const code = '## Pseudocode\n\n```python\npass\n```\n\n';
  for (const before of [
    code,
    '## Agenda\n\n- Push\n\n',
    '## Part 2\n\n---\n\n',
    code + quiz.replace('faster', 'cheaper'),
  ]) {
    assert.equal(await titleOf(`# Deck\n\n${before}${quiz}`), 'Quiz: which is faster?', before);
  }
  assert.equal(await titleOf(`# Deck\n\n${code}---\n\nWhich is faster?\n\n${answers}`), 'Deck');
  assert.equal(await titleOf(MINIMAL), 'Node 3 crashes, then node 1 gets an update.');
});
