export default {
  name: 'Árboles de Merkle',
  goal: 'Usar un árbol de Merkle para localizar una entrada distinta y contar las comparaciones necesarias.',
  setup:
    'Dos réplicas tienen cada una un árbol binario de 15 hashes: 8 hojas con el hash de las entradas, y cada ' +
    'padre con el de sus dos hijos. Solo difiere una entrada. Los nodos empiezan por la raíz y comparan ambos ' +
    'hijos de cada hash distinto.',
  steps: {
    start: 'El hash de la clave decide el grupo de cada entrada, el mismo en ambos nodos.',
    parents: 'Cada hoja es el hash de un grupo (000 si está vacío); cada padre, el de sus dos hijos.',
    write: 'El nodo 1 añade {sushi}. Cambia su hoja, y también cada hash por encima.',
    guess: 'Nosotros vemos qué hoja difiere. Los nodos deben comparar hashes para hallarla.',
    halves: 'Las raíces difieren, así que se comparan ambos hijos. La mitad derecha coincide: se omite.',
    leaves: 'Siete comparaciones hallan la hoja: la raíz y dos por nivel.',
    rule: 'La regla: bajar donde un hash difiere, hasta llegar a una hoja.',
    digest: 'El nodo 1 envía un resumen del grupo que difiere: tiene las claves 12 y 13.',
    repair: [
      'El nodo 2 pide lo que le falta.',
      'El nodo 2 responde que le falta la clave 13, y el nodo 1 solo envía {sushi}.',
    ],
    cost: 'Un árbol mayor ahorra más: {few} comparaciones con {small} hojas, y solo {compared} con {large}.',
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
    'A diferencia de un número de versión, los hashes admiten escrituras desordenadas. Un hash igual descarta ' +
    'todo lo de debajo: duplicar las hojas solo añade dos comparaciones.',
  takeaway: 'Un árbol de Merkle halla pronto una diferencia aislada.',
  labels: {
    request: 'petición',
    bucket: 'Grupo de la hoja',
    oldKey: 'clave 12',
    newKey: 'clave 13',
    have: 'Tengo:',
    lack: 'Me falta:',
    cost: 'Hashes comparados para hallar una hoja distinta',
    smallList: '{small} hojas: compararlas todas',
    smallTree: '{small} hojas: la raíz y 2 en cada uno de {depth} niveles',
    largeList: '{large} hojas: compararlas todas',
    largeTree: '{large} hojas: la raíz y 2 en cada uno de {largeDepth} niveles',
    key: 'clave',
    numberedBucket: 'Grupo',
  },
  teacher:
    'Cada nivel cuesta un mensaje y, si difiere la mayoría de las entradas, una lista de versiones es más ' +
    'barata. Con este tamaño, un resumen también lo sería. Dynamo, Riak y la reparación de Cassandra usan ' +
    'árboles de Merkle porque comparan millones de claves que cualquier nodo puede escribir. El resumen ' +
    'también da la versión de cada clave.',
  next: 'Inyecta varios valores. ¿Qué subárboles coinciden?',
};
