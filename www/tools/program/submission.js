/** Turns a class's roster into programs to grade, and says why a line has none. */
import { unpack } from '../../session/link.js';
import { words } from '../../words/words.js';
import { holdsProgram, solutionIn } from './travel.js';

/** @import { Challenge, Setup } from '../../engine/types.js' */
/** @import { RosterEntry } from './roster.js' */

/**
 * Returns a different name for each entry, so that no grade can go to the wrong student.
 * @param {RosterEntry[]} entries
 */
export function distinctNames(entries) {
  return entries.map(({ name, line }) => {
    if (!name) return words.program.line(line);
    const isShared = entries.some((other) => other.name === name && other.line !== line);
    return isShared ? words.program.nameAtLine(name, line) : name;
  });
}

/**
 * Returns the program of a roster's entry. Rejects with the sentence to show if it has none for the challenge.
 * @param {RosterEntry} entry
 * @param {Pick<Challenge, 'name'>} challenge
 * @param {(name: string) => Pick<Challenge, 'label'> | undefined} findChallenge
 * @param {(scenario: string) => Promise<Setup>} parse
 */
export async function programOf({ hashes }, challenge, findChallenge, parse) {
  const text = words.program;
  const candidates = hashes.filter(Boolean);
  if (hashes.length === 0) throw new Error(text.noLink);
  if (candidates.length === 0) throw new Error(text.noProgram);
  if (candidates.length > 1) throw new Error(text.severalLinks(candidates.length));
  const [hash] = candidates;
  const solution = holdsProgram(hash) ? await solutionIn(hash) : null;
  if (solution?.challenge === challenge.name) return solution.program;
  if (solution) {
    const other = findChallenge(solution.challenge);
    throw new Error(other ? text.otherChallenge(other.label) : text.needsFile(solution.challenge));
  }
  // Share's link holds a run, which names no challenge.
  const { protocol, program } = await parse((await unpack(hash)) ?? '');
  if (protocol !== 'program' || !program) throw new Error(text.noProgram);
  return program;
}
