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
  queue: {
    title: (/** @type {number} */ node) => `Cola de envío del servidor ${node}`,
    delay: (/** @type {number} */ node) => `Espera en el servidor ${node}`,
    server: 'servidor',
    memberList: 'lista de miembros',
    gossip: 'gossip',
    ack: 'ack',
    ackWaits: (/** @type {string} */ time) => `el ack espera ${time}`,
    suspect: (/** @type {number} */ some, /** @type {number} */ all) =>
      `${count(some)} de ${count(all)} sospechan de él`,
    declareDead: (/** @type {number} */ some, /** @type {number} */ all) =>
      `${count(some)} de ${count(all)} lo dan por muerto`,
    deadline: 'plazo del sondeo',
    suspicionTimeout: (/** @type {string} */ time) => `plazo de sospecha: ${time} s`,
    empty: (/** @type {string} */ time) => `vacía a los ${time} s`,
    first: { suspect: 'primera sospecha', dead: 'primer falso positivo' },
    loop: 'realimentación',
    countedAt: (/** @type {number} */ node) => `Medido en el servidor\u00a0${node}`,
    clusterWide: '* en todo el clúster',
    effects: {
      rejoins: (/** @type {number} */ total) => plural(total, { one: 'reingreso', other: 'reingresos' }),
      delay: () => 'espera máxima',
      lateAcks: (/** @type {number} */ total) => plural(total, { one: 'ack tardío', other: 'acks tardíos' }),
      suspicions: (/** @type {number} */ total) => plural(total, { one: 'sospecha falsa', other: 'sospechas falsas' }),
      gossip: (/** @type {number} */ total) => plural(total, { one: 'envío de gossip', other: 'envíos de gossip' }),
      dead: () => 'dados por muertos',
    },
  },
  outcome: {
    unknown: 'enviado',
    'in-flight': 'en tránsito',
    delivered: 'entregado',
    lost: 'no entregado',
  },
  stateOf: (/** @type {number} */ total, /** @type {string} */ nodes) =>
    `Estado ${total === 1 ? 'del nodo' : 'de los nodos'} ${nodes}`,
  empty: 'sin datos',
  more: (/** @type {number} */ total) => `+${count(total)} más`,
  versionStatus: { current: 'versión más alta', stale: 'versión inferior' },
  counts: 'Cuentas',
  history: 'Valores en el tiempo',
  realTime: 'tiempo real',
  clockOf: (/** @type {number} */ node) => `reloj ${node}`,
  linkDown: 'enlace caído',
  downFor: (/** @type {string} */ time) => `caído ${time}`,
  bits: 'Versiones en binario',
  flippedBit: (/** @type {number} */ worth) => `bit alterado: ${count(worth)}`,
  checksums: [
    (/** @type {string} */ sum) => `suma enviada: ${sum}`,
    (/** @type {string} */ sum) => `suma de lo recibido: ${sum}`,
  ],
  rejected: 'sumas distintas: rechazado',
  before: 'Antes',
  after: 'Después',
  had: 'tenía',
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
  fullMesh: (/** @type {number} */ node) =>
    `Cada nodo puede contactar con todos los demás. Solo se dibujan los enlaces del nodo ${node}.`,
  skipped: 'se omite',
  noGraph: 'Aún no hay nada. Inyecta primero una actualización.',
  editHint: 'Arrastra entre dos nodos para añadir o quitar un enlace.',
  linkHandle: (/** @type {number} */ node) => `Enlazar el nodo ${node}: pulsa Intro aquí y luego en otro nodo`,
};
