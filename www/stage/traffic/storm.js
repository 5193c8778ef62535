/** During a rolling restart, one gossip packet says what fills the queues. */
import { FATE } from '../../engine/frame.js';
import { words } from '../../words/words.js';
import { pathBetween } from '../layout/paths.js';
import { loadIn, rollingIn } from '../operations.js';
import { flightAt, flightOf } from './flight.js';

/**
 * @param {import('./index.js').Sight} scene
 * @returns {import('./index.js').MessageArrow[]}
 */
export function stormArrows(scene) {
  const packet = rollingIn(scene) && loadIn(scene)?.queues?.sample;
  if (!packet || scene.layout.style === 'dots') return [];
  const say = words.steps.arrows;
  const claim = say.beliefs[packet.claim](packet.subject);
  const path = pathBetween(scene.layout, packet.from - 1, packet.to - 1);
  const flight = flightAt(scene, flightOf({ ...packet, fate: FATE.ARRIVES }), path);
  const label = packet.more > 0 ? say.andMore(claim, packet.more) : claim;
  return [{ ...flight, variant: 'news', color: 'ink', label, labelRank: 1, isUrgent: true }];
}
