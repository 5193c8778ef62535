/** The line that states a stop rule. A list has its full wording first, and then shorter ones. */
import { numbersIn } from '../numbers.js';
import { quoteIn } from '../values.js';

const { count, plural } = numbersIn('en-US');
const quote = quoteIn('en');

/** @param {number} number */
const sends = (number) => plural(number, { one: '# send', other: '# sends' });

export const stopRule = {
  /** @type {(left: number) => string} */
  sendsLeft: (left) => `${sends(left)} left`,
  /** @type {(limit: number) => string[]} */
  legend: (limit) => [`sends left: each node stops after ${limit}`, 'sends left'],
  /** @type {(limit: number) => string[]} */
  noneLeft: (limit) => [`No sends left (limit: ${limit} per node)`, 'No sends left'],
  hurried: 'fast-forward: every live node has heard',
  /** @type {(limit: number) => string} */
  limit: (limit) => `Each node stops after ${sends(limit)}.`,
  /** @type {(limit: number, nodes: number) => string} */
  reason: (limit, nodes) =>
    `A node cannot tell who has heard, so each makes up to ${sends(limit)} per update, or ${count(limit * nodes)} in all. Fewer sends miss more nodes.`,
  repaired: 'This node got the value through anti-entropy, and is not spreading it.',
  inFlight: 'The last messages are still in flight',
  /** @type {(nodes: number, update: string, limit: number | null) => string[]} */
  spreaders(nodes, update, limit) {
    const who = nodes === 0 ? 'Nobody is' : plural(nodes, { one: '# node is', other: '# nodes are' });
    const full = `${who} spreading ${quote(update)}`;
    const short = `${nodes === 0 ? 'None' : count(nodes)} spreading`;
    if (limit === null) return [full, short];
    return [`${full} (limit: ${sends(limit)} per node)`, `${short} (limit: ${sends(limit)} each)`, short];
  },
  /** @type {(interval: string) => string[]} */
  antiEntropy: (interval) => [
    `Anti-entropy: each node compares with a random peer every ${interval}, whether or not anything has changed`,
    `Anti-entropy: each node compares every ${interval}, even if nothing has changed`,
    `Each node compares every ${interval}, news or not`,
    `Comparing every ${interval}`,
  ],
};
