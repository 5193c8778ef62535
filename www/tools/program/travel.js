/** A program travels as a link: whoever opens it has the tests run again, and so need not believe anybody. */
import { pack, unpack } from '../../session/link.js';

const NAME = 'write';

/** @typedef {{ challenge: string, program: string }} Solution */

/** @param {Solution} solution @returns {Promise<string>} an address's fragment */
export async function hashOf({ challenge, program }) {
  const packed = await pack(`${challenge}\n${program}`);
  return `#${packed.replace(/^run=/, `${NAME}=`)}`;
}

/** Whether an address holds a program. @param {string} hash */
export const holdsProgram = (hash) => hash.startsWith(`#${NAME}=`);

/** What an address holds; null if it only asks to write. Throws an error with the sentence to show. @param {string} hash @returns {Promise<Solution | null>} */
export async function solutionIn(hash) {
  const text = await unpack(hash.replace(`#${NAME}=`, '#run='));
  if (text === null) return null;
  const end = text.indexOf('\n');
  return { challenge: text.slice(0, end), program: text.slice(end + 1) };
}

/**
 * Returns the comment with which a run from the editor names its challenge.
 * @param {string} challenge
 */
export const challengeLine = (challenge) => `# challenge ${challenge}\n`;

/**
 * Returns the challenge that a run's text names, if any.
 * @param {string} scenario
 */
export const challengeOf = (scenario) => /^# challenge (\S+)$/m.exec(scenario)?.[1];
