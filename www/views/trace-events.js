/** Loads the events of a stretch of a run. */

/** @import { TraceEvent } from './trace.js' */

const MAX_EVENTS = 20_000;

/**
 * Returns what `nodes` did from `since` to `until` or the present, whichever comes first. `ahead` reads on
 * to `until`, for a view that lays out its whole window at once.
 * @param {import('./types.js').Source} source
 * @param {{ nodes: number[], since?: number, until?: number, ahead?: boolean, capacity?: number }} window
 * @returns {Promise<TraceEvent[]>}
 */
export async function loadEvents({ client, run }, window) {
  const { nodes, since = 0, until = Infinity, ahead, capacity = MAX_EVENTS } = window;
  const { acts, shown } = run;
  if (shown.now < since) return [];
  const query = { nodes, since, until: ahead ? until : Math.min(until, shown.now), capacity };
  while (run.acts === acts) {
    const { result } = await client.ask('trace', query);
    if (result) return result;
  }
  return [];
}
