import { factOf } from '../../engine/facts.js';
import { BELIEF } from '../../engine/frame.js';
import { decimal } from '../../words/words.js';
import { wordsOf } from '../takes.js';

/** @import { Moment, StageView, Step, Take } from '../types.js' */

/** The service runs on nodes 4 and 8. In this seed, `SERVER` gets every lookup and is the first to probe node 8. */
const [LEADER, SERVER, SURVIVOR, CLIENT, VICTIM] = [1, 2, 4, 6, 8];
const SERVICE = 4;
const BOTH = `${SURVIVOR},${VICTIM}`;

/** @type {StageView['cards']} */
const CATALOG = [
  {
    node: SERVER,
    title: 'catalog',
    side: 'left',
    rows: [
      { row: 'catalog', about: SURVIVOR, label: 'survivor' },
      { row: 'catalog', about: VICTIM, label: 'victim' },
    ],
  },
];
const TAGS = { [LEADER]: 'leader', [SURVIVOR]: 'runsApi', [VICTIM]: 'runsApi' };
const RAFT = { row: 'catalog', about: VICTIM, label: 'raft', only: true, distinctAs: 'Raft' };
const VERDICT = {
  row: 'member',
  about: VICTIM,
  label: 'entry',
  values: { suspect: 'suspected', dead: 'dead' },
  only: true,
};

/**
 * Returns a step in which the client looks up the service.
 * @param {string} name
 * @returns {Step}
 */
const lookup = (name) => ({
  name,
  on: 'main',
  does: [`ask ${CLIENT} ${SERVICE}`],
  until: { message: 'found', to: CLIENT },
  duration: 3,
  view: { dim: [LEADER, 3, 5, 7], traffic: { kinds: ['ask', 'found'], nodes: [CLIENT] } },
});

/** @type {(belief: 'suspect' | 'dead') => Step['until']} */
const leaderBelieves = (belief) => ({ event: ['belief', 'accused'], belief, node: LEADER, peer: VICTIM });

/** @param {Moment} moment */
const answerOf = ({ tables }) => factOf(tables[CLIENT - 1], 'last-answer');
/** @param {Moment} moment */
const namedIn = (moment) => answerOf(moment)?.nodes.join() ?? '';

/** From the crash until the leader changes the catalog, in seconds. */
const delayOf = (/** @type {Take} */ { guess, dead }) => (dead.at - guess.from) / 1e6;

/** @type {import('../types.js').Lesson} */
const lesson = {
  id: 'consul',
  minutes: 4,
  terms: ['serviceDiscovery', 'membership'],
  nextIn: 'slider',
  words: {
    name: 'Consul: service discovery',
    goal: 'Distinguish the roles of Consul’s gossip and its catalog in looking up a service.',
    setup:
      'Eight Consul agents probe each other and gossip about who is alive. Three of them are servers, which ' +
      'answer lookups from a catalog that lists the service “api” on nodes 4 and 8. Node 8 crashes, and node 6 ' +
      'looks up “api” right away.',
    steps: {
      lookup: [
        'Node 6 needs the service “api”. It asks a server where that runs.',
        'Three Consul nodes, the servers, keep a catalog of what runs where. Node 6 asks for “api”.',
      ],
      guess: 'Node 8 crashes. Right afterward, node 6 will ask again.',
      stale: ['Node 6 asks again.', 'Node 8 has crashed, but the answer still includes it.'],
      suspect: [
        'All nodes ping each other in the background. Watch node 2.',
        'All nodes ping each other. Node 2 gets no ack, so it gossips a suspicion and starts a timer.',
      ],
      dead: [
        'The timer starts long, because node 2 alone may be wrong. A live node would refute this.',
        'Others’ pings fail too, so a mistake is unlikely: the timer drops from 24 s to 4 s, and ends.',
      ],
      copy: 'Told “8 dead”, the leader marks “api” on 8 critical (unhealthy). Raft tells the other servers.',
      gone: ['Node 6 asks once more.', 'The next answer names only node 4.'],
      end: 'It took {probe} for a ping to fail, and then the shortest timeout: {delay} of stale answers.',
    },
    question: 'Which nodes will the answer name?',
    options: {
      both: 'Nodes 4 and 8',
      survivor: 'Only node 4',
      none: 'None',
    },
    why:
      'Servers answer from the catalog without checking the node. The leader copies each change with Raft, which, ' +
      'unlike gossip, makes the servers agree on it before it counts.',
    takeaway: 'Gossip tracks who is alive; the catalog says what runs where.',
    labels: {
      catalog: 'Catalog',
      survivor: 'api on 4',
      victim: 'api on 8',
      leader: 'leader',
      runsApi: 'runs “api”',
      query: 'where is “api”?',
      suspected: 'suspected',
      dead: 'dead',
      entry: '8 {value}',
      raft: 'Raft: 8 {value}',
      suspicion: 'suspicion',
      delay: '{delay}',
      stale: 'of stale answers',
      survives: 'stays in the answers',
      dropped: 'is wrongly declared dead',
    },
    teacher:
      'Every node runs a Consul agent and gossips, but only the servers keep the catalog. They replicate it ' +
      'with Raft, so a write needs a majority of them. Lookups here work like Consul’s DNS interface: any ' +
      'server answers from its own copy and omits critical instances. Gossip only detects a failed agent; if ' +
      'the service alone fails, its agent’s health check reports that to the servers. The model has no such ' +
      'checks. The stage draws only the messages that matter; node 2 also asks other nodes to ping node 8 ' +
      'before it suspects it.',
    slider: {
      label: 'Shortest timeout (s)',
      result: 'With {value} s, answers are stale for {delay}. A node that only pauses for 6 s {fate}.',
    },
    next: 'Drag the slider to the shortest timeout that a node survives if it only pauses.',
    nextAnswer:
      '3 s on this slider. A shorter timeout corrects the answers sooner, but runs out before the paused node can ' +
      'resume and refute the suspicion.',
  },
  scenario:
    'gossip 8; protocol consul; nodes 8; seed 14048; set services 4; set suspicion-mult 4; set latency 20ms..30ms',
  view: {
    places: { 1: [54, 10], 2: [31, 27], 3: [77, 27], 8: [17, 74], 6: [36, 84], 5: [54, 84], 7: [72, 84], 4: [89, 74] },
    upright: { 1: [42, 6], 2: [68, 38], 3: [88, 6], 8: [14, 68], 6: [36, 93], 5: [62, 93], 7: [88, 93], 4: [87, 56] },
    about: VICTIM,
    tags: TAGS,
    cards: CATALOG,
    timers: [{ node: SERVER, id: 'suspicion', subject: VICTIM, label: 'suspicion', side: ['above', 'right'] }],
    messages: {
      ask: { label: 'query' },
      found: { row: 'healthy-nodes' },
      ping: { to: [VICTIM] },
      gossip: { ...VERDICT, to: [LEADER, 3, 4, 5, 6, 7] },
    },
    traffic: { kinds: [] },
    trail: true,
    badges: false,
    countdowns: false,
  },
  steps: [
    lookup('lookup'),
    {
      name: 'guess',
      on: 'main',
      does: [`kill ${VICTIM}`],
      asks: ['both', 'survivor', 'none'],
      view: { dim: [LEADER, 3, 5, 7] },
    },
    { ...lookup('stale'), reveals: true },
    {
      name: 'suspect',
      on: 'main',
      until: leaderBelieves('suspect'),
      duration: 5,
      view: { traffic: { kinds: ['ping', 'gossip'], senders: [SERVER] }, badges: true },
    },
    {
      name: 'dead',
      on: 'main',
      until: leaderBelieves('dead'),
      duration: 5,
      view: { badges: true },
    },
    {
      name: 'copy',
      on: 'main',
      until: '60 ms',
      duration: 3,
      view: {
        dim: [4, 5, 6, 7],
        // The clients' roles would crowd the notes on their timers.
        tags: { ...TAGS, 5: '', 6: '', 7: '' },
        // The gossip that told the leader stays on screen, where its label would be taken for Raft's.
        messages: { gossip: { label: '' }, replicate: RAFT },
        traffic: { kinds: ['replicate'] },
        badges: true,
      },
    },
    lookup('gone'),
    {
      name: 'end',
      on: ['main', 'paused'],
      until: '15 s',
      duration: 0.5,
      view: { headline: { value: 'delay', note: 'stale', at: [54, 50], upright: [50, 66] }, trail: false },
    },
  ],
  casts: { paused: { commands: [`1s freeze ${VICTIM}`, `7s thaw ${VICTIM}`] } },
  // With up to ten nodes, the shortest timeout is this many probe intervals of 1 s.
  slider: {
    setting: 'suspicion-mult',
    values: ['2', '3', '4', '6', '8', '12'],
    initial: '4',
    casts: ['paused'],
    measure: (take, { paused }) => ({ delay: delayOf(take), falseDeaths: paused.end.frame.falsely_accused }),
    goal: { holds: ({ falseDeaths }) => falseDeaths === 0, only: 'lowest' },
    claim: { delay: 'rises', falseDeaths: 'falls' },
    facts: (_, { delay, falseDeaths }) => ({
      delay: `${decimal(delay, 1)} s`,
      fate: wordsOf(lesson).labels?.[falseDeaths > 0 ? 'dropped' : 'survives'] ?? '',
    }),
  },
  facts: ({ main }) => ({
    delay: `${decimal(delayOf(main), 1)} s`,
    probe: `${decimal((main.suspect.at - main.guess.from) / 1e6, 1)} s`,
  }),
  answer: ({ main }) => (namedIn(main.stale) === BOTH ? 'both' : namedIn(main.stale) ? 'survivor' : 'none'),
  holds: ({ main }) =>
    namedIn(main.lookup) === BOTH &&
    namedIn(main.stale) === BOTH &&
    main.dead.frame.dead[VICTIM - 1] > 0 &&
    namedIn(main.gone) === String(SURVIVOR),
  picked: ({ main }) =>
    [main.lookup, main.stale, main.gone].every((moment) => answerOf(moment)?.node === SERVER) &&
    main.suspect.beliefs[(SERVER - 1) * main.suspect.frame.nodes + VICTIM - 1] === BELIEF.SUSPECT &&
    main.suspect.frame.suspect[VICTIM - 1] <= 3 &&
    // The leader hears the verdict before its own timer runs out.
    main.dead.at - main.suspect.at < 4e6 &&
    main.dead.frame.dead[VICTIM - 1] === 2,
};

export default lesson;
