export default {
  name: 'El mismo fallo en todos',
  steps: {
    calm: 'Treinta máquinas ejecutan Consul. Pronto tres se quedarán sin luz, y una cuarta hará una pausa.',
    guess: 'Lo mismo les pasará a otros sistemas, cada uno con sus propios ajustes.',
    crash: [
      'Los nodos 6, 17 y 25 se quedan sin luz. El 12 solo hace una pausa.',
      'Tres de 30 máquinas se quedan sin luz. ¿Quién lo nota, y cuándo?',
    ],
    end: 'Quien se rinde pronto también pierde a vivos. Cada sistema eligió lo que menos le cuesta.',
  },
  question: '¿En qué sistema lo saben antes todos los demás?',
  options: { main: 'Consul', redis: 'Redis Cluster', cassandra: 'Cassandra', dynamo: 'Dynamo', riak: 'Riak' },
  so: 'Tras {all}. Pero {gaveUp} de {others} dieron por perdida también a la máquina que solo hacía una pausa.',
  casts: {
    main: 'algunos lo notan, gossip lo cuenta',
    redis: 'la mayoría de maestros decide',
    cassandra: 'cada uno espera latidos',
    dynamo: 'cada uno pregunta a quien necesita',
    riak: 'cada uno escucha sus conexiones',
  },
  why:
    'Consul pregunta a otros antes de dar por perdido a un nodo, y le deja protestar, pero solo unos segundos. Redis espera 15 segundos una respuesta, y luego a una mayoría; Cassandra espera hasta que un silencio tan largo es casi imposible. ' +
    'En Dynamo nadie lo cuenta: un nodo lo nota cuando necesita al otro para una petición, aquí una por segundo. En Riak una conexión debe callar más o menos un minuto.',
  teacher:
    'Pregunta cuánto cuesta un error. En Consul falta unos segundos un servidor sano; en Redis otro se queda con sus datos. En Dynamo no cuesta casi nada, así que un nodo puede juzgar tras medio segundo. ' +
    'Sin clientes, el último nodo de Dynamo tarda dos o tres minutos en notarlo. Redis envía {redisBytes} por nodo y segundo; Consul, {consulBytes}. ' +
    'Si solo hubieran fallado los programas y no las máquinas, en Riak lo sabrían todos al instante: sus conexiones se habrían cerrado.',
  next: 'Vuelve un paso atrás y haz clic en un sistema para verlo fallar.',
};
