/** Service discovery: what nodes run, registrations, and lookups. */
import { numbersIn } from '../numbers.js';

const { count, list } = numbersIn('es-ES');

/** The lesson on Consul looks up the fourth. */
const NAMES = ['web', 'db', 'mail', 'api'];
const MAX_LISTED = 4;

/** @param {number[]} ids */
const named = (ids) =>
  ids.length > MAX_LISTED ? `${count(ids.length)} nodos` : `${ids.length === 1 ? 'el nodo' : 'los nodos'} ${list(ids)}`;

export const serviceActions = {
  register: ['Registrar', 'actualizar el registro del servicio de un cliente'],
  lookUp: ['Buscar', 'preguntar a un servidor dónde corre un servicio'],
};

/** @type {import('../fallback.js').Translation<typeof import('../en/services.js').services>} */
export const services = {
  name: (service) => NAMES[service - 1] ?? `servicio ${service}`,
  hasRenewal: 'la tiene',
  unnamed: 'un servicio',
  runs: (service) => `tiene ${service}`,
  invitation: 'Los servidores saben qué corre dónde. Prueba Registrar, Apagar y Buscar.',
  renewed: (service, node) => `El nodo ${node} actualiza su registro de ${service}.`,
  renewedLine: (service, node) => `Se actualizó ${service} en ${node}`,
  lookupLine: (service, node) => `Se buscó ${service} en ${node}`,
  request: (service) => `¿dónde está ${service}?`,
  on(ids) {
    if (ids.length === 0) return 'en ninguno';
    return `en ${ids.length > MAX_LISTED ? named(ids) : ids.join(', ')}`;
  },
  stale: (reply, down) => `${reply} (${down.length === 1 ? `${down[0]} obsoleto` : 'obsoleta'})`,
  silentServer: (/** @type {number} */ server) => `el servidor ${server} no respondió`,
  noServer: 'sin servidor accesible',
  catalog: (service) => `Catálogo: ${service}`,
  wholeCatalog: 'Catálogo',
  passing: 'passing',
  critical: 'critical',
  asks: (node, service) => `El nodo ${node} pregunta dónde corre ${service}.`,
  lists: (ids) => `La respuesta ${ids.length === 0 ? 'no incluye ningún nodo' : `incluye ${named(ids)}`}.`,
  leavesOut: (ids) => `La respuesta omite ${named(ids)}.`,
  isStale: (ids) => `Respuesta obsoleta: aún incluye ${named(ids)}.`,
  timedOut: (/** @type {number} */ server) => `El servidor ${server} no respondió.`,
  failed: 'No alcanza ningún servidor que pueda responder.',
};
