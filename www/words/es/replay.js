/** Undo and redo, replays, and the playback speed. */

/** @type {import('../fallback.js').Translation<typeof import('../en/replay.js').replayActions>} */
export const replayActions = {
  undo: ['Deshacer acción', 'deshacer tu última acción'],
  redo: ['Rehacer', 'recuperar la acción que deshiciste'],
  replay: ['Repetir', 'repetir esta ejecución, con la misma semilla y las mismas acciones'],
  sameAsBefore: ['Repetir la ejecución anterior', 'repetir la ejecución anterior, con su semilla y sus acciones'],
  slower: ['Más lento', 'reducir la velocidad a la mitad'],
  faster: ['Más rápido', 'duplicar la velocidad'],
};

/** @type {import('../fallback.js').Translation<typeof import('../en/replay.js').replay>} */
export const replay = {
  undo: (action) => `Deshacer: ${action}`,
  redo: (action) => `Rehacer: ${action}`,
  undone: (action) => `Se ha deshecho: ${action}.`,
  verbs: {
    inject: 'contar algo en',
    remove: 'borrar en',
    kill: 'apagar',
    restart: 'encender',
    partition: 'dividir',
    cut: 'cortar',
    heal: 'reconectar',
    join: 'unir',
    leave: 'retirar',
    freeze: 'pausar',
    thaw: 'reanudar',
    isolate: 'aislar',
    put: 'escribir en',
    get: 'leer en',
    ask: 'buscar en',
    rolling: 'reiniciar por turnos',
    drop: 'descartar',
    take: 'borrar en',
    read: 'fijar la lectura en',
    'add-node': 'añadir un nodo',
    'block-udp': 'bloquear UDP',
  },
  antiEntropy: (on) => `${on ? 'activar' : 'desactivar'} la antientropía`,
  set: ({ label }, value) => `${label} a ${value}`,
  restore: 'restablecer',
  updateService: 'actualizar el servicio en',
  switchBranch: 'cambiar de rama',
  newRun: 'nueva ejecución',
  speed: (factor) => `Velocidad de reproducción: ${factor}×.`,
  seeking: 'Repitiendo hasta ese momento…',
  stop: 'Parar aquí',
  idle: {
    undo: 'No hay nada que deshacer en esta ejecución.',
    redo: 'No hay nada que rehacer.',
    replay: 'Aún no hay nada que repetir.',
    slower: 'No se puede ir más despacio.',
    faster: 'No se puede ir más rápido.',
  },
  real: 'Los nodos reales funcionan en tiempo real, y sus acciones no se pueden deshacer.',
};
