export default {
  name: 'Recuperación de caídas',
  goal: 'Comparar dos formas de que un nodo reiniciado se ponga al día.',
  setup:
    'El nodo 3 se reinicia con un valor antiguo; los otros tres tienen el nuevo. Con push, cada nodo envía su ' +
    'valor a otro al azar en cada ronda. Con pull, cada nodo pregunta a otro al azar en cada ronda.',
  steps: {
    miss: [
      'El nodo 3 se ha caído, con {pizza} en su disco. El 1 escribe {sushi}. Los nodos nunca paran.',
      'El nodo 3 está caído y se pierde el cambio de {pizza} a {sushi}.',
    ],
    guess: 'El nodo 3 reinicia con {pizza}. Aquí los demás envían sin límite, y no se pierde ningún mensaje.',
    push: [
      'Push: cada nodo envía {sushi} a otro al azar.',
      'Con push, el nodo 3 debe esperar a que lo elijan. En esta ronda, ninguno de los tres lo hace.',
    ],
    pull: [
      'Ahora el mismo reinicio con pull: el nodo 3 pregunta a otro al azar.',
      'Con pull, el nodo 3 pregunta al {peer} y recibe {sushi}. Cualquier otro habría servido.',
    ],
    end: 'Una ronda de push omite al nodo 3 el {missed} de las veces; pull, con todos activos, nunca.',
  },
  question: '¿Qué actualiza seguro al nodo 3 en una ronda?',
  options: {
    push: 'Push: cada uno avisa al azar',
    pull: 'Pull: el 3 pregunta al azar',
    both: 'Cualquiera de los dos',
  },
  why:
    'Los tres push fallan en (2/3)³ ≈ 30 % de las rondas. Todo pull sirve, porque aquí nadie para. Con un límite de ' +
    'envíos, el nodo 3 podría no enterarse.',
  takeaway: 'Mientras otros difundan un cambio, un nodo reiniciado lo obtiene con pull.',
  result: 'Solo preguntar (pull)',
  teacher:
    'La semilla se eligió para que la primera ronda de push falle, como en el {missed} de {runs} ejecuciones. Pull ' +
    'no exige código de recuperación y sirve también con el disco vacío. Si los nodos dejan de reenviar valores ' +
    'antiguos, el nodo 3 quizá nunca los reciba. Para eso existe la antientropía, tema de la próxima lección.',
  next: 'Haz que un nodo reiniciado necesite más de una ronda para ponerse al día.',
  nextAnswer:
    'Apaga tres nodos, pulsa Contar y enciende uno. Dos de cada tres pull van entonces a un nodo caído, así que ' +
    'suele tener que preguntar otra vez.',
};
