/** Names the update that a message carries. */
import { words } from '../../words/words.js';

/**
 * A removal is not named after its value, or its arrow would seem to deliver that value.
 * @template {string | null | undefined} Name
 * @param {Name} name
 * @param {boolean | undefined} isRemoval
 */
export const updateLabel = (name, isRemoval) => (isRemoval ? words.marks.removal : name);
