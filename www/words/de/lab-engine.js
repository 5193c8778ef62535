/** Engine text: the lab's metrics, and errors in scenarios and commands. */
export default {
  Events: 'Ereignisse',
  'Number of timers fired and messages that arrived.': 'Anzahl der abgelaufenen Timer und angekommenen Nachrichten.',
  'Messages sent': 'Gesendete Nachrichten',
  'Total messages sent, of all types.': 'Gesendete Nachrichten aller Typen.',
  'Bytes sent': 'Gesendete Bytes',
  'Total bytes sent, including headers.': 'Gesendete Bytes einschließlich Header.',
  'Bytes per node per second': 'Bytes pro Knoten und Sekunde',
  'Bytes sent per node per simulated second.': 'Gesendete Bytes pro Knoten und simulierter Sekunde.',
  'Messages lost': 'Verlorene Nachrichten',
  'Messages lost in transit.': 'Nachrichten, die unterwegs verloren gingen.',
  'Undeliverable messages': 'Unzustellbare Nachrichten',
  'Messages whose destination was down or unreachable.': 'Nachrichten, deren Ziel ausgefallen oder unerreichbar war.',
  'Update messages per node': 'Update-Nachrichten pro Knoten',
  'Messages sent that carry an update, per node (m in Demers et al.).':
    'Gesendete Nachrichten mit einem Update, pro Knoten (m bei Demers et al.).',
  'Redundant messages': 'Redundante Nachrichten',
  'Fraction of delivered update messages that contained nothing new.':
    'Anteil der zugestellten Update-Nachrichten, die nichts Neues enthielten.',
  'Update messages received per node': 'Empfangene Update-Nachrichten pro Knoten',
  'Delivered messages that carry an update, per node.': 'Zugestellte Nachrichten mit einem Update, pro Knoten.',
  'Peak inbox length': 'Längste Warteschlange',
  'The most messages ever queued at one node. Zero if handling takes no time.':
    'Höchstzahl wartender Nachrichten an einem Knoten. Null, wenn die Verarbeitung keine Zeit kostet.',
  'Informed nodes': 'Informierte Knoten',
  'Fraction of live nodes that have an update at the end, averaged over all updates.':
    'Anteil der laufenden Knoten, die ein Update am Ende haben, gemittelt über alle Updates.',
  'Uninformed nodes (residue)': 'Uninformierte Knoten (Residuum)',
  'Fraction of live nodes that lack an update at the end: 1 − informed (s in Demers et al.).':
    'Anteil der laufenden Knoten, denen am Ende ein Update fehlt (s bei Demers et al.).',
  'Mean update delay': 'Mittlere Update-Verzögerung',
  'Mean time from a write until a node first receives it.':
    'Mittlere Zeit vom Schreiben bis zum ersten Empfang an einem Knoten.',
  'Mean delay, counting every useful message': 'Mittlere Verzögerung, alle nützlichen Nachrichten',
  'Total delay of all useful messages, per node reached (t_ave in Table 1 of Demers et al.).':
    'Gesamtverzögerung aller nützlichen Nachrichten pro erreichtem Knoten (t_ave in Tabelle 1 bei Demers et al.).',
  'Maximum update delay': 'Maximale Update-Verzögerung',
  'Time from a write until the last node that it reaches receives it (t_last in Demers et al.).':
    'Zeit vom Schreiben bis zum Empfang am letzten erreichten Knoten (t_last bei Demers et al.).',
  'Convergence time': 'Konvergenzzeit',
  'Time until every live node has every update. Empty if the cluster did not converge.':
    'Zeit, bis jeder laufende Knoten jedes Update hat. Leer, wenn der Cluster nicht konvergiert ist.',
  'Mean detection time, first node': 'Mittlere Erkennungszeit, erster Knoten',
  'Mean time from a crash until the first node declares the crashed node dead.':
    'Mittlere Zeit, bis der erste Knoten einen abgestürzten für tot erklärt.',
  'Mean detection time, half of the nodes': 'Mittlere Erkennungszeit, Hälfte der Knoten',
  'Mean time from a crash until half of the live nodes declare the crashed node dead.':
    'Mittlere Zeit, bis die Hälfte der laufenden Knoten einen abgestürzten für tot erklärt.',
  'Mean detection time, all nodes': 'Mittlere Erkennungszeit, alle Knoten',
  'Mean time from a crash until all live nodes declare the crashed node dead. Empty if a node that is still down has not been detected.':
    'Mittlere Zeit, bis alle laufenden Knoten einen abgestürzten für tot erklären. Leer, wenn ein andauernder Ausfall unerkannt ist.',
  'Nodes wrongly declared dead': 'Fälschlich für tot erklärte Knoten',
  'Number of live nodes that another live node declared dead.':
    'Anzahl laufender Knoten, die ein anderer laufender Knoten für tot erklärt hat.',
  'False positives, all observers': 'Fehlalarme, alle Beobachter',
  'Number of times that a live node declared another live node dead.':
    'Wie oft ein laufender Knoten einen anderen laufenden für tot erklärt hat.',
  'Time to first suspicion': 'Zeit bis zum ersten Verdacht',
  'Time from the first crash until any node suspects a crashed node.':
    'Zeit vom ersten Absturz, bis ein Knoten einen abgestürzten verdächtigt.',
  'Time to first detection': 'Zeit bis zur ersten Erkennung',
  'Time from the first crash until any node declares a crashed node dead.':
    'Zeit vom ersten Absturz, bis ein Knoten einen abgestürzten für tot erklärt.',
  'Time to first failover': 'Zeit bis zum ersten Failover',
  'Time from the first crash until one node takes over for another.':
    'Zeit vom ersten Absturz, bis ein Knoten für einen anderen übernimmt.',
  'Time to recovery': 'Zeit bis zur Wiederherstellung',
  'Time from the first crash until all live nodes accept queries again. Empty if none refused any.':
    'Zeit vom ersten Absturz, bis alle laufenden Knoten wieder Anfragen annehmen. Leer, wenn keiner ablehnte.',
  'Pings per node per second': 'Pings pro Knoten und Sekunde',
  'Pings sent per node per simulated second.': 'Gesendete Pings pro Knoten und simulierter Sekunde.',
  'Mean staleness': 'Mittlerer Rückstand',
  'How long a live node’s copy of a writer’s data has been out of date at the end, on average.':
    'Wie lange die Daten eines Schreibers auf einem laufenden Knoten am Ende im Mittel veraltet sind.',
  'Staleness, 95th percentile': 'Rückstand, 95. Perzentil',
  '95th percentile of staleness at the end, over all pairs of live node and writer.':
    '95. Perzentil des Rückstands am Ende, über alle Paare aus laufendem Knoten und Schreiber.',
  'Maximum staleness': 'Maximaler Rückstand',
  'Maximum staleness at the end, over all pairs of live node and writer.':
    'Größter Rückstand am Ende, über alle Paare aus laufendem Knoten und Schreiber.',
  'Queue overflows': 'Überläufe der Warteschlange',
  'Message parts dropped because a node’s queue was full.':
    'Nachrichtenteile, die wegen einer vollen Warteschlange verworfen wurden.',
  'Maximum link delay': 'Maximale Verzögerung am Anschluss',
  'The longest time that a message took to pass through one node’s network link.':
    'Die längste Zeit, die eine Nachricht durch den Netzanschluss eines Knotens brauchte.',
  'Live nodes at the end': 'Laufende Knoten am Ende',
  'Number of nodes that are running at the end.': 'Anzahl der Knoten, die am Ende laufen.',
  'Simulated time': 'Simulierte Zeit',
  'Simulated time at the end of the run.': 'Simulierte Zeit am Ende des Laufs.',
  'This scenario is longer than the limit of # bytes.': 'Dieses Szenario überschreitet die Grenze von # Bytes.',
  'This scenario uses format version #. Open it with a newer release; this one reads up to #.':
    'Dieses Szenario hat Formatversion #. Öffne es mit einer neueren Ausgabe; diese liest bis Version #.',
  'This is not a scenario. It must start with a version, such as “#”.':
    'Das ist kein Szenario. Es muss mit einer Version beginnen, etwa „#“.',
  'Line #: expected “#”.': 'Zeile #: Erwartet wird „#“.',
  'Line #: unknown keyword “#”. Expected one of: #.': 'Zeile #: Unbekanntes Schlüsselwort „#“. Erlaubt sind: #.',
  '“#” must start with a time, as in “10s kill 3”.': '„#“ muss mit einer Zeit beginnen, wie in „10s kill 3“.',
  '“#” is scheduled beyond the limit of a hundred years.': '„#“ liegt jenseits der Grenze von hundert Jahren.',
  'Invalid command “#”: values cannot contain quotes, semicolons or hash marks.':
    'Ungültiger Befehl „#“: Werte dürfen keine Anführungszeichen, Semikolons oder Rauten enthalten.',
  'Invalid command “#”. Usage: “#”.': 'Ungültiger Befehl „#“. Syntax: „#“.',
  'There is no command “#”. Available commands: #.': 'Den Befehl „#“ gibt es nicht. Verfügbar sind: #.',
  'Expected all, quiet, detected, failover or a time such as 60s (up to 100 years), not “#”.':
    'Erwartet wird all, quiet, detected, failover oder eine Zeit wie 60s (bis 100 Jahre), nicht „#“.',
  'With these settings, one run takes over a million events. Use longer intervals or shorter timeouts.':
    'Mit diesen Einstellungen braucht ein Lauf über eine Million Ereignisse. Wähle längere Intervalle oder kürzere Timeouts.',
  'Faults hit only a minority, so the search needs at least 3 nodes.':
    'Störungen treffen nur eine Minderheit, also braucht die Suche mindestens 3 Knoten.',
  'There is no other experiment to offer for this change.': 'Für diese Änderung gibt es kein weiteres Experiment.',
};
