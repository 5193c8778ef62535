export default {
  name: 'Árboles de Merkle',
  goal: 'Usar un árbol de Merkle para localizar una entrada distinta y contar las comparaciones necesarias.',
  setup:
    'Dos réplicas tienen cada una un árbol binario de 15 hashes: 8 hojas con el hash de las entradas, y cada ' +
    'padre con el de sus dos hijos. Solo difiere una entrada. Los nodos empiezan por la raíz y comparan ambos ' +
    'hijos de cada hash distinto.',
  steps: {
    start: 'Las entradas se reparten en ocho grupos. Cada hoja es el hash de un grupo.',
    parents: 'Cada padre es el hash de sus dos hijos, hasta la raíz.',
    write: 'El nodo 1 añade {sushi}. Cambia su hoja, y también cada hash por encima.',
    guess: 'Una hoja difiere, pero los nodos no saben cuál.',
    roots: 'Las raíces difieren, así que al menos una entrada difiere.',
    halves: 'Los nodos comparan ambos hijos. Los hashes de la derecha coinciden: esa mitad se omite.',
    quarters: 'Sigue los hashes distintos. Omite los subárboles iguales.',
    leaves: 'Siete comparaciones hallan la hoja: la raíz y dos por nivel.',
    rule: 'La regla: bajar donde un hash difiere, hasta llegar a una hoja.',
    digest: 'Cada entrada tiene una clave. El nodo 1 enumera las claves del grupo que difiere.',
    repair: [
      'El nodo 2 pide lo que le falta.',
      'El nodo 2 pide la clave que le falta, y el nodo 1 solo envía {sushi}.',
    ],
    cost: 'Un árbol grande ahorra más: entre {leaves} hojas, bastan {compared} comparaciones.',
    end: 'Ambos nodos tienen {sushi}, y las raíces vuelven a coincidir.',
  },
  question: 'Desde la raíz, ¿cuántos hashes comparan?',
  options: {
    one: '1',
    seven: '7',
    eleven: '11',
    all: 'Los 15',
  },
  why: 'Un hash igual descarta todo lo que tiene debajo. Duplicar las hojas solo añade dos comparaciones.',
  takeaway: 'Un árbol de Merkle halla pronto una diferencia aislada.',
  labels: {
    bucket: 'Grupo de la hoja',
    oldKey: 'clave 12',
    newKey: 'clave 13',
    have: 'Tengo:',
    want: 'Envíame:',
    cost: 'Hashes comparados para hallar una hoja distinta',
    list: 'todas las hojas',
    tree: 'bajar por el árbol',
  },
  teacher:
    'Cada nivel cuesta un mensaje y, si difiere la mayoría de las entradas, una lista de versiones es más ' +
    'barata. Con este tamaño, un resumen también lo sería. Dynamo, Riak y la reparación de Cassandra usan ' +
    'árboles de Merkle porque comparan millones de claves que cualquier nodo puede escribir. Se muestran tres ' +
    'dígitos de cada hash de 64 bits, y se omite la versión que un resumen indica con cada clave.',
  next: 'Inyecta varios valores. ¿Qué subárboles coinciden?',
};
