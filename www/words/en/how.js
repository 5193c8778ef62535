/** Free play: how an answer came about. */
import { numbersIn } from '../numbers.js';

const { count } = numbersIn('en-US');

export const how = {
  round: 'round',
  bars: 'Nodes that have the update after each round',
  /** @type {(round: number, nodes: number) => string} */
  bar: (round, nodes) => `Round ${count(round)}: ${count(nodes)} ${nodes === 1 ? 'node' : 'nodes'}`,
};
