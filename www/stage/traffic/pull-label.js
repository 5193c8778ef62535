/** The label of a message that asks a peer for news. */
import { words } from '../../words/words.js';

const PULL_KINDS = ['request', 'exchange'];

/**
 * Returns the label of a pull or a push-pull in free play and lessons, and '' for any other message.
 * @param {import('./index.js').Sight} scene
 * @param {number} kind
 * @param {string | null} [value] The update that it carries too.
 */
export function pullLabel({ view, kinds, frame }, kind, value) {
  // In a system with members, a request is a client's.
  if ((!view.asks && view.since === null) || frame.believes || !PULL_KINDS.includes(kinds[kind]?.name)) return '';
  return value ? words.marks.pushPull(value) : words.marks.pull;
}
