export default {
  name: 'Árboles ideales y reales',
  goal: 'Comparar un árbol de difusión planificado con los que produce el gossip al azar.',
  setup:
    'En un árbol ideal de cinco nodos, el 1 avisa al 2 y al 3. Luego el 2 avisa al 4, mientras el 3 avisa al 5. Con ' +
    'gossip, cada nodo que recibe el valor avisa a dos de los otros cuatro, al azar. Considera las dos primeras ' +
    'rondas.',
  steps: {
    plan: 'Un árbol planificado llega a los cinco nodos en dos rondas.',
    guess: 'El código de gossip avisa a dos al azar (fanout 2). ¿Puede igualar el plan?',
    second: [
      'Cada nodo avisa a dos al azar.',
      'Elegimos una ejecución cuyas flechas azules siguen el plan. Las grises son duplicados.',
    ],
    other: ['Otra ejecución elige de otro modo.', 'Esta ejecución forma otro árbol, pero es igual de rápida.'],
    again: [
      'Una tercera ejecución elige de otro modo.',
      'Esta ejecución tiene mala suerte: nadie elige al nodo {left}.',
    ],
    odds: 'El árbol exacto es raro, pero cerca de la mitad de las ejecuciones son igual de rápidas.',
    large: [
      'Ahora con 15 nodos. Un árbol planificado no desperdicia mensajes.',
      'Con 15 nodos, el gossip se retrasa: esta ejecución solo llega a {reached} en tres rondas.',
    ],
    end: 'De estos {sent} mensajes, {duplicates} son duplicados, y un duplicado no abre ninguna rama.',
  },
  question: '¿Cuántas veces llega el gossip a los cinco en dos rondas?',
  options: {
    half: '1 de cada 2',
    tenth: '1 de cada 10',
    fiftieth: '1 de cada 50',
  },
  result: 'Cerca de 1 de cada 2: {all}',
  why:
    'El azar causa duplicados: mensajes a nodos ya informados. El plan de 15 nodos necesita todos los ' +
    'mensajes, así que cada duplicado retrasa al gossip.',
  takeaway: 'Los duplicados son el precio de no tener coordinador.',
  labels: {
    shares: 'Proporción de {runs} ejecuciones con cinco nodos',
    exact: 'Justo el árbol planificado, con cada nodo en su sitio',
    fast: 'Los cinco en dos rondas, con cualquier árbol',
  },
  teacher:
    'Las semillas se escogieron para mostrar cada resultado. En teoría, el árbol exacto tiene probabilidad ' +
    '1/6 × 2/6 × 2/6 = 1/54, y uno igual de rápido, 19/36. Pregunta qué hace una caída en el árbol ideal: corta ' +
    'una rama entera.',
  next: 'Inyecta otro valor y dibuja su árbol.',
};
