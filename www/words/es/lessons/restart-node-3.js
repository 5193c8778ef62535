export default {
  name: 'Recuperación de caídas',
  steps: {
    know: ['El nodo 1 escribe «{pizza}» y el valor se difunde.', 'Los cuatro nodos dicen {pizza}.'],
    miss: ['El nodo 3 se cae y el menú cambia a {sushi}.', 'El nodo 3 estaba caído cuando el menú cambió a {sushi}.'],
    guess: 'Al reiniciarse, el nodo 3 puede esperar un aviso o preguntar.',
    back: [
      'El nodo 3 se reinicia con {pizza} en su disco.',
      'El nodo 3 pregunta al nodo {peer} y recibe {sushi}. Esto se llama pull.',
    ],
    wipe: 'El nodo 3 vuelve a caerse, y esta vez pierde el disco.',
    refill: ['El nodo 3 vuelve a preguntar.', 'Incluso con el disco vacío, al nodo 3 le basta un pull.'],
    end: 'Un pull tarda un turno. Esperar un push es cuestión de suerte.',
  },
  question: 'Sin mensajes perdidos, ¿qué es siempre rápido?',
  options: {
    push: 'Esperar (push)',
    pull: 'Preguntar (pull)',
    neither: 'Ninguno',
  },
  why:
    'Todos los demás tienen el valor: un pull tarda como mucho {bound}. Con push, alguien debe elegir al ' +
    'nodo 3 al azar. Eso tardó más en el {late} de {runs} ejecuciones, como aquí.',
  takeaway: 'Un nodo reiniciado debe pedir lo que se perdió.',
  labels: {
    disks: 'Lo que cada nodo tiene en disco',
    stale: 'Tiempo hasta ponerse al día',
    pull: 'Pull: pregunta a otro nodo',
    push: 'Push: espera a que lo elijan',
  },
  teacher:
    'Las barras vienen de dos ejecuciones con la misma semilla, elegida para mostrar un push lento. Push ' +
    'suele ser tan rápido como pull, pero no tiene límite. Si los nodos dejan de reenviar valores antiguos, ' +
    'el nodo 3 quizá nunca los reciba. Para eso existe la antientropía, tema de la próxima lección.',
  next: 'Apaga dos nodos, cambia el valor y reinícialos.',
};
