/** The same failure with other dice, and who noticed what when: for each of the others, how long it counted on the dead. */
import { BELIEF } from '../engine/frame.js';

/** @import { Setup, Glue } from '../engine/types.js' */
/** @import { Noticed, Watch } from './types.js' */

const SECOND = 1_000_000;
/** How often we look, in a second. */
const LOOKS = 10;
/** Once all know, what comes later tells nothing new; but false positives are watched for at least this many seconds. */
const LEAST = 30;

/** @param {Pick<Glue, 'Workshop'>} glue @param {Setup} setup  Its own commands bring the failure. @param {Watch} watch @returns {Noticed[]} */
export const noticing = (glue, setup, watch) =>
  Array.from({ length: watch.runs }, (_, i) => noticed(glue, { ...setup, seed: Number(setup.seed) + i }, watch));

/** @param {Pick<Glue, 'Workshop'>} glue @param {Setup} setup @param {Watch} watch @returns {Noticed} */
function noticed({ Workshop }, setup, { from, seconds, dead, paused }) {
  const engine = new Workshop(setup);
  engine.stop_checkpoints();
  const others = Array.from({ length: Number(setup.nodes) }, (_, i) => i + 1).filter((node) => node !== paused && !dead.includes(node));
  const [observers, subjects] = [others, [...dead, paused]].map((nodes) => Uint32Array.from(nodes));
  const knew = others.map(() => dead.map(() => NaN));
  const gaveUp = others.map(() => [NaN, NaN]);
  try {
    engine.advance(from * SECOND, Infinity);
    const isOver = () => after >= LEAST && !knew.flat().some(Number.isNaN);
    let after = 0;
    for (let look = 1; look <= seconds * LOOKS && !isOver(); look += 1) {
      after = look / LOOKS;
      engine.advance((from + after) * SECOND, Infinity);
      const held = engine.beliefs(observers, subjects);
      others.forEach((_, observer) => {
        const takesForDead = (/** @type {number} */ subject) => held[observer * subjects.length + subject] === BELIEF.DEAD;
        dead.forEach((_, one) => { if (takesForDead(one) && Number.isNaN(knew[observer][one])) knew[observer][one] = after; });
        if (takesForDead(dead.length)) gaveUp[observer] = [gaveUp[observer][0] || after, after];
      });
    }
    return { knew, gaveUp: gaveUp.filter(([since]) => since) };
  } finally {
    engine.free();
  }
}

/** @param {readonly number[]} values  Of runs; what never came is later than all. */
const median = (values) => values.map((value) => (Number.isNaN(value) ? Infinity : value)).sort((one, other) => one - other)[values.length >> 1];

/** What came of most runs. @param {readonly Noticed[]} runs */
export function summed(runs) {
  const of = (/** @type {(run: Noticed) => number} */ read) => median(runs.map(read));
  return {
    first: of(({ knew }) => Math.min(...knew.flat().filter((time) => !Number.isNaN(time)))),
    all: of(({ knew }) => Math.max(...knew.flat())),
    gaveUp: of(({ gaveUp }) => gaveUp.length),
    others: runs[0].knew.length,
  };
}
