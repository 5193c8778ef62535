export default {
  name: 'Fusionar estado: CRDT',
  steps: {
    first: 'El nodo 1 añade A a un conjunto; el nodo 2 añade B. Solo B llega al otro lado.',
    second: 'El enlace falla del todo, y el nodo 2 añade C.',
    guess: 'El enlace va a volver, y hay que fusionar los dos conjuntos.',
    heal: ['Cada nodo envía su conjunto al otro.', 'Cada nodo toma la unión de ambos conjuntos: no se pierde nada.'],
    again: 'Volver a fusionar no cambia nada: los duplicados son inofensivos.',
    counter: 'Un contador guarda la cuenta más alta de cada nodo. Su valor es la suma: {total}.',
    end: 'Ambos nodos acaban con el mismo conjunto, sin coordinarse.',
  },
  question: '¿Qué resultado guarda cada escritura una sola vez?',
  options: {
    common: 'Solo B',
    latest: '{B, C}',
    union: '{A, B, C}',
    twice: '{A, B, B, C}',
  },
  why:
    'El gossip entrega tarde, en desorden y con duplicados. La unión siempre da el mismo resultado: este ' +
    'conjunto es un tipo de dato replicado sin conflictos.',
  takeaway: 'La fusión no debe depender del orden ni de los duplicados.',
  labels: {
    counts: 'guarda',
    result: 'unión',
  },
  teacher:
    'La fusión de un CRDT es conmutativa, asociativa e idempotente (Shapiro et al. 2011). Este conjunto ' +
    'solo crece; para borrar hacen falta lápidas. El contador guarda la cuenta más alta de cada nodo, que ' +
    'suman {total}. A diferencia del teléfono roto, los valores se copian tal cual. Dynamo, en cambio, ' +
    'guarda las versiones en conflicto para el cliente.',
  next: 'Separa los nodos, escribe en ambos y reconéctalos.',
};
