/** Captions for the anti-entropy exchange that the stage draws. */
import { words } from '../words/words.js';

/** @import { Exchange } from '../stage/exchanges.js' */

/** @param {Exchange} exchange One that has the card. */
function featuredCaption({ caller, peer, compared, repaired }) {
  const say = words.story;
  const pair = [caller, peer].sort((a, b) => a - b);
  const result = compared?.comparison?.result;
  if (repaired.length > 1) return say.bothRepaired(pair);
  if (repaired.length === 1 && result === 'merges') return say.merged(pair, repaired[0]);
  // With several differences, the card's newer side may be the first to take something.
  if (compared && result === 'sender-newer' && repaired.includes(compared.to)) return say.repaired(pair, compared.to);
  if (!compared || result !== 'receiver-newer') return say.differ(pair);
  const { from, to } = compared;
  return repaired.includes(from) ? say.repaired(pair, from) : say.hasNewer(from, to);
}

/**
 * Returns the caption for the exchange that has the card, or else for the latest that found nothing; or ''.
 * @param {Exchange[]} exchanges Those on the stage.
 * @param {boolean} isSpreading Whether a rumor is spreading, which matters more than a comparison without a result.
 */
export function exchangeCaption(exchanges, isSpreading) {
  const featured = exchanges.find(({ isFeatured }) => isFeatured);
  if (featured) return featuredCaption(featured);
  const latest = exchanges.findLast(({ tag }) => tag);
  if (!latest || isSpreading) return '';
  const pair = [latest.caller, latest.peer].sort((a, b) => a - b);
  return latest.outcome === 'same' ? words.story.noDifference(pair) : words.story.nothingNew(pair);
}
