/** The State, Chart and Topology views. */
import { numbersIn } from '../numbers.js';

const { count, plural } = numbersIn('es-ES');

export default {
  status: {
    current: 'al día',
    new: 'recién cambiado',
    stale: 'obsoleto',
    missing: 'falta',
    hint: 'guardado para otro nodo',
  },
  partition: 'partición',
  truth: {
    running: 'activo',
    paused: 'en pausa',
    crashed: 'caído',
  },
  outcome: {
    unknown: 'enviado',
    'in-flight': 'en tránsito',
    delivered: 'entregado',
    lost: 'no entregado',
  },
  /** @type {(shown: number, total: number) => string} */
  someNodes: (shown, total) => `Selección: ${count(shown)} de ${count(total)} nodos`,
  stateOf: (/** @type {number} */ total, /** @type {string} */ nodes) =>
    `Estado ${total === 1 ? 'del nodo' : 'de los nodos'} ${nodes}`,
  empty: 'sin datos',
  more: (/** @type {number} */ total) => `+${count(total)} más`,
  ago: (/** @type {string} */ time) => `hace ${time}`,
  counts: 'Cuentas',
  history: 'Valores en el tiempo',
  clockOf: (/** @type {number} */ node) => `reloj ${node}`,
  stamped: (/** @type {string} */ value, /** @type {string} */ time) => `${value}, marca ${time}`,
  discarded: '(descartado)',
  linkDown: 'enlace caído',
  downFor: (/** @type {string} */ time) => `caído ${time}`,
  had: 'tenía',
  has: 'tiene',
  received: 'recibió',
  onBoth: 'en ambos nodos',
  noData: 'aún sin lecturas',
  lineSummary: (/** @type {string} */ name, /** @type {string} */ last, /** @type {string} */ peak) =>
    `${name}: último valor ${last}, máximo ${peak}`,
  heartbeats: 'latidos',
  peak: 'pico',
  silence: 'sin latidos',
  seconds: 'segundos',
  monitors: (/** @type {number} */ node) => `vigila al nodo\u00a0${node}`,
  bytes: (/** @type {number} */ total) => `${count(total)} bytes`,
  links: (/** @type {number} */ total) => plural(total, { one: '# enlace', other: '# enlaces' }),
  notShown: (/** @type {number} */ total) => `${count(total)} más sin mostrar.`,
  blockedLink: 'enlace cortado o a un nodo caído',
  oneWayLink: 'cortado solo en el sentido de la flecha',
  deadLink: 'enlace a un nodo caído',
  fullMesh: (/** @type {number} */ node) =>
    `Cada nodo puede contactar con todos los demás. Solo se dibujan los enlaces del nodo ${node}.`,
  replaced: 'sustituida',
  hashes: { new: 'cambiado', stale: 'distinto', current: 'mismo hash', missing: 'sin comparar' },
  hash: 'un hash (3 primeras cifras hex)',
  folded: 'subárbol omitido',
  skipped: 'se omite',
  noGraph: 'Aún no hay nada. Cuenta algo primero.',
  editHint: 'Arrastra entre dos nodos para añadir o quitar un enlace.',
  linkHandle: (/** @type {number} */ node) => `Enlazar el nodo ${node}: pulsa Intro aquí y luego en otro nodo`,
};
