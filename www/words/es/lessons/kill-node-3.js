export default {
  name: 'Tolerancia a fallos',
  goal: 'Predecir cómo afecta un nodo caído a la difusión de una actualización.',
  setup:
    'En cada ronda, cada uno de los cuatro nodos envía su valor a otro al azar. El nodo 3 se cae sin que los demás ' +
    'lo sepan. Después, el nodo 1 escribe «{sushi}».',
  steps: {
    meet: [
      'El nodo 1 escribe «{pizza}» y lo difunde. Estos nodos nunca paran.',
      'El nodo 1 escribió «{pizza}», que llegó al nodo 4 a través del nodo 3.',
    ],
    guess: 'El nodo 3 se cae. Ahora el nodo 1 va a escribir «{sushi}».',
    miss: [
      'El nodo 1 escribe «{sushi}» y elige a otro al azar.',
      'En la ronda 1, el nodo 1 elige al 3 sin saber de la caída. El mensaje se pierde.',
    ],
    write: [
      'Cada ronda trae una nueva elección al azar.',
      'Cada ronda trae otra elección al azar, así que el valor llega al nodo 4 por el nodo {teller}.',
    ],
    end: 'Pese a la caída, los tres nodos activos tienen {sushi}.',
  },
  question: '¿Llegará «{sushi}» al nodo 4?',
  options: {
    yes: 'Sí',
    no: 'No',
    later: 'Solo si vuelve el nodo 3',
  },
  why:
    'No hay una ruta fija que un intermediario pueda bloquear. Un mensaje a un nodo caído se pierde, pero su emisor ' +
    'vuelve a elegir en la siguiente ronda.',
  takeaway: 'El gossip esquiva una caída sin tener que detectarla.',
  teacher:
    'Los mensajes que acaban en una barra iban al nodo caído. Los demás no saben que ha caído y siguen adelante. ' +
    'Pregunta qué ocurriría si todo tuviera que pasar por el nodo 3.',
  next: 'Pulsa Contar y frena la difusión con una sola caída. {click} un nodo para apagarlo.',
  nextAnswer:
    'Pausa, pulsa Contar y apaga el nodo 1 antes de que avise a nadie. Cuando dos nodos tienen el valor, una sola ' +
    'caída ya no lo detiene.',
};
