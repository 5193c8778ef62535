export default {
  name: 'Tormenta de gossip',
  goal: 'Seguir cómo un despliegue rutinario puede saturar un clúster y elegir un ritmo de reinicios seguro.',
  setup:
    'Un despliegue reinicia 30 de 40 nodos, diez por segundo, y cada uno pide la lista de miembros al servidor ' +
    '1. El servidor lo envía todo por una cola, cuya espera llega a unos 8 s en 2 s. Si un ack tarda más de 1 ' +
    's, el nodo pasa a ser sospechoso y tiene unos 6 s para refutarlo por gossip.',
  steps: {
    meet: 'Un nodo se reinicia. El servidor 1 pone en cola la lista de miembros, en un enlace lento.',
    roll: 'Un despliegue reinicia diez nodos por segundo. Las listas se acumulan en la cola.',
    late: 'Los acks esperan en la misma cola y no cumplen el plazo de 1 s del sondeo.',
    suspect: 'Sin un ack a tiempo, otros nodos sospechan de un servidor sano.',
    guess: 'Un sospechoso tiene unos 6 s para responder. El servidor 1 pone en cola su refutación.',
    dead: [
      'La refutación avanza por la cola mientras corren los plazos de sospecha.',
      'El plazo de sospecha vence con la refutación aún en la cola.',
    ],
    loop: 'El despliegue acabó hace rato, pero el gossip de las sospechas ha vuelto a llenar la cola.',
    compare: 'Los reinicios llenan la cola. Sin sondeos no hay realimentación y se vacía antes.',
    end: 'Diez reinicios por segundo causan una tormenta. Busca un ritmo sin falsos positivos.',
  },
  question: '¿Qué le pasará al servidor 1?',
  options: {
    slow: 'Refuta a tiempo',
    dead: 'Lo declaran muerto',
    crash: 'Se cae',
  },
  why:
    'Los acks tardíos causan sospechas, cuyo gossip retrasa más acks. La caída de Slack de 2022 también empezó ' +
    'con un despliegue de Consul, pero saturó una base de datos.',
  takeaway: 'La sobrecarga parece un fallo: limita los reinicios.',
  labels: {
    main: 'Con sondeos',
    unprobed: 'Mismo despliegue, sin sondeos',
  },
  teacher:
    'Cada reingreso ocupa {join}, así que el servidor necesita {need}/s, pero tiene {carries}/s. Todos los ' +
    'enlaces son así de estrechos, para representar un clúster mucho mayor, y un nodo que reingresa puede ser ' +
    'sospechoso un momento a cualquier ritmo. La sincronización periódica está desactivada. El plazo de ' +
    'sospecha empieza más largo y baja a unos 6 s con las confirmaciones. Una refutación tardía revive al ' +
    'servidor, hasta la siguiente sospecha. La caída de Slack del 22 de febrero de 2022 suele llamarse tormenta' +
    ' de gossip, pero el informe público no describe ninguna: los reinicios de Consul vaciaron cachés y la base' +
    ' de datos se saturó. Esto es una realimentación parecida, no una reconstrucción.',
  slider: {
    label: 'Reinicios por segundo',
    result: 'Reinicios por segundo: {value}. Nodos vivos dados por muertos: {victims}.',
  },
  next: 'Busca el mayor ritmo de reinicios sin falsos positivos.',
};
