/** Free play: cut links, added nodes, and what the network's shape does to a spread. Keys are the engine's ids. */
import { numbersIn } from '../numbers.js';

/** @import { QuestionLink } from '../../engine/generated.js' */

const { count, decimal } = numbersIn('es-ES');

const linkName = (/** @type {QuestionLink} */ { ends: [a, b], is_one_way: isOneWay }) =>
  isOneWay ? `el enlace del nodo ${a} al ${b}` : `el enlace ${a}–${b}`;

/** @type {import('../fallback.js').Translation<typeof import('../en/network.js').link>} */
export const link = {
  cut: (one) => `Has cortado ${linkName(one)}.`,
  restored: (one) => `Has restablecido ${linkName(one)}.`,
  unused: {
    'not-neighbors': 'Nada cambia: no son vecinos.',
    'not-hub': 'Nada cambia: solo hablan con el maestro.',
    'node-down': 'Nada cambia con un extremo caído.',
    partitioned: 'Nada cambia mientras dure la partición.',
  },
  rarelyProbed: (period) => `Solo se sondea más o menos cada ${period}.`,
  tryInject: 'Cuenta algo y mira a quién llega.',
  losesShares: 'La suma y el peso enviados por él se pierden.',
  falseAlarm: 'Un falso positivo.',
  stillSee: 'aún ven a todos',
};

const percent = (/** @type {number} */ share) => `${share < 0.01 ? '<1' : count(Math.round(100 * share))}\u00a0%`;

/** @type {import('../fallback.js').Translation<typeof import('../en/network.js').newcomer>} */
export const newcomer = {
  added: (node) => `Has añadido el nodo ${node}.`,
  givenAddress: 'A los demás se les dio su dirección, sin más.',
  startsEmpty: 'Empieza vacío; todos tienen su dirección.',
  needsRepair: (node) => `La dirección del nodo ${node} llegó tarde. Necesita antientropía.`,
  caughtUp: (node) => `El nodo ${node} ya está al día.`,
  movesAverage: (value, average) => `Con su número, ${value}, el promedio es ${average}.`,
  contacts: (contact) => `Contacta con el nodo ${contact}.`,
  ownSeed: (contact) => `Recibió el nodo ${contact} como semilla propia.`,
  gets: (node, share) => `${node} recibe ${percent(share)}`,
  confirmed: (confirmed, required) => `${confirmed} de ${required} confirmados`,
  hasStopped: (node) => `El nodo ${node} se ha detenido.`,
  contactIsDown: (contact) => `Su contacto, el nodo ${contact}, está caído.`,
  noSlots: 'No tendrá slots hasta que se los asignen.',
  awaitsRing: 'Aún se está uniendo al anillo.',
  blockedBy: (node) => `El anillo no cambiará hasta que vuelva el nodo ${node}.`,
  serves: (share) =>
    `Ya atiende ${share < 0.01 ? 'menos del 1' : `el ${count(Math.round(100 * share))}`}\u00a0% del anillo.`,
  share: (share) => [`${percent(share)} del`, 'anillo'],
  gave: (share) => ['cedió', `${share < 0.001 ? '<' : ''}${decimal(Math.max(0.1, 100 * share), 1)}\u00a0%`],
  notAdded: 'No se añadió el nodo: no tenía un contacto activo.',
};

/** @type {import('../fallback.js').Translation<typeof import('../en/network.js').shape>} */
export const shape = {
  gaps: {
    'no-link': 'Ningún enlace lleva al resto.',
    'one-way': 'Los enlaces son de un sentido, y ninguno lleva al resto.',
    'dead-node': 'Todo camino al resto pasa por un nodo muerto.',
    'cut-link': 'Todo camino al resto usa un enlace cortado.',
  },
  stoppedToo: 'Además, el gossip ha cesado.',
  deadNode: (node) => `El único camino al resto pasa por el nodo ${node}, muerto.`,
  bottlenecks: {
    line: 'Hay que recorrer la línea enlace a enlace.',
    ring: 'Hay que recorrer el anillo enlace a enlace.',
    star: 'Solo el centro puede avisar a los demás.',
    tree: 'Solo hay un camino a cada nodo.',
    grid: 'Solo el frente de onda llega a nodos nuevos.',
    cube: 'Solo el frente de onda llega a nodos nuevos.',
  },
  tryPushPull: 'Prueba push-pull.',
};
