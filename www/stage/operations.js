/** What free play shows beside its questions: the load, a rolling restart, services and a lookup. */
import { words } from '../words/words.js';
import { showsQuestions } from './question.js';

/** @import { LinkQueues, Lookup, LookupResult, Services } from '../engine/generated.js' */
/** @typedef {{ frame: import('../engine/types.js').Frame, view: import('./question.js').QuestionView }} Shown */

/** @param {Shown} shown */
export const loadIn = ({ frame, view }) => (showsQuestions(view) ? frame.load : undefined);

/** @param {Shown} shown */
export const rollingIn = ({ frame, view }) => (showsQuestions(view) ? frame.questions?.rolling : undefined);

/** @param {Shown} shown */
export const lookupIn = ({ frame, view }) => (showsQuestions(view) ? frame.questions?.lookup : undefined);

/**
 * Returns whether a rolling restart or a lookup has the stage, so that other marks give way.
 * @param {Shown} shown
 */
export const showsOperation = (shown) => Boolean(rollingIn(shown) || lookupIn(shown));

/**
 * Returns the number of the service that a node runs.
 * @param {Services} services
 * @param {number} node
 */
export const serviceAt = ({ count }, node) => ((node - 1) % count) + 1;

/** @param {Lookup['service']} service */
export const serviceName = (service) => (service ? words.services.name(service) : words.services.unnamed);

/** @param {LookupResult} result */
export function lookupResultText({ server, silent_server: silent, passing, down }) {
  const say = words.services;
  if (!server) return silent ? say.silentServer(silent) : say.noServer;
  return down.length > 0 ? say.stale(say.on(passing), down) : say.on(passing);
}

/**
 * Returns whether a server answered a lookup, and listed no node that is down.
 * @param {LookupResult} result
 */
export const isFresh = ({ server, down }) => server > 0 && down.length === 0;

/**
 * Returns whether an ack that waits this long in a queue misses its probe's deadline.
 * @param {LinkQueues} queues
 * @param {number} wait
 */
export const missesDeadline = (queues, wait) => wait > (queues.probe_deadline ?? Infinity);

/**
 * Returns whether the number of long queues is charted. That takes a replay, which is too slow for a cluster of dots.
 * @param {LinkQueues} queues
 */
export const hasQueueCurve = (queues) => queues.probe_deadline !== null && queues.waits.length > 0;
