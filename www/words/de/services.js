/** Service discovery: what nodes run, registrations, and lookups. */
import { numbersIn } from '../numbers.js';

const { count, list } = numbersIn('de-DE');

/** The lesson on Consul looks up the fourth. */
const NAMES = ['web', 'db', 'mail', 'api'];
const MAX_LISTED = 4;

/** @param {number[]} ids */
const named = (ids) => (ids.length > MAX_LISTED ? `${count(ids.length)} Knoten` : `Knoten ${list(ids)}`);

export const serviceActions = {
  register: ['Eintragen', 'den Katalogeintrag für den Dienst eines Clients aktualisieren'],
  lookUp: ['Suchen', 'einen Server fragen, wo ein Dienst läuft'],
};

/** @type {import('../fallback.js').Translation<typeof import('../en/services.js').services>} */
export const services = {
  name: (service) => NAMES[service - 1] ?? `Dienst ${service}`,
  hasRenewal: 'hat sie',
  unnamed: 'ein Dienst',
  runs: (service) => `hat ${service}`,
  invitation: 'Die Server wissen, was wo läuft. Probier Eintragen, Ausschalten und Suchen.',
  renewed: (service, node) => `Knoten ${node} aktualisiert seinen Eintrag für ${service}.`,
  renewedLine: (service, node) => `${service} an ${node} aktualisiert`,
  lookupLine: (service, node) => `${service} an ${node} gesucht`,
  request: (service) => `wo ist ${service}?`,
  on(ids) {
    if (ids.length === 0) return 'nirgends';
    return `auf ${ids.length > MAX_LISTED ? named(ids) : ids.join(', ')}`;
  },
  stale: (reply, down) => `${reply} (${down.length === 1 ? `${down[0]} veraltet` : 'veraltet'})`,
  silentServer: (/** @type {number} */ server) => `Server ${server} hat nicht geantwortet`,
  noServer: 'kein Server erreichbar',
  catalog: (service) => `Katalog: ${service}`,
  wholeCatalog: 'Katalog',
  passing: 'passing',
  critical: 'critical',
  asks: (node, service) => `Knoten ${node} fragt, wo ${service} läuft.`,
  lists: (ids) => `Die Antwort nennt ${ids.length === 0 ? 'keinen Knoten' : named(ids)}.`,
  leavesOut: (ids) => `Die Antwort lässt ${named(ids)} weg.`,
  isStale: (ids) => `Die Antwort ist veraltet: Sie nennt noch ${named(ids)}.`,
  timedOut: (/** @type {number} */ server) => `Server ${server} hat nicht geantwortet.`,
  failed: 'Er erreicht keinen Server, der antworten kann.',
};
