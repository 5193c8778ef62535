/** Where traffic is the lesson: the central server, the links' queues, and a rolling restart. */
import { numbersIn } from '../numbers.js';

const { count, decimal, plural } = numbersIn('es-ES');

const MAX_RANGES = 4;

/** @param {number} nodes */
const victims = (nodes) =>
  nodes === 0
    ? 'ningún nodo vivo dado por muerto'
    : plural(nodes, { one: '# nodo vivo dado por muerto', other: '# nodos vivos dados por muertos' });

export const loadActions = {
  rollingRestart: ['Reinicio escalonado…', 'reiniciar los nodos uno tras otro o desatar una tormenta de gossip'],
  restartSlowly: ['Probar despacio', 'repetir esta ejecución con reinicios lentos'],
  restartFast: ['Probar deprisa', 'repetir esta ejecución con reinicios rápidos'],
};

/** @type {import('../fallback.js').Translation<typeof import('../en/load.js').load>} */
export const load = {
  slow: 'lento',
  waiting: (/** @type {number} */ messages) => `${count(messages)} en cola`,
  hub: {
    invitation: 'Cada nodo pide novedades al maestro. Cuenta algo nuevo o apaga el maestro.',
    labels: ['peticiones por segundo al maestro', 'peticiones/s al maestro'],
    rate: (rate) => `Peticiones por segundo al maestro: ${rate}`,
    isDown: 'El maestro está caído',
  },
  queues: {
    longest: (time) => `Cola más larga: ${time}`,
    deadlineAt: (time) => `plazo del ack: ${time}`,
    chart: 'Nodos con acks tardíos por su cola',
    peak: (pace, nodes) => `${pace}: hasta ${count(nodes)}`,
    bar: 'cola',
    tooLong: (late, all, time) => `${count(late)} de ${count(all)} colas saturadas, hasta ${time}`,
  },
  rolling: {
    labels: (nodes) =>
      nodes === 1 ? ['nodo vivo dado por muerto', 'falso muerto'] : ['nodos vivos dados por muertos', 'falsos muertos'],
    elapsed: (seconds) => [`${count(seconds)} s tras el primer reinicio`, `tras ${count(seconds)} s`],
    recovered: ['Ya ninguno: todos recuperados', 'ya ninguno'],
    fast: ['Reinicios rápidos', 'Rápido'],
    slow: ['Reinicios lentos', 'Lento'],
    pace(gap) {
      if (gap === 0) return 'todos a la vez';
      return `uno cada ${decimal(gap, 3, 0)}\u00a0s`;
    },
    progress: (restarted, total, pace) => `${count(restarted)} de ${count(total)} reiniciados, ${pace}`,
    marker: 'reinicio',
    upcoming: 'Va a empezar un reinicio escalonado.',
    restarting: (pace) => `Los nodos se reinician, ${pace}, y el gossip lo difunde.`,
    storm: 'Los mensajes hacen largas colas y se da por muertos a nodos vivos.',
    result: (time, nodes) => `Los reinicios duraron ${time}. Por ahora, ${victims(nodes)}.`,
    recovery: (nodes) => `Hubo ${victims(nodes)}, pero ya no queda ninguno.`,
    menu: {
      title: 'Reinicio escalonado',
      here: 'En este clúster',
      scope(nodes, ranges) {
        const listed = `${nodes === 1 ? 'el nodo' : 'los nodos'} ${ranges.join(', ')}`;
        const which = ranges.length > MAX_RANGES ? `${count(nodes)} nodos` : listed;
        return `Reinicia ${which}. Para reiniciar otros, selecciónalos antes.`;
      },
      storm: 'Una tormenta de gossip',
      start: 'Crear tormenta',
      preset: (nodes, kilobytes) =>
        `Nueva ejecución: ${count(nodes)} nodos con enlaces de ${count(kilobytes)} kB/s. Los reales son mucho más rápidos; con estos, el efecto se ve en un clúster pequeño.`,
      cancel: 'Cancelar',
    },
  },
};
