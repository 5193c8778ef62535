/** The rules that the engine names. Each has its full wording first, and one that fits a phone last. */
import { numbersIn } from '../numbers.js';
import { quoteIn } from '../values.js';

/** @import { DecidingRule } from '../../engine/generated.js' */

const { count, decimal, plural } = numbersIn('en-US');
const quote = quoteIn('en');

/** @param {number} number */
const peers = (number) => plural(number, { one: '# random peer', other: '# random peers' });

/** @type {{ [Rule in DecidingRule as Rule['id']]: (rule: Rule) => string[] }} */
export const decidingRules = {
  pull: ({ fanout, spreaders, value }) => [
    `Each round, all ask ${peers(fanout)}; only the ${count(spreaders)} spreading ${quote(value)} can reply with it`,
    `Every node asks ${peers(fanout)}; only ${count(spreaders)} can reply with the news`,
    `All ask; only ${count(spreaders)} can reply with news`,
  ],
  'push-pull': ({ fanout }) => [
    `Each round, every node calls ${peers(fanout)}, and news travels both ways`,
    'All call, and news travels both ways',
  ],
  'last-writer': () => [
    'The later timestamp wins; in a tie, the write by the higher-numbered node wins',
    'The later timestamp wins; in a tie, the higher node',
    'Later timestamp wins, then higher node',
  ],
  confirmations: ({ limit }) => [
    `Each confirmation of a suspicion, up to ${limit}, shortens its timer (Lifeguard)`,
    'Confirmations shorten a suspicion’s timer (Lifeguard)',
    'Confirmations shorten the timer',
  ],
  'skip-dead': () => [
    'Pings and anti-entropy skip nodes marked dead; at most, gossip may reach them briefly',
    'Pings skip nodes marked dead; only gossip may reach them',
    'Only gossip may reach “dead” nodes',
  ],
  'gossip-to-dead': ({ duration }) => {
    const time = `${decimal(duration / 1e6, 3, 0)}\u00a0s`;
    return [
      `Gossip goes to a node for ${time} after it is marked dead, and then stops`,
      `Gossip goes to “dead” nodes for ${time}`,
    ];
  },
  catalog: () => [
    'The leader copies gossip’s verdict into the catalog: dead is critical, alive is passing',
    'The leader copies gossip’s verdict into the catalog',
    'The leader updates the catalog',
  ],
  refutation: () => [
    'A node that hears it is suspect or dead gossips “alive”, with a higher incarnation',
    'An accused node gossips “alive”, with a higher incarnation',
    'An accused node gossips a newer “alive”',
  ],
  relearning: ({ limit }) => [
    `A restarted node relearns every peer and gossips each as news, ${plural(limit, { one: 'once', other: 'up to # times' })}`,
    'A restarted node gossips every peer as news',
    'Restarted nodes gossip about all peers',
  ],
  'late-acks': () => [
    'A late ack looks like a crash, and each accusation and denial adds more gossip',
    'A late ack looks like a crash, which adds more gossip',
    'A late ack looks like a crash',
  ],
  'ring-agreement': ({ claimant, node, required }) => [
    `Claimant ${claimant} gives node ${node} a share only after hearing that all ${required} have the new ring`,
    `Node ${node} gets a share only after all ${required} confirm the new ring`,
    `No share until all ${required} confirm the ring`,
  ],
  uncovered: () => ['Nodes stop serving while any shard counts as down', 'No service while a shard counts as down'],
  minority: () => ['Nodes stop serving without a majority of masters', 'No service without most masters'],
  'uncovered-or-minority': () => [
    'Nodes stop serving without a majority of masters, or while any shard counts as down',
    'To serve, a node needs most masters and every shard',
    'Serving needs most masters, all shards',
  ],
};
