export default {
  name: 'Gana la última escritura',
  goal: 'Predecir cuál de dos escrituras en conflicto sobrevive cuando las réplicas comparan marcas de tiempo.',
  setup:
    'Con el enlace caído, el nodo 1 escribe A y, dos segundos después, el nodo 2 escribe B en la misma clave. ' +
    'Cada nodo marca su escritura con su propio reloj, y el del nodo 1 va diez segundos adelantado. Al volver el ' +
    'enlace, comparan las marcas de tiempo.',
  steps: {
    first: 'No hay enlace. El nodo 1 escribe A, con una marca de tiempo de su propio reloj.',
    second: 'Dos segundos después, el nodo 2 escribe en la misma clave un valor en conflicto, B.',
    heal: [
      'El enlace vuelve, y los nodos comparan marcas de tiempo.',
      'Gana la marca más alta: ambos guardan B, y A se pierde.',
    ],
    guess: 'Repetimos, pero el reloj del nodo 1 va diez segundos adelantado.',
    skew: [
      'El enlace vuelve, y los nodos comparan marcas de tiempo.',
      'El reloj adelantado hace ganar a A, aunque B se escribió después.',
    ],
    end: 'Las réplicas coinciden, pero una escritura se descarta sin aviso.',
  },
  question: '¿Qué valor sobrevive al intercambio?',
  options: {
    older: 'El primero, A',
    newer: 'El último, B',
    both: 'Ambos',
  },
  why:
    'Cada escritura lleva la hora de su nodo, y gana la marca más alta. Las réplicas no distinguen una escritura ' +
    'posterior de un reloj adelantado.',
  takeaway: 'Las marcas de tiempo resuelven conflictos descartando datos.',
  teacher:
    'Cassandra resuelve así los conflictos, por lo que necesita relojes sincronizados. Incluso con relojes ' +
    'perfectos se pierde una de dos escrituras concurrentes. Pregunta cuándo es aceptable (una foto de perfil) y ' +
    'cuándo no (un carrito).',
  slider: {
    label: 'Adelanto del reloj 1',
    result: 'B se escribió 2 s después de A. Con el reloj 1 adelantado {value}, ambos guardan {kept}.',
  },
  next: 'Busca con el deslizador el mayor adelanto del reloj 1 con el que B sobrevive.',
  nextAnswer:
    '1 s en este deslizador. B se escribió 2 s después de A, así que conserva la marca de tiempo mayor mientras el reloj 1 se adelante menos de 2 s.',
};
