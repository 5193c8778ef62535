/** Free play: how an answer came about. */
import { numbersIn } from '../numbers.js';

const { count } = numbersIn('de-DE');

export const how = {
  round: 'Runde',
  bars: 'Knoten, die das Update nach jeder Runde haben',
  /** @type {(round: number, nodes: number) => string} */
  bar: (round, nodes) => `Runde ${count(round)}: ${count(nodes)} Knoten`,
};
