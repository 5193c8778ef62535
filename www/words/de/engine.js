/** The engine's text in German, keyed by the English text. `#` stands for a number or a name. */
export default {
  spread: 'Ausbreitung',
  stop: 'Aufhören',
  repair: 'Abgleich',
  state: 'Daten',
  network: 'Netz',
  clock: 'Takt',
  machine: 'Rechner',
  detector: 'Wer lebt',
  timing: 'Zeiten',
  catalog: 'Verzeichnis',
  'Rumor mongering': 'Gerüchte (Rumor mongering)',
  'Nodes tell hot news to random neighbors until they lose interest (Demers et al. 1987).':
    'Knoten erzählen heiße Neuigkeiten zufälligen Nachbarn weiter, bis sie das Interesse verlieren (Demers u. a. 1987).',
  Mode: 'Art',
  'push: tell. pull: ask. push-pull: both in one contact. Push is fast at first, pull at the end.':
    'push: sagen. pull: fragen. push-pull: beides in einem Kontakt. Push ist am Anfang schnell, pull am Ende.',
  'How many random neighbors a node contacts each interval. More is faster, and more is told twice.':
    'Wie viele zufällige Nachbarn ein Knoten pro Intervall kontaktiert. Mehr ist schneller, und mehr wird doppelt gesagt.',
  'Stop rule': 'Regel zum Aufhören',
  'never. counter: after k useless contacts. coin: with chance 1/k after each. sends: after k sends. retransmit: after k·⌈log10(n+1)⌉ sends. heard: after having been told k times.':
    'never: nie. counter: nach k vergeblichen Kontakten. coin: nach jedem mit der Chance 1/k. sends: nach k Sendungen. retransmit: nach k·⌈log10(n+1)⌉ Sendungen. heard: nachdem man es k-mal gehört hat.',
  "The stop rule's number. Larger leaves fewer nodes out and costs more messages.":
    'Die Zahl der Regel zum Aufhören. Größer lässt weniger Knoten aus und kostet mehr Nachrichten.',
  Feedback: 'Rückmeldung',
  'Whether counter and coin count only contacts that already knew (true), or every contact, blind (false).':
    'Ob counter und coin nur Kontakte zählen, die es schon wussten (true), oder jeden Kontakt, blind (false).',
  'Counter reset': 'Zähler zurücksetzen',
  'Whether a contact that needed the update sets the counter back to zero.':
    'Ob ein Kontakt, der die Neuigkeit brauchte, den Zähler auf null setzt.',
  'Connection limit': 'Grenze für Kontakte',
  'How many contacts a node takes between two of its own turns; 0 is no limit.':
    'Wie viele Kontakte ein Knoten zwischen zwei eigenen Zügen annimmt; 0 heißt: keine Grenze.',
  Hunting: 'Weitersuchen',
  'How many other peers a node tries in one turn when it is refused.':
    'Wie viele andere ein Knoten in einem Zug versucht, wenn er abgewiesen wird.',
  'Anti-entropy': 'Anti-Entropie',
  'Nodes also compare everything they have with a random neighbor every so often. It heals what was missed, for certain, and costs bytes all the time.':
    'Knoten vergleichen außerdem ab und zu alles, was sie haben, mit einem zufälligen Nachbarn. Das heilt sicher, was verpasst wurde, und kostet ständig Bytes.',
  'Repair every': 'Abgleich alle',
  'How long a node waits between two comparisons. Shorter heals sooner and costs more.':
    'Wie lange ein Knoten zwischen zwei Vergleichen wartet. Kürzer heilt früher und kostet mehr.',
  'Repair direction': 'Richtung des Abgleichs',
  'In which direction differences are repaired.': 'In welche Richtung Unterschiede repariert werden.',
  Compare: 'Vergleich',
  'full: send everything. versions: send what you have by name, then what differs. merkle: compare hashes, from one for everything down to what differs: cheapest where little does, but it takes more messages.':
    'full: alles schicken. versions: erst Namen und Versionen, dann was fehlt. merkle: Hashes vergleichen, von einem für alles bis hinunter zum Unterschied: am billigsten, wenn wenig anders ist, aber mit mehr Nachrichten.',
  'The most updates that one message of a comparison carries; 0 is no limit. Less takes more rounds to catch up.':
    'Wie viele Einträge eine Nachricht beim Vergleich höchstens trägt; 0 heißt: keine Grenze. Weniger braucht mehr Runden.',
  Order: 'Reihenfolge',
  "Which updates go first when the budget does not suffice, with versions or merkle. precise: the newest or oldest written, which takes longer digests. scuttle: each writer's lowest versions, a few of each (breadth) or all of one (depth).":
    'Was zuerst kommt, wenn das Budget nicht reicht, bei versions oder merkle. precise: das Neueste oder Älteste. scuttle: von jedem Schreiber die niedrigsten Versionen, von jedem ein paar (breadth) oder von einem alle (depth).',
  'Merkle branching': 'Merkle-Verzweigung',
  'How many children each cell of the Merkle tree has. More makes fewer steps, and more hashes in each.':
    'Wie viele Kinder jede Zelle des Merkle-Baums hat. Mehr gibt weniger Schritte und mehr Hashes in jedem.',
  'Merkle depth': 'Merkle-Tiefe',
  'How many levels the Merkle tree has below its root. More makes smaller buckets, and one more message each.':
    'Wie viele Ebenen der Merkle-Baum unter seiner Wurzel hat. Mehr gibt kleinere Fächer und je eine Nachricht mehr.',
  'Merge rule': 'Regel zum Vereinen',
  "What a node's value is when several have written. newest: only versions. last-writer: the latest timestamp. union: a set that grows. counter: a sum. or-set: a set with removal. siblings: both, side by side. tombstones: each writer's own value, which it may delete.":
    'Welchen Wert ein Knoten hat, wenn mehrere geschrieben haben. newest: nur Versionen. last-writer: der späteste Zeitstempel. union: eine Menge, die wächst. counter: eine Summe. or-set: eine Menge mit Entfernen. siblings: beide nebeneinander. tombstones: jeder hat seinen eigenen Wert und darf ihn löschen.',
  'Grace period': 'Frist',
  'How long nodes remember that something was deleted, under tombstones. A node that is away for longer brings it back.':
    'Wie lange sich Knoten bei tombstones merken, dass etwas gelöscht wurde. Wer länger weg war, bringt es zurück.',
  'Bytes per value': 'Bytes pro Wert',
  'How many bytes each update carries besides its name.': 'Wie viele Bytes jeder Eintrag neben seinem Namen trägt.',
  Interval: 'Intervall',
  'How long a node waits between two rounds of gossip. Longer is slower and cheaper in proportion.':
    'Wie lange ein Knoten zwischen zwei Runden wartet. Länger ist im selben Maß langsamer und billiger.',
  Clock: 'Takt',
  "timers: every node by itself, at a random phase. poisson: at random times. rounds: all at once, judged by the state at the round's start. sweep: one after the other, in a new order each round.":
    'timers: jeder für sich, zu zufälliger Phase. poisson: zu zufälligen Zeiten. rounds: alle zugleich, nach dem Stand am Anfang der Runde. sweep: einer nach dem anderen, jede Runde neu gemischt.',
  Latency: 'Latenz',
  'How long a message travels. Longer or more varied delays let news overtake each other.':
    'Wie lange eine Nachricht unterwegs ist. Länger oder ungleicher lässt Neuigkeiten einander überholen.',
  'Between zones': 'Zwischen Zonen',
  'How much longer a message travels from one zone to another; it needs zones. The command delay gives a single pair of zones, or of nodes, a latency of its own instead.':
    'Wie viel länger eine Nachricht von einer Zone in eine andere braucht; dazu braucht es Zonen. Der Befehl delay gibt einem einzelnen Paar von Zonen oder Knoten eine eigene Latenz.',
  Loss: 'Verlust',
  'The chance that a message is lost; under round clocks, that a contact fails.':
    'Die Chance, dass eine Nachricht verloren geht; im Rundentakt, dass ein Kontakt misslingt.',
  Duplication: 'Verdopplung',
  'The chance that a message arrives twice, each copy with its own delay. Needs a clock of timers.':
    'Die Chance, dass eine Nachricht zweimal ankommt, jede Kopie mit eigener Verzögerung. Braucht den Takt timers.',
  'Handling time': 'Bearbeitungszeit',
  'How long a node works on each message, and on each piece that it puts aside; the next one waits. 0ms: no time at all.':
    'Wie lange ein Knoten an jeder Nachricht arbeitet; die nächste wartet. 0ms: gar keine Zeit.',
  Inbox: 'Posteingang',
  'How many messages may wait to be read at a node, and how many pieces in each of its heaps of what it has put aside; what comes beyond that is dropped.':
    'Wie viele Nachrichten bei einem Knoten warten dürfen; was darüber hinaus kommt, fällt weg.',
  'Drop from a full inbox': 'Wegfallen bei vollem Eingang',
  'newest: what comes is dropped. oldest: what has waited longest is dropped for it.':
    'newest: was kommt, fällt weg. oldest: was am längsten wartet, fällt dafür weg.',
  'Link capacity': 'Leistung der Leitung',
  "Bytes per second that a node's link carries in each direction; 0 is no limit.":
    'Bytes pro Sekunde, die die Leitung eines Knotens in jede Richtung schafft; 0 heißt: keine Grenze.',
  'Link buffer': 'Puffer der Leitung',
  "Bytes that may wait for a node's link in each direction; a datagram that comes beyond that is dropped.":
    'Bytes, die in jede Richtung auf die Leitung eines Knotens warten dürfen; ein Datagramm darüber hinaus fällt weg.',
  Zones: 'Zonen',
  'How many zones (datacenters) the nodes are spread over, in blocks of equal size.':
    'Auf wie viele Zonen (Rechenzentren) die Knoten verteilt sind, in gleich großen Blöcken.',
  Checksums: 'Prüfsummen',
  'Whether a message in which a bit has flipped is recognized and sent again. Without, it is believed.':
    'Ob eine Nachricht mit einem gekippten Bit erkannt und neu geschickt wird. Ohne wird sie geglaubt.',
  news: 'Neues',
  answer: 'Antwort',
  'Nodes compare all they have with a random neighbor, and repair what differs (Demers et al. 1987).':
    'Knoten vergleichen alles, was sie haben, mit einem zufälligen Nachbarn und reparieren, was anders ist (Demers u. a. 1987).',
  'push: show what you have. pull: ask for it. push-pull: both. Pull and push-pull end far faster than push.':
    'push: zeigen, was man hat. pull: danach fragen. push-pull: beides. Pull und push-pull sind viel schneller fertig als push.',
  'Keys per writer': 'Schlüssel pro Schreiber',
  'How many keys each node writes. With one, a write replaces the one before; with more, versions 6 and 7 are two entries. More make replicas larger.':
    'Wie viele Schlüssel jeder Knoten schreibt. Mit einem ersetzt ein Schreiben das vorige; mit mehreren sind Version 6 und 7 zwei Einträge. Mehr macht die Kopien größer.',
  Preload: 'Vorfüllen',
  'Whether all replicas begin with every key of every writer, so that what is new is a small part of what there is.':
    'Ob alle Kopien mit jedem Schlüssel jedes Schreibers anfangen, sodass Neues nur ein kleiner Teil ist.',
  'Direct mail': 'Direkte Post',
  'Who writes something tells each neighbor once; nobody passes it on (Demers et al. 1987).':
    'Wer etwas schreibt, sagt es jedem Nachbarn einmal; keiner gibt es weiter (Demers u. a. 1987).',
  'Central master': 'Zentrale',
  'Everybody polls node 1 every interval, and writes go there first: simple, and only as strong as node 1.':
    'Alle fragen in jedem Intervall Knoten 1, und geschrieben wird zuerst dort: einfach, und nur so stark wie Knoten 1.',
  'master: everybody asks it': 'Zentrale: Alle fragen sie',
  'asks the master': 'fragt die Zentrale',
  'Heartbeats to all': 'Herzschläge an alle',
  'Every node tells each neighbor that it lives; who is silent for too long is taken for dead.':
    'Jeder Knoten sagt jedem Nachbarn, dass er lebt; wer zu lange schweigt, gilt als tot.',
  Timeout: 'Wartezeit',
  'After how long a silence a node is taken for dead. Shorter finds crashes sooner, and takes more of the living for dead.':
    'Nach wie langer Stille ein Knoten als tot gilt. Kürzer findet Ausfälle früher und hält mehr Lebende für tot.',
  'Members probe each other, suspect who is silent, and gossip who is alive (Das, Gupta, Motivala 2002), as memberlist, Serf and Consul run it with Lifeguard.':
    'Mitglieder prüfen einander, verdächtigen, wer schweigt, und tratschen, wer lebt (Das, Gupta, Motivala 2002), so wie memberlist, Serf und Consul es mit Lifeguard tun.',
  Profile: 'Profil',
  "memberlist's constants for one network: lan, wan (slower, more patient) or local (one machine). Knobs at 0 take theirs from here.":
    'Die Konstanten von memberlist für ein Netz: lan, wan (langsamer, geduldiger) oder local (ein Rechner). Einstellungen mit 0 nehmen ihren Wert von hier.',
  Detector: 'Detektor',
  "plain: who does not answer is dead, SWIM's first version. suspicion: it may refute. lifeguard: with confirmations, local health and buddy as well. Each part has a switch of its own, which turns it off.":
    'plain: Wer nicht antwortet, ist tot, die erste Fassung von SWIM. suspicion: Er darf widersprechen. lifeguard: dazu Bestätigungen, eigene Gesundheit und Hinweis. Jeder Teil hat seinen eigenen Schalter.',
  Suspicion: 'Verdacht',
  'Whether who does not answer is only suspected at first and may refute. Off: dead at once, as in the simplest SWIM.':
    'Ob einer, der nicht antwortet, zuerst nur verdächtigt wird und widersprechen darf. Aus: gleich tot, wie im einfachsten SWIM.',
  Confirmations: 'Bestätigungen',
  'Lifeguard: whether suspicion lasts long at first, and each independent accuser shortens it. Off: always the shortest.':
    'Lifeguard: ob ein Verdacht am Anfang lange dauert und jeder unabhängige Ankläger ihn verkürzt. Aus: immer am kürzesten.',
  'Local health': 'Eigene Gesundheit',
  'Lifeguard: whether a node that misses answers trusts itself less and waits longer for others.':
    'Lifeguard: ob ein Knoten, dem Antworten fehlen, sich selbst weniger traut und länger wartet.',
  Buddy: 'Hinweis',
  'Lifeguard: whether a ping to a suspect tells it that it is suspected, so that it can refute at once.':
    'Lifeguard: ob ein Ping an einen Verdächtigen ihm sagt, dass er verdächtigt wird, sodass er gleich widersprechen kann.',
  'Indirect probes': 'Indirekte Proben',
  'Whether others are asked to ping who did not answer. Off: every lost ping is a failed probe.':
    'Ob andere gebeten werden, den zu pingen, der nicht antwortet. Aus: Jeder verlorene Ping ist eine gescheiterte Probe.',
  'TCP fallback': 'Ausweg über TCP',
  'Whether who does not answer is also pinged over TCP, so that loss of datagrams alone makes nobody suspect.':
    'Ob einer, der nicht antwortet, auch über TCP gepingt wird, sodass verlorene Datagramme allein keinen verdächtig machen.',
  'Probe order': 'Reihenfolge der Proben',
  'round-robin: all in turn, in an order that is reshuffled each time round, so that nobody waits long. random: any, each time.':
    'round-robin: alle reihum, jedes Mal neu gemischt, sodass keiner lange wartet. random: jedes Mal irgendeiner.',
  Formed: 'Schon beisammen',
  'Whether all know each other at the start. Off: all know only themselves, and join through node 1.':
    'Ob alle einander am Anfang kennen. Aus: Jeder kennt nur sich selbst und kommt durch Knoten 1 dazu.',
  Absent: 'Abwesend',
  'How many nodes, the last ones, are not there at the start: nobody knows them until they join. Node 1 is always there.':
    'Wie viele Knoten, die letzten, am Anfang fehlen: Keiner kennt sie, bis sie dazukommen. Knoten 1 ist immer da.',
  Contacts: 'Kontakte',
  "Through how many nodes, the first ones, a process that starts again can join; 0 is all. Few have to tell their whole state to everybody who comes back. A Consul agent that has its disk knows all (Serf's snapshot).":
    'Durch wie viele Knoten, die ersten, einer nach dem Neustart dazukommen kann; 0 heißt: durch alle. Wenige müssen jedem, der zurückkommt, ihren ganzen Stand erzählen. Ein Consul-Agent mit seiner Platte kennt alle (Snapshot von Serf).',
  'Probe interval': 'Probe alle',
  'How often a node probes another. Longer is cheaper, and finds the dead later in proportion.':
    'Wie oft ein Knoten einen anderen prüft. Länger ist billiger und findet Tote im selben Maß später.',
  'Probe timeout': 'Wartezeit der Probe',
  'How long a node waits for an answer before it asks others. Should be longer than nearly every round trip.':
    'Wie lange ein Knoten auf Antwort wartet, bevor er andere fragt. Sollte länger sein als fast jeder Hin- und Rückweg.',
  'Indirect checks': 'Wie viele gefragt werden',
  'How many others are asked. More excuse more lost messages.':
    'Wie viele andere gefragt werden. Mehr entschuldigen mehr verlorene Nachrichten.',
  'TCP timeout': 'Wartezeit über TCP',
  'How long a joining node waits for an answer before it tries another.':
    'Wie lange ein neuer Knoten auf Antwort wartet, bevor er einen anderen versucht.',
  'Suspicion multiplier': 'Faktor des Verdachts',
  'Suspicion lasts at least this times log10(n) probe intervals. More finds the dead later and the living dead less often.':
    'Ein Verdacht dauert mindestens so oft log10(n) Probe-Intervalle. Mehr findet Tote später und hält Lebende seltener für tot.',
  'Suspicion maximum': 'Höchstdauer des Verdachts',
  'With confirmations, suspicion lasts at most this times the shortest.':
    'Mit Bestätigungen dauert ein Verdacht höchstens so oft die kürzeste Zeit.',
  'Health multiplier': 'Faktor der Gesundheit',
  'How far local health can stretch a probe, in intervals.':
    'Wie weit die eigene Gesundheit eine Probe strecken kann, in Intervallen.',
  'Gossip ticks': 'Eigene Sendungen',
  'Whether nodes also send news by themselves. Off: news only rides on probes, as in the SWIM paper.':
    'Ob Knoten Neues auch von sich aus verschicken. Aus: Neues fährt nur bei Proben mit, wie in der Arbeit über SWIM.',
  'Gossip interval': 'Sendungen alle',
  'How often a node that has news sends it. Longer is slower and cheaper.':
    'Wie oft ein Knoten mit Neuigkeiten sie verschickt. Länger ist langsamer und billiger.',
  'To how many others a node with news sends it each time.':
    'An wie viele andere ein Knoten mit Neuigkeiten sie jedes Mal schickt.',
  'Gossip to the dead': 'Nachrichten an Tote',
  'How long the dead still get news, so that they can refute; then they are forgotten.':
    'Wie lange Tote noch Neues bekommen, damit sie widersprechen können; dann werden sie vergessen.',
  'Retransmit multiplier': 'Faktor der Wiederholung',
  'Each node sends each piece of news this times ⌈log10(n+1)⌉ times. More is surer and costs more bytes.':
    'Jeder Knoten verschickt jede Neuigkeit so oft ⌈log10(n+1)⌉-mal. Mehr ist sicherer und kostet mehr Bytes.',
  'Packet bytes': 'Bytes pro Paket',
  'How large a datagram may become. Less needs more packets for many news.':
    'Wie groß ein Datagramm werden darf. Weniger braucht mehr Pakete für viele Neuigkeiten.',
  'Push/pull': 'Vollständiger Austausch',
  'Whether nodes now and then swap everything they believe with a random other, over TCP.':
    'Ob Knoten ab und zu alles, was sie glauben, mit einem zufälligen anderen austauschen, über TCP.',
  'Push/pull interval': 'Austausch alle',
  'How often, in clusters up to 32; larger ones do it more rarely.':
    'Wie oft, in Clustern bis 32; größere tun es seltener.',
  'Started over': 'Gestartet über',
  "Over how long the members were started that are there from the beginning. Each one's timers count from its start: who was started together probes, and seeks the failed, at the same moments.":
    'Über welche Zeit die Mitglieder gestartet wurden, die von Anfang an da sind. Die Uhren eines jeden zählen von seinem Start an: Wer zugleich gestartet wurde, prüft andere und sucht Ausgefallene im selben Augenblick.',
  Model: 'Modell',
  'measured: timed as real agents were. early: as the workshop ran memberlist until December 2026, for links from then. There all begin a round of probes at the same moment, and a goodbye waits for the next tick.':
    'measured: mit den Zeiten, die an echten Agenten gemessen wurden. early: so, wie diese Seite memberlist bis Dezember 2026 simuliert hat, für Links von damals. Dort beginnen alle im selben Augenblick eine Runde von Prüfungen, und ein Abschied wartet auf den nächsten Takt.',
  Compression: 'Kompression',
  'Metadata bytes': 'Bytes über sich selbst',
  'How much every member says of itself. More makes news of the living and every push/pull larger.':
    'Wie viel jedes Mitglied über sich sagt. Mehr macht Neues über Lebende und jeden Austausch größer.',
  'Bytes per broadcast': 'Bytes pro Rundruf',
  'How many bytes each user broadcast carries.': 'Wie viele Bytes jeder Rundruf eines Benutzers trägt.',
  alive: 'lebt',
  Join: 'Dazuholen',
  'These nodes start and know only the one; if they run already, they get in touch with it.':
    'Diese Knoten starten und kennen nur den einen; laufen sie schon, melden sie sich bei ihm.',
  Leave: 'Gehen lassen',
  'These nodes say that they go, then stop. Nobody takes them for dead.':
    'Diese Knoten sagen, dass sie gehen, und halten an. Keiner hält sie für tot.',
  'SWIM as memberlist runs it, with members that leave told from members that fail, user events, and the failed sought again.':
    'SWIM, wie memberlist es ausführt, mit Unterschied zwischen Gegangenen und Ausgefallenen, mit Ereignissen für Benutzer, und Ausgefallene werden wieder gesucht.',
  'Reconnect interval': 'Suchen alle',
  'How often the failed are sought. Shorter heals a long split sooner.':
    'Wie oft Ausgefallene gesucht werden. Kürzer heilt eine lange Trennung früher.',
  'Reconnect timeout': 'Suchen höchstens',
  'After how long the failed are given up and forgotten.':
    'Nach welcher Zeit Ausgefallene aufgegeben und vergessen werden.',
  'Tombstone timeout': 'Frist der Grabsteine',
  'After how long those who left are forgotten. Shorter may let an old message bring one back.':
    'Nach welcher Zeit Gegangene vergessen werden. Kürzer kann eine alte Nachricht jemanden zurückbringen lassen.',
  'Force leave': 'Für gegangen erklären',
  'An operator at the second declares that the first, which crashed, have left; with “prune”, all forget them.':
    'Jemand erklärt beim zweiten, dass die ersten, die ausgefallen sind, gegangen sind; mit „prune“ vergessen alle sie.',
  'Serf pools in datacenters (zones), joined by a WAN pool of servers; a catalog says which services run where, and any agent can be asked.':
    'Serf-Gruppen in Rechenzentren (Zonen), verbunden durch eine WAN-Gruppe von Servern; ein Verzeichnis sagt, welche Dienste wo laufen, und jeder Agent kann gefragt werden.',
  Servers: 'Server',
  'How many agents of each datacenter, the first, are servers: they hold the catalog and form the WAN pool. More outlive more crashes; without most of them nothing can be registered.':
    'Wie viele Agenten jedes Rechenzentrums, die ersten, Server sind: Sie führen das Verzeichnis und bilden die WAN-Gruppe. Mehr überstehen mehr Ausfälle; ohne die meisten kann nichts eingetragen werden.',
  Services: 'Dienste',
  'How many services there are; node n runs number (n - 1) mod this + 1.':
    'Wie viele Dienste es gibt; Knoten n betreibt Nummer (n - 1) mod diese Zahl + 1.',
  there: 'dort',
  Ask: 'Fragen',
  'Each of these nodes finds out where that service runs, in its own zone or another.':
    'Jeder dieser Knoten findet heraus, wo dieser Dienst läuft, in seiner Zone oder einer anderen.',
  server: 'Server',
  client: 'Client',
  'Full mesh': 'Jeder mit jedem',
  'Everybody knows everybody.': 'Alle kennen alle.',
  'Each node knows the two beside it.': 'Jeder Knoten kennt die beiden neben sich.',
  Line: 'Linie',
  'A ring that is cut open: news crawls from end to end.':
    'Ein aufgeschnittener Ring: Neues kriecht von einem Ende zum anderen.',
  Star: 'Stern',
  'Everybody knows node 1 and nobody else.': 'Alle kennen Knoten 1 und sonst keinen.',
  Grid: 'Gitter',
  'Each node knows those above, below, left and right.':
    'Jeder Knoten kennt die über, unter, links und rechts von sich.',
  Tree: 'Baum',
  'Each node knows its parent and its two children.': 'Jeder Knoten kennt seinen Elternknoten und seine zwei Kinder.',
  Random: 'Zufällig',
  'Each node picks a few others at random; both ends know each other.':
    'Jeder Knoten wählt zufällig einige andere; beide Enden kennen einander.',
  'By hand': 'Von Hand',
  'Neighbor lists written out, node by node.': 'Ausgeschriebene Listen von Nachbarn, Knoten für Knoten.',
  Events: 'Ereignisse',
  'Timers fired and messages arrived.': 'Abgelaufene Wecker und angekommene Nachrichten.',
  'Messages sent': 'Verschickte Nachrichten',
  'Messages sent, of every kind.': 'Verschickte Nachrichten jeder Art.',
  'Bytes sent': 'Verschickte Bytes',
  'Bytes sent, headers included.': 'Verschickte Bytes, mit Kopfzeilen.',
  'Bytes per node and second': 'Bytes pro Knoten und Sekunde',
  'Bytes sent per node and simulated second.': 'Verschickte Bytes pro Knoten und simulierter Sekunde.',
  'Messages lost': 'Verlorene Nachrichten',
  'Messages lost on the way.': 'Unterwegs verlorene Nachrichten.',
  'Messages that reached nobody': 'Nachrichten, die keinen erreichten',
  'Messages that found the target down or no road open.': 'Nachrichten, deren Ziel tot oder abgeschnitten war.',
  'Update messages per node': 'Nachrichten mit Neuem pro Knoten',
  "Messages that tell an update, per node: Demers' m.":
    'Nachrichten, die eine Neuigkeit tragen, pro Knoten: das m von Demers.',
  'Redundant share of messages': 'Anteil überflüssiger Nachrichten',
  'Of the messages that told an update and arrived, the share that told nothing new.':
    'Von den angekommenen Nachrichten mit einer Neuigkeit der Anteil, der nichts Neues sagte.',
  'How often a node is told': 'Wie oft es ein Knoten hört',
  'Messages that told an update and arrived, per node.': 'Angekommene Nachrichten mit einer Neuigkeit, pro Knoten.',
  'Deepest inbox': 'Vollster Posteingang',
  'The most messages that ever waited at one node; 0 while handling takes no time.':
    'So viele Nachrichten warteten höchstens bei einem Knoten; 0, solange Bearbeiten keine Zeit braucht.',
  'Share that knows in the end': 'Anteil, der es am Ende weiß',
  'Living nodes that know, on average over the updates.':
    'Lebende Knoten, die es wissen, im Mittel über die Neuigkeiten.',
  'Share that never hears (residue)': 'Anteil, der es nie hört (Rest)',
  "Living nodes that do not know: 1 − informed, Demers' s.":
    'Lebende Knoten, die es nicht wissen: 1 − informiert, das s von Demers.',
  'Mean delay until a node hears': 'Mittlere Zeit, bis ein Knoten es hört',
  "From the writing of an update to a node's first hearing, on average.":
    'Vom Schreiben einer Neuigkeit bis zum ersten Hören eines Knotens, im Mittel.',
  'Mean delay, each needed message counted': 'Mittlere Zeit, jede nötige Nachricht gezählt',
  "The same, each needed message counted: Demers' printed t_ave of Table 1.":
    'Dasselbe, jede nötige Nachricht gezählt: das t_ave in Tabelle 1 von Demers.',
  'Delay until the last node hears': 'Zeit, bis der letzte es hört',
  "From the writing of an update to its last first hearing: Demers' t_last.":
    'Vom Schreiben einer Neuigkeit bis zum letzten ersten Hören: das t_last von Demers.',
  'Time until all know': 'Zeit, bis alle es wissen',
  'Until every living node had every update for good; nothing if that never came.':
    'Bis jeder lebende Knoten jede Neuigkeit endgültig hatte; nichts, wenn das nie kam.',
  'Crash until the first notices': 'Ausfall, bis der erste es merkt',
  'From a crash to the first that takes the node for dead, on average.':
    'Vom Ausfall bis zum ersten, der den Knoten für tot hält, im Mittel.',
  'Crash until half notice': 'Ausfall, bis die Hälfte es merkt',
  'The same, until half of the living do.': 'Dasselbe, bis die Hälfte der Lebenden es tut.',
  'Crash until all notice': 'Ausfall, bis alle es merken',
  'The same, until all of the living do; nothing if one never did.':
    'Dasselbe, bis alle Lebenden es tun; nichts, wenn einer es nie tat.',
  'Living nodes taken for dead': 'Lebende, die als tot galten',
  'Living nodes that some living node took for dead.': 'Lebende Knoten, die ein lebender Knoten für tot hielt.',
  'False verdicts of death': 'Falsche Todesurteile',
  'How often a living node came to take a living one for dead.':
    'Wie oft ein lebender Knoten einen lebenden für tot hielt.',
  'Mean staleness in the end': 'Mittleres Alter am Ende',
  'How long what a living node holds of a writer has been out of date, 0 if it is not, on average over both.':
    'Wie lange das, was ein lebender Knoten von einem Schreiber hat, schon veraltet ist, 0 wenn gar nicht, im Mittel über beide.',
  'Crash until all accept queries again': 'Absturz, bis wieder alle Anfragen annehmen',
  'Crash until the first suspicion': 'Absturz bis zum ersten Verdacht',
  'Crash until the first takeover': 'Absturz bis zur ersten Übernahme',
  'Crash until the first verdict': 'Absturz bis zum ersten Urteil',
  'From the first crash until a node has taken the place of another.':
    'Vom ersten Absturz, bis ein Knoten den Platz eines anderen übernommen hat.',
  'From the first crash until no living node refuses its clients any more; nothing if none did.':
    'Vom ersten Absturz, bis kein lebender Knoten seine Clients mehr abweist; nichts, wenn es keiner tat.',
  'From the first crash until somebody suspects a crashed node.':
    'Vom ersten Absturz, bis jemand einen abgestürzten Knoten verdächtigt.',
  'From the first crash until somebody takes a crashed node for dead.':
    'Vom ersten Absturz, bis jemand einen abgestürzten Knoten für tot hält.',
  'How long a message travels.': 'Wie lange eine Nachricht unterwegs ist.',
  'Pings per node and second': 'Pings je Knoten und Sekunde',
  'Pings sent per node and simulated second.': 'Gesendete Pings je Knoten und simulierter Sekunde.',
  slots: 'Slots',
  'Migration barrier': 'Grenze für den Wechsel',
  'A master that has more replicas than this gives one to a master that has lost its last.':
    'Ein Master mit mehr Repliken als so vielen gibt eine an einen ab, der seine letzte verloren hat.',
  'Of how many of a hundred nodes each ping and pong tells, but of three at least. Who is suspected is always in it.':
    'Von wie vielen von hundert Knoten jeder Ping und jeder Pong erzählt, mindestens aber von dreien. Wer verdächtigt wird, steht immer darin.',
  Version: 'Version',
  'Staleness in the end, 95th percentile': 'Alter am Ende, 95. Perzentil',
  'The same: nineteen of twenty pairs of living node and writer are no staler.':
    'Dasselbe: Neunzehn von zwanzig Paaren aus lebendem Knoten und Schreiber sind nicht älter.',
  'Worst staleness in the end': 'Höchstes Alter am Ende',
  'The same: the stalest pair of living node and writer.':
    'Dasselbe: das älteste Paar aus lebendem Knoten und Schreiber.',
  'Pieces that found no room': 'Teile ohne Platz',
  'Pieces of messages that a node had no room to keep for later.':
    'Teile von Nachrichten, für die ein Knoten keinen Platz zum Aufheben hatte.',
  'Longest time at one link': 'Längste Zeit auf einer Leitung',
  "The longest that a message took through one node's link.":
    'So lange brauchte eine Nachricht höchstens durch die Leitung eines Knotens.',
  'Nodes up in the end': 'Lebende Knoten am Ende',
  'Nodes that are up at the end.': 'Knoten, die am Ende laufen.',
  'Simulated time': 'Simulierte Zeit',
  'Simulated time at the end.': 'Simulierte Zeit am Ende.',
  'Your own program': 'Dein eigenes Programm',
  'Every node runs the same small Python program, which you write.':
    'Jeder Knoten führt dasselbe kleine Python-Programm aus, und du schreibst es.',
  'How often on_tick() is called.': 'Wie oft on_tick() aufgerufen wird.',
  'something that may be new': 'etwas, das neu sein kann',
  'anything else': 'alles andere',
  'Read anew': 'Neu ablesen',
  'Each of these nodes reads this number instead of its own; without one, any from 0 to 999.':
    'Jeder dieser Knoten liest diese Zahl statt der eigenen ab; ohne Angabe irgendeine von 0 bis 999.',
  'Push-sum': 'Push-Sum',
  'Nodes find the average of all their readings by giving half of what they have to each other (Kempe et al. 2003).':
    'Knoten finden den Mittelwert aller Messwerte, indem sie einander die Hälfte dessen geben, was sie haben (Kempe u. a. 2003).',
  'estimate still moves': 'Schätzung bewegt sich noch',
  'estimate stands still': 'Schätzung steht still',
  Digits: 'Stellen',
  'A node has found the average when three messages in a row leave so many digits as they are. More take longer in proportion.':
    'Ein Knoten hat den Mittelwert gefunden, wenn drei Nachrichten hintereinander so viele Stellen unverändert lassen. Mehr Stellen dauern entsprechend länger.',
  Cube: 'Würfel',
  'A grid of three dimensions: also those before and behind.':
    'Ein Gitter mit drei Dimensionen: auch die davor und dahinter.',
  'Imperfect grid': 'Unvollkommenes Gitter',
  'A grid where each node also picks one other at random; both ends know each other.':
    'Ein Gitter, in dem jeder Knoten noch einen zufälligen anderen wählt; beide kennen einander.',
  'Imperfect cube': 'Unvollkommener Würfel',
  'The same of a cube.': 'Dasselbe mit einem Würfel.',
  rounds: 'Runden',
  seconds: 'Sekunden',
  'rounds or seconds': 'Runden oder Sekunden',
  'You: #': 'Du: #',
  'Node # went down': 'Knoten # ist ausgefallen',
  'Node # went down by its own fault: #': 'Knoten # ist durch eigenen Fehler ausgefallen: #',
  'Node # has left': 'Knoten # hat sich verabschiedet',
  'Node # started, and knows only node #': 'Knoten # ist gestartet und kennt nur Knoten #',
  'Node # started again with what its disk holds': 'Knoten # ist neu gestartet, mit dem, was auf seiner Platte steht',
  'Node # started again with an empty disk': 'Knoten # ist mit leerer Platte neu gestartet',
  'Node # no longer remembers the deletion #': 'Knoten # erinnert sich nicht mehr an die Löschung #',
  'Node # says: #': 'Knoten # sagt: #',
  'MOVED # to node #': 'MOVED # zu Knoten #',
  'Slot # is served here: the client has its answer': 'Slot # wird hier bedient: Der Client hat seine Antwort',
  'CLUSTERDOWN The cluster is down: #': 'CLUSTERDOWN The cluster is down: #',
  'CLUSTERDOWN Hash slot not served: its master is dead, and nobody has taken over':
    'CLUSTERDOWN Hash slot not served: Sein Master ist tot, und niemand hat übernommen',
  '# of # masters answer this node, and it takes more than half to replace one':
    'Nur # von # Mastern antworten diesem Knoten, und um einen zu ersetzen, braucht es mehr als die Hälfte',
  'it was away, and first listens who has its slots now': 'Er war weg und hört erst einmal, wer seine Slots jetzt hat',
  'some slots have no living master': 'Manche Slots haben keinen lebenden Master',
  'ERR You should send CLUSTER FAILOVER to a replica: this is a master, and has nobody to take over from':
    'ERR You should send CLUSTER FAILOVER to a replica: Das hier ist ein Master, er hat niemanden abzulösen',
  "ERR Master is down or failed, please use CLUSTER FAILOVER FORCE: it can't say what it wrote last":
    'ERR Master is down or failed, please use CLUSTER FAILOVER FORCE: Er kann nicht sagen, was er zuletzt geschrieben hat',
  'ERR Slot is already busy: some of these slots are its own':
    'ERR Slot is already busy: Manche dieser Slots hat er selbst',
  'ERR Please use SETSLOT only with masters: a replica copies slots, and serves none':
    'ERR Please use SETSLOT only with masters: Eine Replik kopiert Slots und bedient keine',
  'ERR Unknown node: this one has never met it, or has forgotten it':
    'ERR Unknown node: Dieser hier ist ihm nie begegnet oder hat ihn vergessen',
  "ERR I tried hard but I can't forget myself... The others can":
    "ERR I tried hard but I can't forget myself... Die anderen können es",
  "ERR Can't forget my master! This replica copies from it": "ERR Can't forget my master! Diese Replik kopiert von ihm",
  'Node # answers its clients again': 'Knoten # antwortet seinen Clients wieder',
  'Node # refuses its clients': 'Knoten # weist seine Clients ab',
  'Node # takes over # #–# from node #, by # votes of #': 'Knoten # übernimmt # #–# von Knoten #, mit # Stimmen von #',
  'A client asks node # for a key at #': 'Ein Client fragt Knoten # nach einem Schlüssel auf Platz #',
  'Node # takes over from node #, by # votes of #': 'Knoten # übernimmt von Knoten #, mit # Stimmen von #',
  '#, and the first to say so': '#, als Erster',
  'Node # #: its own finding': 'Knoten # #: selbst bemerkt',
  'Node # #: node # said so': 'Knoten # #: das sagte Knoten #',
  'has forgotten node #': 'hat Knoten # vergessen',
  'takes node # for alive': 'hält Knoten # für lebendig',
  'suspects node #': 'verdächtigt Knoten #',
  'takes node # for #': 'hält Knoten # für #',
  'knows that node # has left': 'weiß, dass Knoten # gegangen ist',
  'Node # wrote #': 'Knoten # hat # geschrieben',
  'Node # heard # from node #': 'Knoten # hat # von Knoten # gehört',
  'Node # got # from node # by anti-entropy': 'Knoten # hat # von Knoten # bekommen, durch Anti-Entropie',
  '# from node # to node # #': '# von Knoten # an Knoten #: #',
  'told something new': 'etwas Neues',
  'told nothing new': 'nichts Neues',
  arrived: 'angekommen',
  'was lost': 'verloren gegangen',
  'found nobody: the node is down': 'niemand da, der Knoten ist aus',
  'found no open road': 'kein offener Weg',
  'was turned away': 'abgewiesen',
  '# must be #, not “#”.': '#: Hier muss # stehen, nicht „#“.',
  '# Did you mean “#”?': '# Meintest du „#“?',
  '# can only be set before a run starts; begin a new run with it.':
    '# lässt sich nur vor einem Lauf einstellen; beginne damit einen neuen.',
  'Random neighbors must be from 1 to # for # nodes, not #.': 'Zufällige Nachbarn: von 1 bis # bei # Knoten, nicht #.',
  'There is no topology “#”; there are #.': 'Eine Topologie „#“ gibt es nicht; es gibt #.',
  'The neighbor lists name node #; nodes are numbered 1 to #.':
    'Die Nachbarlisten nennen Knoten #; die Knoten haben die Nummern 1 bis #.',
  'Node # has two neighbor lists; write one.': 'Knoten # hat zwei Nachbarlisten; schreib nur eine.',
  'Node # cannot be its own neighbor.': 'Knoten # kann nicht sein eigener Nachbar sein.',
  'The topology “#” does not read; write for example “ring”, “random 4” or “lists 1:2,3 2:1 3:1”.':
    'Die Topologie „#“ ist nicht zu lesen; schreib etwa „ring“, „random 4“ oder „lists 1:2,3 2:1 3:1“.',
  'Heartbeats to everybody are for up to # nodes, not #.':
    'Herzschläge an alle sind für höchstens # Knoten, nicht für #.',
  'In a Redis Cluster everybody is connected with everybody: it is for up to # nodes here, not #.':
    'In einem Redis Cluster ist jeder mit jedem verbunden: Hier ist er für höchstens # Knoten, nicht für #.',
  'Fanout must be from 1 to # with # nodes, not #.': 'Fanout: von 1 bis # bei # Knoten, nicht #.',
  "SWIM's members all know each other: it runs on the topology mesh only.":
    'Bei SWIM kennen sich alle Mitglieder: Es läuft nur auf der Topologie mesh.',
  'Full views of more than # members do not fit into memory.':
    'Vollständige Listen von mehr als # Mitgliedern passen nicht in den Speicher.',
  'This must be at least 1ms, or 0ms to take it from the profile.':
    'Hier muss mindestens 1ms stehen, oder 0ms, um den Wert des Profils zu nehmen.',
  '# replicas of # entries each are too many to begin with; take fewer nodes or keys.':
    '# Kopien mit je # Einträgen sind zu viele für den Anfang; nimm weniger Knoten oder Schlüssel.',
  'Merkle branching to the power of depth must be at most 2^20, not #.':
    'Merkle-Verzweigung hoch Tiefe darf höchstens 2^20 sein, nicht #.',
  'Under a round clock contacts take no time; for this, begin a new run with the clock “timers”.':
    'Unter der Rundenuhr brauchen Kontakte keine Zeit; beginne dafür einen neuen Lauf mit der Uhr „timers“.',
  'This took too long, and was called off.': 'Das dauerte zu lange und wurde abgebrochen.',
  'The engine broke down at this, and was started again.':
    'Daran ist die Maschine gescheitert; sie wurde neu gestartet.',
  dead: 'tot',
  unreachable: 'unerreichbar',
  'Everybody tells of everybody: for up to # nodes, not #.':
    'Jeder erzählt von jedem: für höchstens # Knoten, nicht für #.',
  "Cassandra's gossip tells everybody of everybody: it is for up to # nodes here, not #.":
    'In Cassandra erzählt jeder von jedem: Hier ist es für höchstens # Knoten, nicht für #.',
  'In Dynamo every node knows every other: it is for up to # nodes here, not #.':
    'In Dynamo kennt jeder Knoten jeden: Hier ist es für höchstens # Knoten, nicht für #.',
  down: 'ausgefallen',
  failed: 'ausgefallen',
  'The page runs # to # nodes, not #; the command line runs more.':
    'Die Seite spielt # bis # Knoten, nicht #; die Kommandozeile kann mehr.',
  'one of #': 'eines von #',
  'a whole number from # to #': 'eine ganze Zahl von # bis #',
  'true or false': 'true oder false (ja oder nein)',
  'a share from # to #': 'ein Anteil von # bis #',
  'a time from # to #, such as # or #': 'eine Zeit von # bis #, etwa # oder #',
  'a delay up to #, such as #, #, exp(#) or lognormal(#,#)':
    'eine Verzögerung bis #, etwa #, #, exp(#) oder lognormal(#,#)',
  Meet: 'Kennenlernen',
  'CLUSTER MEET: these nodes ask the other to take them in. Who does not run is started first, as a new node.':
    'CLUSTER MEET: Diese Knoten bitten den anderen, sie aufzunehmen. Wer nicht läuft, wird zuerst gestartet, als neuer Knoten.',
  Forget: 'Vergessen',
  'CLUSTER FORGET: the others strike these nodes off their lists. Give it at all others within a minute, or gossip brings them back.':
    'CLUSTER FORGET: Die anderen streichen diese Knoten von ihren Listen. Gib es bei allen innerhalb einer Minute ein, sonst bringt der Tratsch sie zurück.',
  'Take over': 'Übernehmen',
  "CLUSTER FAILOVER: this replica changes places with its master, without loss. With “force” it does not wait for the master's word.":
    'CLUSTER FAILOVER: Diese Replik tauscht ohne Verlust den Platz mit ihrem Master. Mit „force“ wartet sie nicht auf dessen Wort.',
  'Move slots here': 'Slots hierher holen',
  "This master takes over these slots, such as 0-99, or a hundred of another's, at a new epoch; then everybody hears of it.":
    'Dieser Master übernimmt diese Slots, etwa 0-99, oder hundert von einem anderen, in einer neuen Epoche; dann erfahren es alle.',
  'Get a key': 'Schlüssel holen',
  'A client asks this node for a key, or for “lunch”. Who does not serve its slot says MOVED and to whom, and the client goes there.':
    'Ein Client fragt diesen Knoten nach einem Schlüssel, oder nach „lunch“. Wer dessen Slot nicht bedient, sagt MOVED und wohin, und der Client geht dorthin.',
  'Node timeout': 'Wartezeit auf Knoten',
  'How long a node may be silent before the others suspect it. Shorter finds crashes sooner, and costs more pings.':
    'Wie lange ein Knoten schweigen darf, bevor die anderen ihn verdächtigen. Kürzer findet Abstürze früher und kostet mehr Pings.',
  Masters: 'Master',
  'How many nodes, the first ones, serve keys; the rest are their replicas. More than there are nodes counts as all. 0: as many as have the wished number of replicas.':
    'Wie viele Knoten, die ersten, Schlüssel bedienen; der Rest sind ihre Repliken. Mehr als es Knoten gibt heißt: alle. 0: so viele, dass jeder die gewünschten Repliken hat.',
  Replicas: 'Repliken',
  'How many replicas each master has, unless the number of masters is given.':
    'Wie viele Repliken jeder Master hat, wenn die Zahl der Master nicht angegeben ist.',
  'Validity of replicas': 'Gültigkeit der Repliken',
  'Gossip in a ping': 'Gossip im Ping',
  'A replica that has not heard from its master for so many timeouts, and 10 s, does not stand for election. 0: it always does.':
    'Eine Replik, die so viele Wartezeiten und 10 s lang nichts von ihrem Master gehört hat, stellt sich nicht zur Wahl. 0: immer.',
  'No failover': 'Keine Übernahme',
  'Replicas take over only by order.': 'Repliken übernehmen nur auf Anweisung.',
  'All slots or none': 'Alle Slots oder keiner',
  'Whether every node refuses its clients as long as any slot has no living master.':
    'Ob jeder Knoten seine Clients abweist, solange ein Slot keinen lebenden Master hat.',
  'Masters serve shares of the keys. A majority of them says who has failed, and elects a replica to take over.':
    'Master bedienen je einen Teil der Schlüssel. Ihre Mehrheit sagt, wer ausgefallen ist, und wählt eine Replik als Nachfolgerin.',
  'masters, who serve slots': 'Master, die Slots bedienen',
  replicas: 'Repliken',
  'masters without slots': 'Master ohne Slots',
  "Shopping carts that can always be written. Nodes gossip who belongs to the ring; who keeps a cart follows from that. (Amazon's DynamoDB is another system, without gossip.)":
    'Einkaufswagen, in die man immer etwas legen kann. Die Knoten erzählen sich, wer zum Ring gehört; daraus folgt, wer welchen Wagen aufbewahrt. (Amazons DynamoDB ist ein anderes System, ohne Gossip.)',
  'N: copies': 'N: Kopien',
  'How many nodes are to have each key: the first ones on the way around the ring.':
    'Wie viele Knoten jeden Schlüssel haben sollen: die ersten auf dem Weg um den Ring.',
  'R: answers to a read': 'R: Antworten beim Lesen',
  'How many of the N must answer before a customer sees the cart; more than N counts as N. With R + W > N, somebody who reads has met what was written.':
    'Wie viele der N antworten müssen, bevor ein Kunde den Wagen sieht; mehr als N zählt als N. Ist R + W > N, trifft jedes Lesen auf das zuletzt Geschriebene.',
  'W: answers to a write': 'W: Antworten beim Schreiben',
  'How many of the N must have written it down before a customer is told that it is done; more than N counts as N.':
    'Wie viele der N es aufgeschrieben haben müssen, bevor der Kunde hört, dass es erledigt ist; mehr als N zählt als N.',
  'Tokens per node': 'Token pro Knoten',
  'At how many places of the ring each node stands. More share the keys more evenly.':
    'An wie vielen Stellen des Rings jeder Knoten steht. Mehr verteilen die Schlüssel gleichmäßiger.',
  'How many nodes, the first ones, all know from the start. Without any, nodes that were started apart may never hear of each other.':
    'Wie viele Knoten, die ersten, alle von Anfang an kennen. Ohne sie hören Knoten, die getrennt gestartet wurden, vielleicht nie voneinander.',
  'Time between exchanges': 'Zeit zwischen Abgleichen',
  'How often each node compares with one other, chosen at random, who belongs to the ring.':
    'Wie oft jeder Knoten mit einem zufälligen anderen abgleicht, wer zum Ring gehört.',
  'After how long without an answer a node takes another for unreachable, and asks the next on the ring instead.':
    'Wie lange ein Knoten auf Antwort wartet, bevor er den anderen für unerreichbar hält und den nächsten auf dem Ring fragt.',
  'Time between retries': 'Zeit zwischen neuen Versuchen',
  'How often a node asks again those that did not answer, and hands over what it has kept for others.':
    'Wie oft ein Knoten die noch einmal fragt, die nicht geantwortet haben, und übergibt, was er für andere aufbewahrt.',
  'Time between comparisons': 'Zeit zwischen Vergleichen',
  'How often a node compares one range of its keys with another node that has them, by Merkle tree.':
    'Wie oft ein Knoten einen Bereich seiner Schlüssel mit einem anderen vergleicht, der ihn auch hat, per Merkle-Baum.',
  'How many requests each node gets from customers every second, to a thousand carts. Only who is asked finds out who is down.':
    'Wie viele Anfragen jeder Knoten pro Sekunde von Kunden bekommt, für tausend Wagen. Nur wer gefragt wird, merkt, wer ausgefallen ist.',
  'Look into the cart': 'In den Wagen schauen',
  'A customer asks this node what is in the shopping cart, “lunch” unless another is named.':
    'Ein Kunde fragt diesen Knoten, was im Einkaufswagen liegt; im Wagen „lunch“, wenn kein anderer genannt ist.',
  'Put into the cart': 'In den Wagen legen',
  'A customer of this node puts something into the shopping cart. That is never refused, as long as anybody can write it down.':
    'Ein Kunde dieses Knotens legt etwas in den Einkaufswagen. Das wird nie abgelehnt, solange es jemand aufschreiben kann.',
  'Take out of the cart': 'Aus dem Wagen nehmen',
  'A customer of this node takes something out again. If somebody else changes the cart meanwhile, it may come back.':
    'Ein Kunde dieses Knotens nimmt etwas wieder heraus. Ändert inzwischen jemand anderes den Wagen, kann es zurückkommen.',
  'An operator takes these nodes into the ring, through the other. They get the carts that are theirs now.':
    'Ein Administrator nimmt diese Knoten über den anderen in den Ring auf. Sie bekommen die Wagen, die jetzt ihre sind.',
  'An operator takes these nodes out of the ring. They hand over their carts, then stop.':
    'Ein Administrator nimmt diese Knoten aus dem Ring. Sie übergeben ihre Wagen und hören dann auf.',
  'Take out of the ring': 'Aus dem Ring nehmen',
  'An operator says at another node that these will not come back. Others get their carts. Without this, a crash changes nothing in the ring.':
    'Ein Administrator sagt einem anderen Knoten, dass diese nicht wiederkommen. Andere bekommen ihre Wagen. Ohne das ändert ein Ausfall nichts am Ring.',
  'keeps the cart “lunch”': 'hat den Wagen „lunch“',
  'keeps it for another': 'hat ihn für einen anderen',
  'Gossiped heartbeats': 'Getratschte Herzschläge',
  'Each node counts its heartbeats and gossips the highest counts that it has heard; whose count stands still is taken for dead.':
    'Jeder Knoten zählt seine Herzschläge und erzählt die höchsten Zählerstände weiter, die er gehört hat; wessen Zähler stehen bleibt, gilt als tot.',
  'After how long without a higher count a node is taken for dead. Counts take detours: too short, and the living seem dead.':
    'Nach welcher Zeit ohne höheren Zählerstand ein Knoten als tot gilt. Zählerstände machen Umwege: Ist die Zeit zu kurz, scheinen Lebende tot.',
  'Threshold of φ': 'Schwelle für φ',
  'Each second every node compares with another what it knows of all; who is silent for improbably long counts as down.':
    'Jede Sekunde vergleicht jeder Knoten mit einem anderen, was er von allen weiß; wer unwahrscheinlich lange schweigt, gilt als ausgefallen.',
  'Who has a key?': 'Wer hat einen Schlüssel?',
  'This node says who has the copies of a key, or of “lunch”, as far as it knows, and when it last heard of them.':
    'Dieser Knoten sagt, wer die Kopien eines Schlüssels hat, oder von „lunch“, soweit er weiß, und wann er zuletzt von ihnen gehört hat.',
  'These nodes start with that one as their only seed, and take over a share of the keys. If they run already, it becomes their seed.':
    'Diese Knoten starten mit jenem als einzigem Seed und übernehmen einen Teil der Schlüssel. Laufen sie schon, wird er ihr Seed.',
  'These nodes say that they stop, then they do, as before an upgrade. They keep their keys.':
    'Diese Knoten sagen, dass sie aufhören, und tun es dann, wie vor einem Update. Ihre Schlüssel behalten sie.',
  'These nodes hand over their keys and leave for good. It takes a minute.':
    'Diese Knoten übergeben ihre Schlüssel und gehen für immer. Das dauert eine Minute.',
  'Remove node': 'Knoten entfernen',
  'The other declares that these nodes, which are down, are no longer members; the rest take over their keys.':
    'Der andere erklärt, dass diese ausgefallenen Knoten keine Mitglieder mehr sind; die übrigen übernehmen ihre Schlüssel.',
  'seeds, whom new nodes ask': 'Seeds, die von Neuen gefragt werden',
  'other members': 'andere Mitglieder',
  'nodes that take over their share': 'Knoten, die ihren Teil übernehmen',
  'How improbable a silence must be before a node is taken for down. 8 comes to 18.4 times the mean gap between its heartbeats, 12 to 27.6.':
    'Wie unwahrscheinlich eine Stille sein muss, bis ein Knoten als ausgefallen gilt. 8 ist das 18,4-Fache des mittleren Abstands seiner Herzschläge, 12 das 27,6-Fache.',
  'First interval': 'Erster Abstand',
  "What a node takes for the gap between another's heartbeats as long as it has seen only one.":
    'Was ein Knoten für den Abstand der Herzschläge eines anderen hält, solange er nur einen gesehen hat.',
  'Longest interval': 'Längster Abstand',
  'Longer gaps are not counted. In large clusters heartbeats take detours: if all gaps count, crashes are noticed later.':
    'Längere Abstände zählen nicht. In großen Clustern machen Herzschläge Umwege: Zählen alle Abstände, werden Ausfälle später bemerkt.',
  'Longest pause': 'Längste Pause',
  'Who has stood still for longer, as in a garbage collection, takes nobody for down for as long: the others were not silent, it was deaf.':
    'Wer länger stillgestanden hat, etwa beim Aufräumen des Speichers, hält ebenso lange niemanden für ausgefallen: Nicht die anderen waren still, er war taub.',
  "How many nodes, the first ones, stand in everybody's list of seeds: new nodes ask them, and all gossip with them now and then.":
    'Wie viele Knoten, die ersten, bei allen in der Liste der Seeds stehen: Neue fragen sie, und alle tratschen ab und zu mit ihnen.',
  'At how many places of the ring a node begins a range of keys that it has. More share the keys more evenly.':
    'An wie vielen Stellen des Rings ein Bereich von Schlüsseln beginnt, die ein Knoten hat. Mehr verteilen die Schlüssel gleichmäßiger.',
  'Ring delay': 'Wartezeit am Ring',
  'How long a node waits before it joins, leaves or removes another, so that all have heard of it; who was removed is ignored for twice as long.':
    'Wie lange ein Knoten wartet, bevor er dazukommt, geht oder einen anderen entfernt, damit alle davon gehört haben; Entfernte werden doppelt so lange ignoriert.',
  'How long a node that is stopped in good order goes on, so that its word reaches all.':
    'Wie lange ein Knoten, der geordnet aufhört, noch weiterläuft, damit sein Wort alle erreicht.',
  Seeds: 'Seeds',
  Tokens: 'Tokens',
  Goodbye: 'Abschied',
  Drain: 'Leeren und stoppen',
  Decommission: 'Außer Dienst stellen',
  Assassinate: 'Für tot erklären',
  'timeout: whose count stands still for so long is dead. Else φ decides, from the rhythm so far: normal fits heartbeats that come directly, exponential those that take detours.':
    'timeout: Wessen Zähler so lange stehen bleibt, ist tot. Sonst entscheidet φ nach dem bisherigen Rhythmus: normal passt zu direkten Herzschlägen, exponential zu solchen, die Umwege machen.',
  'With φ: how unlikely it must be that a higher count still comes. 1: one in ten; 8: one in a hundred million.':
    'Mit φ: wie unwahrscheinlich es sein muss, dass noch ein höherer Zählerstand kommt. 1: eins zu zehn; 8: eins zu hundert Millionen.',
  'Put into the cart “#”: #': 'In den Wagen „#“ gelegt: #',
  'Taken out of the cart “#”: #': 'Aus dem Wagen „#“ genommen: #',
  'The cart “#” holds #': 'Im Wagen „#“ liegt: #',
  'The cart “#” holds #: all of # versions': 'Im Wagen „#“ liegt: #; alles aus # Versionen',
  'Too few nodes have answered for the cart “#”: #': 'Für den Wagen „#“ haben zu wenige Knoten geantwortet: #',
  'The shop has no “#”. It has #.': 'Der Laden hat kein „#“. Er hat #.',
  'All have the ring, which says who owns which keys; one node changes it, once all have seen it. News travel by trees that mend themselves.':
    'Alle haben den Ring; er sagt, wem welche Schlüssel gehören. Ein Knoten ändert ihn, sobald alle ihn gesehen haben. Neuigkeiten laufen über Bäume, die sich selbst reparieren.',
  'In Riak everybody is connected with everybody: it is for up to # nodes here, not #.':
    'In Riak ist jeder mit jedem verbunden: Hier ist es für höchstens # Knoten, nicht für #.',
  Partitions: 'Partitionen',
  Spacing: 'Abstand',
  Read: 'Lesen',
  'Into how many equal parts the ring of keys is cut. That is chosen when a cluster begins: some ten for each node that it may come to have.':
    'In wie viele gleiche Teile der Ring der Schlüssel zerlegt ist. Das steht fest, wenn ein Cluster entsteht: etwa zehn für jeden Knoten, den er einmal haben mag.',
  'How many of the N must answer before a client is told; more than N counts as N. With R + W > N, who reads has met what was written.':
    'Wie viele der N antworten müssen, bevor ein Client etwas erfährt; mehr als N zählt als N. Ist R + W > N, trifft jedes Lesen auf das zuletzt Geschriebene.',
  'Of so many neighboring partitions each is to belong to another node, so that copies lie apart.':
    'Von so vielen benachbarten Partitionen soll jede einem anderen Knoten gehören, damit Kopien getrennt liegen.',
  'How many copies of the ring a node may push in ten seconds. What it has to say beyond that, it keeps to itself.':
    'Wie oft ein Knoten in zehn Sekunden den Ring verschicken darf. Was er darüber hinaus zu sagen hat, behält er für sich.',
  'Time between reports': 'Zeit zwischen Meldungen',
  'How often a node says to all that it serves requests. After a cut has healed, it may take so long until others send it some again.':
    'Wie oft ein Knoten allen sagt, dass er Anfragen annimmt. Nach einer Trennung kann es so lange dauern, bis er wieder welche bekommt.',
  'Tick time': 'Tick-Zeit',
  'How long a machine must be silent until its connections count as broken: a quarter more or less. If only the process ends, all know at once.':
    'Wie lange eine Maschine schweigen muss, bis ihre Verbindungen als tot gelten, ein Viertel mehr oder weniger. Endet nur der Prozess, wissen es alle sofort.',
  'Rest before handoff': 'Ruhe vor der Rückgabe',
  'Transfers at a time': 'Übergaben zugleich',
  'How many partitions a node hands over at the same time, when the ring changes.':
    'Wie viele Partitionen ein Knoten gleichzeitig übergibt, wenn sich der Ring ändert.',
  'How often a node compares one partition with one of the others that have copies of it.':
    'Wie oft ein Knoten eine Partition mit einem der anderen vergleicht, die Kopien davon haben.',
  'A client writes something under a key, “lunch” unless another is named; this node sends it to all who have the key. The latest write counts.':
    'Ein Client schreibt etwas unter einen Schlüssel, „lunch“, wenn kein anderer genannt ist; dieser Knoten schickt es an alle, die den Schlüssel haben. Das zuletzt Geschriebene zählt.',
  'These nodes compare their keys with all who have the same ones, by Merkle trees, and both take what they lack.':
    'Diese Knoten vergleichen ihre Schlüssel mit allen, die dieselben haben, per Merkle-Baum, und beide nehmen, was ihnen fehlt.',
  'How many nodes have each key.': 'Wie viele Knoten jeden Schlüssel haben.',
  Consistency: 'Konsistenz',
  'How many of them must answer a client: one, a quorum (more than half), or all. After a quorum has written, every quorum reads it.':
    'Wie viele davon einem Client antworten müssen: einer, ein Quorum (mehr als die Hälfte) oder alle. Was ein Quorum geschrieben hat, liest jedes Quorum.',
  'Cannot achieve consistency level #: # replicas are up, and # must answer':
    'Cannot achieve consistency level #: # Kopien sind erreichbar, und # müssen antworten',
  'Operation timed out: # of # replicas have answered': 'Operation timed out: # von # Kopien haben geantwortet',
  Copies: 'Kopien',
  Repair: 'Reparieren',
  'Store something': 'Etwas speichern',
  'A client of this node stores something under a key, “lunch” unless another is named. It replaces what the client has read there; what it has not seen stays beside it.':
    'Ein Client dieses Knotens speichert etwas unter einem Schlüssel, „lunch“, wenn kein anderer genannt ist. Es ersetzt, was der Client dort gelesen hat; was er nicht gesehen hat, bleibt daneben stehen.',
  'A client of this node reads what is stored under a key.':
    'Ein Client dieses Knotens liest, was unter einem Schlüssel gespeichert ist.',
  'Plan to join': 'Beitritt planen',
  'These nodes get to know the cluster, through the other. They have no keys until the plan begins.':
    'Diese Knoten lernen über den anderen den Cluster kennen. Schlüssel haben sie erst, wenn der Plan beginnt.',
  'Plan to leave': 'Abschied planen',
  'These nodes are to hand over their keys and go, once the plan begins.':
    'Diese Knoten sollen ihre Schlüssel übergeben und gehen, sobald der Plan beginnt.',
  'Plan to remove': 'Entfernen planen',
  'These nodes will not come back. Once the plan begins, others take over their keys, from the copies that are left.':
    'Diese Knoten kommen nicht wieder. Sobald der Plan beginnt, übernehmen andere ihre Schlüssel, aus den Kopien, die es noch gibt.',
  'Begin the plan': 'Plan beginnen',
  'All that was planned begins at once. For that, every member must have seen the ring: one that has crashed holds it up, until it is marked down.':
    'Alles Geplante beginnt zugleich. Dafür müssen alle Mitglieder den Ring gesehen haben: Ein ausgefallenes hält das auf, bis es als ausgefallen vermerkt ist.',
  'Mark as down': 'Als ausgefallen vermerken',
  'The others need not wait for these nodes any more before the ring changes. They keep their keys, and are let in again when they are back.':
    'Die anderen müssen nicht mehr auf diese Knoten warten, bevor sich der Ring ändert. Sie behalten ihre Schlüssel und dürfen wieder herein, wenn sie zurück sind.',
  'decides who owns what': 'entscheidet, wem was gehört',
  'nodes that join or leave': 'Knoten, die kommen oder gehen',
  'What and where stand behind “item” and “#”, as in “put 2 item pizza # lunch”.':
    'Was und wohin steht hinter „item“ und „#“, wie in „put 2 item pizza # lunch“.',
  'Stored under “#”: #': 'Unter „#“ gespeichert: #',
  'Under “#” is: #': 'Unter „#“ steht: #',
  'Under “#” are # siblings: #': 'Unter „#“ stehen # Werte nebeneinander: #',
  'Nothing is stored under “#”': 'Unter „#“ ist nichts gespeichert',
  'Too few nodes are up for “#”': 'Für „#“ laufen zu wenige Knoten',
  'No answer about “#” within a minute': 'Nach einer Minute keine Antwort zu „#“',
  'Planned: node # is to leave. Nothing happens until the plan begins.':
    'Geplant: Knoten # soll gehen. Es passiert nichts, bis der Plan beginnt.',
  'Planned: node # is to be removed. Nothing happens until the plan begins.':
    'Geplant: Knoten # soll entfernt werden. Es passiert nichts, bis der Plan beginnt.',
  'The plan begins: # of # partitions move.': 'Der Plan beginnt: # von # Partitionen ziehen um.',
  'Not yet: these nodes have not seen the ring: #.': 'Noch nicht: Diese Knoten haben den Ring nicht gesehen: #.',
  'Nothing is planned.': 'Es ist nichts geplant.',
  'Node # decides about the ring, and is down.': 'Knoten # entscheidet über den Ring und ist ausgefallen.',
  'This node does not decide about the ring.': 'Dieser Knoten entscheidet nicht über den Ring.',
  'Node # is no member of the cluster.': 'Knoten # ist kein Mitglied des Clusters.',
  'Node # decides about the ring: mark it as down first, and another will.':
    'Knoten # entscheidet über den Ring: Vermerke ihn erst als ausgefallen, dann entscheidet ein anderer.',
  'Node # is already leaving.': 'Knoten # geht schon.',
  'This is the only member.': 'Das ist das einzige Mitglied.',
  'Node # is up.': 'Knoten # läuft.',
  'This node is a member of a cluster already.': 'Dieser Knoten gehört schon zu einem Cluster.',
  'a name or an address': 'ein Name oder eine Adresse',
  'for joining only': 'nur zum Beitreten',
  'for leaving only': 'nur zum Verlassen',
  'for coming back only': 'nur zum Zurückkommen',
  'for healing a split only': 'nur zum Heilen einer Spaltung',
  'for members with a new address only': 'nur für Mitglieder mit neuer Adresse',
  'for sending notifications, not for gossip': 'für Benachrichtigungen, nicht für Gossip',
  'for the ring, not for gossip': 'für den Ring, nicht für Gossip',
  'for clients, not for gossip': 'für Clients, nicht für Gossip',
  'for moving replicas only': 'nur für den Umzug von Repliken',
  'for finding faults only': 'nur zur Fehlersuche',
  'a secret, not read': 'ein Geheimnis, nicht gelesen',
  'connections open at once here': 'Verbindungen stehen hier sofort',
  'encryption takes no time here': 'Verschlüsseln kostet hier keine Zeit',
  'inboxes do not fill in a calm cluster': 'in einem ruhigen Cluster laufen keine Eingänge voll',
  'nothing is compressed here': 'hier wird nichts komprimiert',
  'here all compress as LZW does': 'hier komprimieren alle wie LZW',
  '#: no release of # has it yet, only #.': '#: Das hat noch keine Version von #, nur #.',
  'This is TOML, which none of these programs reads: write a block as name { … } or name: instead of [name].':
    'Das ist TOML, was keines dieser Programme liest: Schreibe einen Block als name { … } oder name: statt [name].',
  'disks do not fail here': 'hier versagen keine Platten',
  'nobody orders a failover here': 'hier ordnet niemand eine Übernahme an',
  'Consul’s pool between datacenters': 'Consuls Pool zwischen Rechenzentren',
  'Line # does not read as #.': 'Zeile # ist kein #.',
  'The text ends too early.': 'Der Text hört zu früh auf.',
  'it belongs to #': 'es gehört zu #',
  'Line # cannot be read: #.': 'Zeile # ist nicht zu lesen: #.',
  '# What could be read counts.': '# Was zu lesen war, zählt.',
  'the engine takes # only; # was taken': 'hier geht nur #; es gilt #',
  'YAML takes no tabs at the beginning of a line: write blanks':
    'YAML mag am Anfang einer Zeile keine Tabulatoren, nur Leerzeichen',
  'This text has # bytes. Paste only the part about gossip.':
    'Dieser Text hat # Bytes. Füge nur den Teil über Gossip ein.',
  'Nothing in this text is about gossip. Paste for example #.':
    'In diesem Text geht es nirgends um Gossip. Füge zum Beispiel dies ein: #.',
  'Consul’s gossip_lan, Alertmanager’s --cluster flags, MetalLB’s MEMBERLIST_ variables, the memberlist block of Mimir, Loki or Tempo, a redis.conf or a cassandra.yaml':
    'Consuls gossip_lan, Alertmanagers --cluster-Flags, MetalLBs MEMBERLIST_-Variablen, den Block memberlist von Mimir, Loki oder Tempo, eine redis.conf oder eine cassandra.yaml',
  '“#” is no length of time, such as 500ms or 1m30s': '„#“ ist keine Dauer wie 500ms oder 1m30s',
  'a simulation with 0 would say nothing; the product’s own value was taken':
    'mit 0 sagte eine Simulation nichts; es gilt der übliche Wert',
  'the engine takes # only; the product’s own value was taken': 'hier geht nur #; es gilt der übliche Wert',
  '#: a probe’s timeout (#) is not below its interval (#). memberlist gives a probe up after one interval, so whoever is asked to try as well answers too late.':
    '#: Die Wartezeit einer Probe (#) ist nicht kürzer als ihr Abstand (#). memberlist gibt eine Probe nach einem Abstand auf; wer es auch versuchen soll, antwortet also zu spät.',
};
