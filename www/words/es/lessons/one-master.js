export default {
  name: 'Sin un jefe',
  steps: {
    poll: [
      '10 000 nodos. Una vez por segundo, cada uno pregunta al nodo 1 si hay algo nuevo.',
      'Al nodo 1 le llegan {polls} preguntas por segundo, y no había nada nuevo.',
    ],
    write: ['El nodo 2 le cuenta algo nuevo al nodo 1.', 'Todos preguntaron, así que todos lo saben.'],
    dead: [
      'El nodo 1 se cae, y el nodo 3 tiene una noticia.',
      'Todos siguen preguntando. Nadie contesta, y nadie se entera.',
    ],
    guess: 'Ahora sin jefe: una vez por segundo, cada nodo compara lo que sabe con otro al azar.',
    all: ['Uno tiene una noticia. Luego dos, luego cuatro …', 'Los 10 000 lo saben, y a nadie le preguntaron todos.'],
    kill: [
      'Aquí también se cae el nodo 1, y el nodo 3 tiene una noticia.',
      'Todos los nodos vivos lo saben. Nada depende del nodo 1.',
    ],
  },
  question: '¿Cuántos segundos hasta que lo sepan los 10 000?',
  options: { tens: 'unos 10', hundreds: 'unos 100', thousands: 'unos 1000', never: 'Nunca todos' },
  result: '{all} s',
  so: 'La mitad lo sabía a los {half} s.',
  why: 'No hay más mensajes que con un jefe. Solo están repartidos por igual.',
  table: [
    ['Por segundo', 'con jefe', 'con rumores'],
    ['mensajes al nodo más ocupado', '{polls}', '{busiest}'],
    ['mensajes a un nodo, de media', '{mean}', '{gossipMean}'],
    ['máximo de bytes hacia un nodo', '{writeIn}', '{gossipIn}'],
    ['máximo de bytes desde un nodo', '{writeOut}', '{gossipOut}'],
  ],
  teacher:
    'Lo que cuenta es la carga del nodo más ocupado. El jefe puede ser más grande, o pueden ser tres, o se le pregunta menos: muchos sistemas lo hacen, y les va bien. ' +
    'Pero su carga crece con el número de nodos. Con rumores no crece la carga de ningún nodo; solo crece un poco el tiempo.',
  next: 'Apaga una décima parte de los nodos y cuéntale algo nuevo a uno.',
};
