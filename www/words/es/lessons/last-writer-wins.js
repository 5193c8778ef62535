export default {
  name: 'Gana la última escritura',
  steps: {
    first: 'El enlace entre dos réplicas está caído. El nodo 1 escribe A.',
    second: 'Tres segundos después, el nodo 2 escribe B en la misma clave.',
    heal: [
      'El enlace vuelve, y los nodos comparan marcas de tiempo.',
      'Gana la marca más reciente: ambos guardan B, y A se pierde.',
    ],
    guess: 'Repetimos, pero el reloj del nodo 1 va diez segundos adelantado.',
    skew: [
      'El enlace vuelve, y los nodos comparan marcas de tiempo.',
      'El reloj adelantado hace ganar a A, aunque B se escribió después.',
    ],
    end: 'Las réplicas coinciden, pero una escritura se descarta sin aviso.',
  },
  question: '¿Qué valor sobrevive esta vez?',
  options: {
    older: 'El primero, A',
    newer: 'El último, B',
    both: 'Ambos',
  },
  why:
    'Cada escritura lleva la hora de su nodo, y gana la marca más alta. Las réplicas no distinguen una ' +
    'escritura posterior de un reloj adelantado.',
  takeaway: 'Las marcas de tiempo resuelven conflictos descartando datos.',
  labels: {
    result: 'guarda',
  },
  teacher:
    'Cassandra resuelve así los conflictos, por lo que necesita relojes sincronizados. Incluso con relojes ' +
    'perfectos se pierde una de dos escrituras concurrentes. Pregunta cuándo es aceptable (una foto de ' +
    'perfil) y cuándo no (un carrito).',
  next: 'Sigue escribiendo en el nodo 2. ¿Cuándo gana?',
};
