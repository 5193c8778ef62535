export default {
  name: 'Recuperación de caídas',
  goal: 'Comparar dos formas de que un nodo reiniciado se ponga al día.',
  setup:
    'El nodo 3 se reinicia con un valor antiguo; los otros tres tienen el nuevo. Con push, cada nodo envía su valor ' +
    'a otro al azar en cada ronda. Con pull, cada nodo pregunta a otro al azar en cada ronda.',
  steps: {
    know: [
      'El nodo 1 escribe «{pizza}» y el valor se difunde.',
      'El nodo 1 escribió «{pizza}», que llegó a todos los nodos.',
    ],
    miss: ['El nodo 3 se cae y el menú cambia a {sushi}.', 'El nodo 3 está caído y se pierde el cambio a {sushi}.'],
    guess: 'El nodo 3 se reinicia con {pizza}. Los demás tienen {sushi}. Supón que nada se pierde.',
    first: [
      'Push: cada nodo envía {sushi} a otro al azar.',
      'Push, ronda 1: nadie elige al nodo 3. Solo dibujamos los mensajes con {sushi}.',
    ],
    second: ['Cada nodo vuelve a elegir.', 'Push, ronda 2: de nuevo, ninguno elige al nodo 3.'],
    third: ['Cada nodo vuelve a elegir.', 'Push, ronda 3: por fin, el nodo {teller} elige por azar al nodo 3.'],
    pull: [
      'Ahora el mismo reinicio con pull: el nodo 3 pregunta a otro al azar.',
      'El mismo reinicio con pull, ronda 1: el nodo 3 pregunta al {peer} y recibe {sushi}.',
    ],
    end: 'En estas dos ejecuciones, push tardó {pushRounds} en actualizar al nodo 3; pull, solo una.',
  },
  question: '¿Qué actualiza seguro al nodo 3 en una ronda?',
  options: {
    push: 'Push: cada uno avisa al azar',
    pull: 'Pull: el 3 pregunta al azar',
    both: 'Cualquiera de los dos',
  },
  why:
    'Todos los demás tienen el valor, así que cualquier pull sirve. Un push falla dos de cada tres veces; los tres ' +
    'fallan en (2/3)³ ≈ 30 % de las rondas.',
  takeaway: 'Un nodo reiniciado debe pedir lo que se perdió.',
  labels: {
    stale: 'Rondas hasta que el nodo 3 tuvo {sushi} (dos ejecuciones)',
    push: 'Push: alguien debe elegir al nodo 3',
    pull: 'Pull: el nodo 3 elige a cualquiera',
  },
  result: 'Solo preguntar (pull)',
  teacher:
    'La semilla se eligió para mostrar un push lento; la primera ronda no alcanzó al nodo 3 en el {missed} de ' +
    '{runs} ejecuciones. Pull no exige código de recuperación y sirve también con el disco vacío. Si los nodos ' +
    'dejan de reenviar valores antiguos, el nodo 3 quizá nunca los reciba. Para eso existe la antientropía, tema de ' +
    'la próxima lección.',
  next: 'Apaga dos nodos, cambia el valor y reinícialos.',
};
