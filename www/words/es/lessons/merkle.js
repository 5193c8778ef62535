export default {
  name: 'Árboles de Merkle',
  goal: 'Usar un árbol de Merkle para localizar una entrada distinta y contar las comparaciones necesarias.',
  setup:
    'Dos réplicas tienen cada una un árbol binario de 15 hashes: 8 hojas con el hash de las entradas, y cada padre ' +
    'con el de sus dos hijos. Solo difiere una entrada. Los nodos empiezan por la raíz y comparan ambos hijos de ' +
    'cada hash distinto.',
  steps: {
    start: 'Dos réplicas deben comprobar que coinciden, sin comparar cada entrada.',
    parents: 'En un árbol de Merkle, una hoja es el hash de un grupo de entradas; un padre, el de sus hijos.',
    write: 'El nodo 1 añade {sushi}. Cambia su hoja, y también cada hash por encima.',
    halves: 'Las raíces difieren, así que se comparan ambos hijos. La mitad derecha coincide: se omite.',
    leaves: 'Siete comparaciones hallan la hoja: la raíz y dos por nivel.',
    repair: [
      'Los nodos comparan las claves de ese único grupo.',
      'El nodo 1 solo envía {sushi}, y las raíces vuelven a coincidir.',
    ],
    end: 'Aquí, {few} comparaciones cubren {small} hojas. Un millón de hojas solo necesitaría {million}.',
  },
  question: 'Desde la raíz, ¿cuántas comparaciones hallan esa hoja?',
  options: {
    one: '1',
    seven: '7',
    eleven: '11',
    all: 'Los 15',
  },
  why:
    'A diferencia de un número de versión, los hashes admiten escrituras desordenadas. Un hash igual descarta todo ' +
    'lo de debajo: duplicar las hojas solo añade dos comparaciones.',
  takeaway: 'Un árbol de Merkle halla pronto una diferencia aislada.',
  teacher:
    'Cada nivel cuesta un mensaje y, si difiere la mayoría de las entradas, una lista de versiones es más barata. ' +
    'Con este tamaño, un resumen también lo sería. Dynamo, Riak y la reparación de Cassandra usan árboles de ' +
    'Merkle porque comparan millones de claves que cualquier nodo puede escribir. El hash de la clave decide el ' +
    'grupo de cada entrada, el mismo en ambos nodos. Un grupo vacío tiene el hash 000.',
  next: 'Pulsa Dividir y luego Contar dos veces. ¿Cuántas hojas del nodo 1 cambian?',
  nextAnswer:
    'Dos, una por cada clave nueva. Una escritura solo cambia la hoja de su clave y los hashes de encima, así que las otras seis hojas siguen coincidiendo.',
};
