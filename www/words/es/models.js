/** Engine text about the models of real systems: their settings, messages and corrections. */
export default {
  'This run was written for an older model of TCP and of its protocol, so its results may differ now. Loss and partitions delay TCP messages; to block only UDP, use “block-udp all”.':
    'Esta ejecución se escribió para un modelo anterior de TCP y de su protocolo, así que sus resultados pueden ser distintos ahora. La pérdida y las particiones retrasan los mensajes TCP; para bloquear solo UDP, usa «block-udp all».',
  'The model was corrected: a paused node now handles commands and closed connections only when it resumes.':
    'Se corrigió el modelo: ahora un nodo en pausa solo atiende los comandos y los cierres de conexión al reanudarse.',
  'Can you coordinate a write?': '¿Puedes coordinar una escritura?',
  'I can coordinate it.': 'Puedo coordinarla.',
  'I am coordinating it.': 'La estoy coordinando.',
  'Handshake with node # timed out.': 'Se agotó el plazo del handshake con el nodo #.',
  'Join through node # failed, will retry.': 'Falló la unión a través del nodo #; se reintentará.',
  'The Redis model was corrected: a new node now adopts gossiped failure flags, and a MEET can be repeated.':
    'Se corrigió el modelo de Redis: ahora un nodo nuevo adopta las marcas de fallo que recibe por gossip, y un MEET se puede repetir.',
  'Manual failover timed out.': 'Se agotó el plazo de la conmutación manual.',
  'No other node is in the ring, so this node cannot be decommissioned.':
    'No hay otro nodo en el anillo, así que este no se puede retirar.',
  'Not enough live nodes to maintain the replication factor (RF = #, N = #). Add “force” to decommission anyway.':
    'No hay nodos suficientes para el factor de replicación (RF = #, N = #). Añade «force» para retirarlo igualmente.',
  'The commands were corrected: in “read 1 -5” and “inject 1 -5”, -5 is now the value. For a range, write 1-5.':
    'Se corrigieron los comandos: en «read 1 -5» e «inject 1 -5», ahora -5 es el valor. Para un rango, escribe 1-5.',
  'The Riak model was corrected: quorums now count vnodes, and a read that times out still repairs.':
    'Se corrigió el modelo de Riak: los cuórums ahora cuentan vnodes, y una lectura que agota su plazo también repara.',
  'The Riak model was corrected: a forwarded write now looks for a coordinator that responds.':
    'Se corrigió el modelo de Riak: una escritura reenviada ahora busca un coordinador que responda.',
  'The Valkey model was corrected: 8.1 now allows a second vote, and retries a lost election at once.':
    'Se corrigió el modelo de Valkey: 8.1 ahora permite un segundo voto y repite de inmediato una elección perdida.',
  "The Valkey model was corrected: in #, a replica no longer repeats its primary's FAIL message.":
    'Se corrigió el modelo de Valkey: en #, una réplica ya no repite el mensaje FAIL de su primario.',
  'The Valkey model was corrected: a node that restarts empty is now marked FAIL at once.':
    'Se corrigió el modelo de Valkey: un nodo que se reinicia vacío ahora se marca como FAIL de inmediato.',
  'The Redis model was corrected: a replica without a link to its master now refuses a plain failover.':
    'Se corrigió el modelo de Redis: una réplica sin conexión con su maestro ahora rechaza un failover normal.',
  'The Redis model was corrected: a manual failover no longer resets the election timer.':
    'Se corrigió el modelo de Redis: una conmutación manual ya no reinicia el temporizador de la elección.',
  'The Cassandra model was corrected: a decommission that leaves fewer nodes than replicas needs “force”.':
    'Se corrigió el modelo de Cassandra: una retirada que deja menos nodos que réplicas requiere «force».',
  'The Cassandra model was corrected: a node now keeps asking for a newer schema until it has it.':
    'Se corrigió el modelo de Cassandra: ahora un nodo sigue pidiendo un esquema más reciente hasta que lo obtiene.',
  'The Cassandra model was corrected: a joining node now waits for gossip to settle, refuses clients, and stops if another node is joining or leaving.':
    'Se corrigió el modelo de Cassandra: ahora un nodo que se une espera a que el gossip se estabilice, rechaza a los clientes y se detiene si otro nodo se está uniendo o retirando.',
  'Streaming from node # has failed. Once it is reachable, an operator must run “nodetool bootstrap resume”. The simulation does that for you.':
    'Falló la transferencia desde el nodo #. Cuando sea accesible, un operador debe ejecutar «nodetool bootstrap resume». La simulación lo hace por ti.',
  'This node was decommissioned and will not rejoin the ring. Use “join” or “restart … empty” to bootstrap it again. Real Cassandra also offers cassandra.override_decommission':
    'Este nodo fue retirado y no volverá al anillo. Usa «join» o «restart … empty» para repetir su bootstrap. El Cassandra real también ofrece cassandra.override_decommission',
  'The Cassandra model was corrected: a decommissioned node no longer rejoins when it is restarted.':
    'Se corrigió el modelo de Cassandra: un nodo retirado ya no vuelve a unirse al reiniciarse.',
  'The Redis model was corrected: without full coverage, clients are now redirected to a failed master.':
    'Se corrigió el modelo de Redis: sin cobertura completa, ahora se redirige a los clientes a un maestro caído.',
  'Unable to bootstrap: node # must hand over a token range, but is down':
    'No se puede hacer el bootstrap: el nodo # debe entregar un rango de tokens, pero está caído',
  'This node is still joining, and accepts no clients yet.':
    'Este nodo aún se está uniendo y todavía no acepta clientes.',
  'Unable to bootstrap while node # is joining. Restart this node once that node has finished or is removed':
    'No se puede hacer el bootstrap mientras el nodo # se une. Reinicia este nodo cuando aquel termine o sea eliminado',
  'Unable to bootstrap while node # is leaving. Restart this node once that node has finished or is removed':
    'No se puede hacer el bootstrap mientras el nodo # se retira. Reinicia este nodo cuando aquel termine o sea eliminado',
  'The memberlist model was corrected: a starting node now contacts every join address.':
    'Se corrigió el modelo de memberlist: un nodo que arranca ahora contacta con todas las direcciones de entrada.',
  "The OR-set was corrected: a node's writes after its 1,000th no longer replace another node's.":
    'Se corrigió el OR-set: tras 1000 escrituras, un nodo ya no sustituye los valores de otro.',
  'The heartbeat model was corrected: a node now monitors the nodes that send heartbeats to it.':
    'Se corrigió el modelo de latidos: un nodo ahora vigila a los nodos que le envían latidos.',
  "The TCP model was corrected: the simulator's queue limit no longer closes connections.":
    'Se corrigió el modelo de TCP: el límite de cola del simulador ya no cierra conexiones.',
  'The Valkey model was corrected: a replica now forgets its last election when it gets a new primary.':
    'Se corrigió el modelo de Valkey: una réplica ahora olvida su última elección al cambiar de primario.',
  'The Consul model was corrected: servers now forward a registration any number of times.':
    'Se corrigió el modelo de Consul: los servidores ahora reenvían un registro cuantas veces haga falta.',
  'The Redis model was corrected: since 7.2, and in Valkey, a FORGET now spreads by gossip.':
    'Se corrigió el modelo de Redis: desde 7.2, y en Valkey, un FORGET ahora se propaga por gossip.',
  'The Redis model was corrected: a node no longer pings a peer whose address it has lost.':
    'Se corrigió el modelo de Redis: un nodo ya no envía pings a otro cuya dirección ha perdido.',
  'The Consul model was corrected: an agent that has left no longer rejoins from its snapshot.':
    'Se corrigió el modelo de Consul: un agente que ha salido ya no se reincorpora a partir de su instantánea.',
  'The Consul model was corrected: each lookup now gets its own reply, or fails if its server stays silent.':
    'Se corrigió el modelo de Consul: cada búsqueda recibe ahora su propia respuesta, o falla si su servidor no contesta.',
  'The Consul model was corrected: an agent now refuses to force out a member that it does not know.':
    'Se corrigió el modelo de Consul: un agente ahora se niega a expulsar a un miembro que no conoce.',
  "No node found with name '#'": 'No se encontró ningún nodo llamado «#»',
  'a number from # to #': 'un número de # a #',
  'Name length': 'Longitud del nombre',
  'The length of a node name in bytes. Every ping carries two names.':
    'La longitud del nombre de un nodo en bytes. Cada ping lleva dos nombres.',
  'Label length': 'Longitud de la etiqueta',
  'The length of the cluster label in bytes. Every packet starts with the label.':
    'La longitud de la etiqueta del clúster en bytes. Cada paquete empieza con ella.',
  Encryption: 'Cifrado',
  'Encrypts gossip with a shared key, which adds 29 bytes to every packet.':
    'Cifra el gossip con una clave compartida, lo que añade 29 bytes a cada paquete.',
  Transport: 'Transporte',
  'Compresses push-pull messages with LZW. Longer member lists compress better.':
    'Comprime los mensajes push/pull con LZW. Las listas de miembros largas se comprimen mejor.',
  'WAN probe interval': 'Intervalo de sondeo WAN',
  'WAN probe timeout': 'Tiempo límite de sondeo WAN',
  'WAN suspicion multiplier': 'Multiplicador de sospecha WAN',
  'WAN gossip interval': 'Intervalo de gossip WAN',
  'WAN fanout': 'Fanout WAN',
  'WAN retransmit multiplier': 'Multiplicador de retransmisión WAN',
  'Applies only to the WAN pool, which connects the servers of all datacenters.':
    'Solo se aplica al grupo WAN, que conecta los servidores de todos los centros de datos.',
  'Raft multiplier': 'Multiplicador de Raft',
  "Raft's heartbeat and election timeout in seconds. Lower values replace a failed leader sooner.":
    'Tiempo límite de latido y elección de Raft, en segundos. Un valor menor reemplaza antes a un líder caído.',
  'Remove dead servers': 'Eliminar servidores caídos',
  'Autopilot removes failed servers, so they no longer count toward the quorum.':
    'Autopilot elimina los servidores caídos, de modo que ya no cuentan para el quórum.',
  'heartbeat ack': 'confirmación de latido',
  'vote request': 'solicitud de voto',
  Term: 'Mandato',
  'Vote granted': 'Voto concedido',
  'Ping interval': 'Intervalo de ping',
  'A node is pinged once its last pong is this old. 0 means half the node timeout.':
    'Se envía un ping a un nodo cuando su último pong tiene esta antigüedad. 0 es la mitad del tiempo límite.',
  'Redis 7.2 gossips FORGET and adds 48 bytes to each ping. Valkey 8.1 staggers simultaneous elections, 9.0 redials dead nodes less often, and 9.1 lets the best replica start its election immediately.':
    'Redis 7.2 difunde FORGET y añade 48 bytes a cada ping. Valkey 8.1 escalona las elecciones simultáneas, 9.0 reconecta menos con los nodos caídos y en 9.1 la mejor réplica inicia su elección de inmediato.',
  'The last resort: removes these nodes even if they are alive. The node that runs the command stops answering gossip for 34 s.':
    'El último recurso: elimina estos nodos aunque estén vivos. El nodo que ejecuta la orden deja de responder al gossip durante 34 s.',
  'A fallback partition hands its data back after being idle for one to two times this long.':
    'Una partición de respaldo devuelve sus datos tras estar inactiva entre una y dos veces este tiempo.',
};
