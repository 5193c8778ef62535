import { count, words } from '../../words/words.js';
import { allSay, says } from '../reading.js';

/** Which bit the engine flips in a version. */
const FLIPPED = 2 ** 30;

/** @type {import('../../stage/staging.js').Side[]} */
const SIDES = ['left', 'right', 'right'];
const CARDS = SIDES.map((side, i) => ({ node: i + 1, rows: [{ row: 'update', label: '' }], versions: true, side }));
const ARROW = { row: 'update', label: 'versioned' };
const MESSAGES = { exchange: ARROW, reply: ARROW };
const REJECTED = { label: 'corrupt', rejected: 'rejected' };
const FLIP = {
  does: ['corrupt 1'],
  until: { message: 'any', from: 1 },
  duration: 3,
  view: { traffic: { senders: [1] }, trail: true },
};
const WRITE = 'inject 3 {sushi}';

/**
 * @param {import('../types.js').Moment} moment
 * @param {number} node
 */
const versionAt = ({ tables }, node) => count(tables[node - 1].known[0].version);

/** @type {import('../types.js').Lesson} */
export default {
  id: 'poisoned',
  minutes: 4,
  nextControls: { actions: ['kill', 'restart'], hasCount: false },
  nextActions: ['kill', 'kill', 'kill', 'restart', 'restart', 'restart'],
  nextResult: { ending: 'stuck' },
  terms: ['checksum'],
  nextFrom: 'change',
  // A count would take the corrupt version for the latest write, because it is higher.
  nextView: { cards: CARDS, messages: MESSAGES, isPlain: true },
  nextEndsRun: true,
  words: {
    name: 'Corrupt gossip: Amazon S3',
    goal: 'Follow one corrupted message through a cluster, and judge the ways to recover from it.',
    setup:
      'Three nodes gossip one value and keep the highest version that they see. All hold “{pizza}” as version 1, ' +
      'until a flipped bit in one message raises node 2’s version to over a billion. Then a client writes ' +
      '“{sushi}” to node 3 as version 2.',
    steps: {
      first: 'In 2008, flipped bits took Amazon S3 down. Our simple model gossips one value, and never stops.',
      flip: [
        'A single bit flips in one message from node 1.',
        'One flipped bit turns version 1 into {high} in a message to node 2.',
      ],
      guess: 'Nodes keep the highest version that they see. Node 3, still at 1, writes “{sushi}” as version 2.',
      reject: [
        'Node 3 gossips with node 2.',
        'Version 2 looks older, so node 2 ignores {sushi} and replies with the corrupt version.',
      ],
      change: 'The corrupt version reaches every node, and {sushi} is lost.',
      restart: [
        'An operator wipes node 3.',
        'Wiping node 3 alone fails: its peers never stop gossiping, so they reinfect it.',
      ],
      empty: 'The cure is to clear the gossiped state on all nodes at once: no corrupt copy is left.',
      checksum: [
        'Start over, with checksums. The same bit flips in the same message to node 2.',
        'Starting over with checksums, the same bit flips. Node 2 detects that and discards the message.',
      ],
      end: 'Node 3 writes {sushi} again. No corrupt version got in, so this time it survives.',
    },
    question: 'Which value will the nodes end up with?',
    options: {
      new: 'All have {sushi}',
      old: 'All have {pizza}',
      both: 'Some of each',
    },
    why:
      'Nodes pass on whatever looks newest. In 2008, flipped bits in gossiped server state took Amazon S3 down ' +
      'for hours. Our scenario is a simplified illustration.',
    takeaway: 'Gossip spreads bad data as reliably as good data, so check every message.',
    labels: {
      versioned: '{value} · v{version}',
      corrupt: 'corrupt message',
      rejected: 'rejected by the checksum',
    },
    teacher:
      'On July 20, 2008, a few messages between S3 servers had a single corrupted bit but still parsed. Customer ' +
      'data had checksums; this internal state did not. Amazon had to stop the servers, clear their state, and ' +
      'restart them. The corrupted version number is our illustration, not a detail from that incident. A receiver ' +
      'discards a datagram with a bad checksum, so it is drawn like a lost message. Later gossip makes up for it.',
    next: 'Checksums are off again. Kill all three nodes, then restart them. Is the corrupt version gone?',
    nextAnswer:
      'No. A restart keeps a node’s data, so the corrupt version comes back, and only wiping all three nodes at ' +
      'once removes it.',
  },
  scenario: 'gossip 8; protocol rumor; nodes 3; seed 1; set mode push-pull; set stop never; set checksum off',
  view: {
    places: { 1: [32, 18], 2: [66, 18], 3: [49, 84] },
    upright: { 1: [14, 22], 2: [86, 36], 3: [30, 76] },
    cards: CARDS,
    messages: MESSAGES,
    color: 'plain',
  },
  steps: [
    { name: 'first', does: ['inject 1 {pizza}'], until: '8 rounds', duration: 5 },
    { name: 'flip', on: 'main', ...FLIP },
    { name: 'guess', on: 'main', does: [WRITE], asks: ['new', 'old', 'both'] },
    {
      name: 'reject',
      on: 'main',
      until: { message: 'any', from: 2, to: 3 },
      duration: 4,
      view: { traffic: { nodes: [3] }, trail: true },
    },
    {
      name: 'change',
      on: 'main',
      until: '7500 ms',
      duration: 4,
      reveals: true,
    },
    {
      name: 'restart',
      on: 'main',
      does: ['kill 3', 'restart 3 empty'],
      until: { message: 'any', to: 3 },
      duration: 4,
      view: { traffic: { kinds: [] } },
    },
    { name: 'empty', on: 'main', does: ['kill all', 'restart all empty'] },
    {
      name: 'checksum',
      on: 'safe',
      ...FLIP,
      view: { ...FLIP.view, messages: { exchange: REJECTED, reply: REJECTED } },
    },
    { name: 'end', on: 'safe', does: [WRITE], until: '8 s', duration: 4 },
  ],
  casts: { safe: { knobs: { checksum: 'on', 'resend-corrupt': 'off' } } },
  facts: ({ main }) => ({ high: versionAt(main.change, 1) }),
  picked: ({ main, safe }) =>
    safe.checksum.at === main.flip.at &&
    safe.checksum.frame.delivered === main.flip.frame.delivered - 1 &&
    main.guess.tables.map(({ known }) => known[0].version).join() === [1, FLIPPED + 1, 2].join() &&
    says(main.reject, 3) === words.values.pizza &&
    allSay(main.restart, words.values.pizza),
  answer: ({ main: { change } }) =>
    allSay(change, words.values.sushi) ? 'new' : allSay(change, words.values.pizza) ? 'old' : 'both',
  holds: ({ main, safe }) =>
    [main.first, main.flip, main.change, safe.checksum].every((moment) => allSay(moment, words.values.pizza)) &&
    main.change.tables.every(({ known }) => known.some(({ version }) => version === FLIPPED + 1)) &&
    main.empty.tables.every(({ known }) => known.length === 0) &&
    allSay(safe.end, words.values.sushi),
};
