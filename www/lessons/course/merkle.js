import { count } from '../../words/words.js';
import { allLivingKnow, knows } from '../reading.js';

const DEPTH = 3;
/** The deepest tree that the engine builds. It confirms the formula that the lesson extends to a million leaves. */
const LARGE_DEPTH = 5;
const MILLION_DEPTH = 20;
const TWO_LEVELS = { message: 'hashes', count: 2 };
const TREES = { kind: 'topology', graph: 'merkle', nodes: [1, 2], since: 'write', bars: false, title: '' };
/** Short enough for a bucket on a phone. */
const ENTRIES = 'taco feta kiwi flan udon soba tofu miso naan dal pita pho'.split(' ');

/**
 * Returns the comparisons that find one leaf: the root, then two per level.
 * @param {number} depth
 */
const expectedComparisons = (depth) => 1 + 2 * depth;

/**
 * Counts the hashes compared in a run: the root, then two per message. The last three messages are two digests and
 * the entry.
 * @param {import('../types.js').Take} take
 */
const comparisons = ({ write, repair }) => 1 + 2 * (repair.frame.delivered - write.frame.delivered - 4);

/** @type {import('../types.js').Lesson} */
export default {
  id: 'merkle',
  minutes: 4,
  nextControls: { actions: ['partition', 'inject'] },
  nextActions: ['partition', 'inject 1', 'inject 1'],
  nextResult: { ending: 'stuck' },
  terms: ['merkleTree'],
  nextShow: [{ ...TREES, sinceLast: 'partition' }],
  words: {
    name: 'Merkle trees',
    goal: 'Use a Merkle tree to locate a differing entry, and count the comparisons that it takes.',
    setup:
      'Two replicas each have a binary tree of 15 hashes: 8 leaves hash the entries, and each parent hashes its ' +
      'two children. Exactly one entry differs. The nodes start at the root, and compare both children of every ' +
      'hash that differs.',
    steps: {
      start: 'Two replicas must check that they match, without comparing every entry.',
      parents: 'In a Merkle tree, a leaf hashes a bucket of entries, and a parent hashes its two children.',
      write: 'Node 1 adds {sushi}. Its leaf changes, and so does every hash above it.',
      halves: 'The roots differ, so the nodes compare both children. The right half matches: skip it.',
      leaves: 'Seven comparisons find the leaf: the root, then two per level.',
      repair: [
        'The nodes compare the keys in that one bucket.',
        'Node 1 sends only {sushi}, and the roots match again.',
      ],
      end: 'Here {few} comparisons search {small} leaves. A million leaves would need only {million}.',
    },
    question: 'From the root down, how many comparisons find that leaf?',
    options: {
      one: '1',
      seven: '7',
      eleven: '11',
      all: 'All 15',
    },
    why:
      'Unlike one version number, hashes work even if writes arrive out of order. A matching hash rules out ' +
      'everything below it, so doubling the leaves adds only two comparisons.',
    takeaway: 'A Merkle tree finds a rare difference in few comparisons.',
    teacher:
      'Each level costs a message, and when most entries differ, a list of versions is cheaper. At this size a ' +
      'digest would be cheaper too. Dynamo, Riak and Cassandra’s repair use Merkle trees because they compare ' +
      'millions of keys that any node may write. The hash of an entry’s key picks its bucket, so both nodes use ' +
      'the same one. An empty bucket hashes to 000.',
    next: 'Press Partition, then Inject twice. How many of node 1’s eight leaves change?',
    nextAnswer:
      'Two, one for each new key. A write changes only its key’s leaf and the hashes above it, so the other six ' +
      'leaves still match.',
  },
  scenario:
    'gossip 8; protocol anti-entropy; nodes 2; seed 1; topology lists 1:2; set compare merkle; set merkle-fanout 2; ' +
    `set merkle-depth ${DEPTH}; set keys 20; set latency 50ms`,
  show: [TREES],
  steps: [
    { name: 'start', does: ENTRIES.map((entry) => `inject 1 ${entry}`), until: '3 s', duration: 0.5 },
    { name: 'parents', show: [{ ...TREES, formula: true }] },
    { name: 'write', does: ['inject 1 {sushi}'], asks: ['one', 'seven', 'eleven', 'all'] },
    { name: 'halves', on: 'main', until: TWO_LEVELS, duration: 2 },
    { name: 'leaves', on: 'main', until: TWO_LEVELS, duration: 2, reveals: true },
    { name: 'repair', until: 'all know', duration: 2 },
    { name: 'end', on: 'main' },
  ],
  casts: { large: { knobs: { 'merkle-depth': String(LARGE_DEPTH) } } },
  facts: ({ main }) => ({
    small: count(2 ** DEPTH),
    few: count(comparisons(main)),
    million: count(expectedComparisons(MILLION_DEPTH)),
  }),
  answer: ({ main }) => (comparisons(main) === 7 ? 'seven' : 'all'),
  holds: ({ main, large }) =>
    comparisons(main) === expectedComparisons(DEPTH) &&
    comparisons(large) === expectedComparisons(LARGE_DEPTH) &&
    !knows(main.leaves, 2) &&
    allLivingKnow(main.repair),
};
