/** The Sequence view, "Why does it believe this?" and dropping a message. */

/** @typedef {(...parts: (number | string)[]) => string} Phrase */

export const sequence = {
  title: 'Diagrama de secuencia',
  others: 'otros',
  empty: 'No hay mensajes recientes entre estos nodos.',
  verdicts: {
    /** @type {Phrase} */
    unknown: (node, peer) => `${node} olvida a ${peer}`,
    /** @type {Phrase} */
    alive: (node, peer) => `${node} marca a ${peer} como vivo`,
    /** @type {Phrase} */
    suspect: (node, peer) => `${node} sospecha de ${peer}`,
    /** @type {Phrase} */
    dead: (node, peer) => `${node} declara muerto a ${peer}`,
    /** @type {Phrase} */
    left: (node, peer) => `${node} sabe que ${peer} salió`,
  },
  process: {
    /** @type {Phrase} */
    crash: (node) => `${node} se cae`,
    /** @type {Phrase} */
    leave: (node) => `${node} se apaga`,
    /** @type {Phrase} */
    join: (node) => `${node} arranca`,
    /** @type {Phrase} */
    restart: (node) => `${node} se reinicia`,
    /** @type {Phrase} */
    wipe: (node) => `${node} se reinicia vacío`,
    /** @type {Phrase} */
    pause: (node) => `${node} se pausa`,
    /** @type {Phrase} */
    resume: (node) => `${node} se reanuda`,
  },
  carried: {
    /** @type {Phrase} */
    alive: (node) => `${node} vivo`,
    /** @type {Phrase} */
    suspect: (node) => `${node} sospechoso`,
    /** @type {Phrase} */
    dead: (node) => `${node} muerto`,
    /** @type {Phrase} */
    left: (node) => `${node} se fue`,
  },
  reasons: {
    /** @type {Phrase} */
    phi: (node, peer, threshold) =>
      `El nodo ${node} no recibió latidos nuevos del nodo ${peer}, así que φ llegó a ${threshold}.`,
    /** @type {Phrase} */
    disconnected: (node, peer) => `El nodo ${node} perdió la conexión con el nodo ${peer}.`,
    /** @type {Phrase} */
    repaired: (node, peer) => `La antientropía lo llevó del nodo ${peer} al nodo ${node}.`,
    /** @type {Phrase} */
    unanswered: (node, peer) => `El nodo ${node} no recibió respuesta del nodo ${peer} a tiempo.`,
    /** @type {Phrase} */
    silent: (node, peer) => `El nodo ${node} pasó demasiado tiempo sin noticias del nodo ${peer}.`,
    /** @type {(name: string, sender: number, delay: string) => string} */
    blocked: (name, sender, delay) =>
      `El mensaje ${name} del nodo ${sender} esperó en una partición y ${delay ? `llegó ${delay} tarde` : 'no llegó a tiempo'}.`,
    resent: (
      /** @type {string} */ name,
      /** @type {number} */ sender,
      /** @type {number} */ resends,
      /** @type {string} */ delay,
    ) =>
      `El mensaje ${name} del nodo ${sender} se reenvió ${resends === 1 ? 'una vez' : `${resends} veces`} y ${delay ? `llegó ${delay} tarde` : 'no llegó a tiempo'}.`,
  },
  deliveries: {
    pending: 'en tránsito',
    delivered: 'entregado',
    lost: 'perdido',
    down: 'no entregado (nodo caído)',
    cut: 'bloqueado',
    full: 'cola llena',
    dropped: 'descartado',
    closed: 'conexión cerrada',
    waiting: 'en espera',
  },
  noAnswer: 'sin respuesta',
  resent: (/** @type {number} */ count) => (count === 1 ? 'reenviado' : `reenviado ${count} veces`),
  waited: (/** @type {string} */ delay) => `esperó ${delay}`,
  late: (/** @type {string} */ delay) => `${delay} tarde`,
  /** @type {Phrase} */
  withNoun: (phrase) => `nodo ${phrase}`,
  /** @type {Phrase} */
  announcesLeave: (node) => `${node} anuncia su salida`,
  /** @type {Phrase} */
  refutes: (node) => `${node} refuta`,
  /** @type {Phrase} */
  update: (name) => `la versión ${name}`,
  /** @type {Phrase} */
  write: (node, value) => `${node} escribe ${value}`,
  /** @type {Phrase} */
  learn: (node, value) => `${node} recibe ${value}`,
  /** @type {Phrase} */
  disconnect: (node, peer) => `conexión ${node}–${peer} cerrada`,
  /** @type {Phrase} */
  takeover: (node, peer) => `${node} releva a ${peer}`,
  /** @type {Phrase} */
  silence: (time) => `silencio: ${time}`,
  /** @type {Phrase} */
  later: (time) => `${time} después`,
  /** @type {Phrase} */
  attempts: (node, count) => `El nodo ${node} no se actualizó. Intentos fallidos: ${count}.`,
  /** @type {Phrase} */
  noAttempts: (node) => `Desde entonces, nadie ha enviado la actualización al nodo ${node}.`,
  /** @type {Phrase} */
  unnoticed: (node) => `El nodo ${node} aún no ha detectado el fallo.`,
  /** @type {Phrase} */
  initial: (node) => `El nodo ${node} arrancó con esta creencia y nada la ha cambiado.`,
  sinceCrash: (/** @type {number} */ node) => `El tiempo cuenta desde la caída del nodo ${node}.`,
  sinceStart: 'El tiempo cuenta desde el inicio de la ejecución.',
  truncated: 'La cadena es demasiado larga para seguirla hasta su inicio.',
};

export const why = {
  belief: 'Creencia',
  replaying: 'Repitiendo la ejecución',
  /** @type {Phrase} */
  nothing: (node) => `El nodo ${node} no tiene ningún valor ni veredicto que explicar.`,
  /** @type {Phrase} */
  dropped: (name, from, to) => `Has descartado «${name}» del nodo ${from} al nodo ${to}.`,
  questions: {
    /** @type {Phrase} */
    unknown: (node, peer) => `¿Por qué el nodo ${node} no conoce al nodo ${peer}?`,
    /** @type {Phrase} */
    alive: (node, peer) => `¿Por qué cree el nodo ${node} que el nodo ${peer} está vivo?`,
    /** @type {Phrase} */
    suspect: (node, peer) => `¿Por qué sospecha el nodo ${node} del nodo ${peer}?`,
    /** @type {Phrase} */
    dead: (node, peer) => `¿Por qué cree el nodo ${node} que el nodo ${peer} está muerto?`,
    /** @type {Phrase} */
    left: (node, peer) => `¿Por qué cree el nodo ${node} que el nodo ${peer} ha salido?`,
    /** @type {Phrase} */
    has: (node, value) => `¿Por qué tiene el nodo ${node} ${value}?`,
    /** @type {Phrase} */
    lacks: (node, value) => `¿Por qué le falta ${value} al nodo ${node}?`,
  },
  claims: {
    /** @type {Phrase} */
    unknown: (node) => `El nodo ${node} es desconocido`,
    /** @type {Phrase} */
    alive: (node) => `El nodo ${node} está vivo`,
    /** @type {Phrase} */
    suspect: (node) => `El nodo ${node} es sospechoso`,
    /** @type {Phrase} */
    dead: (node) => `El nodo ${node} está muerto`,
    /** @type {Phrase} */
    left: (node) => `El nodo ${node} ha salido`,
    /** @type {Phrase} */
    has: (value) => `Tiene ${value}`,
    /** @type {Phrase} */
    lacks: (value) => `Falta ${value}`,
  },
};

export const traceActions = {
  why: ['¿Por qué?', 'seguir una creencia del nodo seleccionado hasta sus causas'],
  drop: ['Descartar este mensaje', 'descartar el mensaje seleccionado y ver qué pasa sin él'],
};

export const traceEngine = {
  incarnation: 'encarnación',
  'No such message is in flight from node # to node #.': 'No hay ningún mensaje así en tránsito del nodo # al nodo #.',
  'This protocol has no message “#”; it has #.': 'Este protocolo no tiene el mensaje «#»; tiene #.',
  'Node # has no such value or belief.': 'El nodo # no tiene ese valor ni ese veredicto.',
  'Drops one message in flight: the next to arrive, or the one with this name and arrival time.':
    'Descarta un mensaje en tránsito: el próximo en llegar, o el que tenga este nombre y esta hora de llegada.',
};
