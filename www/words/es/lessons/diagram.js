export default {
  name: 'Árboles ideales y reales',
  goal: 'Comparar un árbol de difusión planificado con los que produce el gossip al azar.',
  setup:
    'En un árbol ideal de cinco nodos, el 1 avisa al 2 y al 3. Luego el 2 avisa al 4, mientras el 3 avisa al 5. Con ' +
    'gossip, cada nodo que recibe el valor avisa a dos de los otros cuatro, al azar. Considera las dos primeras ' +
    'rondas.',
  steps: {
    plan: 'Un árbol planificado llega a cinco nodos con cuatro mensajes.',
    guess: 'El gossip no tiene plan: cada nodo avisa a dos al azar (fanout 2).',
    second: [
      'Cada nodo avisa a dos al azar.',
      'Elegimos una ejecución cuyas flechas azules siguen el plan. Las grises son duplicados.',
    ],
    odds: 'Un nodo puede elegir 2 de los otros 4 de 6 formas. Pocas siguen el plan.',
    again: ['Otra ejecución elige de otro modo.', 'Esta ejecución forma otro árbol, que nunca llega al nodo {left}.'],
    large: [
      'Ahora con 15 nodos. Un árbol planificado no desperdicia mensajes.',
      'En tres rondas, un árbol planificado llega a los 15 nodos; esta ejecución, a {reached}.',
    ],
    end: 'De estos {sent} mensajes, {duplicates} son duplicados, y un duplicado no abre ninguna rama.',
  },
  question: '¿Cuántas veces forma el gossip justo el árbol planificado?',
  options: {
    five: '1 de cada 5',
    fifty: '1 de cada 50',
    fiveHundred: '1 de cada 500',
  },
  result: '1/6 × 2/6 × 2/6 = 1 de cada {rarity}',
  why:
    'Un árbol concreto es raro, aunque muchos son igual de buenos. El gossip no necesita plan, pero envía ' +
    'duplicados a nodos ya informados.',
  takeaway: 'Los duplicados son el precio de no tener coordinador.',
  table: [
    ['Nodo', 'Debe avisar', 'Elecciones válidas'],
    ['1', 'al 2 y al 3', '1 de 6: (2, 3)'],
    ['2', 'al 4, no al 5', '2 de 6: (4, 1), (4, 3)'],
    ['3', 'al 5, no al 4', '2 de 6: (5, 1), (5, 2)'],
  ],
  teacher:
    'La primera semilla se escogió para coincidir con el árbol ideal. Por cualquier ruta, dos rondas llegan a los ' +
    'cinco nodos en el {all} de {runs} ejecuciones. Pregunta qué hace una caída en el árbol ideal: corta una rama ' +
    'entera.',
  next: 'Inyecta otro valor y dibuja su árbol.',
};
