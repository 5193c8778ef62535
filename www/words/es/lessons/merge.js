export default {
  name: 'Fusionar estado: CRDT',
  goal: 'Fusionar dos réplicas de un conjunto o un contador sin perder ni duplicar escrituras.',
  setup:
    'Dos nodos comparten un contador, y cada uno anota cuántos incrementos conoce de cada nodo. El nodo 1 conoce ' +
    'uno propio y uno del nodo 2. El nodo 2 conoce dos propios y ninguno del nodo 1.',
  steps: {
    add: 'Sin enlace, el nodo 1 añade A a un conjunto, y el nodo 2, B. ¿Cómo conservar ambos?',
    first: 'Solo B llega al otro lado. El nodo 1 toma la unión con su conjunto.',
    second: 'Luego llega A. El nodo 2 fusiona en el orden contrario y obtiene el mismo conjunto.',
    again: 'Volver a fusionar no cambia nada: los duplicados son inofensivos. Un tipo así se llama CRDT.',
    increment: 'Ahora, un contador: el nodo 1 incrementa solo n1, y el nodo 2, solo n2. Su valor es la suma.',
    share: 'Solo llegan las cuentas del nodo 2, así que el nodo 1 conoce su incremento.',
    guess: 'El nodo 2 vuelve a incrementar, y el nodo 1 aún no lo sabe.',
    counter: [
      'Cada nodo envía sus cuentas al otro.',
      'Cada réplica guarda la cuenta máxima de cada nodo. El valor es la suma: {total}.',
    ],
    end: 'El nodo 1 hizo un incremento y el nodo 2, dos. Ambas réplicas marcan {total}.',
  },
  question: 'Ambas marcan 2. ¿Qué marcarán tras fusionarse?',
  options: {
    two: '2',
    three: '3',
    four: '4',
  },
  why:
    'Sumar los totales cuenta un incremento dos veces, y tomar el mayor pierde uno. El máximo por nodo da 3, aunque ' +
    'los mensajes lleguen tarde o repetidos.',
  takeaway: 'La fusión no debe depender del orden ni de los duplicados.',
  labels: {
    counts: 'máximo',
    merged: 'resultado',
    result: 'unión',
  },
  teacher:
    'La fusión de un CRDT es conmutativa, asociativa e idempotente (Shapiro et al. 2011). Este conjunto solo ' +
    'crece; para borrar hacen falta lápidas. El contador guarda la cuenta más alta de cada nodo, que suman ' +
    '{total}. A diferencia del teléfono roto, los valores se copian tal cual. Dynamo, en cambio, guarda las ' +
    'versiones en conflicto para el cliente.',
  next: 'Contar suma 1 en el nodo 1. Haz que ambas réplicas marquen justo 5 tras pulsar Reconectar.',
  nextAnswer:
    'Pulsa Contar dos veces: el nodo 1 lleva entonces 3, y el nodo 2 lleva 2. El nodo 1 solo marca 4 hasta que la ' +
    'fusión trae el segundo incremento del nodo 2.',
};
