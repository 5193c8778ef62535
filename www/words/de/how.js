/** Free play: how an answer came about. */
import { numbersIn } from '../numbers.js';

const { count } = numbersIn('de-DE');

export const how = {
  first: 'zuerst',
  round: 'Runde',
  bars: 'Knoten, die das Update nach jeder Runde haben',
  /** @type {(round: number, nodes: number) => string} */
  bar: (round, nodes) => `Runde ${count(round)}: ${count(nodes)} Knoten`,
  by: {
    timer: (/** @type {number} */ nodes) => `${count(nodes)} durch eigenen Timer`,
    disconnect: (/** @type {number} */ nodes) => `${count(nodes)} durch Verbindungsabbruch`,
    message: (/** @type {number} */ nodes) => `${count(nodes)} durch eine Nachricht`,
  },
};
