/** Find a failure: its actions, its choices, and the steps of a failure. */
import { numbersIn } from '../numbers.js';

/** @import { FailureStep, FaultKind } from '../../engine/generated.js' */

const { count, list, plural } = numbersIn('es-ES');

/** @param {number[]} ids */
const named = (ids) => `${ids.length === 1 ? 'el nodo' : 'los nodos'} ${list(ids)}`;
/** @param {number[]} ids */
const toNamed = (ids) => `${ids.length === 1 ? 'al nodo' : 'a los nodos'} ${list(ids)}`;
/** @type {(ids: number[], one: string, many: string) => string} */
const subject = (ids, one, many) => (ids.length === 1 ? `El nodo ${ids} ${one}` : `Los nodos ${list(ids)} ${many}`);

export const findFailureActions = {
  findFailure: ['Buscar un fallo', 'buscar una ejecución corta que rompa una garantía de este protocolo'],
  startSearch: ['Buscar', 'probar secuencias aleatorias de estas averías'],
  cancelSearch: ['Cancelar', 'detener la búsqueda'],
  keepFailure: ['Conservar esta ejecución', 'seguir con esta ejecución en lugar de la tuya'],
  closeSearch: ['Cerrar', 'cerrar «Buscar un fallo»'],
};

const faults = {
  crash: 'Caídas',
  partition: 'Particiones',
  loss: 'Pérdida de paquetes',
  pause: 'Pausas',
  clock: 'Saltos de reloj',
};

/** @param {FaultKind[]} kinds */
const faultList = (kinds) => list(kinds.map((kind) => faults[kind].toLowerCase()));

/** @param {FailureStep} step */
const faultSteps = ({ nodes, amount }) => ({
  crash: [subject(nodes, 'se cae', 'se caen'), subject(nodes, 'se reinicia', 'se reinician')],
  partition: [`Una partición aísla ${toNamed(nodes)}`, 'La partición termina'],
  loss: [`La red pierde el ${amount}\u00a0% de los paquetes`, 'Termina la pérdida adicional de paquetes'],
  pause: [subject(nodes, 'se pausa', 'se pausan'), subject(nodes, 'se reanuda', 'se reanudan')],
  clock: [
    `El reloj se adelanta ${Number(amount) / 60}\u00a0min en ${named(nodes)}`,
    `El reloj se restablece en ${named(nodes)}`,
  ],
});

/** @type {import('../fallback.js').Translation<typeof import('../en/find-failure.js').findFailure>} */
export const findFailure = {
  promise: 'Garantía que romper',
  promises: {
    'fresh-reads': 'Una lectura devuelve la última escritura confirmada',
    'no-false-death': 'Solo se declara muerto a un nodo caído',
    delivery: 'Todo nodo activo recibe la actualización',
  },
  faultsToTry: 'Averías que probar',
  faults,
  noPromise: 'Este protocolo no da ninguna de las garantías que la búsqueda puede comprobar.',
  noFaults: 'Elige al menos un tipo de avería.',
  resized: (nodes) => `La búsqueda usa un clúster más pequeño, de ${count(nodes)} nodos.`,
  progress: (tried, all) => `Secuencias probadas: ${count(tried)} de ${count(all)}`,
  nothing: (schedules, kinds) =>
    `Ningún fallo en ${count(schedules)} secuencias con ${faultList(kinds)}. No es una demostración.`,
  searchWith: (kinds) => `Añadir ${faultList(kinds)}`,

  title: (steps) =>
    steps.some(({ fault }) => fault)
      ? `Un fallo en ${plural(steps.length, { one: '# comando', other: '# comandos' })}`
      : 'Un fallo sin añadir averías',
  confirmed: 'Estos comandos también fallan con las dos semillas siguientes.',
  rare: 'Este fallo depende de la semilla.',
  step(step) {
    const { action, fault, nodes, value } = step;
    if (fault) return faultSteps(step)[fault][action === 'begin' ? 0 : 1];
    if (action === 'inject') return `El nodo ${nodes} recibe una actualización`;
    return `Un cliente ${action === 'read' ? 'lee' : `escribe ${value ?? 'un valor'}`} en ${named(nodes)}`;
  },
  stored: ({ nodes, value }, holders) =>
    `El nodo ${nodes} confirma ${value ?? 'el valor'}${holders.length > 0 ? `, con copia en ${named(holders)}` : ''}`,
  stamped: ({ nodes, value }, time) => `El nodo ${nodes} escribe ${value} con la marca ${time}`,
  laterTimestamp: (winner, loser) =>
    `Gana la marca de tiempo mayor: ${winner.time} (${winner.value}) supera a ${loser.time}.`,
  believesDown: (node, ids) => `El nodo ${node} cree que no puede llegar ${toNamed(ids)}.`,
  repliers: (ids) => `Solo ${ids.length === 1 ? 'respondió' : 'respondieron'} ${named(ids)}.`,
  fallbacks: (ids) => `Solo respondieron réplicas suplentes en ${named(ids)}.`,
  notes: { clock: (minutes) => `reloj +${minutes} min`, unread: 'sin leer' },
  intro: (promise) => `Esta ejecución rompe una garantía: «${promise}».`,
  altered: 'Has cambiado la ejecución. Aún quedan estos comandos:',
  unexplained: 'La búsqueda no vuelve a encontrar esta ejecución, que se abre sin explicación.',
  limited: 'Algunas ejecuciones alcanzaron un límite del simulador.',
  violation({ steps, violation: { nodes, accuser, missed_write: write, is_timeout: isTimeout } }) {
    if (write !== null) {
      return `La lectura en ${named(nodes)} no ve ${steps[write].value ?? 'un valor'}, una escritura confirmada`;
    }
    if (steps.some(({ action }) => action === 'inject')) {
      return isTimeout
        ? `La actualización aún no ha llegado ${toNamed(nodes)}`
        : `La actualización dejó de propagarse y nunca llegó ${toNamed(nodes)}`;
    }
    return `${accuser ? `El nodo ${accuser}` : 'Un nodo'} declara muerto ${toNamed(nodes)}, que nunca se cayó`;
  },
};
