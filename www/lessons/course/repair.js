import { bytes } from '../../words/words.js';
import { allLivingKnow, knows } from '../reading.js';

/** A digest with one version: the IP, UDP and message headers, a writer and a number. */
const ONE_VERSION_BYTES = 20 + 8 + 4 + 8;

const CARDS = { kind: 'state', nodes: [1, 2], sections: ['data'], inFlight: false, since: 'write', title: '' };
/** A card's title is its version, which would answer the question. */
const UNTITLED = [{ ...CARDS, cardTitles: false }];

/** @param {string[]} dishes */
const write = (dishes) => dishes.map((dish) => `inject 1 {${dish}}`);

const ADDITIONS = write(['sushi', 'paella']);

/** @param {import('../types.js').Take} take */
const repairBytes = ({ start, delta, full = delta }) => full.frame.bytes - start.frame.bytes;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'repair',
  minutes: 3,
  nextControls: { actions: ['partition', 'inject'] },
  nextActions: ['partition', 'inject 1', 'inject 1', 'heal'],
  terms: ['digest', 'antiEntropy'],
  nextShow: [{ ...CARDS, sinceLast: 'action' }],
  words: {
    name: 'Anti-entropy with digests',
    goal: 'Work out what two replicas must tell each other to find the entries that one of them lacks.',
    setup:
      'Node 1 is the only writer. It numbers its entries 1, 2, 3 and so on, and always sends them in order. Node ' +
      '1 has seven entries and node 2 has five, but node 1 does not know what node 2 has.',
    steps: {
      start: [
        'Node 1 writes five entries, each with the next version number.',
        'Two replicas hold the same five entries, numbered by version.',
      ],
      full: [
        'Node 1 adds two entries. To repair node 2, it could send everything.',
        'Node 1 added two entries. Sending all seven repairs node 2, but costs {fullBytes}.',
      ],
      write: 'Can it be cheaper? Node 1, the only writer, has versions 1 to 7. Node 2 has 1 to 5.',
      digest: 'Node 1 opens with a digest: its latest version number.',
      request: 'One number is enough: “version 5” means that node 2 has all of 1 to 5.',
      delta: ['Node 1 sends the missing entries.', 'One version number told node 1 which two entries to send.'],
      end: 'The repair took three messages, and {bytes} instead of {fullBytes}.',
    },
    question: 'What is the shortest message that tells node 1 what to send?',
    options: {
      one: 'One number',
      bit: '“I am behind”',
      five: 'Five numbers',
    },
    why:
      '“I am behind” does not say how far. A writer sends its updates in order, so one number per writer describes ' +
      'all that a replica has.',
    takeaway: 'Compare versions first, then send only what is missing.',
    teacher:
      'Cassandra calls these three messages SYN, ACK and ACK2. A real digest lists one version per node, and the ' +
      'second message can carry data too (Scuttlebutt: van Renesse et al. 2008). This works because each entry ' +
      'has a single writer. Here an entry is 1 kB, and only node 1 starts exchanges.',
    next: 'Press Partition, Inject twice, then Heal. Which version does each digest name?',
    nextAnswer:
      'Node 1’s digest names version 9, and node 2’s names version 7. So node 1 sends only the two new entries, 8 ' +
      'and 9.',
  },
  scenario:
    'gossip 8; protocol anti-entropy; nodes 2; seed 1; topology lists 1:2; set compare versions; set keys 16; ' +
    'set value-bytes 1000; set latency 100ms',
  show: [CARDS],
  steps: [
    {
      name: 'start',
      does: write(['pizza', 'pasta', 'tacos', 'curry', 'ramen']),
      until: 'all know',
      duration: 2,
      show: UNTITLED,
    },
    { name: 'full', on: 'full', does: ADDITIONS, until: 'all know', duration: 2, show: [{ ...UNTITLED[0], since: 'full' }] },
    { name: 'write', on: 'main', does: ADDITIONS, asks: ['bit', 'one', 'five'], show: UNTITLED },
    { name: 'digest', on: 'main', until: { message: 'digest', from: 1 }, duration: 1 },
    { name: 'request', on: 'main', until: { message: 'digest', from: 2 }, duration: 1, reveals: true },
    { name: 'delta', on: 'main', until: 'all know', duration: 1 },
    { name: 'end', on: 'main' },
  ],
  casts: { full: { knobs: { compare: 'full', mode: 'push' } } },
  facts: ({ main, full }) => ({ bytes: bytes(repairBytes(main)), fullBytes: bytes(repairBytes(full)) }),
  // Node 2's request is sent as the digest arrives, so that step pays for both.
  answer: ({ main: { write, digest } }) =>
    digest.frame.bytes - write.frame.bytes === 2 * ONE_VERSION_BYTES ? 'one' : 'five',
  holds: ({ main, full }) =>
    !knows(main.request, 2) &&
    allLivingKnow(main.delta) &&
    main.delta.frame.sent - main.write.frame.sent === 3 &&
    repairBytes(main) < repairBytes(full) / 2,
};
