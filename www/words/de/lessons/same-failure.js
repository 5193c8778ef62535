export default {
  name: 'Fehlerdetektoren im Vergleich',
  goal: 'Vergleichen, wie fünf echte Systeme Ausfälle erkennen, und Tempo gegen Fehlalarme abwägen.',
  setup:
    'In einem Cluster mit 30 Knoten verlieren drei den Strom, und ein vierter pausiert 10 s. Ein Consul-Knoten ' +
    'prüft jede Sekunde einen anderen; Redis, Cassandra und Riak warten eine lange Stille ab; ein Dynamo-Knoten' +
    ' merkt es erst, wenn eine eigene Anfrage scheitert. Nur Consul und Redis sagen es den anderen Knoten.',
  steps: {
    calm: 'Knoten 6, 17 und 25 verlieren gleich den Strom. Knoten 12 pausiert nur, für 10 s.',
    guess: 'Fünf Systeme erleben diesen Ausfall. Alle außer Dynamo nutzen Standardwerte.',
    crash: [
      'In Consul verlieren Knoten 6, 17 und 25 den Strom. Knoten 12 pausiert nur.',
      'Consul ist am schnellsten, erklärt aber auch den pausierten Knoten für tot.',
    ],
    pause: 'Consuls Timeout schrumpft mit jeder Bestätigung und läuft in der Pause ab.',
    patient: 'Cassandra duldet längere Stille: Die Pause endet, bevor φ die 8 erreicht.',
    request: 'Ein Dynamo-Knoten gibt Knoten 12 nach einer unbeantworteten Anfrage auf.',
    spread: 'Consul und Redis teilen ihr Urteil mit allen. In Dynamo merkt es jeder Knoten einzeln.',
    end: 'Redis, Cassandra und Riak warten die Pause ab, erkennen Abstürze aber später als Consul.',
  },
  question: 'In welchem System wissen es alle zuerst?',
  options: {
    main: 'Consul',
    redis: 'Redis',
    cassandra: 'Cassandra',
    dynamo: 'Dynamo',
    riak: 'Riak',
  },
  so: 'Es dauert {all}.',
  why:
    'Eine Pause sieht aus wie ein Absturz, und Consul und Dynamo urteilen vor ihrem Ende. Dynamo ist trotzdem ' +
    'langsam, weil es jeder Knoten selbst merken muss.',
  takeaway: 'Kürzere Timeouts bedeuten mehr Fehlalarme.',
  table: [
    ['System', 'Ein Knoten erkennt den Absturz, wenn', 'Sagt es weiter?'],
    ['Consul', 'eine Probe scheitert und niemand widerspricht', 'ja'],
    ['Redis', 'die Mehrheit der Master lange Stille meldet', 'ja'],
    ['Cassandra', 'die Stille viele Heartbeat-Abstände dauert', 'nein'],
    ['Dynamo', 'seine Anfrage scheitert (Annahme: eine pro Sekunde)', 'nein'],
    ['Riak', 'eine Verbindung mehrere Ticks lang schweigt', 'nein'],
  ],
  labels: {
    spread: 'Knoten, die alle drei Abstürze erkannt haben, im Median-Lauf',
    since: 'Zeit seit dem Stromausfall',
    main: 'Consul',
    redis: 'Redis',
    cassandra: 'Cassandra',
    dynamo: 'Dynamo',
    riak: 'Riak',
  },
  teacher:
    'Frag, was ein Fehlalarm kostet. In Consul, wo {gaveUp} von {others} Knoten irrten, fehlt ein gesunder ' +
    'Server für Sekunden. In Redis folgt ein Failover. In Dynamo kostet er fast nichts, also genügt eine ' +
    'halbe Sekunde Timeout. Dynamo erhält hier eine Anfrage pro Sekunde; ohne Clients braucht der letzte ' +
    'Knoten zwei bis drei Minuten. Wären nur die Prozesse abgestürzt, merkte Riak es sofort an den ' +
    'geschlossenen Verbindungen.',
  next: 'Klick auf ein System, um seinen Lauf zu sehen.',
};
