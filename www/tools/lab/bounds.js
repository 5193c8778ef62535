/** How much a sweep on the page may ask for. */
import { isSameValue } from '../../engine/amount.js';
import { parseDuration } from '../../engine/duration.js';
import { words } from '../../words/words.js';
import { valuesIn } from './values.js';

/** @import { Problem } from '../../engine/types.js' */
/** @import { Question } from './types.js' */

/** A page shares its machine with a class, so what it is asked for is bounded; the command line is not. */
export const SEEDS = Object.freeze([1, 1_000]);
/** Points of a plot that can still be told apart, and lines. */
const MOST_POINTS = 60;
const MOST_LINES = 7;
/** Nodes times runs, over all points: minutes on a laptop. */
const MOST_NODES_RUN = 50_000_000;
const LAST_SEED = 2 ** 32 - 1;

/** What is out of bounds, before the engine is asked. @param {Question} question @returns {Problem[]} */
export function excesses({ setup, knob, values, nodes, runs, horizon }) {
  const lines = knob ? valuesIn(values).length : 1;
  const sizes = valuesIn(nodes);
  const problem = (/** @type {string} */ field, /** @type {string} */ message) => [{ field, message }];
  const [least, most] = SEEDS;
  if (!/^\d+$/.test(runs.trim()) || Number(runs) < least || Number(runs) > most) {
    return problem('runs', words.lab.refused.runs(least, most, runs));
  }
  for (const [field, list] of Object.entries({ values: knob ? valuesIn(values) : [], nodes: sizes })) {
    const repeated = list.find((value, index) => list.slice(0, index).some((other) => isSameValue(value, other)));
    if (repeated) return problem(field, words.lab.refused.repeated(repeated));
  }
  if (horizon && !(parseDuration(horizon) > 0)) return problem('horizon', words.lab.refused.horizon(horizon));
  if (Number(setup.seed) + Number(runs) - 1 > LAST_SEED) return problem('runs', words.lab.refused.seeds(Number(setup.seed)));
  if (lines * sizes.length > MOST_POINTS) {
    return problem(lines > sizes.length ? 'values' : 'nodes', words.lab.refused.points(lines * sizes.length, MOST_POINTS));
  }
  if (sizes.length > 1 && lines > MOST_LINES) return problem('values', words.lab.refused.lines(lines, MOST_LINES));
  const work = lines * Number(runs) * sizes.reduce((sum, size) => sum + (Number(size) || 0), 0);
  if (work > MOST_NODES_RUN) {
    return problem('nodes', words.lab.refused.work(work, MOST_NODES_RUN));
  }
  return [];
}
