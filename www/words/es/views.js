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
    other: 'sondeos',
    ack: 'ack',
    ackWaits: (/** @type {string} */ time) => `el ack espera ${time}`,
    suspect: (/** @type {number} */ some, /** @type {number} */ all) =>
      `${count(some)} de ${count(all)} sospechan de él`,
    declareDead: (/** @type {number} */ some, /** @type {number} */ all) =>
      `${count(some)} de ${count(all)} lo dan por muerto`,
    deadline: (/** @type {string} */ time) => `plazo del sondeo: ${time} s`,
    refutation: 'refutación',
    refutationWaits: (/** @type {string} */ time) => `la refutación espera ${time} s en la cola`,
    timer: (/** @type {number} */ node, /** @type {string} */ time) => `plazo de sospecha del nodo ${node}: ${time} s`,
    lastRestart: 'último reinicio',
    empty: (/** @type {string} */ time) => `vacía a los ${time} s`,
    loop: 'realimentación',
    dead: (/** @type {number} */ total) =>
      plural(total, { one: '# vivo dado por muerto', other: '# vivos dados por muertos' }),
    effects: {
      rejoins: 'reinicios',
      delay: 'cola más larga',
      lateAcks: 'acks tardíos',
      suspicions: 'sospechas falsas',
      gossip: 'más gossip',
    },
  },
  gaps: {
    title: (/** @type {number} */ total) =>
      plural(total, { one: '# intervalo entre latidos', other: '# intervalos entre latidos' }),
    deadAfter: (/** @type {string} */ time) => `muerto tras ${time}`,
    mean: 'media',
    ignored: (/** @type {string} */ time) => `más de ${time} s: se ignora`,
    silence: 'Silencio desde el último latido',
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
  replaced: 'sustituida',
  hashes: { new: 'cambiado', stale: 'distinto', current: 'mismo hash', missing: 'sin comparar' },
  skipped: 'se omite',
  noGraph: 'Aún no hay nada. Inyecta primero una actualización.',
  editHint: 'Arrastra entre dos nodos para añadir o quitar un enlace.',
  linkHandle: (/** @type {number} */ node) => `Enlazar el nodo ${node}: pulsa Intro aquí y luego en otro nodo`,
};
