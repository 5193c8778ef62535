export default {
  name: 'Árboles de Merkle',
  goal: 'Usar un árbol de Merkle para localizar una entrada distinta y contar las comparaciones necesarias.',
  setup:
    'Dos réplicas tienen cada una un árbol binario de 15 hashes: 8 hojas con el hash de las entradas, y cada ' +
    'padre con el de sus dos hijos. Solo difiere una entrada. Los nodos empiezan por la raíz y comparan ambos ' +
    'hijos de cada hash distinto.',
  steps: {
    start: 'Cada caja es un hash: una hoja, de unas pocas entradas; un padre, de sus dos hijos.',
    write: 'El nodo 1 escribe {sushi}. Cambian todos los hashes desde esa hoja hasta la raíz.',
    guess: 'Los nodos comparan desde arriba y revisan ambos hijos de cada hash distinto.',
    roots: 'Las raíces difieren, así que al menos una entrada difiere.',
    halves: 'Una mitad tiene el mismo hash en ambos nodos, así que se omite.',
    quarters: 'Sigue los hashes distintos. Omite los subárboles iguales.',
    leaves: 'La raíz y dos hashes por nivel llevan a la hoja que difiere.',
    rule: 'La regla: bajar donde un hash difiere. En una hoja, un resumen enumera sus versiones.',
    repair: [
      'Los nodos comparan las entradas de esa hoja.',
      'El nodo 1 solo envía {sushi} y los árboles vuelven a coincidir.',
    ],
    end: 'Unos pocos hashes hallaron la única entrada que había que enviar.',
  },
  question: '¿Cuántos de los 15 hashes comparan?',
  options: {
    one: '1',
    seven: '7',
    eleven: '11',
    all: 'Los 15',
  },
  why:
    'Un hash igual descarta todo lo que tiene debajo. Con tan pocos datos sería más barato un resumen, pero con ' +
    'un millón de hojas bastan 41 hashes.',
  takeaway: 'Cuantas menos diferencias, más ahorra un árbol de Merkle.',
  teacher:
    'Cada nivel cuesta un mensaje y, si difiere la mayoría de las entradas, una lista de versiones es más ' +
    'barata. Con este tamaño, un resumen también lo sería. Dynamo, Riak y la reparación de Cassandra usan ' +
    'árboles de Merkle porque comparan millones de claves que cualquier nodo puede escribir. Se muestran tres ' +
    'dígitos de cada hash de 64 bits; no se cuentan las cabeceras IP y UDP.',
  next: 'Inyecta varios valores. ¿Qué subárboles coinciden?',
};
