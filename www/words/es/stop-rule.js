/** The line that states a stop rule. A list has its full wording first, and then shorter ones. */
import { numbersIn } from '../numbers.js';
import { quoteIn } from '../values.js';

const { count, plural } = numbersIn('es-ES');
const quote = quoteIn('es');

/** @param {number} number */
const sends = (number) => plural(number, { one: '# envío', other: '# envíos' });

/** @type {import('../fallback.js').Translation<typeof import('../en/stop-rule.js').stopRule>} */
export const stopRule = {
  sendsLeft: (left) => `${left === 1 ? 'queda' : 'quedan'} ${sends(left)}`,
  legend: (limit) => [`envíos restantes: cada nodo hace ${limit}`, 'envíos restantes'],
  noneLeft: (limit) => [`No quedan envíos (límite: ${limit} por nodo)`, 'No quedan envíos'],
  hurried: 'avance rápido: todos los vivos lo saben',
  reason: (limit, nodes) =>
    `Un nodo no sabe quién se ha enterado, así que cada uno hace hasta ${sends(limit)}: ${count(limit * nodes)} en total por actualización. Con menos, más nodos se quedan sin ella.`,
  limit: (limit) => `Cada nodo se detiene tras ${sends(limit)}.`,
  repaired: 'Este nodo recibió el valor por antientropía y no lo difunde.',
  inFlight: 'Los últimos mensajes siguen en camino',
  spreaders(nodes, update, limit) {
    const who = nodes === 0 ? 'Nadie difunde' : plural(nodes, { one: '# nodo difunde', other: '# nodos difunden' });
    const full = `${who} ${quote(update)}`;
    const short = nodes === 0 ? who : plural(nodes, { one: '# difunde', other: '# difunden' });
    if (limit === null) return [full, short];
    return [`${full} (límite: ${sends(limit)} por nodo)`, `${short}; hasta ${sends(limit)} por nodo`, short];
  },
  antiEntropy: (interval) => [
    `Antientropía: cada nodo compara con otro al azar cada ${interval}, haya cambios o no`,
    `Antientropía: los nodos comparan cada ${interval}, haya cambios o no`,
    `Comparan cada ${interval}, haya cambios o no`,
    `Comparan cada ${interval}`,
  ],
};
