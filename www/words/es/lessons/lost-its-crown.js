export default {
  name: 'Redis: una partición breve',
  goal: 'Predecir cómo interactúan los temporizadores de un detector de fallos con una partición breve.',
  setup:
    'El maestro 1 de Redis queda aislado 3 s. El plazo es de 2 s, así que los demás lo marcan como FAIL. La red ' +
    'se repara y el nodo 1 vuelve a responder antes de que su réplica, el nodo 4, pida votos.',
  steps: {
    calm: 'El maestro 1 copia sus escrituras a la réplica 4. ¿Importa un corte breve?',
    cut: 'El maestro 1 queda aislado. Sigue aceptando escrituras que su réplica no recibe.',
    guess: 'El nodo 1 ya no acepta escrituras y lo marcan FAIL. La réplica 4 pedirá votos para relevarlo.',
    heal: 'El nodo 1 vuelve a responder, pero el FAIL dura dos plazos, para dar tiempo a la réplica.',
    vote: ['La réplica pide votos.', 'Los otros dos maestros votan a la réplica, aunque el nodo 1 ha vuelto.'],
    claim: [
      'Dos maestros reclaman ahora las mismas claves.',
      'El nodo 4 gana por su época más alta. El nodo 1 cede y pierde lo que no tenga el nodo 4.',
    ],
    end: 'El nodo 1 nunca se cayó, y la partición terminó antes de la votación.',
  },
  question: 'Si el corte acaba ahora, ¿quién tendrá sus claves?',
  options: {
    master: 'El nodo 1',
    replica: 'El nodo 4',
    both: 'Los dos',
    nobody: 'Ninguno',
  },
  why:
    'El FAIL dura para dar tiempo a la réplica. Con un plazo de 2 s, el nodo 1 fue relevado en el {lost} de ' +
    '{runs} ejecuciones.',
  takeaway: 'Con un plazo corto, un corte breve puede perder escrituras.',
  labels: {
    writes: 'Escrituras',
    fresh: 'Nuevas',
    accepted: 'aceptadas',
    rejected: 'rechazadas',
    unreplicated: 'Sin replicar',
    held: 'se conservan',
    lost: 'perdidas',
    node: 'Nodo 1',
    alive: 'vivo',
    request: 'vótame',
    claim: 'mías, época {value}',
    keeps: 'suele seguir de maestro',
    loses: 'suele ser relevado',
  },
  teacher:
    'En los seis clústeres reales probados con estos ajustes, el maestro perdió su papel entre 0,5 y 1,3 segundos ' +
    'después de repararse la red. Redis replica de forma asíncrona, y un maestro degradado descarta lo que le falta ' +
    'al nuevo. TCP reenvía lo que retuvo una partición breve, así que una escritura aún puede llegar al ' +
    'nodo 4 antes de la votación. El modelo simula si un ' +
    'nodo acepta escrituras, pero no las escrituras en sí. Cada PING y PONG lleva los slots y su época ' +
    '(configEpoch); gana la más alta. Las réplicas 5 y 6 no se dibujan.',
  slider: {
    label: 'Tiempo de espera',
    result: '{value}: el nodo 1 {fate}. Una caída real se detecta en {detection}.',
  },
  next: 'Lleva el deslizador al menor plazo con el que el nodo 1 conserva su papel.',
  nextAnswer:
    '4 s en este deslizador. La partición solo dura 3 s y acaba antes de que nadie sospeche del nodo 1, pero detectar una caída real lleva ahora el doble.',
};
