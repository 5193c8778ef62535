/**
 * The cluster as it stands, which What if and the Lab measure in place of its history. The times of a lecture's
 * commands only tell how long the lecturer talked, and a repaired fault or an earlier update would blur the answer.
 */
import { namesOf, numberedNodes, readAct, settingsAt } from '../engine/acts.js';
import { isUp, NODE } from '../engine/frame.js';
import { linkFaults } from './link-faults.js';
import { changeSetup, currentSize, withoutPassing } from './setup.js';

/** @import { Act } from '../engine/acts.js' */
/** @import { SelectionView } from '../engine/generated.js' */
/** @import { Frame, Setup } from '../engine/types.js' */
/** @typedef {Pick<import('./run.js').Run, 'setup' | 'protocol' | 'history' | 'acts' | 'shown'>} PlayedRun */

/** The wait before an action, as before the engine's own experiments. */
const ACTION_WAIT_US = 3e6;
/** The wait before a fault. Push-sum has converged by then, and a failover has ended. */
const FAULT_WAIT_US = 30e6;
/** A horizon is at least six timeouts, so this share of it is the 1.5 timeouts of the engine's own crash series. */
const FAULT_WAIT_PER_HORIZON = 1 / 4;

const ACTIONS = ['inject', 'rolling'];
/** No command ends these; a later one only adds to or replaces an earlier one. */
const CONDITIONS = ['delay', 'slow', 'clock', 'drift'];
/**
 * The faults of a node, with the commands after which the fault is no longer the cause, and whether a frame shows it.
 * @type {Record<string, { repairs: string[], shows: (frame: Frame, index: number) => boolean }>}
 */
const NODE_FAULTS = {
  kill: { repairs: ['restart', 'rolling', 'leave'], shows: (frame, index) => !isUp(frame, index) },
  freeze: { repairs: ['thaw', 'kill'], shows: ({ state }, index) => (state[index] & NODE.FROZEN) !== 0 },
};

/** @param {string[]} commands With their times. Any later action changes their number or the last one. */
const signatureOf = (commands) => `${commands.length} ${commands.at(-1)}`;

/**
 * Marks a run that has just opened as a scenario file's, whose author has chosen the commands' times. The mark is part
 * of the setup, so it is saved with the run.
 * @param {Pick<PlayedRun, 'setup' | 'history'>} run
 */
export function markAsFile({ setup, history }) {
  // The engine has sorted and reworded the file's commands.
  setup.fileCommands = signatureOf(history.commands);
}

/**
 * Returns whether a run came from a scenario file with commands, and has not been acted on since.
 * @param {Pick<PlayedRun, 'setup' | 'history'>} run
 */
export const keepsTimes = ({ setup, history: { commands } }) =>
  commands.length > 0 && setup.fileCommands === signatureOf(commands);

/**
 * Returns the setup to measure: a fresh cluster with the settings, the size and the faults of the moment on screen,
 * and with the last command if that was an update or a rolling restart. Simultaneous commands stay together.
 * @param {PlayedRun} run
 * @returns {Setup}
 */
export function situationOf(run) {
  const { setup, protocol, history, shown } = run;
  if (keepsTimes(run)) return { ...setup, commands: history.commands, branches: [] };
  const acts = run.acts.filter(({ at }) => at <= shown.now);
  const links = linkFaults(acts, shown.nodes);
  const joins = repeatedJoins(run, acts, links);
  const kept = [...links, ...joins, ...acts.filter(({ verb }) => CONDITIONS.includes(verb))].map(unchanged);
  const remaining = new Map([...nodeFaults(acts, shown), ...kept, ...lastActions(acts)]);
  const commands = [];
  let time = 0;
  let previousAt = -1;
  for (const act of acts.filter((one) => remaining.has(one))) {
    if (act.at !== previousAt) time += isAction(act) ? ACTION_WAIT_US : FAULT_WAIT_US;
    previousAt = act.at;
    commands.push(timed(time, /** @type {string} */ (remaining.get(act))));
  }
  const nodes = joins.length > 0 ? String(setup.nodes) : currentSize(run);
  const choices = { ...withoutPassing(settingsAt(acts), run), nodes };
  return { ...changeSetup(setup, choices, protocol.knobs), commands, branches: [] };
}

/**
 * Returns a situation with enough time between its faults for a slow detector, so that a series stays a series.
 * @param {Setup} situation
 * @param {number} horizon Of the question about it, in microseconds.
 * @returns {Setup}
 */
export function spacedFor(situation, horizon) {
  const extra = Math.max(0, FAULT_WAIT_PER_HORIZON * horizon - FAULT_WAIT_US);
  let delay = 0;
  const commands = situation.commands.map(readAct).map(({ at, text }, index, acts) => {
    if (at - acts[index - 1]?.at === FAULT_WAIT_US) delay += extra;
    return timed(at + delay, text);
  });
  return { ...situation, commands };
}

/**
 * Returns when there is something to watch in a situation: at its action, or else at its first fault.
 * @param {Setup} situation
 */
export function startOf({ commands }) {
  const acts = commands.map(readAct);
  return (acts.find(isAction) ?? acts[0])?.at ?? 0;
}

/** @type {(us: number, text: string) => string} */
const timed = (us, text) => `${us / 1e6}s ${text}`;
/** @param {Act} act A removal counts only beside an update; see `lastActions`. */
const isAction = ({ verb }) => ACTIONS.includes(verb) || verb === 'remove';
/** @type {(act: Act) => [Act, string]} */
const unchanged = (act) => [act, act.text];

/**
 * Returns the actions of the last instant, if there is an update or a rolling restart among them.
 * @param {Act[]} acts
 */
function lastActions(acts) {
  const last = acts.filter((act) => act.at === acts[acts.length - 1].at && isAction(act));
  return last.some(({ verb }) => ACTIONS.includes(verb)) ? last.map(unchanged) : [];
}

/**
 * Returns the commands that have stopped or paused the nodes that are so in the frame, each for only those nodes.
 * @param {Act[]} acts
 * @param {Frame} frame
 * @returns {[Act, string][]}
 */
function nodeFaults(acts, frame) {
  /** @type {Map<Act, number[]>} */
  const victims = new Map();
  for (const [verb, { repairs, shows }] of Object.entries(NODE_FAULTS)) {
    const related = acts.filter((act) => act.verb === verb || repairs.includes(act.verb));
    const named = related.map((act) => new Set(numberedNodes(selectionOf(act))));
    for (let node = 1; node <= frame.nodes; node += 1) {
      if (!shows(frame, node - 1) || frame.state[node - 1] & NODE.ABSENT) continue;
      const lastNamed = named.findLastIndex((nodes) => nodes.has(node));
      // A command such as `kill random` does not say whom it hit.
      const drawn = related.slice(lastNamed + 1).findLast((act) => act.verb === verb);
      const cause = related[lastNamed]?.verb === verb ? related[lastNamed] : drawn;
      // Otherwise the node has left, or is down only for a rolling restart.
      if (!cause || (cause === drawn && selectionOf(cause).kind === 'numbers')) continue;
      if (!victims.has(cause)) victims.set(cause, []);
      victims.get(cause)?.push(node);
    }
  }
  return [...victims].map(([act, nodes]) => [act, `${act.verb} ${namesOf(nodes)}`]);
}

/**
 * @param {Act} act
 * @returns {SelectionView}
 */
const selectionOf = ({ command }) => (command && 'nodes' in command ? command.nodes : { kind: 'all' });

/**
 * Returns the commands that have added nodes, unless the cluster can simply start with those nodes. It cannot if its
 * graph is a custom one, or if a node has joined during a fault of the links, and so is on its contact's side.
 * @param {PlayedRun} run
 * @param {Act[]} acts
 * @param {Act[]} links The faults of the links that are in force.
 */
function repeatedJoins(run, acts, links) {
  const joins = acts.filter(({ verb }) => verb === 'add-node');
  const followsFault = links.length > 0 && joins.some((join) => acts.indexOf(join) > acts.indexOf(links[0]));
  return followsFault || Number(currentSize(run)) < run.shown.nodes ? joins : [];
}
