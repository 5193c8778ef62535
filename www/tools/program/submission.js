/** Turns a class's roster into programs to grade, and says why a line has none. */
import { Refusal } from '../../engine/client.js';
import { unpack } from '../../session/link.js';
import { words } from '../../words/words.js';
import { challengeOf, holdsProgram, solutionIn } from './travel.js';

/** @import { Challenge, Setup } from '../../engine/types.js' */
/** @import { RosterEntry } from './roster.js' */

/**
 * @param {string} name
 * @param {string[]} names
 */
const isShared = (name, names) => names.indexOf(name) < names.lastIndexOf(name);

/**
 * Returns a different name for each entry, so that no grade can go to the wrong student.
 * @param {RosterEntry[]} entries
 */
export function distinctNames(entries) {
  const names = entries.map(({ name }) => name);
  const withIds = entries.map(({ name, id }) => {
    const needsId = id && isShared(name, names) && !name.includes(id);
    return needsId ? `${name}, ${id}` : name;
  });
  return withIds.map((name, index) => {
    const { line } = entries[index];
    if (!name) return words.program.line(line);
    return isShared(name, withIds) ? words.program.nameAtLine(name, line) : name;
  });
}

/** @param {string} message */
const refusal = (message) => new Refusal({ field: 'link', message });

/** @param {Error} error Says why a link cannot be unpacked. */
const refuseLink = ({ message }) => Promise.reject(refusal(message));

/**
 * Returns the program of a roster's entry. Rejects with a `Refusal` if it has none for the challenge.
 * @param {RosterEntry} entry
 * @param {Pick<Challenge, 'name'>} challenge
 * @param {(name: string) => Pick<Challenge, 'label'> | undefined} findChallenge
 * @param {(scenario: string) => Promise<Setup>} parse
 */
export async function programOf({ hashes }, challenge, findChallenge, parse) {
  const text = words.program;
  const candidates = hashes.filter(Boolean);
  if (hashes.length === 0) throw refusal(text.noLink);
  if (candidates.length === 0) throw refusal(text.noProgram);
  if (candidates.length > 1) throw refusal(text.severalLinks(candidates.length));
  const [hash] = candidates;
  const solution = holdsProgram(hash) ? await solutionIn(hash).catch(refuseLink) : await solutionInRun(hash, parse);
  if (!solution) throw refusal(text.noProgram);
  const { challenge: named = challenge.name, program } = solution;
  if (named === challenge.name) return program;
  const other = findChallenge(named);
  throw refusal(other ? text.otherChallenge(other.label) : text.needsFile(named));
}

/**
 * Returns the program in a link to a run, or null. Only a run that was shared from the editor names a challenge.
 * @param {string} hash
 * @param {(scenario: string) => Promise<Setup>} parse
 */
async function solutionInRun(hash, parse) {
  const scenario = (await unpack(hash).catch(refuseLink)) ?? '';
  const { protocol, program } = await parse(scenario);
  return protocol === 'program' && program ? { challenge: challengeOf(scenario), program } : null;
}
