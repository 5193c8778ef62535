export default {
  name: 'Reparar copias',
  steps: {
    start: 'Treinta nodos, cada uno con una copia de las mismas treinta entradas.',
    none: [
      'En cada ronda, cada nodo compara su copia con la de otro.',
      'No había diferencias. Comparan igualmente, siempre.',
    ],
    guess: 'Podrían enviar todo, una lista de versiones, o huellas de partes cada vez más pequeñas.',
    many: [
      'Cambian 26 de las 30 entradas.',
      'Todas las copias vuelven a ser iguales. Con tanto que reparar, gana la lista.',
    ],
    few: ['Cambian tres entradas.', 'Otra vez iguales. Ahora lo más barato son las huellas.'],
    one: ['Cambia una entrada.', 'Cuanto menos difieren, más ahorran las huellas.'],
  },
  question: '¿Qué envía menos bytes?',
  options: { full: 'Enviar todo', versions: 'La lista', merkle: 'Las huellas', depends: 'Depende' },
  why: 'Una lista cuesta lo mismo aunque nada sea distinto. Las huellas no cuestan entonces casi nada, pero cada diferencia hay que buscarla.',
  table: [
    ['Entradas distintas', 'todo', 'lista', 'huellas'],
    ['26 de 30', '{manyMain}', '{manyVersions}', '{manyMerkle}'],
    ['3', '{fewMain}', '{fewVersions}', '{fewMerkle}'],
    ['1', '{oneMain}', '{oneVersions}', '{oneMerkle}'],
    ['ninguna', '{noneMain}', '{noneVersions}', '{noneMerkle}'],
  ],
  teacher:
    'La tabla da los bytes que envió un nodo en ocho rondas. Las huellas forman un árbol de Merkle: un hash de todo, de cada mitad, de cada cuarto … ' +
    'Los rumores de Cassandra envían versiones, porque cada nodo escribe solo sus propias entradas. Dynamo, Riak y la reparación de Cassandra comparan millones de claves con árboles de Merkle.',
  next: 'Cambia la forma de comparar y mira los bytes por segundo.',
};
