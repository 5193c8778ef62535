export default {
  name: 'Redis: conmutación por error',
  goal: 'Seguir cómo la sospecha de un nodo se convierte en una decisión del clúster y estimar cuánto tarda.',
  setup:
    'Tres maestros de Redis se reparten las claves y cada uno tiene una réplica. El maestro 1 se cae. Tras 2 s ' +
    'sin respuesta, el maestro 2 sospecha de él.',
  steps: {
    calm: 'El maestro 1 tiene un shard: un tercio de los slots. Si cae, ¿quién asciende a su réplica?',
    guess: [
      'El maestro 1 se cae, y el PING del maestro 2 queda sin respuesta.',
      'Sus PING vencen a los 2 s, y cada maestro marca por su cuenta al 1 como PFAIL: posible fallo.',
    ],
    report: [
      'Cada PING indica de qué nodos sospecha su emisor.',
      'Los PING llevan las sospechas: el maestro 3 también avisa de PFAIL. Con mayoría, pasa a FAIL.',
    ],
    broadcast: [
      'El maestro 2 difunde FAIL.',
      'El maestro 2 difunde FAIL. Hay claves sin maestro: por defecto, todos rechazan toda petición.',
    ],
    wait: 'La réplica espera un poco, para que FAIL llegue a todos los maestros.',
    vote: [
      'Luego pide el voto a los maestros.',
      'Dos de tres maestros votan al nodo 4, que asume las claves del nodo 1.',
    ],
    end: [
      'El mismo relevo otra vez, sin pausas.',
      'PFAIL llevó {suspicion}: la espera al siguiente PING, más sus 2 s de plazo. El resto, la elección.',
    ],
  },
  question: 'Cualquiera puede aislarse. ¿Quién debe dar por muerto al 1?',
  options: {
    one: 'Un maestro cualquiera',
    replica: 'La réplica del nodo 1',
    majority: 'La mayoría de los maestros',
    all: 'Todos los nodos vivos',
  },
  why:
    'Hace falta mayoría para que un nodo aislado no cree un segundo maestro. Sospechar lleva todo el plazo, y luego ' +
    'la réplica espera 0,5 s más un tiempo al azar.',
  takeaway: 'El plazo sospecha, el gossip avisa, la mayoría decide.',
  labels: {
    clients: 'Clúster',
    served: 'activo',
    rejected: 'parado',
    node: 'Nodo 1',
    alive: 'vivo',
    report: 'PING: 1 es PFAIL',
    fail: '1 es FAIL',
    request: 'vótame',
    outage: '{outage}',
    unavailable: 'hasta el relevo',
    keeps: 'conserva su papel',
    loses: 'también es relevado',
  },
  teacher:
    'Cada nodo lleva su propio recuento, así que una réplica puede ser la primera en ver la mayoría; con esta ' +
    'semilla es un maestro. Las réplicas 5 y 6 no se dibujan. Con los 15 segundos por defecto de Redis, el ' +
    'relevo tarda de 16 a 25 segundos. En 47 clústeres reales con 2 segundos, las claves volvieron a estar ' +
    'disponibles tras 3,2 a 4,8 segundos. Hace falta la mayoría de todos los maestros, incluidos los caídos. ' +
    'Así nunca ganan dos réplicas, y una minoría aislada no elige a nadie. La parte aleatoria de la espera ' +
    'evita que las réplicas pidan a la vez. Sin cluster-require-full-coverage, FAIL solo detiene las claves del ' +
    'nodo 1.',
  slider: {
    label: 'Tiempo de espera',
    result: '{value}: el relevo suele llevar {outage}. Un maestro que se pausa 5 s {fate}.',
  },
  next: 'Pulsa Encender para recuperar el nodo 1. ¿Vuelve a ser maestro?',
  nextAnswer:
    'No, pasa a ser réplica del nodo 4. Este reclama los mismos slots con una época mayor, un número de versión que sube en cada elección, y gana la mayor.',
};
