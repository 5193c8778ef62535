/** The request and the reply of a service lookup. */
import { words } from '../../words/words.js';
import { lengthOf, pathBetween } from '../layout/paths.js';
import { isFresh, lookupIn, lookupResultText, serviceName } from '../operations.js';
import { failureLabel } from './failure-label.js';
import { flightAt, flightOf } from './flight.js';

/** @import { MessageArrow, Sight } from './index.js' */

/** A shorter pair of arrows has no room for two labels, in ems. */
const MIN_LABELED_LENGTH = 13;

/** @param {import('../../engine/generated.js').Lookup} lookup */
export const replyColor = ({ result }) => (result && isFresh(result) ? 'knows' : 'doubt');

/**
 * Returns whether the arrows carry the question and the answer. Otherwise a bubble at the asking node does.
 * @param {Sight} scene
 * @param {import('../../engine/generated.js').Lookup} lookup
 */
export function hasLabeledArrows({ layout, letters }, { messages }) {
  const lengths = messages.map(({ from, to }) => lengthOf(pathBetween(layout, from - 1, to - 1)));
  return lengths.length > 0 && Math.min(...lengths) >= MIN_LABELED_LENGTH * letters;
}

/**
 * @param {Sight} scene
 * @returns {MessageArrow[]}
 */
export function lookupArrows(scene) {
  const lookup = lookupIn(scene);
  if (!lookup || scene.layout.style === 'dots') return [];
  const { messages, result, service } = lookup;
  const isLabeled = hasLabeledArrows(scene, lookup);
  return messages.map((one, index) => {
    const { from, to, kind, fate, is_reply: isReply } = one;
    const { isLost, ...flight } = flightAt(scene, flightOf(one), pathBetween(scene.layout, from - 1, to - 1));
    const reply = result ? lookupResultText(result) : scene.kinds[kind].label;
    const label = isReply ? reply : words.services.request(serviceName(service));
    const arrow = { ...flight, label: isLabeled ? label : undefined, labelRank: messages.length - index };
    if (isLost) return { ...arrow, variant: 'lost', color: 'ink', label: failureLabel(label, fate) };
    if (!isReply) return { ...arrow, variant: 'routine', color: 'ink' };
    return { ...arrow, variant: 'news', color: replyColor(lookup), isCause: true };
  });
}
