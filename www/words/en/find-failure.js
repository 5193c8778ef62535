/** Find a failure: its actions, its choices, and the steps of a failure. */
import { numbersIn } from '../numbers.js';

/** @import { Counterexample, FailureStep, FaultKind } from '../../engine/generated.js' */

const { count, list, plural } = numbersIn('en-US');

/** @param {number[]} ids */
const named = (ids) => `${ids.length === 1 ? 'node' : 'nodes'} ${list(ids.map(String))}`;
/** @type {(ids: number[], one: string, many: string) => string} */
const subject = (ids, one, many) => (ids.length === 1 ? `Node ${ids} ${one}` : `Nodes ${list(ids)} ${many}`);

export const findFailureActions = {
  findFailure: ['Find a failure', 'search for a short run that breaks a promise of this protocol'],
  startSearch: ['Search', 'try random schedules of these faults'],
  cancelSearch: ['Cancel', 'stop the search'],
  keepFailure: ['Keep this run', 'go on with this run instead of your own'],
  closeSearch: ['Close', 'close Find a failure'],
};

const faults = {
  crash: 'Crashes',
  partition: 'Partitions',
  loss: 'Packet loss',
  pause: 'Pauses',
  clock: 'Clock jumps',
};

/** @param {FaultKind[]} kinds */
const faultList = (kinds) => list(kinds.map((kind) => faults[kind].toLowerCase()));

/**
 * Returns the sentences with which each kind of fault begins and ends.
 * @param {FailureStep} step
 */
const faultSteps = ({ nodes, amount }) => ({
  crash: [subject(nodes, 'crashes', 'crash'), subject(nodes, 'restarts', 'restart')],
  partition: [`A partition cuts off ${named(nodes)}`, 'The partition heals'],
  loss: [`The network loses ${amount}% of packets`, 'The extra packet loss ends'],
  pause: [subject(nodes, 'pauses', 'pause'), subject(nodes, 'resumes', 'resume')],
  clock: [
    `The clock gains ${Number(amount) / 60}\u00a0min on ${named(nodes)}`,
    `The clock is set back on ${named(nodes)}`,
  ],
});

export const findFailure = {
  promise: 'Promise to break',
  promises: {
    'fresh-reads': 'A read returns the latest acknowledged write',
    'no-false-death': 'Only a crashed node is declared dead',
    delivery: 'Every live node gets the update',
  },
  faultsToTry: 'Faults to try',
  faults,
  noPromise: 'This protocol makes none of the promises that the search can test.',
  noFaults: 'Choose at least one kind of fault.',
  resized: (/** @type {number} */ nodes) => `The search uses a smaller cluster, of ${count(nodes)} nodes.`,
  progress: (/** @type {number} */ tried, /** @type {number} */ all) =>
    `Tried ${count(tried)} of ${count(all)} schedules`,
  nothing: (/** @type {number} */ schedules, /** @type {FaultKind[]} */ kinds) =>
    `No failure in ${count(schedules)} schedules of ${faultList(kinds)}. That is not a proof.`,
  searchWith: (/** @type {FaultKind[]} */ kinds) => `Add ${faultList(kinds)}`,

  title: (/** @type {FailureStep[]} */ steps) =>
    steps.some(({ fault }) => fault)
      ? `A failure in ${plural(steps.length, { one: '# command', other: '# commands' })}`
      : 'A failure without any added fault',
  confirmed: 'These commands also fail with the next two seeds.',
  rare: 'This failure depends on the seed.',
  /** @param {FailureStep} step */
  step(step) {
    const { action, fault, nodes, value } = step;
    if (fault) return faultSteps(step)[fault][action === 'begin' ? 0 : 1];
    if (action === 'inject') return `Node ${nodes} gets an update`;
    return `A client ${action === 'read' ? 'reads' : `writes ${value ?? 'a value'}`} through ${named(nodes)}`;
  },
  stored: (/** @type {FailureStep} */ { nodes, value }, /** @type {number[]} */ holders) =>
    `Node ${nodes} acknowledges ${value ?? 'a write'}${holders.length > 0 ? `, stored on ${named(holders)}` : ''}`,
  stamped: (/** @type {FailureStep} */ { nodes, value }, /** @type {string} */ time) =>
    `Node ${nodes} writes ${value}, stamped ${time}`,
  /** @type {(...writes: { value: string, time: string }[]) => string} */
  laterTimestamp: (winner, loser) =>
    `The highest timestamp wins: ${winner.value}’s ${winner.time} beats ${loser.time}.`,
  believesDown: (/** @type {number} */ node, /** @type {number[]} */ ids) =>
    `Node ${node} considers ${named(ids)} down.`,
  repliers: (/** @type {number[]} */ ids) => `The read heard only from ${named(ids)}.`,
  fallbacks: (/** @type {number[]} */ ids) => `Only fallbacks on ${named(ids)} replied.`,
  notes: { clock: (/** @type {number} */ minutes) => `clock +${minutes} min`, unread: 'not read' },
  intro: (/** @type {string} */ promise) => `This run breaks a promise: “${promise}.”`,
  altered: 'You changed this run. These commands still follow:',
  unexplained: 'The search does not find this run again, so it opens without its explanation.',
  limited: 'Some runs reached a limit of the simulator.',
  /** @param {Counterexample} found */
  violation({ steps, violation: { nodes, accuser, missed_write: write, is_timeout: isTimeout } }) {
    if (write !== null) {
      return `The read through ${named(nodes)} misses ${steps[write].value ?? 'a value'}, an acknowledged write`;
    }
    if (steps.some(({ action }) => action === 'inject')) {
      return isTimeout
        ? `The update still has not reached ${named(nodes)}`
        : `The update has stopped spreading, and never reached ${named(nodes)}`;
    }
    return `${accuser ? `Node ${accuser}` : 'A node'} declares ${named(nodes)} dead, but it never crashed`;
  },
};
