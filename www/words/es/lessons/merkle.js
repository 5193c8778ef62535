export default {
  name: 'Árboles de Merkle',
  goal: 'Usar un árbol de Merkle para localizar una entrada distinta y contar las comparaciones necesarias.',
  setup:
    'Dos réplicas tienen cada una un árbol binario de 15 hashes: 8 hojas con el hash de las entradas, y cada ' +
    'padre con el de sus dos hijos. Solo difiere una entrada. Los nodos empiezan por la raíz y comparan ambos ' +
    'hijos de cada hash distinto.',
  steps: {
    start: 'Las entradas se reparten en ocho grupos. Cada hoja es el hash de un grupo.',
    write: 'El nodo 1 añade {sushi}. Cambia su hoja, y también cada hash por encima.',
    guess: 'Cada padre es el hash de sus dos hijos. Los nodos comparan desde arriba.',
    roots: 'Las raíces difieren, así que al menos una entrada difiere.',
    halves: 'Comparan ambos hijos. Una mitad tiene el mismo hash, así que se omite.',
    quarters: 'Sigue los hashes distintos. Omite los subárboles iguales.',
    leaves: 'Siete comparaciones hallan la hoja: la raíz y dos por nivel.',
    rule: 'La regla: bajar donde un hash difiere, hasta llegar a una hoja.',
    digest: 'Un hash no dice qué entrada difiere: el nodo 1 enumera las versiones de ese grupo.',
    repair: ['El nodo 2 pide lo que le falta.', 'Solo se envía la entrada que falta: {sushi}.'],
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
    'Un hash igual descarta todo lo que tiene debajo. Un millón de hojas son solo 20 niveles, pero cada uno ' +
    'cuesta un mensaje.',
  takeaway: 'Cuantas menos diferencias, más ahorra un árbol de Merkle.',
  labels: { bucket: 'Grupo de la hoja' },
  teacher:
    'Cada nivel cuesta un mensaje y, si difiere la mayoría de las entradas, una lista de versiones es más ' +
    'barata. Con este tamaño, un resumen también lo sería. Dynamo, Riak y la reparación de Cassandra usan ' +
    'árboles de Merkle porque comparan millones de claves que cualquier nodo puede escribir. Se muestran tres ' +
    'dígitos de cada hash de 64 bits.',
  next: 'Inyecta varios valores. ¿Qué subárboles coinciden?',
};
