/** The Sequence view, "Why does it believe this?" and dropping a message. */

/** @typedef {(...parts: (number | string)[]) => string} Phrase */

export const sequence = {
  title: 'Sequence diagram',
  others: 'others',
  empty: 'No recent messages between these nodes.',
  verdicts: {
    /** @type {Phrase} */
    unknown: (node, peer) => `${node} forgets ${peer}`,
    /** @type {Phrase} */
    alive: (node, peer) => `${node} marks ${peer} alive`,
    /** @type {Phrase} */
    suspect: (node, peer) => `${node} suspects ${peer}`,
    /** @type {Phrase} */
    dead: (node, peer) => `${node} declares ${peer} dead`,
    /** @type {Phrase} */
    left: (node, peer) => `${node} learns that ${peer} left`,
  },
  process: {
    /** @type {Phrase} */
    crash: (node) => `${node} crashes`,
    /** @type {Phrase} */
    leave: (node) => `${node} shuts down`,
    /** @type {Phrase} */
    join: (node) => `${node} starts`,
    /** @type {Phrase} */
    restart: (node) => `${node} restarts`,
    /** @type {Phrase} */
    wipe: (node) => `${node} restarts empty`,
    /** @type {Phrase} */
    pause: (node) => `${node} pauses`,
    /** @type {Phrase} */
    resume: (node) => `${node} resumes`,
  },
  carried: {
    /** @type {Phrase} */
    alive: (node) => `${node} alive`,
    /** @type {Phrase} */
    suspect: (node) => `${node} suspected`,
    /** @type {Phrase} */
    dead: (node) => `${node} dead`,
    /** @type {Phrase} */
    left: (node) => `${node} left`,
  },
  reasons: {
    /** @type {Phrase} */
    phi: (node, peer, threshold) => `Node ${node} got no new heartbeat from node ${peer}, so φ reached ${threshold}.`,
    /** @type {Phrase} */
    disconnected: (node, peer) => `Node ${node} lost its connection to node ${peer}.`,
    /** @type {Phrase} */
    repaired: (node, peer) => `Anti-entropy brought it from node ${peer} to node ${node}.`,
    /** @type {Phrase} */
    unanswered: (node, peer) => `Node ${node} got no answer from node ${peer} in time.`,
    /** @type {Phrase} */
    silent: (node, peer) => `Node ${node} had no news of node ${peer} for too long.`,
    /** @type {(name: string, sender: number, delay: string) => string} */
    blocked: (name, sender, delay) =>
      `Node ${sender}’s ${name} waited at a partition and ${delay ? `came ${delay} late` : 'did not arrive in time'}.`,
    /** @type {(name: string, sender: number, resends: number, delay: string) => string} */
    resent: (name, sender, resends, delay) =>
      `Node ${sender}’s ${name} was resent ${resends === 1 ? 'once' : `${resends} times`} and ${delay ? `came ${delay} late` : 'did not arrive in time'}.`,
  },
  deliveries: {
    pending: 'in flight',
    delivered: 'delivered',
    lost: 'lost',
    down: 'not delivered (node down)',
    cut: 'blocked',
    full: 'queue full',
    dropped: 'dropped',
    closed: 'connection closed',
    waiting: 'waiting',
  },
  noAnswer: 'no answer',
  /** @param {number} count */
  resent: (count) => (count === 1 ? 'resent' : `resent ${count} times`),
  /** @param {string} delay */
  waited: (delay) => `waited ${delay}`,
  /** @param {string} delay */
  late: (delay) => `${delay} late`,
  /** @type {Phrase} */
  withNoun: (phrase) => `node ${phrase}`,
  /** @type {Phrase} */
  announcesLeave: (node) => `${node} leaves`,
  /** @type {Phrase} */
  refutes: (node) => `${node} refutes`,
  /** @type {Phrase} */
  update: (name) => `update ${name}`,
  /** @type {Phrase} */
  write: (node, value) => `${node} writes ${value}`,
  /** @type {Phrase} */
  learn: (node, value) => `${node} learns ${value}`,
  /** @type {Phrase} */
  disconnect: (node, peer) => `connection ${node}–${peer} closed`,
  /** @type {Phrase} */
  takeover: (node, peer) => `${node} takes over from ${peer}`,
  /** @type {Phrase} */
  silence: (time) => `silence: ${time}`,
  /** @type {Phrase} */
  later: (time) => `${time} later`,
  /** @type {Phrase} */
  attempts: (node, count) => `${count} ${count === 1 ? 'attempt' : 'attempts'} to update node ${node} failed.`,
  /** @type {Phrase} */
  noAttempts: (node) => `No node has sent the update to node ${node} since then.`,
  /** @type {Phrase} */
  unnoticed: (node) => `Node ${node} has not detected the failure yet.`,
  /** @type {Phrase} */
  initial: (node) => `Node ${node} started with this belief, and nothing has changed it.`,
  sinceCrash: (/** @type {number} */ node) => `Times count from the crash of node ${node}.`,
  sinceStart: 'Times count from the start of the run.',
  truncated: 'The chain is too long to trace back to its start.',
};

export const why = {
  belief: 'Belief',
  replaying: 'Replaying the run',
  /** @type {Phrase} */
  nothing: (node) => `Node ${node} has no value or belief to explain.`,
  /** @type {Phrase} */
  dropped: (name, from, to) => `You dropped the ${name} from node ${from} to node ${to}.`,
  questions: {
    /** @type {Phrase} */
    unknown: (node, peer) => `Why does node ${node} not list node ${peer}?`,
    /** @type {Phrase} */
    alive: (node, peer) => `Why does node ${node} believe node ${peer} is alive?`,
    /** @type {Phrase} */
    suspect: (node, peer) => `Why does node ${node} suspect node ${peer}?`,
    /** @type {Phrase} */
    dead: (node, peer) => `Why does node ${node} believe node ${peer} is dead?`,
    /** @type {Phrase} */
    left: (node, peer) => `Why does node ${node} believe node ${peer} has left?`,
    /** @type {Phrase} */
    has: (node, value) => `Why does node ${node} have ${value}?`,
    /** @type {Phrase} */
    lacks: (node, value) => `Why is node ${node} missing ${value}?`,
  },
  claims: {
    /** @type {Phrase} */
    unknown: (node) => `Node ${node} is unknown`,
    /** @type {Phrase} */
    alive: (node) => `Node ${node} is alive`,
    /** @type {Phrase} */
    suspect: (node) => `Node ${node} is suspect`,
    /** @type {Phrase} */
    dead: (node) => `Node ${node} is dead`,
    /** @type {Phrase} */
    left: (node) => `Node ${node} has left`,
    /** @type {Phrase} */
    has: (value) => `Has ${value}`,
    /** @type {Phrase} */
    lacks: (value) => `Missing ${value}`,
  },
};

export const traceActions = {
  why: ['Why?', 'trace a belief of the selected node to its causes'],
  drop: ['Drop this message', 'drop the selected message and see what happens without it'],
};
