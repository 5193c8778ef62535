/** Which nodes have just changed. A glow ages by the wall clock, so it also fades while the run stands still. */
import { NODE } from '../engine/frame.js';
import { ANSWER } from '../engine/questions.js';
import { GLOW, MAX_SPARSE_NODES } from './visual-language.js';

/** @import { ActionQuestion, Frame } from '../engine/types.js' */

/** A glow fades in steps, because each step repaints the nodes. */
const STEPS = 8;
/** In a crowd, all glows fade at the same ticks. Otherwise some glow would take a step in every frame. */
const CROWD_TICK_MS = 150;

export class Glows {
  /** Wall milliseconds, by node index. */
  #changedAt = new Float64Array();
  #latest = -Infinity;
  /** @type {Frame | null} */
  #last = null;
  /** @type {ActionQuestion | null} */
  #question = null;

  /** Another run: nothing in it has just happened. */
  reset() {
    this.#last = null;
  }

  /**
   * Notes who has received the update, come to answer yes, or taken a new role since the frame before.
   * @param {Frame} frame
   * @param {number} now
   * @param {number} rate Simulated time per wall time.
   * @param {ActionQuestion | null} [question]
   */
  note(frame, now, rate, question = null) {
    const [last, asked] = [this.#last, this.#question];
    [this.#last, this.#question] = [frame, question];
    if (last === frame) return;
    if (!last || last.nodes !== frame.nodes || frame.now < last.now) {
      this.#changedAt = new Float64Array(frame.nodes).fill(-Infinity);
      this.#latest = -Infinity;
      return;
    }
    const recently = frame.now - GLOW.fadeMs * 1000 * rate;
    const isNewUpdate = frame.updates !== last.updates;
    const answers = question?.kind === 'update' ? undefined : question?.answers;
    const before = asked?.id === question?.id && last.now >= recently ? asked?.answers : undefined;
    // Under the question about an average, nothing on the stage shows a node's group.
    const showsRoles = question?.kind !== 'average';
    for (let i = 0; i < frame.nodes; i += 1) {
      const hasHeard = !answers && frame.state[i] & NODE.KNOWS && (isNewUpdate || !(last.state[i] & NODE.KNOWS));
      const hasAnswered = answers?.[i] === ANSWER.YES && before !== undefined && before[i] !== ANSWER.YES;
      const hasNewRole = showsRoles && frame.group[i] !== last.group[i] && last.now >= recently;
      const hasChanged = hasNewRole || hasAnswered || (hasHeard && frame.heard_at[i] >= recently);
      // An estimate can pass through the average, and be wrong again before its glow has faded.
      if (before?.[i] === ANSWER.YES && answers?.[i] === ANSWER.NO) this.#changedAt[i] = -Infinity;
      if (!(frame.state[i] & NODE.UP) || !hasChanged) continue;
      this.#changedAt[i] = now;
      this.#latest = now;
    }
  }

  /** @param {number} now */
  isAnyLit(now) {
    return now - this.#latest < GLOW.fadeMs;
  }

  /**
   * Returns a node's glow, from 1 down to 0. It keeps its full strength for half of its life.
   * @param {number} index
   * @param {number} now
   */
  strength(index, now) {
    const isCrowd = this.#changedAt.length > MAX_SPARSE_NODES;
    const time = isCrowd ? Math.ceil(now / CROWD_TICK_MS) * CROWD_TICK_MS : now;
    const left = 1 - (time - this.#changedAt[index]) / GLOW.fadeMs;
    return left > 0 ? Math.min(1, Math.ceil(2 * left * STEPS) / STEPS) : 0;
  }
}
