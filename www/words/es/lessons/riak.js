export default {
  name: 'Riak: difusión con Plumtree',
  goal: 'Describir cómo construye Plumtree un árbol de difusión y predecir el efecto de una caída.',
  setup:
    'Seis nodos envían actualizaciones por un árbol de enlaces inmediatos con raíz en el nodo 1. Los demás ' +
    'enlaces son diferidos: cada segundo llevan solo los ID de las novedades. El nodo 6 tiene un enlace inmediato ' +
    'con su padre, el nodo 3, y uno diferido con el nodo 1. Cae el nodo 3.',
  steps: {
    first: [
      'El nodo 1 envía un valor a sus pares.',
      'Cada nodo reenvía el valor a uno o dos pares: {second} copias nuevas y {duplicates} duplicados.',
    ],
    prune: 'Quien recibe un duplicado responde PRUNE: «no más valores completos por este enlace».',
    second: [
      'El nodo 1 envía una segunda actualización.',
      'Los enlaces podados ya son diferidos. El resto forma un árbol: ahora bastan {second} copias.',
    ],
    ids: 'Ambos extremos de cada enlace diferido anuncian periódicamente los ID nuevos: IHAVE.',
    guess: 'El nodo 3 ha caído, y el nodo 1 tiene otra actualización.',
    stall: 'La actualización baja por el árbol, pero el nodo 6 ya no tiene enlace inmediato.',
    announce: 'El nodo 1 la anuncia como siempre por su enlace diferido: un IHAVE llega al nodo 6.',
    rule: 'Al nodo 6 le falta esa actualización, así que la pide con un GRAFT.',
    graft: [
      'El nodo 1 recibe el GRAFT y envía la actualización.',
      'El GRAFT vuelve inmediato el enlace, y el nodo 1 envía por él la actualización.',
    ],
    end: 'El árbol se ha reparado rodeando el nodo caído.',
  },
  question: '¿Cuándo la recibe el nodo\u00a06?',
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
    duplicate: 'duplicado',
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
  next: 'Mata el nodo 2 e inyecta otra actualización.',
};
