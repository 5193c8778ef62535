/** Runs that a slider has just rehearsed. The one that goes on screen is taken from here, and not simulated again. */

/** @import { Setup, Workshop } from './types.js' */

const MAX_KEPT = 32;

/** @type {Map<string, Workshop>} */
const kept = new Map();

/**
 * Takes over an engine, and frees it unless it is taken.
 * @param {Setup} setup With all the commands that the engine was given.
 * @param {Workshop} engine
 */
export function keepRun(setup, engine) {
  const key = JSON.stringify(setup);
  // A rehearsal that went back and acted has futures that the class never saw.
  if (kept.has(key) || kept.size >= MAX_KEPT || engine.branches().length > 0) engine.free();
  else kept.set(key, engine);
}

/**
 * Returns the kept engine of a setup, which stands where its rehearsal ended. Frees all others.
 * @param {Setup} setup
 */
export function takeRun(setup) {
  if (kept.size === 0) return undefined;
  const wanted = kept.get(JSON.stringify(setup));
  for (const engine of kept.values()) if (engine !== wanted) engine.free();
  kept.clear();
  return wanted;
}
