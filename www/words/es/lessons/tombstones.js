export default {
  name: 'Borrados y lápidas',
  steps: {
    value: 'El nodo 1 escribe A, y la antientropía lo copia a todos los nodos.',
    delete: [
      'El nodo 4 se cae, y el nodo 1 borra A.',
      'Los nodos vivos sustituyen A por una marca de borrado: una lápida.',
    ],
    forget: 'Para ahorrar espacio, las lápidas se descartan a los 20 segundos.',
    guess: 'El nodo 4 va a reiniciarse, con A todavía en su disco.',
    zombie: [
      'El nodo 4 se reinicia y compara sus datos con los demás.',
      'El valor borrado reaparece en los {holders} nodos.',
    ],
    end: 'Si las lápidas duran 60 segundos, el nodo 4 también borra A.',
  },
  question: '¿Qué nodos acabarán teniendo A?',
  options: {
    none: 'Ninguno',
    one: 'Solo el nodo 4',
    all: 'Los cuatro',
  },
  why:
    'Sin lápida, «borrado» no se distingue de «nunca recibido». La antientropía vuelve entonces a copiar el ' +
    'valor antiguo.',
  takeaway: 'Las lápidas deben durar más que cualquier ausencia.',
  teacher:
    'Por defecto, Cassandra guarda las lápidas diez días y espera una reparación en ese plazo. Un nodo ' +
    'ausente más tiempo debería vaciarse antes de volver.',
  next: 'Deja que caduquen estas lápidas. ¿Vuelve A?',
};
