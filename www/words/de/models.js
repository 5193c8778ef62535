/** Engine text about the models of real systems: their settings, messages and corrections. */
export default {
  'This run was written for an older model of TCP and of its protocol, so its results may differ now. Loss and partitions delay TCP messages; to block only UDP, use “block-udp all”.':
    'Dieser Lauf wurde für ein älteres TCP-Modell und ein älteres Modell seines Protokolls geschrieben, daher können seine Ergebnisse jetzt abweichen. Paketverlust und Partitionen verzögern TCP-Nachrichten; „block-udp all“ blockiert nur UDP.',
  'The model was corrected: a paused node now handles commands and closed connections only when it resumes.':
    'Das Modell wurde korrigiert: Ein angehaltener Knoten verarbeitet Befehle und geschlossene Verbindungen jetzt erst, wenn er weiterläuft.',
  'Can you coordinate a write?': 'Kannst du einen Schreibvorgang koordinieren?',
  'I can coordinate it.': 'Ich kann ihn koordinieren.',
  'I am coordinating it.': 'Ich koordiniere ihn.',
  'Handshake with node # timed out.': 'Zeitüberschreitung beim Handshake mit Knoten #.',
  'Join through node # failed, will retry.': 'Der Beitritt über Knoten # ist gescheitert und wird wiederholt.',
  'The Redis model was corrected: a new node now adopts gossiped failure flags, and a MEET can be repeated.':
    'Das Redis-Modell wurde korrigiert: Ein neuer Knoten übernimmt jetzt Ausfallmarkierungen aus dem Gossip, und ein MEET lässt sich wiederholen.',
  'Manual failover timed out.': 'Zeitüberschreitung beim manuellen Failover.',
  'No other node is in the ring, so this node cannot be decommissioned.':
    'Kein anderer Knoten ist im Ring, daher kann dieser nicht außer Dienst gestellt werden.',
  'Not enough live nodes to maintain the replication factor (RF = #, N = #). Add “force” to decommission anyway.':
    'Zu wenige Knoten für den Replikationsfaktor (RF = #, N = #). Mit „force“ geht der Knoten trotzdem.',
  'The commands were corrected: in “read 1 -5” and “inject 1 -5”, -5 is now the value. For a range, write 1-5.':
    'Die Befehle wurden korrigiert: In „read 1 -5“ und „inject 1 -5“ ist -5 jetzt der Wert. Schreibe für einen Bereich 1-5.',
  'The Riak model was corrected: quorums now count vnodes, and a read that times out still repairs.':
    'Das Riak-Modell wurde korrigiert: Quoren zählen jetzt Vnodes, und ein Lesevorgang repariert auch nach einem Timeout.',
  'The Riak model was corrected: a forwarded write now looks for a coordinator that responds.':
    'Das Riak-Modell wurde korrigiert: Ein weitergeleiteter Schreibvorgang sucht jetzt einen Koordinator, der antwortet.',
  'The Valkey model was corrected: 8.1 now allows a second vote, and retries a lost election at once.':
    'Das Valkey-Modell wurde korrigiert: 8.1 erlaubt jetzt eine zweite Stimme und wiederholt eine verlorene Wahl sofort.',
  "The Valkey model was corrected: in #, a replica no longer repeats its primary's FAIL message.":
    'Das Valkey-Modell wurde korrigiert: In # wiederholt eine Replik die FAIL-Nachricht zu ihrem Primary nicht mehr.',
  'The Valkey model was corrected: a node that restarts empty is now marked FAIL at once.':
    'Das Valkey-Modell wurde korrigiert: Ein Knoten, der leer neu startet, wird jetzt sofort als FAIL markiert.',
  'The Redis model was corrected: a replica without a link to its master now refuses a plain failover.':
    'Das Redis-Modell wurde korrigiert: Ohne Verbindung zum Master wird ein einfaches Failover jetzt abgelehnt.',
  'The Redis model was corrected: a manual failover no longer resets the election timer.':
    'Das Redis-Modell wurde korrigiert: Ein manuelles Failover setzt den Wahl-Timer nicht mehr zurück.',
  'The Cassandra model was corrected: a decommission that leaves fewer nodes than replicas needs “force”.':
    'Das Cassandra-Modell wurde korrigiert: Bleiben nach einer Stilllegung weniger Knoten als Replikate, ist „force“ nötig.',
  'The Cassandra model was corrected: a node now keeps asking for a newer schema until it has it.':
    'Das Cassandra-Modell wurde korrigiert: Ein Knoten fordert ein neueres Schema jetzt so lange an, bis er es hat.',
  'The Cassandra model was corrected: a joining node now waits for gossip to settle, refuses clients, and stops if another node is joining or leaving.':
    'Das Cassandra-Modell wurde korrigiert: Ein beitretender Knoten wartet jetzt, bis sich der Gossip beruhigt hat, weist Clients ab und beendet sich, wenn gerade ein anderer beitritt oder austritt.',
  'Streaming from node # has failed. Once it is reachable, an operator must run “nodetool bootstrap resume”. The simulation does that for you.':
    'Das Streaming von Knoten # ist fehlgeschlagen. Sobald er erreichbar ist, muss jemand „nodetool bootstrap resume“ ausführen. Die Simulation übernimmt das.',
  'This node was decommissioned and will not rejoin the ring. Use “join” or “restart … empty” to bootstrap it again. Real Cassandra also offers cassandra.override_decommission':
    'Dieser Knoten wurde stillgelegt und tritt dem Ring nicht wieder bei. „join“ oder „restart … empty“ beginnt einen neuen Bootstrap. Das echte Cassandra bietet außerdem cassandra.override_decommission',
  'The Cassandra model was corrected: a decommissioned node no longer rejoins when it is restarted.':
    'Das Cassandra-Modell wurde korrigiert: Ein stillgelegter Knoten tritt nach einem Neustart nicht mehr bei.',
  'The Redis model was corrected: without full coverage, clients are now redirected to a failed master.':
    'Das Redis-Modell wurde korrigiert: Ohne volle Abdeckung werden Clients jetzt zu einem ausgefallenen Master umgeleitet.',
  'Unable to bootstrap: node # must hand over a token range, but is down':
    'Kein Bootstrap möglich: Knoten # muss einen Token-Bereich übergeben, ist aber ausgefallen',
  'This node is still joining, and accepts no clients yet.':
    'Dieser Knoten tritt noch bei und nimmt noch keine Clients an.',
  'Unable to bootstrap while node # is joining. Restart this node once that node has finished or is removed':
    'Kein Bootstrap möglich, solange Knoten # beitritt. Diesen Knoten neu starten, sobald jener fertig oder entfernt ist',
  'Unable to bootstrap while node # is leaving. Restart this node once that node has finished or is removed':
    'Kein Bootstrap möglich, solange Knoten # austritt. Diesen Knoten neu starten, sobald jener fertig oder entfernt ist',
  'The memberlist model was corrected: a starting node now contacts every join address.':
    'Das memberlist-Modell wurde korrigiert: Ein startender Knoten kontaktiert jetzt jede Beitrittsadresse.',
  "The OR-set was corrected: a node's writes after its 1,000th no longer replace another node's.":
    'Das OR-Set wurde korrigiert: Ab dem 1001. Schreibvorgang ersetzt ein Knoten keine fremden Werte mehr.',
  'The heartbeat model was corrected: a node now monitors the nodes that send heartbeats to it.':
    'Das Heartbeat-Modell wurde korrigiert: Ein Knoten überwacht jetzt die Knoten, die ihm Heartbeats senden.',
  "The TCP model was corrected: the simulator's queue limit no longer closes connections.":
    'Das TCP-Modell wurde korrigiert: Die Warteschlangengrenze des Simulators schließt keine Verbindungen mehr.',
  'The Valkey model was corrected: a replica now forgets its last election when it gets a new primary.':
    'Das Valkey-Modell wurde korrigiert: Ein Replikat vergisst jetzt seine letzte Wahl, wenn es einen neuen Primary bekommt.',
  'The Consul model was corrected: servers now forward a registration any number of times.':
    'Das Consul-Modell wurde korrigiert: Server leiten eine Registrierung jetzt beliebig oft weiter.',
  'The Redis model was corrected: since 7.2, and in Valkey, a FORGET now spreads by gossip.':
    'Das Redis-Modell wurde korrigiert: Ab 7.2 und in Valkey verbreitet sich ein FORGET jetzt per Gossip.',
  'The Redis model was corrected: a node no longer pings a peer whose address it has lost.':
    'Das Redis-Modell wurde korrigiert: Ein Knoten pingt keinen Knoten mehr an, dessen Adresse er verloren hat.',
  'The Consul model was corrected: an agent that has left no longer rejoins from its snapshot.':
    'Das Consul-Modell wurde korrigiert: Ein ausgetretener Agent tritt nicht mehr über seinen Snapshot wieder bei.',
  'The Consul model was corrected: each lookup now gets its own reply, or fails if its server stays silent.':
    'Das Consul-Modell wurde korrigiert: Jede Suche erhält jetzt ihre eigene Antwort oder scheitert, wenn ihr Server schweigt.',
  'The Consul model was corrected: an agent now refuses to force out a member that it does not know.':
    'Das Consul-Modell wurde korrigiert: Ein Agent weigert sich jetzt, ein ihm unbekanntes Mitglied für gegangen zu erklären.',
  "No node found with name '#'": 'Kein Knoten namens „#“ gefunden',
  'a number from # to #': 'eine Zahl von # bis #',
  'Name length': 'Namenslänge',
  'The length of a node name in bytes. Every ping carries two names.':
    'Die Länge eines Knotennamens in Bytes. Jeder Ping enthält zwei Namen.',
  'Label length': 'Label-Länge',
  'The length of the cluster label in bytes. Every packet starts with the label.':
    'Die Länge des Cluster-Labels in Bytes. Jedes Paket beginnt damit.',
  Encryption: 'Verschlüsselung',
  'Encrypts gossip with a shared key, which adds 29 bytes to every packet.':
    'Verschlüsselt Gossip mit einem gemeinsamen Schlüssel. Jedes Paket wird 29 Bytes größer.',
  Transport: 'Transport',
  'Compresses push-pull messages with LZW. Longer member lists compress better.':
    'Komprimiert Push/Pull-Nachrichten mit LZW. Längere Mitgliederlisten schrumpfen stärker.',
  'WAN probe interval': 'WAN-Prüfintervall',
  'WAN probe timeout': 'WAN-Prüf-Timeout',
  'WAN suspicion multiplier': 'WAN-Verdachtsfaktor',
  'WAN gossip interval': 'WAN-Gossip-Intervall',
  'WAN fanout': 'WAN-Fanout',
  'WAN retransmit multiplier': 'WAN-Wiederholungsfaktor',
  'Applies only to the WAN pool, which connects the servers of all datacenters.':
    'Gilt nur für den WAN-Pool, der die Server aller Rechenzentren verbindet.',
  'Raft multiplier': 'Raft-Faktor',
  "Raft's heartbeat and election timeout in seconds. Lower values replace a failed leader sooner.":
    'Heartbeat- und Wahl-Timeout von Raft in Sekunden. Kleinere Werte ersetzen einen ausgefallenen Leader früher.',
  'Remove dead servers': 'Tote Server entfernen',
  'Autopilot removes failed servers, so they no longer count toward the quorum.':
    'Autopilot entfernt ausgefallene Server, sodass sie nicht mehr zum Quorum zählen.',
  'heartbeat ack': 'Heartbeat-Bestätigung',
  'vote request': 'Stimmanfrage',
  Term: 'Amtszeit',
  'Vote granted': 'Stimme erteilt',
  'Ping interval': 'Ping-Intervall',
  'A node is pinged once its last pong is this old. 0 means half the node timeout.':
    'Ein Knoten wird angepingt, sobald sein letzter Pong so alt ist. 0 bedeutet das halbe Knoten-Timeout.',
  'Redis 7.2 gossips FORGET and adds 48 bytes to each ping. Valkey 8.1 staggers simultaneous elections, 9.0 redials dead nodes less often, and 9.1 lets the best replica start its election immediately.':
    'Redis 7.2 verbreitet FORGET und sendet 48 Bytes mehr pro Ping. Valkey 8.1 staffelt gleichzeitige Wahlen, 9.0 wählt tote Knoten seltener an, und in 9.1 startet das beste Replikat seine Wahl sofort.',
  'The last resort: removes these nodes even if they are alive. The node that runs the command stops answering gossip for 34 s.':
    'Das letzte Mittel: entfernt diese Knoten, auch wenn sie laufen. Der ausführende Knoten beantwortet 34 s lang keinen Gossip.',
  'A fallback partition hands its data back after being idle for one to two times this long.':
    'Eine Ersatzpartition gibt ihre Daten zurück, wenn sie ein- bis zweimal so lange ungenutzt war.',
};
