export default {
  name: 'Pregunta a cualquiera',
  steps: {
    meet: [
      'El nodo 3 cuenta a los demás dónde está la tienda: {oak}.',
      'Pregunta a cualquiera de los ocho: la tienda está en {oak}.',
    ],
    guess: 'Ahora la tienda se muda a {elm}. Una ronda después, alguien pregunta al nodo 8.',
    move: ['El nodo 3 dice {elm}.', '{stale} de 8 aún dicen {oak}, y el nodo 8 es uno de ellos.'],
    late: ['¿Cuánto tarda el nodo 8 en enterarse?', 'El nodo 8 dice {elm}, {late} después de la mudanza.'],
    apart: [
      'El nodo 8 queda aislado, y la tienda se muda a {lake}.',
      'A los {old}, el nodo 8 sigue diciendo {elm}. No puede saber otra cosa.',
    ],
    heal: ['La red vuelve a estar entera.', 'Los ocho dicen {lake}.'],
  },
  question: '¿Dónde está la tienda según el nodo 8?',
  options: { new: '{elm}', old: '{oak}', relay: 'Antes pregunta al nodo 3', pass: '«No estoy seguro»' },
  why: 'Un nodo contesta enseguida con lo que cree, y no pregunta a nadie. Tras una ronda, el nodo 8 sigue equivocado en el {stale8} de {runs} pruebas, y nadie sabe quién lo está.',
  axis: 'nodos que aún dicen {oak}',
  teacher:
    'Las respuestas viejas no hacen daño si el nodo equivocado puede decirlo. Así lo hace Redis Cluster: un nodo que ya no tiene una ranura contesta «MOVED», y el cliente se corrige. ' +
    'El catálogo de servicios de Consul no viaja como rumor: los rumores dicen quién está vivo, y sobre los servicios los servidores se ponen de acuerdo por consenso.',
  next: 'Haz que los nodos hablen más a menudo. ¿Cómo de vieja puede ser ahora una respuesta?',
};
