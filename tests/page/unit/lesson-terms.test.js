// The course teaches the standard terms. tests/page/browser/course.spec.js checks that each lesson displays its `terms`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { COURSE } from '../../../www/lessons/course.js';
import { splitAtTerms, termsIn, unexplainedTerms } from '../../../www/lessons/terms/terms.js';
import glossary from '../../../www/words/en/glossary.js';
import { AVAILABLE_LANGUAGES, speak, words } from '../../../www/words/words.js';
import '../lessons/languages.js';
import { load } from '../lessons/load.js';
import { block } from '../lessons/markdown.js';

/** The terms that a student must see, by lesson id. */
const REQUIRED = {
  'four-nodes': ['convergence'],
  'ask-any-node': ['stale read', 'eventual consistency'],
  disease: ['epidemic protocol'],
  thousand: ['exponential growth', 'O(log N)'],
  'what-buys-speed': ['fanout'],
  'one-master': ['single point of failure'],
  'push-pull': ['push', 'pull', 'push-pull'],
  'split-and-heal': ['network partition', 'anti-entropy'],
  'join-and-leave': ['membership'],
  'who-is-alive': ['failure detector', 'false positive'],
  swim: ['ping-req'],
  refutation: ['refuted', 'incarnation number'],
  merkle: ['hash', 'Merkle tree'],
  merge: ['set', 'counter', 'CRDT'],
  tombstones: ['tombstone'],
  dynamo: ['hinted handoff', 'quorum', 'consistent hashing'],
  'vector-clocks': ['vector clock'],
  cassandra: ['phi accrual'],
  riak: ['eager and lazy push'],
  'replica-takes-over': ['failover', 'PFAIL', 'FAIL'],
  'two-masters-die': ['epoch'],
};

/** The text that the class sees, without speaker's notes, tooltips and placeholders. */
function visibleText({ words: { steps, question, why, takeaway }, terms }) {
  const names = terms.map((id) => glossary.terms[id].term);
  return [...Object.values(steps).flat(), question, why, takeaway, ...names].join(' ').replace(/\{\w+\}/g, '');
}

/** Lowercases text and puts one space before each word, so that "FAIL" does not match "PFAIL". */
const spaced = (text) => ` ${text}`.toLowerCase().replace(/[^a-z-]+/g, ' ');

for (const [id, terms] of Object.entries(REQUIRED)) {
  test(`the lesson ${id} shows: ${terms.join(', ')}`, () => {
    const text = spaced(`${visibleText(COURSE.find((lesson) => lesson.id === id))} `);
    const missing = terms.filter((term) => !new RegExp(`${spaced(term).trimEnd()}(e?s)? `).test(text));
    assert.deepEqual(missing, []);
  });
}

const idsIn = (text) => termsIn(text).map(({ id }) => id);

test('a term is found in its listed forms, as a whole word, and by its longest form', () => {
  assert.deepEqual(idsIn('Pings and acks refuted the suspicion timeout.'), [
    'ping',
    'ack',
    'refutation',
    'suspicionTimeout',
  ]);
  assert.deepEqual(idsIn('Push-pull, a ping-req and O(log N).'), ['pushPull', 'indirectProbe', 'logN']);
  assert.deepEqual(idsIn('A node lacks {ping}, keeps typing, and may fail.'), []);
  assert.deepEqual(idsIn('It is marked FAIL.'), ['pfail']);
});

test('a term is marked until it has been in a text that stays on screen', async () => {
  const markdown = [
    '# Terms',
    block('gossip 4\nnodes 4'),
    '## A quorum and a quorum.',
    '- A quorum of replicas',
    '## Replicas send a digest.',
  ].join('\n\n');
  const { lesson } = await load(markdown);
  const marks = (place, slot, text) =>
    splitAtTerms(text, new Set(unexplainedTerms(lesson, place, slot))).flatMap(({ id, text }) => (id ? text : []));
  assert.deepEqual(marks(0, 'headline', 'A quorum and a quorum.'), ['quorum']);
  assert.deepEqual(marks(0, 'slide', 'A quorum of replicas'), ['replicas']);
  assert.deepEqual(marks(1, 'headline', 'Replicas send a digest.'), ['digest']);

  const steps = [{ name: 'a' }, { name: 'b' }];
  const brief = { id: 'brief', terms: [], steps, words: { steps: { a: ['A ping.', 'Done.'], b: 'A ping.' } } };
  assert.ok(unexplainedTerms(brief, 1, 'headline').includes('ping'));
});

for (const language of Object.keys(AVAILABLE_LANGUAGES)) {
  test(`each word form leads to its own term (${language})`, (t) => {
    t.after(() => speak('en'));
    speak(language);
    for (const [id, { forms }] of Object.entries(words.glossary.terms)) {
      for (const form of forms?.split(', ') ?? []) assert.deepEqual(idsIn(form.replace('*', '')), [id], form);
    }
  });
}
