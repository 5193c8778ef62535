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
    guess: 'Cada padre es el hash de sus dos hijos, hasta la raíz.',
    roots: 'Las raíces difieren, así que al menos una entrada difiere.',
    halves: 'Comparan ambos hijos. Una mitad tiene el mismo hash, así que se omite.',
    quarters: 'Sigue los hashes distintos. Omite los subárboles iguales.',
    leaves: 'Siete comparaciones hallan la hoja: la raíz y dos por nivel.',
    rule: 'La regla: bajar donde un hash difiere, hasta llegar a una hoja.',
    digest: 'Un hash no dice qué entrada difiere: el nodo 1 enumera las claves de ese grupo.',
    repair: [
      'El nodo 2 pide lo que le falta.',
      'El nodo 2 pide la clave que le falta, y el nodo 1 solo envía {sushi}.',
    ],
    end: 'Ambos nodos tienen {sushi}, y las raíces vuelven a coincidir.',
  },
  question: 'Desde la raíz, ¿cuántos hashes comparan?',
  options: {
    one: '1',
    seven: '7',
    eleven: '11',
    all: 'Los 15',
  },
  why:
    'Un número de versión no describe una réplica con huecos; un hash sí. Un hash igual descarta todo lo ' +
    'que tiene debajo.',
  takeaway: 'Cuantas menos diferencias, más ahorra un árbol de Merkle.',
  labels: { bucket: 'Grupo de la hoja', oldKey: 'clave 12', newKey: 'clave 13', have: 'Tengo:', want: 'Envíame:' },
  teacher:
    'Cada nivel cuesta un mensaje y, si difiere la mayoría de las entradas, una lista de versiones es más ' +
    'barata. Con este tamaño, un resumen también lo sería. Dynamo, Riak y la reparación de Cassandra usan ' +
    'árboles de Merkle porque comparan millones de claves que cualquier nodo puede escribir. Se muestran tres ' +
    'dígitos de cada hash de 64 bits, y se omite la versión que un resumen indica con cada clave.',
  next: 'Inyecta varios valores. ¿Qué subárboles coinciden?',
};
