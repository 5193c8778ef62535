export default {
  name: 'Dos escriben a la vez',
  steps: {
    cut: 'Ocho nodos deciden la comida. Se rompe un enlace: de 1 a 4 no llegan a 5 a 8.',
    left: ['El nodo 1 escribe «{pizza}».', 'Su mitad dice {pizza}.'],
    right: [
      'Tres segundos después, el nodo 5 escribe «{sushi}».',
      'Cada mitad tiene su comida, y no sabe nada de la otra.',
    ],
    guess: 'El enlace se va a reparar. Entonces las dos mitades tendrán que ponerse de acuerdo.',
    heal: [
      'El enlace ha vuelto, y todos comparan lo que tienen.',
      'Gana el último en escribir: todos dicen {sushi}, y {pizza} se pierde.',
    ],
    clocks: 'Si el reloj del nodo 1 va diez segundos adelantado, gana {wrong}: lo más viejo.',
  },
  question: '¿Qué regla pierde algo que alguien escribió?',
  options: { last: 'Gana el último', set: 'Juntarlo todo', counter: 'Contar votos', none: 'Ninguna' },
  why: 'Los conjuntos y los contadores no pierden nada, en cualquier orden en que se junten las mitades. Y no es el teléfono escacharrado: nadie cuenta la noticia con sus propias palabras.',
  table: [
    ['Regla', 'mitad izquierda', 'mitad derecha', 'juntas'],
    ['gana el último', '{lastLeft}', '{lastRight}', '{last}'],
    ['lo mismo, con un reloj mal', '{clockLeft}', '{clockRight}', '{clock}'],
    ['juntarlo todo', '{unionLeft}', '{unionRight}', '{union}'],
    ['contar votos', '{counterLeft}', '{counterRight}', '{counter}'],
    ['guardar ambas y que elija alguien', '{siblingsLeft}', '{siblingsRight}', '{siblings}'],
  ],
  teacher:
    'Las reglas que no pierden nada se llaman CRDT (Shapiro y otros 2011): les dan igual el orden y las repeticiones. ' +
    '«Guardar ambas» deja la elección a quien lee; así funciona el carrito de Dynamo. En Cassandra gana el último, así que allí importan los relojes.',
  next: 'Divide tú el clúster y escribe en los dos lados.',
};
