/** Stepping through a student's program. */
export const stepper = {
  open: 'Paso a paso',
  openFailure: 'Ver la línea',
  openRun: 'Recorrer esta ejecución',
  noLine: 'No se encontró la línea del error.',
  source: 'Tu programa',
  failed: (/** @type {string} */ test) => `Prueba fallida: ${test}`,
  topLevel: 'Inicio',
  call: (/** @type {string} */ handler, /** @type {number} */ node, /** @type {string} */ time) =>
    `${handler} en el nodo ${node}, a los ${time}`,
  noCall: (/** @type {number} */ node) => `El nodo ${node} aún no ha arrancado.`,
  message: 'Mensaje entrante',
  write: 'Escritura del cliente',
  variables: (/** @type {number} */ node) => `Variables del nodo ${node}`,
  beforeCall: 'Los nodos antes de esta llamada',
  back: 'Paso atrás',
  step: 'Paso',
  nextEvent: 'Siguiente evento',
  node: 'Nodo',
  edit: 'Editar',
  marks: { ran: 'ejecutada', current: 'línea actual' },
  notes: {
    condition: (/** @type {string} */ test, /** @type {string} */ result) => `${test} es ${result}`,
    set: (/** @type {string} */ name, /** @type {string} */ value) => `${name} pasa a ser ${value}`,
    changed: (/** @type {string} */ name, /** @type {string} */ before, /** @type {string} */ after) =>
      `${name} pasa de ${before} a ${after}`,
    removed: (/** @type {string} */ name) => `${name} se elimina`,
    sends: (/** @type {string} */ message, /** @type {number} */ to) => `envía ${message} al nodo ${to}`,
    prints: (/** @type {string} */ line) => `imprime ${line}`,
    returned: (/** @type {string} */ name, /** @type {string} */ value) => `${name}() devolvió ${value}`,
  },
  captions: {
    start: (/** @type {number} */ node) => `El nodo ${node} inicia el programa.`,
    on_write: (/** @type {number} */ node) => `Un cliente escribe en el nodo ${node}.`,
    on_message: (/** @type {number} */ node) => `El nodo ${node} recibe un mensaje.`,
    on_tick: (/** @type {number} */ node) => `Vence el temporizador del nodo ${node}.`,
    runs: (/** @type {number} */ node, /** @type {number} */ line) => `El nodo ${node} va a ejecutar la línea ${line}.`,
    changes: (/** @type {number} */ node, /** @type {string} */ name) =>
      `El nodo ${node} va a cambiar la variable ${name}.`,
    regresses: (/** @type {number} */ node) => `El nodo ${node} va a sustituir un valor nuevo por uno más antiguo.`,
    sends: (/** @type {number} */ node, /** @type {number} */ to) =>
      `El nodo ${node} va a enviar un mensaje al nodo ${to}.`,
    sendsSeveral: (/** @type {number} */ node) => `El nodo ${node} va a enviar varios mensajes.`,
    crashes: (/** @type {number} */ node, /** @type {number} */ line) =>
      `El nodo ${node} va a fallar en la línea ${line}.`,
    crashed: (/** @type {number} */ node) => `El nodo ${node} se ha caído.`,
    finished: (/** @type {number} */ node) => `El nodo ${node} ha terminado de procesar este evento.`,
    noEarlierCall: (/** @type {number} */ node) => `El nodo ${node} no tiene eventos anteriores.`,
    noLaterCall: (/** @type {number} */ node) => `El nodo ${node} no tiene más eventos.`,
  },
};
