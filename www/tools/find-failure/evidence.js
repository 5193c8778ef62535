/** Replays a found failure in the worker, and collects what the engine reports about its cause. */
import { BELIEF } from '../../engine/frame.js';

/** @import { ActionQuestion, Counterexample, Narrative, PromiseId } from '../../engine/generated.js' */
/** @import { Glue, Workshop } from '../../engine/types.js' */
/**
 * @typedef {object} Ack A write that succeeded.
 * @property {number} step Its position among the steps.
 * @property {number} at
 * @property {number[]} holders The nodes that had it then, as a copy or a hint.
 */
/**
 * @typedef {object} StaleRead
 * @property {number} sentAt
 * @property {number[]} repliers The nodes whose replies it counted.
 * @property {boolean} isFromFallbacks Whether none of them is a replica.
 * @property {number[]} holders The other nodes that have the missed write, as a copy or a hint.
 * @property {number[]} believedDown The replicas that the client's node takes to be down.
 */
/**
 * @typedef {object} Evidence
 * @property {PromiseId} promise
 * @property {Ack[]} acks
 * @property {StaleRead | null} read
 * @property {{ question: ActionQuestion, narrative: Narrative } | null} verdict What led to a false death.
 */
/** @typedef {Counterexample & Evidence} Failure */

/**
 * @param {Workshop} engine
 * @param {number} at
 */
function questionAt(engine, at) {
  engine.seek(at);
  return engine.questions().questions.at(0);
}

/**
 * @param {ActionQuestion | undefined} question
 * @param {string | null} value
 */
function holdersOf(question, value) {
  const hasIt = (/** @type {{ values: string[] }} */ { values }) => values.includes(value ?? '');
  return (question?.store?.copies ?? []).filter((copy) => [copy, ...copy.hints].some(hasIt)).map(({ node }) => node);
}

/**
 * @param {Workshop} engine
 * @param {Counterexample} found
 * @returns {Ack[]}
 */
function acksOf(engine, { steps, violation }) {
  return steps.flatMap(({ action, at: sentAt, value }, step) => {
    if (action !== 'write') return [];
    // A request stays on the stage until the next one at most.
    for (const end of [...steps.slice(step + 1).map(({ at }) => at - 1), violation.at]) {
      const client = questionAt(engine, end)?.store?.client;
      if (client?.at !== sentAt || client.verdict === 'failed') break;
      const at = client.answered_at;
      if (at !== null) return { step, at, holders: holdersOf(questionAt(engine, at), value) };
    }
    return [];
  });
}

/**
 * @param {Workshop} engine
 * @param {Counterexample} found
 * @returns {StaleRead | null}
 */
function staleReadOf(engine, { steps, violation }) {
  const question = questionAt(engine, violation.at);
  if (violation.missed_write === null || question?.store?.client?.verdict !== 'stale') return null;
  const { client, replicas } = question.store;
  // If the read was forwarded, only its narrative says which node counted the replies.
  const narrated = engine.narrative(question.id)?.tallies.map(({ tally }) => tally) ?? [];
  const replies = [...engine.progress(client.node).tallies, ...narrated].findLast(({ id }) => id === 'replies');
  const repliers = [...new Set(replies?.nodes.slice(0, replies.needed))].sort((a, b) => a - b);
  const holders = holdersOf(question, steps[violation.missed_write].value).filter((node) => !repliers.includes(node));
  const beliefs = engine.beliefs(Uint32Array.of(client.node), Uint32Array.from(replicas));
  const believedDown = replicas.filter((_, i) => beliefs[i] === BELIEF.DEAD).sort((a, b) => a - b);
  const isFromFallbacks = repliers.every((node) => !replicas.includes(node));
  return { sentAt: client.at, repliers, isFromFallbacks, holders, believedDown };
}

/**
 * @param {Workshop} engine
 * @param {Counterexample} found
 */
function verdictOf(engine, { violation }) {
  const question = violation.accuser !== null && questionAt(engine, violation.at);
  const narrative = question && engine.narrative(question.id);
  return narrative ? { question, narrative } : null;
}

/**
 * @param {Glue} glue
 * @param {Parameters<Glue['find_failure']>} args
 * @returns {Failure | null}
 */
export function findWithEvidence(glue, ...args) {
  const found = glue.find_failure(...args);
  if (!found) return null;
  const engine = new glue.Workshop(found.setup);
  try {
    return {
      ...found,
      promise: args[1].promise,
      acks: acksOf(engine, found),
      read: staleReadOf(engine, found),
      verdict: verdictOf(engine, found),
    };
  } finally {
    engine.free();
  }
}
