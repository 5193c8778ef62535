/** Paces what raises no question: a hub's first interval, a lookup, and a rolling restart. */
import { AFTERMATH_US } from '../../captions/operations.js';
import { LOOKUP_RESULT_US } from '../../engine/questions.js';
import { lookupIn, rollingIn } from '../../stage/operations.js';

/** All of these are wall time. */
const FLIGHT_MS = 1500;
const FIRST_INTERVAL_MS = 700;
const RESULT_MS = 6000;
const RESTARTS_MS = { min: 4000, max: 14_000 };
const AFTERMATH_MS = 12_000;
/** Simulated time per wall time, while a lookup waits for a retry or a timeout. */
const WAITING_RATE = 2;

/**
 * Returns the stretch that the clock is in: where it ends, and its simulated microseconds per wall millisecond.
 * @param {import('../../stage/operations.js').Shown} shown
 */
function stretchOf(shown) {
  const { now, interval, load, questions } = shown.frame;
  // A hub's load is known only once every node has asked, which takes long in a small cluster's slow motion.
  if (load?.hub && now < interval && !questions?.questions.length)
    return { to: interval, usPerMs: interval / FIRST_INTERVAL_MS };
  const lookup = lookupIn(shown);
  if (lookup?.end === null) {
    const flying = lookup.messages.find(({ arrives }) => arrives > now);
    if (!flying) return { to: Infinity, usPerMs: 1000 * WAITING_RATE };
    return { to: flying.arrives, usPerMs: (flying.arrives - flying.sent) / FLIGHT_MS };
  }
  if (lookup && now < lookup.end + LOOKUP_RESULT_US)
    return { to: lookup.end + LOOKUP_RESULT_US, usPerMs: LOOKUP_RESULT_US / RESULT_MS };
  const rolling = rollingIn(shown);
  if (!rolling || now >= rolling.end + AFTERMATH_US) return undefined;
  if (now >= rolling.end) return { to: rolling.end + AFTERMATH_US, usPerMs: AFTERMATH_US / AFTERMATH_MS };
  const length = rolling.end - rolling.start;
  return { to: rolling.end, usPerMs: length / Math.max(RESTARTS_MS.min, Math.min(RESTARTS_MS.max, length / 1000)) };
}

/**
 * Returns where the clock goes in one animation frame, or undefined if no such operation is under way.
 * @param {Pick<import('../../app.js').App, 'run' | 'view'>} app
 * @param {number} ms
 * @returns {import('../../session/playback.js').Move | undefined}
 */
export function operationMove({ run: { shown, clock, speed }, view }, ms) {
  const stretch = stretchOf({ frame: shown, view });
  if (!stretch) return undefined;
  return {
    clock: Math.min(stretch.to, Math.ceil(clock + ms * stretch.usPerMs)),
    tempo: stretch.usPerMs / (1000 * speed),
  };
}
