// The course teaches the standard terms. tests/page/browser/course.spec.js checks that each lesson displays its `terms`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { COURSE } from '../../../www/lessons/course.js';
import glossary from '../../../www/words/en/glossary.js';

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
