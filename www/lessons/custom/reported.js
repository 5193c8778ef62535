/** Finds which rows, timers and tallies the engine reports of a node during a step. Runs in the worker. */

/** @typedef {Record<'card' | 'timer' | 'tally', { id: string, subject: number }[]>} Reported */

/** A short timer can come and go between two events, so a step is read after each of its first events. */
const SINGLE_EVENTS = 2000;
const LATER_SAMPLES = 50;

/**
 * Adds `reported` to the moments of the given steps.
 * @param {import('../../engine/types.js').Workshop} engine At the end of the lesson. It is returned there.
 * @param {import('../types.js').Moment[]} moments
 * @param {Record<string, number[]>} nodesByStep
 */
export function addReported(engine, moments, nodesByStep) {
  const end = engine.now();
  for (const moment of moments.filter(({ name }) => name in nodesByStep)) {
    moment.reported = reportedDuring(engine, moment.from, moment.at, nodesByStep[moment.name]);
  }
  if (engine.now() !== end) engine.seek(end);
}

/**
 * @param {import('../../engine/types.js').Workshop} engine
 * @param {number} from
 * @param {number} until
 * @param {number[]} nodes
 * @returns {Record<number, Reported>}
 */
function reportedDuring(engine, from, until, nodes) {
  const seen = nodes.map(() => ({ card: new Map(), timer: new Map(), tally: new Map() }));
  const add = (
    /** @type {Map<string, object>} */ ids,
    /** @type {{ id: string, subject: number }} */ { id, subject },
  ) => ids.set(`${id} ${subject}`, { id, subject });
  const readProgress = () => {
    for (const [index, node] of nodes.entries()) {
      const { timers, tallies } = engine.progress(node);
      for (const timer of timers) add(seen[index].timer, timer);
      for (const tally of tallies) add(seen[index].tally, tally);
    }
  };
  const readRows = () => {
    for (const [index, node] of nodes.entries()) {
      const rows = [...engine.cards({ nodes: [node] }).flatMap((card) => card.rows), ...engine.inspect(node).details];
      for (const row of rows) add(seen[index].card, { id: row.id ?? '', subject: row.node ?? 0 });
    }
  };
  engine.seek(from);
  readRows();
  for (let events = 0; events < SINGLE_EVENTS && engine.now() < until; events += 1) {
    readProgress();
    engine.advance(until, 1);
  }
  const start = engine.now();
  for (let sample = start < until ? 1 : LATER_SAMPLES; sample <= LATER_SAMPLES; sample += 1) {
    engine.advance(Math.round(start + ((until - start) * sample) / LATER_SAMPLES), Infinity);
    readProgress();
  }
  readRows();
  return Object.fromEntries(
    seen.map(({ card, timer, tally }, index) => [
      nodes[index],
      { card: [...card.values()], timer: [...timer.values()], tally: [...tally.values()] },
    ]),
  );
}
