/** Free play: how an answer came about. */
import { numbersIn } from '../numbers.js';

const { count } = numbersIn('en-US');

export const how = {
  first: 'first',
  round: 'round',
  bars: 'Nodes that have the update after each round',
  /** @type {(round: number, nodes: number) => string} */
  bar: (round, nodes) => `Round ${count(round)}: ${count(nodes)} ${nodes === 1 ? 'node' : 'nodes'}`,
  by: {
    timer: (/** @type {number} */ nodes) => `${count(nodes)} by ${nodes === 1 ? 'its' : 'their'} own timer`,
    disconnect: (/** @type {number} */ nodes) => `${count(nodes)} by a closed connection`,
    message: (/** @type {number} */ nodes) => `${count(nodes)} by a message`,
  },
};
