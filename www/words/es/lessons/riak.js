export default {
  name: 'Riak: difusión con Plumtree',
  steps: {
    first: [
      'El nodo 1 envía una actualización por todos los enlaces inmediatos.',
      'Inundar costó {first} mensajes. Los enlaces con duplicados pasaron a ser diferidos.',
    ],
    second: [
      'El nodo 1 envía una segunda actualización.',
      'Los enlaces inmediatos forman un árbol: ahora bastan {second} mensajes.',
    ],
    guess: 'El nodo 9 cae. Los enlaces diferidos siguen anunciando las novedades cada segundo.',
    stall: 'La siguiente actualización se atasca: tres nodos quedan fuera del árbol.',
    announce: 'El nodo 3 anuncia la actualización por un enlace diferido: IHAVE.',
    graft: [
      'El nodo 12 pide la actualización: GRAFT.',
      'El GRAFT del nodo 12 vuelve inmediato el enlace y repara el árbol.',
    ],
    end: 'El árbol se ha reparado rodeando el nodo caído.',
  },
  question: '¿Qué nodos activos acabarán recibiendo el próximo valor?',
  options: {
    none: 'Solo el nodo 1',
    some: 'No los que cuelgan del 9',
    all: 'Todos',
  },
  why:
    'Un enlace que entrega un duplicado se poda del árbol. Si un nodo oye de una actualización que le falta, ' +
    'vuelve a injertar ese enlace.',
  takeaway: 'Un árbol abarata la difusión. El gossip repara el árbol.',
  labels: {
    cost: 'Copias enviadas',
    first: 'inundación',
    second: 'árbol',
  },
  teacher:
    'Riak propaga los metadatos del clúster con Plumtree (Leitão, Pereira y Rodrigues 2007). Solo se cuentan ' +
    'los mensajes que llevan la actualización, no IHAVE ni PRUNE. Esta semilla se eligió porque basta un ' +
    'GRAFT; lo habitual es que haya varios. El reparto de las claves se propaga aparte y los valores se ' +
    'comparan con árboles de Merkle.',
  next: 'Mata el nodo 3 e inyecta otra actualización. ¿Cómo cambia el árbol?',
};
