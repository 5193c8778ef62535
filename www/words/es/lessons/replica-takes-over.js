export default {
  name: 'Redis: conmutación por error',
  goal: 'Seguir cómo la sospecha de un nodo se convierte en una decisión del clúster y estimar cuánto tarda.',
  setup:
    'Tres maestros de Redis se reparten las claves y cada uno tiene una réplica. Se sospecha de un nodo tras 2 ' +
    's sin respuesta. El maestro 1 se cae.',
  steps: {
    shares: 'Redis agrupa las claves en slots. Se los reparten tres maestros, cada uno con su réplica.',
    guess: 'El nodo 1 se cae, pero los otros cinco aún lo creen vivo.',
    kill: [
      'El maestro 2 envía un PING al nodo 1.',
      'Tras 2 s sin respuesta, el maestro 2 marca al nodo 1 como PFAIL: posible fallo.',
    ],
    report: [
      'Cada PING y PONG indica de qué nodos sospecha su emisor.',
      'El PING del maestro 3 también avisa de PFAIL. Con mayoría, pasa a FAIL: muerto.',
    ],
    rule: 'La regla: el nodo que cuenta una mayoría marca FAIL y lo difunde.',
    broadcast: [
      'El maestro 2 avisa a los demás.',
      'El maestro 2 difunde FAIL. Los cinco nodos vivos ya dan por muerto al nodo 1.',
    ],
    wait: 'La réplica 4 espera antes de pedir votos. Los maestros 2 y 3 ya tienen el FAIL.',
    vote: [
      'La réplica, el nodo 4, pide el voto a los maestros.',
      'Dos de tres maestros votan a la réplica 4: toma el relevo {outage} tras la caída.',
    ],
    serve: 'El nodo 4 ya es maestro y sirve los slots que tenía el nodo 1.',
    end: ['El mismo relevo otra vez, con un solo reloj.', 'Sospecha, acuerdo y elección: el relevo llevó {outage}.'],
  },
  question: 'Con un plazo de 2 s, ¿cuándo vuelven a servirse sus claves?',
  options: {
    one: 'Menos de 2,5 s',
    four: 'De 2,5 a 5 s',
    minute: 'Más de 5 s',
    never: 'Cuando vuelva el nodo 1',
  },
  why: 'Sospechar lleva todo el plazo. Los siguientes PING avisan, y la réplica espera 0,5 s más un tiempo al azar.',
  takeaway: 'El plazo sospecha, el gossip avisa, la mayoría decide.',
  labels: {
    reports: 'Maestro 2: PFAIL sobre el nodo 1',
    votes: 'Votos para la réplica 4',
    clock: 'Tiempo desde la caída del nodo 1',
    ping: 'El maestro 2 envía un PING al 1',
    silence: 'Plazo: no llega el PONG',
    pfail: 'Al revisarlo, marca PFAIL',
    held2: 'El maestro 2 tiene el FAIL (necesario para votar)',
    held3: 'El maestro 3 tiene el FAIL (necesario para votar)',
    delay: 'La réplica 4 recibe FAIL, espera de 0,5 a 1 s y hasta su próxima revisión',
    asks: 'Pide el voto a los maestros',
    report: 'PING: 1 es PFAIL',
    suspect: 'Sospecha: hasta el primer PFAIL',
    agree: 'Acuerdo: hasta FAIL',
    elect: 'Elección: el nodo 4 espera y gana',
  },
  teacher:
    'Cada nodo lleva su propio recuento, así que una réplica puede ser la primera en ver la mayoría; con esta ' +
    'semilla es un maestro. Con los 15 segundos por defecto de Redis, el relevo tarda de 16 a 25 segundos. En ' +
    '47 clústeres reales con 2 segundos, las claves volvieron a estar disponibles tras 3,2 a 4,8 segundos. Hace ' +
    'falta la mayoría de todos los maestros, incluidos los caídos. Así nunca ganan dos réplicas, y una minoría ' +
    'aislada no elige a nadie. La espera fija da tiempo a que FAIL llegue a los maestros, y la parte aleatoria ' +
    'evita que las réplicas pidan a la vez.',
  slider: {
    label: 'Tiempo de espera',
    result: 'Con un tiempo de espera de {value}, el relevo lleva {outage}.',
  },
  next: 'Apaga a la vez dos de los tres maestros. ¿Quién toma el relevo ahora?',
};
