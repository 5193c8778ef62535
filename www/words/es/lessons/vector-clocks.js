export default {
  name: 'Dynamo: relojes vectoriales',
  steps: {
    first: 'El reloj vectorial de un carrito cuenta las escrituras hechas en cada nodo.',
    split: 'Una partición separa los nodos 2 y 4.',
    left: 'El nodo 2 añade ensalada.',
    right: 'El nodo 4 no ha visto la ensalada. Añade té al carrito antiguo.',
    guess: 'Una versión sustituye a otra solo si ninguno de sus contadores es menor.',
    heal: 'Las dos escrituras son concurrentes: cada réplica conserva ambos carritos.',
    merge: 'La siguiente escritura fusiona ambos carritos y añade sopa.',
    end: 'El reloj del carrito fusionado cubre ambas versiones, así que las sustituye.',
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
    'Si ganara la última escritura, quedaría el té y se perdería la ensalada sin aviso. La unión nunca pierde ' +
    'un artículo añadido, pero uno eliminado puede reaparecer (DeCandia et al. 2007, sección 4.4). La ' +
    'simulación guarda los relojes como dotted version vectors.',
  next: 'Crea otra partición. Quita un artículo en un lado y añade uno en el otro. ¿Qué queda?',
};
