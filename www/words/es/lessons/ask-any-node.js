export default {
  name: 'Consistencia eventual',
  goal: 'Decir qué puede suponer un cliente, y qué no, al leer de un nodo cualquiera.',
  setup:
    'Ocho nodos guardan una copia de la dirección de una tienda: {oak}. Estos nodos nunca paran. En cada ronda, cada uno intercambia ' +
    'actualizaciones con otro al azar. El nodo 3 cambia la dirección a {elm} y, una ronda después, un cliente ' +
    'pregunta al nodo 8.',
  steps: {
    meet: [
      'El nodo 3 publica la dirección de una tienda: {oak}. Estos nodos nunca paran.',
      'Cada nodo guarda la dirección de una tienda y puede responder. Nuestro cliente pregunta al 8.',
    ],
    guess: 'La tienda se muda a {elm}; solo lo sabe el nodo 3. Cada ronda, todos llaman a uno al azar.',
    move: [
      'Cada pareja intercambia lo que sabe. Solo se dibujan las llamadas que traen novedades.',
      'Una ronda después, el nodo 8 aún responde {oak}: es una lectura obsoleta.',
    ],
    late: [
      'La actualización sigue difundiéndose.',
      'Cuando el gossip llega al nodo 8, la misma pregunta recibe la respuesta nueva.',
    ],
    apart: [
      'El nodo 8 queda aislado, y la tienda se muda a {lake}.',
      'La tienda se muda a {lake}. Tras una partición, el nodo 8 aún dice {elm}.',
    ],
    heal: [
      'El nodo 8 vuelve a conectarse.',
      'Estos nodos nunca dejan de enviar, así que el nodo 8 ya dice también {lake}.',
    ],
    end: 'De vuelta a un segundo tras la primera mudanza: {stale} de 8 nodos dan una respuesta obsoleta.',
  },
  question: '¿Qué dirá el nodo 8 tras una ronda de gossip?',
  options: {
    new: '{elm}',
    old: '{oak}',
    relay: 'Consulta al nodo 3',
    pass: '«No lo sé»',
  },
  so: '{stale} de 8 están obsoletos.',
  why: 'Un nodo responde sin consultar. Tras una ronda, el nodo 8 sigue atrasado en el {stale8} de los casos.',
  takeaway: 'Todo nodo responde al instante, quizá con un valor viejo.',
  labels: {
    answer: 'Su respuesta',
  },
  teacher:
    'El nodo 8 seguía obsoleto tras una ronda en el {stale8} de {runs} ejecuciones. Una dirección obsoleta es ' +
    'inofensiva si el antiguo dueño redirige al cliente. En Redis Cluster, un nodo que ya no tiene un slot ' +
    'responde MOVED. Consul no difunde su catálogo por gossip: el gossip lleva la membresía y los servidores ' +
    'acuerdan los servicios por consenso.',
  slider: {
    label: 'Tiempo entre rondas',
    result: 'Un segundo tras la mudanza, suele haber {stale} de 8 nodos obsoletos. Rondas por segundo: {rate}.',
  },
  next: 'Acorta las rondas con el deslizador hasta que todos estén al día tras un segundo.',
  nextAnswer:
    'Normalmente, con 250 ms entre rondas. Así caben cuatro en un segundo, que suelen bastar para ocho nodos, pero hay el cuádruple de intercambios.',
};
