/**
 * Moves the clock through one question. What is known ahead plays by its schedule. Beyond that, as in a large cluster,
 * the pacer can only react: it holds each step when it appears, and speeds up for as long as nothing happens.
 */
import { Reader } from '../../captions/reader.js';
import { settlesAgain } from '../../engine/answer-summary.js';
import { isSettled } from '../../engine/questions.js';
import { MAX_NARRATED_NODES } from '../../stage/transit.js';
import { longSpreadSpeed } from './long-spread.js';
import { heldSteps, ROUND_MS, STEP_MS, scheduleOf, stepKeys } from './schedule.js';

/** @import { AnswerSummary } from '../../engine/answer-summary.js' */
/** @import { ActionQuestion, Frame } from '../../engine/types.js' */
/** @import { Move } from '../../session/playback.js' */
/**
 * @typedef {object} Moment
 * @property {Frame} frame
 * @property {ActionQuestion} question
 * @property {number} clock
 * @property {number} speed
 * @property {string} caption The one on screen, or '' for a run that has none.
 * @property {(unreadMs: number) => import('./schedule.js').Span[]} readings
 */

/** After this much watching with no answer in sight, the caption says what the cluster waits for. */
const OVERDUE_MS = 18_000;
/** Such a question is hurried for this much simulated time after its aftermath, however slow the machine is. */
const MAX_HURRIED_US = 300e6;
/** After news, the usual speed lasts this long, and then doubles again and again. */
const CALM_MS = 1200;
const DOUBLING_MS = 400;
/** Simulated time per wall time. It grows with the stopwatch, so that a short timer is still seen running out. */
const RATE = { min: 2, perSecond: 0.6, max: 30 };
/** A count is news this many times on its way to the total. */
const COUNT_MARKS = 5;
/** A long spread that has brought no news for this much watching may never end, so it is no longer sped up. */
const MAX_STALLED_MS = 20_000;
/** A round with few arrows stays long enough to count them, until that has added `maxAddedMs` to the spread. */
const SPARSE_ROUND = { ms: 1400, maxAddedMs: 5500 };
/** After these steps, a cut link's story goes on. */
const EARLY_CUT_STEPS = ['action', 'blocked', 'helpers-asked'];

/**
 * Returns whether nothing more is expected of a cut link, although its question stays open.
 * @param {Moment} moment
 */
function isCutTold({ frame, question }) {
  const { link, waiting, id } = question;
  if (!link || waiting !== 'false-alarm') return false;
  const { narrative, knownUntil } = frame.summaries?.[id] ?? {};
  // Without a look ahead, hurrying would skip the probe.
  if (link.probe_period !== null && knownUntil === undefined) return true;
  const hasResult = narrative?.steps.some((step) => step.at <= frame.now && !EARLY_CUT_STEPS.includes(step.id));
  return hasResult || link.unused !== null || frame.now > 2 * question.aftermath_end - question.start;
}

/**
 * Returns when the first suspicion runs out, which is the one step that a frame knows ahead.
 * @param {Moment} moment
 */
function firstVerdict({ frame, question, clock }) {
  if (question.steps.some(({ id }) => id === 'declared-dead')) return Infinity;
  return frame.suspicion_ends.reduce((first, end) => (end > clock ? Math.min(first, end) : first), Infinity);
}

export class Pacer {
  /** Whether the question has been watched for long, and no answer is in sight. */
  isOverdue = false;
  #watchedMs = 0;
  /**
   * The clock stands at `at` until that moment has been on screen for `ms`, and perhaps until the caption is read.
   * @type {{ at: number, ms: number, endsCaption?: boolean }}
   */
  #hold = { at: -1, ms: 0 };
  /** A passage can last a microsecond, so this cannot wait for the session's reader to see it painted. */
  #reader = new Reader();
  /** @type {{ key: string, legs: import('./schedule.js').Leg[] } | null} */
  #schedule = null;
  /**
   * The keys of the steps that have appeared.
   * @type {Set<string> | null}
   */
  #seenSteps = null;
  #news = '';
  #quietMs = 0;
  /** The watched time at the latest news. */
  #newsAtMs = 0;
  /** The time that sparse rounds have added so far. */
  #addedMs = 0;

  /**
   * Stops the clock until the caption of an open question has been read.
   * @param {number} clock
   */
  holdForCaption(clock) {
    this.#hold = { at: clock, ms: 0, endsCaption: true };
  }

  /**
   * Ends the hold of a moment at which the user has paused for as long as they liked.
   * @param {number} clock
   */
  release(clock) {
    if (this.#hold.at === clock) this.#hold = { at: -1, ms: 0 };
    this.#reader.finish();
  }

  /**
   * Returns where the clock goes in one animation frame, or undefined if the usual speed will do.
   * @param {Moment} moment
   * @param {number} ms
   * @returns {Move | undefined}
   */
  move(moment, ms) {
    const { frame, question, clock, caption } = moment;
    this.#reader.see(caption);
    this.#reader.pass(ms);
    const summary = frame.summaries?.[question.id];
    const isOpenEnded = !isSettled(question) && !isCutTold(moment) && (summary?.settledAt ?? -1) < frame.now;
    this.#watchedMs = isSettled(question) ? 0 : this.#watchedMs + ms;
    this.isOverdue = isOpenEnded && this.#watchedMs >= OVERDUE_MS && (this.isOverdue || this.#reader.isRead);
    if (summary) this.#read(summary, moment);
    if (this.#hold.at === clock) {
      if (frame.now >= clock) this.#hold.ms -= ms;
      const isCaptionEnding = isSettled(question) ? settlesAgain(summary, frame.now) : this.#hold.endsCaption;
      if (this.#hold.ms >= 0 || (isCaptionEnding && !this.#reader.isRead)) return { clock, tempo: 1 };
    }
    return this.#followSchedule(moment, ms) ?? (isOpenEnded ? this.#hurry(moment, ms) : undefined);
  }

  /**
   * Renews the schedule, or else holds the steps and rounds that have just appeared.
   * @param {AnswerSummary} summary
   * @param {Moment} moment
   */
  #read(summary, moment) {
    const { question, clock, speed } = moment;
    const { narrative, knownUntil } = summary;
    if (!narrative) return;
    const { yes, doubt, total } = question;
    const steps = heldSteps(narrative).filter(({ at }) => at <= clock);
    // Playback that resumes in the middle of a question has no step to show again.
    const isStart = clock === steps[0]?.at && !isSettled(question);
    this.#seenSteps ??= new Set(isStart ? [] : stepKeys(steps));
    const seen = this.#seenSteps.size;
    for (const key of stepKeys(steps)) this.#seenSteps.add(key);
    const counts = [yes, doubt].map((count) => Math.ceil((COUNT_MARKS * count) / total));
    const news = String(narrative.round ? [yes, narrative.errors.length] : [this.#seenSteps.size, counts]);
    const isHurriedRound =
      narrative.round && news !== this.#news && this.#quietMs > CALM_MS && !this.#longSpreadRate(moment);
    if (news !== this.#news) [this.#news, this.#quietMs, this.#newsAtMs] = [news, 0, this.#watchedMs];

    const key = `${knownUntil} ${speed}`;
    if (knownUntil === undefined) {
      const ms = Math.max(isHurriedRound ? ROUND_MS : 0, STEP_MS * (this.#seenSteps.size - seen));
      if (ms > 0) this.#hold = { at: clock, ms, endsCaption: this.#seenSteps.size > seen };
    } else if (key !== this.#schedule?.key) {
      // The schedule gives the action its time.
      if (clock === narrative.steps[0].at) this.#hold = { at: clock, ms: 0 };
      this.#schedule = { key, legs: scheduleOf(summary, narrative, speed, moment.readings(this.#reader.unreadMs)) };
    }
  }

  /**
   * @param {Moment} moment
   * @param {number} ms
   */
  #followSchedule({ clock, speed }, ms) {
    /** @type {Move | undefined} */
    let move;
    let leftMs = ms;
    for (const leg of this.#schedule?.legs.filter(({ to }) => to > clock) ?? []) {
      const [from, usPerMs] = [move?.clock ?? clock, (leg.to - leg.from) / leg.ms];
      move = { clock: Math.min(leg.to, Math.ceil(from + leftMs * usPerMs)), tempo: usPerMs / (1000 * speed) };
      leftMs -= (leg.to - from) / usPerMs;
      this.#hold = { at: leg.to, ms: leg.holdMs, endsCaption: leg.endsCaption };
      if (leftMs <= 0 || leg.holdMs > 0 || leg.endsCaption) break;
    }
    return move;
  }

  /**
   * Returns the simulated time per wall time that a long spread outside a mesh needs, or 0.
   * @param {Moment} moment
   */
  #longSpreadRate({ frame, question: { id, yes, total } }) {
    const { start = 0, narrative } = frame.summaries?.[id] ?? {};
    if (!frame.network || !narrative?.round || this.#watchedMs - this.#newsAtMs > MAX_STALLED_MS) return 0;
    const rounds = (frame.now - start) / narrative.round;
    return (longSpreadSpeed({ rounds, yes, total }, this.#watchedMs) * narrative.round) / 1000;
  }

  /**
   * Smaller clusters have transits for this, and a shape's arrows are too short to count.
   * @param {Moment} moment
   */
  #showsSparseRound({ frame, question }) {
    if (question.kind !== 'update' || frame.nodes <= MAX_NARRATED_NODES || frame.network) return false;
    const hasNews = frame.roundMessages?.some((message) => message.is_news);
    return Boolean(hasNews) && this.#addedMs < SPARSE_ROUND.maxAddedMs;
  }

  /**
   * @param {Moment} moment
   * @param {number} ms
   */
  #hurry(moment, ms) {
    const { frame, question, clock, speed } = moment;
    const needed = this.#longSpreadRate(moment);
    if (needed > 0) return { clock: Math.ceil(clock + 1000 * ms * needed), tempo: needed / speed };
    const start = Math.max(question.start, question.store?.client?.at ?? 0, question.relapses.at(-1)?.start ?? 0);
    if (this.isOverdue && clock > Math.max(start, question.aftermath_end) + MAX_HURRIED_US) return undefined;
    const { narrative, knownUntil, gossipInterval } = frame.summaries?.[question.id] ?? {};
    const round = (knownUntil === undefined && narrative?.round) || Infinity;
    // A verdict spreads in rounds too, although it has no bars.
    const usual = Math.min(speed, (gossipInterval ?? round) / (1000 * ROUND_MS));
    if (this.#showsSparseRound(moment)) {
      const slow = Math.min(usual, round / (1000 * SPARSE_ROUND.ms));
      const addedMs = ms * (1 - slow / usual);
      this.#addedMs += addedMs;
      // That time must not make the question overdue.
      this.#watchedMs -= addedMs;
      return { clock: Math.ceil(clock + 1000 * ms * slow), tempo: slow / speed };
    }
    const fastest = Math.min(RATE.max, Math.max(RATE.min, (RATE.perSecond * (clock - start)) / 1e6));
    const rate = Math.max(usual, Math.min(fastest, usual * 2 ** ((this.#quietMs - CALM_MS) / DOUBLING_MS)));
    // Waiting for a slow engine is no sign that nothing happens.
    if (clock - frame.now <= 1000 * ms * rate) this.#quietMs += ms;
    this.#hold = { at: Math.max(clock, Math.min(firstVerdict(moment), frame.now + round)), ms: 0 };
    return { clock: Math.min(this.#hold.at, Math.ceil(clock + 1000 * ms * rate)), tempo: rate / speed };
  }
}
