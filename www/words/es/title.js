/** The title, which names the system, its size and its shape, and its menu. */

/** @type {import('../fallback.js').Translation<typeof import('../en/title.js').titleActions>} */
export const titleActions = {
  title: ['Protocolo y tamaño', 'elegir el protocolo y el número de nodos'],
};

/** @type {import('../fallback.js').Translation<typeof import('../en/title.js').title>} */
export const title = {
  endlessGossip: { push: 'Gossip push', pull: 'Gossip pull', 'push-pull': 'Gossip push-pull' },
  nodes: 'Nodos',
  otherSize: 'otro',
  otherSizeLabel: 'Otro número de nodos',
  network: 'Topología',
  reset: 'Restablecer ajustes',
  moreShapes: 'Más…',
  shapes: {
    mesh: 'todos con todos',
    ring: 'anillo',
    line: 'línea',
    star: 'estrella',
    tree: 'árbol',
    grid: 'cuadrícula',
    cube: 'cubo',
    'imperfect grid': 'cuadrícula imperfecta',
    'imperfect cube': 'cubo imperfecto',
    random: 'grafo aleatorio',
    lists: 'grafo propio',
  },
  setting: (label, value) => {
    const name = label.replace(/^\p{Lu}\p{Ll}/u, (start) => start.toLowerCase());
    return `${name}: ${{ true: 'sí', false: 'no' }[value] ?? value.replace('..', '–')}`;
  },
  phrases: { 'stop never': 'nunca se detiene', 'clock timers': 'temporizadores', 'clock rounds': 'rondas síncronas' },
  more: (settings) => `${settings} más`,
  graphDropped: 'Esta ejecución no puede usar tu grafo ni sus nombres. El botón Atrás del navegador los recupera.',
  nowRounds: 'Ahora todos envían a la vez, en rondas síncronas sin latencia, para que sea fácil contarlas.',
  nowTimers: 'Ahora cada nodo envía con su propio temporizador, y los mensajes tardan en llegar.',
  previous: (result) => `Ejecución anterior: ${result}`,
  previousShape: (shape, rounds) => `Ejecución anterior (${shape}): ${rounds}`,
  groups: { spread: 'Propagar un dato', detect: 'Detectar fallos', failover: 'Failover', store: 'Guardar datos' },
  note: 'Otro tamaño, topología o protocolo inicia otra prueba.',
};
