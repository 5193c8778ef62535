/** The caption for a run whose updates the engine cannot see, which must not look like a run in which nobody has them. */
import { translated } from '../words/words.js';

/**
 * Returns why the run's updates cannot be followed, or '' if they can or there are none.
 * @param {Pick<import('../session/run.js').Run, 'protocol' | 'shown'>} run
 */
export const unreadableCaption = ({ protocol, shown }) =>
  protocol.unreadable && shown.updates > 0 ? translated(protocol.unreadable) : '';
