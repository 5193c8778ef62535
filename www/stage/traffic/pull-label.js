/** The label of a message that asks a peer for news. */
import { words } from '../../words/words.js';
import { UPRIGHT_WIDTH } from '../layout/placed.js';

const PULL_KINDS = ['request', 'exchange'];

/**
 * Returns the label of a pull or a push-pull in free play and lessons, and '' for any other message.
 * @param {import('./index.js').Sight} scene
 * @param {number} kind
 * @param {string | null} [value] The update that it carries too.
 */
export function pullLabel({ view, kinds, frame, size, letters }, kind, value) {
  // In a system with members, a request is a client's.
  if ((!view.asks && view.since === null) || frame.believes || !PULL_KINDS.includes(kinds[kind]?.name)) return '';
  // On a phone, a lesson's large nodes leave no room for both halves of the label.
  if (value && view.since !== null && size.width < UPRIGHT_WIDTH * letters) return value;
  return value ? words.marks.pushPull(value) : words.marks.pull;
}
