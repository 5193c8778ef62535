/** The Code view. */
import { numbersIn } from '../numbers.js';

const { count, decimal } = numbersIn('es-ES');
const MAX_LISTED_NODES = 4;
/** @param {number} us */
const seconds = (us) => `${decimal(us / 1e6, 1)} s`;

export const code = {
  title: 'Código',
  runningOn: (/** @type {number} */ node) => `se ejecuta en el nodo ${node}`,
  notRunning: (/** @type {number} */ node) => `el nodo ${node} no está en marcha`,
  edit: 'Editar en Python',
  current: 'Línea actual:',
  none: 'Esta ejecución no tiene pseudocódigo.',
  unknown: (/** @type {string} */ id, /** @type {string} */ ids) =>
    `Este protocolo no tiene el listado «${id}». Tiene: ${ids}.`,
  unknownBlock: (/** @type {string} */ id, /** @type {string} */ ids) =>
    `Este listado no tiene el bloque «${id}». Tiene: ${ids}.`,
  tooFast: 'Pausa la ejecución para ver la línea actual.',
  sameRule: (/** @type {number} */ node) => `Todos los nodos siguen la misma regla. Aquí la ves en el nodo ${node}.`,
  example: 'Este programa sigue la misma regla. Cámbialo y ejecuta las pruebas para ver qué fallos resiste.',
  // The outcome of the rule for vector clocks.
  siblings: {
    kept: 'hermanas: quedan ambas',
  },
  off: 'inactivo',
  isOff: (/** @type {string} */ setting) => `${setting}: desactivado`,

  // The values beside lines. `news` and `old` name updates, and may be empty.
  nodes: (/** @type {number[]} */ ids) =>
    ids.length > MAX_LISTED_NODES
      ? `${count(ids.length)} nodos`
      : `${ids.length === 1 ? 'nodo' : 'nodos'} ${ids.join(', ')}`,
  from: (/** @type {string} */ news, /** @type {string} */ sender) => `${news && `${news}, `}de ${sender}`,
  to: (/** @type {string} */ news, /** @type {string} */ receivers) => `${news && `${news} `}a ${receivers}`,
  newer: (/** @type {string} */ news, /** @type {string} */ old) =>
    old ? `${news} es más nuevo que ${old}` : `${news} es nuevo`,
  notNewer: (/** @type {string} */ news) => (news ? `${news} no es más nuevo` : 'nada más nuevo'),
  number: (/** @type {number} */ value, decimals = 2) => decimal(value, decimals, 0),
  failed: (/** @type {string} */ values) => (values ? `no: ${values}` : 'no'),
  share: (/** @type {number} */ part, /** @type {number} */ whole) => `${count(part)} de ${count(whole)}`,
  elapsed: (/** @type {number} */ us) => `tras ${seconds(us)}`,
  timeLeft: (/** @type {number} */ us) => `quedan ${seconds(us)}`,
  beliefs: { unknown: 'olvidado', alive: 'vivo', suspect: 'sospechoso', dead: 'muerto', left: 'se fue' },
};

export const codeActions = {
  showRule: ['Ver la regla', 'mostrar u ocultar el código que ejecuta cada nodo'],
  hideRule: ['Ocultar la regla', 'mostrar u ocultar el código que ejecuta cada nodo'],
};

/** The titles of listings. */
export const codeEngine = {
  Probe: 'Sondeo',
  Answer: 'Respuesta',
  Gossip: 'Gossip',
  Catalog: 'Catálogo',
  'Failure detection': 'Detección de fallos',
  Failover: 'Failover',
  'Clearing FAIL': 'Anular FAIL',
  Quorum: 'Cuórum',
  'Hinted handoff': 'Hinted handoff',
  'Vector clocks': 'Relojes vectoriales',
  'Ring gossip': 'Gossip del anillo',
};
