/** The editor in which students write a node. */
export const program = {
  editor: 'Programa de cada nodo',
  challenge: 'Reto',
  saved: 'Guardado',
  copied: 'enlace copiado',
  inAddress: 'el enlace está en la barra de direcciones',
  run: 'Ejecutar las pruebas',
  stop: 'Parar',
  next: 'en marcha',
  solved: 'Reto resuelto: pasan todas las pruebas.',
  lacksKey: (/** @type {string} */ key) => `sin ${key}`,
  replay: 'Ver',
  shrunk: (/** @type {number} */ nodes, /** @type {number} */ tested) =>
    `Se muestra con ${nodes} nodos en vez de ${tested}: el clúster más pequeño falla igual.`,
  wayOut: 'Esc y luego Tab sale del editor. Inspecciona un nodo con clic derecho.',
  rules: { title: 'Reglas', conditions: 'Condiciones', requirements: 'Se exige', budgets: 'Presupuestos' },
  empty: 'El programa está vacío, así que los nodos ejecutan el programa inicial.',
  functions: 'Funciones',
  calls: {
    'send(peer, message)': 'envía lo que sea a otro nodo',
    'random_peer()': 'otro nodo, al azar',
    'random_peers(3)': 'otros tres nodos, al azar',
    me: 'el número de este nodo',
    'random()': 'un número al azar entre 0 y 1',
    'checksum(data)': 'un número corto, igual donde los datos son iguales',
    'import time; time.time()': 'el reloj propio del nodo, en segundos',
    'print(data)': 'lo muestra debajo de los nodos',
  },
  prints: (/** @type {number} */ node) => `el nodo ${node} escribe`,
  share: 'Enlace',
  save: 'Descargar',
  open: 'Abrir',
  again: 'Empezar de nuevo',
  classroom: 'Revisar una clase',
  links: 'Un nombre y un enlace por línea, o la exportación de un formulario. Cada programa se evalúa aquí de nuevo.',
  check: 'Revisar',
  notGraded: 'Sin evaluar',
  unfinished: 'Incompleto',
  interrupted: (/** @type {number} */ graded, /** @type {number} */ all) =>
    `La evaluación se interrumpió y está incompleta: ${graded} de ${all}. Pulsa Revisar para empezar de nuevo.`,
  noLink: 'No hay ningún enlace en esta línea, o en su columna de enlaces.',
  noStudents: 'Ninguna línea tiene un nombre o un enlace.',
  noProgram: 'Este enlace no contiene un programa. Pide el de «Enlace», bajo el editor.',
  severalLinks: (/** @type {number} */ links) =>
    `Esta línea tiene ${links} enlaces. Deja el que cuenta, o pon cada uno en una línea con el nombre de su estudiante.`,
  otherChallenge: (/** @type {string} */ label) => `Este enlace es de otro reto: «${label}»`,
  line: (/** @type {number} */ line) => `Línea ${line}`,
  nameAtLine: (/** @type {string} */ name, /** @type {number} */ line) => `${name} (línea ${line})`,
  graded: (/** @type {number} */ graded, /** @type {number} */ all) => `Evaluados: ${graded} de ${all}.`,
  unread: (/** @type {number} */ lines) =>
    `${lines} ${lines === 1 ? 'línea no se pudo' : 'líneas no se pudieron'} evaluar: 0 puntos.`,
  header: (/** @type {number} */ line) => `La línea ${line} es la cabecera.`,
  challengeChanged: 'El reto ha cambiado. Pulsa Revisar para ver los nuevos puntos.',
  outdatedScores:
    'Estos puntos están desactualizados, porque los enlaces o la semilla han cambiado. Pulsa «Revisar» otra vez.',
  openExport: 'Abrir un archivo CSV',
  saveGrades: 'Guardar las notas (CSV)',
  sharesProgram: 'El programa del editor. El enlace ejecuta sus pruebas.',
  sharesRun: 'La ejecución en pantalla, con su programa y el nombre de su reto.',
  explanation: 'Explicación',
  score: (/** @type {number} */ passed, /** @type {number} */ of) => `${passed} de ${of}`,
  verdict: (/** @type {string} */ label, /** @type {string} */ score, /** @type {string} */ says) =>
    `${label}: ${score}. ${says}`,
  notSaved: 'Sin guardar: el almacenamiento del navegador no está disponible. Descarga tu programa.',
  mayExpire: 'Safari puede borrar lo guardado tras una semana. Descarga una copia.',
  fromLink: 'De un enlace',
  versions: 'Versiones',
  ownProgram: 'Tu programa actual',
  inFlight: (/** @type {string} */ messages) => `${messages} en tránsito`,
  tests: 'Pruebas',
  seed: 'Semilla (opcional)',
  tooLarge: 'Este archivo es demasiado grande.',
  version: (/** @type {string} */ date, /** @type {number} */ lines) =>
    `${date} · ${lines} ${lines === 1 ? 'línea' : 'líneas'}`,
  points: (/** @type {number} */ points) => `${points} ${points === 1 ? 'punto' : 'puntos'}`,
  total: (/** @type {number} */ score, /** @type {number} */ max) => `Puntos: ${score} de ${max}`,
  totalSoFar: (/** @type {number} */ score, /** @type {number} */ max) => `Puntos hasta ahora: ${score} de ${max}`,
  needsFile: (/** @type {string} */ name) =>
    `Este enlace es del reto «${name}». Abre su archivo o arrástralo a la página.`,
};

/** The challenges and the grader's explanations, by their English text. */
export const grading = {
  'Make every node learn every update, whatever gets lost.':
    'Que cada nodo se entere de todo, se pierda lo que se pierda.',
  'Four nodes': 'Cuatro nodos',
  'Nothing invented': 'Nada inventado',
  'Lost messages': 'Mensajes perdidos',
  'A node restarts': 'Un nodo se reinicia',
  '200 nodes': '200 nodos',
  'Byte budget': 'Pocos bytes',
  '100 nodes': '100 nodos',
  'Imperfect 3D grid': 'Cuadrícula 3D imperfecta',
  'Two seconds': 'Dos segundos',
  'Twenty messages': 'Veinte mensajes',
  '50 nodes': '50 nodos',
  'Full network': 'Red completa',
  '3D grid': 'Cuadrícula 3D',
  'Random IDs': 'ID aleatorios',
  'Gives each node a random ID that ends in its node number: on node 3, me might be 47003.':
    'Da a cada nodo un ID aleatorio que termina en su número: en el nodo 3, me podría ser 47003.',
  'These nodes push each update once, so a node that misses it never catches up. Add anti-entropy. Any node may crash, and writes may come at any time.':
    'Estos nodos envían cada actualización una sola vez, y el que la pierde nunca la recupera. Añade antientropía. Cualquier nodo puede caer y puede haber escrituras en cualquier momento.',
  'Compute the average without collecting all the values.': 'Calcula la media sin reunir todos los valores.',
  'Each node starts with one random number: its ID, me. Make the variable average on every node come within 1% of the average of all IDs. Send only to neighbors, and at most 200 bytes per message.':
    'Cada nodo empieza con un número aleatorio: su ID, me. La variable average de cada nodo debe quedar a menos del 1 % de la media de todos los ID. Envía solo a vecinos y como máximo 200 bytes por mensaje.',
  'Broadcast each write in two seconds with under 20 messages.':
    'Difunde cada escritura en dos segundos con menos de 20 mensajes.',
  'Clients make ten writes per second across 25 nodes, and every message takes 100 ms. Deliver each write to every node within two seconds, using fewer than 20 messages per write.':
    'Los clientes hacen diez escrituras por segundo en 25 nodos y cada mensaje tarda 100 ms. Lleva cada escritura a todos los nodos en dos segundos, con menos de 20 mensajes por escritura.',
  'Keep an accurate list of the nodes that are alive.': 'Mantén una lista exacta de los nodos vivos.',
  'Make each node list the live nodes, including itself, in its variable alive. Every list must be complete after 12 seconds and reflect a crash or a restart within 20 seconds. Never drop a live node.':
    'Cada nodo debe guardar en su variable alive los nodos vivos, incluido él mismo. Cada lista debe estar completa a los 12 segundos y reflejar una caída o un reinicio en 20 segundos. Nunca quites un nodo vivo.',
  'Spread every update by pull alone.': 'Difunde cada actualización solo con pull.',
  'A node may send updates only in reply to a request, one reply per request. A request must not contain entries from the known dict. Every node must still learn every update.':
    'Un nodo solo puede enviar actualizaciones como respuesta a una petición, una respuesta por petición. Una petición no puede contener entradas de known. Aun así, cada nodo debe recibir cada actualización.',
  'Stop sending once every node has every update.': 'Deja de enviar cuando todos tengan cada actualización.',
  'These nodes repair every loss but never stop sending. Make them go silent once every node has every update, and start again when a client writes.':
    'Estos nodos reparan cada pérdida, pero nunca dejan de enviar. Haz que callen cuando todos tengan cada actualización y que vuelvan a empezar cuando un cliente escriba.',
  'Spread one rumor to every node, in any topology.': 'Lleva un rumor a todos los nodos, en cualquier topología.',
  'A node may send only to its neighbors. Once it has heard the rumor ten times, it must stop spreading it.':
    'Un nodo solo puede enviar a sus vecinos. Cuando haya oído el rumor diez veces, debe dejar de difundirlo.',
  'Network partition': 'Partición de red',
  'Nodes stay dead': 'Nodos que no vuelven',
  'Write after restart': 'Escritura tras reinicio',
  'Many writes': 'Muchas escrituras',
  'Late writes': 'Escrituras tardías',
  'Random faults': 'Fallos aleatorios',
  'Blocked requests': 'Peticiones bloqueadas',
  'Ten nodes join': 'Se unen diez nodos',
  'One node crashes': 'Cae un nodo',
  'Half the nodes crash': 'Cae la mitad',
  'Node # crashed: #': 'El nodo # falló: #',
  'message storm: on_message() multiplies messages that contain nothing new':
    'tormenta de mensajes: on_message() multiplica mensajes que no traen nada nuevo',
  'this node sent # messages within a second; the limit is #':
    'este nodo envió # mensajes en un segundo; el límite es #',
  'At #, node # held # values; its memory budget is #.':
    'A los #, el nodo # guardaba # valores; su límite de memoria es #.',
  'Step budget exceeded: the nodes ran # steps between # and #.':
    'Límite de pasos superado: los nodos ejecutaron # pasos entre los # y los #.',
  'The longest call took # steps, on node #.': 'La llamada más larga necesitó # pasos, en el nodo #.',
  'Message budget exceeded: the nodes sent # messages between # and #.':
    'Límite de mensajes superado: los nodos enviaron # mensajes entre los # y los #.',
  'Byte budget exceeded: the nodes sent # messages between # and #.':
    'Límite de bytes superado: los nodos enviaron # mensajes entre los # y los #.',
  'Together they had # bytes.': 'En total sumaban # bytes.',
  'Of these, # followed # or more on_message() calls in a row.':
    'De ellos, # llegaron tras # o más llamadas seguidas a on_message().',
  'That is # per node per second; the budget is #.': 'Son # por nodo y segundo; el límite es #.',
  'That is # per node in less than a second; the budget is # per second.':
    'Son # por nodo en menos de un segundo; el límite es # por segundo.',
  'End these chains: send from on_tick(), or reply only when there is something new.':
    'Corta esas cadenas: envía desde on_tick(), o responde solo cuando haya algo nuevo.',
  'Node # had the update but removed it from known at #.':
    'El nodo # tenía la actualización, pero la quitó de known a los #.',
  'Node # had the update but removed it from known at #, on a message from node #.':
    'El nodo # tenía la actualización, pero la quitó de known a los #, tras un mensaje del nodo #.',
  'Node # overwrote the update with a value that is not a version number at #.':
    'El nodo # sobrescribió la actualización con un valor que no es un número de versión a los #.',
  'Node # overwrote the update with a value that is not a version number at #, on a message from node #.':
    'El nodo # sobrescribió la actualización con un valor que no es un número de versión a los #, ' +
    'tras un mensaje del nodo #.',
  'Node # overwrote the update with the older # at #.':
    'El nodo # sobrescribió la actualización con la anterior # a los #.',
  'Node # overwrote the update with the older # at #, on a message from node #.':
    'El nodo # sobrescribió la actualización con la anterior # a los #, tras un mensaje del nodo #.',
  'Node # overwrote # with the older # at #.': 'El nodo # sobrescribió # con la anterior # a los #.',
  'Node # overwrote # with the older # at #, on a message from node #.':
    'El nodo # sobrescribió # con la anterior # a los #, tras un mensaje del nodo #.',
  'That was its own write.': 'Era su propia escritura.',
  'No running node has it any more.': 'Ya no la tiene ningún nodo activo.',
  'Node # received that value from node # at # but did not store it in known.':
    'El nodo # recibió ese valor del nodo # a los #, pero no lo guardó en known.',
  'Node # had the update but did not reply to node # at #.':
    'El nodo # tenía la actualización, pero no respondió al nodo # a los #.',
  'Node # stored that value first, at #.': 'El nodo # fue el primero en guardar ese valor, a los #.',
  'Line # assigns to a local variable named #, not to the global one.':
    'La línea # asigna a una variable local llamada #, no a la global.',
  'Add “global #” at the top of #().': 'Añade «global #» al principio de #().',
  'No message has reached node # since it started.': 'Ningún mensaje ha llegado al nodo # desde que arrancó.',
  'No message that node # received changed any of its variables.':
    'Ningún mensaje que recibió el nodo # cambió alguna de sus variables.',
  'Node # has not changed # since it started.': 'El nodo # no ha cambiado # desde que arrancó.',
  'Node # removed node # from alive at #.': 'El nodo # quitó al nodo # de alive a los #.',
  'Node # added node # to alive at #, after that crash.':
    'El nodo # añadió al nodo # a alive a los #, después de esa caída.',
  'The reply from node # at # changed none of its variables.':
    'La respuesta del nodo # a los # no cambió ninguna de sus variables.',
  'Message storm: the nodes sent # messages between # and #.':
    'Tormenta de mensajes: los nodos enviaron # mensajes entre los # y los #.',
  'Your messages multiply: on_message() sent # of them.': 'Tus mensajes se multiplican: on_message() envió # de ellos.',
  'Forward or reply only when there is something new.': 'Reenvía o responde solo cuando haya algo nuevo.',
  'At #, node # is missing #, written at #.': 'A los #, al nodo # le falta la actualización #, escrita a los #.',
  'The call to on_write() did not store that value in known.': 'La llamada a on_write() no guardó ese valor en known.',
  'Node # had restarted at #.': 'El nodo # se había reiniciado a los #.',
  'It received that value from node # at # but did not store it in known.':
    'Recibió ese valor del nodo # a los #, pero no lo guardó en known.',
  'No message reached node # after that.': 'Después no llegó ningún mensaje al nodo #.',
  'Node # received one message after that but did not learn the update from it.':
    'El nodo # recibió después un mensaje, pero no obtuvo de él la actualización.',
  'Node # received # messages after that but did not learn the update from them.':
    'El nodo # recibió después # mensajes, pero no obtuvo de ellos la actualización.',
  'No node sent any message.': 'Ningún nodo envió ningún mensaje.',
  'The nodes stopped sending at #.': 'Los nodos dejaron de enviar a los #.',
  'It lost its memory when it crashed at #.': 'Perdió su memoria al caer a los #.',
  'Node # sent it at #, but the message was lost.': 'El nodo # la envió a los #, pero el mensaje se perdió.',
  'Node # sent it at #, but a partition blocked the message.':
    'El nodo # la envió a los #, pero una partición bloqueó el mensaje.',
  'Node # sent it at #, but node # was down.': 'El nodo # la envió a los #, pero el nodo # estaba caído.',
  'Node # sent it at #, but a full queue dropped the message.':
    'El nodo # la envió a los #, pero una cola llena descartó el mensaje.',
  'Node # sent it at #, too late to arrive in time.':
    'El nodo # la envió a los #, demasiado tarde para llegar a tiempo.',
  'Of the last # messages, # went to node #, which has been down since #.':
    'De los últimos # mensajes, # fueron al nodo #, caído desde los #.',
  'Node # needs a global dict named known that maps keys to numbers.':
    'El nodo # necesita un dict global llamado known que asocie claves con números.',
  'Node # has # = # in known, which no client wrote.': 'El nodo # tiene # = # en known, y ningún cliente lo escribió.',
  'The update #, written at #, did not reach node # within # ms.':
    'La actualización #, escrita a los #, no llegó al nodo # en # ms.',
  'Node # needs a global number named average.': 'El nodo # necesita un número global llamado average.',
  'At #, node # estimates #, but the average is #.': 'A los #, el nodo # estima #, pero la media es #.',
  "Line # defines send, which replaces the simulator's send(), so no node can send a message.":
    'La línea # define send y reemplaza el send() del simulador, así que ningún nodo puede enviar mensajes.',
  'Give yours another name.': 'Elige otro nombre.',
  'Node # lists the text # as alive, but IDs are numbers.':
    'El nodo # tiene el texto # en alive, pero los ID son números.',
  "Convert it with int(); JSON, for example, turns a dict's keys into text.":
    'Conviértelo con int(); JSON, por ejemplo, convierte en texto las claves de un dict.',
  'Node # lists # as alive, but an ID is an int.': 'El nodo # tiene # en alive, pero un ID es un int.',
  'The other nodes agree with it.': 'Los demás nodos coinciden con él.',
  'Check that the sum is conserved: a node must give up what it sends.':
    'Comprueba que la suma se conserva: un nodo debe ceder lo que envía.',
  'on_write() never stores its value in known, where the simulator looks for it. Add known[key] = value.':
    'on_write() nunca guarda su valor en known, donde lo busca el simulador. Añade known[key] = value.',
  'Node # needs a global list named alive.': 'El nodo # necesita una lista global llamada alive.',
  'Node # lists # as alive, but there is no such node.': 'El nodo # incluye # en alive, pero ese nodo no existe.',
  'At #, node # does not list node #, which is alive.': 'A los #, el nodo # no incluye al nodo #, que está vivo.',
  'At #, node # does not list node #, which restarted at #.':
    'A los #, el nodo # no incluye al nodo #, que se reinició a los #.',
  'At #, node # lists node #, which crashed at #.': 'A los #, el nodo # incluye al nodo #, que cayó a los #.',
  'The average node had sent # bytes by #; the limit for the run is #.':
    'Cada nodo había enviado de media # bytes a los #; el límite de la ejecución es #.',
  'Send less while nodes agree: comparing checksum(known) takes only a few bytes.':
    'Envía menos mientras los nodos coincidan: comparar checksum(known) cuesta pocos bytes.',
  'The nodes sent # messages per write; they must send fewer than #.':
    'Los nodos enviaron # mensajes por escritura; deben ser menos de #.',
  'At #, node # sent a message of # bytes; the limit is #.':
    'A los #, el nodo # envió un mensaje de # bytes; el límite es #.',
  'At #, node # sent a message to node #; the nodes must be silent from # on.':
    'A los #, el nodo # envió un mensaje al nodo #; los nodos deben callar desde los #.',
  'At #, node # sent a message to node #, which is not its neighbor.':
    'A los #, el nodo # envió un mensaje al nodo #, que no es su vecino.',
  'At #, node # sent an update to node # without an open request from it.':
    'A los #, el nodo # envió una actualización al nodo # sin una petición suya pendiente.',
  'At #, node # learned # before any of its requests had arrived.':
    'A los #, el nodo # obtuvo # antes de que llegara ninguna petición suya.',
  'Node # had received # messages from informed nodes by # but was still sending at #.':
    'El nodo # había recibido # mensajes de nodos informados a los #, pero seguía enviando a los #.',
  'Node # had heard the rumor # times by # but sent it again at #.':
    'El nodo # había oído el rumor # veces a los #, pero volvió a enviarlo a los #.',
};
