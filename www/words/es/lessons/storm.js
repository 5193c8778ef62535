export default {
  name: 'Tormenta de gossip',
  goal: 'Seguir cómo un despliegue rutinario puede saturar un clúster y elegir un ritmo de reinicios seguro.',
  setup:
    'Un despliegue reinicia 30 de 40 nodos, diez por segundo, y cada uno pide la lista de miembros al servidor ' +
    '1. El servidor lo envía todo por una cola, cuya espera llega a unos 8 s en 2 s. Si un ack tarda más de 1 ' +
    's, el nodo pasa a ser sospechoso y tiene unos 6 s para refutarlo por gossip.',
  steps: {
    basics: 'El nodo 2 comprueba que el 1 sigue vivo: envía un ping y espera un ack en menos de 1 s.',
    roll: [
      'Un despliegue instala software nuevo: los nodos se reinician y reingresan por el servidor 1.',
      'Desplegar software reinicia diez nodos por segundo. El servidor 1 les da la lista de miembros.',
    ],
    late: 'El ack a un ping hace cola tras las listas de miembros, mucho más que el plazo de 1 s.',
    suspect: 'Sin un ack a tiempo, otros nodos sospechan que el servidor sano se ha caído.',
    guess: 'El servidor 1 encola una refutación: «Sigo vivo». Tras unos 6 s de sospecha, lo dan por muerto.',
    dead: [
      'La refutación avanza despacio por la cola.',
      'La refutación llega tarde: otros nodos ya han declarado muerto al servidor sano.',
    ],
    loop: [
      'La refutación sale por fin, mientras el gossip de sospechas llena la cola tras ella.',
      'Los acks esperan tras ese gossip, y se vuelve a sospechar del servidor: una realimentación.',
    ],
    compare: 'Sin sondeos no hay realimentación. Pero no es la solución: nadie detectaría una caída real.',
    end: [
      'Con sondeos, la realimentación hace que la cola se vacíe mucho más tarde.',
      'La cola se vació mucho más tarde, y {victims} nodos sanos (marcados) fueron declarados muertos.',
    ],
    cure: [
      'La solución: mantener los sondeos y reiniciar solo un nodo por segundo.',
      'Con un reinicio por segundo no hay tormenta. La caída de Slack de 2022 inspiró esta lección.',
    ],
  },
  question: '¿Qué ocurre primero?',
  options: {
    slow: 'Sale la refutación',
    dead: 'Declaran muerto al servidor 1',
  },
  why:
    'Los reinicios retrasan los acks. Eso causa sospechas, y su gossip retrasa más acks. ' +
    'La caída de Slack de 2022 inspiró esto, pero fue distinta: los reinicios vaciaron cachés y se saturó una base de datos.',
  takeaway: 'La sobrecarga parece un fallo: limita los reinicios.',
  labels: {
    server: 'servidor',
    join: 'reingreso',
    queue: 'Cola de envío del servidor 1',
    unprobed: 'La misma cola, sin sondeos',
    mainCurve: 'con sondeos',
    unprobedCurve: 'sin sondeos',
    fastCurve: 'diez por segundo',
    slowCurve: 'este despliegue',
    victims: '{victims}',
    slowVictims: '{slowVictims}',
    spared: '{spared}',
    declaredDead: 'declarados muertos',
    delay: 'Espera',
    time: 'Tiempo desde el inicio del despliegue',
    memberList: 'lista',
    gossip: 'gossip',
    other: 'pings, acks',
    ack: 'el ack tarda {value} s',
    refutation: 'refutación',
    deadline: 'plazo del ack',
    timeout: 'plazo de sospecha',
  },
  teacher:
    'Cada reingreso ocupa {join}, así que el servidor necesita {need}/s, pero tiene {carries}/s. Todos los enlaces ' +
    'son así de estrechos, para representar un clúster mucho mayor, y un nodo que reingresa puede ser sospechoso un ' +
    'momento a cualquier ritmo. Incluso en el despliegue lento, un nodo sano es declarado muerto en el {unlucky} ' +
    'de las ejecuciones. Casi siempre intervienen nodos reiniciados, que difunden cada miembro que conocen, ' +
    'incluso en los pings, que así crecen. Los ping-req esperan en las mismas colas. La sincronización periódica ' +
    'está desactivada. El plazo de sospecha empieza más largo y baja a unos 6 s con las confirmaciones. Una ' +
    'refutación tardía revive al servidor, hasta la siguiente sospecha. En la caída de Slack del 22 de febrero de ' +
    '2022, los reinicios de Consul iniciaron otra realimentación: vaciaron cachés y la base de datos se saturó. Esta ' +
    'ejecución no la reconstruye.',
  slider: {
    label: 'Reinicios por segundo',
    result: 'Con {value}/s, una refutación espera hasta {wait} y aún debe difundirse. Declarados muertos: {victims}.',
  },
  next: 'Busca con el deslizador el despliegue más rápido en el que nadie es declarado muerto.',
  nextAnswer:
    '1,5 por segundo en esta ejecución, pero ese ritmo falla más o menos una vez de cada seis. Deja un margen.',
};
