export default {
  title: 'Glosario',
  terms: {
    gossip: {
      term: 'protocolo gossip',
      definition: 'Cada nodo intercambia información periódicamente con unos pocos nodos elegidos al azar.',
    },
    node: { term: 'nodo', definition: 'Un proceso del clúster.' },
    update: { term: 'actualización', definition: 'Un valor nuevo que un nodo escribe y los demás deben recibir.' },
    round: { term: 'ronda', definition: 'Un intervalo de gossip, en el que cada nodo tiene un turno.' },
    seed: { term: 'semilla', definition: 'El número que determina todas las decisiones aleatorias de una ejecución.' },
    branch: { term: 'rama', definition: 'Una historia alternativa, creada al rebobinar y hacer algo distinto.' },
    run: {
      term: 'ejecución (prueba)',
      definition: 'Una simulación, definida por su protocolo, ajustes, semilla y acciones.',
    },
    runDigest: {
      term: 'resumen de una ejecución',
      definition: 'Un hash del estado de una ejecución, para comprobar que una repetición coincide.',
    },
    stage: { term: 'escena', definition: 'La zona de la página que muestra los nodos y sus mensajes.' },
    workbench: {
      term: 'taller',
      definition: 'Los paneles que rodean la escena, con todos los ajustes, las vistas y una línea de tiempo.',
    },
    opening: { term: 'introducción', definition: 'El ejercicio guiado con cuatro nodos con el que empieza la página.' },
    freePlay: { term: 'modo libre', definition: 'Actuar sobre un clúster fuera de la introducción y las lecciones.' },
    verdict: {
      term: 'veredicto',
      definition: 'La decisión de un nodo de dar a otro por muerto.',
      forms: 'veredicto, veredictos',
    },
    testVerdict: {
      term: 'veredicto de una prueba',
      definition: 'En «¿Y si…?» y al evaluar, el resultado de una comprobación.',
    },
    rumorMongering: {
      term: 'propagación de rumores',
      definition: 'Los nodos reenvían una actualización, el rumor, durante un tiempo limitado y luego paran.',
      forms: 'rumor, rumores',
    },
    antiEntropy: {
      term: 'antientropía',
      definition: 'Los nodos comparan sus datos por parejas periódicamente y reparan las diferencias.',
      forms: 'antientropía',
    },
    convergence: {
      term: 'convergencia',
      definition: 'Todos los nodos activos acaban con el mismo estado.',
      forms: 'converg*',
    },
    eventualConsistency: {
      term: 'consistencia eventual',
      definition: 'Las réplicas pueden discrepar un tiempo, pero convergen cuando cesan las actualizaciones.',
      forms: 'consistencia eventual',
    },
    staleRead: {
      term: 'lectura obsoleta',
      definition: 'Una lectura que no ve una escritura confirmada antes de empezar a leer.',
      forms: 'lectura obsoleta, lecturas obsoletas',
    },
    epidemic: {
      term: 'protocolo epidémico',
      definition: 'Un protocolo en el que las actualizaciones se propagan como una infección.',
    },
    exponentialGrowth: {
      term: 'crecimiento exponencial',
      definition: 'El número de nodos informados se multiplica en cada ronda hasta alcanzar a la mayoría.',
    },
    logN: {
      term: 'O(log N)',
      definition: 'Cada vez que el clúster crece diez veces, se añade casi el mismo número de rondas.',
      forms: 'O(log N)',
    },
    singlePointOfFailure: {
      term: 'punto único de fallo',
      definition: 'Un componente cuyo fallo detiene todo el sistema.',
      forms: 'punto único de fallo',
    },
    redundancy: {
      term: 'redundancia',
      definition: 'Una actualización viaja por varios caminos, así que perder uno rara vez importa.',
    },
    push: { term: 'push', definition: 'Un nodo envía sus actualizaciones a otro.', forms: 'push' },
    pull: { term: 'pull', definition: 'Un nodo pide actualizaciones a otro.', forms: 'pull' },
    pushPull: {
      term: 'push-pull',
      definition: 'Dos nodos intercambian actualizaciones en ambos sentidos.',
      forms: 'push-pull',
    },
    fanout: {
      term: 'fanout',
      definition: 'El número de nodos que un nodo contacta en una ronda cuando difunde.',
      forms: 'fanout',
    },
    topology: {
      term: 'topología',
      definition: 'Los enlaces que determinan qué nodos pueden comunicarse.',
      forms: 'topología',
    },
    partition: {
      term: 'partición de red',
      definition: 'Un fallo de red que divide el clúster en grupos incomunicados.',
      forms: 'partición, particiones',
    },
    membership: {
      term: 'membresía',
      definition: 'La lista que cada nodo mantiene de los nodos del clúster y su estado.',
      forms: 'membresía, lista de miembros, listas de miembros',
    },
    failureDetector: {
      term: 'detector de fallos',
      definition: 'La parte de un protocolo que decide cuándo se declara muerto a un nodo que no responde.',
      forms: 'detector de fallos, detectores de fallos',
    },
    heartbeat: {
      term: 'latido',
      definition: 'Una señal periódica que indica que un nodo sigue activo.',
      forms: 'latido, latidos',
    },
    falsePositive: {
      term: 'falso positivo',
      definition: 'Un nodo activo es declarado muerto por error.',
      forms: 'falso positivo, falsos positivos',
    },
    indirectProbe: {
      term: 'sondeo indirecto (ping-req)',
      definition: 'Un nodo pide a otros que hagan ping a un nodo que no respondió.',
      forms: 'sondeo indirecto, sondeos indirectos, ping-req',
    },
    incarnation: {
      term: 'número de encarnación',
      definition: 'Un contador que un nodo incrementa para refutar una sospecha sobre él.',
      forms: 'encarnación, número de encarnación',
    },
    phiAccrual: {
      term: 'phi accrual',
      definition: 'Un detector de fallos cuyo nivel de sospecha, φ, sube cuanto más se retrasa un latido.',
      forms: 'phi accrual, φ',
    },
    digest: {
      term: 'resumen (digest)',
      definition: 'Un extracto de las versiones de un nodo, enviado en lugar de los datos.',
      forms: 'digest',
    },
    merkleTree: {
      term: 'árbol de Merkle',
      definition: 'Un árbol de hashes con el que dos nodos hallan diferencias sin enviar todos sus datos.',
      forms: 'árbol de Merkle, árboles de Merkle',
    },
    crdt: {
      term: 'CRDT',
      definition: 'Un tipo de dato replicado sin conflictos: las copias se fusionan igual en cualquier orden.',
      forms: 'CRDT',
    },
    lastWriterWins: {
      term: 'gana la última escritura',
      definition: 'Una regla que conserva solo el valor con la marca de tiempo más reciente.',
      forms: 'gana la última escritura',
    },
    tombstone: {
      term: 'lápida',
      definition: 'Un registro de borrado que impide que el valor eliminado reaparezca.',
      forms: 'lápida, lápidas',
    },
    checksum: {
      term: 'suma de verificación',
      definition: 'Un valor calculado a partir del mensaje que permite detectar si está dañado.',
      forms: 'suma de verificación, sumas de verificación',
    },
    gossipStorm: {
      term: 'tormenta de gossip',
      definition: 'La sobrecarga causa falsos positivos, que generan más tráfico y más sobrecarga.',
      forms: 'tormenta de gossip',
    },
    consistentHashing: {
      term: 'hashing consistente',
      definition: 'Claves y nodos se sitúan en un anillo, y cada clave pertenece a los nodos siguientes.',
      forms: 'hashing consistente',
    },
    quorum: {
      term: 'cuórum',
      definition: 'El mínimo de nodos que deben responder para que una operación tenga éxito.',
      forms: 'cuórum',
    },
    hintedHandoff: {
      term: 'hinted handoff',
      definition: 'Otro nodo guarda las escrituras (hints) de una réplica caída y se las entrega cuando vuelve.',
      forms: 'hinted handoff, handoff, hints',
    },
    vectorClock: {
      term: 'reloj vectorial',
      definition: 'Un contador por escritor, que permite saber si dos versiones están en conflicto.',
      forms: 'reloj vectorial, relojes vectoriales',
    },
    eagerLazyPush: {
      term: 'push inmediato y diferido',
      definition: 'Los enlaces inmediatos llevan la actualización; los diferidos solo la anuncian.',
      forms: 'diferido, diferidos',
    },
    failover: {
      term: 'conmutación por error',
      definition: 'Una réplica asciende para sustituir a un maestro caído.',
      forms: 'conmutación, conmutación por error',
    },
    epoch: {
      term: 'época',
      definition: 'Un contador que ordena las elecciones. Cada maestro vota como máximo una vez por época.',
      forms: 'época, épocas',
    },
    pfail: {
      term: 'PFAIL y FAIL',
      definition: 'En Redis, PFAIL es la sospecha de un nodo. Pasa a FAIL si la mayoría de los maestros coincide.',
      forms: 'PFAIL, FAIL',
    },
    serviceDiscovery: {
      term: 'descubrimiento de servicios',
      definition: 'Encontrar los nodos que ejecutan ahora una instancia sana de un servicio.',
      forms: 'descubrimiento de servicios',
    },
    failureDomain: {
      term: 'dominio de fallo',
      definition: 'Un grupo de máquinas que pueden fallar juntas, como un rack o una zona.',
      forms: 'dominio de fallo, dominios de fallo',
    },
    ping: {
      term: 'ping',
      definition: 'Un mensaje breve que pregunta a un nodo si sigue activo.',
      forms: 'ping, pings',
    },
    ack: {
      term: 'ack',
      definition: 'La respuesta que confirma un ping u otro mensaje.',
      forms: 'ack, acks',
    },
    probe: {
      term: 'sondeo',
      definition: 'Un nodo comprueba a otro: le hace ping y espera el ack.',
      forms: 'sondeo, sondeos, sondear',
    },
    suspicion: {
      term: 'sospecha',
      definition: 'La creencia de que un nodo que no responde puede haber caído. Aún no se lo declara muerto.',
      forms: 'sospech*',
    },
    suspicionTimeout: {
      term: 'plazo de sospecha',
      definition: 'El tiempo que tiene un nodo sospechoso para demostrar que vive antes de ser declarado muerto.',
      forms: 'plazo de sospecha, plazos de sospecha',
    },
    refutation: {
      term: 'refutación',
      definition: 'El anuncio de un nodo sospechoso de que sigue vivo, que anula la sospecha.',
      forms: 'refut*',
    },
    seedNode: {
      term: 'nodo semilla',
      definition: 'Un nodo normal cuya dirección usan los nodos nuevos o reiniciados para entrar en el clúster.',
      forms: 'nodo semilla, nodos semilla',
    },
    piggybacking: {
      term: 'piggybacking',
      definition: 'Adjuntar actualizaciones a mensajes que se envían de todos modos, como pings y acks.',
      forms: 'piggybacking, adjunta',
    },
    swim: {
      term: 'SWIM',
      definition: 'Un protocolo de membresía: los nodos detectan caídas con pings y las difunden por gossip.',
      forms: 'SWIM',
    },
    memberlist: {
      term: 'memberlist',
      definition: 'La implementación de SWIM de HashiCorp, que usa Consul.',
      forms: 'memberlist',
    },
    replica: {
      term: 'réplica',
      definition: 'Un nodo con una copia de ciertos datos. En Redis, copia a un maestro y puede relevarlo.',
      forms: 'réplica, réplicas',
    },
    master: {
      term: 'maestro',
      definition: 'El nodo cuyos datos copian otros: el servidor central o, en Redis, el dueño de parte de las claves.',
      forms: 'maestro, maestros',
    },
    shard: {
      term: 'shard',
      definition: 'Una parte de las claves, junto con los nodos que la guardan.',
      forms: 'shard, shards',
    },
    hash: {
      term: 'hash',
      definition: 'Un valor corto calculado a partir de unos datos. Datos distintos casi siempre dan otro hash.',
      forms: 'hash, hashes',
    },
    preferenceList: {
      term: 'lista de preferencia',
      definition: 'Los nodos que pueden guardar una clave: los que siguen en el anillo a la posición de su hash.',
      forms: 'lista de preferencia, listas de preferencia',
    },
    raft: {
      term: 'Raft',
      definition:
        'Un protocolo con el que los servidores se ponen de acuerdo: un cambio cuenta cuando la mayoría lo guarda.',
      forms: 'Raft',
    },
    rollout: {
      term: 'despliegue',
      definition: 'Un reinicio escalonado: un nodo tras otro, normalmente para instalar una versión nueva.',
      forms: 'despliegue, despliegues',
    },
    garbageCollection: {
      term: 'recolección de basura',
      definition: 'La limpieza automática de memoria de un programa, que puede pausarlo varios segundos.',
      forms: 'recolección de basura',
    },
    logScale: {
      term: 'escala logarítmica',
      definition: 'Un eje en el que distancias iguales representan factores iguales, como 1, 10, 100.',
      forms: 'escala logarítmica',
    },
    leader: {
      term: 'líder',
      definition: 'El servidor que los demás han elegido para decidir los cambios.',
      forms: 'líder',
    },
    plumtree: {
      term: 'Plumtree',
      definition: 'Un protocolo de difusión que envía los cambios por un árbol y lo repara con gossip.',
      forms: 'Plumtree',
    },
    consul: {
      term: 'Consul',
      definition: 'Un directorio de servicios: dice a los programas qué nodos ejecutan una instancia sana.',
      forms: 'Consul',
    },
    redis: {
      term: 'Redis',
      definition: 'Un almacén clave-valor en memoria. Un clúster reparte sus claves entre varios maestros.',
      forms: 'Redis',
    },
    dynamo: {
      term: 'Dynamo',
      definition: 'El almacén clave-valor de Amazon de 2007, hecho para aceptar escrituras aun con nodos caídos.',
      forms: 'Dynamo',
    },
    cassandra: {
      term: 'Cassandra',
      definition: 'Una base de datos distribuida cuyos nodos difunden latidos y detectan los fallos por su cuenta.',
      forms: 'Cassandra',
    },
    riak: {
      term: 'Riak',
      definition: 'Un almacén clave-valor distribuido, inspirado en Dynamo.',
      forms: 'Riak',
    },
    claimant: {
      term: 'claimant',
      definition: 'El único nodo de Riak que planifica y confirma los cambios del anillo.',
    },
    slot: {
      term: 'slot',
      definition: 'Una de las 16 384 partes en que Redis reparte sus claves entre los maestros.',
    },
    serf: {
      term: 'Serf',
      definition: 'La capa de HashiCorp sobre SWIM, que añade eventos de usuario y se reconecta a los nodos caídos.',
    },
    lifeguard: {
      term: 'Lifeguard',
      definition: 'Extensiones de SWIM que hacen menos probable que un nodo lento declare muertos a nodos sanos.',
    },
  },
};
