/** The sentences of src/advise/messages.rs in Spanish. */
export default {
  'The input is larger than the limit of 1,000,000 bytes. Provide only the part that configures the cluster.':
    'La entrada supera el límite de 1.000.000 de bytes. Indica solo la parte que configura el clúster.',
  'The input is nested deeper than the limit of # levels.': 'La entrada supera el límite de # niveles de anidamiento.',
  'With its aliases and embedded files expanded, the input exceeds the limit of # MB.':
    'Con sus alias y archivos incrustados expandidos, la entrada supera el límite de # MB.',
  'Line # is not valid #.': 'La línea # no es # válido.',
  'Line # is indented with a tab, which YAML does not allow.':
    'La línea # está sangrada con un tabulador, que YAML no permite.',
  'This is TOML, which none of the supported products reads.':
    'Esto es TOML, que ninguno de los productos admitidos lee.',
  '# Some settings may be missing from the answer as a result.': '# Por eso pueden faltar ajustes en la respuesta.',
  '# and # more': '# y # más',
  'Further files with syntax errors: #.': 'Otros archivos con errores de sintaxis: #.',
  'Not read from the directory: #. If any of these configure the cluster, add them to the input by name.':
    'No se leyó del directorio: #. Si alguno configura el clúster, añádelo a la entrada por su nombre.',
  'In the file named #: #': 'En el archivo #: #',
  'In an embedded file: #': 'En un archivo incrustado: #',
  'The input refers to a configuration file that it does not contain. Settings in that file were not applied.':
    'La entrada remite a un archivo de configuración que no contiene. Sus ajustes no se aplicaron.',
  'The input refers to a configuration file that it does not contain. If that is alertmanager.yml, the answer is unaffected: gossip settings are --cluster flags.':
    'La entrada remite a un archivo de configuración que no contiene. Si es alertmanager.yml, la respuesta no cambia: el gossip se ajusta con las opciones --cluster.',
  'No supported product could be identified in this input.':
    'Nada en este texto trata del gossip de un producto que se pueda identificar.',
  'This input fits more than one product: #.': 'Esta entrada encaja con más de un producto: #.',
  'Unknown product. The supported products are: #.': 'Producto desconocido. Los productos admitidos son: #.',
  'This input looks like a configuration for #, not #.': 'Esta entrada parece una configuración de #, no de #.',
  'the # image or chart': 'la imagen o el chart #',
  'the # command line': 'la línea de comandos de #',
  '# under the name #': '# bajo el nombre #',
  'ScyllaDB is not supported. Unlike Cassandra, it does not use phi: it marks a node down after about 2 s plus failure_detector_timeout_in_ms.':
    'ScyllaDB no se admite. A diferencia de Cassandra, no usa phi: marca un nodo como caído tras unos 2 s más failure_detector_timeout_in_ms.',
  '# is not supported: it does not detect failures by cluster gossip.':
    '# no se admite: no detecta fallos mediante gossip de clúster.',
  '# is not supported: it can be simulated, but its configuration cannot be read.':
    '# no es compatible: se puede simular, pero no se puede leer su configuración.',
  '# is not supported: its gossip settings and defaults are not modeled.':
    '# no se admite: sus ajustes de gossip y valores predeterminados no están modelados.',
  '# The figures below do not describe this configuration: they show what would happen in a cluster that relies on gossip.':
    '# Las cifras siguientes no describen esta configuración, sino un clúster que depende del gossip.',
  'Gossip is off in # because of #.': 'El gossip está desactivado en # debido a #.',
  'Cluster mode is off, so # does not gossip: the input does not set cluster-enabled yes.':
    'El modo clúster está desactivado, así que # no usa gossip: la entrada no incluye cluster-enabled yes.',
  'The input does not set cluster-enabled yes. Unless it is set elsewhere, cluster mode is off and nothing gossips.':
    'La entrada no incluye cluster-enabled yes. Si no figura en otro lugar, el modo clúster está desactivado y no hay gossip.',
  'This Nomad agent is not a server. Clients do not gossip: they send heartbeats to the servers.':
    'Este agente de Nomad no es un servidor. Los clientes no usan gossip: envían latidos a los servidores.',
  'Gossip is off: without METALLB_ML_BIND_ADDR, the speaker does not start memberlist.':
    'El gossip está desactivado: sin METALLB_ML_BIND_ADDR, el speaker no inicia memberlist.',
  'Gossip is off for the ring: this # keeps it in memory.':
    'El gossip está desactivado para el anillo: este # lo guarda en memoria.',
  'Gossip is off for the ring: this # keeps it in an external store (#).':
    'El gossip está desactivado para el anillo: este # lo guarda en un almacén externo (#).',
  'Gossip is off: with no target and no memberlist block, Tempo is a single binary that keeps its ring in memory.':
    'El gossip está desactivado: sin target ni bloque memberlist, Tempo es un solo proceso con el anillo en memoria.',
  'The input sets neither memberlist.join_members nor a store for the ring. Unless that is done elsewhere, Loki keeps its ring in Consul and nothing gossips.':
    'La entrada no establece ni memberlist.join_members ni un almacén para el anillo. Si no se hace en otro lugar, Loki guarda su anillo en Consul y no hay gossip.',
  'The input asks for a single replica, which has no peer to gossip with.':
    'La entrada pide una sola réplica, que no tiene con quién hacer gossip.',
  'Not applied: # — #.': 'No se aplicó: # — #.',
  'not a known # key': 'no se conoce esa clave en #',
  'unknown key, probably meant to be #': 'clave desconocida, probablemente sea #',
  'not in a section that # is known to read': 'no está donde se sabe que # lo lee',
  'no release has this key; it is proposed in #': 'ninguna versión tiene esta clave; se propone en #',
  'its effect is not modeled': 'su efecto no está modelado',
  'The answer depends on #, which is # in one branch and # in another. Provide one node’s file or command line, as it is deployed.':
    'La respuesta depende de #, que vale # en una rama y # en otra. Proporciona el archivo o la línea de comandos de un nodo, tal como se despliega.',
  'The answer depends on #, which is # for one node and # for another. Provide one node’s file or command line.':
    'La respuesta depende de #, que vale # en un nodo y # en otro. Proporciona el archivo o la línea de comandos de un nodo.',
  'Included, but not in the input: #. Settings there were not applied, and may override those above the include.':
    'Incluido, pero ausente de la entrada: #. Sus ajustes no se aplicaron y pueden reemplazar los anteriores al include.',
  '# would not start because of “#”: #.': '# no arrancaría a causa de «#»: #.',
  'a comment needs a line of its own that begins with a hash sign':
    'un comentario necesita una línea propia que empiece por una almohadilla',
  'a quote is not closed, or text follows it without a space':
    'hay comillas sin cerrar, o las sigue texto sin un espacio',
  'the input misspells this key': 'esta clave está mal escrita en la entrada',
  'expected a space and exactly one value after the key': 'se esperaba un espacio y un único valor tras la clave',
  'a whole number without a sign or leading zeros': 'un número entero sin signo ni ceros iniciales',
  'it is not allowed in cluster mode': 'no está permitido en modo clúster',
  'a size such as 100mb': 'un tamaño como 100mb',
  'One crash makes writes fail: with a replication factor of #, a write needs # of its ingesters, and the crash can leave it #.':
    'Una sola caída hace fallar escrituras: con un factor de replicación de #, una escritura necesita # de sus ingesters, y la caída puede dejarle #.',
  'Gossip is on in only some branches of this template. Render the template first.':
    'El gossip solo está activo en algunas ramas de esta plantilla. Genera antes el archivo.',
  'The answer depends on #, whose value cannot be used: #.':
    'La respuesta depende de #, cuyo valor no se puede usar: #.',
  'the value comes from a variable or template that the input does not resolve':
    'el valor procede de una variable o plantilla que la entrada no resuelve',
  'expected a value, not a block': 'se esperaba un valor, no un bloque',
  'expected a duration such as 500ms or 1m30s': 'se esperaba una duración como 500ms o 1m30s',
  'expected a whole number of milliseconds': 'se esperaba un número entero de milisegundos',
  'the value must be #': 'el valor debe ser #',
  'yes or no': 'yes o no',
  'a value of 0 cannot be simulated': 'el valor 0 no se puede simular',
  'the input also sets it to #, which was used': 'la entrada también le da el valor #, que es el utilizado',
  'the input sets it to # different values, and only the last, #, was used':
    'la entrada le da # valores distintos, y solo se usó el último, #',
  'it has no effect without #': 'no tiene efecto sin #',
  'it matters only under heavier packet loss than this answer assumes':
    'solo importa con más pérdida de paquetes de la que supone esta respuesta',
  'it configures Consul’s other gossip pool; to simulate that pool, choose #':
    'configura el otro pool de gossip de Consul, el producto #',
  'it does not control the ring that this answer is about': 'no controla el anillo del que trata esta respuesta',
  'no MetalLB release reads MEMBERLIST_ variables; 0.16 reads /etc/metallb/memberlist/config.json':
    'ninguna versión de MetalLB lee variables MEMBERLIST_; la 0.16 lee /etc/metallb/memberlist/config.json',
  'Serf has no such key and rejects the file; its only timing setting is profile':
    'Serf no tiene esa clave y rechaza el archivo; su único ajuste de tiempos es profile',
  'this product has no such setting': 'este producto no tiene ese ajuste',
  'a name or an address': 'un nombre o una dirección',
  'only affects joining or rejoining': 'solo afecta al unirse o volver a unirse',
  'only affects leaving': 'solo afecta al salir',
  'a credential or TLS option': 'una credencial o una opción de TLS',
  'only affects clients': 'solo afecta a los clientes',
  'only matters under overload': 'solo importa con sobrecarga',
  'does not affect failure detection': 'no afecta a la detección de fallos',
  'turns gossip on or off': 'activa o desactiva el gossip',
  'empty, so the default applies': 'vacío, así que rige el valor predeterminado',
  'The probe timeout (#) is not below its interval (#). memberlist abandons a probe after one interval, so indirect probes have no time to answer.':
    'El tiempo de espera del sondeo (#) no es menor que su intervalo (#). memberlist abandona un sondeo tras un intervalo, así que los sondeos indirectos no llegan a responder.',
  'The container starts with the script #, which the input does not contain. Flags and settings in that script were not applied.':
    'El contenedor arranca con el script #, que no está en la entrada. No se aplicaron las opciones ni los ajustes de ese script.',
  'Development mode (-dev) probes every 100 ms, much faster than a production agent.':
    'El modo de desarrollo (-dev) sondea cada 100 ms, mucho más rápido que un agente de producción.',
  'This answer is for the WAN pool, the only one that the input tunes. For the LAN pool, choose the product consul.':
    'Esta respuesta es para el pool WAN, el único que ajusta la entrada. Para el pool LAN, elige el producto consul.',
  'alertmanager.yml has no gossip settings. They are --cluster flags, and the input contains none.':
    'alertmanager.yml no tiene ajustes de gossip. Son opciones --cluster, y la entrada no contiene ninguna.',
  'The speaker rejects a config.json without all seven durations, and does not start. The figures assume defaults for everything that is missing. Add: #.':
    'El speaker rechaza un config.json sin las siete duraciones y no arranca. Las cifras suponen valores predeterminados para todo lo que falta. Añade: #.',
  'MetalLB uses 0 or false, not the default, for fields that config.json omits: #.':
    'MetalLB usa 0 o false, no el valor predeterminado, en los campos que faltan en config.json: #.',
  'heartbeat_period is 0 or at least heartbeat_timeout, so running instances are marked unhealthy too.':
    'heartbeat_period es 0 o no es menor que heartbeat_timeout, así que también se marcan como no saludables instancias activas.',
  'The mimir-distributed chart sets heartbeat_period to 2m and heartbeat_timeout to 10m unless you override them. Charts before 5.3 keep 15s and 1m.':
    'El chart mimir-distributed fija heartbeat_period en 2m y heartbeat_timeout en 10m, salvo que los cambies. Los anteriores a 5.3 mantienen 15s y 1m.',
  'The input does not show the Tempo version. heartbeat_timeout defaults to 1m for the live-stores of Tempo 3, assumed here, and to 5m for the ingesters of Tempo 2.':
    'La entrada no indica la versión de Tempo. heartbeat_timeout vale por defecto 1m en los live-stores de Tempo 3, que se supone aquí, y 5m en los ingesters de Tempo 2.',
  '# was applied, but neither the product nor its common images and Ansible roles are known to read it. Check that yours passes it on.':
    'Se aplicó #, pero no consta que la lean ni el producto ni sus imágenes y roles de Ansible habituales. Comprueba que los tuyos la transmitan.',
  'Line # was not fully understood: “#”. The answer assumes that # is #; check whether that line sets another value.':
    'La línea # no se entendió del todo: «#». La respuesta supone que # es #; comprueba si esa línea fija otro valor.',
  'Line # was not fully understood: “#”. The answer takes # to be #, as set elsewhere; that line may change it.':
    'La línea # no se entendió del todo: «#». La respuesta usa para # el valor #, fijado en otro lugar; esa línea podría cambiarlo.',
  'if the edit on line # succeeds': 'si la edición de la línea # funciona',
  '# is not a known version of #, so it may be a vendor’s own number. It was ignored.':
    '# no es una versión conocida de #; quizá sea la numeración de un proveedor. Se ignoró.',
  'The image is older than any modeled version, so the real timing may differ.':
    'La imagen es anterior a todas las versiones modeladas, así que los tiempos reales pueden variar.',
  'Validated against a real cluster of #.': 'Validado con un clúster real de #.',
  'Not validated against a real cluster of #; only its gossip library, memberlist, was measured.':
    'No validado con un clúster real de #; solo se midió su biblioteca de gossip, memberlist.',
  'Not validated against a real cluster of #; the model follows its source code.':
    'No validado con un clúster real de #; el modelo sigue su código fuente.',
  'The traffic figure is gossip only: it leaves out Raft and RPC.':
    'La cifra de tráfico es solo de gossip: no incluye Raft ni RPC.',
  'The traffic figure leaves out silences and the notification log.':
    'La cifra de tráfico no incluye los silencios ni el registro de notificaciones.',
  'The traffic figure leaves out the ring’s heartbeats and state, which can be a thousand times larger.':
    'La cifra de tráfico no incluye los latidos ni el estado del anillo, que pueden ser mil veces mayores.',
  'The simulated cluster has at least three primaries, each with one replica if there are enough nodes.':
    'El clúster simulado tiene al menos tres primarios, con una réplica cada uno mientras alcancen los nodos.',
  'Timing settings need MetalLB 0.16 or later, and a file that you mount at /etc/metallb/memberlist/config.json and that lists every field.':
    'Los ajustes de tiempo requieren MetalLB 0.16 o posterior, y un archivo montado en /etc/metallb/memberlist/config.json que incluya todos los campos.',
  'Valkey reads the same settings but has different timing. If you run it, choose the product valkey.':
    'Valkey lee los mismos ajustes, pero sus tiempos son distintos. Si lo usas, elige el producto valkey.',
  'No replica takes over when a primary crashes: cluster-replica-no-failover disables automatic failover.':
    'Ninguna réplica toma el relevo si cae un primario: cluster-replica-no-failover desactiva el failover automático.',
  'No replica takes over when a primary crashes: this cluster has only primaries, so there is no failover.':
    'Ninguna réplica toma el relevo si cae un primario: este clúster solo tiene primarios, así que no hay failover.',
  'No replica takes over when a primary crashes: none of the simulated crashes led to a failover.':
    'Ninguna réplica toma el relevo si cae un primario: ninguna caída simulada produjo un failover.',
  'Only Nomad’s servers gossip, so count only them as members.':
    'Solo los servidores de Nomad usan gossip; cuenta solo esos como miembros.',
  '# is not read. Provide the configuration file or command line that it generates.':
    'No se lee #. Proporciona el archivo de configuración o la línea de comandos que genera.',
  'This is input for Helm, not the final configuration: the chart adds its own settings. For an exact answer, use the output of helm template or helm get manifest.':
    'Esto es una entrada para Helm, no la configuración final: el chart añade sus propios ajustes. Para una respuesta exacta, usa la salida de helm template o helm get manifest.',
  'This is Terraform code, not the final configuration: its variables, modules and charts add settings. For an exact answer, use the deployed files or the output of helm get manifest.':
    'Esto es código de Terraform, no la configuración final: sus variables, módulos y charts añaden ajustes. Para una respuesta exacta, usa los archivos desplegados o la salida de helm get manifest.',
  'This is input for Ansible, not the final configuration: roles and other variables add settings. For an exact answer, use the configuration file and service unit from a host.':
    'Esto es una entrada para Ansible, no la configuración final: los roles y otras variables añaden ajustes. Para una respuesta exacta, usa el archivo de configuración y la unidad de servicio de un host.',
  'This is input for Kustomize, not the final configuration: its bases and patches add settings. For an exact answer, use the output of kubectl kustomize.':
    'Esto es una entrada para Kustomize, no la configuración final: sus bases y parches añaden ajustes. Para una respuesta exacta, usa la salida de kubectl kustomize.',
  'This is a custom resource, not the final configuration: the operator and its image add settings. For an exact answer, use the running workload and its ConfigMap, from kubectl get -o yaml.':
    'Esto es un recurso personalizado, no la configuración final: el operador y su imagen añaden ajustes. Para una respuesta exacta, usa la carga de trabajo en ejecución y su ConfigMap, de kubectl get -o yaml.',
  '# A running node also reports its settings: #.': '# Un nodo en ejecución también informa de sus ajustes: #.',
  'set by the # image': 'lo establece la imagen #',
  'the chart’s default': 'valor predeterminado del chart',
  'follows from #': 'se deriva de #',
  'omitted from config.json': 'omitido en config.json',
  'omitted from cassandra.yaml': 'omitido en cassandra.yaml',
  'as in this version’s cassandra.yaml': 'como en el cassandra.yaml de esta versión',
  'no limit in 5.0.0 to 5.0.6, because of the bug CASSANDRA-21025':
    'sin límite de 5.0.0 a 5.0.6, por el error CASSANDRA-21025',
  'hard-coded in this version': 'fijo en esta versión',
  'modeled as version #, whose timing may differ': 'modelada como la versión #, cuyos tiempos pueden diferir',
  'replicas per primary': 'réplicas por primario',
  'followers per leader': 'seguidores por líder',
  'the cluster is created without replicas': 'el clúster se crea sin réplicas',
  '# The figures below apply only if a file that is not in the input changes that.':
    '# Las cifras siguientes solo valen si un archivo que no está en la entrada lo cambia.',
  'The input pins a version of # that does not use memberlist, which came with #.':
    'La entrada fija una versión de # que no usa memberlist, que llegó con la #.',
  'Gossip is off for the ring: with # but no common.ring.kvstore.store, Loki keeps it in Consul, even if join_members is set.':
    'El gossip está desactivado para el anillo: con # pero sin common.ring.kvstore.store, Loki lo guarda en Consul, aunque join_members esté definido.',
  'Gossip is off for the ring: the input does not set loki_common, and the Ansible role keeps the ring in memory.':
    'El gossip está desactivado para el anillo: la entrada no establece loki_common, y el rol de Ansible guarda el anillo en memoria.',
  'Gossip is off: the tempo chart and TempoMonolithic run a single binary that keeps its ring in memory. The chart for a cluster is tempo-distributed.':
    'El gossip está desactivado: el chart tempo y TempoMonolithic ejecutan un único binario que guarda su anillo en memoria. El chart para un clúster es tempo-distributed.',
  'Gossip is off: the input does not set alertmanager_cluster, and the Ansible role turns clustering off.':
    'El gossip está desactivado: la entrada no establece alertmanager_cluster, y el rol de Ansible desactiva el clúster.',
  'Gossip is off: the input does not set Alertmanager’s replicas, and the charts and the operator default to one, which has no peer.':
    'El gossip está desactivado: la entrada no establece las réplicas de Alertmanager, y los charts y el operador usan por defecto una sola, que no tiene pares.',
  'Gossip does not decide failover in BGP mode: the routers do, by the BGP hold time or BFD. The input has no layer 2 advertisement.':
    'En modo BGP, el gossip no decide el failover: lo hacen los routers, según el hold time de BGP o BFD. La entrada no tiene ningún anuncio de capa 2.',
  'the version that the input pins has no such setting': 'la versión que fija la entrada no tiene ese ajuste',
  'The image may set its own cluster-node-timeout, as # does (5000). Check it with CONFIG GET.':
    'La imagen puede establecer su propio cluster-node-timeout, como hace # (5000). Compruébalo con CONFIG GET.',
  'Redis needs three primaries, so with # as the number of replicas per primary, at least # nodes are required, not #.':
    'Redis necesita tres primarios, así que con # como número de réplicas por primario hacen falta al menos # nodos, no #.',
  'The input lists too few nodes to create its cluster. #':
    'La entrada indica muy pocos nodos para crear su clúster. #',
  'The input runs only three nodes, which must all be primaries. Without more nodes, there is no failover.':
    'La entrada solo ejecuta tres nodos, que deben ser todos primarios. Sin más nodos, no hay failover.',
  'There are fewer followers than leaders, so some primaries have no replica. The answer is for a cluster in which none has.':
    'Hay menos seguidores que líderes, así que algunos primarios no tienen réplica. La respuesta es para un clúster en el que ninguno la tiene.',
  'The figures apply only to addresses in layer 2 mode. Gossip does not decide failover in BGP mode.':
    'Las cifras solo valen para direcciones en modo de capa 2. En modo BGP, el gossip no decide el failover.',
  'Detection is only the start of a failover: an address can stay unreachable for minutes longer.':
    'La detección es solo el comienzo de un failover: una dirección puede seguir inaccesible varios minutos más.',
};
