export default {
  name: 'Comparar detectores de fallos',
  goal: 'Comparar cómo detectan fallos cinco sistemas reales y sopesar la rapidez frente a los falsos positivos.',
  setup:
    'En un clúster de 30 nodos, tres se quedan sin luz y otro hace una pausa de 10 s. Un nodo de Consul sondea ' +
    'a otro cada segundo; Redis, Cassandra y Riak esperan un silencio largo; un nodo de Dynamo solo lo nota ' +
    'cuando falla una petición suya. Solo Consul y Redis avisan a los demás nodos.',
  steps: {
    calm: 'Los nodos 6, 17 y 25 se quedan sin luz. El 12 solo hace una pausa de 10 s.',
    guess: 'Cinco sistemas sufren este fallo, con sus plazos por defecto (el de Dynamo es estimado).',
    crash: [
      'Cada sistema pasa por el mismo fallo.',
      'Consul es el más rápido, pero también declara muerto al nodo en pausa.',
    ],
    pause: 'En Consul, el sondeo, el plazo y el gossip suman unos {all}.',
    mistake: 'El plazo del nodo 12 vence antes de que acabe su pausa: un falso positivo.',
    majority: 'En Redis, el siguiente ping, el plazo y la mayoría suman {redis}.',
    patient: 'Cassandra tolera un silencio más largo: la pausa acaba antes de que φ llegue a 8.',
    checks: 'Riak declara muerto a un nodo tras cuatro revisiones sin mensajes: {riak} en total.',
    request: 'Dynamo espera solo 0,5 s, pero un nodo no nota nada hasta enviar una petición.',
    spread: 'En Consul, los nodos se enteran casi a la vez; en Dynamo, uno a uno.',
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
  why: 'Una pausa parece una caída. Dynamo es lento porque cada nodo debe descubrirla solo.',
  takeaway: 'Un plazo corto da falsos positivos y no garantiza rapidez.',
  table: [
    ['Sistema', 'El plazo cuenta desde', 'Plazo', '¿Avisa?'],
    ['Consul', 'un sondeo fallido (un clúster mayor espera más)', '6 s', 'sí'],
    ['Redis', 'el siguiente ping (luego decide la mayoría)', '15 s', 'sí'],
    ['Cassandra', 'el último latido', '≈ 20 s', 'no'],
    ['Dynamo', 'la siguiente petición para él (1 por nodo y segundo)', '0,5 s', 'no'],
    ['Riak', 'la última revisión (cada 15 s) que halló un mensaje suyo', '60 s', 'no'],
  ],
  labels: {
    detection: 'Hasta que todos detectan las caídas',
    mistaken: 'Dieron por muerto al nodo en pausa (de\u00a026)',
    load: 'Dynamo: 1 petición por nodo y segundo, a 3 réplicas',
    probing: 'Consul, en segundos desde el fallo',
    probe: 'Hasta que el nodo 15 sondea en vano al 17, caído',
    refutation: 'Plazo: el nodo 15 espera una refutación',
    gossip: 'El gossip lleva el veredicto al último nodo',
    suspected: 'Plazo: el nodo 15 sospecha del 12 y espera una refutación',
    mistake: 'Falso positivo: el nodo 15 declara muerto al 12',
    pinging: 'Redis, en segundos desde el fallo',
    ping: 'Hasta el siguiente ping del nodo 1 al 6, caído',
    pong: 'Plazo: el nodo 1 espera la respuesta',
    majority: 'Hasta que coincide la mayoría de los maestros y se difunde FAIL',
    accrual: 'Cassandra, en segundos desde el fallo (latidos al llegar al nodo 1)',
    checking: 'Cada 15 s, el nodo 23 de Riak revisa: ¿llegó algún mensaje del 17 en los últimos 15 s?',
    message: 'Llega el último mensaje del nodo 17',
    outage: 'El nodo 17 se cae',
    check: 'Revisión: sí, ese mensaje tiene menos de 15 s',
    silence: 'Cuatro revisiones: ningún mensaje (4 × 15 s = plazo de 60 s)',
    closed: 'El nodo 23 declara muerto al 17',
    pauseLength: 'pausa: 10 s',
    giveUp: 'Dynamo, en segundos desde el fallo',
    paused: 'El nodo 12 está en pausa',
    idle: 'El nodo 1 no tiene peticiones para el 12',
    waiting: 'El nodo 1 envía una lectura y espera',
    verdict: 'El nodo 1 declara muerto al 12',
    spread: 'Nodos que han detectado las tres caídas, en la ejecución mediana',
    since: 'Tiempo desde el apagón',
    main: 'Consul',
    dynamo: 'Dynamo',
  },
  teacher:
    'El plazo de Consul empieza en 35 s y baja a 6 s cuando sospechan tres nodos (Lifeguard). ' +
    'Pregunta cuánto cuesta un falso positivo. En Consul, donde erraron {gaveUp} de {others} nodos, un ' +
    'servidor sano falta unos segundos. En Redis provoca una conmutación. En Dynamo casi no cuesta nada, y ' +
    'basta medio segundo de plazo. Aquí Dynamo recibe una petición por segundo; sin clientes, el último ' +
    'nodo tarda dos o tres minutos. Si solo cayeran los procesos, Riak lo notaría al instante por el cierre ' +
    'de las conexiones.',
  next: 'Pulsa un sistema para ver su ejecución.',
};
