/**
 * The standard terms. Lessons, the Glossary dialog and docs/glossary.md all read them from here.
 *
 * A lesson marks the first use of a term that has `forms`. These are separated by commas, and `*` stands for any ending.
 * Case matters only for a form in capitals.
 */
export default {
  title: 'Glossary',
  terms: {
    gossip: {
      term: 'gossip protocol',
      definition: 'Each node periodically exchanges information with a few randomly chosen peers.',
    },
    node: { term: 'node', definition: 'One process in the cluster.' },
    update: { term: 'update', definition: 'A new value that one node writes and the others need to learn.' },
    round: { term: 'round', definition: 'One gossip interval, in which each node takes one turn.' },
    seed: { term: 'seed', definition: 'The number that determines every random choice in a run.' },
    branch: {
      term: 'branch',
      definition: 'An alternative history, created when you rewind a run and do something else.',
    },
    run: { term: 'run', definition: 'One simulation, defined by its protocol, settings, seed and actions.' },
    runDigest: { term: 'digest of a run', definition: 'A hash of a run’s state, used to check that a replay matches.' },
    stage: { term: 'stage', definition: 'The area of the page that shows the nodes and their messages.' },
    workbench: {
      term: 'workbench',
      definition: 'The panels around the stage with every setting, the views and a timeline.',
    },
    opening: { term: 'opening', definition: 'The guided exercise with four nodes that the page starts with.' },
    freePlay: { term: 'free play', definition: 'Acting on a cluster outside the opening and the lessons.' },
    verdict: {
      term: 'verdict',
      definition: 'A node’s decision that a peer is dead.',
      forms: 'verdict, verdicts',
    },
    testVerdict: {
      term: 'verdict of a test',
      definition: 'In What if and in grading, the result of a test.',
    },
    rumorMongering: {
      term: 'rumor mongering',
      definition: 'Nodes forward a new update, the rumor, for a limited time. It is hot until they stop.',
      forms: 'rumor, rumors, rumor mongering',
    },
    antiEntropy: {
      term: 'anti-entropy',
      definition: 'Pairs of nodes periodically compare their data and repair any differences.',
      forms: 'anti-entropy',
    },
    convergence: { term: 'convergence', definition: 'All live nodes end up with the same state.', forms: 'converge*' },
    eventualConsistency: {
      term: 'eventual consistency',
      definition: 'Replicas may disagree for a while, but they converge once updates stop.',
      forms: 'eventual consistency, eventually consistent',
    },
    staleRead: {
      term: 'stale read',
      definition: 'A read that misses a write that was acknowledged before the read began.',
      forms: 'stale read, stale reads',
    },
    epidemic: {
      term: 'epidemic protocol',
      definition: 'A protocol in which updates spread from node to node like an infection.',
    },
    exponentialGrowth: {
      term: 'exponential growth',
      definition: 'The number of informed nodes multiplies each round until most have the update.',
    },
    logN: {
      term: 'O(log N)',
      definition: 'Each tenfold increase in cluster size adds about the same number of rounds.',
      forms: 'O(log N)',
    },
    singlePointOfFailure: {
      term: 'single point of failure',
      definition: 'A component whose failure stops the whole system.',
      forms: 'single point of failure',
    },
    redundancy: {
      term: 'redundancy',
      definition: 'An update travels along several paths, so losing one rarely matters.',
    },
    push: { term: 'push', definition: 'A node sends its updates to a peer.', forms: 'push, pushes, pushing' },
    pull: { term: 'pull', definition: 'A node asks a peer for updates.', forms: 'pull, pulls' },
    pushPull: { term: 'push-pull', definition: 'Two nodes exchange updates in both directions.', forms: 'push-pull' },
    fanout: {
      term: 'fanout',
      definition: 'The number of peers a node contacts in a round when it gossips.',
      forms: 'fanout',
    },
    topology: {
      term: 'topology',
      definition: 'The links that determine which nodes can contact each other.',
      forms: 'topology',
    },
    partition: {
      term: 'network partition',
      definition: 'A network failure that splits the cluster into groups that cannot communicate.',
      forms: 'partition, partitions, partitioned, network partition',
    },
    membership: {
      term: 'membership',
      definition: 'Each node’s list of the nodes in the cluster and their status.',
      forms: 'membership, member list, member lists',
    },
    failureDetector: {
      term: 'failure detector',
      definition: 'The part of a protocol that decides when a silent node is declared dead.',
      forms: 'failure detector, failure detectors',
    },
    heartbeat: {
      term: 'heartbeat',
      definition: 'A periodic signal that shows a node is still running.',
      forms: 'heartbeat, heartbeats',
    },
    falsePositive: {
      term: 'false positive',
      definition: 'A live node is wrongly declared dead.',
      forms: 'false positive, false positives',
    },
    indirectProbe: {
      term: 'indirect probe (ping-req)',
      definition: 'A node asks other nodes to ping a peer that did not answer.',
      forms: 'indirect probe, indirect probes, ping-req, ping-reqs',
    },
    incarnation: {
      term: 'incarnation number',
      definition: 'A counter that a node increments to refute a suspicion about itself.',
      forms: 'incarnation, incarnation number',
    },
    phiAccrual: {
      term: 'phi accrual',
      definition: 'A failure detector whose suspicion level, φ, rises the longer a heartbeat is overdue.',
      forms: 'phi accrual, φ',
    },
    digest: {
      term: 'digest',
      definition: 'A short summary of the versions a node holds, sent instead of the data.',
      forms: 'digest, digests',
    },
    merkleTree: {
      term: 'Merkle tree',
      definition: 'A tree of hashes that lets two nodes find differences without sending all their data.',
      forms: 'Merkle tree, Merkle trees',
    },
    crdt: {
      term: 'CRDT',
      definition: 'A conflict-free replicated data type: copies merge to the same result in any order.',
      forms: 'CRDT, CRDTs',
    },
    lastWriterWins: {
      term: 'last writer wins',
      definition: 'A merge rule that keeps the value with the latest timestamp and discards the rest.',
      forms: 'last writer wins',
    },
    tombstone: {
      term: 'tombstone',
      definition: 'A record of a deletion, kept so that the deleted value does not come back.',
      forms: 'tombstone, tombstones',
    },
    checksum: {
      term: 'checksum',
      definition: 'A value computed from a message that lets the receiver detect corruption.',
      forms: 'checksum, checksums',
    },
    gossipStorm: {
      term: 'gossip storm',
      definition: 'Overload causes false positives, which create more gossip and more overload.',
      forms: 'gossip storm',
    },
    consistentHashing: {
      term: 'consistent hashing',
      definition: 'Keys and nodes are placed on a ring, and each key belongs to the next nodes clockwise.',
      forms: 'consistent hashing',
    },
    quorum: {
      term: 'quorum',
      definition: 'The minimum number of nodes that must respond for an operation to succeed.',
      forms: 'quorum, quorums',
    },
    hintedHandoff: {
      term: 'hinted handoff',
      definition: 'Another node keeps writes, called hints, for a replica that is down, and delivers them later.',
      forms: 'hinted handoff, handoff, hints',
    },
    vectorClock: {
      term: 'vector clock',
      definition: 'One counter per writer, used to tell whether two versions conflict.',
      forms: 'vector clock, vector clocks',
    },
    eagerLazyPush: {
      term: 'eager and lazy push',
      definition: 'Eager links carry the update itself; lazy links only announce it.',
      forms: 'eager, lazy',
    },
    failover: {
      term: 'failover',
      definition: 'A replica is promoted to replace a failed master.',
      forms: 'failover, failovers',
    },
    epoch: {
      term: 'epoch',
      definition: 'A counter that orders elections. Each master votes at most once per epoch.',
      forms: 'epoch, epochs',
    },
    pfail: {
      term: 'PFAIL and FAIL',
      definition: 'In Redis, PFAIL is one node’s suspicion. It becomes FAIL when most masters agree.',
      forms: 'PFAIL, FAIL',
    },
    serviceDiscovery: {
      term: 'service discovery',
      definition: 'Finding the nodes that currently run a healthy instance of a service.',
      forms: 'service discovery',
    },
    failureDomain: {
      term: 'failure domain',
      definition: 'A group of machines that can fail together, such as a rack or a zone.',
      forms: 'failure domain, failure domains',
    },
    ping: {
      term: 'ping',
      definition: 'A short message that asks a peer whether it is alive.',
      forms: 'ping, pings, pinged',
    },
    ack: {
      term: 'ack',
      definition: 'An acknowledgment: the reply that confirms a ping or another message.',
      forms: 'ack, acks',
    },
    probe: {
      term: 'probe',
      definition: 'A check on one peer: a node pings it and waits for the ack.',
      forms: 'probe, probes',
    },
    suspicion: {
      term: 'suspicion',
      definition: 'A node’s belief that a silent peer may have crashed. The peer is not yet declared dead.',
      forms: 'suspect*, suspicion, suspicions',
    },
    suspicionTimeout: {
      term: 'suspicion timeout',
      definition: 'The time that a suspected node has to prove it is alive before it is declared dead.',
      forms: 'suspicion timeout, suspicion timer, suspicion timers',
    },
    refutation: {
      term: 'refutation',
      definition: 'A suspected node’s announcement that it is alive, which cancels the suspicion.',
      forms: 'refut*',
    },
    seedNode: {
      term: 'seed node',
      definition: 'An ordinary node whose address a new or restarted node uses to join the cluster.',
      forms: 'seed node, seed nodes',
    },
    piggybacking: {
      term: 'piggybacking',
      definition: 'Attaching updates to messages that are sent anyway, such as pings and acks.',
      forms: 'piggyback*',
    },
    swim: {
      term: 'SWIM',
      definition: 'A membership protocol: nodes detect crashes with pings, and spread the news by gossip.',
      forms: 'SWIM',
    },
    memberlist: {
      term: 'memberlist',
      definition: 'HashiCorp’s implementation of SWIM, which Consul uses.',
      forms: 'memberlist',
    },
    replica: {
      term: 'replica',
      definition:
        'A node that stores a copy of some data. In Redis, a standby that copies one master and can replace it.',
      forms: 'replica, replicas',
    },
    master: {
      term: 'master',
      definition: 'The node whose data others copy: the central server or, in Redis, the owner of a share of the keys.',
      forms: 'master, masters',
    },
    shard: {
      term: 'shard',
      definition: 'One part of the keys, together with the nodes that store it.',
      forms: 'shard, shards',
    },
    hash: {
      term: 'hash',
      definition: 'A short value computed from data. Different data almost always gives a different hash.',
      forms: 'hash, hashes',
    },
    preferenceList: {
      term: 'preference list',
      definition:
        'The nodes that may store a key. Its hash is a position on a ring of nodes, and they follow clockwise.',
      forms: 'preference list, preference lists',
    },
    raft: {
      term: 'Raft',
      definition: 'A protocol by which servers keep one agreed copy: a change counts once most of them have stored it.',
      forms: 'Raft',
    },
    rollout: {
      term: 'rollout',
      definition: 'A rolling restart: the nodes restart one after another, usually to install a new version.',
      forms: 'rollout, rollouts',
    },
    garbageCollection: {
      term: 'garbage collection',
      definition: 'A program’s automatic cleanup of unused memory, which can pause it for seconds.',
      forms: 'garbage collection',
    },
    logScale: {
      term: 'log scale',
      definition: 'An axis on which equal distances stand for equal factors, such as 1, 10, 100.',
      forms: 'log scale',
    },
    leader: {
      term: 'leader',
      definition: 'The one server that the others have elected to decide on changes.',
      forms: 'leader',
    },
    plumtree: {
      term: 'Plumtree',
      definition: 'A broadcast protocol that sends updates along a tree, and repairs the tree by gossip.',
      forms: 'Plumtree',
    },
    consul: {
      term: 'Consul',
      definition: 'A service directory: it tells programs which nodes run a healthy instance of a service.',
      forms: 'Consul',
    },
    redis: {
      term: 'Redis',
      definition: 'An in-memory key-value store. A cluster splits its keys among several masters.',
      forms: 'Redis',
    },
    dynamo: {
      term: 'Dynamo',
      definition: 'Amazon’s key-value store of 2007, built to accept writes even while nodes are down.',
      forms: 'Dynamo',
    },
    cassandra: {
      term: 'Cassandra',
      definition: 'A distributed database whose nodes gossip heartbeats. Each node detects failures on its own.',
      forms: 'Cassandra',
    },
    riak: {
      term: 'Riak',
      definition: 'A distributed key-value store, modeled on Dynamo.',
      forms: 'Riak',
    },
    claimant: { term: 'claimant', definition: 'The one Riak node that plans and commits changes to the ring.' },
    slot: { term: 'slot', definition: 'One of the 16,384 parts into which Redis divides its keys among the masters.' },
    serf: {
      term: 'Serf',
      definition: 'HashiCorp’s layer on top of SWIM, which adds user events and reconnects to failed nodes.',
    },
    lifeguard: {
      term: 'Lifeguard',
      definition: 'Extensions to SWIM that make a slow node less likely to declare healthy peers dead.',
    },
  },
};
