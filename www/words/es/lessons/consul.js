export default {
  name: 'Consul: descubrir servicios',
  goal: 'Distinguir qué hace el gossip de Consul y qué hace el catálogo de sus servidores al buscar un servicio.',
  setup:
    'Ocho agentes de Consul se sondean y difunden por gossip quién está vivo. Tres son servidores y responden ' +
    'con un catálogo que sitúa el servicio «web» en los nodos 4 y 8. El nodo 8 se cae y el nodo 6 busca «web» ' +
    'justo después.',
  steps: {
    agents: 'Cada nodo ejecuta un agente de Consul, servidor o cliente, con una lista de miembros.',
    catalog: 'Solo los servidores tienen el catálogo de servicios. «web» en 4 está «passing» (sano).',
    register: [
      'El nodo 8 también inicia «web» y lo registra.',
      'El nodo 8 también registra «web». Un servidor, el líder, copia la entrada a los otros dos.',
    ],
    lookup: [
      'El nodo 5 busca «web».',
      'Para buscar «web» por DNS, un agente pregunta a un servidor, que consulta su catálogo.',
    ],
    guess: 'El nodo 8 va a caerse. Justo después, el nodo 6 buscará «web».',
    crash: 'El nodo 8 se cae. Los demás agentes aún lo creen vivo.',
    stale: [
      'El nodo 6 busca «web».',
      'La respuesta aún incluye el nodo 8, porque el catálogo sigue diciendo «passing».',
    ],
    suspect: [
      'Los agentes siguen sondeándose.',
      'Falla un sondeo y el gossip avisa al líder. Una sospecha no cambia el catálogo.',
    ],
    dead: [
      'El nodo 8 tiene unos segundos para refutar la sospecha.',
      'Cuando el nodo 8 se declara muerto, el líder lo marca como «critical» en el catálogo.',
    ],
    copy: [
      'El líder replica el cambio.',
      'La regla del líder: «muerto» en el gossip pasa a «critical» en todos los catálogos.',
    ],
    gone: [
      'El nodo 6 vuelve a preguntar.',
      'Las búsquedas omiten las entradas «critical»: la respuesta ya solo incluye el nodo 4.',
    ],
    end: 'El nodo 8 siguió {delay} en las respuestas, hasta que fue declarado muerto.',
  },
  question: '¿Qué nodos devolverá la búsqueda?',
  options: {
    both: 'Los nodos 4 y 8',
    survivor: 'Solo el nodo 4',
    none: 'Ninguno',
  },
  why:
    'Los servidores responden con el catálogo, sin comprobar el nodo. El líder copia cada cambio con Raft, un ' +
    'protocolo de consenso, no por gossip.',
  takeaway: 'El gossip sabe quién vive; el catálogo, qué corre dónde.',
  labels: {
    dnsQuery: 'RPC de una consulta DNS',
    dnsAnswer: 'respuesta',
    crashed: 'Justo después de caer el nodo 8',
    members: 'Miembros según un servidor y un cliente (extracto)',
    catalog: 'El catálogo de cada servidor',
    survivor: 'web en 4',
    leader: 'líder',
    follower: 'seguidor',
    victim: 'web en 8',
    register: 'registrar «web»',
    replicate: 'copia',
    client: 'Cliente: sin catálogo',
    server: 'Catálogo del servidor',
    query: '¿Dónde está «web»?',
    result: 'Nodos',
    about: 'El nodo 8 según el líder',
    inList: 'Miembros',
    inCatalog: 'Catálogo',
    clock: 'Tiempo desde la caída del nodo 8',
    probe: 'Gossip: aún sin detectar',
    suspicion: 'Gossip: bajo sospecha',
    dead: 'Gossip: muerto',
    passing: 'Catálogo: passing, se incluye',
    critical: 'Catálogo: critical, se omite',
  },
  teacher:
    'Los servidores replican el catálogo con Raft, así que escribir exige su mayoría. Aquí las búsquedas ' +
    'funcionan como la interfaz DNS de Consul: cualquier servidor responde con su copia y omite las instancias ' +
    'críticas. El gossip solo detecta la caída de un agente; si falla solo el servicio, la comprobación de ' +
    'salud de su agente avisa a los servidores. El modelo no tiene esas comprobaciones, y cada agente empieza ' +
    'con un servicio en el catálogo, por lo que el registro del nodo 8 actualiza una entrada existente. ' +
    'Un agente real reenvía la consulta DNS al servidor por RPC.',
  slider: {
    label: 'Plazo de sospecha (s)',
    result: 'Con un plazo de al menos {value} s, el nodo 8 sigue {delay} en las respuestas.',
  },
  next: 'Apaga dos de los tres servidores. ¿Siguen funcionando las búsquedas? ¿Y los registros?',
};
