export default {
  name: 'Redis: conmutación por error',
  steps: {
    shares: 'Redis Cluster: tres maestros se reparten las claves. Cada uno tiene una réplica.',
    guess: 'El nodo 1 va a caerse. El tiempo de espera es de 2 s y una elección dura cerca de 1 s.',
    kill: [
      'El nodo 1 se cae. Un tercio de las claves queda sin maestro.',
      'Dos de tres maestros sospechan del nodo 1: PFAIL pasa a FAIL.',
    ],
    vote: [
      'Su réplica, el nodo 4, pide el voto a los maestros.',
      'El nodo 4 toma el relevo con 2 de 3 votos, {outage} tras la caída.',
    ],
    client: 'Un cliente pide al nodo 3 una clave del nodo 1 y es redirigido al nodo 4.',
    back: ['El nodo 1 se reinicia.', 'El nodo 1 vuelve como réplica del nodo 4.'],
    end: 'Sospecha, acuerdo y votación: el relevo llevó {outage}.',
  },
  question: '¿Cuándo vuelven a servirse sus claves?',
  options: {
    one: 'En menos de 2 segundos',
    four: 'En 3 a 5 segundos',
    minute: 'En cerca de un minuto',
    never: 'Cuando vuelva el nodo 1',
  },
  why: 'La espera dura 2 s y el acuerdo hasta 1 s más. Luego la réplica espera de 0,5 a 1 s antes de pedir votos.',
  takeaway: 'El gossip detecta el fallo; la mayoría decide.',
  teacher:
    'Aquí el tiempo de espera es de 2 segundos. Con los 15 por defecto de Redis, el relevo tarda de 16 a 25. En' +
    ' 47 clústeres reales con 2 segundos, las claves volvieron tras 3,2 a 4,8 segundos. Solo votan los ' +
    'maestros, y hace falta la mayoría de todos, incluidos los caídos. Así nunca ganan dos réplicas, y una ' +
    'minoría aislada no elige a nadie.',
  next: 'Apaga a la vez dos de los tres maestros. ¿Quién toma el relevo ahora?',
};
