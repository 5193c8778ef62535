export default {
  name: 'Riak: difusión con Plumtree',
  goal: 'Describir cómo construye Plumtree un árbol de difusión y predecir el efecto de una caída.',
  setup:
    'Seis nodos envían cambios de los metadatos del clúster por un árbol de enlaces inmediatos con raíz en el nodo ' +
    '1. Los demás enlaces son diferidos: cada segundo llevan solo los ID de las novedades. El nodo 6 tiene un enlace ' +
    'inmediato con su padre, el nodo 3, y uno diferido con el nodo 1. Cae el nodo 3.',
  steps: {
    first: [
      'Riak difunde con Plumtree los ajustes del clúster, no los datos guardados.',
      'Al inicio, el Plumtree de Riak inunda enlaces de un sentido: {second} copias nuevas, {duplicates} duplicados.',
    ],
    prune: 'Quien recibe un duplicado responde PRUNE: «no más valores completos por este enlace».',
    second: [
      'El nodo 1 envía una segunda actualización.',
      'Los podados son diferidos. Los inmediatos forman un árbol, con una ruta por nodo: {second} copias.',
    ],
    guess: 'Los enlaces diferidos solo llevan ID, cada segundo. Ahora caerá el nodo 3 y escribirá el 1.',
    announce: [
      'El cambio baja por el árbol.',
      'El árbol no llega al nodo 6, pero el ID le llega por un enlace diferido: IHAVE.',
    ],
    graft: [
      'Al nodo 6 le falta ese cambio, así que lo pide.',
      'Al nodo 6 le falta y responde GRAFT. El enlace pasa a ser inmediato, y el 1 le envía el cambio.',
    ],
    end: 'El árbol se ha reparado rodeando el nodo caído.',
  },
  question: '¿Cuándo lo recibe el nodo\u00a06?',
  options: {
    same: 'Tan rápido como antes',
    late: 'Con retraso',
    never: 'Nunca',
  },
  why:
    'PRUNE vuelve diferido un enlace redundante, y GRAFT, inmediato. Riak injerta con el primer IHAVE; el ' +
    'Plumtree original espera antes un plazo.',
  takeaway: 'Un árbol abarata la difusión. Los enlaces diferidos lo reparan.',
  labels: {
    announce: 'IHAVE(id)',
    prune: 'PRUNE',
    graft: 'GRAFT',
  },
  teacher:
    'Riak propaga los metadatos del clúster con Plumtree (Leitão, Pereira y Rodrigues 2007). Solo se cuentan los ' +
    'mensajes que llevan la actualización. La segunda no tiene duplicados en el {exact} de las ejecuciones: un ' +
    'IHAVE puede adelantarla y causar un GRAFT innecesario. Cada nodo empieza además con un enlace diferido al ' +
    'azar; con esta semilla coinciden con los de la inundación. El reparto de las claves se propaga aparte y los ' +
    'valores se comparan con árboles de Merkle.',
  next: 'Pulsa Encender para recuperar el nodo 3. ¿Recibe la actualización que se perdió?',
  nextAnswer:
    'Sí, normalmente en cosa de un segundo. Un vecino sigue anunciando la actualización con IHAVE, y el nodo 3 la pide con GRAFT.',
};
