/** Engine text: the lab's metrics, and errors in scenarios and commands. */
export default {
  Events: 'Eventos',
  'Number of timers fired and messages that arrived.': 'Número de temporizadores vencidos y mensajes llegados.',
  'Messages sent': 'Mensajes enviados',
  'Total messages sent, of all types.': 'Total de mensajes enviados, de todos los tipos.',
  'Bytes sent': 'Bytes enviados',
  'Total bytes sent, including headers.': 'Total de bytes enviados, cabeceras incluidas.',
  'Bytes per node per second': 'Bytes por nodo y segundo',
  'Bytes sent per node per simulated second.': 'Bytes enviados por nodo y segundo simulado.',
  'Messages lost': 'Mensajes perdidos',
  'Messages lost in transit.': 'Mensajes perdidos en tránsito.',
  'Undeliverable messages': 'Mensajes no entregables',
  'Messages whose destination was down or unreachable.': 'Mensajes cuyo destino estaba caído o inaccesible.',
  'Update messages per node': 'Mensajes de actualización por nodo',
  'Messages sent that carry an update, per node (m in Demers et al.).':
    'Mensajes enviados con una actualización, por nodo (m en Demers et al.).',
  'Redundant messages': 'Mensajes redundantes',
  'Fraction of delivered update messages that contained nothing new.':
    'Fracción de los mensajes de actualización entregados que no contenían nada nuevo.',
  'Update messages received per node': 'Actualizaciones recibidas por nodo',
  'Delivered messages that carry an update, per node.': 'Mensajes entregados con una actualización, por nodo.',
  'Peak inbox length': 'Cola de entrada máxima',
  'The most messages ever queued at one node. Zero if handling takes no time.':
    'Máximo de mensajes en cola en un nodo. Cero si procesarlos no lleva tiempo.',
  'Informed nodes': 'Nodos informados',
  'Fraction of live nodes that have an update at the end, averaged over all updates.':
    'Fracción de nodos activos que tienen una actualización al final, promediada sobre todas.',
  'Uninformed nodes (residue)': 'Nodos sin informar (residuo)',
  'Fraction of live nodes that lack an update at the end: 1 − informed (s in Demers et al.).':
    'Fracción de nodos activos a los que les falta una actualización al final (s en Demers et al.).',
  'Mean update delay': 'Retardo medio de actualización',
  'Mean time from a write until a node first receives it.':
    'Tiempo medio desde una escritura hasta que un nodo la recibe por primera vez.',
  'Mean delay, counting every useful message': 'Retardo medio, con cada mensaje útil',
  'Total delay of all useful messages, per node reached (t_ave in Table 1 of Demers et al.).':
    'Retardo total de los mensajes útiles, por nodo alcanzado (t_ave en la tabla 1 de Demers et al.).',
  'Maximum update delay': 'Retardo máximo de actualización',
  'Time from a write until the last node that it reaches receives it (t_last in Demers et al.).':
    'Tiempo desde una escritura hasta que llega al último nodo alcanzado (t_last en Demers et al.).',
  'Convergence time': 'Tiempo de convergencia',
  'Time until every live node has every update. Empty if the cluster did not converge.':
    'Tiempo hasta que todos los nodos activos tienen todas las actualizaciones. Vacío si no hubo convergencia.',
  'Mean detection time, first node': 'Tiempo medio de detección, primer nodo',
  'Mean time from a crash until the first node declares the crashed node dead.':
    'Tiempo medio hasta que el primer nodo declara muerto a un nodo caído.',
  'Mean detection time, half of the nodes': 'Tiempo medio de detección, mitad de los nodos',
  'Mean time from a crash until half of the live nodes declare the crashed node dead.':
    'Tiempo medio hasta que la mitad de los nodos activos declara muerto a un nodo caído.',
  'Mean detection time, all nodes': 'Tiempo medio de detección, todos los nodos',
  'Mean time from a crash until all live nodes declare the crashed node dead. Empty if a node that is still down has not been detected.':
    'Tiempo medio hasta que todos los nodos activos declaran muerto a un nodo caído. Vacío si no se detectó un nodo que sigue caído.',
  'Nodes wrongly declared dead': 'Nodos declarados muertos por error',
  'Number of live nodes that another live node declared dead.':
    'Número de nodos activos que otro nodo activo declaró muertos.',
  'False positives, all observers': 'Falsos positivos, todos los observadores',
  'Number of times that a live node declared another live node dead.':
    'Número de veces que un nodo activo declaró muerto a otro nodo activo.',
  'Time to first suspicion': 'Tiempo hasta la primera sospecha',
  'Time from the first crash until any node suspects a crashed node.':
    'Tiempo desde la primera caída hasta que algún nodo sospecha de un nodo caído.',
  'Time to first detection': 'Tiempo hasta la primera detección',
  'Time from the first crash until any node declares a crashed node dead.':
    'Tiempo desde la primera caída hasta que algún nodo declara muerto a un nodo caído.',
  'Time to first failover': 'Tiempo hasta el primer failover',
  'Time from the first crash until one node takes over for another.':
    'Tiempo desde la primera caída hasta que un nodo sustituye a otro.',
  'Time to recovery': 'Tiempo de recuperación',
  'Time from the first crash until all live nodes accept queries again. Empty if none refused any.':
    'Tiempo desde la primera caída hasta que todos los nodos activos aceptan consultas. Vacío si no hubo rechazos.',
  'Pings per node per second': 'Pings por nodo y segundo',
  'Pings sent per node per simulated second.': 'Pings enviados por nodo y segundo simulado.',
  'Mean staleness': 'Desactualización media',
  'How long a live node’s copy of a writer’s data has been out of date at the end, on average.':
    'Tiempo medio que los datos de un escritor llevan desactualizados en un nodo activo al final.',
  'Staleness, 95th percentile': 'Desactualización, percentil 95',
  '95th percentile of staleness at the end, over all pairs of live node and writer.':
    'Percentil 95 de la desactualización final, sobre todos los pares de nodo activo y escritor.',
  'Maximum staleness': 'Desactualización máxima',
  'Maximum staleness at the end, over all pairs of live node and writer.':
    'Desactualización máxima al final, sobre todos los pares de nodo activo y escritor.',
  'Queue overflows': 'Desbordamientos de cola',
  'Message parts dropped because a node’s queue was full.':
    'Partes de mensajes descartadas porque la cola de un nodo estaba llena.',
  'Maximum link delay': 'Retardo máximo de enlace',
  'The longest time that a message took to pass through one node’s network link.':
    'El mayor tiempo que tardó un mensaje en atravesar el enlace de red de un nodo.',
  'Live nodes at the end': 'Nodos activos al final',
  'Number of nodes that are running at the end.': 'Número de nodos en ejecución al final.',
  'Simulated time': 'Tiempo simulado',
  'Simulated time at the end of the run.': 'Tiempo simulado al final de la ejecución.',
  'This scenario is longer than the limit of # bytes.': 'Este escenario supera el límite de # bytes.',
  'This scenario uses format version #. Open it with a newer release; this one reads up to #.':
    'Este escenario usa la versión # del formato. Ábrelo con una edición más reciente; esta lee hasta la #.',
  'This is not a scenario. It must start with a version, such as “#”.':
    'Esto no es un escenario. Debe empezar con una versión, como «#».',
  'Line #: expected “#”.': 'Línea #: se esperaba «#».',
  'Line #: unknown keyword “#”. Expected one of: #.': 'Línea #: palabra clave desconocida «#». Se admiten: #.',
  '“#” must start with a time, as in “10s kill 3”.': '«#» debe empezar con un tiempo, como en «10s kill 3».',
  '“#” is scheduled beyond the limit of a hundred years.': '«#» supera el límite de cien años.',
  'Invalid command “#”: values cannot contain quotes, semicolons or hash marks.':
    'Comando no válido «#»: los valores no pueden contener comillas, punto y coma ni almohadillas.',
  'Invalid command “#”. Usage: “#”.': 'Comando no válido «#». Uso: «#».',
  'There is no command “#”. Available commands: #.': 'No existe el comando «#». Comandos disponibles: #.',
  'Expected all, quiet, detected, failover or a time such as 60s (up to 100 years), not “#”.':
    'Se esperaba all, quiet, detected, failover o un tiempo como 60s (hasta 100 años), no «#».',
  'With these settings, one run takes over a million events. Use longer intervals or shorter timeouts.':
    'Con estos ajustes, una ejecución supera el millón de eventos. Usa intervalos más largos o plazos más cortos.',
  'Faults hit only a minority, so the search needs at least 3 nodes.':
    'Las averías solo afectan a una minoría, así que la búsqueda necesita al menos 3 nodos.',
  'There is no other experiment to offer for this change.': 'No hay otro experimento para este cambio.',
};
