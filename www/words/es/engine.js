/** The engine's text in Spanish, keyed by the English text. `#` stands for a number or a name. */
export default {
  spread: 'difusión',
  stop: 'parar',
  repair: 'reparación',
  state: 'datos',
  network: 'red',
  clock: 'reloj',
  machine: 'máquina',
  detector: 'quién está vivo',
  timing: 'tiempos',
  catalog: 'catálogo',
  'Rumor mongering': 'Rumores (rumor mongering)',
  'Nodes tell hot news to random neighbors until they lose interest (Demers et al. 1987).':
    'Los nodos cuentan noticias calientes a vecinos al azar hasta que pierden el interés (Demers y otros 1987).',
  Mode: 'Modo',
  'push: tell. pull: ask. push-pull: both in one contact. Push is fast at first, pull at the end.':
    'push: contar. pull: preguntar. push-pull: ambas en un contacto. Push es rápido al principio, pull al final.',
  'How many random neighbors a node contacts each interval. More is faster, and more is told twice.':
    'A cuántos vecinos al azar contacta un nodo en cada intervalo. Más es más rápido, y se repite más.',
  'Stop rule': 'Regla para parar',
  'never. counter: after k useless contacts. coin: with chance 1/k after each. sends: after k sends. retransmit: after k·⌈log10(n+1)⌉ sends. heard: after having been told k times.':
    'never: nunca. counter: tras k contactos inútiles. coin: tras cada uno, con probabilidad 1/k. sends: tras k envíos. retransmit: tras k·⌈log10(n+1)⌉ envíos. heard: tras haberlo oído k veces.',
  "The stop rule's number. Larger leaves fewer nodes out and costs more messages.":
    'El número de la regla para parar. Mayor deja fuera a menos nodos y cuesta más mensajes.',
  Feedback: 'Respuesta',
  'Whether counter and coin count only contacts that already knew (true), or every contact, blind (false).':
    'Si counter y coin cuentan solo los contactos que ya lo sabían (true) o todos, a ciegas (false).',
  'Counter reset': 'Reiniciar el contador',
  'Whether a contact that needed the update sets the counter back to zero.':
    'Si un contacto que necesitaba la noticia pone el contador a cero.',
  'Connection limit': 'Límite de contactos',
  'How many contacts a node takes between two of its own turns; 0 is no limit.':
    'Cuántos contactos acepta un nodo entre dos turnos propios; 0 es sin límite.',
  Hunting: 'Seguir buscando',
  'How many other peers a node tries in one turn when it is refused.':
    'A cuántos otros prueba un nodo en un turno cuando lo rechazan.',
  'Anti-entropy': 'Antientropía',
  'Nodes also compare everything they have with a random neighbor every so often. It heals what was missed, for certain, and costs bytes all the time.':
    'Los nodos comparan además todo lo que tienen con un vecino al azar de vez en cuando. Cura con seguridad lo que se perdió, y cuesta bytes todo el tiempo.',
  'Repair every': 'Comparar cada',
  'How long a node waits between two comparisons. Shorter heals sooner and costs more.':
    'Cuánto espera un nodo entre dos comparaciones. Menos cura antes y cuesta más.',
  'Repair direction': 'Sentido de la reparación',
  'In which direction differences are repaired.': 'En qué sentido se reparan las diferencias.',
  Compare: 'Comparación',
  'full: send everything. versions: send what you have by name, then what differs. merkle: compare hashes, from one for everything down to what differs: cheapest where little does, but it takes more messages.':
    'full: enviar todo. versions: primero nombres y versiones, luego lo que falta. merkle: comparar hashes, de uno para todo hasta la diferencia: lo más barato si poco es distinto, pero con más mensajes.',
  Budget: 'Presupuesto',
  'The most updates that one message of a comparison carries; 0 is no limit. Less takes more rounds to catch up.':
    'Cuántas entradas lleva como mucho un mensaje al comparar; 0 es sin límite. Menos necesita más rondas.',
  Order: 'Orden',
  "Which updates go first when the budget does not suffice, with versions or merkle. precise: the newest or oldest written, which takes longer digests. scuttle: each writer's lowest versions, a few of each (breadth) or all of one (depth).":
    'Qué va primero cuando no alcanza el presupuesto, con versions o merkle. precise: lo más nuevo o lo más viejo. scuttle: las versiones más bajas de cada autor, unas pocas de cada uno (breadth) o todas las de uno (depth).',
  'Merkle branching': 'Ramas de Merkle',
  'How many children each cell of the Merkle tree has. More makes fewer steps, and more hashes in each.':
    'Cuántos hijos tiene cada celda del árbol de Merkle. Más da menos pasos, y más hashes en cada uno.',
  'Merkle depth': 'Profundidad de Merkle',
  'How many levels the Merkle tree has below its root. More makes smaller buckets, and one more message each.':
    'Cuántos niveles tiene el árbol de Merkle bajo la raíz. Más da cubos más pequeños, y un mensaje más por nivel.',
  'Merge rule': 'Regla para juntar',
  "What a node's value is when several have written. newest: only versions. last-writer: the latest timestamp. union: a set that grows. counter: a sum. or-set: a set with removal. siblings: both, side by side. tombstones: each writer's own value, which it may delete.":
    'Qué valor tiene un nodo cuando han escrito varios. newest: solo versiones. last-writer: la última marca de tiempo. union: un conjunto que crece. counter: una suma. or-set: un conjunto del que se puede quitar. siblings: ambos, lado a lado. tombstones: cada autor tiene su valor, y puede borrarlo.',
  'Grace period': 'Plazo',
  'How long nodes remember that something was deleted, under tombstones. A node that is away for longer brings it back.':
    'Cuánto recuerdan los nodos que algo se borró, con tombstones. Quien falta más tiempo lo trae de vuelta.',
  'Bytes per value': 'Bytes por valor',
  'How many bytes each update carries besides its name.': 'Cuántos bytes lleva cada entrada además de su nombre.',
  Interval: 'Intervalo',
  'How long a node waits between two rounds of gossip. Longer is slower and cheaper in proportion.':
    'Cuánto espera un nodo entre dos rondas. Más es más lento y más barato en proporción.',
  Clock: 'Reloj',
  "timers: every node by itself, at a random phase. poisson: at random times. rounds: all at once, judged by the state at the round's start. sweep: one after the other, in a new order each round.":
    'timers: cada nodo por su cuenta, en una fase al azar. poisson: en momentos al azar. rounds: todos a la vez, según el estado al empezar la ronda. sweep: uno tras otro, en un orden nuevo cada ronda.',
  Latency: 'Latencia',
  'How long a message travels. Longer or more varied delays let news overtake each other.':
    'Cuánto tarda un mensaje. Más, o más variada, deja que unas noticias adelanten a otras.',
  'Between zones': 'Entre zonas',
  'How much longer a message travels from one zone to another; it needs zones. The command delay gives a single pair of zones, or of nodes, a latency of its own instead.':
    'Cuánto más tarda un mensaje de una zona a otra; hacen falta zonas. La orden delay da su propia latencia a una sola pareja de zonas o de nodos.',
  Loss: 'Pérdida',
  'The chance that a message is lost; under round clocks, that a contact fails.':
    'La probabilidad de que se pierda un mensaje; con reloj de rondas, de que falle un contacto.',
  Duplication: 'Duplicación',
  'The chance that a message arrives twice, each copy with its own delay. Needs a clock of timers.':
    'La probabilidad de que un mensaje llegue dos veces, cada copia con su retraso. Necesita el reloj timers.',
  'Handling time': 'Tiempo de trabajo',
  'How long a node works on each message, and on each piece that it puts aside; the next one waits. 0ms: no time at all.':
    'Cuánto trabaja un nodo en cada mensaje; el siguiente espera. 0ms: nada de tiempo.',
  Inbox: 'Buzón',
  'How many messages may wait to be read at a node, and how many pieces in each of its heaps of what it has put aside; what comes beyond that is dropped.':
    'Cuántos mensajes pueden esperar en un nodo; lo que llega de más se descarta.',
  'Drop from a full inbox': 'Descartar con el buzón lleno',
  'newest: what comes is dropped. oldest: what has waited longest is dropped for it.':
    'newest: se descarta lo que llega. oldest: se descarta lo que más ha esperado.',
  'Link capacity': 'Capacidad del enlace',
  "Bytes per second that a node's link carries in each direction; 0 is no limit.":
    'Bytes por segundo que lleva el enlace de un nodo en cada sentido; 0 es sin límite.',
  'Link buffer': 'Cola del enlace',
  "Bytes that may wait for a node's link in each direction; a datagram that comes beyond that is dropped.":
    'Bytes que pueden esperar al enlace de un nodo en cada sentido; un datagrama de más se descarta.',
  Zones: 'Zonas',
  'How many zones (datacenters) the nodes are spread over, in blocks of equal size.':
    'En cuántas zonas (centros de datos) se reparten los nodos, en bloques iguales.',
  Checksums: 'Sumas de control',
  'Whether a message in which a bit has flipped is recognized and sent again. Without, it is believed.':
    'Si un mensaje con un bit cambiado se reconoce y se envía otra vez. Sin ellas, se cree.',
  news: 'noticias',
  answer: 'respuesta',
  'Nodes compare all they have with a random neighbor, and repair what differs (Demers et al. 1987).':
    'Los nodos comparan todo lo que tienen con un vecino al azar, y reparan lo que difiere (Demers y otros 1987).',
  'push: show what you have. pull: ask for it. push-pull: both. Pull and push-pull end far faster than push.':
    'push: mostrar lo que tienes. pull: pedirlo. push-pull: ambas. Pull y push-pull terminan mucho antes que push.',
  'Keys per writer': 'Claves por autor',
  'How many keys each node writes. With one, a write replaces the one before; with more, versions 6 and 7 are two entries. More make replicas larger.':
    'Cuántas claves escribe cada nodo. Con una, lo nuevo sustituye a lo anterior; con más, las versiones 6 y 7 son dos entradas. Más hace las copias más grandes.',
  Preload: 'Precargar',
  'Whether all replicas begin with every key of every writer, so that what is new is a small part of what there is.':
    'Si todas las copias empiezan con todas las claves de todos los autores, de modo que lo nuevo es una parte pequeña.',
  'Direct mail': 'Correo directo',
  'Who writes something tells each neighbor once; nobody passes it on (Demers et al. 1987).':
    'Quien escribe algo se lo dice una vez a cada vecino; nadie lo pasa (Demers y otros 1987).',
  'Central master': 'Un jefe central',
  'Everybody polls node 1 every interval, and writes go there first: simple, and only as strong as node 1.':
    'Todos preguntan al nodo 1 en cada intervalo, y lo que se escribe va primero allí: simple, y tan fuerte como el nodo 1.',
  'master: everybody asks it': 'jefe: todos le preguntan',
  'asks the master': 'pregunta al jefe',
  'Heartbeats to all': 'Latidos a todos',
  'Every node tells each neighbor that it lives; who is silent for too long is taken for dead.':
    'Cada nodo dice a cada vecino que está vivo; quien calla demasiado cuenta como muerto.',
  Timeout: 'Espera',
  'After how long a silence a node is taken for dead. Shorter finds crashes sooner, and takes more of the living for dead.':
    'Tras cuánto silencio se da por muerto a un nodo. Menos detecta antes las caídas, y da por muertos a más vivos.',
  'Members probe each other, suspect who is silent, and gossip who is alive (Das, Gupta, Motivala 2002), as memberlist, Serf and Consul run it with Lifeguard.':
    'Los miembros se prueban unos a otros, sospechan de quien calla y se cuentan quién está vivo (Das, Gupta, Motivala 2002), como lo hacen memberlist, Serf y Consul con Lifeguard.',
  Profile: 'Perfil',
  "memberlist's constants for one network: lan, wan (slower, more patient) or local (one machine). Knobs at 0 take theirs from here.":
    'Las constantes de memberlist para una red: lan, wan (más lenta y paciente) o local (una máquina). Los ajustes a 0 toman su valor de aquí.',
  "plain: who does not answer is dead, SWIM's first version. suspicion: it may refute. lifeguard: with confirmations, local health and buddy as well. Each part has a switch of its own, which turns it off.":
    'plain: quien no contesta está muerto, la primera versión de SWIM. suspicion: puede protestar. lifeguard: además con confirmaciones, salud propia y aviso. Cada parte tiene su interruptor.',
  Suspicion: 'Sospecha',
  'Whether who does not answer is only suspected at first and may refute. Off: dead at once, as in the simplest SWIM.':
    'Si de quien no contesta solo se sospecha al principio y puede protestar. Apagado: muerto enseguida, como en el SWIM más simple.',
  Confirmations: 'Confirmaciones',
  'Lifeguard: whether suspicion lasts long at first, and each independent accuser shortens it. Off: always the shortest.':
    'Lifeguard: si la sospecha dura mucho al principio y cada acusador independiente la acorta. Apagado: siempre la más corta.',
  'Local health': 'Salud propia',
  'Lifeguard: whether a node that misses answers trusts itself less and waits longer for others.':
    'Lifeguard: si un nodo al que le faltan respuestas se fía menos de sí mismo y espera más.',
  Buddy: 'Aviso',
  'Lifeguard: whether a ping to a suspect tells it that it is suspected, so that it can refute at once.':
    'Lifeguard: si la llamada a un sospechoso le dice que lo es, para que pueda protestar enseguida.',
  'Indirect probes': 'Pruebas indirectas',
  'Whether others are asked to ping who did not answer. Off: every lost ping is a failed probe.':
    'Si se pide a otros que llamen a quien no contesta. Apagado: cada llamada perdida es una prueba fallida.',
  'TCP fallback': 'Recurso a TCP',
  'Whether who does not answer is also pinged over TCP, so that loss of datagrams alone makes nobody suspect.':
    'Si a quien no contesta se lo llama también por TCP, de modo que perder datagramas no baste para sospechar.',
  'Probe order': 'Orden de las pruebas',
  'round-robin: all in turn, in an order that is reshuffled each time round, so that nobody waits long. random: any, each time.':
    'round-robin: todos por turno, en un orden que se baraja en cada vuelta, para que nadie espere mucho. random: cualquiera cada vez.',
  Formed: 'Ya formado',
  'Whether all know each other at the start. Off: all know only themselves, and join through node 1.':
    'Si todos se conocen al principio. Apagado: cada uno se conoce solo a sí mismo, y entra por el nodo 1.',
  Absent: 'Ausentes',
  'How many nodes, the last ones, are not there at the start: nobody knows them until they join. Node 1 is always there.':
    'Cuántos nodos, los últimos, no están al principio: nadie los conoce hasta que entran. El nodo 1 está siempre.',
  Contacts: 'Contactos',
  "Through how many nodes, the first ones, a process that starts again can join; 0 is all. Few have to tell their whole state to everybody who comes back. A Consul agent that has its disk knows all (Serf's snapshot).":
    'Por cuántos nodos, los primeros, puede entrar quien arranca de nuevo; 0 es por todos. Si son pocos, tienen que contar todo su estado a cada uno que vuelve. Un agente de Consul con su disco los conoce a todos (el snapshot de Serf).',
  'Probe interval': 'Prueba cada',
  'How often a node probes another. Longer is cheaper, and finds the dead later in proportion.':
    'Cada cuánto prueba un nodo a otro. Más es más barato, y encuentra a los muertos más tarde en proporción.',
  'Probe timeout': 'Espera de la prueba',
  'How long a node waits for an answer before it asks others. Should be longer than nearly every round trip.':
    'Cuánto espera un nodo una respuesta antes de preguntar a otros. Debería ser más que casi cualquier ida y vuelta.',
  'Indirect checks': 'A cuántos se pregunta',
  'How many others are asked. More excuse more lost messages.':
    'A cuántos otros se pregunta. Más disculpan más mensajes perdidos.',
  'TCP timeout': 'Espera por TCP',
  'How long a joining node waits for an answer before it tries another.':
    'Cuánto espera un nodo que entra antes de probar con otro.',
  'Suspicion multiplier': 'Factor de la sospecha',
  'Suspicion lasts at least this times log10(n) probe intervals. More finds the dead later and the living dead less often.':
    'La sospecha dura al menos este número por log10(n) intervalos de prueba. Más encuentra más tarde a los muertos y da menos veces por muertos a los vivos.',
  'Suspicion maximum': 'Máximo de la sospecha',
  'With confirmations, suspicion lasts at most this times the shortest.':
    'Con confirmaciones, la sospecha dura como mucho este número por la más corta.',
  'Health multiplier': 'Factor de la salud',
  'How far local health can stretch a probe, in intervals.':
    'Hasta dónde puede alargar la salud propia una prueba, en intervalos.',
  'Gossip ticks': 'Envíos propios',
  'Whether nodes also send news by themselves. Off: news only rides on probes, as in the SWIM paper.':
    'Si los nodos también envían noticias por su cuenta. Apagado: solo viajan con las pruebas, como en el artículo de SWIM.',
  'Gossip interval': 'Envíos cada',
  'How often a node that has news sends it. Longer is slower and cheaper.':
    'Cada cuánto envía sus noticias un nodo que las tiene. Más es más lento y más barato.',
  'To how many others a node with news sends it each time.': 'A cuántos otros las envía cada vez un nodo con noticias.',
  'Gossip to the dead': 'Noticias a los muertos',
  'How long the dead still get news, so that they can refute; then they are forgotten.':
    'Cuánto siguen recibiendo noticias los muertos, para que puedan protestar; luego se los olvida.',
  'Retransmit multiplier': 'Factor de repetición',
  'Each node sends each piece of news this times ⌈log10(n+1)⌉ times. More is surer and costs more bytes.':
    'Cada nodo envía cada noticia este número por ⌈log10(n+1)⌉ veces. Más es más seguro y cuesta más bytes.',
  'Packet bytes': 'Bytes por paquete',
  'How large a datagram may become. Less needs more packets for many news.':
    'Cuánto puede crecer un datagrama. Menos necesita más paquetes para muchas noticias.',
  'Push/pull': 'Intercambio completo',
  'Whether nodes now and then swap everything they believe with a random other, over TCP.':
    'Si los nodos intercambian de vez en cuando todo lo que creen con otro al azar, por TCP.',
  'Push/pull interval': 'Intercambio cada',
  'How often, in clusters up to 32; larger ones do it more rarely.':
    'Cada cuánto, en clústeres de hasta 32; los más grandes lo hacen menos.',
  'Started over': 'Arranque repartido en',
  "Over how long the members were started that are there from the beginning. Each one's timers count from its start: who was started together probes, and seeks the failed, at the same moments.":
    'En cuánto tiempo se arrancaron los miembros que están desde el principio. Los relojes de cada uno cuentan desde su arranque: quienes arrancaron juntos sondean, y buscan a los caídos, en el mismo instante.',
  Model: 'Modelo',
  'measured: timed as real agents were. early: as the workshop ran memberlist until December 2026, for links from then. There all begin a round of probes at the same moment, and a goodbye waits for the next tick.':
    'measured: con los tiempos medidos en agentes reales. early: como esta página simulaba memberlist hasta diciembre de 2026, para los enlaces de entonces. Ahí todos empiezan una ronda de sondeos en el mismo instante, y una despedida espera al siguiente compás.',
  Compression: 'Compresión',
  'Metadata bytes': 'Bytes sobre sí mismo',
  'How much every member says of itself. More makes news of the living and every push/pull larger.':
    'Cuánto dice cada miembro de sí mismo. Más hace más grandes las noticias de los vivos y cada intercambio.',
  'Bytes per broadcast': 'Bytes por difusión',
  'How many bytes each user broadcast carries.': 'Cuántos bytes lleva cada difusión de un usuario.',
  alive: 'vivo',
  Join: 'Unir',
  'These nodes start and know only the one; if they run already, they get in touch with it.':
    'Estos nodos arrancan y solo conocen a ese; si ya están en marcha, se ponen en contacto con él.',
  Leave: 'Despedir',
  'These nodes say that they go, then stop. Nobody takes them for dead.':
    'Estos nodos dicen que se van, y se paran. Nadie los da por muertos.',
  'SWIM as memberlist runs it, with members that leave told from members that fail, user events, and the failed sought again.':
    'SWIM como lo ejecuta memberlist, distinguiendo a quien se va de quien se cae, con sucesos de usuario, y buscando otra vez a los caídos.',
  'Reconnect interval': 'Buscar cada',
  'How often the failed are sought. Shorter heals a long split sooner.':
    'Cada cuánto se busca a los caídos. Menos cura antes una división larga.',
  'Reconnect timeout': 'Buscar como mucho',
  'After how long the failed are given up and forgotten.': 'Tras cuánto tiempo se abandona y se olvida a los caídos.',
  'Tombstone timeout': 'Plazo de las lápidas',
  'After how long those who left are forgotten. Shorter may let an old message bring one back.':
    'Tras cuánto tiempo se olvida a quienes se fueron. Menos puede dejar que un mensaje viejo traiga a alguno de vuelta.',
  'Force leave': 'Dar de baja',
  'An operator at the second declares that the first, which crashed, have left; with “prune”, all forget them.':
    'Alguien declara en el segundo que los primeros, que se cayeron, se han ido; con «prune», todos los olvidan.',
  'Serf pools in datacenters (zones), joined by a WAN pool of servers; a catalog says which services run where, and any agent can be asked.':
    'Grupos de Serf en centros de datos (zonas), unidos por un grupo WAN de servidores; un catálogo dice qué servicios hay y dónde, y se puede preguntar a cualquier agente.',
  Servers: 'Servidores',
  'How many agents of each datacenter, the first, are servers: they hold the catalog and form the WAN pool. More outlive more crashes; without most of them nothing can be registered.':
    'Cuántos agentes de cada centro de datos, los primeros, son servidores: llevan el catálogo y forman el grupo WAN. Más resisten más caídas; sin la mayoría no se puede registrar nada.',
  Services: 'Servicios',
  'How many services there are; node n runs number (n - 1) mod this + 1.':
    'Cuántos servicios hay; el nodo n ejecuta el número (n - 1) mod este + 1.',
  there: 'ahí',
  Ask: 'Preguntar',
  'Each of these nodes finds out where that service runs, in its own zone or another.':
    'Cada uno de estos nodos averigua dónde está ese servicio, en su zona o en otra.',
  server: 'servidor',
  client: 'cliente',
  'Full mesh': 'Todos con todos',
  'Everybody knows everybody.': 'Todos conocen a todos.',
  Ring: 'Anillo',
  'Each node knows the two beside it.': 'Cada nodo conoce a los dos que tiene al lado.',
  Line: 'Línea',
  'A ring that is cut open: news crawls from end to end.':
    'Un anillo cortado: las noticias se arrastran de punta a punta.',
  Star: 'Estrella',
  'Everybody knows node 1 and nobody else.': 'Todos conocen al nodo 1 y a nadie más.',
  Grid: 'Cuadrícula',
  'Each node knows those above, below, left and right.':
    'Cada nodo conoce a los de arriba, abajo, izquierda y derecha.',
  Tree: 'Árbol',
  'Each node knows its parent and its two children.': 'Cada nodo conoce a su padre y a sus dos hijos.',
  Random: 'Al azar',
  'Each node picks a few others at random; both ends know each other.':
    'Cada nodo elige a unos pocos al azar; los dos extremos se conocen.',
  'By hand': 'A mano',
  'Neighbor lists written out, node by node.': 'Listas de vecinos escritas, nodo por nodo.',
  Events: 'Sucesos',
  'Timers fired and messages arrived.': 'Despertadores que sonaron y mensajes que llegaron.',
  'Messages sent': 'Mensajes enviados',
  'Messages sent, of every kind.': 'Mensajes enviados, de todo tipo.',
  'Bytes sent': 'Bytes enviados',
  'Bytes sent, headers included.': 'Bytes enviados, cabeceras incluidas.',
  'Bytes per node and second': 'Bytes por nodo y segundo',
  'Bytes sent per node and simulated second.': 'Bytes enviados por nodo y segundo simulado.',
  'Messages lost': 'Mensajes perdidos',
  'Messages lost on the way.': 'Mensajes perdidos por el camino.',
  'Messages that reached nobody': 'Mensajes que no llegaron a nadie',
  'Messages that found the target down or no road open.': 'Mensajes cuyo destino estaba muerto o aislado.',
  'Update messages per node': 'Mensajes con noticias por nodo',
  "Messages that tell an update, per node: Demers' m.": 'Mensajes que cuentan una noticia, por nodo: la m de Demers.',
  'Redundant share of messages': 'Parte de mensajes de sobra',
  'Of the messages that told an update and arrived, the share that told nothing new.':
    'De los mensajes con noticias que llegaron, la parte que no contó nada nuevo.',
  'How often a node is told': 'Cuántas veces se lo cuentan a un nodo',
  'Messages that told an update and arrived, per node.': 'Mensajes con noticias que llegaron, por nodo.',
  'Deepest inbox': 'Buzón más lleno',
  'The most messages that ever waited at one node; 0 while handling takes no time.':
    'El máximo de mensajes que esperaron en un nodo; 0 mientras trabajar no lleve tiempo.',
  'Share that knows in the end': 'Parte que lo sabe al final',
  'Living nodes that know, on average over the updates.': 'Nodos vivos que lo saben, de media entre las noticias.',
  'Share that never hears (residue)': 'Parte que no lo oye nunca (residuo)',
  "Living nodes that do not know: 1 − informed, Demers' s.":
    'Nodos vivos que no lo saben: 1 − informados, la s de Demers.',
  'Mean delay until a node hears': 'Tiempo medio hasta que un nodo lo oye',
  "From the writing of an update to a node's first hearing, on average.":
    'Desde que se escribe una noticia hasta que un nodo la oye por primera vez, de media.',
  'Mean delay, each needed message counted': 'Tiempo medio, contando cada mensaje necesario',
  "The same, each needed message counted: Demers' printed t_ave of Table 1.":
    'Lo mismo, contando cada mensaje necesario: el t_ave de la tabla 1 de Demers.',
  'Delay until the last node hears': 'Tiempo hasta que lo oye el último',
  "From the writing of an update to its last first hearing: Demers' t_last.":
    'Desde que se escribe una noticia hasta la última primera vez que se oye: el t_last de Demers.',
  'Time until all know': 'Tiempo hasta que todos lo saben',
  'Until every living node had every update for good; nothing if that never came.':
    'Hasta que cada nodo vivo tuvo cada noticia para siempre; nada si eso no llegó.',
  'Crash until the first notices': 'De la caída a que lo note el primero',
  'From a crash to the first that takes the node for dead, on average.':
    'De una caída al primero que da por muerto al nodo, de media.',
  'Crash until half notice': 'De la caída a que lo note la mitad',
  'The same, until half of the living do.': 'Lo mismo, hasta que lo hace la mitad de los vivos.',
  'Crash until all notice': 'De la caída a que lo noten todos',
  'The same, until all of the living do; nothing if one never did.':
    'Lo mismo, hasta que lo hacen todos los vivos; nada si alguno no lo hizo nunca.',
  'Living nodes taken for dead': 'Vivos dados por muertos',
  'Living nodes that some living node took for dead.': 'Nodos vivos que algún nodo vivo dio por muertos.',
  'False verdicts of death': 'Falsas sentencias de muerte',
  'How often a living node came to take a living one for dead.':
    'Cuántas veces un nodo vivo dio por muerto a otro vivo.',
  'Mean staleness in the end': 'Atraso medio al final',
  'How long what a living node holds of a writer has been out of date, 0 if it is not, on average over both.':
    'Cuánto lleva anticuado lo que un nodo vivo tiene de un autor, 0 si no lo está, de media entre ambos.',
  'Crash until all accept queries again': 'Caída hasta que todos vuelven a aceptar consultas',
  'Crash until the first suspicion': 'Caída hasta la primera sospecha',
  'Crash until the first takeover': 'Caída hasta el primer relevo',
  'Crash until the first verdict': 'Caída hasta el primer veredicto',
  'From the first crash until a node has taken the place of another.':
    'Desde la primera caída hasta que un nodo ocupa el lugar de otro.',
  'From the first crash until no living node refuses its clients any more; nothing if none did.':
    'Desde la primera caída hasta que ningún nodo vivo rechaza ya a sus clientes; nada si ninguno lo hizo.',
  'From the first crash until somebody suspects a crashed node.':
    'Desde la primera caída hasta que alguien sospecha de un nodo caído.',
  'From the first crash until somebody takes a crashed node for dead.':
    'Desde la primera caída hasta que alguien da por muerto a un nodo caído.',
  'How long a message travels.': 'Cuánto tarda un mensaje en llegar.',
  'Pings per node and second': 'Pings por nodo y segundo',
  'Pings sent per node and simulated second.': 'Pings enviados por nodo y segundo simulado.',
  slots: 'ranuras',
  'Migration barrier': 'Límite de migración',
  'A master that has more replicas than this gives one to a master that has lost its last.':
    'Un maestro con más réplicas que estas cede una al que ha perdido la última.',
  'Of how many of a hundred nodes each ping and pong tells, but of three at least. Who is suspected is always in it.':
    'De cuántos nodos de cada cien habla cada ping y cada pong, aunque al menos de tres. Los sospechosos van siempre.',
  Version: 'Versión',
  'Staleness in the end, 95th percentile': 'Atraso al final, percentil 95',
  'The same: nineteen of twenty pairs of living node and writer are no staler.':
    'Lo mismo: diecinueve de cada veinte parejas de nodo vivo y autor no van más atrasadas.',
  'Worst staleness in the end': 'Peor atraso al final',
  'The same: the stalest pair of living node and writer.': 'Lo mismo: la pareja más atrasada.',
  'Pieces that found no room': 'Trozos que no cabían',
  'Pieces of messages that a node had no room to keep for later.':
    'Trozos de mensajes que un nodo no tuvo sitio para guardar.',
  'Longest time at one link': 'Más tiempo en un enlace',
  "The longest that a message took through one node's link.":
    'Lo máximo que tardó un mensaje en pasar por el enlace de un nodo.',
  'Nodes up in the end': 'Nodos en marcha al final',
  'Nodes that are up at the end.': 'Nodos que están en marcha al final.',
  'Simulated time': 'Tiempo simulado',
  'Simulated time at the end.': 'Tiempo simulado al final.',
  'Your own program': 'Tu propio programa',
  'Every node runs the same small Python program, which you write.':
    'Cada nodo ejecuta el mismo pequeño programa en Python, y lo escribes tú.',
  'How often on_tick() is called.': 'Cada cuánto se llama a on_tick().',
  'something that may be new': 'algo que puede ser nuevo',
  'anything else': 'todo lo demás',
  'Read anew': 'Leer de nuevo',
  'Each of these nodes reads this number instead of its own; without one, any from 0 to 999.':
    'Cada uno de estos nodos lee este número en vez del suyo; si no se indica, uno cualquiera de 0 a 999.',
  'Push-sum': 'Push-sum',
  'Nodes find the average of all their readings by giving half of what they have to each other (Kempe et al. 2003).':
    'Los nodos hallan la media de todas sus lecturas dándose unos a otros la mitad de lo que tienen (Kempe et al. 2003).',
  'estimate still moves': 'la estimación aún cambia',
  'estimate stands still': 'la estimación ya no cambia',
  Digits: 'Cifras',
  'A node has found the average when three messages in a row leave so many digits as they are. More take longer in proportion.':
    'Un nodo ha hallado la media cuando tres mensajes seguidos dejan igual tantas cifras. Más cifras tardan más, en proporción.',
  Cube: 'Cubo',
  'A grid of three dimensions: also those before and behind.':
    'Una cuadrícula de tres dimensiones: también los de delante y detrás.',
  'Imperfect grid': 'Cuadrícula imperfecta',
  'A grid where each node also picks one other at random; both ends know each other.':
    'Una cuadrícula en la que cada nodo elige además otro al azar; ambos se conocen.',
  'Imperfect cube': 'Cubo imperfecto',
  'The same of a cube.': 'Lo mismo con un cubo.',
  rounds: 'rondas',
  seconds: 'segundos',
  'rounds or seconds': 'rondas o segundos',
  'You: #': 'Tú: #',
  'Node # went down': 'El nodo # se ha caído',
  'Node # went down by its own fault: #': 'El nodo # se ha caído por un fallo propio: #',
  'Node # has left': 'El nodo # se ha marchado',
  'Node # started, and knows only node #': 'El nodo # ha arrancado y solo conoce al nodo #',
  'Node # started again with what its disk holds': 'El nodo # ha vuelto a arrancar con lo que guarda su disco',
  'Node # started again with an empty disk': 'El nodo # ha vuelto a arrancar con el disco vacío',
  'Node # no longer remembers the deletion #': 'El nodo # ya no recuerda el borrado #',
  'Node # says: #': 'El nodo # dice: #',
  'MOVED # to node #': 'MOVED # al nodo #',
  'Slot # is served here: the client has its answer': 'El slot # se sirve aquí: el cliente tiene su respuesta',
  'CLUSTERDOWN The cluster is down: #': 'CLUSTERDOWN The cluster is down: #',
  'CLUSTERDOWN Hash slot not served: its master is dead, and nobody has taken over':
    'CLUSTERDOWN Hash slot not served: su maestro está muerto y nadie ha tomado el relevo',
  '# of # masters answer this node, and it takes more than half to replace one':
    'solo # de # maestros responden a este nodo, y para reemplazar a uno hace falta más de la mitad',
  'it was away, and first listens who has its slots now':
    'estuvo ausente y primero escucha quién tiene ahora sus slots',
  'some slots have no living master': 'algunos slots no tienen ningún maestro vivo',
  'ERR You should send CLUSTER FAILOVER to a replica: this is a master, and has nobody to take over from':
    'ERR You should send CLUSTER FAILOVER to a replica: este es un maestro y no tiene a quién relevar',
  "ERR Master is down or failed, please use CLUSTER FAILOVER FORCE: it can't say what it wrote last":
    'ERR Master is down or failed, please use CLUSTER FAILOVER FORCE: no puede decir qué escribió por último',
  'ERR Slot is already busy: some of these slots are its own':
    'ERR Slot is already busy: algunos de estos slots ya son suyos',
  'ERR Please use SETSLOT only with masters: a replica copies slots, and serves none':
    'ERR Please use SETSLOT only with masters: una réplica copia slots y no sirve ninguno',
  'ERR Unknown node: this one has never met it, or has forgotten it':
    'ERR Unknown node: este nunca lo ha conocido, o lo ha olvidado',
  "ERR I tried hard but I can't forget myself... The others can":
    "ERR I tried hard but I can't forget myself... Los demás sí pueden",
  "ERR Can't forget my master! This replica copies from it": "ERR Can't forget my master! Esta réplica copia de él",
  'Node # answers its clients again': 'El nodo # vuelve a responder a sus clientes',
  'Node # refuses its clients': 'El nodo # rechaza a sus clientes',
  'Node # takes over # #–# from node #, by # votes of #':
    'El nodo # toma el relevo en # #–# del nodo #, con # votos de #',
  'A client asks node # for a key at #': 'Un cliente pide al nodo # una clave del lugar #',
  'Node # takes over from node #, by # votes of #': 'El nodo # toma el relevo del nodo #, con # votos de #',
  '#, and the first to say so': '#, el primero en decirlo',
  'Node # #: its own finding': 'El nodo # #: lo ha notado él mismo',
  'Node # #: node # said so': 'El nodo # #: se lo dijo el nodo #',
  'has forgotten node #': 'ha olvidado al nodo #',
  'takes node # for alive': 'da por vivo al nodo #',
  'suspects node #': 'sospecha del nodo #',
  'takes node # for #': 'da al nodo # por #',
  'knows that node # has left': 'sabe que el nodo # se ha marchado',
  'Node # wrote #': 'El nodo # ha escrito #',
  'Node # heard # from node #': 'El nodo # ha oído # del nodo #',
  'Node # got # from node # by anti-entropy': 'El nodo # ha recibido # del nodo # por la antientropía',
  '# from node # to node # #': '# del nodo # al nodo #: #',
  'told something new': 'algo nuevo',
  'told nothing new': 'nada nuevo',
  arrived: 'ha llegado',
  'was lost': 'se ha perdido',
  'found nobody: the node is down': 'no había nadie: el nodo está caído',
  'found no open road': 'no había ningún camino abierto',
  'was turned away': 'rechazado',
  '# must be #, not “#”.': '#: aquí va #, no «#».',
  '# Did you mean “#”?': '# ¿Querías decir «#»?',
  '# can only be set before a run starts; begin a new run with it.':
    '# solo se puede ajustar antes de empezar; comienza una prueba nueva con ese valor.',
  'Random neighbors must be from 1 to # for # nodes, not #.': 'Vecinos al azar: de 1 a # con # nodos, no #.',
  'There is no topology “#”; there are #.': 'No hay ninguna topología «#»; hay #.',
  'The neighbor lists name node #; nodes are numbered 1 to #.':
    'Las listas de vecinos nombran el nodo #; los nodos van del 1 al #.',
  'Node # has two neighbor lists; write one.': 'El nodo # tiene dos listas de vecinos; escribe una.',
  'Node # cannot be its own neighbor.': 'El nodo # no puede ser su propio vecino.',
  'The topology “#” does not read; write for example “ring”, “random 4” or “lists 1:2,3 2:1 3:1”.':
    'La topología «#» no se entiende; escribe por ejemplo «ring», «random 4» o «lists 1:2,3 2:1 3:1».',
  'Heartbeats to everybody are for up to # nodes, not #.':
    'Los latidos a todos son para # nodos como mucho, no para #.',
  'In a Redis Cluster everybody is connected with everybody: it is for up to # nodes here, not #.':
    'En un Redis Cluster todos están conectados con todos: aquí es para # nodos como mucho, no para #.',
  'Fanout must be from 1 to # with # nodes, not #.': 'Fanout: de 1 a # con # nodos, no #.',
  "SWIM's members all know each other: it runs on the topology mesh only.":
    'En SWIM todos los miembros se conocen: solo funciona con la topología mesh.',
  'Full views of more than # members do not fit into memory.':
    'Las listas completas de más de # miembros no caben en la memoria.',
  'This must be at least 1ms, or 0ms to take it from the profile.':
    'Aquí va 1ms como mínimo, o 0ms para tomar el valor del perfil.',
  '# replicas of # entries each are too many to begin with; take fewer nodes or keys.':
    '# copias de # entradas cada una son demasiadas para empezar; toma menos nodos o claves.',
  'Merkle branching to the power of depth must be at most 2^20, not #.':
    'La ramificación de Merkle elevada a la profundidad puede ser 2^20 como mucho, no #.',
  'Under a round clock contacts take no time; for this, begin a new run with the clock “timers”.':
    'Con el reloj de rondas los contactos no tardan nada; para esto, comienza una prueba nueva con el reloj «timers».',
  'This took too long, and was called off.': 'Tardaba demasiado y se ha cancelado.',
  'The engine broke down at this, and was started again.': 'El motor ha fallado con esto y se ha vuelto a arrancar.',
  dead: 'muerto',
  unreachable: 'inaccesible',
  'Everybody tells of everybody: for up to # nodes, not #.':
    'Todos hablan de todos: para # nodos como máximo, no para #.',
  "Cassandra's gossip tells everybody of everybody: it is for up to # nodes here, not #.":
    'En Cassandra todos hablan de todos: aquí es para # nodos como máximo, no para #.',
  'In Dynamo every node knows every other: it is for up to # nodes here, not #.':
    'En Dynamo cada nodo conoce a todos: aquí es para # nodos como máximo, no para #.',
  down: 'caído',
  failed: 'caído',
  'The page runs # to # nodes, not #; the command line runs more.':
    'La página admite de # a # nodos, no #; la línea de comandos admite más.',
  'one of #': 'uno de #',
  'a whole number from # to #': 'un número entero de # a #',
  'true or false': 'true o false (sí o no)',
  'a share from # to #': 'una proporción de # a #',
  'a time from # to #, such as # or #': 'un tiempo de # a #, como # o #',
  'a delay up to #, such as #, #, exp(#) or lognormal(#,#)':
    'un retraso de hasta #, como #, #, exp(#) o lognormal(#,#)',
  Meet: 'Presentarse',
  'CLUSTER MEET: these nodes ask the other to take them in. Who does not run is started first, as a new node.':
    'CLUSTER MEET: estos nodos piden al otro que los acoja. El que no está en marcha arranca antes, como nodo nuevo.',
  Forget: 'Olvidar',
  'CLUSTER FORGET: the others strike these nodes off their lists. Give it at all others within a minute, or gossip brings them back.':
    'CLUSTER FORGET: los demás tachan estos nodos de sus listas. Hazlo en todos en menos de un minuto, o el cotilleo los trae de vuelta.',
  'Take over': 'Tomar el relevo',
  "CLUSTER FAILOVER: this replica changes places with its master, without loss. With “force” it does not wait for the master's word.":
    'CLUSTER FAILOVER: esta réplica cambia de sitio con su maestro, sin pérdidas. Con «force» no espera la palabra del maestro.',
  'Move slots here': 'Traer slots aquí',
  "This master takes over these slots, such as 0-99, or a hundred of another's, at a new epoch; then everybody hears of it.":
    'Este maestro toma estos slots, como 0-99, o cien de otro, en una época nueva; después se enteran todos.',
  'Get a key': 'Pedir una clave',
  'A client asks this node for a key, or for “lunch”. Who does not serve its slot says MOVED and to whom, and the client goes there.':
    'Un cliente pide a este nodo una clave, o «lunch». El que no sirve su slot dice MOVED y a quién, y el cliente va allí.',
  'Node timeout': 'Tiempo de espera',
  'How long a node may be silent before the others suspect it. Shorter finds crashes sooner, and costs more pings.':
    'Cuánto puede callar un nodo antes de que los demás sospechen de él. Más corto detecta antes los fallos y cuesta más pings.',
  Masters: 'Maestros',
  'How many nodes, the first ones, serve keys; the rest are their replicas. More than there are nodes counts as all. 0: as many as have the wished number of replicas.':
    'Cuántos nodos, los primeros, sirven claves; el resto son sus réplicas. Más de los que hay cuenta como todos. 0: tantos como puedan tener las réplicas deseadas.',
  Replicas: 'Réplicas',
  'How many replicas each master has, unless the number of masters is given.':
    'Cuántas réplicas tiene cada maestro, si no se indica el número de maestros.',
  'Validity of replicas': 'Validez de las réplicas',
  'Gossip in a ping': 'Gossip en un ping',
  'A replica that has not heard from its master for so many timeouts, and 10 s, does not stand for election. 0: it always does.':
    'Una réplica que lleva tantos tiempos de espera, y 10 s, sin oír a su maestro no se presenta a la elección. 0: siempre.',
  'No failover': 'Sin relevo',
  'Replicas take over only by order.': 'Las réplicas solo toman el relevo si se les ordena.',
  'All slots or none': 'Todos los slots o ninguno',
  'Whether every node refuses its clients as long as any slot has no living master.':
    'Si cada nodo rechaza a sus clientes mientras algún slot no tenga un maestro vivo.',
  'Masters serve shares of the keys. A majority of them says who has failed, and elects a replica to take over.':
    'Los maestros sirven partes de las claves. Su mayoría dice quién ha fallado y elige a una réplica para el relevo.',
  'masters, who serve slots': 'maestros, que sirven slots',
  replicas: 'réplicas',
  'masters without slots': 'maestros sin slots',
  "Shopping carts that can always be written. Nodes gossip who belongs to the ring; who keeps a cart follows from that. (Amazon's DynamoDB is another system, without gossip.)":
    'Carritos en los que siempre se puede meter algo. Los nodos se cuentan quién pertenece al anillo; de ahí se sigue quién guarda cada carrito. (DynamoDB, de Amazon, es otro sistema, sin gossip.)',
  'N: copies': 'N: copias',
  'How many nodes are to have each key: the first ones on the way around the ring.':
    'Cuántos nodos deben tener cada clave: los primeros en la vuelta al anillo.',
  'R: answers to a read': 'R: respuestas al leer',
  'How many of the N must answer before a customer sees the cart; more than N counts as N. With R + W > N, somebody who reads has met what was written.':
    'Cuántos de los N deben responder antes de que un cliente vea el carrito; más de N cuenta como N. Si R + W > N, quien lee encuentra lo último que se escribió.',
  'W: answers to a write': 'W: respuestas al escribir',
  'How many of the N must have written it down before a customer is told that it is done; more than N counts as N.':
    'Cuántos de los N deben haberlo anotado antes de que el cliente sepa que está hecho; más de N cuenta como N.',
  'Tokens per node': 'Tokens por nodo',
  'At how many places of the ring each node stands. More share the keys more evenly.':
    'En cuántos puntos del anillo está cada nodo. Con más, las claves se reparten mejor.',
  'How many nodes, the first ones, all know from the start. Without any, nodes that were started apart may never hear of each other.':
    'Cuántos nodos, los primeros, conocen todos desde el principio. Sin ninguno, nodos que empezaron por separado quizá nunca sepan unos de otros.',
  'Time between exchanges': 'Tiempo entre intercambios',
  'How often each node compares with one other, chosen at random, who belongs to the ring.':
    'Cada cuánto compara cada nodo con otro, elegido al azar, quién pertenece al anillo.',
  'After how long without an answer a node takes another for unreachable, and asks the next on the ring instead.':
    'Cuánto espera un nodo una respuesta antes de dar al otro por inalcanzable y preguntar al siguiente del anillo.',
  'Time between retries': 'Tiempo entre reintentos',
  'How often a node asks again those that did not answer, and hands over what it has kept for others.':
    'Cada cuánto vuelve un nodo a preguntar a quienes no respondieron y entrega lo que guardaba para otros.',
  'Time between comparisons': 'Tiempo entre comparaciones',
  'How often a node compares one range of its keys with another node that has them, by Merkle tree.':
    'Cada cuánto compara un nodo un rango de sus claves con otro que también las tiene, mediante un árbol de Merkle.',
  'How many requests each node gets from customers every second, to a thousand carts. Only who is asked finds out who is down.':
    'Cuántas peticiones de clientes recibe cada nodo por segundo, para mil carritos. Solo quien recibe preguntas descubre quién ha caído.',
  'Look into the cart': 'Mirar el carrito',
  'A customer asks this node what is in the shopping cart, “lunch” unless another is named.':
    'Un cliente pregunta a este nodo qué hay en el carrito; en «lunch», si no se nombra otro.',
  'Put into the cart': 'Meter en el carrito',
  'A customer of this node puts something into the shopping cart. That is never refused, as long as anybody can write it down.':
    'Un cliente de este nodo mete algo en el carrito. Nunca se rechaza, mientras alguien pueda anotarlo.',
  'Take out of the cart': 'Sacar del carrito',
  'A customer of this node takes something out again. If somebody else changes the cart meanwhile, it may come back.':
    'Un cliente de este nodo vuelve a sacar algo. Si mientras tanto otro cambia el carrito, puede reaparecer.',
  'An operator takes these nodes into the ring, through the other. They get the carts that are theirs now.':
    'Un administrador incorpora estos nodos al anillo a través del otro. Reciben los carritos que ahora son suyos.',
  'An operator takes these nodes out of the ring. They hand over their carts, then stop.':
    'Un administrador saca estos nodos del anillo. Entregan sus carritos y se detienen.',
  'Take out of the ring': 'Sacar del anillo',
  'An operator says at another node that these will not come back. Others get their carts. Without this, a crash changes nothing in the ring.':
    'Un administrador dice en otro nodo que estos no volverán. Otros reciben sus carritos. Sin eso, una caída no cambia nada en el anillo.',
  'keeps the cart “lunch”': 'guarda el carrito «lunch»',
  'keeps it for another': 'lo guarda para otro',
  'Gossiped heartbeats': 'Latidos por gossip',
  'Each node counts its heartbeats and gossips the highest counts that it has heard; whose count stands still is taken for dead.':
    'Cada nodo cuenta sus latidos y pasa las cuentas más altas que ha oído; si la cuenta de un nodo se detiene, se lo da por muerto.',
  'After how long without a higher count a node is taken for dead. Counts take detours: too short, and the living seem dead.':
    'Tras cuánto tiempo sin una cuenta más alta se da por muerto a un nodo. Las cuentas dan rodeos: si el plazo es corto, los vivos parecen muertos.',
  'Threshold of φ': 'Umbral de φ',
  'Each second every node compares with another what it knows of all; who is silent for improbably long counts as down.':
    'Cada segundo, cada nodo compara con otro lo que sabe de todos; quien calla un tiempo improbable cuenta como caído.',
  'Who has a key?': '¿Quién tiene una clave?',
  'This node says who has the copies of a key, or of “lunch”, as far as it knows, and when it last heard of them.':
    'Este nodo dice quién tiene las copias de una clave, o de «lunch», hasta donde sabe, y cuándo supo de ellos por última vez.',
  'These nodes start with that one as their only seed, and take over a share of the keys. If they run already, it becomes their seed.':
    'Estos nodos arrancan con aquel como única semilla y asumen una parte de las claves. Si ya funcionan, pasa a ser su semilla.',
  'These nodes say that they stop, then they do, as before an upgrade. They keep their keys.':
    'Estos nodos avisan de que se detienen y luego lo hacen, como antes de una actualización. Conservan sus claves.',
  'These nodes hand over their keys and leave for good. It takes a minute.':
    'Estos nodos entregan sus claves y se van para siempre. Tarda un minuto.',
  'Remove node': 'Quitar el nodo',
  'The other declares that these nodes, which are down, are no longer members; the rest take over their keys.':
    'El otro declara que estos nodos caídos ya no son miembros; los demás asumen sus claves.',
  'seeds, whom new nodes ask': 'semillas, a las que preguntan los nuevos',
  'other members': 'otros miembros',
  'nodes that take over their share': 'nodos que asumen su parte',
  'How improbable a silence must be before a node is taken for down. 8 comes to 18.4 times the mean gap between its heartbeats, 12 to 27.6.':
    'Cuán improbable debe ser un silencio para dar un nodo por caído. 8 equivale a 18,4 veces el intervalo medio entre sus latidos; 12, a 27,6.',
  'First interval': 'Primer intervalo',
  "What a node takes for the gap between another's heartbeats as long as it has seen only one.":
    'Qué intervalo entre latidos supone un nodo de otro mientras solo ha visto uno.',
  'Longest interval': 'Intervalo más largo',
  'Longer gaps are not counted. In large clusters heartbeats take detours: if all gaps count, crashes are noticed later.':
    'Los intervalos más largos no cuentan. En clústeres grandes los latidos dan rodeos: si todos cuentan, las caídas se notan más tarde.',
  'Longest pause': 'Pausa más larga',
  'Who has stood still for longer, as in a garbage collection, takes nobody for down for as long: the others were not silent, it was deaf.':
    'Quien ha estado parado más tiempo, como al recolectar basura, no da a nadie por caído durante otro tanto: no callaban los demás, estaba sordo.',
  "How many nodes, the first ones, stand in everybody's list of seeds: new nodes ask them, and all gossip with them now and then.":
    'Cuántos nodos, los primeros, están en la lista de semillas de todos: las nuevas máquinas les preguntan, y todos hablan con ellas de vez en cuando.',
  'At how many places of the ring a node begins a range of keys that it has. More share the keys more evenly.':
    'En cuántos puntos del anillo empieza un rango de claves de un nodo. Con más, las claves se reparten mejor.',
  'Ring delay': 'Espera del anillo',
  'How long a node waits before it joins, leaves or removes another, so that all have heard of it; who was removed is ignored for twice as long.':
    'Cuánto espera un nodo antes de unirse, irse o quitar a otro, para que todos se enteren; a los quitados se los ignora el doble.',
  'How long a node that is stopped in good order goes on, so that its word reaches all.':
    'Cuánto sigue funcionando un nodo que se detiene en orden, para que su aviso llegue a todos.',
  Seeds: 'Semillas',
  Tokens: 'Tokens',
  Goodbye: 'Despedida',
  Drain: 'Vaciar y detener',
  Decommission: 'Retirar',
  Assassinate: 'Declarar muerto',
  'timeout: whose count stands still for so long is dead. Else φ decides, from the rhythm so far: normal fits heartbeats that come directly, exponential those that take detours.':
    'timeout: si la cuenta de un nodo se detiene tanto tiempo, está muerto. Si no, decide φ según el ritmo hasta ahora: normal va bien con latidos directos; exponential, con los que dan rodeos.',
  'With φ: how unlikely it must be that a higher count still comes. 1: one in ten; 8: one in a hundred million.':
    'Con φ: cuán improbable debe ser que aún llegue una cuenta más alta. 1: una entre diez; 8: una entre cien millones.',
  'Put into the cart “#”: #': 'Metido en el carrito «#»: #',
  'Taken out of the cart “#”: #': 'Sacado del carrito «#»: #',
  'The cart “#” holds #': 'En el carrito «#» hay: #',
  'The cart “#” holds #: all of # versions': 'En el carrito «#» hay: #; todo lo de # versiones',
  'Too few nodes have answered for the cart “#”: #': 'Han respondido muy pocos nodos por el carrito «#»: #',
  'The shop has no “#”. It has #.': 'La tienda no tiene «#». Tiene #.',
  'All have the ring, which says who owns which keys; one node changes it, once all have seen it. News travel by trees that mend themselves.':
    'Todos tienen el anillo, que dice de quién es cada clave; un nodo lo cambia cuando todos lo han visto. Las noticias viajan por árboles que se reparan solos.',
  'In Riak everybody is connected with everybody: it is for up to # nodes here, not #.':
    'En Riak todos están conectados con todos: aquí es para # nodos como máximo, no para #.',
  Partitions: 'Particiones',
  Spacing: 'Separación',
  Read: 'Leer',
  'Into how many equal parts the ring of keys is cut. That is chosen when a cluster begins: some ten for each node that it may come to have.':
    'En cuántas partes iguales se corta el anillo de claves. Se elige al crear el clúster: unas diez por cada nodo que pueda llegar a tener.',
  'How many of the N must answer before a client is told; more than N counts as N. With R + W > N, who reads has met what was written.':
    'Cuántos de los N deben responder antes de contestar al cliente; más de N cuenta como N. Si R + W > N, quien lee encuentra lo último que se escribió.',
  'Of so many neighboring partitions each is to belong to another node, so that copies lie apart.':
    'De tantas particiones vecinas, cada una debe ser de otro nodo, para que las copias estén separadas.',
  'How many copies of the ring a node may push in ten seconds. What it has to say beyond that, it keeps to itself.':
    'Cuántas veces puede enviar un nodo el anillo en diez segundos. Lo que tenga que decir de más, se lo calla.',
  'Time between reports': 'Tiempo entre avisos',
  'How often a node says to all that it serves requests. After a cut has healed, it may take so long until others send it some again.':
    'Cada cuánto dice un nodo a todos que atiende peticiones. Tras repararse un corte, puede pasar ese tiempo hasta que le vuelvan a enviar alguna.',
  'Tick time': 'Tiempo de tic',
  'How long a machine must be silent until its connections count as broken: a quarter more or less. If only the process ends, all know at once.':
    'Cuánto debe callar una máquina hasta dar por rotas sus conexiones: un cuarto más o menos. Si solo termina el proceso, todos lo saben al instante.',
  'Rest before handoff': 'Reposo antes de devolver',
  'Transfers at a time': 'Traspasos a la vez',
  'How many partitions a node hands over at the same time, when the ring changes.':
    'Cuántas particiones entrega un nodo al mismo tiempo cuando cambia el anillo.',
  'How often a node compares one partition with one of the others that have copies of it.':
    'Cada cuánto compara un nodo una partición con otro que tiene copias de ella.',
  'A client writes something under a key, “lunch” unless another is named; this node sends it to all who have the key. The latest write counts.':
    'Un cliente escribe algo bajo una clave, «lunch» si no se nombra otra; este nodo lo envía a todos los que la tienen. Cuenta lo último que se escribió.',
  'These nodes compare their keys with all who have the same ones, by Merkle trees, and both take what they lack.':
    'Estos nodos comparan sus claves con todos los que tienen las mismas, mediante árboles de Merkle, y ambos toman lo que les falta.',
  'How many nodes have each key.': 'Cuántos nodos tienen cada clave.',
  Consistency: 'Consistencia',
  'How many of them must answer a client: one, a quorum (more than half), or all. After a quorum has written, every quorum reads it.':
    'Cuántos de ellos deben responder a un cliente: uno, un quórum (más de la mitad) o todos. Lo que escribió un quórum lo lee cualquier quórum.',
  'Cannot achieve consistency level #: # replicas are up, and # must answer':
    'Cannot achieve consistency level #: # réplicas están en marcha y # deben responder',
  'Operation timed out: # of # replicas have answered': 'Operation timed out: han respondido # de # réplicas',
  Copies: 'Copias',
  Repair: 'Reparar',
  'Store something': 'Guardar algo',
  'A client of this node stores something under a key, “lunch” unless another is named. It replaces what the client has read there; what it has not seen stays beside it.':
    'Un cliente de este nodo guarda algo bajo una clave, «lunch» si no se nombra otra. Sustituye lo que el cliente ha leído ahí; lo que no ha visto queda al lado.',
  'A client of this node reads what is stored under a key.':
    'Un cliente de este nodo lee lo que hay guardado bajo una clave.',
  'Plan to join': 'Planear la entrada',
  'These nodes get to know the cluster, through the other. They have no keys until the plan begins.':
    'Estos nodos conocen el clúster a través del otro. No tienen claves hasta que empieza el plan.',
  'Plan to leave': 'Planear la salida',
  'These nodes are to hand over their keys and go, once the plan begins.':
    'Estos nodos deben entregar sus claves e irse cuando empiece el plan.',
  'Plan to remove': 'Planear la retirada',
  'These nodes will not come back. Once the plan begins, others take over their keys, from the copies that are left.':
    'Estos nodos no volverán. Cuando empiece el plan, otros asumen sus claves a partir de las copias que quedan.',
  'Begin the plan': 'Empezar el plan',
  'All that was planned begins at once. For that, every member must have seen the ring: one that has crashed holds it up, until it is marked down.':
    'Todo lo planeado empieza a la vez. Para eso, todos los miembros deben haber visto el anillo: uno caído lo bloquea hasta que se lo marca como caído.',
  'Mark as down': 'Marcar como caído',
  'The others need not wait for these nodes any more before the ring changes. They keep their keys, and are let in again when they are back.':
    'Los demás ya no tienen que esperar a estos nodos para que cambie el anillo. Conservan sus claves y vuelven a entrar cuando regresan.',
  'decides who owns what': 'decide de quién es qué',
  'nodes that join or leave': 'nodos que entran o se van',
  'What and where stand behind “item” and “#”, as in “put 2 item pizza # lunch”.':
    'Qué y dónde van detrás de «item» y «#», como en «put 2 item pizza # lunch».',
  'Stored under “#”: #': 'Guardado en «#»: #',
  'Under “#” is: #': 'En «#» hay: #',
  'Under “#” are # siblings: #': 'En «#» hay # valores a la vez: #',
  'Nothing is stored under “#”': 'No hay nada guardado en «#»',
  'Too few nodes are up for “#”': 'Hay muy pocos nodos en marcha para «#»',
  'No answer about “#” within a minute': 'Sin respuesta sobre «#» en un minuto',
  'Planned: node # is to leave. Nothing happens until the plan begins.':
    'Planeado: el nodo # debe irse. No pasa nada hasta que empiece el plan.',
  'Planned: node # is to be removed. Nothing happens until the plan begins.':
    'Planeado: se quitará el nodo #. No pasa nada hasta que empiece el plan.',
  'The plan begins: # of # partitions move.': 'Empieza el plan: se mudan # de # particiones.',
  'Not yet: these nodes have not seen the ring: #.': 'Todavía no: estos nodos no han visto el anillo: #.',
  'Nothing is planned.': 'No hay nada planeado.',
  'Node # decides about the ring, and is down.': 'El nodo # decide sobre el anillo, y está caído.',
  'This node does not decide about the ring.': 'Este nodo no decide sobre el anillo.',
  'Node # is no member of the cluster.': 'El nodo # no es miembro del clúster.',
  'Node # decides about the ring: mark it as down first, and another will.':
    'El nodo # decide sobre el anillo: márcalo antes como caído y decidirá otro.',
  'Node # is already leaving.': 'El nodo # ya se está yendo.',
  'This is the only member.': 'Es el único miembro.',
  'Node # is up.': 'El nodo # está en marcha.',
  'This node is a member of a cluster already.': 'Este nodo ya es miembro de un clúster.',
  'a name or an address': 'un nombre o una dirección',
  'for joining only': 'solo para unirse',
  'for leaving only': 'solo para irse',
  'for coming back only': 'solo para volver',
  'for healing a split only': 'solo para reparar una división',
  'for members with a new address only': 'solo para miembros con una dirección nueva',
  'for sending notifications, not for gossip': 'para enviar avisos, no para gossip',
  'for the ring, not for gossip': 'para el anillo, no para gossip',
  'for clients, not for gossip': 'para los clientes, no para gossip',
  'for moving replicas only': 'solo para mudar réplicas',
  'for finding faults only': 'solo para buscar fallos',
  'a secret, not read': 'un secreto, no se lee',
  'connections open at once here': 'aquí las conexiones se abren al instante',
  'encryption takes no time here': 'aquí cifrar no lleva tiempo',
  'inboxes do not fill in a calm cluster': 'en un clúster tranquilo los buzones no se llenan',
  'nothing is compressed here': 'aquí no se comprime nada',
  'here all compress as LZW does': 'aquí todos comprimen como LZW',
  '#: no release of # has it yet, only #.': '#: ninguna versión de # lo tiene todavía, solo #.',
  'This is TOML, which none of these programs reads: write a block as name { … } or name: instead of [name].':
    'Esto es TOML, que ninguno de estos programas lee: escribe un bloque como name { … } o name: en vez de [name].',
  'disks do not fail here': 'aquí no fallan los discos',
  'nobody orders a failover here': 'aquí nadie ordena un relevo',
  'Consul’s pool between datacenters': 'El grupo de Consul entre centros de datos',
  'Line # does not read as #.': 'La línea # no es #.',
  'The text ends too early.': 'El texto acaba demasiado pronto.',
  'it belongs to #': 'pertenece a #',
  'Line # cannot be read: #.': 'La línea # no se puede leer: #.',
  '# What could be read counts.': '# Cuenta lo que se pudo leer.',
  'the engine takes # only; # was taken': 'aquí solo vale #; se usó #',
  'YAML takes no tabs at the beginning of a line: write blanks':
    'YAML no admite tabuladores al principio de una línea, solo espacios',
  'This text has # bytes. Paste only the part about gossip.':
    'Este texto tiene # bytes. Pega solo la parte sobre gossip.',
  'Nothing in this text is about gossip. Paste for example #.':
    'Nada en este texto trata de gossip. Pega, por ejemplo: #.',
  'Consul’s gossip_lan, Alertmanager’s --cluster flags, MetalLB’s MEMBERLIST_ variables, the memberlist block of Mimir, Loki or Tempo, a redis.conf or a cassandra.yaml':
    'gossip_lan de Consul, las opciones --cluster de Alertmanager, las variables MEMBERLIST_ de MetalLB, el bloque memberlist de Mimir, Loki o Tempo, un redis.conf o un cassandra.yaml',
  '“#” is no length of time, such as 500ms or 1m30s': '«#» no es una duración como 500ms o 1m30s',
  'a simulation with 0 would say nothing; the product’s own value was taken':
    'con 0 una simulación no diría nada; vale el valor del producto',
  'the engine takes # only; the product’s own value was taken': 'aquí solo vale #; se usó el valor del producto',
  '#: a probe’s timeout (#) is not below its interval (#). memberlist gives a probe up after one interval, so whoever is asked to try as well answers too late.':
    '#: la espera de una prueba (#) no es menor que su intervalo (#). memberlist abandona una prueba tras un intervalo, así que quien deba intentarlo también responde demasiado tarde.',
};
