export default {
  name: 'Dynamo: relojes vectoriales',
  goal: 'Comparar dos relojes vectoriales y decidir si una versión sustituye a la otra.',
  setup:
    'El reloj vectorial de un carrito cuenta las escrituras hechas en cada nodo. Durante una partición, el nodo ' +
    '2 añade ensalada, [n2: 2, n4: 0], y el nodo 4 añade té, [n2: 1, n4: 1]. Una versión sustituye a otra solo ' +
    'si ninguno de sus contadores es menor.',
  steps: {
    first: '¿Qué carrito es más nuevo? Su reloj vectorial cuenta escrituras vía los nodos 2 (n2) y 4 (n4).',
    left: 'El nodo 2 añade ensalada, y su contador sube a 2.',
    right: 'Una partición oculta la ensalada al nodo 4. Añade té, y su propio contador sube a 1.',
    guess: 'Una versión sustituye a otra solo si ninguno de sus contadores es menor.',
    heal: 'Cada reloj gana en un contador: ningún carrito es más nuevo. Quedan ambos, como siblings.',
    merge: 'La aplicación lee ambos carritos, une sus artículos y escribe a través del nodo 2.',
    end: 'El reloj fusionado es ≥ ambos en cada contador, así que los sustituye.',
  },
  question: '¿Qué carrito se conserva al acabar la partición?',
  options: {
    salad: 'El de la ensalada',
    tea: 'El del té',
    both: 'Ambos',
  },
  why:
    'Cada reloj contaba una escritura que faltaba en el otro, así que ningún carrito era más nuevo. Dynamo ' +
    'conserva ambos hasta que la aplicación los fusiona.',
  takeaway: 'Los relojes vectoriales detectan conflictos. La aplicación los resuelve.',
  teacher:
    'Si ganara la última escritura, quedaría el té y se perdería la ensalada sin aviso. La unión nunca pierde un ' +
    'artículo añadido, pero uno eliminado puede reaparecer (DeCandia et al. 2007, sección 4.4). La simulación ' +
    'guarda los relojes como dotted version vectors y ejecuta la lectura, la unión y la escritura de la ' +
    'aplicación como una sola petición en el nodo 2.',
  next: 'Pulsa «Añadir al carrito». ¿Qué contador sube, y se sustituye la versión anterior?',
  nextAnswer:
    'Sube en uno el contador de la réplica que coordina la escritura. El reloj nuevo incluye todo el fusionado, así que la versión nueva sustituye a la anterior.',
};
