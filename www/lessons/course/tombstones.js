import { count, words } from '../../words/words.js';
import { valuesOf } from '../reading.js';

const NODES = [1, 2, 3, 4];

const HISTORY = { kind: 'history', nodes: NODES, until: 54_000_000 };
/** @param {string} since */
const copies = (since) => [{ ...HISTORY, copies: true, since }];

/**
 * Counts the nodes that hold node 1's value, undeleted.
 * @param {import('../types.js').Moment} moment
 */
const holders = (moment) => valuesOf(moment).filter((value) => value === words.values.pizza).length;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'tombstones',
  minutes: 3,
  terms: ['tombstone'],
  nextIn: 'slider',
  words: {
    name: 'Deletes and tombstones',
    goal: 'Explain how replicas record a delete, and decide how long they must keep that record.',
    setup:
      'Four nodes hold {pizza} and regularly compare their data. Node 4 crashes, and the others replace {pizza} ' +
      'with a deletion marker, which they discard after 20 seconds. After 30 seconds, node 4 restarts with its old ' +
      'disk.',
    steps: {
      value: 'Node 1 writes {pizza}, and anti-entropy copies it to every node.',
      delete: [
        'Node 4 crashes, and node 1 deletes {pizza}.',
        'Node 4 is down. Node 1 deletes {pizza}, and a deletion marker, or tombstone, spreads.',
      ],
      forget: 'To save space, nodes discard the tombstone 20 seconds after the delete, leaving no data.',
      guess: 'Node 4 is about to restart, with {pizza} still on its disk.',
      zombie: [
        'Node 4 restarts and compares its data with the others.',
        'Node 4 passes {pizza} on, and no tombstone stops it. It is back on all {holders} nodes.',
      ],
      end: 'Kept longer, tombstones outlast the outage, and node 4 deletes {pizza} too.',
    },
    question: 'Which nodes will end up with {pizza}?',
    options: {
      none: 'None',
      one: 'Only node 4',
      all: 'All four',
    },
    why:
      'Without a tombstone, a node that deleted a value looks just like one that never received it. Anti-entropy ' +
      'then copies the old value back.',
    takeaway: 'Keep tombstones longer than any outage plus its repair.',
    teacher:
      'By default, Cassandra keeps tombstones for ten days and expects a repair within that time. A node that ' +
      'has been away longer should be wiped before it rejoins.',
    slider: {
      label: 'Keep tombstones for',
      result: 'Node 4 is down for 30 s. With tombstones kept for {value}, {pizza} ends up on {holders} of 4 nodes.',
    },
    next: 'Drag the slider to the shortest time that keeps {pizza} deleted.',
    nextAnswer:
      '35 s on this slider. A tombstone must outlast node 4’s 30 s of downtime, and then the time that anti-entropy ' +
      'takes to reach it.',
  },
  scenario:
    'gossip 8; protocol anti-entropy; nodes 4; seed 12160; set merge tombstones; set grace 20s; set interval 2s',
  show: [HISTORY],
  steps: [
    { name: 'value', does: ['inject 1 {pizza}'], until: '10 s', duration: 3, show: copies('value') },
    { name: 'delete', does: ['kill 4', 'remove 1'], until: '10 s', duration: 3, show: copies('delete') },
    { name: 'forget', until: '20 s', duration: 4 },
    { name: 'guess', asks: ['none', 'one', 'all'] },
    { name: 'zombie', does: ['restart 4'], until: '14 s', duration: 4, reveals: true, show: copies('zombie') },
    { name: 'end', on: 'kept', show: copies('zombie') },
  ],
  casts: { kept: { knobs: { grace: '60s' } } },
  slider: {
    setting: 'grace',
    values: ['15s', '20s', '25s', '30s', '35s', '45s', '60s'],
    initial: '60s',
    measure: ({ zombie }) => ({ holders: holders(zombie) }),
    goal: { holds: (typical) => typical.holders === 0, only: 'lowest' },
    claim: { holders: 'falls' },
    facts: ({ zombie }) => ({ holders: count(holders(zombie)) }),
  },
  facts: ({ main }) => ({ holders: count(holders(main.zombie)) }),
  answer: ({ main }) => ['none', 'one'][holders(main.zombie)] ?? 'all',
  holds: ({ main, kept }) =>
    [main.value, main.delete, main.forget, main.zombie, kept.zombie].map(holders).join() === '4,1,1,4,0',
};
