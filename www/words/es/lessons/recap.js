export default {
  name: 'Repaso: ¿por qué gossip?',
  goal: 'Sopesar las ventajas y los costes del gossip, y decidir para qué datos sirve.',
  setup:
    'En cada ronda, cada nodo intercambia actualizaciones con otro al azar, sin parar nunca. Los nodos pueden ' +
    'caerse y la red puede quedar dividida por tiempo indefinido.',
  steps: {
    guess: 'Todos ejecutan este código: en cada ronda, intercambiar valores con un nodo al azar.',
    crash: [
      'Cae un tercio de los nodos, y un valor empieza a difundirse.',
      'Ningún nodo es esencial: el gossip funciona con un tercio de ellos caído.',
    ],
    scale: [
      'La misma regla, en tres tamaños de clúster.',
      'El gossip es escalable: diez veces más nodos solo añaden unas pocas rondas.',
    ],
    split: [
      'Una partición divide el clúster, y un lado recibe un valor.',
      'El gossip no tiene plazo: una partición deja {stale} nodos obsoletos.',
    ],
    heal: ['La partición termina.', 'La partición termina y los 30 nodos coinciden: consistencia eventual.'],
    end: 'El gossip es descentralizado, escalable y de consistencia eventual.',
  },
  question: '¿Qué puede prometer el gossip?',
  options: {
    instant: 'Las escrituras llegan en orden',
    deadline: 'Entrega en un plazo fijo',
    eventual: 'Los nodos conectados convergen',
  },
  why:
    'Ningún nodo es especial, todos ayudan y los intercambios nunca cesan. El precio son los duplicados y ' +
    'las lecturas obsoletas.',
  takeaway: 'Usa gossip si prima la disponibilidad.',
  labels: {
    informed: 'Nodos activos con el valor',
    elapsed: 'Rondas',
    crash: 'Descentralizado: 10\u00a0de\u00a030 caídos',
    scale: 'Escalable: 1000\u00a0nodos',
    heal: 'Consistencia eventual: una partición',
    rounds: 'Rondas hasta llegar a todos (push-pull, fanout 1)',
  },
  teacher:
    'Pide ejemplos de datos aptos para gossip (membresía, salud, configuración) y no aptos (bloqueos, ' +
    'saldos). Los sistemas que necesitan ambos combinan gossip y votaciones, como Consul y Redis Cluster.',
  next: 'Escribe un nodo en Python.',
};
