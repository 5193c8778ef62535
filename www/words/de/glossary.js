export default {
  title: 'Glossar',
  terms: {
    gossip: {
      term: 'Gossip-Protokoll',
      definition: 'Jeder Knoten tauscht regelmäßig Informationen mit wenigen zufällig gewählten Knoten aus.',
    },
    node: { term: 'Knoten', definition: 'Ein Prozess im Cluster.' },
    update: { term: 'Update', definition: 'Ein neuer Wert, den ein Knoten schreibt und die anderen erfahren sollen.' },
    round: { term: 'Runde', definition: 'Ein Gossip-Intervall, in dem jeder Knoten einmal an der Reihe ist.' },
    seed: { term: 'Seed', definition: 'Die Zahl, die jede zufällige Wahl in einem Lauf festlegt.' },
    branch: {
      term: 'Zweig',
      definition: 'Ein alternativer Verlauf, der entsteht, wenn du zurückspulst und etwas anderes tust.',
    },
    run: { term: 'Lauf', definition: 'Eine Simulation, bestimmt durch Protokoll, Einstellungen, Seed und Aktionen.' },
    runDigest: {
      term: 'Digest eines Laufs',
      definition: 'Ein Hash über den Zustand eines Laufs, der zeigt, ob eine Wiederholung übereinstimmt.',
    },
    stage: { term: 'Bühne', definition: 'Der Bereich der Seite, der die Knoten und ihre Nachrichten zeigt.' },
    workbench: {
      term: 'Werkbank',
      definition: 'Die Bereiche rund um die Bühne mit allen Einstellungen, den Ansichten und einer Zeitachse.',
    },
    opening: { term: 'Einstieg', definition: 'Die geführte Übung mit vier Knoten, mit der die Seite beginnt.' },
    freePlay: {
      term: 'freier Modus',
      definition: 'Eigene Versuche an einem Cluster, außerhalb von Einstieg und Lektionen.',
    },
    verdict: {
      term: 'Urteil',
      definition: 'Die Entscheidung eines Knotens, dass ein anderer tot ist.',
      forms: 'Urteil, Urteile',
    },
    testVerdict: {
      term: 'Urteil eines Tests',
      definition: 'In „Was wäre…“ und beim Bewerten das Ergebnis eines Tests.',
    },
    rumorMongering: {
      term: 'Rumor Mongering',
      definition: 'Knoten leiten ein neues Update, das Gerücht, eine Zeit lang weiter und hören dann auf.',
      forms: 'Gerücht, Gerüchte, Rumor Mongering',
    },
    antiEntropy: {
      term: 'Anti-Entropie',
      definition: 'Je zwei Knoten vergleichen regelmäßig ihre Daten und beheben Unterschiede.',
      forms: 'Anti-Entropie',
    },
    convergence: {
      term: 'Konvergenz',
      definition: 'Alle laufenden Knoten erreichen denselben Zustand.',
      forms: 'Konvergenz, konvergier*',
    },
    eventualConsistency: {
      term: 'Eventual Consistency',
      definition: 'Replikate können zeitweise abweichen, konvergieren aber, sobald keine Updates mehr kommen.',
      forms: 'Eventual Consistency, eventually consistent',
    },
    staleRead: {
      term: 'veralteter Lesezugriff',
      definition: 'Ein Lesezugriff verpasst einen Schreibzugriff, der schon vor Beginn des Lesens bestätigt war.',
      forms: 'veralteter Lesezugriff, veraltete Lesezugriffe',
    },
    epidemic: {
      term: 'epidemisches Protokoll',
      definition: 'Ein Protokoll, in dem sich Updates wie eine Infektion ausbreiten.',
    },
    exponentialGrowth: {
      term: 'exponentielles Wachstum',
      definition: 'Die Zahl der informierten Knoten vervielfacht sich pro Runde, bis die meisten das Update haben.',
    },
    logN: {
      term: 'O(log N)',
      definition: 'Jede Verzehnfachung des Clusters kostet etwa gleich viele zusätzliche Runden.',
      forms: 'O(log N)',
    },
    singlePointOfFailure: {
      term: 'Single Point of Failure',
      definition: 'Eine Komponente, deren Ausfall das ganze System stoppt.',
      forms: 'Single Point of Failure',
    },
    redundancy: {
      term: 'Redundanz',
      definition: 'Ein Update nimmt mehrere Wege, sodass der Verlust eines Weges selten schadet.',
    },
    push: { term: 'Push', definition: 'Ein Knoten sendet seine Updates an einen anderen.', forms: 'Push' },
    pull: { term: 'Pull', definition: 'Ein Knoten fragt einen anderen nach Updates.', forms: 'Pull' },
    pushPull: {
      term: 'Push-Pull',
      definition: 'Zwei Knoten tauschen Updates in beide Richtungen aus.',
      forms: 'Push-Pull',
    },
    fanout: {
      term: 'Fanout',
      definition: 'Die Zahl der Knoten, die ein Knoten in einer Runde kontaktiert, wenn er sendet.',
      forms: 'Fanout',
    },
    topology: {
      term: 'Topologie',
      definition: 'Die Verbindungen, die festlegen, welche Knoten einander erreichen.',
      forms: 'Topologie',
    },
    partition: {
      term: 'Netzwerkpartition',
      definition: 'Ein Netzwerkfehler, der den Cluster in getrennte Gruppen teilt.',
      forms: 'Partition, Partitionen, Netzwerkpartition',
    },
    membership: {
      term: 'Mitgliedschaft',
      definition: 'Die Liste der Cluster-Knoten samt Status, die jeder Knoten führt.',
      forms: 'Mitgliedschaft, Mitgliederliste*',
    },
    failureDetector: {
      term: 'Fehlerdetektor',
      definition: 'Der Teil eines Protokolls, der entscheidet, wann ein stummer Knoten als tot gilt.',
      forms: 'Fehlerdetektor*',
    },
    heartbeat: {
      term: 'Heartbeat',
      definition: 'Ein regelmäßiges Signal, das zeigt, dass ein Knoten noch läuft.',
      forms: 'Heartbeat, Heartbeats',
    },
    falsePositive: {
      term: 'Fehlalarm',
      definition: 'Ein laufender Knoten wird fälschlich für tot erklärt.',
      forms: 'Fehlalarm*',
    },
    indirectProbe: {
      term: 'indirekte Probe (ping-req)',
      definition: 'Ein Knoten bittet andere, einen Knoten anzupingen, der nicht geantwortet hat.',
      forms: 'indirekte Probe, indirekte Proben, Ping-Req, Ping-Reqs',
    },
    incarnation: {
      term: 'Inkarnationsnummer',
      definition: 'Ein Zähler, den ein Knoten erhöht, um einen Verdacht gegen sich zu widerlegen.',
      forms: 'Inkarnation*',
    },
    phiAccrual: {
      term: 'Phi Accrual',
      definition: 'Ein Fehlerdetektor, dessen Verdachtswert φ steigt, je länger ein Heartbeat ausbleibt.',
      forms: 'Phi Accrual, φ',
    },
    digest: {
      term: 'Digest',
      definition: 'Eine kurze Übersicht der Versionen eines Knotens, die statt der Daten gesendet wird.',
      forms: 'Digest, Digests',
    },
    merkleTree: {
      term: 'Merkle-Baum',
      definition: 'Ein Baum aus Hashes, mit dem zwei Knoten Unterschiede finden, ohne alle Daten zu senden.',
      forms: 'Merkle-Baum, Merkle-Bäume',
    },
    crdt: {
      term: 'CRDT',
      definition: 'Ein konfliktfreier replizierter Datentyp: Kopien ergeben in jeder Reihenfolge dasselbe.',
      forms: 'CRDT, CRDTs',
    },
    lastWriterWins: {
      term: 'Last Writer Wins',
      definition: 'Eine Regel, die nur den Wert mit dem spätesten Zeitstempel behält.',
      forms: 'Last Writer Wins',
    },
    tombstone: {
      term: 'Tombstone',
      definition: 'Ein Löschvermerk, der verhindert, dass der gelöschte Wert zurückkehrt.',
      forms: 'Tombstone, Tombstones',
    },
    checksum: {
      term: 'Prüfsumme',
      definition: 'Ein aus der Nachricht berechneter Wert, an dem der Empfänger Fehler erkennt.',
      forms: 'Prüfsumme*',
    },
    gossipStorm: {
      term: 'Gossip-Sturm',
      definition: 'Überlast erzeugt Fehlalarme, die zu mehr Gossip und mehr Überlast führen.',
      forms: 'Gossip-Sturm',
    },
    consistentHashing: {
      term: 'konsistentes Hashing',
      definition:
        'Schlüssel und Knoten liegen auf einem Ring; ein Schlüssel gehört den nächsten Knoten im Uhrzeigersinn.',
      forms: 'konsistentes Hashing',
    },
    quorum: {
      term: 'Quorum',
      definition: 'Die Mindestzahl an Knoten, die antworten müssen, damit eine Operation gelingt.',
      forms: 'Quorum, Schreibquorum, Lesequorum',
    },
    hintedHandoff: {
      term: 'Hinted Handoff',
      definition:
        'Ein anderer Knoten speichert Schreibzugriffe (Hints) für ein ausgefallenes Replikat und liefert sie nach.',
      forms: 'Hinted Handoff, Handoff, Hints',
    },
    vectorClock: {
      term: 'Vektoruhr',
      definition: 'Ein Zähler pro Schreiber, an dem man erkennt, ob zwei Versionen im Konflikt stehen.',
      forms: 'Vektoruhr*',
    },
    eagerLazyPush: {
      term: 'Eager und Lazy Push',
      definition: 'Eager-Verbindungen tragen das Update selbst; Lazy-Verbindungen kündigen es nur an.',
      forms: 'eager, lazy',
    },
    failover: {
      term: 'Failover',
      definition: 'Ein Replikat wird befördert und ersetzt einen ausgefallenen Master.',
      forms: 'Failover, Failovers',
    },
    epoch: {
      term: 'Epoche',
      definition: 'Ein Zähler, der Wahlen ordnet. Jeder Master stimmt pro Epoche höchstens einmal ab.',
      forms: 'Epoche, Epochen',
    },
    pfail: {
      term: 'PFAIL und FAIL',
      definition: 'In Redis ist PFAIL der Verdacht eines Knotens. Stimmt die Mehrheit der Master zu, wird daraus FAIL.',
      forms: 'PFAIL, FAIL',
    },
    serviceDiscovery: {
      term: 'Service Discovery',
      definition: 'Die Suche nach den Knoten, auf denen ein Dienst gerade fehlerfrei läuft.',
      forms: 'Service Discovery',
    },
    failureDomain: {
      term: 'Ausfalldomäne',
      definition: 'Eine Gruppe von Rechnern, die gemeinsam ausfallen können, etwa ein Rack oder eine Zone.',
      forms: 'Ausfalldomäne*',
    },
    ping: {
      term: 'Ping',
      definition: 'Eine kurze Nachricht, die fragt, ob ein Knoten noch läuft.',
      forms: 'Ping, Pings, pingt, pingen, anpingen, anzupingen',
    },
    ack: {
      term: 'Ack',
      definition: 'Die Antwort, die einen Ping oder eine andere Nachricht bestätigt.',
      forms: 'Ack, Acks',
    },
    probe: {
      term: 'Probe',
      definition: 'Ein Knoten prüft einen anderen: Er pingt ihn an und wartet auf das Ack.',
      forms: 'Probe, Proben',
    },
    suspicion: {
      term: 'Verdacht',
      definition: 'Die Vermutung, dass ein stummer Knoten abgestürzt ist. Als tot gilt er noch nicht.',
      forms: 'Verdacht, verdächtig*',
    },
    suspicionTimeout: {
      term: 'Verdachts-Timeout',
      definition: 'Die Zeit, in der ein verdächtigter Knoten widersprechen kann, bevor er als tot gilt.',
      forms: 'Verdachts-Timeout, Verdachts-Timer',
    },
    refutation: {
      term: 'Widerspruch',
      definition: 'Die Meldung eines verdächtigten Knotens, dass er lebt. Sie hebt den Verdacht auf.',
      forms: 'Widerspruch, widerspricht, widersprechen, widerleg*',
    },
    seedNode: {
      term: 'Seed-Knoten',
      definition: 'Ein gewöhnlicher Knoten, über dessen Adresse neue oder neu gestartete Knoten beitreten.',
      forms: 'Seed-Knoten',
    },
    piggybacking: {
      term: 'Piggybacking',
      definition: 'Updates reisen huckepack auf Nachrichten, die ohnehin gesendet werden, etwa Pings und Acks.',
      forms: 'Piggybacking, huckepack',
    },
    swim: {
      term: 'SWIM',
      definition: 'Ein Mitgliedschaftsprotokoll: Knoten erkennen Abstürze mit Pings und melden sie per Gossip.',
      forms: 'SWIM',
    },
    memberlist: {
      term: 'memberlist',
      definition: 'HashiCorps Implementierung von SWIM, die Consul verwendet.',
      forms: 'memberlist',
    },
    replica: {
      term: 'Replikat',
      definition:
        'Ein Knoten mit einer Kopie bestimmter Daten. In Redis kopiert er einen Master und kann ihn ersetzen.',
      forms: 'Replik, Repliken, Replikat*',
    },
    master: {
      term: 'Master',
      definition:
        'Der Knoten, dessen Daten andere kopieren: der zentrale Server oder in Redis der Besitzer eines Shards.',
      forms: 'Master, Masters, Mastern',
    },
    shard: {
      term: 'Shard',
      definition: 'Ein Teil der Schlüssel samt den Knoten, die ihn speichern.',
      forms: 'Shard, Shards',
    },
    hash: {
      term: 'Hash',
      definition: 'Ein kurzer, aus Daten berechneter Wert. Andere Daten ergeben fast immer einen anderen Hash.',
      forms: 'Hash, Hashes, hasht',
    },
    preferenceList: {
      term: 'Präferenzliste',
      definition: 'Die Knoten, die einen Schlüssel speichern können: die nächsten im Ring, ab der Stelle seines Hashs.',
      forms: 'Präferenzliste*',
    },
    raft: {
      term: 'Raft',
      definition:
        'Ein Protokoll, mit dem sich Server einigen: Eine Änderung gilt, sobald die Mehrheit sie gespeichert hat.',
      forms: 'Raft',
    },
    rollout: {
      term: 'Rollout',
      definition:
        'Ein Rolling Restart: Die Knoten starten nacheinander neu, meist um eine neue Version zu installieren.',
      forms: 'Rollout, Rollouts',
    },
    garbageCollection: {
      term: 'Garbage Collection',
      definition: 'Das automatische Aufräumen von Speicher, das ein Programm sekundenlang anhalten kann.',
      forms: 'Garbage Collection',
    },
    logScale: {
      term: 'logarithmische Skala',
      definition: 'Eine Achse, auf der gleiche Abstände gleiche Faktoren bedeuten, etwa 1, 10, 100.',
      forms: 'logarithmisch*',
    },
    leader: {
      term: 'Leader',
      definition: 'Der eine Server, den die anderen gewählt haben, um über Änderungen zu entscheiden.',
      forms: 'Leader',
    },
    plumtree: {
      term: 'Plumtree',
      definition: 'Ein Broadcast-Protokoll, das Updates entlang eines Baums sendet und ihn per Gossip repariert.',
      forms: 'Plumtree',
    },
    consul: {
      term: 'Consul',
      definition: 'Ein Dienstverzeichnis: Es sagt Programmen, auf welchen Knoten ein Dienst fehlerfrei läuft.',
      forms: 'Consul',
    },
    redis: {
      term: 'Redis',
      definition: 'Ein Key-Value-Speicher im Arbeitsspeicher. Ein Cluster verteilt die Schlüssel auf mehrere Master.',
      forms: 'Redis',
    },
    dynamo: {
      term: 'Dynamo',
      definition: 'Amazons Key-Value-Speicher von 2007, der auch bei Ausfällen Schreibzugriffe annimmt.',
      forms: 'Dynamo',
    },
    cassandra: {
      term: 'Cassandra',
      definition: 'Eine verteilte Datenbank, deren Knoten Heartbeats per Gossip teilen und Ausfälle selbst erkennen.',
      forms: 'Cassandra',
    },
    riak: {
      term: 'Riak',
      definition: 'Ein verteilter Key-Value-Speicher nach dem Vorbild von Dynamo.',
      forms: 'Riak, Riaks',
    },
    claimant: {
      term: 'Claimant',
      definition: 'Der eine Riak-Knoten, der Änderungen am Ring plant und in Kraft setzt.',
    },
    slot: {
      term: 'Slot',
      definition: 'Einer der 16.384 Teile, in denen Redis seine Schlüssel auf die Master verteilt.',
    },
    serf: {
      term: 'Serf',
      definition:
        'HashiCorps Schicht über SWIM, die Benutzerereignisse ergänzt und ausgefallene Knoten erneut kontaktiert.',
    },
    lifeguard: {
      term: 'Lifeguard',
      definition: 'Erweiterungen von SWIM, mit denen ein langsamer Knoten gesunde seltener für tot erklärt.',
    },
  },
};
