export default {
  name: 'Comparar detectores de fallos',
  goal: 'Comparar cómo detectan fallos cinco sistemas reales y sopesar la rapidez frente a los falsos positivos.',
  setup:
    'En un clúster de 30 nodos, tres se quedan sin luz y otro hace una pausa de 10 s. Un nodo de Consul sondea ' +
    'a otro cada segundo; Redis, Cassandra y Riak esperan un silencio largo; un nodo de Dynamo solo lo nota ' +
    'cuando falla una petición suya. Solo Consul y Redis avisan a los demás nodos.',
  steps: {
    calm: 'Cinco sistemas sufren esto: los nodos 6, 17 y 25 se apagan, y el 12 solo se pausa, 10 s.',
    guess: 'Dynamo vigila peticiones; el resto, el silencio. Solo Consul y Redis comparten sus veredictos.',
    crash: [
      'En Consul, falla un sondeo, vence un plazo, y el gossip difunde el veredicto.',
      'En Consul, todos salvo el 12, en pausa, lo saben en unos {all}: sondeo, plazo y gossip.',
    ],
    mistake: 'Pero el plazo es más corto que la pausa, y declaran muerto al nodo 12: un falso positivo.',
    request: [
      'Dynamo en el mismo instante: un nodo solo se entera cuando falla una petición suya.',
      'Dynamo en el mismo instante: solo {aware} saben del nodo 6, cada uno por una petición fallida.',
    ],
    patient: 'Cassandra espera más. Respeta al nodo 12, pero tarda unos {cassandra} en detectar las caídas.',
    end: 'Redis, Cassandra y Riak aguantan la pausa, pero detectan las caídas después que Consul.',
  },
  question: '¿En qué sistema se enteran antes todos?',
  options: {
    main: 'Consul (6\u00a0s)',
    redis: 'Redis (15\u00a0s)',
    cassandra: 'Cassandra (≈\u00a020\u00a0s)',
    dynamo: 'Dynamo (0,5\u00a0s)',
    riak: 'Riak (60\u00a0s)',
  },
  result: 'Consul, en {all}',
  why:
    'Una pausa parece una caída. Dynamo es lento porque cada nodo debe descubrirla solo. ' +
    'Un apagón no cierra conexiones, así que Riak debe esperar.',
  takeaway: 'Un plazo corto da falsos positivos y no garantiza rapidez.',
  labels: {
    detection: 'Hasta que lo saben todos menos el 12',
    mistaken: 'Dieron por muerto al nodo en pausa (de\u00a026)',
    load: 'Medianas de {runs} ejecuciones. Dynamo: 1 petición por nodo y segundo, con plazo estimado.',
    main: 'Consul',
    mainTimeout: 'plazo 6 s',
    redis: 'Redis',
    redisTimeout: 'plazo 15 s',
    cassandra: 'Cassandra',
    cassandraTimeout: 'plazo ≈ 20 s',
    dynamo: 'Dynamo',
    dynamoTimeout: 'plazo 0,5 s',
    riak: 'Riak',
    riakTimeout: 'plazo 60 s',
  },
  teacher:
    'El plazo de Consul empieza en 35 s y baja a 6 s cuando sospechan tres nodos (Lifeguard). Pregunta cuánto cuesta ' +
    'un falso positivo. En Consul, donde erraron {gaveUp} de {others} nodos, un servidor sano falta unos segundos. ' +
    'En Redis provoca una conmutación. En Dynamo casi no cuesta nada, y basta medio segundo de plazo. Aquí Dynamo ' +
    'recibe una petición por segundo; sin clientes, el último nodo tarda dos o tres minutos. Si solo cayeran los ' +
    'procesos, Riak lo notaría al instante por el cierre de las conexiones. Redis espera el siguiente ping, el plazo ' +
    'y la mayoría: {redis} en total. Riak revisa cada 15 s y desiste tras cuatro revisiones sin mensajes: {riak}.',
  next: 'Esto es Cassandra. {openCard} el nodo 1 y elige Pausar. ¿Cuándo lo dan por muerto?',
  nextAnswer:
    'Normalmente, tras 20 a 30 s. Cada nodo decide por su cuenta, cuando el silencio desde el último latido que conoce hace que φ supere el umbral.',
};
