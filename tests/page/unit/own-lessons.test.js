// A teacher's own lesson in the real App: where its notes are found, its worksheet, and the way to mend a typo.
import '../app/window.js';
import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { Window } from 'happy-dom';
import { myLessons, myPlans } from '../../../www/lessons/custom/store.js';
import { nameOf, packPlan, packWithNotes, single } from '../../../www/lessons/plans/plan.js';
import { planIn, positionInPlan } from '../../../www/lessons/position.js';
import { unpack } from '../../../www/session/link.js';
import { words } from '../../../www/words/words.js';
import { app, frame, press } from '../app/app.js';
import { block, MINIMAL } from '../lessons/markdown.js';
import { readReleased } from '../released.js';

beforeEach(() => {
  localStorage.clear();
  delete document.documentElement.dataset.run;
});

/** A title of its own keeps each test's lesson apart from those that the tab remembers. */
const lesson = (title) => `# ${title}\n\n## One\n\n> PRIVATE\n`;
const opened = async (hash) => (await planIn(`#${hash}&item=1&step=1`)).plan.lessons;
const RELEASED_LINK = readReleased('505d77e/students-link.txt')
  .trim()
  .replace(/^[^#]*#/, '');

/** Plays frames until `find` returns something. */
async function eventually(find) {
  for (let frames = 0; frames < 200 && !find(); frames += 1) await frame();
  return find() || assert.fail(`Never true: ${find}`);
}

const buttonNamed = (name) =>
  [...document.querySelectorAll(':is(dialog[open], [role=alert]:not([hidden])) button')].find(
    ({ textContent }) => textContent.trim() === name,
  );
const click = async (name) => (await eventually(() => buttonNamed(name))).click();
const drop = (markdown) => app.files.handlers.lesson(markdown, 'week.md');

test('an address finds its notes among the stored lessons and plans, and nowhere else', async () => {
  const [mine, planned, foreign] = [lesson('Mine'), lesson('Planned'), lesson('Mine').replace('One', 'Two')];
  myLessons.save({ markdown: 'x'.repeat(600_000) });
  const id = myLessons.save({ markdown: mine });
  myPlans.save({ name: 'Week', lessons: [{ markdown: planned, id: 'deleted' }] });
  const lessons = ['swim', ...[mine, planned, foreign].map((markdown) => ({ markdown }))];
  const found = await opened(await packPlan({ name: 'Week', lessons }));
  assert.deepEqual(found.slice(0, 3), ['swim', { markdown: mine, id }, { markdown: planned, id: 'deleted' }]);
  assert.doesNotMatch(JSON.stringify(found[3]), /PRIVATE/);
});

test('a bookmark finds its lesson after an edit', async () => {
  const id = myLessons.save({ markdown: lesson('Edited') });
  await positionInPlan(single(lesson('Edited'), id), 0);
  const markdown = `${lesson('Edited')}\n## Two\n`;
  myLessons.save({ markdown }, id);
  // The tab has never opened this plan.
  const hash = await packPlan({ name: 'Bookmark', lessons: [{ markdown: lesson('Edited') }] });
  assert.deepEqual(await opened(hash), [{ markdown, id }]);
});

test('Save my copy has its own notes at the students’ address, also that of release 505d77e', async () => {
  document.documentElement.dataset.run = await packWithNotes(single(lesson('Lectern')));
  myLessons.save({ markdown: lesson('Lectern').replace('PRIVATE', 'Older') });
  assert.match((await opened(await packPlan(single(lesson('Lectern')))))[0].markdown, /PRIVATE/);
  const pages = JSON.parse(readReleased('505d77e/saved-pages.json'));
  for (const [name, page] of Object.entries(pages)) {
    document.documentElement.dataset.run = page['data-run'];
    assert.equal(JSON.stringify(await opened(RELEASED_LINK)).includes('PRIVATE-note'), name === 'Save my copy');
  }
});

test('a plan that release 505d77e stored with a students’ copy is still listed', async () => {
  localStorage.setItem('gossip-workshop.my-plan.1.old', await unpack(RELEASED_LINK, 'plan', 2));
  assert.deepEqual(myPlans.get('old').lessons.map(nameOf), ['Week 4: a node misses an update']);
});

const DECK = `# Deck

---

## Agenda

- Push <span class="fragment">and pull</span>

\`\`\`python
on_tick()
\`\`\`

## Which is faster?

- [ ] Push
- [x] Pull

REVEALED at once.

- REVEALED beside it

--

- After a pause

---

## Pull wins at the end

- Everybody asks

## Which is cheaper?

- [x] Push
- [ ] Pull

${Array.from({ length: 20 }, (_, index) => `- REVEALED ${index}`).join('\n')}

## Exercise

| Round | Informed |
| --- | --- |
| 1 | |
`;

async function printed(kind) {
  const tab = new Window();
  window.open = () => tab;
  await click(words.handout[kind]);
  return tab.document.body;
}

test('the worksheet has the ticked slides, and never a revealing step', async () => {
  await drop(DECK);
  await press('lessons');
  await click(words.plans.title);
  await click(words.plans.print);
  const first = await printed('worksheet');
  assert.match(first.textContent, /Agenda.*Push and pull.*on_tick.*faster.*cheaper/s);
  assert.doesNotMatch(first.textContent, /REVEALED|After a pause|Pull wins|Exercise/);
  assert.equal(first.querySelectorAll('.list-item').length, 1);
  assert.equal(first.querySelector('h3').textContent, 'Agenda');

  const boxes = [...document.querySelectorAll('#planner [type=checkbox]')];
  assert.deepEqual(
    boxes.map(({ checked }) => checked),
    [true, true, false, false, true, false],
  );
  for (const box of boxes.slice(2)) if (!box.checked) box.click();
  boxes[0].click();
  const second = await printed('worksheet');
  assert.match(second.textContent, /faster.*After a pause.*Pull wins.*Everybody asks.*cheaper.*Exercise.*Informed/s);
  assert.doesNotMatch(second.textContent, /REVEALED|Agenda|on_tick/);
  assert.match((await printed('key')).textContent, /Agenda.*REVEALED beside it.*REVEALED 19.*Exercise/s);
});

const TYPO = MINIMAL.replace('kill', 'kil');

async function expectEditorAtTypo() {
  await click(words.myLessons.edit);
  const source = await eventually(() => document.querySelector('#lesson-editor[open] textarea'));
  assert.equal(source.value.slice(source.selectionStart, source.selectionEnd), 'kil 3');
  assert.match(document.querySelector('#lesson-editor .error').textContent, /Line 12/);
  assert.equal(myLessons.entries.length, 1);
  document.querySelector('#lesson-editor').close();
}

test('a file with a typo offers Edit, and is stored only then', async () => {
  await drop(TYPO);
  assert.match(app.notice.sentence, /^week.md: Line 12/);
  assert.equal(myLessons.entries.length, 0);
  await expectEditorAtTypo();
});

test('the address of a lesson that was edited into a typo offers Edit', async () => {
  const markdown = `${MINIMAL}\n## Later\n\n${block('kill 2')}`;
  const id = myLessons.save({ markdown });
  const { hash } = await positionInPlan(single(markdown, id), 0);
  myLessons.save({ markdown: TYPO }, id);
  await app.navigation.handlers.plan(`#${hash}`, app.navigation.begin());
  await expectEditorAtTypo();
});

test('a plan whose lesson has a typo offers Edit', async () => {
  const id = myPlans.save({ name: 'Week', lessons: [{ markdown: MINIMAL, id: myLessons.save({ markdown: TYPO }) }] });
  await press('lessons');
  await click(words.plans.title);
  Object.assign(document.getElementById('plan'), { value: id }).dispatchEvent(new window.Event('change'));
  await click(words.plans.start);
  await expectEditorAtTypo();
});
