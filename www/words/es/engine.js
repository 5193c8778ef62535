/** The engine's text in Spanish, keyed by the English text. `#` stands for a number or a name. */
export default {
  spread: 'difusión',
  stop: 'parada',
  repair: 'reparación',
  state: 'datos',
  network: 'red',
  clock: 'reloj',
  machine: 'máquina',
  detector: 'detector de fallos',
  timing: 'tiempos',
  catalog: 'catálogo',
  'SWIM (memberlist)': 'SWIM (memberlist)',
  'Redis Cluster': 'Redis Cluster',
  'Rumor mongering': 'Rumores',
  'Nodes forward each new update to random peers until a stop rule applies (Demers et al. 1987).':
    'Los nodos reenvían cada actualización a otros al azar hasta que se cumple una regla de parada (Demers et al. 1987).',
  Mode: 'Modo',
  'push: send updates. pull: request updates. push-pull: do both in one exchange. Push is faster at the start, and pull at the end.':
    'push: envía actualizaciones. pull: las pide. push-pull: ambas cosas en un intercambio. Push es más rápido al principio, y pull al final.',
  'The number of random peers a node contacts each round. Higher fanout is faster but sends more duplicates.':
    'El número de nodos al azar que contacta cada nodo por ronda. Un fanout mayor es más rápido, pero envía más duplicados.',
  'Stop rule': 'Regla de parada',
  'When a node stops spreading an update. never: it keeps going. counter: after k redundant contacts. coin: with probability 1/k after each redundant contact. sends: after k sends. retransmit: after k·⌈log10(n+1)⌉ sends. heard: after receiving it k times.':
    'Cuándo deja un nodo de propagar una actualización. never: nunca. counter: tras k contactos redundantes. coin: con probabilidad 1/k tras cada uno. sends: tras k envíos. retransmit: tras k·⌈log10(n+1)⌉ envíos. heard: tras recibirla k veces.',
  'The parameter of the stop rule. Higher values miss fewer nodes but send more messages.':
    'El parámetro de la regla de parada. Un valor mayor deja fuera a menos nodos, pero envía más mensajes.',
  Feedback: 'Respuesta',
  'The counter and coin rules count only contacts with peers that already had the update. When off, they count every contact.':
    'counter y coin solo cuentan los contactos con nodos que ya tenían la actualización. Si se desactiva, cuentan todos.',
  'Counter reset': 'Reiniciar el contador',
  'Resets the counter to zero whenever a peer needed the update.':
    'Pone el contador a cero cuando un nodo necesitaba la actualización.',
  'Connection limit': 'Límite de contactos',
  'The maximum number of incoming contacts a node accepts per round; 0 means no limit.':
    'Cuántos contactos acepta un nodo entre dos turnos propios; 0 es sin límite.',
  Hunting: 'Seguir buscando',
  'The number of other peers a node tries in the same round after a rejection.':
    'A cuántos otros prueba un nodo en un turno cuando lo rechazan.',
  'Anti-entropy': 'Antientropía',
  'Each node periodically compares its data with a random peer. This repairs missed updates but adds constant background traffic.':
    'Cada nodo compara periódicamente sus datos con otro al azar. Repara las actualizaciones perdidas, pero genera tráfico constante.',
  'Repair interval': 'Intervalo de reparación',
  "The time between a node's anti-entropy exchanges. Shorter intervals repair sooner but send more traffic.":
    'El tiempo entre intercambios de antientropía. Un intervalo menor repara antes, pero genera más tráfico.',
  'Repair direction': 'Sentido de la reparación',
  'Whether the node that starts an exchange sends updates (push), requests them (pull) or does both.':
    'Si el nodo que inicia el intercambio envía actualizaciones (push), las pide (pull) o hace ambas cosas.',
  'Comparison method': 'Comparación',
  'full: send all entries. versions: send a digest, then the entries that differ. merkle: compare Merkle trees, which takes more messages but saves bytes when few entries differ.':
    'full: envía todas las entradas. versions: envía un resumen y luego las entradas distintas. merkle: compara árboles de Merkle; usa más mensajes, pero ahorra bytes si hay pocas diferencias.',
  'Updates per message': 'Actualizaciones por mensaje',
  'The maximum number of updates in one anti-entropy message; 0 means no limit. With a lower limit, nodes need more rounds to catch up.':
    'El máximo de actualizaciones por mensaje de antientropía; 0 significa sin límite. Con un límite menor hacen falta más rondas.',
  'Update priority': 'Orden',
  'Which updates are sent first when they do not fit in one message (versions and merkle only). precise: the newest or oldest writes, at the cost of larger digests. scuttle: the lowest versions, either a few per writer (breadth) or one writer at a time (depth).':
    'Qué actualizaciones van primero si no caben en un mensaje (solo versions y merkle). precise: las más nuevas o antiguas, con resúmenes mayores. scuttle: las versiones más bajas, unas pocas por escritor (breadth) o escritor por escritor (depth).',
  'Merkle branching': 'Ramas de Merkle',
  'The number of children per Merkle tree node. Higher values give smaller buckets but send more hashes per level.':
    'El número de hijos por nodo del árbol de Merkle. Un valor mayor da hojas más pequeñas, pero más hashes por nivel.',
  'Merkle depth': 'Profundidad de Merkle',
  "The number of levels below the Merkle tree's root. Each extra level gives smaller buckets and adds one message per exchange.":
    'El número de niveles bajo la raíz del árbol de Merkle. Cada nivel adicional reduce las hojas y añade un mensaje.',
  'Merge rule': 'Regla de fusión',
  'How writes from different nodes are combined. newest: track versions only. last-writer: keep the latest timestamp. union: a grow-only set. counter: a sum. or-set: a set with removal. siblings: keep all concurrent values. tombstones: one value per writer, which it can delete.':
    'Cómo se combinan las escrituras de distintos nodos. newest: solo versiones. last-writer: gana la última marca de tiempo. union: un conjunto que solo crece. counter: una suma. or-set: un conjunto con borrado. siblings: conserva los valores concurrentes. tombstones: un valor por escritor, que puede borrarlo.',
  'Grace period': 'Periodo de gracia',
  'How long nodes keep a tombstone under the tombstones merge rule. A node that is down for longer can bring the deleted value back.':
    'Cuánto tiempo se conserva una lápida (regla tombstones). Un nodo caído durante más tiempo puede reintroducir el valor borrado.',
  'Bytes per value': 'Bytes por valor',
  'The payload size of each update, excluding its key and version.':
    'El tamaño de cada actualización, sin clave ni versión.',
  Interval: 'Intervalo',
  'The time between gossip rounds. Longer intervals spread updates more slowly but use less bandwidth.':
    'El tiempo entre rondas de gossip. Un intervalo mayor es más lento, pero usa menos ancho de banda.',
  Clock: 'Reloj',
  'When nodes take their turns. timers: periodically, each with a random offset. poisson: at random times. rounds: all at once, using the state at the start of the round. sweep: one at a time, in a new order each round.':
    'timers: cada nodo por su cuenta, en una fase al azar. poisson: en momentos al azar. rounds: todos a la vez, según el estado al empezar la ronda. sweep: uno tras otro, en un orden nuevo cada ronda.',
  Latency: 'Latencia',
  'The one-way network delay of a message. Variable delays can reorder messages.':
    'El retardo de un mensaje en un sentido. Los retardos variables pueden reordenar los mensajes.',
  'Cross-zone latency': 'Latencia entre zonas',
  'The extra delay for messages between zones. Use the delay command to set the latency between specific zones or nodes.':
    'Cuánto más tarda un mensaje de una zona a otra; hacen falta zonas. La orden delay da su propia latencia a una sola pareja de zonas o de nodos.',
  'Packet loss': 'Pérdida de paquetes',
  'The probability that a packet is lost. TCP resends it, so its messages are late. With the rounds or sweep clock, the probability that a whole exchange fails.':
    'La probabilidad de que se pierda un paquete. TCP lo reenvía, así que sus mensajes llegan tarde. Con el reloj rounds o sweep, la probabilidad de que falle un intercambio entero.',
  Duplication: 'Duplicación',
  'The probability that a datagram arrives twice, each copy with its own delay. Has no effect with the rounds or sweep clock.':
    'La probabilidad de que un datagrama llegue dos veces, cada copia con su retraso. No tiene efecto con el reloj rounds o sweep.',
  'Processing time': 'Tiempo de procesamiento',
  'How long a node takes to process each message or deferred task while the others wait; 0ms means no delay.':
    'Cuánto tarda un nodo en procesar cada mensaje o tarea aplazada; 0ms significa sin retardo.',
  'Inbox size': 'Buzón',
  "The capacity of a node's inbox and of each of its queues of deferred tasks. A full queue drops messages.":
    'La capacidad del buzón y de cada cola de tareas aplazadas. Una cola llena descarta mensajes.',
  'Inbox drop policy': 'Política de descarte',
  'Which message a full inbox drops. newest: the incoming message. oldest: the message that has waited longest.':
    'Qué descarta un buzón lleno. newest: el mensaje entrante. oldest: el que más ha esperado.',
  'Link capacity': 'Capacidad del enlace',
  "The bandwidth of each node's link in bytes per second, in each direction; 0 means no limit.":
    'Bytes por segundo que lleva el enlace de un nodo en cada sentido; 0 es sin límite.',
  'Link buffer': 'Cola del enlace',
  "The number of bytes that can queue for a node's link in each direction. Datagrams that do not fit are dropped.":
    'Bytes que pueden esperar al enlace de un nodo en cada sentido; un datagrama de más se descarta.',
  Zones: 'Zonas',
  'The number of zones (datacenters). Nodes are divided among them in equal, consecutive blocks.':
    'En cuántas zonas (centros de datos) se reparten los nodos, en bloques iguales.',
  Checksums: 'Sumas de verificación',
  'Detects corrupted messages so that they are sent again. When off, nodes accept corrupted data.':
    'Detecta los mensajes dañados para que se reenvíen. Si se desactiva, los nodos aceptan datos dañados.',
  'Resend corrupt messages': 'Reenviar mensajes dañados',
  'When off, a datagram that fails its checksum is discarded, and counts as lost.':
    'Si se desactiva, un datagrama con una suma de verificación incorrecta se descarta y cuenta como perdido.',
  news: 'actualización',
  answer: 'respuesta',
  'Each node periodically compares its data with a random peer and repairs any differences (Demers et al. 1987).':
    'Cada nodo compara periódicamente sus datos con otro al azar y repara las diferencias (Demers et al. 1987).',
  'push: send updates. pull: request updates. push-pull: do both. Pull and push-pull reach the last nodes much faster than push.':
    'push: envía actualizaciones. pull: las pide. push-pull: ambas cosas. Pull y push-pull alcanzan a los últimos nodos mucho antes que push.',
  'Keys per writer': 'Claves por autor',
  'The number of keys each node writes to in turn. With one key, each write replaces the previous one. More keys make replicas larger.':
    'El número de claves que cada nodo escribe por turno. Con una, cada escritura sustituye a la anterior. Más claves agrandan las réplicas.',
  Preload: 'Precargar',
  'Starts every replica with all keys of all writers, so new updates are a small part of the data.':
    'Cada réplica empieza con todas las claves, así que las actualizaciones son una parte pequeña de los datos.',
  'Direct mail': 'Correo directo',
  'The writer sends each update once to every neighbor. Receivers do not forward it (Demers et al. 1987).':
    'El escritor envía cada actualización una vez a cada vecino. Los receptores no la reenvían (Demers et al. 1987).',
  'Central server': 'Servidor central',
  'Every node polls node 1 for updates and sends its writes there. Node 1 is a single point of failure.':
    'Cada nodo consulta al nodo 1 y le envía sus escrituras. El nodo 1 es un punto único de fallo.',
  master: 'maestro',
  'polls the server': 'consulta al servidor',
  'All-to-all heartbeats': 'Latidos a todos',
  'Every node sends heartbeats to all its neighbors. A node that stays silent for too long is declared dead.':
    'Cada nodo envía latidos a todos sus vecinos. Un nodo que calla demasiado tiempo se declara muerto.',
  Timeout: 'Tiempo de espera',
  'How long a node can be silent before it is declared dead. Shorter timeouts detect crashes sooner but cause more false positives.':
    'Cuánto puede callar un nodo antes de ser declarado muerto. Un valor menor detecta antes las caídas, pero causa más falsos positivos.',
  'Members probe each other, suspect unresponsive nodes and gossip membership changes (Das, Gupta, Motivala 2002). This is the memberlist variant with Lifeguard, used by Serf and Consul.':
    'Los miembros se sondean, sospechan de los que no responden y propagan los cambios de membresía (Das, Gupta, Motivala 2002). Es memberlist con Lifeguard, como en Serf y Consul.',
  Profile: 'Perfil',
  "The memberlist preset: lan, wan (longer intervals and timeouts) or local (one machine). Timing settings left at 0 use the preset's values. That is the simulator's convention: memberlist takes 0 literally.":
    'El perfil de memberlist: lan, wan (intervalos y esperas mayores) o local (una máquina). Los ajustes de tiempo a 0 usan sus valores. Es una convención del simulador: memberlist interpreta el 0 literalmente.',
  'plain: declare an unresponsive node dead immediately. suspicion: let it refute the suspicion first. lifeguard: add confirmations, local health and the buddy system. Each feature can also be turned off separately.':
    'plain: declara muerto de inmediato al nodo que no responde. suspicion: le deja refutar la sospecha. lifeguard: añade confirmaciones, salud local y sistema buddy. Cada función se puede desactivar por separado.',
  Suspicion: 'Sospecha',
  'Marks an unresponsive node as suspect first, so it can refute the suspicion. When off, the node is declared dead immediately.':
    'Marca primero como sospechoso al nodo que no responde, para que pueda refutarlo. Si se desactiva, se declara muerto de inmediato.',
  Confirmations: 'Confirmaciones',
  'Lifeguard: the suspicion timeout starts long and shrinks with each independent confirmation. When off, the minimum timeout applies.':
    'Lifeguard: el plazo de sospecha empieza largo y baja con cada confirmación independiente. Si se desactiva, se usa el mínimo.',
  'Local health': 'Salud local',
  'Lifeguard: a node that misses acks assumes that it may be slow itself and gives its peers more time.':
    'Lifeguard: un nodo que no recibe acks supone que quizá el lento es él y da más tiempo a los demás.',
  'Buddy system': 'Sistema buddy',
  'Lifeguard: a ping to a suspected node includes the suspicion, so the node can refute it immediately.':
    'Lifeguard: si la llamada a un sospechoso le dice que lo es, para que pueda protestar enseguida.',
  'Indirect probes': 'Sondeos indirectos',
  'Asks other nodes to ping a peer that did not respond (ping-req).':
    'Pide a otros nodos que hagan ping al que no respondió (ping-req).',
  'TCP fallback': 'Respaldo por TCP',
  'Also pings an unresponsive peer over TCP, so blocked UDP alone does not cause suspicion.':
    'También hace ping por TCP al nodo que no responde, para que un bloqueo de UDP no cause sospechas por sí solo.',
  'Probe order': 'Orden de sondeo',
  'round-robin: probe every member in turn and reshuffle after each pass, which bounds detection time. random: pick a random member each time.':
    'round-robin: sondea a todos por turno y baraja tras cada pasada, lo que acota el tiempo de detección. random: elige cada vez uno al azar.',
  'Start as a cluster': 'Empezar como clúster',
  'All nodes know each other at the start. When off, each node starts alone and joins through node 1.':
    'Si todos se conocen al principio. Apagado: cada uno se conoce solo a sí mismo, y entra por el nodo 1.',
  'Absent nodes': 'Ausentes',
  'The number of nodes that stay outside the cluster until they join. They are the highest-numbered nodes and never include node 1.':
    'Cuántos nodos quedan fuera del clúster hasta que se unen. Son los de número más alto, nunca el nodo 1.',
  'Join addresses': 'Direcciones de entrada',
  'The number of nodes, starting from node 1, that a restarted node contacts in turn; 0 means all. Each contact costs a full state transfer. A Consul agent that still has its Serf snapshot also tries other members until one answers.':
    'A cuántos nodos, desde el 1, contacta por turno uno reiniciado; 0 significa todos. Cada contacto transfiere el estado completo. Un agente de Consul con su instantánea de Serf también prueba otros miembros hasta que uno responde.',
  'Cleanup wait': 'Espera de limpieza',
  'How long a node remembers a dead member, as a multiple of the silence that caused the verdict. If it forgets too soon, an old counter from a peer brings the member back.':
    'Cuánto tiempo recuerda un nodo a un miembro muerto, como múltiplo del silencio que causó el veredicto. Si lo olvida demasiado pronto, un contador antiguo de otro nodo lo hace volver.',
  'Simulator limits reached': 'Límites del simulador alcanzados',
  'Number of the simulator’s own limits that changed the run. It has no value if none did.':
    'Cuántos límites del simulador alteraron la ejecución. No tiene valor si ninguno lo hizo.',
  'Probe interval': 'Intervalo de sondeo',
  "The time between a node's probes. Longer intervals reduce traffic but slow failure detection.":
    'El tiempo entre sondeos. Un intervalo mayor reduce el tráfico, pero retrasa la detección de fallos.',
  'Probe timeout': 'Espera del sondeo',
  'How long a node waits for an ack before it tries indirect probes. Set this above nearly all round-trip times.':
    'Cuánto espera un nodo un ack antes de los sondeos indirectos. Debe superar casi todos los tiempos de ida y vuelta.',
  'Indirect checks': 'Número de sondeos indirectos',
  'The number of peers asked to send an indirect probe. Higher values tolerate more packet loss.':
    'A cuántos nodos se pide un sondeo indirecto. Un valor mayor tolera más pérdida de paquetes.',
  'TCP timeout': 'Espera de TCP',
  'How long a push-pull may take. After that, a joining node tries another member.':
    'Cuánto puede durar un push-pull. Después, un nodo que se está uniendo prueba con otro miembro.',
  'With tcp, every packet opens its own connection. This costs more bytes, but lost packets are resent.':
    'Con tcp, cada paquete abre su propia conexión. Cuesta más bytes, pero los paquetes perdidos se reenvían.',
  'Suspicion multiplier': 'Multiplicador de sospecha',
  'The minimum suspicion timeout is this value × max(1, log10(n)) probe intervals. Higher values slow detection but reduce false positives.':
    'El plazo mínimo de sospecha es este valor × max(1, log10(n)) intervalos de sondeo. Un valor mayor retrasa la detección, pero reduce los falsos positivos.',
  'Max suspicion multiplier': 'Multiplicador máximo de sospecha',
  'The suspicion timeout before any confirmations arrive, as a multiple of the minimum timeout.':
    'El plazo de sospecha sin confirmaciones, como múltiplo del mínimo.',
  'Health multiplier': 'Multiplicador de salud',
  'The maximum factor by which poor local health can extend the probe interval.':
    'El factor máximo por el que una mala salud local alarga el intervalo de sondeo.',
  'Dedicated gossip': 'Gossip dedicado',
  'Sends updates in dedicated gossip messages. When off, updates are only piggybacked on probes, as in the SWIM paper.':
    'Envía las actualizaciones en mensajes propios. Si se desactiva, solo viajan con los sondeos, como en el artículo de SWIM.',
  'Gossip interval': 'Intervalo de gossip',
  'How often a node sends its queued updates. Longer intervals spread updates more slowly but use less bandwidth.':
    'Cada cuánto envía un nodo sus actualizaciones pendientes. Un intervalo mayor es más lento, pero usa menos ancho de banda.',
  'The number of random peers a node sends its updates to in each gossip interval.':
    'A cuántos nodos al azar se envían las actualizaciones en cada intervalo de gossip.',
  'Gossip to the dead': 'Gossip a nodos muertos',
  'How long a node that was declared dead still receives gossip, so it can refute the claim. After that, it is removed from the member list.':
    'Cuánto sigue recibiendo gossip un nodo declarado muerto, para que pueda refutarlo. Después se elimina de la lista de miembros.',
  'Retransmit multiplier': 'Multiplicador de retransmisión',
  'Each node sends each update this value × ⌈log10(n+1)⌉ times. Higher values make delivery more reliable but send more traffic.':
    'Cada nodo envía cada actualización este valor × ⌈log10(n+1)⌉ veces. Un valor mayor es más fiable, pero genera más tráfico.',
  'Packet size': 'Tamaño de paquete',
  'The maximum size of a UDP packet in bytes. A lower limit splits updates across more packets.':
    'El tamaño máximo de un paquete UDP en bytes. Un límite menor reparte las actualizaciones en más paquetes.',
  'Push-pull sync': 'Sincronización push-pull',
  'Each node periodically exchanges its full state with a random peer over TCP.':
    'Cada nodo intercambia periódicamente su estado completo con otro al azar por TCP.',
  'Push-pull interval': 'Intervalo de push-pull',
  'The time between full state exchanges. It increases automatically in clusters of more than 32 nodes.':
    'El tiempo entre intercambios completos. Aumenta automáticamente con más de 32 nodos.',
  'Startup window': 'Ventana de arranque',
  'The period over which the initial members were started. Nodes that start together probe and reconnect at the same moments.':
    'El periodo en el que arrancaron los miembros iniciales. Los nodos que arrancan juntos sondean y reconectan a la vez.',
  Compression: 'Compresión',
  'Metadata bytes': 'Bytes de metadatos',
  "The size of each member's metadata, which is included in alive messages and push-pull exchanges.":
    'El tamaño de los metadatos de cada miembro, incluidos en los mensajes alive y en push-pull.',
  'Bytes per broadcast': 'Bytes por difusión',
  'The payload size of each user broadcast.': 'El tamaño de cada difusión de usuario.',
  alive: 'vivo',
  Join: 'Unirse',
  'These nodes join the cluster through the given node. Nodes that are not running are started first.':
    'Estos nodos se unen a través del indicado. Los que están detenidos arrancan primero.',
  Leave: 'Salir',
  'These nodes announce that they are leaving and then stop. Peers mark them as left instead of dead.':
    'Estos nodos anuncian su salida y se detienen. No se declaran muertos.',
  'Extends SWIM (memberlist) with graceful leaves, user events and automatic reconnection to failed members. A joining agent also gets earlier events, as with “serf agent -replay”; a default agent discards them.':
    'Amplía SWIM (memberlist) con salidas ordenadas, eventos de usuario y reconexión automática. Un agente que se une recibe también los eventos anteriores, como con «serf agent -replay»; por defecto los descarta.',
  'Reconnect interval': 'Intervalo de reconexión',
  'How often a node attempts to reconnect to failed members. Shorter intervals recover sooner from a long partition.':
    'Cada cuánto intenta un nodo reconectar con los miembros caídos. Un intervalo menor acelera la recuperación tras una partición larga.',
  'Reconnect timeout': 'Plazo de reconexión',
  'How long a node keeps trying to reconnect to a failed member before it removes the member.':
    'Cuánto tiempo intenta un nodo reconectar con un miembro caído antes de eliminarlo.',
  'Tombstone timeout': 'Plazo de las lápidas',
  'How long a node remembers members that have left. If this is too short, an old message can bring a member back.':
    'Cuánto se recuerda a los miembros que han salido. Si es muy poco, un mensaje antiguo puede reintroducirlos.',
  'Force leave': 'Forzar la salida',
  'Marks failed nodes as having left. With “prune”, they are removed from the member list entirely.':
    'Registra la salida de nodos caídos. Con «prune», se eliminan de la lista de miembros.',
  'Each datacenter (zone) runs a Serf pool, and a WAN pool connects the servers. Any agent can query the catalog to find a service.':
    'Grupos de Serf en centros de datos (zonas), unidos por un grupo WAN de servidores; un catálogo dice qué servicios hay y dónde, y se puede preguntar a cualquier agente.',
  Servers: 'Servidores',
  'The number of servers per datacenter. Servers hold the catalog and form the WAN pool. Registering a service requires a quorum of them.':
    'El número de servidores por centro de datos. Guardan el catálogo y forman el grupo WAN. Registrar un servicio requiere cuórum.',
  Services: 'Servicios',
  'The number of services. Each node runs one, assigned round-robin.':
    'El número de servicios. Cada nodo ejecuta uno, asignado por turno.',
  'Find a service': 'Buscar un servicio',
  'These nodes look up where a service runs, in their own datacenter (zone) or another one.':
    'Cada uno de estos nodos averigua dónde está ese servicio, en su zona o en otra.',
  server: 'servidor',
  client: 'cliente',
  'Full mesh': 'Todos con todos',
  'Every node is connected to every other node.': 'Cada nodo está conectado con todos los demás.',
  Ring: 'Anillo',
  'Each node is connected to the two nodes next to it.': 'Cada nodo conoce a los dos que tiene al lado.',
  Line: 'Línea',
  'Nodes form a chain, so updates travel one hop at a time.':
    'Los nodos forman una cadena, y las actualizaciones avanzan salto a salto.',
  Star: 'Estrella',
  'All other nodes are connected only to node 1.': 'Los demás nodos solo están conectados con el nodo 1.',
  Grid: 'Cuadrícula',
  'Each node is connected to its neighbors above, below, left and right.':
    'Cada nodo conoce a los de arriba, abajo, izquierda y derecha.',
  Tree: 'Árbol',
  'Each node is connected to its parent and up to two children.': 'Cada nodo conoce a su padre y a sus dos hijos.',
  Random: 'Al azar',
  'Each node has two-way links to a few random nodes.':
    'Cada nodo elige a unos pocos al azar; los dos extremos se conocen.',
  Custom: 'Personalizada',
  'You specify the neighbors of each node.': 'Listas de vecinos escritas, nodo por nodo.',
  Events: 'Sucesos',
  'Messages sent': 'Mensajes enviados',
  'Bytes sent': 'Bytes enviados',
  'Messages lost': 'Mensajes perdidos',
  'Update messages per node': 'Mensajes con noticias por nodo',
  'The one-way network delay of a message.': 'Cuánto tarda un mensaje en llegar.',
  slots: 'slots',
  'Migration barrier': 'Barrera de migración',
  'A master with more replicas than this gives one to a master that has none left.':
    'Un maestro con más réplicas que estas cede una al que ha perdido la última.',
  'The percentage of nodes described in each ping and pong (at least three nodes). Nodes flagged PFAIL are always included.':
    'El porcentaje de nodos descritos en cada ping y pong (al menos tres). Los marcados como PFAIL se incluyen siempre.',
  Version: 'Versión',
  'Simulated time': 'Tiempo simulado',
  'Your own program': 'Tu propio programa',
  'Every node runs the same small Python program, which you write.':
    'Cada nodo ejecuta el mismo pequeño programa en Python, y lo escribes tú.',
  'How often on_tick() is called.': 'Cada cuánto se llama a on_tick().',
  'Set reading': 'Fijar la lectura',
  'Sets the local value of these nodes to the given number, or to a random number from 0 to 999.':
    'Fija el valor de estos nodos en el número indicado o en uno al azar de 0 a 999.',
  'Push-sum': 'Push-sum',
  'Nodes compute the average of their values by repeatedly sending half of their sum and weight to a random peer (Kempe et al. 2003).':
    'Los nodos calculan la media enviando repetidamente la mitad de su suma y su peso a otro al azar (Kempe et al. 2003).',
  'still converging': 'aún sin converger',
  converged: 'ha convergido',
  Digits: 'Cifras',
  'A node has converged when three consecutive messages leave this many digits of its estimate unchanged. More digits take proportionally longer.':
    'Un nodo ha hallado la media cuando tres mensajes seguidos dejan igual tantas cifras. Más cifras tardan más, en proporción.',
  Cube: 'Cubo',
  'A three-dimensional grid in which each node has up to six neighbors.':
    'Una cuadrícula tridimensional con hasta seis vecinos por nodo.',
  'Imperfect grid': 'Cuadrícula imperfecta',
  'A grid in which each node adds a two-way link to one random node.':
    'Una cuadrícula en la que cada nodo elige además otro al azar; ambos se conocen.',
  'Imperfect cube': 'Cubo imperfecto',
  'A cube in which each node adds a two-way link to one random node.':
    'Un cubo en el que cada nodo añade un enlace con otro al azar.',
  rounds: 'rondas',
  seconds: 'segundos',
  'rounds or seconds': 'rondas o segundos',
  'You: #': 'Tú: #',
  'Node # went down': 'El nodo # se ha caído',
  'Node # crashed with an error: #': 'El nodo # se ha caído por un error: #',
  'Node # is paused: “#” waits until it resumes': 'El nodo # está en pausa: «#» espera a que se reanude',
  'Node # went down before it could handle “#”': 'El nodo # se ha caído antes de poder atender «#»',
  'Node # is elected leader with # of # votes': 'El nodo # es elegido líder con # de # votos',
  'Repair failed: node # is down.': 'La reparación falló: el nodo # está caído.',
  'Node # left the cluster': 'El nodo # ha salido del clúster',
  'Node # started and is joining through node #': 'El nodo # ha arrancado y se une a través del nodo #',
  'Node # restarted with its saved state': 'El nodo # se ha reiniciado con su estado guardado',
  'Node # restarted with an empty disk': 'El nodo # ha vuelto a arrancar con el disco vacío',
  'Node # purged the tombstone for #': 'El nodo # ha purgado la lápida de #',
  'Node # replies: #': 'El nodo # responde: #',
  'MOVED # to node #': 'MOVED # al nodo #',
  'OK, slot # is served here': 'OK, el slot # se sirve aquí',
  'CLUSTERDOWN The cluster is down: #': 'CLUSTERDOWN The cluster is down: #',
  'CLUSTERDOWN Hash slot not served (the slot is assigned to no master)':
    'CLUSTERDOWN Hash slot not served: el slot no está asignado a ningún maestro',
  'this node can reach only # of # masters and needs a majority':
    'este nodo solo alcanza a # de # maestros y necesita la mayoría',
  'this node just rejoined and is waiting for configuration updates':
    'este nodo acaba de volver y espera la configuración actual',
  'this node knows no master of any slot': 'este nodo no conoce el maestro de ningún slot',
  'some slots have no live master': 'algunos slots no tienen ningún maestro vivo',
  'ERR You should send CLUSTER FAILOVER to a replica (this node is a master)':
    'ERR You should send CLUSTER FAILOVER to a replica: este es un maestro y no tiene a quién relevar',
  'ERR Master is down or failed, please use CLUSTER FAILOVER FORCE':
    'ERR Master is down or failed, please use CLUSTER FAILOVER FORCE: no puede decir qué escribió por último',
  'ERR Slot is already busy (this node already serves some of these slots)':
    'ERR Slot is already busy: algunos de estos slots ya son suyos',
  'ERR Please use SETSLOT only with masters (this node is a replica)':
    'ERR Please use SETSLOT only with masters: una réplica copia slots y no sirve ninguno',
  'ERR Unknown node': 'ERR Unknown node: este nunca lo ha conocido, o lo ha olvidado',
  "ERR I tried hard but I can't forget myself...": "ERR I tried hard but I can't forget myself... Los demás sí pueden",
  "ERR Can't forget my master!": "ERR Can't forget my master! Esta réplica copia de él",
  'Node # accepts client requests again': 'El nodo # vuelve a responder a sus clientes',
  'Node # rejects client requests': 'El nodo # rechaza a sus clientes',
  'Node # takes over # #–# from node # with # of # votes':
    'El nodo # toma el relevo en ~ #–# del nodo #, con # votos de #',
  'A client asks node # for a key that hashes to #': 'Un cliente pide al nodo # una clave con hash #',
  'Node # takes over from node # with # of # votes': 'El nodo # toma el relevo del nodo #, con # votos de #',
  'Node # takes over from node # without a vote': 'El nodo # toma el relevo del nodo #, sin votación',
  '#, the first to do so this time': '#, el primero en hacerlo esta vez',
  'Node # # (local decision)': 'El nodo # # (decisión local)',
  'Node # # (reported by node #)': 'El nodo # # (según el nodo #)',
  'forgets node #': 'olvida al nodo #',
  'marks node # alive': 'marca al nodo # como vivo',
  'suspects node #': 'sospecha del nodo #',
  'declares node # #': 'declara al nodo # ~',
  'learns that node # has left': 'se entera de que el nodo # ha salido',
  'Node # wrote #': 'El nodo # ha escrito #',
  'Node # removed #': 'El nodo # ha borrado #',
  'Node # removed nothing': 'El nodo # no ha borrado nada',
  'the removal of #': 'el borrado de #',
  'the removal of nothing': 'un borrado vacío',
  'Node # received # from node #': 'El nodo # ha recibido # del nodo #',
  'Node # received # from node # through anti-entropy': 'El nodo # ha recibido # del nodo # por antientropía',
  '# from node # to node # #': '# del nodo # al nodo #: ~',
  'delivered a new update': 'actualización nueva entregada',
  'was redundant': 'redundante',
  arrived: 'ha llegado',
  'was lost': 'se ha perdido',
  'is waiting (partition)': 'en espera (partición)',
  'was lost (connection closed)': 'se ha perdido (conexión cerrada)',
  'was not delivered (node down)': 'no entregado (nodo caído)',
  'was not delivered (partition)': 'no entregado (partición)',
  'was rejected': 'rechazado',
  Nodes: 'Nodos',
  Seed: 'Semilla',
  '# must be #, not “#”.': '#: aquí va #, no «#».',
  '# Did you mean “#”?': '# ¿Querías decir «#»?',
  '# can only be set before a run starts. Start a new run to change it.':
    '# solo se puede ajustar antes de empezar; comienza una prueba nueva con ese valor.',
  'Random neighbors must be from 1 to # for # nodes, not #.': 'Vecinos al azar: de 1 a # con # nodos, no #.',
  '# requires the mesh topology, because its nodes contact each other directly.':
    '# requiere la topología «Todos con todos» (mesh), porque sus nodos se contactan directamente.',
  'Unknown topology “#”. Available topologies: #.': 'No hay ninguna topología «#»; hay #.',
  'The neighbor lists include node #, but nodes are numbered 1 to #.':
    'Las listas de vecinos nombran el nodo #; los nodos van del 1 al #.',
  'Node # has two neighbor lists. Combine them into one.': 'El nodo # tiene dos listas de vecinos; escribe una.',
  'Node # cannot be its own neighbor.': 'El nodo # no puede ser su propio vecino.',
  'Invalid topology “#”. Examples: “ring”, “random 4”, “lists 1:2,3 2:1 3:1”.':
    'La topología «#» no se entiende; escribe por ejemplo «ring», «random 4» o «lists 1:2,3 2:1 3:1».',
  'All-to-all heartbeats support up to # nodes, not #.': 'Los latidos a todos admiten hasta # nodos, no #.',
  'The Redis Cluster model supports up to # nodes, not #.': 'El modelo de Redis Cluster admite hasta # nodos, no #.',
  'Fanout must be from 1 to # with # nodes, not #.': 'Fanout: de 1 a # con # nodos, no #.',
  'This protocol supports up to # nodes, because each node stores the full member list.':
    'Este protocolo admite hasta # nodos, porque cada uno guarda la lista completa de miembros.',
  "This must be at least 1ms, or 0ms to use the profile's value.":
    'Aquí va 1ms como mínimo, o 0ms para tomar el valor del perfil.',
  'Cannot preload # replicas with # entries each. Use fewer nodes or keys.':
    '# copias de # entradas cada una son demasiadas para empezar; toma menos nodos o claves.',
  'Merkle branching to the power of depth must be at most 2^20, not #.':
    'La ramificación de Merkle elevada a la profundidad puede ser 2^20 como mucho, no #.',
  'Messages take no time with a round-based clock. To use this, start a new run with the clock “timers”.':
    'Con el reloj de rondas los contactos no tardan nada; para esto, comienza una prueba nueva con el reloj «timers».',
  'The request took too long and was canceled.': 'Tardaba demasiado y se ha cancelado.',
  'The engine crashed (#).': 'El motor ha fallado (#).',
  dead: 'muerto',
  unreachable: 'inaccesible',
  'Gossiped heartbeats support up to # nodes, not #.': 'Los latidos por gossip admiten hasta # nodos, no #.',
  'The Cassandra model supports up to # nodes, not #.': 'El modelo de Cassandra admite hasta # nodos, no #.',
  'The Dynamo model supports up to # nodes, not #.': 'El modelo de Dynamo admite hasta # nodos, no #.',
  down: 'caído',
  failed: 'caído',
  'The page supports # to # nodes, not #. Use the command line for more.':
    'La página admite de # a # nodos, no #; la línea de comandos admite más.',
  'one of #': 'uno de #',
  'a whole number from # to #': 'un número entero de # a #',
  'true or false': 'true o false (sí o no)',
  'a percentage from # to #': 'una proporción de # a #',
  'a duration from # to #, such as # or #': 'un tiempo de # a #, como # o #',
  'a delay up to #, such as #, #, exp(#) or lognormal(#,#)':
    'un retraso de hasta #, como #, #, exp(#) o lognormal(#,#)',
  Meet: 'Presentarse',
  'CLUSTER MEET: these nodes join the cluster through the given node. A node that is not running is first started as a new node.':
    'CLUSTER MEET: estos nodos se unen a través del indicado. Un nodo detenido arranca antes como nodo nuevo.',
  Forget: 'Olvidar',
  'CLUSTER FORGET: removes these nodes from the node table. Since Redis 7.2, gossip spreads it. In 7.0, run it on every other node within a minute, or gossip adds them back.':
    'CLUSTER FORGET: los demás tachan estos nodos de sus listas. Desde Redis 7.2, se propaga por gossip. En 7.0, hazlo en todos en menos de un minuto, o el cotilleo los trae de vuelta.',
  'Fail over': 'Conmutar',
  'CLUSTER FAILOVER: this replica swaps roles with its master without losing data. With “force”, it does not wait for the master. With “takeover”, it also skips the election.':
    'CLUSTER FAILOVER: esta réplica intercambia el papel con su maestro sin perder datos. Con «force», no espera al maestro. Con «takeover», también se salta la elección.',
  'Take over': 'Tomar el relevo',
  "CLUSTER FAILOVER TAKEOVER: this replica claims its master's slots under a new epoch, without a vote. It works even if most masters are down.":
    'CLUSTER FAILOVER TAKEOVER: esta réplica reclama los slots de su maestro con una época nueva, sin votación. Funciona aunque la mayoría de los maestros estén caídos.',
  'Move slots here': 'Traer slots aquí',
  'Assigns slots such as 0-99 to this master under a new epoch. By default, it takes 100 slots from another master.':
    'Asigna slots como 0-99 a este maestro en una época nueva. Por defecto toma 100 de otro maestro.',
  'Get a key': 'Pedir una clave',
  "Reads a key (default: “lunch”). If this node does not serve the key's slot, it redirects the client with MOVED.":
    'Lee una clave (por defecto, «lunch»). Si este nodo no sirve su slot, redirige al cliente con MOVED.',
  'Node timeout': 'Tiempo de espera del nodo',
  'How long a node can be unreachable before its peers flag it PFAIL. Shorter timeouts detect crashes sooner but require more pings.':
    'Cuánto puede estar inaccesible un nodo antes de marcarse como PFAIL. Un valor menor detecta antes las caídas, pero requiere más pings.',
  Masters: 'Maestros',
  'The number of masters, starting from node 1 and capped at the cluster size. All other nodes are replicas. 0 derives it from the number of replicas per master.':
    'El número de maestros, desde el nodo 1 y hasta el tamaño del clúster. Los demás son réplicas. Con 0 se deduce de las réplicas por maestro.',
  Replicas: 'Réplicas',
  'The number of replicas per master. Ignored if the number of masters is set.':
    'Cuántas réplicas tiene cada maestro, si no se indica el número de maestros.',
  'Replica validity factor': 'Validez de las réplicas',
  'Gossip per ping': 'Gossip en un ping',
  'A replica does not attempt failover if it has been disconnected from its master for this many node timeouts plus 10 s. 0 disables the check.':
    'Una réplica no intenta la conmutación si lleva este número de tiempos de espera más 10 s sin su maestro. 0 desactiva la comprobación.',
  'No failover': 'Sin conmutación por error',
  'Disables automatic failover. Manual failover still works.':
    'Desactiva la conmutación automática por error. La manual sigue funcionando.',
  'Require full coverage': 'Exigir cobertura completa',
  'All nodes reject client requests while any slot has no live master.':
    'Si cada nodo rechaza a sus clientes mientras algún slot no tenga un maestro vivo.',
  'Each master serves a set of hash slots. When a majority of masters agree that one has failed, they elect one of its replicas to replace it.':
    'Cada maestro sirve un conjunto de slots. Cuando la mayoría de los maestros acuerda que uno ha fallado, elige a una de sus réplicas para sustituirlo.',
  'masters with slots': 'maestros con slots',
  replicas: 'réplicas',
  'masters without slots': 'maestros sin slots',
  'A highly available store for shopping carts. Nodes gossip ring membership, and consistent hashing assigns carts to nodes. (Amazon DynamoDB is a different system.)':
    'Un almacén de carritos de alta disponibilidad. El gossip propaga la membresía y el hashing consistente reparte los datos. (Amazon DynamoDB es otro sistema).',
  'N: replicas': 'N: réplicas',
  "The number of replicas of each key, placed clockwise from the key's position on the ring.":
    'El número de réplicas de cada clave, en sentido horario desde su posición en el anillo.',
  'R: read quorum': 'R: cuórum de lectura',
  'The number of replicas that must respond to a read, capped at N. If R + W > N, read and write quorums overlap unless fallback nodes are in use.':
    'Cuántas réplicas deben responder a una lectura, como máximo N. Si R + W > N, los cuórums se solapan, salvo que se usen nodos sustitutos.',
  'W: write quorum': 'W: cuórum de escritura',
  'The number of replicas that must acknowledge a write, capped at N.':
    'Cuántas réplicas deben confirmar una escritura, como máximo N.',
  'Tokens per node': 'Tokens por nodo',
  'The number of ring positions (virtual nodes) per node. More tokens distribute keys more evenly.':
    'El número de posiciones en el anillo (nodos virtuales) por nodo. Más tokens reparten mejor las claves.',
  'The number of seed nodes, starting from node 1. Without seed nodes, groups that start separately may never discover each other.':
    'El número de nodos semilla, desde el nodo 1. Sin ellos, los grupos que arrancan por separado pueden no encontrarse nunca.',
  'How often each node reconciles ring membership with a random peer.':
    'Cada cuánto concilia un nodo la membresía del anillo con otro al azar.',
  'How long a node waits for a reply before it marks the peer unreachable and tries the next node on the ring.':
    'Cuánto espera un nodo una respuesta antes de dar al otro por inalcanzable y preguntar al siguiente del anillo.',
  'Retry interval': 'Tiempo entre reintentos',
  'The next node on the ring stands in for a replica that is down, and later hands its writes over. When off, quorums are strict: only the N replicas count.':
    'El siguiente nodo del anillo sustituye a una réplica caída y después le entrega sus escrituras. Si se desactiva, los cuórums son estrictos: solo cuentan las N réplicas.',
  'Read repair': 'Reparación en lectura',
  'After a read, the coordinator updates the replicas that returned stale versions.':
    'Tras una lectura, el coordinador actualiza las réplicas que devolvieron versiones obsoletas.',
  'A coordinator keeps each write that a replica missed, and delivers it when the replica is back. When off, it keeps no new hints.':
    'El coordinador guarda cada escritura que una réplica no recibió y se la entrega cuando vuelve. Si se desactiva, no guarda hints nuevos.',
  'blocking: a read updates the stale replicas among those that it asked before it answers. none: it returns the newest value and leaves them stale.':
    'blocking: antes de responder, una lectura actualiza las réplicas obsoletas entre las consultadas. none: devuelve el valor más reciente y las deja obsoletas.',
  'Fallback nodes return their writes to the owners, and partitions move when the ring changes. When off, both wait.':
    'Los nodos sustitutos devuelven sus escrituras a los dueños, y las particiones se mueven cuando cambia el anillo. Si se desactiva, ambas cosas esperan.',
  'How often a node retries unreachable peers and attempts hinted handoff.':
    'Cada cuánto reintenta un nodo contactar con los inaccesibles y hacer hinted handoff.',
  'Anti-entropy interval': 'Intervalo de antientropía',
  'How often a node compares the Merkle tree of one key range with another replica.':
    'Cada cuánto compara un nodo un rango de sus claves con otro que también las tiene, mediante un árbol de Merkle.',
  'Client requests per node per second, spread over 1,000 carts. Nodes detect failures only when a request goes unanswered.':
    'Peticiones por nodo y segundo, repartidas entre 1000 carritos. Los fallos solo se detectan cuando una petición queda sin respuesta.',
  'View cart': 'Ver el carrito',
  'Reads a shopping cart (default: “lunch”) through this node.':
    'Lee un carrito (por defecto, «lunch») a través de este nodo.',
  'Add to cart': 'Añadir al carrito',
  'Adds an item to a shopping cart through this node. If a replica is unreachable, another node accepts the write in its place.':
    'Añade un artículo a un carrito a través de este nodo. Si una réplica es inaccesible, otro nodo acepta la escritura.',
  'Remove from cart': 'Quitar del carrito',
  'Removes an item from a shopping cart through this node. A concurrent write can bring the item back.':
    'Quita un artículo a través de este nodo. Una escritura concurrente puede hacer que reaparezca.',
  'Adds these nodes to the ring through the given node. They receive the carts in their key ranges.':
    'Añade estos nodos al anillo a través del indicado. Reciben los carritos de sus rangos de claves.',
  'Removes these nodes from the ring. They hand off their carts and then stop.':
    'Quita estos nodos del anillo. Traspasan sus carritos y se detienen.',
  'Remove from ring': 'Sacar del anillo',
  'Permanently removes dead nodes from the ring, and other nodes take over their carts. A crash alone does not change the ring.':
    'Quita nodos muertos de forma permanente, y otros asumen sus carritos. Una caída por sí sola no cambia el anillo.',
  'stores the cart “lunch”': 'guarda el carrito «lunch»',
  'holds a hint for the cart': 'guarda un hint del carrito',
  'Gossiped heartbeats': 'Latidos por gossip',
  'Each node increments its heartbeat counter and gossips all the counters it knows. A node whose counter stops increasing is declared dead.':
    'Cada nodo incrementa su contador de latidos y propaga todos los que conoce. Si un contador deja de subir, su nodo se declara muerto.',
  "How long a node's counter can stay unchanged before the node is declared dead. Counters arrive indirectly, so short timeouts cause false positives.":
    'Cuánto puede seguir igual un contador antes de declarar muerto a su nodo. Los contadores llegan indirectamente, así que un valor bajo causa falsos positivos.',
  'Phi threshold': 'Umbral de φ',
  'Each node exchanges cluster state with a random peer every second. A phi accrual failure detector marks silent nodes down.':
    'Cada nodo intercambia el estado del clúster con otro al azar cada segundo. Un detector phi accrual marca como caídos a los que no responden.',
  'Find replicas': 'Buscar réplicas',
  'Lists the replicas of a key (default: “lunch”) according to this node, and when it last heard from each.':
    'Lista las réplicas de una clave (por defecto, «lunch») según este nodo, con su último latido.',
  'Starts these nodes with the given node as their only seed node, and they take over part of the ring. Running nodes only change their seed node.':
    'Arranca estos nodos con el indicado como único nodo semilla, y asumen parte del anillo. Los nodos en marcha solo cambian de nodo semilla.',
  'These nodes announce their shutdown and then stop, for example before an upgrade. They keep their data.':
    'Estos nodos anuncian su apagado y se detienen, por ejemplo antes de cambiar de versión. Conservan sus datos.',
  'These nodes stream their data to other nodes and leave the cluster permanently. This takes about a minute by default. Leaving fewer nodes than replicas needs “force”.':
    'Estos nodos entregan sus claves y se van para siempre. Tarda un minuto. Dejar menos nodos que réplicas requiere «force».',
  'Remove node': 'Quitar el nodo',
  'Removes dead nodes from the ring. The remaining nodes take over their token ranges.':
    'Quita nodos muertos del anillo. Los demás asumen sus rangos de tokens.',
  'seed nodes': 'nodos semilla',
  'other members': 'otros miembros',
  'joining nodes': 'nodos que se unen',
  'The suspicion level φ at which a peer is marked down. 8 corresponds to a silence of 18.4 mean heartbeat intervals, and 12 to 27.6.':
    'El nivel de sospecha φ con el que un nodo se marca como caído. 8 equivale a 18,4 intervalos medios entre latidos, y 12 a 27,6.',
  'Initial interval': 'Intervalo inicial',
  'The heartbeat interval that the failure detector assumes until it has measured one.':
    'El intervalo entre latidos que supone el detector de fallos hasta medir uno.',
  'Maximum interval': 'Intervalo máximo',
  'The failure detector ignores heartbeat intervals longer than this. Higher values slow detection in large clusters, where heartbeats arrive indirectly.':
    'El detector de fallos ignora los intervalos más largos. Un valor mayor retrasa la detección en clústeres grandes.',
  'Since 4.1.8 and 5.0.3, a node sends its whole state to any peer that is behind on it. 5.0.0 to 5.0.6 count every heartbeat interval by default, so each pause slows later detection.':
    'Desde 4.1.8 y 5.0.3, un nodo envía todo su estado a cualquier otro que lo tenga atrasado. De 5.0.0 a 5.0.6 cuentan por defecto todos los intervalos entre latidos, así que cada pausa retrasa las detecciones siguientes.',
  'How long the failure detectors have been collecting heartbeats when the run starts. A young cluster adapts faster, because its mean rests on fewer intervals.':
    'Cuánto tiempo llevan los detectores de fallos recogiendo latidos al empezar la ejecución. Un clúster joven se adapta antes, porque su media se basa en menos intervalos.',
  'Request timeout': 'Espera de una petición',
  'How long a node waits for the reply to an echo. A peer is marked up only if it replies in time.':
    'Cuánto espera un nodo la respuesta a un eco. El otro solo se marca como activo si responde a tiempo.',
  'TCP connect timeout': 'Espera de conexión TCP',
  'How long a node tries to open a connection before it waits a second and starts over. 0 leaves the limit to Linux, but only in the simulator: Cassandra refuses it.':
    'Cuánto tiempo intenta un nodo abrir una conexión antes de esperar un segundo y volver a empezar. 0 deja el límite a Linux, pero solo en el simulador: Cassandra lo rechaza.',
  'TCP user timeout': 'Espera de usuario de TCP',
  'How long sent data can stay unacknowledged before a node closes the connection and opens a new one. 0 leaves the limit to Linux: about 15 minutes.':
    'Cuánto pueden seguir sin confirmar los datos enviados antes de que un nodo cierre la conexión y abra otra. 0 deja el límite a Linux: unos 15 minutos.',
  'Maximum local pause': 'Pausa local máxima',
  'After a local pause longer than this (such as garbage collection), a node temporarily stops marking peers down.':
    'Tras una pausa local más larga (como una recolección de basura), el nodo deja temporalmente de marcar a otros como caídos.',
  'The number of seed nodes, starting from node 1. New nodes contact them first, and all nodes occasionally gossip with them.':
    'El número de nodos semilla, desde el nodo 1. Los nodos nuevos los contactan primero, y los demás de vez en cuando.',
  'Ring delay': 'Espera del anillo',
  'How long a node waits for gossip to spread before it completes a join, leave or removal. A removed node is ignored for twice this time.':
    'Cuánto espera un nodo a que se propague una entrada, salida o retirada. Un nodo retirado se ignora el doble de tiempo.',
  'How long a node keeps running after it announces a graceful shutdown.':
    'Cuánto sigue en marcha un nodo tras anunciar su apagado.',
  'Seed nodes': 'Nodos semilla',
  'Shutdown delay': 'Retardo de apagado',
  Drain: 'Vaciar y detener',
  Decommission: 'Retirar',
  Assassinate: 'Quitar a la fuerza',
  'timeout: use a fixed timeout. normal and exponential: use phi accrual with that distribution of heartbeat intervals. Normal suits direct heartbeats; exponential suits gossiped ones.':
    'timeout: tiempo de espera fijo. normal y exponential: phi accrual con esa distribución de intervalos. normal sirve para latidos directos; exponential, para gossip.',
  'The suspicion level φ at which a node is declared dead. At 1, the estimated chance of a false positive is 1 in 10; at 8, it is 1 in 100 million.':
    'El nivel de sospecha φ con el que un nodo se declara muerto. Con 1, el riesgo estimado de falso positivo es de 1 entre 10; con 8, de 1 entre 100 millones.',
  'Added to cart “#”: #': 'Añadido al carrito «#»: ~',
  'Removed from cart “#”: #': 'Quitado del carrito «#»: ~',
  'The cart “#” holds #': 'El carrito «#» contiene ~',
  'The cart “#” holds # (merged from # versions)': 'El carrito «#» contiene ~ (fusión de # versiones)',
  'Quorum not reached for cart “#” (replies: #)': 'Sin cuórum para el carrito «#» (respuestas: #)',
  'Unknown item “#”. Stores have a fixed list of items: #.':
    'Artículo desconocido «#». Los almacenes tienen una lista fija de artículos: #.',
  'Nodes gossip a ring that assigns keys to nodes, and one node, the claimant, coordinates changes to it. Updates spread along self-healing broadcast trees (Plumtree).':
    'El gossip propaga el anillo que asigna claves a nodos, y el claimant coordina sus cambios. Las actualizaciones viajan por árboles de difusión que se autorreparan (Plumtree).',
  'The Riak model supports up to # nodes, not #.': 'El modelo de Riak admite hasta # nodos, no #.',
  Partitions: 'Particiones',
  'Replica spacing': 'Separación',
  Read: 'Leer',
  'The number of equal partitions in the ring, fixed when the cluster is created. Plan for about ten per node.':
    'El número de particiones iguales del anillo, fijado al crear el clúster. Calcula unas diez por nodo.',
  'The number of consecutive partitions that should belong to different nodes, so that replicas do not share a node.':
    'Cuántas particiones consecutivas deben pertenecer a nodos distintos para que las réplicas no compartan nodo.',
  'The maximum number of ring gossip messages a node sends in ten seconds. Further messages are skipped.':
    'El máximo de mensajes de anillo que envía un nodo en diez segundos. Los demás se omiten.',
  'Announcement interval': 'Tiempo entre avisos',
  'How often a node announces that it is serving requests. After a network partition heals, peers can take this long to send it requests again.':
    'Cada cuánto anuncia un nodo que atiende peticiones. Tras una partición de red, puede tardar este tiempo en volver a recibirlas.',
  'Tick time': 'Tiempo de tic',
  'How long a peer can be silent before its connection is closed, give or take 25%. If only the process crashes, peers notice immediately.':
    'Cuánto puede callar un nodo antes de cerrar su conexión (±25 %). Si solo cae el proceso, se detecta de inmediato.',
  'Idle time before handoff': 'Inactividad antes del traspaso',
  'Transfer limit': 'Traspasos a la vez',
  'The number of partitions a node hands off concurrently when the ring changes.':
    'Cuántas particiones entrega un nodo al mismo tiempo cuando cambia el anillo.',
  'How often a node compares one partition with another replica.':
    'Cada cuánto compara un nodo una partición con otro que tiene copias de ella.',
  'Writes a value to a key (default: “lunch”). This node forwards the write to all replicas. The last writer wins.':
    'Escribe un valor en una clave (por defecto, «lunch»). Este nodo lo reenvía a todas las réplicas. Gana la última escritura.',
  'These nodes compare Merkle trees with the other replicas of their data and exchange any differences.':
    'Estos nodos comparan árboles de Merkle con las otras réplicas e intercambian las diferencias.',
  'The number of nodes that store each key.': 'Cuántos nodos tienen cada clave.',
  'Consistency level': 'Nivel de consistencia',
  'How many replicas must respond to a request: one, a quorum (a majority) or all. A quorum read sees every completed quorum write.':
    'Cuántas réplicas deben responder: una, un cuórum (la mayoría) o todas. Una lectura con cuórum ve toda escritura completada con cuórum.',
  'Cannot achieve consistency level # (replicas alive: #, required: #)':
    'No se alcanza el nivel de consistencia # (réplicas vivas: #, necesarias: #)',
  'Operation timed out: # of # replicas responded': 'Operation timed out: han respondido # de # réplicas',
  'Replication factor': 'Factor de replicación',
  Repair: 'Reparar',
  'Write a value': 'Escribir un valor',
  'Writes a value to a key (default: “lunch”) through this node. It replaces the versions the client has read; concurrent versions become siblings.':
    'Escribe un valor en una clave (por defecto, «lunch»). Sustituye a las versiones leídas; las concurrentes se conservan como versiones hermanas.',
  'Reads a key through this node.': 'Un cliente de este nodo lee lo que hay guardado bajo una clave.',
  'Stage join': 'Planear la entrada',
  'These nodes join the cluster through the given node. They own no partitions until the plan is committed.':
    'Estos nodos se unen a través del indicado. No reciben particiones hasta que se confirma el plan.',
  'Stage leave': 'Planear la salida',
  'Once the plan is committed, these nodes hand off their partitions and leave.':
    'Al confirmar el plan, estos nodos traspasan sus particiones y salen.',
  'Stage removal': 'Planear la retirada',
  'Once the plan is committed, these nodes are removed without handoff. Their data is restored from the remaining replicas.':
    'Al confirmar el plan, estos nodos se quitan sin traspaso. Sus datos se restauran desde las otras réplicas.',
  'Commit plan': 'Confirmar el plan',
  'Applies all staged changes. Every member must have seen the current ring, so a crashed member blocks the commit until it is marked down.':
    'Aplica los cambios planeados. Todos los miembros deben conocer el anillo actual; uno caído lo impide hasta que se marca como tal.',
  'Mark as down': 'Marcar como caído',
  'Lets ring changes proceed without these nodes. They keep their partitions and rejoin when they restart.':
    'Los demás ya no tienen que esperar a estos nodos para que cambie el anillo. Conservan sus claves y vuelven a entrar cuando regresan.',
  claimant: 'claimant',
  'joining or leaving nodes': 'nodos que entran o se van',
  'Expected a name after “item” or “#”, as in “put 2 item pizza # lunch”.':
    'Qué y dónde van detrás de «item» y «#», como en «put 2 item pizza # lunch».',
  'Stored under “#”: #': 'Guardado en «#»: ~',
  'Value of “#”: #': 'Valor de «#»: ~',
  'Value of “#” (# siblings): #': 'Valor de «#» (# versiones hermanas): ~',
  'Key “#” not found': 'No hay nada guardado en «#»',
  'Too few replicas are available for “#”': 'Hay muy pocos nodos en marcha para «#»',
  'The request for “#” timed out after a minute': 'Sin respuesta sobre «#» en un minuto',
  'Plan committed: # of # partitions will move.': 'Plan confirmado: se moverán # de # particiones.',
  'Cannot commit until these nodes have seen the ring: #.': 'Todavía no: estos nodos no han visto el anillo: #.',
  'There are no staged changes.': 'No hay nada planeado.',
  'The claimant, node #, is down.': 'El claimant, el nodo #, está caído.',
  'This node is not the claimant.': 'Este nodo no es el claimant.',
  'Node # is not a member of the cluster.': 'El nodo # no es miembro del clúster.',
  'Node # is the claimant. Mark it as down first so that another node takes over.':
    'El nodo # es el claimant. Márcalo primero como caído para que otro lo sustituya.',
  'Node # is already leaving.': 'El nodo # ya se está yendo.',
  'This is the only member.': 'Es el único miembro.',
  'Node # is up.': 'El nodo # está en marcha.',
  'This node is already a member of a cluster.': 'Este nodo ya es miembro de un clúster.',
  'a name or an address': 'un nombre o una dirección',
  'Actually running': 'Se ejecuta en realidad',
  'Age of the answer': 'Antigüedad de la respuesta',
  'on nodes #': 'en los nodos #',
  'This protocol does not support deletion.': 'Este protocolo no admite borrados.',
  'Mean heartbeat interval': 'Intervalo medio entre latidos',
  'Last answer': 'Última respuesta',
  'Request rate': 'Tasa de peticiones',
  'Unreachable peers': 'Nodos inaccesibles',
  'Failure detector': 'Detector de fallos',
  'Client requests': 'Peticiones de clientes',
  'Known masters': 'Maestros conocidos',
  'update #': 'actualización #',
  'Gossip limit': 'Límite de gossip',
  'Staged: node # will leave when the plan is committed.': 'Planeado: el nodo # saldrá al confirmar el plan.',
  'Staged: node # will be removed when the plan is committed.': 'Planeado: el nodo # se quitará al confirmar el plan.',
};
