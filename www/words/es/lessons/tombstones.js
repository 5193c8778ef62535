export default {
  name: 'Borrados y lápidas',
  goal: 'Explicar cómo registran las réplicas un borrado y decidir cuánto tiempo deben conservar ese registro.',
  setup:
    'Cuatro nodos tienen {pizza} y comparan sus datos con regularidad. El nodo 4 cae, y los demás sustituyen ' +
    '{pizza} por una marca de borrado, que descartan a los 20 segundos. A los 30 segundos, el nodo 4 se reinicia ' +
    'con su disco antiguo.',
  steps: {
    value: 'El nodo 1 escribe {pizza}, y la antientropía la copia a todos los nodos.',
    delete: [
      'El nodo 4 se cae, y el nodo 1 borra {pizza}.',
      'Con el nodo 4 caído, el nodo 1 borra {pizza}. Se difunde una marca de borrado: una lápida.',
    ],
    forget: 'Para ahorrar espacio, la lápida se descarta 20 segundos tras el borrado. No queda nada.',
    guess: 'El nodo 4 va a reiniciarse, con {pizza} todavía en su disco.',
    zombie: [
      'El nodo 4 se reinicia y compara sus datos con los demás.',
      'El nodo 4 reenvía {pizza}, y ninguna lápida lo impide. Reaparece en los {holders} nodos.',
    ],
    end: 'Si duran más, las lápidas sobreviven a la caída y el nodo 4 también borra {pizza}.',
  },
  question: '¿Qué nodos acabarán teniendo {pizza}?',
  options: {
    none: 'Ninguno',
    one: 'Solo el nodo 4',
    all: 'Los cuatro',
  },
  why:
    'Sin lápida, «borrado» no se distingue de «nunca recibido». La antientropía vuelve entonces a copiar el ' +
    'valor antiguo.',
  takeaway: 'Las lápidas deben durar más que la caída y su reparación.',
  teacher:
    'Por defecto, Cassandra guarda las lápidas diez días y espera una reparación en ese plazo. Un nodo ausente ' +
    'más tiempo debería vaciarse antes de volver.',
  slider: {
    label: 'Conservar las lápidas',
    result: 'El nodo 4 falta 30 s. Si las lápidas duran {value}, {pizza} acaba en {holders} de 4 nodos.',
  },
  next: 'Lleva el deslizador al menor tiempo con el que {pizza} no reaparece.',
  nextAnswer:
    '35 s en este deslizador. Una lápida debe durar los 30 s que el nodo 4 pasa caído, más lo que tarde la antientropía en alcanzarlo.',
};
