export default {
  name: 'Árboles de Merkle',
  steps: {
    start: 'Cada hoja es el hash de unas entradas. Cada padre, el de sus dos hijos.',
    write: 'El nodo 1 escribe {sushi}. Cambian todos los hashes desde esa hoja hasta la raíz.',
    guess: 'Los nodos comparan desde arriba y revisan ambos hijos de cada hash distinto.',
    roots: 'Las raíces difieren, así que al menos una entrada difiere.',
    halves: 'Una mitad tiene el mismo hash en ambos nodos, así que se omite.',
    quarters: 'Sigue los hashes distintos. Omite los subárboles iguales.',
    leaves: 'La raíz y dos hashes por nivel llevan a la hoja que difiere.',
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
    'Un hash igual descarta todo lo que tiene debajo, así que cada nivel reduce la búsqueda a la mitad. Con ' +
    'un millón de hojas bastan 41 hashes para hallar una diferencia.',
  takeaway: 'Cuantas menos diferencias, más ahorra un árbol de Merkle.',
  teacher:
    'Cada nivel cuesta un mensaje y, si difiere la mayoría de las entradas, una lista de versiones es más ' +
    'barata. Con este tamaño, un resumen también lo sería. Dynamo, Riak y la reparación de Cassandra usan ' +
    'árboles de Merkle porque comparan millones de claves que cualquier nodo puede escribir. Se muestran tres ' +
    'dígitos de cada hash de 64 bits; no se cuentan las cabeceras IP y UDP.',
  next: 'Pausa, inyecta varias actualizaciones y abre la pestaña Topología. ¿Cuántos subárboles coinciden?',
};
