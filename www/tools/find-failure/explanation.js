/** A found failure in words: its steps, and the notes that the stage shows beside nodes. */
import { stepWords } from '../../captions/steps.js';
import { words } from '../../words/words.js';

/** @import { Failure } from './evidence.js' */
/** @import { Milestone } from '../../views/milestones.js' */
/**
 * A step. The result of a request `replaces` the step that sent it at that time. Only the caption adds the `detail`.
 * @typedef {Milestone & { replaces?: number, detail?: string }} Moment
 */

/** The steps of a verdict fill the list up to this length. */
const MAX_STEPS = 6;

/**
 * Formats a timestamp as a clock would, such as 1:00:02.
 * @param {number} us
 */
const clockText = (us) =>
  new Date(us / 1000)
    .toISOString()
    .slice(11, 23)
    .replace(/^0|\.000$/g, '');

/**
 * Returns the write that won by its timestamp and the one that lost, or nothing.
 * @param {Failure} failure
 */
function rivalsOf({ steps, violation: { overwrite, missed_write: missed } }) {
  if (!overwrite || missed === null) return [];
  return [
    { step: overwrite.step, value: steps[overwrite.step].value ?? '', time: clockText(overwrite.timestamp) },
    { step: missed, value: steps[missed].value ?? '', time: clockText(overwrite.missed_timestamp) },
  ];
}

/**
 * @param {import('../../engine/generated.js').FailureStep} step
 * @returns {Moment}
 */
export function commandMoment(step) {
  const mark = step.fault === 'crash' && step.action === 'begin' ? 'crash' : 'action';
  return { at: step.at, mark, text: words.findFailure.step(step) };
}

/** @param {Failure} failure */
function causeOf(failure) {
  const say = words.findFailure;
  const { read, verdict, violation } = failure;
  const last = verdict?.narrative.steps.find(({ at }) => at === violation.at);
  const mechanism = verdict && last && stepWords(last, verdict.question)?.entry;
  if (mechanism) return `${mechanism}.`;
  const [winner, loser] = rivalsOf(failure);
  if (winner) return say.laterTimestamp(winner, loser);
  if (!read?.repliers.length) return '';
  const replies = say[read.isFromFallbacks ? 'fallbacks' : 'repliers'](read.repliers);
  return read.believedDown.length > 0
    ? `${say.believesDown(violation.nodes[0], read.believedDown)} ${replies}`
    : replies;
}

/**
 * Returns the steps by which the nodes came to a false verdict.
 * @param {Failure} failure
 * @returns {Moment[]}
 */
function suspicionsOf({ verdict, violation }) {
  if (!verdict) return [];
  return verdict.narrative.steps.flatMap((step) => {
    const text = step.at < violation.at && stepWords(step, verdict.question)?.entry;
    return text ? { at: step.at, mark: step.belief === 'dead' ? 'verdict' : 'suspicion', text } : [];
  });
}

/**
 * Returns all steps, in order of time.
 * @param {Failure} failure
 */
export function momentsOf(failure) {
  const say = words.findFailure;
  const { steps, acks, read, violation } = failure;
  const moments = steps.map(commandMoment);
  for (const { step, at, holders } of acks) {
    const time = rivalsOf(failure).find((rival) => rival.step === step)?.time;
    const text = time ? say.stamped(steps[step], time) : say.stored(steps[step], holders);
    moments.push({ at, mark: 'change', text, replaces: steps[step].at });
  }
  const room = MAX_STEPS - 1 - steps.filter(({ at }) => at <= violation.at).length;
  moments.push(...suspicionsOf(failure).slice(0, Math.max(0, room)));
  const [text, detail] = [say.violation(failure), causeOf(failure)];
  moments.push({ at: violation.at, mark: 'violation', text, detail, replaces: read?.sentAt });
  return moments.sort((a, b) => a.at - b.at);
}

/**
 * Returns the list of steps once the run has been watched up to some time.
 * @param {Moment[]} moments
 * @param {number} until
 */
export function listedBy(moments, until) {
  const seen = moments.filter(({ at }) => at <= until);
  return seen.filter(({ at, mark }) => mark !== 'action' || !seen.some(({ replaces }) => replaces === at));
}

/**
 * Returns the lines to show beside nodes.
 * @param {Failure} failure
 * @param {number} now
 * @returns {Map<number, string[]>}
 */
export function notesOf(failure, now) {
  const say = words.findFailure.notes;
  const { steps, read, violation } = failure;
  const notes = new Map();
  for (const { at, fault, action, nodes, amount } of steps) {
    if (fault !== 'clock' || at > now) continue;
    for (const node of nodes) notes.set(node, action === 'begin' ? [say.clock(Number(amount) / 60)] : []);
  }
  /** @type {(node: number, line: string) => void} */
  const add = (node, line) => notes.set(node, [...(notes.get(node) ?? []), line]);
  const rivals = rivalsOf(failure);
  for (const { step, value, time } of rivals) {
    if (steps[step].at <= now) add(steps[step].nodes[0], `${value}: ${time}`);
  }
  if (now === violation.at && rivals.length === 0) for (const node of read?.holders ?? []) add(node, say.unread);
  return new Map([...notes].filter(([, lines]) => lines.length > 0));
}
