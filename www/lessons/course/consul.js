import { BELIEF } from '../../engine/frame.js';
import { decimal } from '../../words/words.js';

/** @import { Moment, Take, ViewSpec } from '../types.js' */

/** The service runs on nodes 4 and 8. `SERVER` is the one that both clients ask in this seed. */
const [LEADER, SERVER, SURVIVOR, FIRST, SECOND, VICTIM] = [1, 2, 4, 5, 6, 8];
/** The first node to probe node 8 after its crash, in this seed. */
const PROBER = 2;
const SERVICE = 4;

const SERVERS = [LEADER, SERVER, 3];

const CARDS = { kind: 'state', neutral: true, versions: false, alerts: ['critical'], title: '' };
const ENTRIES = { [`service on node ${SURVIVOR}`]: 'survivor', [`service on node ${VICTIM}`]: 'victim' };
const CATALOGS = { ...CARDS, nodes: SERVERS, rowLabels: ENTRIES, title: 'catalog' };
const ROLES = { [LEADER]: 'leader', [SERVER]: 'follower', 3: 'follower' };
const COPIES = { ...CATALOGS, cardLabels: ROLES };
/** What the leader's member list and its catalog say about the node that crashes. */
const RECORDS = {
  ...CARDS,
  nodes: [LEADER],
  rowLabels: { [`node ${VICTIM}`]: 'inList', [`service on node ${VICTIM}`]: 'inCatalog' },
  cardLabels: { [LEADER]: 'about' },
};
/** @type {ViewSpec} */
const CHAIN = {
  kind: 'sequence',
  why: { node: LEADER, about: { node: VICTIM } },
  nodes: [PROBER, LEADER, VICTIM],
  since: 'crash',
  messageKinds: ['ping', 'indirect-ping', 'gossip'],
  nodeLabels: { [LEADER]: 'leader' },
  relative: true,
  weight: 3,
};
const SUSPECTED = /** @type {const} */ ({ kind: 'verdict', peer: VICTIM, belief: 'suspect' });
const DEAD = /** @type {const} */ ({ kind: 'verdict', node: LEADER, peer: VICTIM, belief: 'dead' });
/** @type {ViewSpec} */
const PHASES = {
  kind: 'timeline',
  nodes: [1, 2, 3, 4, 5, 6, 7],
  since: 'crash',
  until: 'end',
  title: 'clock',
  digits: 1,
  spans: [
    { label: 'probe', to: SUSPECTED },
    { label: 'suspicion', from: SUSPECTED, to: DEAD },
    { label: 'dead', from: DEAD },
    { label: 'passing', to: DEAD },
    { label: 'critical', from: DEAD },
  ],
};

/**
 * Returns a step in which an agent looks up the service.
 * @param {string} name
 * @param {number} agent
 * @param {string} [title]
 * @returns {import('../types.js').Step}
 */
const lookup = (name, agent, title = '') => ({
  name,
  on: 'main',
  does: [`ask ${agent} ${SERVICE}`],
  until: { message: 'found', to: agent },
  duration: 3,
  show: [
    {
      ...CARDS,
      title,
      nodes: [agent, SERVER],
      rowLabels: { 'healthy nodes': 'result', ...ENTRIES },
      cardLabels: { [agent]: 'client', [SERVER]: 'server', ask: 'query' },
      messageKinds: ['ask', 'found'],
      messageLabels: { ask: 'dnsQuery', found: 'dnsAnswer' },
      since: name,
    },
  ],
});

/**
 * Returns the nodes in an agent's latest answer, and the server that gave it.
 * @param {Moment} moment
 * @param {number} agent
 */
function answerAt({ tables }, agent) {
  const text = tables[agent - 1].facts.find(([label]) => label === 'Last answer')?.[1] ?? '';
  const [, nodes = '', server] = /on nodes (.*) \(from server (\d+)/.exec(text) ?? [];
  return { nodes, server: Number(server) };
}

/** @param {Take} take */
const delayOf = ({ crash, dead }) => ({ delay: `${decimal((dead.at - crash.from) / 1e6, 1)} s` });

const BOTH = `${SURVIVOR}, ${VICTIM}`;

/** @type {import('../types.js').Lesson} */
export default {
  id: 'consul',
  minutes: 5,
  terms: ['serviceDiscovery', 'membership'],
  words: {
    name: 'Consul: service discovery',
    goal: 'Tell apart what Consul’s gossip does and what its servers’ catalog does when a service is looked up.',
    setup:
      'Eight Consul agents probe each other and gossip about who is alive. Three of them are servers, which answer ' +
      'lookups from a catalog that lists the service “web” on nodes 4 and 8. Node 8 crashes, and node 6 looks up ' +
      '“web” right away.',
    steps: {
      agents: 'Every node runs a Consul agent, as a server or a client, and keeps a member list.',
      catalog: 'Only servers keep the catalog. The service “web” on node 4 is passing (healthy).',
      register: [
        'Node 8 starts “web” too, and registers it.',
        'Node 8 registers “web” too. One server, the leader, copies the entry to the other two.',
      ],
      lookup: [
        'Node 5 looks up “web”.',
        'To look up “web” by DNS, an agent asks a server, which answers from its catalog.',
      ],
      guess: 'Node 8 is about to crash. Right afterward, node 6 will look up “web”.',
      crash: 'Node 8 crashes. Every other agent still thinks that it is alive.',
      stale: ['Node 6 looks up “web”.', 'The answer still includes node 8, because the catalog still says “passing”.'],
      suspect: [
        'The agents keep probing each other.',
        'A probe fails, and gossip tells the leader. A suspicion does not change the catalog.',
      ],
      dead: [
        'Node 8 has a few seconds to refute the suspicion.',
        'Once node 8 is declared dead, the leader marks it “critical” in the catalog.',
      ],
      copy: [
        'The leader replicates the change.',
        'The leader’s rule: “dead” in gossip becomes “critical” in every server’s catalog.',
      ],
      gone: ['Node 6 asks again.', 'Lookups skip critical entries, so the answer is now node 4 alone.'],
      end: 'Lookups returned node 8 for {delay} after it crashed, until it was declared dead.',
    },
    question: 'Which nodes will the lookup return?',
    options: { both: 'Nodes 4 and 8', survivor: 'Only node 4', none: 'None' },
    why:
      'Servers answer from the catalog without checking the node. The leader copies each change with Raft, a ' +
      'consensus protocol, rather than by gossip.',
    takeaway: 'Gossip tracks who is alive; the catalog says what runs where.',
    labels: {
      dnsQuery: 'RPC for a DNS lookup',
      dnsAnswer: 'answer',
      crashed: 'Just after node 8 crashed',
      members: 'Member lists of a server and a client (excerpt)',
      catalog: 'Each server’s catalog',
      leader: 'leader',
      follower: 'follower',
      survivor: 'web on 4',
      victim: 'web on 8',
      register: 'register “web”',
      replicate: 'copy',
      client: 'Client: no catalog',
      server: 'Server’s catalog',
      query: 'Where is “web”?',
      result: 'Nodes',
      about: 'Leader’s view of node 8',
      inList: 'Member list',
      inCatalog: 'Catalog',
      clock: 'Time since node 8 crashed',
      probe: 'Gossip: not noticed yet',
      suspicion: 'Gossip: suspected',
      dead: 'Gossip: dead',
      passing: 'Catalog: passing (returned)',
      critical: 'Catalog: critical (left out)',
    },
    teacher:
      'The servers replicate the catalog with Raft, so a write needs a majority of them. Lookups here work like ' +
      'Consul’s DNS interface: any server answers from its own copy and omits critical instances. Gossip only ' +
      'detects a failed agent; if the service alone fails, its agent’s health check reports that to the servers. ' +
      'The model has no such checks, and every agent starts with one service in the catalog, so node 8’s ' +
      'registration updates an existing entry. A real agent forwards a DNS query to the server as an RPC.',
    slider: {
      label: 'Suspicion timeout (s)',
      result: 'With a timeout of at least {value} s, node 8 stays in the answers for {delay}.',
    },
    next: 'Crash two of the three servers. Do lookups still work? Do registrations?',
  },
  scenario: 'gossip 4; protocol consul; nodes 8; seed 897; set services 4; set suspicion-mult 4',
  view: { traffic: { kinds: [] }, countdowns: false },
  steps: [
    {
      name: 'agents',
      until: '2 rounds',
      show: [
        'stage',
        {
          ...CARDS,
          nodes: [LEADER, FIRST],
          keys: [`node ${SURVIVOR}`, `node ${VICTIM}`],
          messages: 0,
          title: 'members',
        },
      ],
    },
    {
      name: 'catalog',
      show: ['stage', { ...CATALOGS, rowLabels: { [`service on node ${SURVIVOR}`]: 'survivor' } }],
    },
    {
      name: 'register',
      on: 'registration',
      does: [`inject ${VICTIM}`],
      until: '4 know',
      duration: 3,
      show: [
        {
          kind: 'sequence',
          nodes: [VICTIM, ...SERVERS],
          messageKinds: ['register', 'replicate'],
          messageLabels: { register: 'register', replicate: 'replicate' },
          hide: ['timer', 'timeout', 'order', 'command', 'write', 'learn', 'state'],
          nodeLabels: { [LEADER]: 'leader' },
          neutral: true,
          since: 'register',
          until: 'register',
          weight: 2,
        },
        COPIES,
      ],
    },
    lookup('lookup', FIRST),
    {
      name: 'guess',
      on: 'main',
      asks: ['both', 'survivor', 'none'],
      view: { focus: [VICTIM] },
      show: ['stage', CATALOGS],
    },
    { name: 'crash', on: 'main', does: [`kill ${VICTIM}`], until: '1 ms', duration: 1 },
    { ...lookup('stale', SECOND, 'crashed'), reveals: true },
    {
      name: 'suspect',
      on: 'main',
      until: { event: ['belief', 'accused'], node: LEADER, peer: VICTIM },
      duration: 4,
      show: [{ ...CHAIN, until: 'suspect' }, RECORDS],
    },
    {
      name: 'dead',
      on: 'main',
      until: { event: ['belief', 'accused'], node: LEADER, peer: VICTIM },
      duration: 4,
      show: [{ ...CHAIN, until: 'dead' }, RECORDS],
    },
    {
      name: 'copy',
      on: 'main',
      until: '100 ms',
      duration: 0.5,
      show: [
        { kind: 'code', node: LEADER, listing: 'catalog', blocks: ['on member change'], payloads: false, weight: 2 },
        COPIES,
      ],
    },
    lookup('gone', SECOND),
    { name: 'end', on: 'main', until: '2 s', duration: 1, show: [PHASES] },
  ],
  /** In this run, node 8 reaches the leader directly, between two of its heartbeats. */
  casts: { registration: { dice: 7 } },
  // With up to ten nodes, the shortest timeout is this many probe intervals of 1 s.
  slider: { setting: 'suspicion-mult', values: ['2', '3', '4', '6', '8', '12'], initial: '4', facts: delayOf },
  facts: ({ main }) => delayOf(main),
  answer({ main }) {
    const { nodes } = answerAt(main.stale, SECOND);
    return nodes === BOTH ? 'both' : nodes ? 'survivor' : 'none';
  },
  holds: ({ main }) =>
    answerAt(main.lookup, FIRST).nodes === BOTH &&
    answerAt(main.stale, SECOND).nodes === BOTH &&
    main.dead.frame.dead[VICTIM - 1] > 0 &&
    answerAt(main.gone, SECOND).nodes === String(SURVIVOR),
  picked: ({ main }) =>
    [answerAt(main.lookup, FIRST), answerAt(main.stale, SECOND), answerAt(main.gone, SECOND)].every(
      ({ server }) => server === SERVER,
    ) && main.suspect.beliefs[(PROBER - 1) * main.suspect.frame.nodes + VICTIM - 1] === BELIEF.SUSPECT,
};
