export default {
  name: 'Comparar detectores de fallos',
  goal: 'Comparar cómo detectan fallos cinco sistemas reales y sopesar la rapidez frente a los falsos positivos.',
  setup:
    'En un clúster de 30 nodos, tres se quedan sin luz y otro hace una pausa de 10 s. Un nodo de Consul sondea ' +
    'a otro cada segundo; Redis, Cassandra y Riak esperan un silencio largo; un nodo de Dynamo solo lo nota ' +
    'cuando falla una petición suya. Solo Consul y Redis avisan a los demás nodos.',
  steps: {
    calm: 'Los nodos 6, 17 y 25 van a quedarse sin luz. El 12 solo hará una pausa de 10 s.',
    guess: 'Cinco sistemas sufren este fallo. Todos salvo Dynamo usan sus ajustes por defecto.',
    crash: [
      'En Consul, los nodos 6, 17 y 25 se apagan. El 12 solo hace una pausa.',
      'Consul es el más rápido, pero también declara muerto al nodo en pausa.',
    ],
    pause: 'El plazo de Consul baja con cada confirmación y vence durante la pausa.',
    patient: 'Cassandra tolera un silencio más largo: la pausa acaba antes de que φ llegue a 8.',
    request: 'Un nodo de Dynamo da por muerto al 12 tras una sola petición sin respuesta.',
    spread: 'Consul y Redis comparten el veredicto con todos. En Dynamo, cada nodo lo descubre solo.',
    end: 'Redis, Cassandra y Riak aguantan la pausa, pero detectan las caídas después que Consul.',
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
    'Una pausa parece una caída, y Consul y Dynamo deciden antes de que acabe. Aun así Dynamo es lento, porque ' +
    'cada nodo debe descubrirlo solo.',
  takeaway: 'Plazos más cortos dan más falsos positivos.',
  table: [
    ['Sistema', 'Un nodo detecta la caída cuando', '¿Avisa?'],
    ['Consul', 'falla un sondeo y nadie refuta la sospecha', 'sí'],
    ['Redis', 'la mayoría de los maestros nota un silencio largo', 'sí'],
    ['Cassandra', 'el silencio dura muchos intervalos entre latidos', 'no'],
    ['Dynamo', 'falla una petición suya (suponemos una por segundo)', 'no'],
    ['Riak', 'una conexión calla durante varios ticks', 'no'],
  ],
  labels: {
    spread: 'Nodos que han detectado las tres caídas, en la ejecución mediana',
    since: 'Tiempo desde el apagón',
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
