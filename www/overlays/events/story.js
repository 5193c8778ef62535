/** The engine's story as the page shows it: which line is current, which lie ahead, and the moment of each. */
import { timedFrom } from '../../engine/questions.js';
import { durationText, questionOf, showsQuestions } from '../../stage/question.js';
import { Furthest } from './furthest.js';

/** @import { StoryLine } from '../../engine/generated.js' */
/** @import { ActionQuestion } from '../../engine/types.js' */

/**
 * Returns when a line got its result, or undefined if it has none or that has no moment of its own.
 * @param {StoryLine} line
 */
export function resultTime({ result, at }) {
  if (result?.type !== 'requests') return result && 'at' in result ? result.at : undefined;
  return Math.max(...result.clients.map((client) => client.answered_at ?? at));
}

/**
 * Returns whether a question is the one that a line's own action raised.
 * @param {ActionQuestion} question
 * @param {StoryLine} line
 */
function isRaisedBy({ id, rumor, start }, { event, at }) {
  // A rumor's id is not that of a command.
  return event.type === 'action' && (rumor ? event.question !== null && start === at : event.question === id);
}

/**
 * Returns whether a line has the earlier fault from which a question is timed.
 * @param {ActionQuestion} question
 * @param {StoryLine} line
 */
export function beganOutage({ outage_cause: cause }, { event }) {
  return cause !== null && event.type === 'action' && event.commands.includes(cause.command);
}

/**
 * Returns whether a question tells of a line. A later action may have asked the line's question again.
 * @param {ActionQuestion | null} question
 * @param {StoryLine} line
 */
export function tellsOf(question, line) {
  if (!question || line.event.type !== 'action') return false;
  // The outage goes on after a failover has timed out, and its end is news of its own.
  if (question.outcome === 'timed-out') return isRaisedBy(question, line);
  const { result } = line;
  const hasSameAnswer = result?.type === 'count' && result.kind === question.kind && result.at === question.end;
  return isRaisedBy(question, line) || hasSameAnswer || beganOutage(question, line);
}

/**
 * Returns whether a line's result says no more than a question's count and stopwatch do.
 * @param {ActionQuestion} question
 * @param {StoryLine} line
 */
export function repeatsCount(question, { result }) {
  if (result?.type !== 'count' || result.ending !== question.state || result.outcome || result.downtime) return false;
  if (result.kind !== question.kind || result.yes !== question.yes || result.total !== question.total) return false;
  const { takeovers, repaired, down } = result;
  // The caption says why a count is stuck.
  if (result.ending === 'stuck') return takeovers.length + repaired.count + down.count === 0;
  // It also tells of a single takeover, and the stopwatch times that if it has ended the outage.
  const times = takeovers.map(({ since, at }) => durationText(at - (since ?? result.since)));
  if (times.length > 1 || times.some((time) => time !== durationText(result.at - result.since))) return false;
  return result.since === timedFrom(question) && result.at === question.end;
}

export class Story {
  /**
   * The lines of the moment on screen, and then the later ones that were seen before a rewind.
   * @type {StoryLine[]}
   */
  lines = [];
  /** The index of the first line to list. Earlier ones are the setup of a lesson's task. */
  first = 0;
  /** How many of the lines have happened by the moment on screen. */
  happened = 0;
  /** The index of the line that the user has picked, or else of the latest action; -1 before the first. */
  current = -1;
  /** Whether the user has picked the current line. */
  isPicked = false;
  #app;
  /** @type {Furthest<StoryLine>} */
  #furthest = new Furthest();
  /** @type {{ at: number, entries: StoryLine[] }} */
  #seen = { at: 0, entries: [] };

  /** @param {Pick<import('../../app.js').App, 'run' | 'view'>} app */
  constructor(app) {
    this.#app = app;
  }

  /** The latest moment that was seen. */
  get present() {
    return this.#seen.at;
  }

  /** The index of the line that going back leads to first, or -1. */
  get previous() {
    const line = this.lines[this.current];
    const last = this.lines[this.happened - 1];
    // Unless the user has picked a line, a consequence that followed the current one's result has not been visited.
    const isPassed = line && !this.isPicked && last.event.type !== 'action' && last.at > (resultTime(line) ?? line.at);
    const index = isPassed ? this.happened - 1 : this.current - 1;
    return index < this.first ? -1 : index;
  }

  /** Brings the lines up to date with the frame on screen. */
  update() {
    const { run, view } = this.#app;
    const { now, story } = run.shown;
    const all = story?.lines ?? [];
    this.#seen = this.#furthest.update(run, 'lines', all);
    const happened = showsQuestions(view) ? all : [];
    this.happened = happened.length;
    this.lines = showsQuestions(view) ? [...all, ...this.#seen.entries.slice(all.length)] : [];
    const setupEnd = Math.min(view.lesson.turnStart ?? -1, (run.acts[view.lesson.acts]?.at ?? Infinity) - 1);
    this.first = this.lines.findLastIndex(({ at }) => at <= setupEnd) + 1;
    const { picked } = view.question;
    this.isPicked = picked?.acts === run.acts && picked.at === now && picked.line < happened.length;
    this.current = picked && this.isPicked ? picked.line : this.#defaultLine(happened);
  }

  /** @param {StoryLine[]} lines */
  #defaultLine(lines) {
    const { run, view } = this.#app;
    const latest = lines.findLastIndex(({ event }) => event.type === 'action');
    const question = questionOf(run.shown, view);
    const own = question ? lines.findLastIndex((line) => isRaisedBy(question, line)) : -1;
    if (!question || own < 0) return latest;
    // An action without a question, such as most settings, does not interrupt the steps of the one before.
    const outlastsLatest = lines[own].is_open || (question.end ?? 0) > lines[latest].at;
    return view.question.earlierThan !== null || outlastsLatest ? own : latest;
  }

  /**
   * Returns the last moment before the command that follows a line, as far as the run was seen.
   * @param {number} index -1 stands for the time before the first line.
   */
  lastMomentOf(index) {
    const start = this.lines[index]?.at ?? -1;
    const next = this.#app.run.acts.find(({ at }) => at > start);
    return Math.min(this.present, (next?.at ?? Infinity) - 1);
  }

  /**
   * Returns the moment that shows a line's result. Without an answer, that is as far as the action got.
   * @param {number} index
   */
  endOf(index) {
    const line = this.#seen.entries[index];
    if (line.event.type !== 'action') return line.at;
    const ending = line.result?.type === 'count' ? line.result.ending : undefined;
    const at = resultTime(line);
    if (at === undefined) return this.lastMomentOf(index);
    // A count stops changing some time before it is known to be stuck.
    if (ending === 'stuck') return Math.max(at, this.lastMomentOf(index));
    // The command that interrupts a count may change it.
    return ending === 'interrupted' ? Math.max(line.at, at - 1) : at;
  }
}
