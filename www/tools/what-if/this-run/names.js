/** Names the two sides of This run by everything that differs between them. */
import { settingsAt } from '../../../engine/acts.js';
import { abridged, differencesFrom } from '../../../session/changed-settings.js';
import { words } from '../../../words/words.js';

/** @import { Run } from '../../../session/run.js' */

/**
 * Leaves a symbol such as k or φ as it is.
 * @param {string} text
 */
const capitalized = (text) => text.replace(/^\p{Ll}(?=\p{L})/u, (letter) => letter.toUpperCase());

/**
 * Returns the values that the engine derives from other settings, such as the number of Redis masters. A value that
 * only repeats the size is left out.
 * @param {Run} run
 */
function derivedValues({ protocol, setup }) {
  const derived = protocol.zeros.filter(({ kind, value }) => kind === 'automatic' && value !== `${setup.nodes}`);
  return Object.fromEntries(derived.map(({ setting, value }) => [setting, value ?? '']));
}

/**
 * Returns what sets each side apart, the most important first.
 * @param {Run[]} runs Left and right.
 * @param {{ withDerived: boolean }} options
 * @returns {string[][]}
 */
function differencesOf(runs, { withDerived }) {
  // A setting that a command has changed on both sides no longer sets them apart.
  const commanded = settingsAt(runs[0].acts, runs[0].shown.now);
  const setups = runs.map((run) => ({
    ...run.setup,
    knobs: { ...(withDerived && derivedValues(run)), ...run.setup.knobs, ...commanded },
  }));
  return runs.map(({ protocol, setup }, side) => {
    const current = differencesFrom({ setup: setups[side], protocol }, setups[1 - side]);
    if (current.length > 0) return current;
    const initial = differencesFrom({ setup, protocol }, runs[1 - side].setup);
    if (initial.length > 0) return initial.map(words.compare.atFirst);
    return [side === 0 ? words.compare.thisFuture : words.compare.otherFuture];
  });
}

/**
 * Returns the heading of each side's stage. Headings must be short, so only the caption names derived values.
 * @param {Run[]} runs Left and right.
 */
export const headingsOf = (runs) => differencesOf(runs, { withDerived: false }).map(abridged);

/**
 * Returns the caption, which names every difference and says nothing about the results.
 * @param {Run[]} runs Left and right.
 */
export function captionOf(runs) {
  const [left, right] = differencesOf(runs, { withDerived: true }).map((differences) => differences.join(' · '));
  return capitalized(words.compare.versus(left, right));
}
