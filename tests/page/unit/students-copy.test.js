// What students get of a Markdown lesson: the same steps, and nothing that the projector would hide.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { packPlan, packWithNotes, single, unpackPlan } from '../../../www/lessons/plans/plan.js';
import { pack, unpack } from '../../../www/session/link.js';
import { words } from '../../../www/words/words.js';
import { load, projected } from '../lessons/load.js';
import { block, EXAMPLES, MINIMAL } from '../lessons/markdown.js';
import { LESSONS, readReleased } from '../released.js';

const FOLDER = new URL('../../fixtures/lessons/', import.meta.url);
const read = (path) => readFileSync(new URL(path, FOLDER), 'utf8');
const FIXTURES = [
  ...readdirSync(FOLDER, { recursive: true })
    .filter((name) => name.endsWith('.md'))
    .map((name) => ({ name, text: read(name) })),
  ...EXAMPLES.map((text, index) => ({ name: `the manual's example ${index + 1}`, text })),
  ...LESSONS,
];

/** Returns the text in a students' link, and the lesson that it plays. */
async function asStudent(markdown) {
  const hash = `#${await packPlan(single(markdown))}`;
  const [copy] = (await unpackPlan(hash)).plan.lessons;
  return { sent: await unpack(hash, 'plan', 3), track: await load(copy, { lenient: true }) };
}

/** Returns all that the player needs, as JSON. */
function played({ lesson: { steps, words, scenario, minutes, slider } }) {
  const { teacher: _, goal: __, ...said } = words;
  const shown = steps.map(({ note: _note, ...step }) => step);
  return JSON.parse(JSON.stringify({ shown, said, scenario, minutes, slider }));
}

const wordsIn = (text) => new Set(text.match(/\p{L}{4,}/gu));

for (const { name, text } of FIXTURES) {
  test(`the students' copy of ${name} plays the same steps, and has no private text`, async () => {
    const own = await load(text, { lenient: true }).catch(() => null);
    // Some fixtures are about a mistake, which Share refuses.
    if (!own) return assert.match(name, /wrong-cause/);
    const { sent, track } = await asStudent(text);
    assert.deepEqual(played(track), played(own));
    const { teacher, goal } = own.lesson.words;
    const hidden = wordsIn([teacher, goal, ...own.lesson.steps.map(({ note }) => note)].join(' '));
    const shown = wordsIn(JSON.stringify(played(own)).replaceAll('\\n', ' '));
    const sentWords = new Set();
    JSON.parse(sent, (_, value) => {
      if (typeof value === 'string') for (const word of wordsIn(value.replace(/^data:.*/, ''))) sentWords.add(word);
      return value;
    });
    const commands = wordsIn(
      text
        .match(/```gossip[^`]*/g)
        ?.join(' ')
        .replace(/#.*/g, '') ?? '',
    );
    assert.deepEqual(
      [...hidden].filter((word) => sentWords.has(word) && !shown.has(word) && !commands.has(word)),
      [],
    );
  });
}

test('the copy also lacks what is neither projected nor a note', async () => {
  const markdown = [
    '---\nauthor: SECRET\n---\n<!-- SECRET -->\n# Title\n\nSECRET is the goal.',
    block('gossip 8 # SECRET\n# SECRET\nnodes 4'),
    '## One',
    block('kill 3 # SECRET'),
    '```{r, echo=FALSE}\nSECRET\n```\n\n[unused]: https://example.org/SECRET',
    '::: notes\n![SECRET](data:image/png;base64,SECRET)\n:::',
    '## SECRET {visibility="hidden"}\n\nSECRET\n\n## Two',
  ].join('\n\n');
  const { sent, track } = await asStudent(markdown);
  assert.deepEqual(projected(track), ['One', 'Two']);
  assert.doesNotMatch(sent, /SECRET/);
});

test('a name that is private in one syntax is private in all', async () => {
  const syntaxes = (name) => [
    `::: ${name}\nSecret\n:::`,
    `::: {.${name}}\nSecret\n:::`,
    `:::{${name}}\nSecret\n:::`,
    `<div class="${name}">\nSecret\n</div>`,
    `<p class="wide ${name}">Secret</p>`,
    `<${name}>\nSecret\n</${name}>`,
    `[Secret]{.${name}}`,
    `Secret\n{: .${name}}`,
    `Secret <!-- .element: class="${name}" -->`,
    `.${name}[Secret]`,
    `{{% ${name} %}}\nSecret\n{{% /${name} %}}`,
    `[${name}]\nSecret\n[/${name}]`,
    `\\begin{${name}}\nSecret\n\\end{${name}}`,
    `\`\`\`${name}\nSecret\n\`\`\``,
    `> [!${name.toUpperCase()}]\n> Secret`,
    `!!! ${name}\n    Secret`,
    `\`\`\`ad-${name}\nSecret\n\`\`\``,
    `::: {class="${name}"}\nSecret\n:::`,
    `::: {.${name.toUpperCase()}}\nSecret\n:::`,
    `<div className="${name}">\nSecret\n</div>`,
    `.${name}[a[0] is Secret]`,
    `[${name}]\n[toggle]a[/toggle] Secret\n[/${name}]`,
    `\\begin{${name}}\n\\iffalse a \\fi\nSecret\n\\end{${name}}`,
  ];
  for (const hidden of ['solution', 'instructor', 'spoiler', 'notes', 'hidden', 'details'].flatMap(syntaxes)) {
    const track = await load(`---\nquotes: show\n---\n# Title\n\n## One\n\n- Before\n\n${hidden}\n\n- After\n`);
    assert.deepEqual(projected(track), ['One | • Before | • After'], hidden);
    assert.match(track.step.note, /Secret/, hidden);
  }
  const deck = '# Title\n\n---\n\n## One\n\n---\n\n<!-- _class: lead solution -->\n## Secret\n';
  assert.deepEqual(projected(await load(deck)), ['One']);
  // `pandoc -t native` reads this file's `<div>` and its fenced block as the same `Div`.
  assert.doesNotMatch(projected(await load(read('cases/solution-div-projected.md'))).join(), /Six|Eight/);
});

test('a link cannot make the page build an address or an element of its own choice', async () => {
  const { sent } = await asStudent('# Title\n\n## One\n\n- [**Text**](https://example.org)');
  const changed = sent.replace('https://example.org', 'javascript:alert(1)').replace('"strong"', '"script","em"');
  const [copy] = (await unpackPlan(`#${await pack(changed, 'plan', 3)}`)).plan.lessons;
  const [{ spans }] = (await load(copy)).step.show.at(-1).items;
  assert.deepEqual(JSON.parse(JSON.stringify(spans)), [{ text: 'Text', styles: ['em'] }]);
});

test('a link whose copy has another shape is refused as changed', async () => {
  const shapes = [[], [null], [{ title: 5 }], [{ title: 'A', show: [{ table: 'x' }] }], [{ title: [{ text: 5 }] }]];
  for (const lesson of [...shapes.map((slides) => ({ minutes: 1, slides })), { minutes: 1, sections: [{}] }, null]) {
    const hash = await pack(JSON.stringify({ name: '', lessons: [lesson] }), 'plan', 3);
    await assert.rejects(unpackPlan(hash), { message: words.link.changed }, JSON.stringify(lesson));
  }
});

test('a copy that cannot play names no line, since its reader has no file', async () => {
  await assert.rejects(asStudent(MINIMAL.replace('kill', 'kil')), { message: /^(?!Line).*“kill”/ });
});

test('a link has each sentence once, and is at most 15% longer than its packed Markdown', async () => {
  for (const name of ['cases/deck-3-slides.md', 'cases/deck-40-slides.md']) {
    const plan = single(read(name));
    // Release 0.2.12 packed the Markdown itself, as the teacher's own copy still does.
    const [link, source] = [await packPlan(plan), await packWithNotes(plan)];
    assert.ok(link.length <= 1.15 * source.length, `${name}: ${link.length} against ${source.length}`);
    assert.equal((await unpack(link, 'plan', 3)).split('This write waits at the partition').length, 2);
  }
});

test('the students’ link of release 505d77e opens as today’s copy of its lesson', async () => {
  const { plan } = await unpackPlan(
    readReleased('505d77e/students-link.txt')
      .trim()
      .replace(/^[^#]*#/, ''),
  );
  const [stored] = Object.values(JSON.parse(readReleased('505d77e/localStorage.json')));
  assert.equal(await packPlan(plan), await packPlan(single(JSON.parse(stored).markdown)));
  const steps = projected(await load(plan.lessons[0], { lenient: true }));
  assert.equal(steps.length, 6);
  assert.match(steps[3], /The update reached 5 of 6 nodes/);
});

test('a stored students’ link plays its deck', async () => {
  const [copy] = (await unpackPlan(read('students-link.txt').trim())).plan.lessons;
  const own = await load(read('decks/reveal.md'), { lenient: true });
  assert.deepEqual(projected(await load(copy, { lenient: true })), projected(own));
});

test('a deck that packs very well still opens from its link', async () => {
  const table = ['| a ', '| - ', ...Array(16).fill('| **0** ')].map((cell) => `${cell.repeat(16)}|`).join('\n');
  const { track } = await asStudent(`# Title\n\n${`## Table\n\n${table}\n\n`.repeat(20)}`);
  assert.ok(track.lesson.steps.length >= 20);
});

test('a short lesson still fits a QR code', async () => {
  assert.ok((await packPlan(single(MINIMAL))).length < 900);
});

test('no link ends in an underscore, which Markdown would cut off', async () => {
  const texts = Array.from({ length: 300 }, (_, number) => `${MINIMAL}${number}`);
  const hashes = await Promise.all(texts.map((text) => pack(text)));
  const escaped = hashes.findIndex((hash) => hash.endsWith('%5F'));
  assert.equal(await unpack(hashes[escaped]), texts[escaped]);
  assert.ok(!hashes.some((hash) => hash.endsWith('_')));
});
