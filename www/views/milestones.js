/** Reduces a run's log and failure-detection records to the events that tell its story. */
import { isUp } from '../engine/frame.js';
import { translated, words } from '../words/words.js';

/** @import { Act } from '../engine/acts.js' */
/** @import { Detection, Frame, LogLine } from '../engine/types.js' */
/** @typedef {'crash' | 'doubt' | 'suspicion' | 'verdict' | 'change' | 'action' | 'violation'} Mark */
/**
 * @typedef {{ at: number, since?: number, mark: Mark, text: string }} Milestone Times are in microseconds. `since` is
 * shown in place of `at` if the text tells how the step began.
 */

/**
 * The kinds of log line that are listed.
 * @type {Record<string, Mark>}
 */
const MARKS = {
  down: 'crash',
  up: 'action',
  wrote: 'change',
  learned: 'change',
  repaired: 'change',
  takeover: 'action',
  said: 'action',
  forgot: 'doubt',
};
/** A longer series of nodes receiving an update becomes one entry. */
const MAX_RECEIVERS = 4;

/**
 * Groups consecutive lines that report the same thing about different nodes.
 * @param {readonly LogLine[]} lines
 */
function grouped(lines) {
  /** @type {LogLine[][]} */
  const groups = [];
  for (const line of lines) {
    const group = groups.at(-1);
    const isSimultaneous = ['down', 'up'].includes(line.kind) && group?.[0].at_us === line.at_us;
    if (group?.[0].kind === line.kind && (isSimultaneous || line.kind === 'learned')) group.push(line);
    else groups.push([line]);
  }
  return groups.flatMap((group) =>
    group[0].kind === 'learned' && group.length <= MAX_RECEIVERS ? group.map((line) => [line]) : [group],
  );
}

/**
 * @param {LogLine[]} group
 * @returns {Milestone}
 */
function fromLog(group) {
  const say = words.eventList;
  const { at_us: at, kind, node, text, votes } = group[group.length - 1];
  const mark = MARKS[kind];
  if (votes) return { at, mark, text: say.tookOver(node, ...votes) };
  if (group.length === 1) return { at, mark, text: translated(text) };
  if (kind === 'learned') return { at, mark, text: say.spread(node) };
  return { at, mark, text: say[kind === 'down' ? 'stopped' : 'started'](group.length) };
}

/**
 * @param {Pick<Detection, 'cases' | 'crashes'>} detection
 * @returns {Generator<Milestone>}
 */
function* fromDetection({ cases, crashes }) {
  const say = words.eventList;
  for (const { node, accuser, at, verdict, condemned_at: deadAt, condemned_by: by, closed } of cases) {
    if (verdict === 'suspect') yield { at, mark: 'doubt', text: say.suspected(accuser, node) };
    if (deadAt !== null) yield { at: deadAt, mark: 'doubt', text: say.declaredDead(by, node) };
    if (closed !== null) yield { at: closed, mark: 'action', text: say.cleared(node) };
  }
  for (const { node, at, all } of crashes) {
    if (all !== null) yield { at: at + all, mark: 'doubt', text: say.knownToAll(node) };
  }
}

/**
 * Returns an entry for a fault that the log reports only as a command.
 * @param {Act} act
 * @returns {Milestone[]}
 */
function fromCommand({ at, verb, text }) {
  /** @type {Record<string, (target: string) => string>} */
  const commands = words.eventList.commands;
  return Object.hasOwn(commands, verb)
    ? [{ at, mark: 'action', text: commands[verb](text.slice(verb.length + 1)) }]
    : [];
}

/**
 * Returns when the update reached half of the live nodes, and all. A large cluster's log omits single arrivals.
 * @param {Frame} frame
 * @param {readonly LogLine[]} lines
 * @returns {Milestone[]}
 */
function fromSpread(frame, lines) {
  const { heard_at: heardAt, knows, up } = frame;
  const say = words.eventList;
  const times = heardAt.filter((at, index) => Number.isFinite(at) && isUp(frame, index)).sort();
  const half = Math.ceil(up / 2);
  /** @type {Milestone[]} */
  const found = [];
  if (half > MAX_RECEIVERS && half <= times.length)
    found.push({ at: times[half - 1], mark: 'change', text: say.reachedHalf });
  if (up > MAX_RECEIVERS && knows === up && times.length > 0) {
    // A node that has crashed since then counted until it heard or went down.
    const crashes = lines.filter(({ kind, node }) => kind === 'down' && !isUp(frame, node - 1));
    const ends = crashes.map(({ node, at_us: at }) =>
      Number.isFinite(heardAt[node - 1]) ? Math.min(heardAt[node - 1], at) : at,
    );
    found.push({
      at: ends.reduce((a, b) => Math.max(a, b), times[times.length - 1]),
      mark: 'change',
      text: say.reachedAll,
    });
  }
  return found;
}

/**
 * Returns the milestones up to the frame's time, oldest first.
 * @param {Pick<import('../engine/journal.js').Journal, 'lines' | 'detection'>} journal
 * @param {readonly Act[]} acts
 * @param {Frame} frame
 * @returns {Milestone[]}
 */
export function milestonesOf({ lines, detection }, acts, frame) {
  const { now } = frame;
  const listed = lines.filter(({ kind, at_us: at }) => kind in MARKS && at <= now);
  const all = [
    ...acts.flatMap(fromCommand),
    ...grouped(listed).map(fromLog),
    ...fromDetection(detection),
    ...fromSpread(frame, listed),
  ];
  return all.filter(({ at }) => at <= now).sort((a, b) => a.at - b.at);
}
