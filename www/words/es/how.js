/** Free play: how an answer came about. */
import { numbersIn } from '../numbers.js';

const { count } = numbersIn('es-ES');

export const how = {
  round: 'ronda',
  bars: 'Nodos que tienen la actualización tras cada ronda',
  /** @type {(round: number, nodes: number) => string} */
  bar: (round, nodes) => `Ronda ${count(round)}: ${count(nodes)} ${nodes === 1 ? 'nodo' : 'nodos'}`,
};
