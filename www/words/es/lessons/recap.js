export default {
  name: 'Repaso: ¿por qué gossip?',
  goal: 'Sopesar las ventajas y los costes del gossip, y decidir para qué datos sirve.',
  setup:
    'En cada ronda, cada nodo intercambia actualizaciones con otro al azar, sin parar nunca. Los nodos pueden ' +
    'caerse y la red puede quedar dividida por tiempo indefinido.',
  steps: {
    crash: [
      'Cae un tercio de los nodos, y un valor empieza a difundirse. Estos nodos nunca paran.',
      'Ningún nodo es esencial: el gossip funciona con un tercio de ellos caído.',
    ],
    guess: 'Los cuatro se reinician y la red se parte. Estos nodos nunca dejan de enviar.',
    split: [
      'Un lado de la partición recibe un valor.',
      'El gossip no tiene plazo: una partición deja {stale} nodos obsoletos.',
    ],
    heal: ['La partición termina.', 'La partición termina y todos los nodos coinciden: consistencia eventual.'],
    scale: [
      'La misma regla, con cien veces más nodos.',
      'El gossip escala: sin caídas, 12 nodos tardan {small} rondas, y 1200 tardan solo {large}.',
    ],
    end: 'El gossip es descentralizado, escalable y de consistencia eventual.',
  },
  question: '¿Qué puede prometer el gossip?',
  options: {
    instant: 'Las escrituras llegan en orden',
    deadline: 'Entrega en un plazo fijo',
    eventual: 'Los nodos conectados convergen',
  },
  why:
    'Los destinos se eligen al azar: no hay orden ni plazo. Pero los intercambios nunca cesan, así que los nodos ' +
    'conectados convergen.',
  takeaway: 'Usa gossip si prima la disponibilidad.',
  teacher:
    'Pide ejemplos de datos aptos para gossip (membresía, salud, configuración) y no aptos (bloqueos, ' +
    'saldos). Los sistemas que necesitan ambos combinan gossip y votaciones, como Consul y Redis Cluster.',
  next: 'Escribe un nodo en Python.',
};
