/** The engine's text in German, keyed by the English text. `#` stands for a number or a name. */
export default {
  spread: 'Ausbreitung',
  stop: 'Stoppregel',
  repair: 'Abgleich',
  state: 'Daten',
  network: 'Netz',
  clock: 'Takt',
  machine: 'Rechner',
  detector: 'Fehlerdetektor',
  timing: 'Zeiten',
  catalog: 'Katalog',
  'SWIM (memberlist)': 'SWIM (memberlist)',
  'Redis Cluster': 'Redis Cluster',
  'Rumor mongering': 'Rumor Mongering',
  'Nodes forward each new update to random peers until a stop rule applies (Demers et al. 1987).':
    'Knoten leiten jedes neue Update an zufällige Peers weiter, bis eine Stoppregel greift (Demers et al. 1987).',
  Mode: 'Modus',
  'push: send updates. pull: request updates. push-pull: do both in one exchange. Push is faster at the start, and pull at the end.':
    'push: Updates senden. pull: Updates anfordern. push-pull: beides in einem Austausch. Push ist am Anfang schneller, Pull am Ende.',
  'The number of random peers a node contacts each round. Higher fanout is faster but sends more duplicates.':
    'Die Zahl zufälliger Peers, die ein Knoten pro Runde kontaktiert. Ein höherer Fanout ist schneller, erzeugt aber mehr Duplikate.',
  'Stop rule': 'Stoppregel',
  'When a node stops spreading an update. never: it keeps going. counter: after k redundant contacts. coin: with probability 1/k after each redundant contact. sends: after k sends. retransmit: after k·⌈log10(n+1)⌉ sends. heard: after receiving it k times.':
    'Wann ein Knoten ein Update nicht mehr verbreitet. never: nie. counter: nach k redundanten Kontakten. coin: mit Wahrscheinlichkeit 1/k nach jedem davon. sends: nach k Sendungen. retransmit: nach k·⌈log10(n+1)⌉ Sendungen. heard: nach k-maligem Empfang.',
  'The parameter of the stop rule. Higher values miss fewer nodes but send more messages.':
    'Der Parameter der Stoppregel. Höhere Werte verfehlen weniger Knoten, kosten aber mehr Nachrichten.',
  Feedback: 'Rückmeldung',
  'The counter and coin rules count only contacts with peers that already had the update. When off, they count every contact.':
    'counter und coin zählen nur Kontakte mit Peers, die das Update schon hatten. Ausgeschaltet zählt jeder Kontakt.',
  'Counter reset': 'Zähler zurücksetzen',
  'Resets the counter to zero whenever a peer needed the update.':
    'Setzt den Zähler auf null, wenn ein Peer das Update brauchte.',
  'Connection limit': 'Grenze für Kontakte',
  'The maximum number of incoming contacts a node accepts per round; 0 means no limit.':
    'Wie viele Kontakte ein Knoten zwischen zwei eigenen Zügen annimmt; 0 heißt: keine Grenze.',
  Hunting: 'Weitersuchen',
  'The number of other peers a node tries in the same round after a rejection.':
    'Wie viele andere ein Knoten in einem Zug versucht, wenn er abgewiesen wird.',
  'Anti-entropy': 'Anti-Entropie',
  'Each node periodically compares its data with a random peer. This repairs missed updates but adds constant background traffic.':
    'Jeder Knoten vergleicht seine Daten regelmäßig mit einem zufälligen Peer. Das holt verpasste Updates nach, erzeugt aber ständig Datenverkehr.',
  'Repair interval': 'Abgleichsintervall',
  "The time between a node's anti-entropy exchanges. Shorter intervals repair sooner but send more traffic.":
    'Die Zeit zwischen zwei Anti-Entropie-Abgleichen. Kürzere Intervalle reparieren früher, erzeugen aber mehr Datenverkehr.',
  'Repair direction': 'Richtung des Abgleichs',
  'Whether the node that starts an exchange sends updates (push), requests them (pull) or does both.':
    'Ob der Knoten, der den Abgleich beginnt, Updates sendet (Push), anfordert (Pull) oder beides tut.',
  'Comparison method': 'Vergleich',
  'full: send all entries. versions: send a digest, then the entries that differ. merkle: compare Merkle trees, which takes more messages but saves bytes when few entries differ.':
    'full: alle Einträge senden. versions: erst einen Digest, dann die abweichenden Einträge. merkle: Merkle-Bäume vergleichen; das braucht mehr Nachrichten, spart aber bei wenigen Unterschieden Bytes.',
  'The maximum number of updates in one anti-entropy message; 0 means no limit. With a lower limit, nodes need more rounds to catch up.':
    'Die Höchstzahl an Updates in einer Anti-Entropie-Nachricht; 0 bedeutet unbegrenzt. Mit einem kleineren Limit dauert das Aufholen länger.',
  'Update priority': 'Reihenfolge',
  'Which updates are sent first when they do not fit in one message (versions and merkle only). precise: the newest or oldest writes, at the cost of larger digests. scuttle: the lowest versions, either a few per writer (breadth) or one writer at a time (depth).':
    'Welche Updates Vorrang haben, wenn nicht alle in eine Nachricht passen (nur versions und merkle). precise: die neuesten oder ältesten, mit größeren Digests. scuttle: die niedrigsten Versionen, einige pro Schreiber (breadth) oder Schreiber für Schreiber (depth).',
  'Merkle branching': 'Merkle-Verzweigung',
  'The number of children per Merkle tree node. Higher values give smaller buckets but send more hashes per level.':
    'Die Zahl der Kinder pro Knoten des Merkle-Baums. Höhere Werte ergeben kleinere Buckets, aber mehr Hashes pro Ebene.',
  'Merkle depth': 'Merkle-Tiefe',
  "The number of levels below the Merkle tree's root. Each extra level gives smaller buckets and adds one message per exchange.":
    'Die Zahl der Ebenen unter der Wurzel des Merkle-Baums. Jede weitere verkleinert die Buckets und kostet eine Nachricht.',
  'Merge rule': 'Merge-Regel',
  'How writes from different nodes are combined. newest: track versions only. last-writer: keep the latest timestamp. union: a grow-only set. counter: a sum. or-set: a set with removal. siblings: keep all concurrent values. tombstones: one value per writer, which it can delete.':
    'Wie Schreibzugriffe verschiedener Knoten zusammengeführt werden. newest: nur Versionen. last-writer: der neueste Zeitstempel gilt. union: eine wachsende Menge. counter: eine Summe. or-set: eine Menge mit Entfernen. siblings: alle nebenläufigen Werte bleiben. tombstones: ein löschbarer Wert pro Schreiber.',
  'Grace period': 'Aufbewahrungsfrist',
  'How long nodes keep a tombstone under the tombstones merge rule. A node that is down for longer can bring the deleted value back.':
    'Wie lange Knoten einen Tombstone aufbewahren (Regel tombstones). Ein länger ausgefallener Knoten kann den gelöschten Wert zurückbringen.',
  'Bytes per value': 'Bytes pro Wert',
  'The payload size of each update, excluding its key and version.':
    'Die Nutzdaten eines Updates, ohne Schlüssel und Version.',
  Interval: 'Intervall',
  'The time between gossip rounds. Longer intervals spread updates more slowly but use less bandwidth.':
    'Die Zeit zwischen zwei Gossip-Runden. Längere Intervalle sind langsamer, sparen aber Bandbreite.',
  Clock: 'Takt',
  'When nodes take their turns. timers: periodically, each with a random offset. poisson: at random times. rounds: all at once, using the state at the start of the round. sweep: one at a time, in a new order each round.':
    'timers: jeder für sich, zu zufälliger Phase. poisson: zu zufälligen Zeiten. rounds: alle zugleich, nach dem Stand am Anfang der Runde. sweep: einer nach dem anderen, jede Runde neu gemischt.',
  Latency: 'Latenz',
  'The one-way network delay of a message. Variable delays can reorder messages.':
    'Die Laufzeit einer Nachricht in eine Richtung. Schwankende Laufzeiten können die Reihenfolge ändern.',
  'Cross-zone latency': 'Latenz zwischen Zonen',
  'The extra delay for messages between zones. Use the delay command to set the latency between specific zones or nodes.':
    'Wie viel länger eine Nachricht von einer Zone in eine andere braucht; dazu braucht es Zonen. Der Befehl delay gibt einem einzelnen Paar von Zonen oder Knoten eine eigene Latenz.',
  'Packet loss': 'Paketverlust',
  'The probability that a packet is lost. TCP resends it, so its messages are late. With the rounds or sweep clock, the probability that a whole exchange fails.':
    'Die Wahrscheinlichkeit, dass ein Paket verloren geht. TCP sendet es erneut, seine Nachrichten kommen also später. Beim Takt rounds oder sweep die Wahrscheinlichkeit, dass ein ganzer Austausch misslingt.',
  Duplication: 'Verdopplung',
  'The probability that a datagram arrives twice, each copy with its own delay. Has no effect with the rounds or sweep clock.':
    'Die Wahrscheinlichkeit, dass ein Datagramm zweimal ankommt, jede Kopie mit eigener Verzögerung. Ohne Wirkung beim Takt rounds oder sweep.',
  'Processing time': 'Verarbeitungszeit',
  'How long a node takes to process each message or deferred task while the others wait; 0ms means no delay.':
    'Wie lange ein Knoten für jede Nachricht oder zurückgestellte Aufgabe braucht; 0ms bedeutet keine Verzögerung.',
  'Inbox size': 'Posteingang',
  "The capacity of a node's inbox and of each of its queues of deferred tasks. A full queue drops messages.":
    'Die Kapazität des Posteingangs und jeder Warteschlange für zurückgestellte Aufgaben. Volle Warteschlangen verwerfen Nachrichten.',
  'Inbox drop policy': 'Verwerfungsregel',
  'Which message a full inbox drops. newest: the incoming message. oldest: the message that has waited longest.':
    'Was ein voller Posteingang verwirft. newest: die eintreffende Nachricht. oldest: die am längsten wartende.',
  'Link capacity': 'Bandbreite',
  "The bandwidth of each node's link in bytes per second, in each direction; 0 means no limit.":
    'Bytes pro Sekunde, die die Leitung eines Knotens in jede Richtung schafft; 0 heißt: keine Grenze.',
  'Link buffer': 'Puffer der Leitung',
  "The number of bytes that can queue for a node's link in each direction. Datagrams that do not fit are dropped.":
    'Bytes, die in jede Richtung auf die Leitung eines Knotens warten dürfen; ein Datagramm darüber hinaus fällt weg.',
  Zones: 'Zonen',
  'The number of zones (datacenters). Nodes are divided among them in equal, consecutive blocks.':
    'Auf wie viele Zonen (Rechenzentren) die Knoten verteilt sind, in gleich großen Blöcken.',
  Checksums: 'Prüfsummen',
  'Detects corrupted messages so that they are sent again. When off, nodes accept corrupted data.':
    'Erkennt beschädigte Nachrichten, sodass sie erneut gesendet werden. Ausgeschaltet übernehmen Knoten beschädigte Daten.',
  'Resend corrupt messages': 'Beschädigte Nachrichten erneut senden',
  'When off, a datagram that fails its checksum is discarded, and counts as lost.':
    'Ausgeschaltet wird ein Datagramm mit falscher Prüfsumme verworfen und zählt als verloren.',
  news: 'Update',
  answer: 'Antwort',
  'Each node periodically compares its data with a random peer and repairs any differences (Demers et al. 1987).':
    'Jeder Knoten vergleicht seine Daten regelmäßig mit einem zufälligen Peer und behebt Unterschiede (Demers et al. 1987).',
  'push: send updates. pull: request updates. push-pull: do both. Pull and push-pull reach the last nodes much faster than push.':
    'push: Updates senden. pull: Updates anfordern. push-pull: beides. Pull und Push-Pull erreichen die letzten Knoten viel schneller als Push.',
  'Keys per writer': 'Schlüssel pro Schreiber',
  'The number of keys each node writes to in turn. With one key, each write replaces the previous one. More keys make replicas larger.':
    'Die Zahl der Schlüssel, die jeder Knoten reihum schreibt. Bei einem Schlüssel ersetzt jedes Update das vorige. Mehr Schlüssel vergrößern die Repliken.',
  Preload: 'Vorfüllen',
  'Starts every replica with all keys of all writers, so new updates are a small part of the data.':
    'Jede Replik startet mit allen Schlüsseln, sodass neue Updates nur ein kleiner Teil der Daten sind.',
  'Direct mail': 'Direct Mail',
  'The writer sends each update once to every neighbor. Receivers do not forward it (Demers et al. 1987).':
    'Der Schreiber sendet jedes Update einmal an jeden Nachbarn. Die Empfänger leiten es nicht weiter (Demers et al. 1987).',
  'Central server': 'Zentraler Server',
  'Every node polls node 1 for updates and sends its writes there. Node 1 is a single point of failure.':
    'Jeder Knoten fragt Knoten 1 nach Updates und schreibt dorthin. Knoten 1 ist ein Single Point of Failure.',
  master: 'Master',
  'polls the server': 'fragt den Server ab',
  'All-to-all heartbeats': 'Heartbeats an alle',
  'Every node sends heartbeats to all its neighbors. A node that stays silent for too long is declared dead.':
    'Jeder Knoten sendet Heartbeats an alle Nachbarn. Ein Knoten, der zu lange schweigt, wird für tot erklärt.',
  Timeout: 'Timeout',
  'How long a node can be silent before it is declared dead. Shorter timeouts detect crashes sooner but cause more false positives.':
    'Wie lange ein Knoten schweigen darf, bevor er für tot erklärt wird. Kürzere Timeouts erkennen Abstürze früher, erzeugen aber mehr Fehlalarme.',
  'Members probe each other, suspect unresponsive nodes and gossip membership changes (Das, Gupta, Motivala 2002). This is the memberlist variant with Lifeguard, used by Serf and Consul.':
    'Mitglieder prüfen einander, verdächtigen Knoten ohne Antwort und verbreiten Änderungen per Gossip (Das, Gupta, Motivala 2002). Dies ist memberlist mit Lifeguard, wie in Serf und Consul.',
  Profile: 'Profil',
  "The memberlist preset: lan, wan (longer intervals and timeouts) or local (one machine). Timing settings left at 0 use the preset's values. That is the simulator's convention: memberlist takes 0 literally.":
    'Die Voreinstellung von memberlist: lan, wan (längere Intervalle und Timeouts) oder local (ein Rechner). Zeiteinstellungen auf 0 übernehmen ihre Werte. Das ist eine Konvention des Simulators: memberlist nimmt 0 wörtlich.',
  'Failure detector': 'Fehlerdetektor',
  'plain: declare an unresponsive node dead immediately. suspicion: let it refute the suspicion first. lifeguard: add confirmations, local health and the buddy system. Each feature can also be turned off separately.':
    'plain: Ein Knoten ohne Antwort wird sofort für tot erklärt. suspicion: Er kann den Verdacht zuerst widerlegen. lifeguard: zusätzlich Bestätigungen, Local Health und Buddy-System. Jede Funktion ist einzeln abschaltbar.',
  Suspicion: 'Verdacht',
  'Marks an unresponsive node as suspect first, so it can refute the suspicion. When off, the node is declared dead immediately.':
    'Ein Knoten ohne Antwort gilt zunächst als verdächtig und kann das widerlegen. Ausgeschaltet wird er sofort für tot erklärt.',
  Confirmations: 'Bestätigungen',
  'Lifeguard: the suspicion timeout starts long and shrinks with each independent confirmation. When off, the minimum timeout applies.':
    'Lifeguard: Der Verdachts-Timeout beginnt lang und sinkt mit jeder unabhängigen Bestätigung. Ausgeschaltet gilt das Minimum.',
  'Local health': 'Local Health',
  'Lifeguard: a node that misses acks assumes that it may be slow itself and gives its peers more time.':
    'Lifeguard: Ein Knoten, dem Acks fehlen, hält sich womöglich selbst für langsam und gibt seinen Peers mehr Zeit.',
  'Buddy system': 'Buddy-System',
  'Lifeguard: a ping to a suspected node includes the suspicion, so the node can refute it immediately.':
    'Lifeguard: ob ein Ping an einen Verdächtigen ihm sagt, dass er verdächtigt wird, sodass er gleich widersprechen kann.',
  'Indirect probes': 'Indirekte Proben',
  'Asks other nodes to ping a peer that did not respond (ping-req).':
    'Bittet andere Knoten, einen Peer anzupingen, der nicht geantwortet hat (ping-req).',
  'TCP fallback': 'TCP-Fallback',
  'Also pings an unresponsive peer over TCP, so blocked UDP alone does not cause suspicion.':
    'Pingt einen Peer ohne Antwort auch über TCP an, damit blockiertes UDP allein keinen Verdacht auslöst.',
  'Probe order': 'Reihenfolge der Proben',
  'round-robin: probe every member in turn and reshuffle after each pass, which bounds detection time. random: pick a random member each time.':
    'round-robin: alle Mitglieder reihum, nach jedem Durchlauf neu gemischt; das begrenzt die Erkennungszeit. random: jedes Mal ein zufälliges Mitglied.',
  'Start as a cluster': 'Als Cluster starten',
  'All nodes know each other at the start. When off, each node starts alone and joins through node 1.':
    'Ob alle einander am Anfang kennen. Aus: Jeder kennt nur sich selbst und kommt durch Knoten 1 dazu.',
  'Absent nodes': 'Abwesend',
  'The number of nodes that stay outside the cluster until they join. They are the highest-numbered nodes and never include node 1.':
    'Wie viele Knoten bis zu ihrem Beitritt außerhalb des Clusters bleiben. Es sind die mit den höchsten Nummern, nie Knoten 1.',
  'Join addresses': 'Beitrittsadressen',
  'The number of nodes, starting from node 1, that a restarted node contacts in turn; 0 means all. Each contact costs a full state transfer. A Consul agent that still has its Serf snapshot also tries other members until one answers.':
    'Wie viele Knoten, ab Knoten 1, ein neu gestarteter nacheinander kontaktiert; 0 bedeutet alle. Jeder Kontakt überträgt den ganzen Zustand. Ein Consul-Agent mit Serf-Snapshot versucht auch andere Mitglieder, bis eines antwortet.',
  'Cleanup wait': 'Wartezeit bis zum Vergessen',
  'How long a node remembers a dead member, as a multiple of the silence that caused the verdict. If it forgets too soon, an old counter from a peer brings the member back.':
    'Wie lange sich ein Knoten ein totes Mitglied merkt, als Vielfaches der Stille, die zum Urteil führte. Vergisst er es zu früh, bringt ein alter Zähler eines anderen Knotens es zurück.',
  'Simulator limits reached': 'Erreichte Grenzen des Simulators',
  'Number of the simulator’s own limits that changed the run. It has no value if none did.':
    'Wie viele Grenzen des Simulators den Lauf verändert haben. Ohne Wert, wenn es keine war.',
  'Probe interval': 'Probe-Intervall',
  "The time between a node's probes. Longer intervals reduce traffic but slow failure detection.":
    'Die Zeit zwischen zwei Proben. Längere Intervalle sparen Datenverkehr, verzögern aber die Fehlererkennung.',
  'Probe timeout': 'Probe-Timeout',
  'How long a node waits for an ack before it tries indirect probes. Set this above nearly all round-trip times.':
    'Wie lange ein Knoten vor indirekten Proben auf ein Ack wartet. Der Wert sollte über fast allen Umlaufzeiten liegen.',
  'Indirect checks': 'Zahl indirekter Proben',
  'The number of peers asked to send an indirect probe. Higher values tolerate more packet loss.':
    'Wie viele Peers um eine indirekte Probe gebeten werden. Höhere Werte vertragen mehr Paketverlust.',
  'TCP timeout': 'TCP-Timeout',
  'How long a push-pull may take. After that, a joining node tries another member.':
    'Wie lange ein Push-Pull dauern darf. Danach versucht es ein beitretender Knoten bei einem anderen Mitglied.',
  'With tcp, every packet opens its own connection. This costs more bytes, but lost packets are resent.':
    'Mit tcp öffnet jedes Paket eine eigene Verbindung. Das kostet mehr Bytes, doch verlorene Pakete werden erneut gesendet.',
  'Suspicion multiplier': 'Verdachtsfaktor',
  'The minimum suspicion timeout is this value × max(1, log10(n)) probe intervals. Higher values slow detection but reduce false positives.':
    'Der minimale Verdachts-Timeout beträgt diesen Wert × max(1, log10(n)) Probe-Intervalle. Höhere Werte verzögern die Erkennung, verringern aber Fehlalarme.',
  'Max suspicion multiplier': 'Maximaler Verdachtsfaktor',
  'The suspicion timeout before any confirmations arrive, as a multiple of the minimum timeout.':
    'Der Verdachts-Timeout ohne Bestätigungen, als Vielfaches des Minimums.',
  'Health multiplier': 'Local-Health-Faktor',
  'The maximum factor by which poor local health can extend the probe interval.':
    'Um welchen Faktor Local Health das Probe-Intervall höchstens verlängert.',
  'Dedicated gossip': 'Eigene Gossip-Nachrichten',
  'Sends updates in dedicated gossip messages. When off, updates are only piggybacked on probes, as in the SWIM paper.':
    'Sendet Updates in eigenen Nachrichten. Ausgeschaltet werden sie nur an Proben angehängt, wie im SWIM-Paper.',
  'Gossip interval': 'Gossip-Intervall',
  'How often a node sends its queued updates. Longer intervals spread updates more slowly but use less bandwidth.':
    'Wie oft ein Knoten wartende Updates sendet. Längere Intervalle sind langsamer, sparen aber Bandbreite.',
  'The number of random peers a node sends its updates to in each gossip interval.':
    'An wie viele zufällige Peers ein Knoten pro Gossip-Intervall seine Updates sendet.',
  'Gossip to the dead': 'Gossip an tote Knoten',
  'How long a node that was declared dead still receives gossip, so it can refute the claim. After that, it is removed from the member list.':
    'Wie lange ein für tot erklärter Knoten noch Gossip erhält, um zu widersprechen. Danach wird er aus der Mitgliederliste entfernt.',
  'Retransmit multiplier': 'Wiederholungsfaktor',
  'Each node sends each update this value × ⌈log10(n+1)⌉ times. Higher values make delivery more reliable but send more traffic.':
    'Die Zahl der Sendungen pro Knoten und Update ist dieser Wert × ⌈log10(n+1)⌉. Höhere Werte sind zuverlässiger, erzeugen aber mehr Datenverkehr.',
  'Packet size': 'Paketgröße',
  'The maximum size of a UDP packet in bytes. A lower limit splits updates across more packets.':
    'Die maximale Größe eines UDP-Pakets in Bytes. Ein kleineres Limit verteilt Updates auf mehr Pakete.',
  'Push-pull sync': 'Push-Pull-Abgleich',
  'Each node periodically exchanges its full state with a random peer over TCP.':
    'Jeder Knoten tauscht regelmäßig über TCP seinen ganzen Zustand mit einem zufälligen Peer aus.',
  'Push-pull interval': 'Push-Pull-Intervall',
  'The time between full state exchanges. It increases automatically in clusters of more than 32 nodes.':
    'Die Zeit zwischen vollständigen Abgleichen. Bei mehr als 32 Knoten wächst sie automatisch.',
  'Startup window': 'Startzeitraum',
  'The period over which the initial members were started. Nodes that start together probe and reconnect at the same moments.':
    'Der Zeitraum, in dem die ersten Mitglieder gestartet wurden. Bei gleichzeitig gestarteten Knoten fallen Proben und Reconnects zusammen.',
  Compression: 'Kompression',
  'Metadata bytes': 'Metadaten in Bytes',
  "The size of each member's metadata, which is included in alive messages and push-pull exchanges.":
    'Die Größe der Metadaten eines Mitglieds, enthalten in Alive-Nachrichten und im Push-Pull-Abgleich.',
  'Bytes per broadcast': 'Bytes pro Broadcast',
  'The payload size of each user broadcast.': 'Die Nutzdaten eines Benutzer-Broadcasts.',
  alive: 'lebt',
  Join: 'Beitreten',
  'These nodes join the cluster through the given node. Nodes that are not running are started first.':
    'Diese Knoten treten über den angegebenen bei. Knoten, die nicht laufen, werden zuvor gestartet.',
  Leave: 'Austreten',
  'These nodes announce that they are leaving and then stop. Peers mark them as left instead of dead.':
    'Diese Knoten kündigen ihren Austritt an und stoppen. Sie gelten als ausgetreten, nicht als tot.',
  'Extends SWIM (memberlist) with graceful leaves, user events and automatic reconnection to failed members. A joining agent also gets earlier events, as with “serf agent -replay”; a default agent discards them.':
    'Erweitert SWIM (memberlist) um geordnete Austritte, Benutzerereignisse und automatisches Wiederverbinden. Ein beitretender Agent erhält auch frühere Ereignisse, wie mit „serf agent -replay“; standardmäßig verwirft er sie.',
  'Reconnect interval': 'Reconnect-Intervall',
  'How often a node attempts to reconnect to failed members. Shorter intervals recover sooner from a long partition.':
    'Wie oft ein Knoten ausgefallene Mitglieder erneut kontaktiert. Kürzere Intervalle überwinden eine lange Partition früher.',
  'Reconnect timeout': 'Reconnect-Timeout',
  'How long a node keeps trying to reconnect to a failed member before it removes the member.':
    'Wie lange ein Knoten ein ausgefallenes Mitglied zu erreichen versucht, bevor er es entfernt.',
  'Tombstone timeout': 'Tombstone-Timeout',
  'How long a node remembers members that have left. If this is too short, an old message can bring a member back.':
    'Wie lange ausgetretene Mitglieder gespeichert bleiben. Ist die Zeit zu kurz, kann eine alte Nachricht eines zurückbringen.',
  'Force leave': 'Austritt erzwingen',
  'Marks failed nodes as having left. With “prune”, they are removed from the member list entirely.':
    'Markiert ausgefallene Knoten als ausgetreten. Mit „prune“ verschwinden sie ganz aus der Mitgliederliste.',
  'Each datacenter (zone) runs a Serf pool, and a WAN pool connects the servers. Any agent can query the catalog to find a service.':
    'Serf-Gruppen in Rechenzentren (Zonen), verbunden durch eine WAN-Gruppe von Servern; ein Verzeichnis sagt, welche Dienste wo laufen, und jeder Agent kann gefragt werden.',
  Servers: 'Server',
  'The number of servers per datacenter. Servers hold the catalog and form the WAN pool. Registering a service requires a quorum of them.':
    'Die Zahl der Server pro Rechenzentrum. Sie halten den Katalog und bilden den WAN-Pool. Eine Registrierung braucht ein Quorum.',
  Services: 'Dienste',
  'The number of services. Each node runs one, assigned round-robin.':
    'Die Zahl der Dienste. Jeder Knoten betreibt einen, reihum verteilt.',
  'Find a service': 'Dienst suchen',
  'These nodes look up where a service runs, in their own datacenter (zone) or another one.':
    'Jeder dieser Knoten findet heraus, wo dieser Dienst läuft, in seiner Zone oder einer anderen.',
  server: 'Server',
  client: 'Client',
  'Full mesh': 'Jeder mit jedem',
  'Every node is connected to every other node.': 'Jeder Knoten ist mit jedem anderen verbunden.',
  'Each node is connected to the two nodes next to it.': 'Jeder Knoten kennt die beiden neben sich.',
  Line: 'Linie',
  'Nodes form a chain, so updates travel one hop at a time.':
    'Die Knoten bilden eine Kette; Updates wandern Schritt für Schritt.',
  Star: 'Stern',
  'All other nodes are connected only to node 1.': 'Alle anderen Knoten sind nur mit Knoten 1 verbunden.',
  Grid: 'Gitter',
  'Each node is connected to its neighbors above, below, left and right.':
    'Jeder Knoten kennt die über, unter, links und rechts von sich.',
  Tree: 'Baum',
  'Each node is connected to its parent and up to two children.':
    'Jeder Knoten kennt seinen Elternknoten und seine zwei Kinder.',
  Random: 'Zufällig',
  'Each node has two-way links to a few random nodes.':
    'Jeder Knoten wählt zufällig einige andere; beide Enden kennen einander.',
  Custom: 'Benutzerdefiniert',
  'You specify the neighbors of each node.': 'Ausgeschriebene Listen von Nachbarn, Knoten für Knoten.',
  Events: 'Ereignisse',
  'Messages sent': 'Verschickte Nachrichten',
  'Bytes sent': 'Verschickte Bytes',
  'Messages lost': 'Verlorene Nachrichten',
  'Update messages per node': 'Nachrichten mit Neuem pro Knoten',
  'The one-way network delay of a message.': 'Wie lange eine Nachricht unterwegs ist.',
  slots: 'Slots',
  'Migration barrier': 'Migrationsschwelle',
  'A master with more replicas than this gives one to a master that has none left.':
    'Ein Master mit mehr Repliken als so vielen gibt eine an einen ab, der seine letzte verloren hat.',
  'The percentage of nodes described in each ping and pong (at least three nodes). Nodes flagged PFAIL are always included.':
    'Der Prozentsatz der Knoten, die jeder Ping und Pong beschreibt (mindestens drei). PFAIL-Knoten sind immer enthalten.',
  Version: 'Version',
  'Simulated time': 'Simulierte Zeit',
  'Your own program': 'Dein eigenes Programm',
  'Every node runs the same small Python program, which you write.':
    'Jeder Knoten führt dasselbe kleine Python-Programm aus, und du schreibst es.',
  'How often on_tick() is called.': 'Wie oft on_tick() aufgerufen wird.',
  'Set reading': 'Messwert setzen',
  'Sets the local value of these nodes to the given number, or to a random number from 0 to 999.':
    'Setzt den Wert dieser Knoten auf die angegebene Zahl oder eine Zufallszahl von 0 bis 999.',
  'Push-sum': 'Push-Sum',
  'Nodes compute the average of their values by repeatedly sending half of their sum and weight to a random peer (Kempe et al. 2003).':
    'Die Knoten berechnen den Mittelwert, indem sie wiederholt die Hälfte von Summe und Gewicht an einen zufälligen Peer senden (Kempe et al. 2003).',
  'still converging': 'noch nicht konvergiert',
  converged: 'konvergiert',
  Digits: 'Stellen',
  'A node has converged when three consecutive messages leave this many digits of its estimate unchanged. More digits take proportionally longer.':
    'Ein Knoten hat den Mittelwert gefunden, wenn drei Nachrichten hintereinander so viele Stellen unverändert lassen. Mehr Stellen dauern entsprechend länger.',
  Cube: 'Würfel',
  'A three-dimensional grid in which each node has up to six neighbors.':
    'Ein dreidimensionales Gitter mit bis zu sechs Nachbarn pro Knoten.',
  'Imperfect grid': 'Unvollkommenes Gitter',
  'A grid in which each node adds a two-way link to one random node.':
    'Ein Gitter, in dem jeder Knoten noch einen zufälligen anderen wählt; beide kennen einander.',
  'Imperfect cube': 'Unvollkommener Würfel',
  'A cube in which each node adds a two-way link to one random node.':
    'Ein Würfel, in dem sich jeder Knoten zusätzlich mit einem zufälligen Knoten verbindet.',
  rounds: 'Runden',
  seconds: 'Sekunden',
  'rounds or seconds': 'Runden oder Sekunden',
  'You: #': 'Du: #',
  'Node # went down': 'Knoten # ist ausgefallen',
  'Node # crashed with an error: #': 'Knoten # ist mit einem Fehler abgestürzt: #',
  'Node # is paused: “#” waits until it resumes': 'Knoten # ist angehalten: „#“ wartet, bis er weiterläuft',
  'Node # went down before it could handle “#”': 'Knoten # ist ausgefallen, bevor er „#“ ausführen konnte',
  'Node # is elected leader with # of # votes': 'Knoten # wird mit # von # Stimmen zum Leader gewählt',
  'Repair failed: node # is down.': 'Reparatur gescheitert: Knoten # ist ausgefallen.',
  'Node # left the cluster': 'Knoten # hat den Cluster verlassen',
  'Node # started and is joining through node #': 'Knoten # ist gestartet und tritt über Knoten # bei',
  'Node # restarted with its saved state': 'Knoten # wurde mit gespeichertem Zustand neu gestartet',
  'Node # restarted with an empty disk': 'Knoten # ist mit leerer Platte neu gestartet',
  'Node # purged the tombstone for #': 'Knoten # hat den Tombstone für # entfernt',
  'Node # replies: #': 'Knoten # antwortet: #',
  'MOVED # to node #': 'MOVED # zu Knoten #',
  'OK, slot # is served here': 'OK, Slot # wird hier bedient',
  'CLUSTERDOWN The cluster is down: #': 'CLUSTERDOWN The cluster is down: #',
  'CLUSTERDOWN Hash slot not served (the slot is assigned to no master)':
    'CLUSTERDOWN Hash slot not served: Der Slot ist keinem Master zugeteilt',
  'this node can reach only # of # masters and needs a majority':
    'dieser Knoten erreicht nur # von # Mastern und braucht die Mehrheit',
  'this node just rejoined and is waiting for configuration updates':
    'dieser Knoten ist gerade zurückgekehrt und wartet auf die aktuelle Konfiguration',
  'this node knows no master of any slot': 'dieser Knoten kennt für keinen Slot einen Master',
  'some slots have no live master': 'Manche Slots haben keinen lebenden Master',
  'ERR You should send CLUSTER FAILOVER to a replica (this node is a master)':
    'ERR You should send CLUSTER FAILOVER to a replica: Das hier ist ein Master, er hat niemanden abzulösen',
  'ERR Master is down or failed, please use CLUSTER FAILOVER FORCE':
    'ERR Master is down or failed, please use CLUSTER FAILOVER FORCE: Er kann nicht sagen, was er zuletzt geschrieben hat',
  'ERR Slot is already busy (this node already serves some of these slots)':
    'ERR Slot is already busy: Manche dieser Slots hat er selbst',
  'ERR Please use SETSLOT only with masters (this node is a replica)':
    'ERR Please use SETSLOT only with masters: Eine Replik kopiert Slots und bedient keine',
  'ERR Unknown node': 'ERR Unknown node: Dieser hier ist ihm nie begegnet oder hat ihn vergessen',
  "ERR I tried hard but I can't forget myself...":
    "ERR I tried hard but I can't forget myself... Die anderen können es",
  "ERR Can't forget my master!": "ERR Can't forget my master! Diese Replik kopiert von ihm",
  'Node # accepts client requests again': 'Knoten # antwortet seinen Clients wieder',
  'Node # rejects client requests': 'Knoten # weist seine Clients ab',
  'Node # takes over # #–# from node # with # of # votes': 'Knoten # übernimmt ~ #–# von Knoten #, mit # Stimmen von #',
  'A client asks node # for a key that hashes to #': 'Ein Client fragt Knoten # nach einem Schlüssel mit dem Hash #',
  'Node # takes over from node # with # of # votes': 'Knoten # übernimmt von Knoten #, mit # Stimmen von #',
  'Node # takes over from node # without a vote': 'Knoten # übernimmt von Knoten #, ohne Wahl',
  '#, the first to do so this time': '#, diesmal als erster Knoten',
  'Node # # (local decision)': 'Knoten # # (lokale Entscheidung)',
  'Node # # (reported by node #)': 'Knoten # # (gemeldet von Knoten #)',
  'forgets node #': 'vergisst Knoten #',
  'marks node # alive': 'markiert Knoten # als lebendig',
  'suspects node #': 'verdächtigt Knoten #',
  'declares node # #': 'erklärt Knoten # für ~',
  'learns that node # has left': 'erfährt, dass Knoten # ausgetreten ist',
  'Node # wrote #': 'Knoten # hat # geschrieben',
  'Node # removed #': 'Knoten # hat # gelöscht',
  'Node # removed nothing': 'Knoten # hat nichts gelöscht',
  'the removal of #': 'die Löschung von #',
  'the removal of nothing': 'eine leere Löschung',
  'Node # received # from node #': 'Knoten # hat # von Knoten # erhalten',
  'Node # received # from node # through anti-entropy': 'Knoten # hat # von Knoten # durch Anti-Entropie erhalten',
  '# from node # to node # #': '# von Knoten # an Knoten #: ~',
  'delivered a new update': 'neues Update zugestellt',
  'was redundant': 'redundant',
  arrived: 'angekommen',
  'was lost': 'verloren gegangen',
  'is waiting (partition)': 'wartet (Partition)',
  'was lost (connection closed)': 'verloren gegangen (Verbindung geschlossen)',
  'was not delivered (node down)': 'nicht zugestellt (Knoten ausgefallen)',
  'was not delivered (partition)': 'nicht zugestellt (Partition)',
  'was rejected': 'abgewiesen',
  Nodes: 'Knoten',
  '# must be #, not “#”.': '#: Hier muss # stehen, nicht „#“.',
  '# Did you mean “#”?': '# Meintest du „#“?',
  '# can only be set before a run starts. Start a new run to change it.':
    '# lässt sich nur vor einem Lauf einstellen; beginne damit einen neuen.',
  'Random neighbors must be from 1 to # for # nodes, not #.': 'Zufällige Nachbarn: von 1 bis # bei # Knoten, nicht #.',
  '# requires the mesh topology, because its nodes contact each other directly.':
    '# braucht die Topologie „Jeder mit jedem“ (mesh), weil sich die Knoten direkt kontaktieren.',
  'Unknown topology “#”. Available topologies: #.': 'Eine Topologie „#“ gibt es nicht; es gibt #.',
  'The neighbor lists include node #, but nodes are numbered 1 to #.':
    'Die Nachbarlisten nennen Knoten #; die Knoten haben die Nummern 1 bis #.',
  'Node # has two neighbor lists. Combine them into one.': 'Knoten # hat zwei Nachbarlisten; schreib nur eine.',
  'Node # cannot be its own neighbor.': 'Knoten # kann nicht sein eigener Nachbar sein.',
  'Invalid topology “#”. Examples: “ring”, “random 4”, “lists 1:2,3 2:1 3:1”.':
    'Die Topologie „#“ ist nicht zu lesen; schreib etwa „ring“, „random 4“ oder „lists 1:2,3 2:1 3:1“.',
  'All-to-all heartbeats support up to # nodes, not #.': 'Heartbeats an alle unterstützen bis zu # Knoten, nicht #.',
  'The Redis Cluster model supports up to # nodes, not #.':
    'Das Redis-Cluster-Modell unterstützt bis zu # Knoten, nicht #.',
  'Fanout must be from 1 to # with # nodes, not #.': 'Fanout: von 1 bis # bei # Knoten, nicht #.',
  'This protocol supports up to # nodes, because each node stores the full member list.':
    'Dieses Protokoll unterstützt bis zu # Knoten, weil jeder die ganze Mitgliederliste speichert.',
  "This must be at least 1ms, or 0ms to use the profile's value.":
    'Hier muss mindestens 1ms stehen, oder 0ms, um den Wert des Profils zu nehmen.',
  'Cannot preload # replicas with # entries each. Use fewer nodes or keys.':
    '# Kopien mit je # Einträgen sind zu viele für den Anfang; nimm weniger Knoten oder Schlüssel.',
  'Merkle branching to the power of depth must be at most 2^20, not #.':
    'Merkle-Verzweigung hoch Tiefe darf höchstens 2^20 sein, nicht #.',
  'Messages take no time with a round-based clock. To use this, start a new run with the clock “timers”.':
    'Unter der Rundenuhr brauchen Kontakte keine Zeit; beginne dafür einen neuen Lauf mit der Uhr „timers“.',
  'The request took too long and was canceled.': 'Das dauerte zu lange und wurde abgebrochen.',
  'The engine crashed (#).': 'Die Engine ist abgestürzt (#).',
  dead: 'tot',
  unreachable: 'unerreichbar',
  'Gossiped heartbeats support up to # nodes, not #.': 'Heartbeats per Gossip unterstützen bis zu # Knoten, nicht #.',
  'The Cassandra model supports up to # nodes, not #.': 'Das Cassandra-Modell unterstützt bis zu # Knoten, nicht #.',
  'The Dynamo model supports up to # nodes, not #.': 'Das Dynamo-Modell unterstützt bis zu # Knoten, nicht #.',
  down: 'ausgefallen',
  failed: 'ausgefallen',
  'The page supports # to # nodes, not #. Use the command line for more.':
    'Die Seite spielt # bis # Knoten, nicht #; die Kommandozeile kann mehr.',
  'one of #': 'eines von #',
  'a whole number from # to #': 'eine ganze Zahl von # bis #',
  'true or false': 'true oder false (ja oder nein)',
  'a percentage from # to #': 'ein Anteil von # bis #',
  'a duration from # to #, such as # or #': 'eine Zeit von # bis #, etwa # oder #',
  'a delay up to #, such as #, #, exp(#) or lognormal(#,#)':
    'eine Verzögerung bis #, etwa #, #, exp(#) oder lognormal(#,#)',
  Meet: 'Kennenlernen',
  'CLUSTER MEET: these nodes join the cluster through the given node. A node that is not running is first started as a new node.':
    'CLUSTER MEET: Diese Knoten treten über den angegebenen bei. Ein Knoten, der nicht läuft, startet zuvor als neuer Knoten.',
  Forget: 'Vergessen',
  'CLUSTER FORGET: removes these nodes from the node table. Since Redis 7.2, gossip spreads it. In 7.0, run it on every other node within a minute, or gossip adds them back.':
    'CLUSTER FORGET: Die anderen streichen diese Knoten von ihren Listen. Seit Redis 7.2 verbreitet sich das per Gossip. Gib es in 7.0 bei allen innerhalb einer Minute ein, sonst bringt der Tratsch sie zurück.',
  'Fail over': 'Failover',
  'CLUSTER FAILOVER: this replica swaps roles with its master without losing data. With “force”, it does not wait for the master. With “takeover”, it also skips the election.':
    'CLUSTER FAILOVER: Dieses Replikat tauscht ohne Datenverlust die Rolle mit seinem Master. Mit „force“ wartet es nicht auf den Master. Mit „takeover“ überspringt es auch die Wahl.',
  'Take over': 'Übernehmen',
  "CLUSTER FAILOVER TAKEOVER: this replica claims its master's slots under a new epoch, without a vote. It works even if most masters are down.":
    'CLUSTER FAILOVER TAKEOVER: Dieses Replikat beansprucht die Slots seines Masters mit einer neuen Epoche, ohne Wahl. Das geht auch, wenn die meisten Master ausgefallen sind.',
  'Move slots here': 'Slots hierher holen',
  'Assigns slots such as 0-99 to this master under a new epoch. By default, it takes 100 slots from another master.':
    'Weist diesem Master Slots wie 0-99 in einer neuen Epoche zu. Ohne Angabe übernimmt er 100 Slots eines anderen Masters.',
  'Get a key': 'Schlüssel holen',
  "Reads a key (default: “lunch”). If this node does not serve the key's slot, it redirects the client with MOVED.":
    'Liest einen Schlüssel (Standard: „lunch“). Bedient dieser Knoten den Slot nicht, leitet er den Client mit MOVED um.',
  'Node timeout': 'Knoten-Timeout',
  'How long a node can be unreachable before its peers flag it PFAIL. Shorter timeouts detect crashes sooner but require more pings.':
    'Wie lange ein Knoten unerreichbar sein darf, bevor er als PFAIL markiert wird. Kürzere Timeouts erkennen Abstürze früher, brauchen aber mehr Pings.',
  Masters: 'Master',
  'The number of masters, starting from node 1 and capped at the cluster size. All other nodes are replicas. 0 derives it from the number of replicas per master.':
    'Die Zahl der Master, ab Knoten 1 und höchstens alle Knoten. Die übrigen sind Repliken. Bei 0 folgt sie aus den Repliken pro Master.',
  Replicas: 'Repliken',
  'The number of replicas per master. Ignored if the number of masters is set.':
    'Wie viele Repliken jeder Master hat, wenn die Zahl der Master nicht angegeben ist.',
  'Replica validity factor': 'Gültigkeit der Repliken',
  'Gossip per ping': 'Gossip im Ping',
  'A replica does not attempt failover if it has been disconnected from its master for this many node timeouts plus 10 s. 0 disables the check.':
    'Eine Replik versucht kein Failover, wenn sie so viele Knoten-Timeouts plus 10 s vom Master getrennt war. 0 schaltet die Prüfung ab.',
  'No failover': 'Kein Failover',
  'Disables automatic failover. Manual failover still works.':
    'Schaltet das automatische Failover ab. Manuelles Failover bleibt möglich.',
  'Require full coverage': 'Volle Abdeckung nötig',
  'All nodes reject client requests while any slot has no live master.':
    'Ob jeder Knoten seine Clients abweist, solange ein Slot keinen lebenden Master hat.',
  'Each master serves a set of hash slots. When a majority of masters agree that one has failed, they elect one of its replicas to replace it.':
    'Jeder Master bedient eine Menge von Hash-Slots. Hält die Mehrheit der Master einen für ausgefallen, wählt sie eine seiner Repliken zum Nachfolger.',
  'masters with slots': 'Master mit Slots',
  replicas: 'Repliken',
  'masters without slots': 'Master ohne Slots',
  'A highly available store for shopping carts. Nodes gossip ring membership, and consistent hashing assigns carts to nodes. (Amazon DynamoDB is a different system.)':
    'Ein hochverfügbarer Speicher für Warenkörbe. Gossip verbreitet die Mitgliedschaft, konsistentes Hashing verteilt die Daten. (Amazon DynamoDB ist ein anderes System.)',
  'N: replicas': 'N: Repliken',
  "The number of replicas of each key, placed clockwise from the key's position on the ring.":
    'Die Zahl der Repliken pro Schlüssel, im Uhrzeigersinn ab seiner Position auf dem Ring.',
  'R: read quorum': 'R: Lesequorum',
  'The number of replicas that must respond to a read, capped at N. If R + W > N, read and write quorums overlap unless fallback nodes are in use.':
    'Wie viele Repliken beim Lesen antworten müssen, höchstens N. Bei R + W > N überlappen sich Lese- und Schreibquorum, solange keine Ersatzknoten einspringen.',
  'W: write quorum': 'W: Schreibquorum',
  'The number of replicas that must acknowledge a write, capped at N.':
    'Wie viele Repliken einen Schreibzugriff bestätigen müssen, höchstens N.',
  'Tokens per node': 'Tokens pro Knoten',
  'The number of ring positions (virtual nodes) per node. More tokens distribute keys more evenly.':
    'Die Zahl der Ringpositionen (virtuellen Knoten) pro Knoten. Mehr Tokens verteilen die Schlüssel gleichmäßiger.',
  'The number of seed nodes, starting from node 1. Without seed nodes, groups that start separately may never discover each other.':
    'Die Zahl der Seed-Knoten, ab Knoten 1. Ohne sie finden getrennt gestartete Gruppen einander womöglich nie.',
  'How often each node reconciles ring membership with a random peer.':
    'Wie oft jeder Knoten die Mitgliedschaft im Ring mit einem zufälligen Peer abgleicht.',
  'How long a node waits for a reply before it marks the peer unreachable and tries the next node on the ring.':
    'Wie lange ein Knoten auf Antwort wartet, bevor er den anderen für unerreichbar hält und den nächsten auf dem Ring fragt.',
  'Retry interval': 'Zeit zwischen neuen Versuchen',
  'The next node on the ring stands in for a replica that is down, and later hands its writes over. When off, quorums are strict: only the N replicas count.':
    'Der nächste Knoten im Ring springt für eine ausgefallene Replik ein und übergibt ihr später die Schreibzugriffe. Ausgeschaltet sind Quoren strikt: Nur die N Repliken zählen.',
  'Read repair': 'Read Repair',
  'After a read, the coordinator updates the replicas that returned stale versions.':
    'Nach dem Lesen aktualisiert der Koordinator die Repliken, die veraltete Versionen geliefert haben.',
  'A coordinator keeps each write that a replica missed, and delivers it when the replica is back. When off, it keeps no new hints.':
    'Ein Koordinator bewahrt jeden Schreibzugriff auf, den eine Replik verpasst hat, und liefert ihn nach, wenn sie zurück ist. Ausgeschaltet legt er keine neuen Hints an.',
  'blocking: a read updates the stale replicas among those that it asked before it answers. none: it returns the newest value and leaves them stale.':
    'blocking: Ein Lesezugriff aktualisiert vor der Antwort die veralteten unter den befragten Repliken. none: Er liefert den neuesten Wert und lässt sie veraltet.',
  'Fallback nodes return their writes to the owners, and partitions move when the ring changes. When off, both wait.':
    'Ersatzknoten geben ihre Schreibzugriffe an die Besitzer zurück, und Partitionen ziehen um, wenn sich der Ring ändert. Ausgeschaltet wartet beides.',
  'How often a node retries unreachable peers and attempts hinted handoff.':
    'Wie oft ein Knoten unerreichbare Peers erneut kontaktiert und Hinted Handoff versucht.',
  'Anti-entropy interval': 'Anti-Entropie-Intervall',
  'How often a node compares the Merkle tree of one key range with another replica.':
    'Wie oft ein Knoten einen Bereich seiner Schlüssel mit einem anderen vergleicht, der ihn auch hat, per Merkle-Baum.',
  'Client requests per node per second, spread over 1,000 carts. Nodes detect failures only when a request goes unanswered.':
    'Client-Anfragen pro Knoten und Sekunde, verteilt auf 1.000 Warenkörbe. Ausfälle fallen nur durch unbeantwortete Anfragen auf.',
  'View cart': 'Warenkorb ansehen',
  'Reads a shopping cart (default: “lunch”) through this node.':
    'Liest über diesen Knoten einen Warenkorb (Standard: „lunch“).',
  'Add to cart': 'In den Warenkorb',
  'Adds an item to a shopping cart through this node. If a replica is unreachable, another node accepts the write in its place.':
    'Legt über diesen Knoten einen Artikel in einen Warenkorb. Ist eine Replik unerreichbar, springt ein anderer Knoten ein.',
  'Remove from cart': 'Artikel entfernen',
  'Removes an item from a shopping cart through this node. A concurrent write can bring the item back.':
    'Entfernt über diesen Knoten einen Artikel. Ein nebenläufiger Schreibzugriff kann ihn zurückbringen.',
  'Adds these nodes to the ring through the given node. They receive the carts in their key ranges.':
    'Nimmt diese Knoten über den angegebenen in den Ring auf. Sie erhalten die Warenkörbe ihrer Schlüsselbereiche.',
  'Removes these nodes from the ring. They hand off their carts and then stop.':
    'Entfernt diese Knoten aus dem Ring. Sie übergeben ihre Warenkörbe und stoppen.',
  'Remove from ring': 'Aus dem Ring nehmen',
  'Permanently removes dead nodes from the ring, and other nodes take over their carts. A crash alone does not change the ring.':
    'Entfernt tote Knoten dauerhaft; andere übernehmen ihre Warenkörbe. Ein Absturz allein ändert den Ring nicht.',
  'stores the cart “lunch”': 'speichert den Warenkorb „lunch“',
  'holds a hint for the cart': 'hält einen Hint dafür',
  'Gossiped heartbeats': 'Heartbeats per Gossip',
  'Each node increments its heartbeat counter and gossips all the counters it knows. A node whose counter stops increasing is declared dead.':
    'Jeder Knoten erhöht seinen Heartbeat-Zähler und verbreitet alle bekannten Zähler. Steigt ein Zähler nicht mehr, wird sein Knoten für tot erklärt.',
  "How long a node's counter can stay unchanged before the node is declared dead. Counters arrive indirectly, so short timeouts cause false positives.":
    'Wie lange ein Zähler unverändert bleiben darf, bevor sein Knoten für tot erklärt wird. Zähler kommen indirekt an, daher erzeugen kurze Timeouts Fehlalarme.',
  'Phi threshold': 'Schwelle für φ',
  'Each node exchanges cluster state with a random peer every second. A phi accrual failure detector marks silent nodes down.':
    'Jeder Knoten gleicht jede Sekunde den Clusterzustand mit einem zufälligen Peer ab. Ein Phi-Accrual-Fehlerdetektor erkennt Ausfälle.',
  'Find replicas': 'Repliken finden',
  'Lists the replicas of a key (default: “lunch”) according to this node, and when it last heard from each.':
    'Nennt die Repliken eines Schlüssels (Standard: „lunch“) aus Sicht dieses Knotens und ihren letzten Heartbeat.',
  'Starts these nodes with the given node as their only seed node, and they take over part of the ring. Running nodes only change their seed node.':
    'Startet diese Knoten mit dem angegebenen als einzigem Seed-Knoten; sie übernehmen einen Teil des Rings. Laufende Knoten wechseln nur den Seed-Knoten.',
  'These nodes announce their shutdown and then stop, for example before an upgrade. They keep their data.':
    'Diese Knoten kündigen das Herunterfahren an und stoppen dann, etwa vor einem Upgrade. Ihre Daten bleiben erhalten.',
  'These nodes stream their data to other nodes and leave the cluster permanently. This takes about a minute by default. Leaving fewer nodes than replicas needs “force”.':
    'Diese Knoten übergeben ihre Schlüssel und gehen für immer. Das dauert eine Minute. Bleiben weniger Knoten als Replikate, ist „force“ nötig.',
  'Remove node': 'Knoten entfernen',
  'Removes dead nodes from the ring. The remaining nodes take over their token ranges.':
    'Entfernt tote Knoten aus dem Ring. Die übrigen übernehmen ihre Token-Bereiche.',
  'seed nodes': 'Seed-Knoten',
  'other members': 'andere Mitglieder',
  'joining nodes': 'beitretende Knoten',
  'The suspicion level φ at which a peer is marked down. 8 corresponds to a silence of 18.4 mean heartbeat intervals, and 12 to 27.6.':
    'Der Verdachtswert φ, ab dem ein Peer als ausgefallen gilt. 8 entspricht 18,4 mittleren Heartbeat-Intervallen, 12 entspricht 27,6.',
  'Initial interval': 'Anfangsintervall',
  'The heartbeat interval that the failure detector assumes until it has measured one.':
    'Das Heartbeat-Intervall, das der Fehlerdetektor bis zur ersten Messung annimmt.',
  'Maximum interval': 'Maximales Intervall',
  'The failure detector ignores heartbeat intervals longer than this. Higher values slow detection in large clusters, where heartbeats arrive indirectly.':
    'Der Fehlerdetektor ignoriert längere Heartbeat-Intervalle. Höhere Werte verlangsamen die Erkennung in großen Clustern.',
  'Since 4.1.8 and 5.0.3, a node sends its whole state to any peer that is behind on it. 5.0.0 to 5.0.6 count every heartbeat interval by default, so each pause slows later detection.':
    'Seit 4.1.8 und 5.0.3 sendet ein Knoten seinen ganzen Zustand an jeden Peer, der davon einen alten Stand hat. 5.0.0 bis 5.0.6 zählen standardmäßig jedes Heartbeat-Intervall, sodass jede Pause die spätere Erkennung bremst.',
  'How long the failure detectors have been collecting heartbeats when the run starts. A young cluster adapts faster, because its mean rests on fewer intervals.':
    'Wie lange die Fehlerdetektoren zu Beginn des Laufs schon Heartbeats sammeln. Ein junger Cluster passt sich schneller an, weil sein Mittel auf weniger Intervallen beruht.',
  'Request timeout': 'Anfrage-Timeout',
  'How long a node waits for the reply to an echo. A peer is marked up only if it replies in time.':
    'Wie lange ein Knoten auf die Antwort auf ein Echo wartet. Ein Peer gilt nur als aktiv, wenn er rechtzeitig antwortet.',
  'TCP connect timeout': 'TCP-Verbindungs-Timeout',
  'How long a node tries to open a connection before it waits a second and starts over. 0 leaves the limit to Linux, but only in the simulator: Cassandra refuses it.':
    'Wie lange ein Knoten versucht, eine Verbindung zu öffnen, bevor er eine Sekunde wartet und neu beginnt. 0 überlässt die Grenze Linux, aber nur im Simulator: Cassandra lehnt den Wert ab.',
  'TCP user timeout': 'TCP-User-Timeout',
  'How long sent data can stay unacknowledged before a node closes the connection and opens a new one. 0 leaves the limit to Linux: about 15 minutes.':
    'Wie lange gesendete Daten unbestätigt bleiben dürfen, bevor ein Knoten die Verbindung schließt und eine neue öffnet. 0 überlässt die Grenze Linux: etwa 15 Minuten.',
  'Maximum local pause': 'Maximale lokale Pause',
  'After a local pause longer than this (such as garbage collection), a node temporarily stops marking peers down.':
    'Nach einer längeren lokalen Pause (etwa Garbage Collection) markiert ein Knoten vorübergehend keine Peers als ausgefallen.',
  'The number of seed nodes, starting from node 1. New nodes contact them first, and all nodes occasionally gossip with them.':
    'Die Zahl der Seed-Knoten, ab Knoten 1. Neue Knoten kontaktieren sie zuerst, alle anderen gelegentlich.',
  'Ring delay': 'Wartezeit am Ring',
  'How long a node waits for gossip to spread before it completes a join, leave or removal. A removed node is ignored for twice this time.':
    'Wie lange ein Knoten vor Beitritt, Austritt oder Entfernen auf die Ausbreitung wartet. Ein entfernter Knoten wird doppelt so lange ignoriert.',
  'How long a node keeps running after it announces a graceful shutdown.':
    'Wie lange ein Knoten weiterläuft, nachdem er das Herunterfahren angekündigt hat.',
  'Seed nodes': 'Seed-Knoten',
  'Shutdown delay': 'Wartezeit beim Stoppen',
  Drain: 'Leeren und stoppen',
  Decommission: 'Außer Dienst stellen',
  Assassinate: 'Zwangsweise entfernen',
  'timeout: use a fixed timeout. normal and exponential: use phi accrual with that distribution of heartbeat intervals. Normal suits direct heartbeats; exponential suits gossiped ones.':
    'timeout: fester Timeout. normal und exponential: Phi Accrual mit dieser Verteilung der Intervalle. normal passt zu direkten Heartbeats, exponential zu Gossip.',
  'The suspicion level φ at which a node is declared dead. At 1, the estimated chance of a false positive is 1 in 10; at 8, it is 1 in 100 million.':
    'Der Verdachtswert φ, ab dem ein Knoten für tot erklärt wird. Bei 1 liegt das geschätzte Risiko eines Fehlalarms bei 1 zu 10, bei 8 bei 1 zu 100 Millionen.',
  'Added to cart “#”: #': 'In den Warenkorb „#“ gelegt: ~',
  'Removed from cart “#”: #': 'Aus dem Warenkorb „#“ entfernt: ~',
  'The cart “#” holds #': 'Der Warenkorb „#“ enthält ~',
  'The cart “#” holds # (merged from # versions)': 'Der Warenkorb „#“ enthält ~ (aus # Versionen zusammengeführt)',
  'Quorum not reached for cart “#” (replies: #)': 'Kein Quorum für den Warenkorb „#“ (Antworten: #)',
  'Unknown item “#”. Stores have a fixed list of items: #.':
    'Unbekannter Artikel „#“. Datenbanken haben eine feste Liste von Artikeln: #.',
  'Nodes gossip a ring that assigns keys to nodes, and one node, the claimant, coordinates changes to it. Updates spread along self-healing broadcast trees (Plumtree).':
    'Gossip verbreitet den Ring, der Schlüssel den Knoten zuordnet; der Claimant koordiniert Änderungen. Updates laufen über selbstheilende Broadcast-Bäume (Plumtree).',
  'The Riak model supports up to # nodes, not #.': 'Das Riak-Modell unterstützt bis zu # Knoten, nicht #.',
  Partitions: 'Partitionen',
  'Replica spacing': 'Abstand',
  Read: 'Lesen',
  'The number of equal partitions in the ring, fixed when the cluster is created. Plan for about ten per node.':
    'Die Zahl gleich großer Partitionen im Ring, festgelegt beim Anlegen des Clusters. Üblich sind etwa zehn pro Knoten.',
  'The number of consecutive partitions that should belong to different nodes, so that replicas do not share a node.':
    'Wie viele aufeinanderfolgende Partitionen verschiedenen Knoten gehören sollen, damit Repliken getrennt liegen.',
  'The maximum number of ring gossip messages a node sends in ten seconds. Further messages are skipped.':
    'Wie viele Ring-Nachrichten ein Knoten in zehn Sekunden höchstens sendet. Weitere entfallen.',
  'Announcement interval': 'Zeit zwischen Meldungen',
  'How often a node announces that it is serving requests. After a network partition heals, peers can take this long to send it requests again.':
    'Wie oft ein Knoten meldet, dass er Anfragen bedient. Nach einer Netzwerkpartition kann es so lange dauern, bis er wieder welche erhält.',
  'Tick time': 'Tick-Zeit',
  'How long a peer can be silent before its connection is closed, give or take 25%. If only the process crashes, peers notice immediately.':
    'Wie lange ein Peer schweigen darf, bis die Verbindung geschlossen wird (±25 %). Stürzt nur der Prozess ab, fällt das sofort auf.',
  'Idle time before handoff': 'Leerlauf vor dem Handoff',
  'Transfer limit': 'Übergaben zugleich',
  'The number of partitions a node hands off concurrently when the ring changes.':
    'Wie viele Partitionen ein Knoten gleichzeitig übergibt, wenn sich der Ring ändert.',
  'How often a node compares one partition with another replica.':
    'Wie oft ein Knoten eine Partition mit einem der anderen vergleicht, die Kopien davon haben.',
  'Writes a value to a key (default: “lunch”). This node forwards the write to all replicas. The last writer wins.':
    'Schreibt einen Wert unter einem Schlüssel (Standard: „lunch“). Dieser Knoten leitet ihn an alle Repliken weiter. Es gilt Last Writer Wins.',
  'These nodes compare Merkle trees with the other replicas of their data and exchange any differences.':
    'Diese Knoten vergleichen Merkle-Bäume mit den anderen Repliken und tauschen Unterschiede aus.',
  'The number of nodes that store each key.': 'Wie viele Knoten jeden Schlüssel haben.',
  'Consistency level': 'Konsistenzstufe',
  'How many replicas must respond to a request: one, a quorum (a majority) or all. A quorum read sees every completed quorum write.':
    'Wie viele Repliken antworten müssen: eine, ein Quorum (die Mehrheit) oder alle. Lesen mit Quorum sieht jeden abgeschlossenen Schreibzugriff mit Quorum.',
  'Cannot achieve consistency level # (replicas alive: #, required: #)':
    'Konsistenzstufe # nicht erreichbar (aktive Repliken: #, benötigt: #)',
  'Operation timed out: # of # replicas responded': 'Operation timed out: # von # Kopien haben geantwortet',
  'Replication factor': 'Replikationsfaktor',
  Repair: 'Reparieren',
  'Write a value': 'Wert schreiben',
  'Writes a value to a key (default: “lunch”) through this node. It replaces the versions the client has read; concurrent versions become siblings.':
    'Schreibt einen Wert unter einem Schlüssel (Standard: „lunch“). Er ersetzt die gelesenen Versionen; nebenläufige werden zu Siblings.',
  'Reads a key through this node.': 'Ein Client dieses Knotens liest, was unter einem Schlüssel gespeichert ist.',
  'Stage join': 'Beitritt planen',
  'These nodes join the cluster through the given node. They own no partitions until the plan is committed.':
    'Diese Knoten treten über den angegebenen bei. Partitionen erhalten sie erst, wenn der Plan bestätigt ist.',
  'Stage leave': 'Austritt planen',
  'Once the plan is committed, these nodes hand off their partitions and leave.':
    'Sobald der Plan bestätigt ist, übergeben diese Knoten ihre Partitionen und treten aus.',
  'Stage removal': 'Entfernen planen',
  'Once the plan is committed, these nodes are removed without handoff. Their data is restored from the remaining replicas.':
    'Sobald der Plan bestätigt ist, werden diese Knoten ohne Handoff entfernt. Die übrigen Repliken stellen ihre Daten wieder her.',
  'Commit plan': 'Plan bestätigen',
  'Applies all staged changes. Every member must have seen the current ring, so a crashed member blocks the commit until it is marked down.':
    'Führt alle geplanten Änderungen aus. Jedes Mitglied muss den aktuellen Ring kennen; ein abgestürztes blockiert, bis es als ausgefallen markiert ist.',
  'Mark as down': 'Als ausgefallen vermerken',
  'Lets ring changes proceed without these nodes. They keep their partitions and rejoin when they restart.':
    'Die anderen müssen nicht mehr auf diese Knoten warten, bevor sich der Ring ändert. Sie behalten ihre Schlüssel und dürfen wieder herein, wenn sie zurück sind.',
  claimant: 'Claimant',
  'joining or leaving nodes': 'Knoten, die kommen oder gehen',
  'Expected a name after “item” or “#”, as in “put 2 item pizza # lunch”.':
    'Was und wohin steht hinter „item“ und „#“, wie in „put 2 item pizza # lunch“.',
  'Stored under “#”: #': 'Unter „#“ gespeichert: ~',
  'Value of “#”: #': 'Wert von „#“: ~',
  'Value of “#” (# siblings): #': 'Wert von „#“ (# Siblings): ~',
  'Key “#” not found': 'Unter „#“ ist nichts gespeichert',
  'Too few replicas are available for “#”': 'Für „#“ laufen zu wenige Knoten',
  'The request for “#” timed out after a minute': 'Nach einer Minute keine Antwort zu „#“',
  'Plan committed: # of # partitions will move.': 'Plan bestätigt: # von # Partitionen werden verschoben.',
  'Cannot commit until these nodes have seen the ring: #.': 'Noch nicht: Diese Knoten haben den Ring nicht gesehen: #.',
  'There are no staged changes.': 'Es ist nichts geplant.',
  'The claimant, node #, is down.': 'Der Claimant, Knoten #, ist ausgefallen.',
  'This node is not the claimant.': 'Dieser Knoten ist nicht der Claimant.',
  'Node # is not a member of the cluster.': 'Knoten # ist kein Mitglied des Clusters.',
  'Node # is the claimant. Mark it as down first so that another node takes over.':
    'Knoten # ist der Claimant. Markiere ihn zuerst als ausgefallen, damit ein anderer übernimmt.',
  'Node # is already leaving.': 'Knoten # geht schon.',
  'This is the only member.': 'Das ist das einzige Mitglied.',
  'Node # is up.': 'Knoten # läuft.',
  'This node is already a member of a cluster.': 'Dieser Knoten gehört schon zu einem Cluster.',
  'a name or an address': 'ein Name oder eine Adresse',
  'Actually running': 'Läuft tatsächlich',
  'Age of the answer': 'Alter der Antwort',
  'on nodes #': 'auf den Knoten #',
  'Updates per message': 'Updates pro Nachricht',
  'This protocol does not support deletion.': 'Dieses Protokoll unterstützt kein Löschen.',
  'Mean heartbeat interval': 'Mittleres Heartbeat-Intervall',
  'Last answer': 'Letzte Antwort',
  'Request rate': 'Anfragerate',
  'Unreachable peers': 'Unerreichbare Peers',
  'Client requests': 'Client-Anfragen',
  'Known masters': 'Bekannte Master',
  'update #': 'Update #',
  'Gossip limit': 'Gossip-Limit',
  'Staged: node # will leave when the plan is committed.':
    'Geplant: Knoten # tritt aus, sobald der Plan bestätigt ist.',
  'Staged: node # will be removed when the plan is committed.':
    'Geplant: Knoten # wird entfernt, sobald der Plan bestätigt ist.',
};
