/** Free play: the story of a run, with one line for each action or consequence. Keys are the engine's ids. */
import { numbersIn } from '../numbers.js';
import { counterTotal, mergedWrites } from './merge.js';

/** @import { ActionFacts, CountFacts, Nodes } from '../../captions/story-lines.js' */
/** @import { LossCause, QuestionAction, QuestionKind, RefusalCause, Takeover } from '../../engine/generated.js' */

const { count, list } = numbersIn('en-US');

const ROLES = { leader: 'leader', master: 'master', hub: 'server' };
/** @type {Record<string, string>} By the kind of command. The others change a node's machine. */
const ATTEMPTS = {
  inject: 'inject at',
  remove: 'remove the value at',
  kill: 'kill',
  restart: 'restart',
  rolling: 'restart',
  freeze: 'pause',
  thaw: 'resume',
  'add-node': 'add',
  drop: 'drop a message from',
};

/** @type {(number: number, one: string, several: string) => string} */
const by = (number, one, several) => (number === 1 ? one : several);
/** @type {(nodes: Nodes, noun?: string) => string} */
const named = ({ ids, size }, noun = 'node') =>
  ids ? `${noun}${by(size, '', 's')} ${ids}` : `${count(size)} ${noun}s`;

const target = (/** @type {ActionFacts} */ { nodes, role }) => named(nodes, role ? ROLES[role] : undefined);

/**
 * Returns “all 6”, “both servers” or “4 of 5”.
 * @param {CountFacts} facts
 */
function who({ yes, total, noun, hasNoun }) {
  if (yes < total) return `${count(yes)} of ${count(total)}${hasNoun ? ` ${noun}` : ''}`;
  if (total === 1) return `the only ${noun.replace(/s$/, '')}`;
  return `${total === 2 ? 'both' : `all ${count(total)}`}${hasNoun ? ` ${noun}` : ''}`;
}

const have = (/** @type {CountFacts} */ { yes, isPast }) => (isPast ? 'had' : by(yes, 'has', 'have'));
const had = (/** @type {CountFacts} */ { isPast }) => (isPast ? 'had ' : '');

/** @param {CountFacts} facts */
function held(facts) {
  const { value, writes, isRemoval, merge } = facts;
  if (merge) {
    const isAgreed = merge.total !== null && facts.yes === facts.total;
    // A node that lacks this write may show the same word from another one.
    const isBrief = merge.count === 1 && facts.yes < facts.total;
    return `${who(facts)} ${have(facts)} ${isAgreed ? counterTotal(merge) : mergedWrites(merge, isBrief)}`;
  }
  if (isRemoval) return `${who(facts)} ${had(facts)}dropped ${value || 'it'}`;
  if (facts.hasSeveralKeys) return `${who(facts)} ${have(facts)} their share of ${count(writes)} writes`;
  const several = writes === 2 ? `both${facts.total === 2 ? ' writes' : ''}` : `all ${count(writes)} writes`;
  return `${who(facts)} ${have(facts)} ${writes > 1 ? several : value || 'the update'}`;
}

/** @type {(belief: string) => (facts: CountFacts) => string} */
const marked = (belief) => (facts) => {
  const subjects = facts.namesSubjects ? named(facts.subjects) : by(facts.subjects.size, 'it', 'them');
  return `${who(facts)} ${had(facts)}marked ${subjects} ${belief}`;
};

/**
 * Of several nodes, each of the others may watch only some.
 * @param {CountFacts} facts
 */
const detected = (facts) =>
  `${who(facts)} ${had(facts)}detected the failure${facts.namesSubjects ? ` of ${named(facts.subjects)}` : ''}`;

export const storyLines = {
  title: 'Story of this run',
  open: 'Show the story of this run',

  /**
   * @type {Record<
   *   Exclude<QuestionAction, 'start' | 'set' | 'isolate' | 'cut' | 'slow'>
   *     | 'forcedFailover' | 'takeover',
   *   (action: ActionFacts) => string
   * >}
   */
  actions: {
    inject: (a) => `Injected ${a.value || 'an update'} at ${target(a)}`,
    write: (a) => `${a.isItem ? 'Added' : 'Wrote'} ${a.value || 'a value'} at ${target(a)}`,
    remove: (a) => `Removed ${a.value || 'the value'} at ${target(a)}`,
    read: (a) => `Read at ${target(a)}`,
    kill: (a) => `Killed ${target(a)}`,
    restart: (a) => `Restarted ${target(a)}${a.isEmpty ? ' empty' : ''}`,
    pause: (a) => `Paused ${target(a)}`,
    resume: (a) => `Resumed ${target(a)}`,
    partition({ sides }) {
      if (sides.length < 2) return 'Blocked some messages';
      const [one, other] = sides.map((side) => side.ids || named(side));
      return sides.length === 2 ? `Split ${one} from ${other}` : `Split the cluster into ${count(sides.length)} groups`;
    },
    heal: (a) => (a.isPartial ? 'Restored some links' : 'Healed the network'),
    join: (a) => (a.isNew ? `Added ${named(a.nodes)}` : `Told ${target(a)} to join`),
    leave: (a) => `Told ${target(a)} to leave`,
    rolling: (a) => `Began a rolling restart${a.isEmpty ? ' with empty disks' : ''}`,
    failover: (a) => `Told ${target(a)} to fail over`,
    forcedFailover: (a) => `Told ${target(a)} to force a failover`,
    takeover: (a) => `Told ${target(a)} to take over without a vote`,
    repair: (_action) => 'Started a repair',
    'speed-up': (a) => `Ended the slowdown of ${target(a)}`,
  },
  /**
   * What real nodes reported, whoever caused it.
   * @type {Record<'inject' | 'kill' | 'restart' | 'join', (action: ActionFacts) => string>}
   */
  observed: {
    inject: (a) => `${named(a.nodes, 'Node')} wrote ${a.value || 'an update'}`,
    kill: (a) => `${named(a.nodes, 'Node')} stopped`,
    restart: (a) => `${named(a.nodes, 'Node')} restarted`,
    join: (a) => `${named(a.nodes, 'Node')} joined`,
  },
  cutLink: (/** @type {string} */ link) => `Cut link ${link}`,
  restoredLink: (/** @type {string} */ link) => `Restored link ${link}`,
  /** @type {(label: string, isOn: boolean) => string} */
  switched: (label, isOn) => `${label} ${isOn ? 'on' : 'off'}`,
  /** @type {(label: string, value: string) => string} */
  set: (label, value) => `${label} set to ${value}`,
  /** @type {(label: string, nodes: Nodes) => string} */
  ownCommand: (label, nodes) => `${label} at ${named(nodes)}`,
  /** @type {(label: string, nodes: Nodes) => string} */
  commandFor: (label, nodes) => `“${label}” for ${nodes.size ? named(nodes) : 'a node'}`,
  eviction: {
    /** @type {(nodes: number, total: number, members: number) => string} */
    removed: (nodes, total, members) => `${count(nodes)} of ${count(total)} removed ${by(members, 'it', 'them')}`,
    /** @type {(nodes: number, total: number, members: number) => string} */
    addedBack: (nodes, total, members) => `${count(nodes)} of ${count(total)} added ${by(members, 'it', 'them')} back`,
    stays: (/** @type {number} */ members) =>
      by(members, 'it is running and stays a member', 'they are running and stay members'),
  },
  missing: (/** @type {Nodes} */ nodes) => `${named(nodes)} ${by(nodes.size, 'does', 'do')} not exist`,
  /** @type {Record<string, (action: ActionFacts) => string>} By the kind of command. */
  commands: {
    drop: (a) => `Dropped the ${a.value || 'message'} from ${a.nodes.ids} to ${a.peers.ids}`,
    delay: (a) => `Latency from ${named(a.nodes)} to ${named(a.peers)} set to ${a.value}`,
    slow: (a) => `Set ${named(a.nodes)} to take ${a.value} per message`,
    clock: (a) => `Clock change of ${a.value} at ${named(a.nodes)}`,
    drift: (a) => `Clock drift of ${a.value} at ${named(a.nodes)}`,
    corrupt: (a) => `Corrupted the next update from ${named(a.nodes)}`,
  },
  /** @type {(kind: string, nodes: Nodes) => string} */
  tried: (kind, nodes) => `Tried to ${ATTEMPTS[kind] ?? 'change'} ${nodes.size ? named(nodes) : 'a node'}`,
  refused: (/** @type {string} */ cause) => `refused, ${cause}`,
  /** @type {Record<RefusalCause, string>} */
  refusalCauses: {
    'no-node': 'no such node',
    down: 'not running',
    paused: 'already paused',
    'not-paused': 'not paused',
    'not-down': 'not down',
    'no-contact': 'its contact is down',
    'no-message': 'not in flight',
  },
  deadEnd: (/** @type {string} */ reply) => `failed, no answer after “${reply}”`,
  refusedWith: (/** @type {string} */ reply) => `refused with “${reply}”`,
  /** @type {(node: number, reply: string) => string} */
  redirected: (node, reply) => `redirected to node ${node}, “${reply}”`,
  noFalseAlarm: (/** @type {string} */ time) => `no false alarm in ${time}`,
  noFalseDeath: (/** @type {string} */ time) => `no live node marked dead in ${time}`,
  clockStopped: (/** @type {string} */ time) => `stopped at zero, only ${time} back; set the others ahead instead`,
  /** @type {(action: string, state: string) => string} */
  during: (action, state) => `${action} while ${state}`,

  /** @type {Record<QuestionKind, (facts: CountFacts) => string>} */
  states: {
    update: held,
    replicas: held,
    average: (c) => `${who(c)} ${c.isPast ? `${by(c.yes, 'was', 'were')} ` : ''}within 1%`,
    dead: (c) => (c.subjects.size > 1 ? detected(c) : marked('dead')(c)),
    left: (c) => (c.hasLeft ? `${who(c)} ${had(c)}learned of the leave` : marked('gone')(c)),
    back: (c) => (c.countsRings ? `${who(c)} ${have(c)} the new ring` : marked('alive')(c)),
    split: (c) => `${who(c)} ${had(c)}marked the other side dead`,
    members: (c) => `${who(c)} ${c.isPast ? 'saw' : by(c.yes, 'sees', 'see')} every running node`,
    service: (c) => `${who(c)} ${c.isPast ? `${by(c.yes, 'was', 'were')} ` : ''}served`,
    leader: (c) => `${who(c)} ${have(c)} a leader`,
  },
  who,
  /** @type {(state: string, time: string) => string} */
  within: (state, time) => `${state} in ${time}`,
  stuckAt: (/** @type {string} */ tally) => `stuck at ${tally}`,
  stuck: (/** @type {string} */ state) => `stuck, ${state}`,
  caughtUp: (/** @type {Nodes} */ nodes) => `${named(nodes)} caught up`,
  stillDown: (/** @type {Nodes} */ nodes) => `${named(nodes)} ${by(nodes.size, 'is', 'are')} still down`,
  unwatched: (/** @type {Nodes} */ nodes) => `no live node watches ${named(nodes)}`,
  /** By the gap, the reason, or the action that would help. Other obstacles are evident from the lines above. */
  obstacles: /** @type {Record<string, string>} */ ({
    'no-live-nodes': 'no live nodes',
    'update-lost': 'no live node has it',
    'no-majority': 'no majority',
    'too-few-masters': 'too few masters with slots',
    'no-replica': 'no replica',
    'replica-not-synced': 'replica not synced',
    'replica-too-old': 'replica too old',
    'failover-disabled': 'failover is off',
    'mass-lost': 'weight was lost',
    overwritten: 'overwritten',
    'not-staged': 'not in the plan',
    'tombstones-expired': 'tombstones expired',
    'no-link': 'no link leads further',
    'one-way': 'the links are one-way',
    'dead-node': 'a dead node blocks the way',
    'cut-link': 'a cut link blocks the way',
    join: 'needs a new join',
    commit: 'needs a commit',
  }),
  outcomes: { refused: 'failed', unnoticed: 'unnoticed', 'timed-out': 'timed out', unaffected: 'no change' },
  downtime: (/** @type {string} */ time) => `${time} of downtime`,
  unaffected: { leader: 'the leader was unaffected', service: 'the masters were unaffected' },
  /** @param {Takeover} takeover */
  takeover({ node, replaced, role }) {
    if (role === 'leader') return `node ${node} ${node === replaced ? 're-elected' : 'elected'}`;
    return replaced ? `node ${node} replaced ${replaced}` : `node ${node} took over`;
  },

  requests: {
    verdicts: { waiting: 'waiting', acknowledged: 'accepted', fresh: 'fresh', stale: 'stale', failed: 'failed' },
    failedAfter: (/** @type {string} */ time) => `failed after ${time}`,
    nothing: 'nothing',
    /** @type {(values: string, isPartial: boolean) => string} */
    stale: (values, isPartial) => `${isPartial ? 'only ' : ''}${values}, stale`,
    values: (/** @type {number} */ number) => `${count(number)} values`,
  },

  falseDeath: (/** @type {Nodes} */ nodes) =>
    `${named(nodes, nodes.ids ? 'Live node' : 'live node')} ${by(nodes.size, 'was', 'were')} marked dead`,
  /** @param {Takeover} takeover */
  tookOver({ node, replaced, role }) {
    if (role === 'leader') return `Node ${node} was ${node === replaced ? 're-elected' : 'elected'} leader`;
    return replaced ? `Node ${node} replaced master ${replaced}` : `Node ${node} became a master`;
  },
  /** @type {(latest: string, takeovers: number) => string} */
  lastTakeover: (latest, takeovers) => `${latest}, the last of ${count(takeovers)} takeovers`,
  /** @type {(value: string, winner: string) => string} */
  valueLost: (value, winner) => `Lost ${value} to ${winner}`,
  /** @param {string[]} values */
  lostWrites(values) {
    if (values.length > 3) return `${count(values.length)} writes are lost.`;
    return values.length === 1 ? `The write of ${values[0]} is lost.` : `The writes of ${list(values)} are lost.`;
  },
  /** @type {Record<LossCause, (value: string, winner: string) => string>} */
  lossCaptions: {
    version: (value, winner) => `The later write, ${winner}, has won, and ${value} is lost.`,
    timestamp: (value, winner) => `The later timestamp wins: ${winner} stays, and ${value} is lost.`,
    tie: (value, winner) => `Two writes conflict: ${winner} ranks higher, and ${value} is lost.`,
  },
  /** @type {(state: string, time: string) => string} */
  after: (state, time) => `${state} after ${time}`,
  /** @type {(node: number, source: number) => string} */
  joinStalled: (node, source) => `node ${node} cannot finish joining until it reaches node ${source}`,
  ringBlocked: (/** @type {number} */ member) => `the ring cannot change until node ${member} is back`,
  joined: (/** @type {Nodes} */ nodes) => `${named(nodes)} ${by(nodes.size, 'has', 'have')} joined the ring`,
  /** @type {(leader: number, nodes: Nodes) => string} */
  markedCritical: (leader, nodes) => `leader ${leader} marked ${named(nodes)} critical in the catalog`,
  tombstonesExpired: (/** @type {Nodes} */ nodes) => `tombstones expired at ${named(nodes)}`,
  valueReturned: (/** @type {string} */ value) => `deleted ${value} is back`,
  stopped: (/** @type {Nodes} */ nodes) => `${named(nodes)} stopped`,
};
