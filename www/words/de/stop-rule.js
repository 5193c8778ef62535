/** The line that states a stop rule. A list has its full wording first, and then shorter ones. */
import { numbersIn } from '../numbers.js';
import { quoteIn } from '../values.js';

const { count, plural } = numbersIn('de-DE');
const quote = quoteIn('de');

/** @param {number} number */
const sends = (number) => plural(number, { one: '# Sendung', other: '# Sendungen' });

/** @type {import('../fallback.js').Translation<typeof import('../en/stop-rule.js').stopRule>} */
export const stopRule = {
  sendsLeft: (left) => `noch ${sends(left)}`,
  legend: (limit) => [`übrige Sendungen: Jeder stoppt nach ${limit}`, 'übrige Sendungen'],
  noneLeft: (limit) => [`Keine Sendung übrig (Limit: ${limit} pro Knoten)`, 'Keine Sendung übrig'],
  hurried: 'Zeitraffer: Alle Lebenden wissen es',
  reason: (limit, nodes) =>
    `Kein Knoten weiß, wer es schon gehört hat, also sendet jeder bis zu ${count(limit)}-mal: zusammen ${sends(limit * nodes)} pro Update. Bei weniger gehen mehr Knoten leer aus.`,
  limit: (limit) => `Jeder Knoten stoppt nach ${sends(limit)}.`,
  repaired: 'Dieser Knoten bekam den Wert durch Anti-Entropie und verbreitet ihn nicht.',
  inFlight: 'Letzte Nachrichten sind noch unterwegs',
  spreaders(nodes, update, limit) {
    const who =
      nodes === 0 ? 'Keiner verbreitet' : plural(nodes, { one: '# Knoten verbreitet', other: '# Knoten verbreiten' });
    const full = `${who} ${quote(update)}`;
    const short = nodes === 0 ? 'Keiner sendet' : plural(nodes, { one: '# sendet', other: '# senden' });
    if (limit === null) return [full, short];
    return [`${full} (Limit: ${sends(limit)} pro Knoten)`, `${short} (Limit: je ${sends(limit)})`, short];
  },
  antiEntropy: (interval) => [
    `Anti-Entropie: Jeder Knoten gleicht sich alle ${interval} mit einem zufälligen anderen ab, auch ohne Änderung`,
    `Anti-Entropie: Jeder Knoten gleicht alle ${interval} ab, auch ohne Änderung`,
    `Jeder gleicht alle ${interval} ab, auch ohne Neues`,
    `Abgleich alle ${interval}`,
  ],
};
