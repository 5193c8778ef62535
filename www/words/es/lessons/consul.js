export default {
  name: 'Consul: descubrir servicios',
  goal: 'Distinguir qué hace el gossip de Consul y qué hace el catálogo de sus servidores al buscar un servicio.',
  setup:
    'Ocho agentes de Consul se sondean y difunden por gossip quién está vivo. Tres son servidores y responden ' +
    'con un catálogo que sitúa el servicio «api» en los nodos 4 y 8. El nodo 8 se cae y el nodo 6 busca «api» ' +
    'justo después.',
  steps: {
    lookup: [
      'El nodo 6 necesita el servicio «api». Pregunta a un servidor dónde corre.',
      'Tres nodos de Consul, los servidores, llevan un catálogo de servicios. El nodo 6 busca «api».',
    ],
    guess: 'El nodo 8 se cae. Justo después, el nodo 6 volverá a preguntar.',
    stale: ['El nodo 6 vuelve a preguntar.', 'El nodo 8 se ha caído, pero la respuesta aún lo incluye.'],
    suspect: [
      'Todos los nodos se envían pings en segundo plano. Mira el nodo 2.',
      'Todos se hacen ping. El nodo 2 no recibe ack, así que difunde una sospecha e inicia un plazo.',
    ],
    dead: [
      'El plazo empieza largo, porque un solo nodo podría equivocarse. Un nodo vivo lo refutaría.',
      'Fallan más pings, así que un error es improbable: el plazo baja de 24 s a 4 s, y vence.',
    ],
    copy: 'El líder oye «8 muerto» y marca su «api» como «critical» (falla). Raft lo copia a los demás.',
    gone: ['El nodo 6 pregunta una vez más.', 'La siguiente respuesta solo nombra al nodo 4.'],
    end: 'Un ping tardó {probe} en fallar, y luego corrió el plazo mínimo: {delay} de respuestas viejas.',
  },
  question: '¿Qué nodos nombrará la respuesta?',
  options: {
    both: 'Los nodos 4 y 8',
    survivor: 'Solo el nodo 4',
    none: 'Ninguno',
  },
  why:
    'Los servidores responden con el catálogo, sin comprobar el nodo. El líder copia cada cambio con Raft: a ' +
    'diferencia del gossip, solo cuenta cuando los servidores lo acuerdan.',
  takeaway: 'El gossip sabe quién vive; el catálogo, qué corre dónde.',
  labels: {
    catalog: 'Catálogo',
    survivor: 'api en 4',
    victim: 'api en 8',
    leader: 'líder',
    runsApi: 'tiene «api»',
    query: '¿dónde está «api»?',
    suspected: 'sospechoso',
    dead: 'muerto',
    entry: '8 {value}',
    raft: 'Raft: 8 {value}',
    suspicion: 'sospecha',
    delay: '{delay}',
    stale: 'de respuestas viejas',
    survives: 'sigue en las respuestas',
    dropped: 'se da por muerto sin estarlo',
  },
  teacher:
    'Cada nodo ejecuta un agente de Consul con gossip, pero solo los servidores tienen el catálogo. Lo replican ' +
    'con Raft, así que escribir exige su mayoría. Aquí las búsquedas funcionan como la interfaz DNS de Consul: ' +
    'cualquier servidor responde con su copia y omite las instancias críticas. El gossip solo detecta la caída ' +
    'de un agente; si falla solo el servicio, la comprobación de salud de su agente avisa a los servidores. El ' +
    'modelo no tiene esas comprobaciones. Solo se dibujan los mensajes relevantes; antes de sospechar, el nodo ' +
    '2 también pide a otros que sondeen al 8.',
  slider: {
    label: 'Plazo mínimo (s)',
    result: 'Con {value} s hay {delay} de respuestas viejas. Un nodo que se pausa 6 s {fate}.',
  },
  next: 'Busca con el deslizador el plazo más corto al que sobrevive un nodo que solo se pausa.',
  nextAnswer:
    '3 s en este deslizador. Un plazo menor corrige antes las respuestas, pero vence antes de que el nodo pausado ' +
    'pueda refutar la sospecha.',
};
