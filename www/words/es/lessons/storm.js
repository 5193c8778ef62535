export default {
  name: 'Tormenta de gossip',
  goal: 'Seguir cómo un despliegue rutinario puede saturar un clúster y elegir un ritmo de reinicios seguro.',
  setup:
    'Un despliegue reinicia 30 de 40 nodos, diez por segundo, y cada uno pide la lista de miembros al servidor ' +
    '1. El servidor lo envía todo por una cola, cuya espera llega a unos 8 s en 2 s. Si un ack tarda más de 1 ' +
    's, el nodo pasa a ser sospechoso y tiene unos 6 s para refutarlo por gossip.',
  steps: {
    cluster: 'El clúster tiene 40 nodos sanos. El nodo 1 es el servidor, el contacto para unirse.',
    roll: 'Se reinician diez nodos por segundo y piden la lista de miembros. Las respuestas se acumulan.',
    late: 'El ack a un ping espera en la misma cola, mucho más que el plazo de 1 s.',
    suspect: 'Sin un ack a tiempo, otros nodos sospechan de un servidor sano.',
    ping: 'El ping del servidor 1 también se atasca, así que sospecha de un nodo sano.',
    guess: 'El servidor 1 pone en cola su refutación. El plazo de sospecha es de unos 6 s.',
    dead: [
      'La refutación avanza por la cola mientras corren los plazos de sospecha.',
      'El plazo de sospecha vence con la refutación aún en la cola.',
    ],
    relay: 'El gossip de estas sospechas llena ahora el final de la cola del servidor 1.',
    loop: 'Las listas ya salieron, pero los acks siguen llegando tarde: ahora esperan tras el gossip.',
    compare: 'Sin sondeos, la cola se vacía antes y ningún nodo vivo se da por muerto.',
    end: 'Diez reinicios por segundo causan una tormenta. Busca un ritmo sin falsos positivos.',
  },
  question: '¿Qué ocurre primero?',
  options: {
    slow: 'Sale la refutación',
    dead: 'Declaran muerto al servidor 1',
  },
  why: 'Los reinicios llenan la cola del servidor. Los acks tardíos causan sospechas, y su gossip retrasa más acks.',
  takeaway: 'La sobrecarga parece un fallo: limita los reinicios.',
  labels: {
    queue: 'Cola de envío del servidor 1',
    main: 'Con sondeos',
    unprobed: 'Experimento: sin sondeos ni sospechas',
  },
  teacher:
    'Cada reingreso ocupa {join}, así que el servidor necesita {need}/s, pero tiene {carries}/s. Todos los enlaces ' +
    'son así de estrechos, para representar un clúster mucho mayor, y un nodo que reingresa puede ser sospechoso ' +
    'un momento a cualquier ritmo. Casi siempre intervienen nodos reiniciados, que difunden cada miembro que ' +
    'conocen, incluso en los pings, que así crecen. Los ping-req esperan en las mismas colas. La sincronización ' +
    'periódica está desactivada. El plazo de sospecha empieza más largo y baja a unos 6 s con las confirmaciones. ' +
    'Una refutación tardía revive al servidor, hasta la siguiente sospecha. La caída de Slack del 22 de febrero de ' +
    '2022 suele llamarse tormenta de gossip, pero el informe público no describe ninguna: los reinicios de Consul ' +
    'vaciaron cachés y la base de datos se saturó. Esto es una realimentación parecida, no una reconstrucción.',
  slider: {
    label: 'Reinicios por segundo',
    result: 'Reinicios por segundo: {value}. Nodos vivos dados por muertos: {victims}.',
  },
  next: 'Busca el mayor ritmo de reinicios sin falsos positivos.',
};
