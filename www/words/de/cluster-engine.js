/** The sentences of src/advise/messages.rs in German. */
export default {
  'The input is larger than the limit of 1,000,000 bytes. Provide only the part that configures the cluster.':
    'Die Eingabe überschreitet die Grenze von 1.000.000 Bytes. Gib nur den Teil an, der den Cluster konfiguriert.',
  'The input is nested deeper than the limit of # levels.':
    'Die Eingabe ist tiefer verschachtelt als die erlaubten # Ebenen.',
  'With its aliases and embedded files expanded, the input exceeds the limit of # MB.':
    'Mit aufgelösten Aliasen und eingebetteten Dateien überschreitet die Eingabe die Grenze von # MB.',
  'Line # is not valid #.': 'Zeile # ist kein gültiges #.',
  'Line # is indented with a tab, which YAML does not allow.':
    'Zeile # ist mit einem Tabulator eingerückt, was YAML nicht erlaubt.',
  'This is TOML, which none of the supported products reads.':
    'Das ist TOML, das keines der unterstützten Produkte liest.',
  '# Some settings may be missing from the answer as a result.':
    '# Deshalb fehlen in der Antwort vielleicht Einstellungen.',
  '# and # more': '# und # weitere',
  'Further files with syntax errors: #.': 'Weitere Dateien mit Syntaxfehlern: #.',
  'Not read from the directory: #. If any of these configure the cluster, add them to the input by name.':
    'Nicht aus dem Verzeichnis gelesen: #. Falls etwas davon den Cluster konfiguriert, gib es in der Eingabe mit Namen an.',
  'In the file named #: #': 'In der Datei #: #',
  'In an embedded file: #': 'In einer eingebetteten Datei: #',
  'The input refers to a configuration file that it does not contain. Settings in that file were not applied.':
    'Die Eingabe verweist auf eine Konfigurationsdatei, die sie nicht enthält. Deren Einstellungen wurden nicht angewendet.',
  'The input refers to a configuration file that it does not contain. If that is alertmanager.yml, the answer is unaffected: gossip settings are --cluster flags.':
    'Die Eingabe verweist auf eine Konfigurationsdatei, die sie nicht enthält. Ist das alertmanager.yml, ändert sich die Antwort nicht: Gossip wird mit --cluster-Flags eingestellt.',
  'No supported product could be identified in this input.':
    'Nichts in diesem Text betrifft Gossip in einem erkennbaren Produkt.',
  'This input fits more than one product: #.': 'Diese Eingabe passt zu mehreren Produkten: #.',
  'Unknown product. The supported products are: #.': 'Unbekanntes Produkt. Unterstützt werden: #.',
  'This input looks like a configuration for #, not #.':
    'Diese Eingabe sieht nach einer Konfiguration für # aus, nicht für #.',
  'the # image or chart': 'Image oder Chart #',
  'the # command line': 'Kommandozeile von #',
  '# under the name #': '# unter dem Namen #',
  'ScyllaDB is not supported. Unlike Cassandra, it does not use phi: it marks a node down after about 2 s plus failure_detector_timeout_in_ms.':
    'ScyllaDB wird nicht unterstützt. Anders als Cassandra nutzt es kein Phi: Ein Knoten gilt nach etwa 2 s plus failure_detector_timeout_in_ms als ausgefallen.',
  '# is not supported: it does not detect failures by cluster gossip.':
    '# wird nicht unterstützt: Es erkennt Ausfälle nicht durch Cluster-Gossip.',
  '# is not supported: it can be simulated, but its configuration cannot be read.':
    '# wird nicht unterstützt: Es lässt sich simulieren, aber seine Konfiguration wird nicht gelesen.',
  '# is not supported: its gossip settings and defaults are not modeled.':
    '# wird nicht unterstützt: Seine Gossip-Einstellungen und Standardwerte sind nicht modelliert.',
  '# The figures below do not describe this configuration: they show what would happen in a cluster that relies on gossip.':
    '# Die folgenden Zahlen beschreiben nicht diese Konfiguration, sondern einen Cluster, der sich auf Gossip verlässt.',
  'Gossip is off in # because of #.': 'Gossip ist in # ausgeschaltet, wegen #.',
  'Cluster mode is off, so # does not gossip: the input does not set cluster-enabled yes.':
    'Der Cluster-Modus ist aus, also nutzt # kein Gossip: Die Eingabe setzt cluster-enabled yes nicht.',
  'The input does not set cluster-enabled yes. Unless it is set elsewhere, cluster mode is off and nothing gossips.':
    'Die Eingabe setzt cluster-enabled yes nicht. Steht es nicht anderswo, ist der Cluster-Modus aus und es gibt kein Gossip.',
  'This Nomad agent is not a server. Clients do not gossip: they send heartbeats to the servers.':
    'Dieser Nomad-Agent ist kein Server. Clients nutzen kein Gossip: Sie senden Heartbeats an die Server.',
  'Gossip is off: without METALLB_ML_BIND_ADDR, the speaker does not start memberlist.':
    'Gossip ist aus: Ohne METALLB_ML_BIND_ADDR startet der Speaker memberlist nicht.',
  'Gossip is off for the ring: this # keeps it in memory.':
    'Für den Ring ist Gossip aus: Dieses # hält ihn im Arbeitsspeicher.',
  'Gossip is off for the ring: this # keeps it in an external store (#).':
    'Für den Ring ist Gossip aus: Dieses # hält ihn in einem externen Speicher (#).',
  'Gossip is off: with no target and no memberlist block, Tempo is a single binary that keeps its ring in memory.':
    'Gossip ist aus: Ohne target und memberlist-Block läuft Tempo als einzelner Prozess mit dem Ring im Arbeitsspeicher.',
  'The input sets neither memberlist.join_members nor a store for the ring. Unless that is done elsewhere, Loki keeps its ring in Consul and nothing gossips.':
    'Die Eingabe setzt weder memberlist.join_members noch einen Speicher für den Ring. Geschieht das nicht anderswo, hält Loki den Ring in Consul, und es gibt kein Gossip.',
  'The input asks for a single replica, which has no peer to gossip with.':
    'Die Eingabe verlangt nur ein Replikat, das keinen Partner für Gossip hat.',
  'Not applied: # — #.': 'Nicht angewendet: # – #.',
  'not a known # key': 'diesen Schlüssel kennt # nicht',
  'unknown key, probably meant to be #': 'unbekannter Schlüssel, gemeint ist wohl #',
  'not in a section that # is known to read': 'nicht an einer Stelle, an der # es bekanntermaßen liest',
  'no release has this key; it is proposed in #': 'keine Version hat diesen Schlüssel; er ist in # vorgeschlagen',
  'its effect is not modeled': 'die Wirkung ist nicht modelliert',
  'The answer depends on #, which is # in one branch and # in another. Provide one node’s file or command line, as it is deployed.':
    'Die Antwort hängt von # ab: In einem Zweig ist der Wert #, in einem anderen #. Gib die Datei oder Kommandozeile eines Knotens so an, wie sie im Einsatz ist.',
  'The answer depends on #, which is # for one node and # for another. Provide one node’s file or command line.':
    'Die Antwort hängt von # ab: Für einen Knoten ist der Wert #, für einen anderen #. Gib die Datei oder Kommandozeile eines Knotens an.',
  'Included, but not in the input: #. Settings there were not applied, and may override those above the include.':
    'Per include eingebunden, aber nicht in der Eingabe: #. Die Einstellungen dort wurden nicht angewendet und können die vor dem include überschreiben.',
  '# would not start because of “#”: #.': '# würde wegen „#“ nicht starten: #.',
  'a comment needs a line of its own that begins with a hash sign':
    'ein Kommentar braucht eine eigene Zeile, die mit einer Raute beginnt',
  'a quote is not closed, or text follows it without a space':
    'ein Anführungszeichen wird nicht geschlossen, oder es folgt Text ohne Leerzeichen',
  'the input misspells this key': 'dieser Schlüssel ist in der Eingabe falsch geschrieben',
  'expected a space and exactly one value after the key':
    'nach dem Schlüssel werden ein Leerzeichen und genau ein Wert erwartet',
  'a whole number without a sign or leading zeros': 'eine ganze Zahl ohne Vorzeichen und führende Nullen',
  'it is not allowed in cluster mode': 'im Cluster-Modus ist das nicht erlaubt',
  'a size such as 100mb': 'eine Größe wie 100mb',
  'One crash makes writes fail: with a replication factor of #, a write needs # of its ingesters, and the crash can leave it #.':
    'Ein Absturz lässt Schreibzugriffe scheitern: Bei Replikationsfaktor # braucht ein Schreibzugriff # seiner Ingester, und nach dem Absturz bleiben ihm womöglich #.',
  'Gossip is on in only some branches of this template. Render the template first.':
    'Gossip ist nur in manchen Zweigen dieser Vorlage aktiv. Rendere sie zuerst.',
  'The answer depends on #, whose value cannot be used: #.':
    'Die Antwort hängt von # ab, doch der Wert ist nicht verwendbar: #.',
  'the value comes from a variable or template that the input does not resolve':
    'der Wert stammt aus einer Variablen oder Vorlage, die die Eingabe nicht auflöst',
  'expected a value, not a block': 'erwartet wird ein Wert, kein Block',
  'expected a duration such as 500ms or 1m30s': 'erwartet wird eine Dauer wie 500ms oder 1m30s',
  'expected a whole number of milliseconds': 'erwartet wird eine ganze Zahl von Millisekunden',
  'the value must be #': 'der Wert muss # sein',
  'yes or no': 'yes oder no',
  'a value of 0 cannot be simulated': 'der Wert 0 lässt sich nicht simulieren',
  'the input also sets it to #, which was used': 'die Eingabe setzt auch den Wert #, der verwendet wurde',
  'the input sets it to # different values, and only the last, #, was used':
    'die Eingabe setzt dafür # verschiedene Werte, und nur der letzte, #, wurde verwendet',
  'it has no effect without #': 'ohne # hat das keine Wirkung',
  'it matters only under heavier packet loss than this answer assumes':
    'das zählt erst bei höherem Paketverlust, als diese Antwort annimmt',
  'it configures Consul’s other gossip pool; to simulate that pool, choose #':
    'es gilt für Consuls anderen Gossip-Pool, das Produkt #',
  'it does not control the ring that this answer is about':
    'es steuert nicht den Ring, um den es in dieser Antwort geht',
  'no MetalLB release reads MEMBERLIST_ variables; 0.16 reads /etc/metallb/memberlist/config.json':
    'keine MetalLB-Version liest MEMBERLIST_-Variablen; 0.16 liest /etc/metallb/memberlist/config.json',
  'Serf has no such key and rejects the file; its only timing setting is profile':
    'Serf kennt den Schlüssel nicht und lehnt die Datei ab; die Zeiten bestimmt allein profile',
  'this product has no such setting': 'dieses Produkt hat keine solche Einstellung',
  'a name or an address': 'ein Name oder eine Adresse',
  'only affects joining or rejoining': 'betrifft nur den Beitritt oder Wiederbeitritt',
  'only affects leaving': 'betrifft nur das Verlassen',
  'a credential or TLS option': 'Zugangsdaten oder eine TLS-Option',
  'only affects clients': 'betrifft nur Clients',
  'only matters under overload': 'zählt nur bei Überlast',
  'does not affect failure detection': 'beeinflusst die Ausfallerkennung nicht',
  'turns gossip on or off': 'schaltet Gossip ein oder aus',
  'empty, so the default applies': 'leer, also gilt der Standardwert',
  'The probe timeout (#) is not below its interval (#). memberlist abandons a probe after one interval, so indirect probes have no time to answer.':
    'Der Probe-Timeout (#) liegt nicht unter dem Intervall (#). memberlist bricht eine Probe nach einem Intervall ab, sodass indirekten Proben keine Zeit bleibt.',
  'The container starts with the script #, which the input does not contain. Flags and settings in that script were not applied.':
    'Der Container startet mit dem Skript #, das in der Eingabe fehlt. Flags und Einstellungen aus diesem Skript wurden nicht übernommen.',
  'Development mode (-dev) probes every 100 ms, much faster than a production agent.':
    'Der Entwicklungsmodus (-dev) prüft alle 100 ms, viel öfter als ein Agent in Produktion.',
  'This answer is for the WAN pool, the only one that the input tunes. For the LAN pool, choose the product consul.':
    'Diese Antwort gilt für den WAN-Pool, den einzigen, den die Eingabe einstellt. Wähle für den LAN-Pool das Produkt consul.',
  'alertmanager.yml has no gossip settings. They are --cluster flags, and the input contains none.':
    'alertmanager.yml enthält keine Gossip-Einstellungen. Das sind --cluster-Flags, und die Eingabe enthält keine.',
  'The speaker rejects a config.json without all seven durations, and does not start. The figures assume defaults for everything that is missing. Add: #.':
    'Der Speaker lehnt eine config.json ohne alle sieben Dauern ab und startet nicht. Die Zahlen nehmen für alles Fehlende Standardwerte an. Ergänze: #.',
  'MetalLB uses 0 or false, not the default, for fields that config.json omits: #.':
    'MetalLB nimmt 0 oder false statt des Standardwerts für Felder, die in config.json fehlen: #.',
  'heartbeat_period is 0 or at least heartbeat_timeout, so running instances are marked unhealthy too.':
    'heartbeat_period ist 0 oder nicht kleiner als heartbeat_timeout, also gelten auch laufende Instanzen als gestört.',
  'The mimir-distributed chart sets heartbeat_period to 2m and heartbeat_timeout to 10m unless you override them. Charts before 5.3 keep 15s and 1m.':
    'Das Chart mimir-distributed setzt heartbeat_period auf 2m und heartbeat_timeout auf 10m, sofern du nichts anderes angibst. Charts vor 5.3 bleiben bei 15s und 1m.',
  'The input does not show the Tempo version. heartbeat_timeout defaults to 1m for the live-stores of Tempo 3, assumed here, and to 5m for the ingesters of Tempo 2.':
    'Die Eingabe verrät die Tempo-Version nicht. heartbeat_timeout ist standardmäßig 1m für die Live-Stores von Tempo 3, wie hier angenommen, und 5m für die Ingester von Tempo 2.',
  '# was applied, but neither the product nor its common images and Ansible roles are known to read it. Check that yours passes it on.':
    '# wurde angewendet, aber soweit bekannt lesen weder das Produkt noch seine üblichen Images und Ansible-Rollen diese Variable. Prüfe, ob sie bei dir weitergegeben wird.',
  'Line # was not fully understood: “#”. The answer assumes that # is #; check whether that line sets another value.':
    'Zeile # wurde nicht ganz verstanden: „#“. Die Antwort nimmt für # den Wert # an; prüfe, ob diese Zeile einen anderen Wert setzt.',
  'Line # was not fully understood: “#”. The answer takes # to be #, as set elsewhere; that line may change it.':
    'Zeile # wurde nicht ganz verstanden: „#“. Die Antwort verwendet für # den an anderer Stelle gesetzten Wert #; diese Zeile ändert ihn vielleicht.',
  'if the edit on line # succeeds': 'falls die Änderung in Zeile # gelingt',
  '# is not a known version of #, so it may be a vendor’s own number. It was ignored.':
    '# ist keine bekannte Version von #, also vielleicht die Nummer eines Anbieters. Sie wurde ignoriert.',
  'The image is older than any modeled version, so the real timing may differ.':
    'Das Image ist älter als jede modellierte Version; die echten Zeiten können abweichen.',
  'Validated against a real cluster of #.': 'Mit einem echten Cluster von # validiert.',
  'Not validated against a real cluster of #; only its gossip library, memberlist, was measured.':
    'Nicht mit einem echten Cluster von # validiert; gemessen wurde nur seine Gossip-Bibliothek memberlist.',
  'Not validated against a real cluster of #; the model follows its source code.':
    'Nicht mit einem echten Cluster von # validiert; das Modell folgt seinem Quellcode.',
  'The traffic figure is gossip only: it leaves out Raft and RPC.':
    'Der Verkehr umfasst nur Gossip, ohne Raft und RPC.',
  'The traffic figure leaves out silences and the notification log.':
    'Der Verkehr enthält weder Silences noch das Benachrichtigungsprotokoll.',
  'The traffic figure leaves out the ring’s heartbeats and state, which can be a thousand times larger.':
    'Der Verkehr enthält weder Heartbeats noch Zustand des Rings, die tausendmal größer sein können.',
  'The simulated cluster has at least three primaries, each with one replica if there are enough nodes.':
    'Der simulierte Cluster hat mindestens drei Primaries mit je einem Replikat, soweit die Knoten reichen.',
  'Timing settings need MetalLB 0.16 or later, and a file that you mount at /etc/metallb/memberlist/config.json and that lists every field.':
    'Zeiteinstellungen brauchen MetalLB 0.16 oder neuer und eine Datei, die du unter /etc/metallb/memberlist/config.json einbindest und die alle Felder nennt.',
  'Valkey reads the same settings but has different timing. If you run it, choose the product valkey.':
    'Valkey liest dieselben Einstellungen, hat aber andere Zeiten. Wenn du es nutzt, wähle das Produkt valkey.',
  'No replica takes over when a primary crashes: cluster-replica-no-failover disables automatic failover.':
    'Kein Replikat übernimmt, wenn ein Primary abstürzt: cluster-replica-no-failover schaltet das automatische Failover ab.',
  'No replica takes over when a primary crashes: this cluster has only primaries, so there is no failover.':
    'Kein Replikat übernimmt, wenn ein Primary abstürzt: Dieser Cluster hat nur Primaries, also gibt es kein Failover.',
  'No replica takes over when a primary crashes: none of the simulated crashes led to a failover.':
    'Kein Replikat übernimmt, wenn ein Primary abstürzt: Keiner der simulierten Abstürze führte zu einem Failover.',
  'Only Nomad’s servers gossip, so count only them as members.':
    'Nur Nomads Server nutzen Gossip; zähle nur sie als Mitglieder.',
  '# is not read. Provide the configuration file or command line that it generates.':
    '# wird nicht gelesen. Gib die Konfigurationsdatei oder Kommandozeile an, die daraus erzeugt wird.',
  'This is input for Helm, not the final configuration: the chart adds its own settings. For an exact answer, use the output of helm template or helm get manifest.':
    'Das ist eine Eingabe für Helm, nicht die endgültige Konfiguration: Das Chart ergänzt eigene Einstellungen. Für eine genaue Antwort nimm die Ausgabe von helm template oder helm get manifest.',
  'This is Terraform code, not the final configuration: its variables, modules and charts add settings. For an exact answer, use the deployed files or the output of helm get manifest.':
    'Das ist Terraform-Code, nicht die endgültige Konfiguration: Variablen, Module und Charts ergänzen Einstellungen. Für eine genaue Antwort nimm die ausgerollten Dateien oder die Ausgabe von helm get manifest.',
  'This is input for Ansible, not the final configuration: roles and other variables add settings. For an exact answer, use the configuration file and service unit from a host.':
    'Das ist eine Eingabe für Ansible, nicht die endgültige Konfiguration: Rollen und andere Variablen ergänzen Einstellungen. Für eine genaue Antwort nimm die Konfigurationsdatei und die Service-Unit von einem Host.',
  'This is input for Kustomize, not the final configuration: its bases and patches add settings. For an exact answer, use the output of kubectl kustomize.':
    'Das ist eine Eingabe für Kustomize, nicht die endgültige Konfiguration: Basen und Patches ergänzen Einstellungen. Für eine genaue Antwort nimm die Ausgabe von kubectl kustomize.',
  'This is a custom resource, not the final configuration: the operator and its image add settings. For an exact answer, use the running workload and its ConfigMap, from kubectl get -o yaml.':
    'Das ist eine Custom Resource, nicht die endgültige Konfiguration: Der Operator und sein Image ergänzen Einstellungen. Für eine genaue Antwort nimm den laufenden Workload und seine ConfigMap aus kubectl get -o yaml.',
  '# A running node also reports its settings: #.': '# Auch ein laufender Knoten gibt seine Einstellungen aus: #.',
  'set by the # image': 'vom Image # gesetzt',
  'the chart’s default': 'Standardwert des Charts',
  'follows from #': 'folgt aus #',
  'omitted from config.json': 'fehlt in config.json',
  'omitted from cassandra.yaml': 'fehlt in cassandra.yaml',
  'as in this version’s cassandra.yaml': 'wie in der cassandra.yaml dieser Version',
  'no limit in 5.0.0 to 5.0.6, because of the bug CASSANDRA-21025':
    'keine Grenze in 5.0.0 bis 5.0.6, wegen des Fehlers CASSANDRA-21025',
  'hard-coded in this version': 'in dieser Version fest eingebaut',
  'modeled as version #, whose timing may differ': 'modelliert als Version #, deren Zeiten abweichen können',
  'replicas per primary': 'Replikate pro Primary',
  'followers per leader': 'Follower pro Leader',
  'the cluster is created without replicas': 'der Cluster wird ohne Replikate angelegt',
  '# The figures below apply only if a file that is not in the input changes that.':
    '# Die folgenden Zahlen gelten nur, wenn eine Datei außerhalb der Eingabe das ändert.',
  'The input pins a version of # that does not use memberlist, which came with #.':
    'Die Eingabe legt eine Version von # fest, die memberlist nicht nutzt. Das kam erst mit #.',
  'Gossip is off for the ring: with # but no common.ring.kvstore.store, Loki keeps it in Consul, even if join_members is set.':
    'Für den Ring ist Gossip aus: Mit #, aber ohne common.ring.kvstore.store hält Loki ihn in Consul, auch wenn join_members gesetzt ist.',
  'Gossip is off for the ring: the input does not set loki_common, and the Ansible role keeps the ring in memory.':
    'Für den Ring ist Gossip aus: Die Eingabe setzt loki_common nicht, und die Ansible-Rolle hält den Ring im Arbeitsspeicher.',
  'Gossip is off: the tempo chart and TempoMonolithic run a single binary that keeps its ring in memory. The chart for a cluster is tempo-distributed.':
    'Gossip ist aus: Das Chart tempo und TempoMonolithic starten einen einzelnen Prozess, der seinen Ring im Arbeitsspeicher hält. Das Chart für einen Cluster heißt tempo-distributed.',
  'Gossip is off: the input does not set alertmanager_cluster, and the Ansible role turns clustering off.':
    'Gossip ist aus: Die Eingabe setzt alertmanager_cluster nicht, und die Ansible-Rolle schaltet das Clustering ab.',
  'Gossip is off: the input does not set Alertmanager’s replicas, and the charts and the operator default to one, which has no peer.':
    'Gossip ist aus: Die Eingabe setzt die Zahl der Alertmanager-Replikate nicht. Charts und Operator starten dann nur eines, das keinen Partner hat.',
  'Gossip does not decide failover in BGP mode: the routers do, by the BGP hold time or BFD. The input has no layer 2 advertisement.':
    'Im BGP-Modus entscheidet nicht Gossip über das Failover, sondern die Router, anhand der BGP-Hold-Time oder BFD. Die Eingabe enthält kein Layer-2-Advertisement.',
  'the version that the input pins has no such setting':
    'die in der Eingabe festgelegte Version hat diese Einstellung nicht',
  'The image may set its own cluster-node-timeout, as # does (5000). Check it with CONFIG GET.':
    'Das Image setzt vielleicht ein eigenes cluster-node-timeout, so wie # (5000). Prüfe das mit CONFIG GET.',
  'Redis needs three primaries, so with # as the number of replicas per primary, at least # nodes are required, not #.':
    'Redis braucht drei Primaries. Mit # als Zahl der Replikate pro Primary sind also mindestens # Knoten nötig, nicht #.',
  'The input lists too few nodes to create its cluster. #':
    'Die Eingabe nennt zu wenige Knoten, um ihren Cluster anzulegen. #',
  'The input runs only three nodes, which must all be primaries. Without more nodes, there is no failover.':
    'Die Eingabe startet nur drei Knoten, die alle Primaries sein müssen. Ohne weitere Knoten gibt es kein Failover.',
  'There are fewer followers than leaders, so some primaries have no replica. The answer is for a cluster in which none has.':
    'Es gibt weniger Follower als Leader, also haben manche Primaries kein Replikat. Die Antwort gilt für einen Cluster ganz ohne Replikate.',
  'The figures apply only to addresses in layer 2 mode. Gossip does not decide failover in BGP mode.':
    'Die Zahlen gelten nur für Adressen im Layer-2-Modus. Im BGP-Modus entscheidet Gossip nicht über das Failover.',
  'Detection is only the start of a failover: an address can stay unreachable for minutes longer.':
    'Die Erkennung ist nur der Anfang eines Failovers: Eine Adresse kann noch Minuten länger unerreichbar bleiben.',
};
