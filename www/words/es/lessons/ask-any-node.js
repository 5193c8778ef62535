export default {
  name: 'Consistencia eventual',
  goal: 'Decir qué puede suponer un cliente, y qué no, al leer de un nodo cualquiera.',
  setup:
    'Ocho nodos guardan una copia de la dirección de una tienda: {oak}. En cada ronda, cada uno intercambia ' +
    'actualizaciones con otro al azar. El nodo 3 cambia la dirección a {elm} y, una ronda después, un cliente ' +
    'pregunta al nodo 8.',
  steps: {
    meet: [
      'El nodo 3 publica la dirección de una tienda: {oak}.',
      'Cualquier nodo sabe la dirección de la tienda: {oak}.',
    ],
    guess: 'El nodo 3 la cambiará a {elm}. Tras una ronda de push-pull, se pregunta al nodo 8.',
    move: [
      'El nodo 3 publica la nueva dirección.',
      'Una ronda después, el nodo 8 aún responde {oak}: es una lectura obsoleta.',
    ],
    late: [
      'La actualización sigue difundiéndose.',
      'El nodo 8 conoce la nueva dirección {late} después de la mudanza.',
    ],
    apart: [
      'El nodo 8 queda aislado, y la tienda se muda a {lake}.',
      'La tienda se muda otra vez, a {lake}. Aislado {old}, el nodo 8 aún dice {elm}.',
    ],
    heal: ['El nodo 8 vuelve a conectarse.', 'Al reconectarse el nodo 8, los ocho dicen {lake}.'],
    seeds: 'Una ronda después de un cambio, la mayoría suele seguir obsoleta.',
    end: 'Una ronda tras la primera mudanza: la respuesta depende del nodo consultado.',
  },
  question: '¿Qué es más probable que responda?',
  options: {
    new: '{elm}',
    old: '{oak}',
    relay: 'Consulta al nodo 3',
    pass: '«No lo sé»',
  },
  so: '{stale} de 8 están obsoletos.',
  why: 'Un nodo responde sin consultar. Con fanout 1, el nodo 8 estaba obsoleto en el {stale8} de {runs} ejecuciones.',
  takeaway: 'Todo nodo responde al instante, quizá con un valor viejo.',
  axis: 'Nodos obsoletos tras una ronda',
  teacher:
    'Una dirección obsoleta es inofensiva si el antiguo dueño redirige al cliente. En Redis Cluster, un ' +
    'nodo que ya no tiene un slot responde MOVED. Consul no difunde su catálogo por gossip: el gossip lleva ' +
    'la membresía y los servidores acuerdan los servicios por consenso.',
  slider: {
    label: 'Fanout',
    result: 'Con fanout {value}, la nueva dirección llega a {informed} de 8 nodos en una ronda.',
  },
  next: 'Sube el fanout. ¿Cuánto duran los valores viejos?',
};
