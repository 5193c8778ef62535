export default {
  name: 'Comparar detectores de fallos',
  steps: {
    calm: 'Tres de 30 nodos van a quedarse sin luz. Otro hará una pausa de 10 s.',
    guess: 'Cinco sistemas sufren el mismo fallo, con sus ajustes por defecto.',
    crash: [
      'En Consul, los nodos 6, 17 y 25 se apagan. El 12 solo hace una pausa.',
      'Consul es el más rápido, pero también declara muerto al nodo en pausa.',
    ],
    cost: 'Los cinco sistemas también difieren mucho en ancho de banda.',
    end: 'Ningún detector de fallos es rápido e infalible a la vez.',
  },
  question: '¿En qué sistema se enteran antes todos?',
  options: {
    main: 'Consul',
    redis: 'Redis',
    cassandra: 'Cassandra',
    dynamo: 'Dynamo',
    riak: 'Riak',
  },
  so: 'Tarda {all}.',
  why:
    'Una pausa parece una caída. Consul y Dynamo deciden antes de que acabe; los demás esperan. Dynamo es ' +
    'lento porque no comparte sus veredictos.',
  takeaway: 'Plazos más cortos dan más falsos positivos.',
  table: [
    ['Sistema', 'Declara muerto tras', '¿Avisa?'],
    ['Consul', 'unos segundos de sospecha', 'sí'],
    ['Redis', '15 s de silencio, con mayoría', 'sí'],
    ['Cassandra', 'unos 18 latidos perdidos', 'no'],
    ['Dynamo', 'fallar una petición que lo necesite', 'no'],
    ['Riak', 'cerca de un minuto de silencio', 'no'],
  ],
  labels: {
    traffic: 'Bytes enviados por nodo',
    main: 'Consul',
    redis: 'Redis',
    cassandra: 'Cassandra',
    dynamo: 'Dynamo',
    riak: 'Riak',
  },
  teacher:
    'Pregunta cuánto cuesta un falso positivo. En Consul, donde erraron {gaveUp} de {others} nodos, un ' +
    'servidor sano falta unos segundos. En Redis provoca una conmutación. En Dynamo casi no cuesta nada, y ' +
    'basta medio segundo de plazo. Aquí Dynamo recibe una petición por segundo; sin clientes, el último ' +
    'nodo tarda dos o tres minutos. Si solo cayeran los procesos, Riak lo notaría al instante por el cierre ' +
    'de las conexiones.',
  next: 'Pulsa un sistema para ver su ejecución.',
};
