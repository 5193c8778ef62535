export default {
  name: 'Árboles de Merkle',
  goal: 'Usar un árbol de Merkle para localizar una entrada distinta y contar las comparaciones necesarias.',
  setup:
    'Dos réplicas tienen cada una un árbol binario de 15 hashes: 8 hojas con el hash de las entradas, y cada ' +
    'padre con el de sus dos hijos. Solo difiere una entrada. Los nodos empiezan por la raíz y comparan ambos ' +
    'hijos de cada hash distinto.',
  steps: {
    start: 'Dos réplicas resumen sus datos en un árbol de hashes. Mismos datos, mismos hashes.',
    write: '{sushi} cambia una hoja. Cada padre es el hash de sus hijos: cambia todo el camino.',
    guess: 'Los nodos comparan desde arriba y revisan ambos hijos de cada hash distinto.',
    roots: 'Las raíces difieren, así que al menos una entrada difiere.',
    halves: 'Una mitad tiene el mismo hash en ambos nodos, así que se omite.',
    quarters: 'Sigue los hashes distintos. Omite los subárboles iguales.',
    leaves: 'La raíz y dos hashes por nivel llevan a la hoja que difiere.',
    rule: 'La regla: bajar donde un hash difiere, hasta llegar a una hoja.',
    repair: [
      'Los nodos comparan las entradas de esa hoja.',
      'Solo se compara esa hoja, y el nodo 1 envía la única entrada que falta.',
    ],
    end: 'Ambos nodos tienen {sushi}, y las raíces vuelven a coincidir.',
  },
  question: '¿Cuántos de los 15 hashes comparan?',
  options: {
    one: '1',
    seven: '7',
    eleven: '11',
    all: 'Los 15',
  },
  why:
    'Un hash igual descarta todo lo que tiene debajo. Con un millón de hojas bastan 41 hashes: la raíz y ' +
    'dos en cada uno de 20 niveles.',
  takeaway: 'Cuantas menos diferencias, más ahorra un árbol de Merkle.',
  labels: { digest: 'resumen de la hoja', entry: 'una entrada' },
  teacher:
    'Cada nivel cuesta un mensaje y, si difiere la mayoría de las entradas, una lista de versiones es más ' +
    'barata. Con este tamaño, un resumen también lo sería. Dynamo, Riak y la reparación de Cassandra usan ' +
    'árboles de Merkle porque comparan millones de claves que cualquier nodo puede escribir. Se muestran tres ' +
    'dígitos de cada hash de 64 bits.',
  next: 'Inyecta varios valores. ¿Qué subárboles coinciden?',
};
