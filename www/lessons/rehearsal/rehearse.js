/**
 * Runs a lesson's script through the engine, unseen, and says where each step ends. The engine is deterministic: what
 * was rehearsed is what the class will see, and what the tests have checked.
 */
import { keepRun } from '../../engine/rehearsed-runs.js';
import { sendsOf } from '../../engine/tracing.js';
import { addReported } from '../custom/reported.js';
import { noticing } from '../noticing.js';
import { eventsSince, messagesSince, watch, watchDeliveries } from './occurrences.js';
import { waitFor } from './waits.js';

/** @import { Moment, Script } from '../types.js' */
/** @import { Workshop } from '../../engine/types.js' */

/** A wait that takes longer has failed. */
const PATIENCE_ROUNDS = 200;
/** How often a wait looks, in a round. */
const LOOKS = 4;
/** Up to so many nodes a wait then goes back for the very event that it ends with. */
const WATCHED_CLOSELY = 120;
/** Up to so many nodes what each holds is kept too; and up to so many, what each believes of each. */
const TABLED = 16;
const MATRIX = 32;
const MAX_CARDS = 4;

/**
 * @param {Pick<import('../../engine/types.js').Glue, 'Workshop'>} glue
 * @param {Script} script
 * @returns {Moment[]}
 */
export function rehearse(glue, { setup, steps, diagnose = false, keep = false, inspect }) {
  const engine = new glue.Workshop(setup);
  let commands;
  try {
    // Checkpoints can take a third of a run's time, and only a run that may go back needs them.
    if (!keep && !inspect && steps.every(isTimed)) engine.stop_checkpoints();
    const readDeliveries = watchDeliveries(engine);
    /** @type {ReturnType<typeof stateOf> | undefined} */
    let state;
    const moments = steps.map((step) => {
      const outcome = perform(engine, step, diagnose);
      // A step that only talks or asks ends where the previous one did.
      if (!state || step.does?.length || step.until !== undefined) state = stateOf(engine, readDeliveries);
      const hasMessages = state.frame.nodes <= TABLED && outcome.from < outcome.at;
      return {
        ...outcome,
        ...state,
        messages: hasMessages ? messagesSince(engine, outcome.from) : [],
        ...(step.sends && { sends: sendsOf(engine, step.sends) }),
        ...(step.watches && { noticed: noticing(glue, setup, step.watches) }),
      };
    });
    commands = moments.at(-1)?.commands;
    if (inspect) addReported(engine, moments, inspect);
    return moments;
  } finally {
    if (keep && commands) keepRun({ ...setup, commands }, engine);
    else engine.free();
  }
}

/**
 * Whether a step's length is known in advance. Any other step may run past its end, and then go back.
 * @param {Script['steps'][number]} step
 */
const isTimed = ({ until }) => until === undefined || (typeof until === 'string' && 'rounds' in waitFor(until));

/** @param {Workshop} engine @param {Script['steps'][number]} step @param {boolean} diagnose */
function perform(engine, { name, does = [], until }, diagnose) {
  const from = engine.now();
  const wait = prepare(engine, until);
  const refused = [];
  for (const [index, command] of does.entries()) {
    try {
      engine.command(command);
    } catch (problem) {
      if (!diagnose) throw problem;
      refused.push({ index, message: /** @type {Error} */ (problem).message });
    }
  }
  const came = wait();
  engine.advance(engine.now(), Infinity); // to the end of the instant, where the page will stand
  const events = diagnose && !came ? eventsSince(engine, from) : undefined;
  return { name, from, at: engine.now(), came, refused, events };
}

/**
 * Returns the part of a moment that depends only on where the run stands.
 * @param {Workshop} engine
 * @param {ReturnType<typeof watchDeliveries>} readDeliveries
 */
function stateOf(engine, readDeliveries) {
  const frame = engine.frame(engine.now());
  const tables = frame.nodes <= TABLED ? engine.tables() : [];
  const deliveries = frame.nodes <= TABLED && frame.updates > 0 ? readDeliveries() : [];
  const cards = frame.nodes <= MAX_CARDS ? engine.cards({ nodes: tables.map(({ node }) => node) }) : [];
  const crashes = frame.believes && frame.nodes <= MATRIX ? engine.detection().crashes : [];
  const { knobs, commands } = engine.setup();
  return { frame, tables, cards, deliveries, crashes, reports: engine.reports(), series: engine.series(), beliefs: beliefsOf(engine, frame), knobs, commands };
}

/**
 * Returns a function that advances to the end of a step and reports whether what it waits for happened.
 * Call this before the step's commands, whose effects count as part of the step.
 * @param {Workshop} engine
 * @param {import('../types.js').Step['until']} until
 * @returns {() => boolean}
 */
function prepare(engine, until) {
  if (until === undefined) return () => true;
  const wait = typeof until === 'string' ? waitFor(until) : until;
  if (typeof wait === 'function' || 'rounds' in wait) return () => reach(engine, wait);
  const poll = watch(engine, wait);
  const { count = 1 } = wait;
  return () => {
    const { interval } = engine.frame(engine.now());
    const times = poll();
    for (let look = 0; look < PATIENCE_ROUNDS * LOOKS && times.length < count; look += 1) {
      engine.advance(engine.now() + interval / LOOKS, Infinity);
      times.push(...poll());
    }
    if (times.length >= count) engine.seek(times[count - 1]);
    return times.length >= count;
  };
}

/** @param {Workshop} engine @param {import('../../engine/types.js').Frame} frame */
function beliefsOf(engine, { believes, nodes }) {
  const all = Uint32Array.from({ length: believes && nodes <= MATRIX ? nodes : 0 }, (_, i) => i + 1);
  return engine.beliefs(all, all);
}

/** @param {Workshop} engine @param {import('./waits.js').Wait | { rounds: number, us: number }} wait @returns {boolean} whether it came */
function reach(engine, wait) {
  const { now: start, interval, nodes } = engine.frame(engine.now());
  if (typeof wait === 'object') {
    engine.advance(start + wait.rounds * interval + wait.us, Infinity);
    return true;
  }
  const came = () => wait(engine);
  const last = start + PATIENCE_ROUNDS * interval;
  let before = start;
  while (!came()) {
    before = engine.now();
    if (before >= last) return false;
    engine.advance(before + interval / LOOKS, Infinity);
  }
  if (nodes <= WATCHED_CLOSELY && before < engine.now()) {
    engine.seek(before);
    while (!came()) engine.advance(last, 1);
  }
  return true;
}
