export default {
  name: 'Árboles ideales y reales',
  goal: 'Comparar un árbol de difusión planificado con los que produce el gossip al azar.',
  setup:
    'En un árbol ideal de cinco nodos, el 1 avisa al 2 y al 3. Luego el 2 avisa al 4, mientras el 3 avisa al 5. Con ' +
    'gossip, cada nodo que recibe el valor avisa a dos de los otros cuatro, al azar. Considera las dos primeras ' +
    'rondas.',
  steps: {
    guess: 'Este árbol está planificado. Con gossip, cada nodo avisa a dos al azar (fanout 2).',
    second: [
      'Cada nodo avisa a dos al azar.',
      'Esta ejecución se escogió para coincidir. Sus {wasted} mensajes de más son duplicados (gris).',
    ],
    odds: 'Cuatro nodos dan seis parejas posibles. El 1, el 2 y el 3 deben elegir una que encaje.',
    again: ['Otra ejecución elige de otro modo.', 'Casi siempre sale otro árbol. Este nunca llega al nodo {left}.'],
    large: [
      'Ahora con 15 nodos. El árbol ideal no desperdicia mensajes.',
      'Con 15 nodos, el árbol ideal llega a todos en tres rondas; el azar, solo a {reached}.',
    ],
    end: 'De estos {sent} mensajes, {duplicates} son duplicados, y un duplicado no abre ninguna rama.',
  },
  question: '¿Cuántas veces se llega al 4 y al 5 solo por estas rutas?',
  options: {
    five: '1 de cada 5',
    fifty: '1 de cada 50',
    fiveHundred: '1 de cada 500',
  },
  result: '1/6 × 2/6 × 2/6 = 1 de cada {rarity}',
  why:
    'Alguien tiene que planificar un árbol ideal. El azar no necesita plan, pero algunos mensajes son redundantes: ' +
    'van a nodos ya informados.',
  takeaway: 'Los duplicados son el precio de no tener coordinador.',
  table: [
    ['Emisor', 'Parejas que encajan', 'Probabilidad'],
    ['Nodo 1', '2 y 3', '1/6'],
    ['Nodo 2', '4 y 1, o 4 y 3', '2/6'],
    ['Nodo 3', '5 y 1, o 5 y 2', '2/6'],
  ],
  teacher:
    'La primera semilla se escogió para coincidir con el árbol ideal. Por cualquier ruta, dos rondas llegan a los ' +
    'cinco nodos en el {all} de {runs} ejecuciones. Pregunta qué hace una caída en el árbol ideal: corta una rama ' +
    'entera.',
  next: 'Inyecta otro valor y dibuja su árbol.',
};
