export default {
  name: 'Fehlerdetektoren im Vergleich',
  goal: 'Vergleichen, wie fünf echte Systeme Ausfälle erkennen, und Tempo gegen Fehlalarme abwägen.',
  setup:
    'In einem Cluster mit 30 Knoten verlieren drei den Strom, und ein vierter pausiert 10 s. Ein Consul-Knoten ' +
    'prüft jede Sekunde einen anderen; Redis, Cassandra und Riak warten eine lange Stille ab; ein Dynamo-Knoten' +
    ' merkt es erst, wenn eine eigene Anfrage scheitert. Nur Consul und Redis sagen es den anderen Knoten.',
  steps: {
    calm: 'Knoten 6, 17 und 25 verlieren den Strom. Knoten 12 pausiert nur, für 10 s.',
    guess: 'Fünf Systeme erleben diesen Ausfall, mit Standard-Timeouts (bei Dynamo geschätzt).',
    crash: [
      'Jedes System durchläuft denselben Ausfall.',
      'Consul ist am schnellsten, erklärt aber auch den pausierten Knoten für tot.',
    ],
    pause: 'In Consul ergeben Prüfung, Timeout und Gossip etwa {all}.',
    mistake: 'Der Timeout für Knoten 12 läuft noch während der Pause ab: ein Fehlalarm.',
    majority: 'In Redis ergeben der nächste Ping, der Timeout und die Mehrheit {redis}.',
    patient: 'Cassandra duldet längere Stille: Die Pause endet, bevor φ die 8 erreicht.',
    checks: 'Riak erklärt einen Knoten nach vier Prüfungen ohne Nachricht für tot: zusammen {riak}.',
    request: 'Dynamo wartet nur 0,5 s, aber ein Knoten merkt erst etwas, wenn er anfragt.',
    spread: 'In Consul erfahren es die Knoten fast gleichzeitig, in Dynamo einer nach dem anderen.',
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
  why: 'Eine Pause sieht aus wie ein Absturz. Dynamo ist langsam, weil jeder Knoten es selbst merken muss.',
  takeaway: 'Kurze Timeouts geben Fehlalarme und garantieren kein Tempo.',
  table: [
    ['System', 'Der Timeout zählt ab', 'Timeout', 'Sagt es weiter?'],
    ['Consul', 'einer gescheiterten Prüfung (große Cluster warten länger)', '6 s', 'ja'],
    ['Redis', 'dem nächsten Ping (dann entscheidet die Mehrheit)', '15 s', 'ja'],
    ['Cassandra', 'dem letzten Heartbeat', '≈ 20 s', 'nein'],
    ['Dynamo', 'der nächsten Anfrage an ihn (1 pro Knoten und Sekunde)', '0,5 s', 'nein'],
    ['Riak', 'der letzten Prüfung (alle 15 s), die eine Nachricht fand', '60 s', 'nein'],
  ],
  labels: {
    detection: 'Bis alle die Abstürze erkennen',
    mistaken: 'Hielten den pausierten Knoten für tot (von\u00a026)',
    load: 'Dynamo: 1 Anfrage pro Knoten und Sekunde, an 3 Replikate',
    probing: 'Consul, in Sekunden seit dem Ausfall',
    probe: 'Bis Knoten 15 den abgestürzten Knoten 17 vergeblich prüft',
    refutation: 'Timeout: Knoten 15 wartet auf Widerspruch',
    gossip: 'Gossip trägt das Urteil zum letzten Knoten',
    suspected: 'Timeout: Knoten 15 verdächtigt Knoten 12 und wartet auf Widerspruch',
    mistake: 'Fehlalarm: Knoten 15 erklärt Knoten 12 für tot',
    pinging: 'Redis, in Sekunden seit dem Ausfall',
    ping: 'Bis zum nächsten Ping von Knoten 1 an den abgestürzten Knoten 6',
    pong: 'Timeout: Knoten 1 wartet auf die Antwort',
    majority: 'Bis die Mehrheit der Master zustimmt und FAIL an alle geht',
    accrual: 'Cassandra, in Sekunden seit dem Ausfall (Heartbeats bei Ankunft an Knoten 1)',
    checking: 'Alle 15 s prüft Riak-Knoten 23: Kam in den letzten 15 s eine Nachricht von Knoten 17?',
    message: 'Die letzte Nachricht von Knoten 17 kommt an',
    outage: 'Knoten 17 stürzt ab',
    check: 'Prüfung: ja, diese Nachricht ist keine 15 s alt',
    silence: 'Vier Prüfungen: keine Nachricht (4 × 15 s = Timeout von 60 s)',
    closed: 'Knoten 23 erklärt Knoten 17 für tot',
    pauseLength: '10 s Pause',
    giveUp: 'Dynamo, in Sekunden seit dem Ausfall',
    paused: 'Knoten 12 pausiert',
    idle: 'Knoten 1 hat keine Anfrage an Knoten 12',
    waiting: 'Knoten 1 fragt an und wartet auf Antwort',
    verdict: 'Knoten 1 erklärt Knoten 12 für tot',
    spread: 'Knoten, die alle drei Abstürze erkannt haben, im Median-Lauf',
    since: 'Zeit seit dem Stromausfall',
    main: 'Consul',
    dynamo: 'Dynamo',
  },
  teacher:
    'Consuls Timeout beginnt bei 35 s und sinkt auf 6 s, sobald drei Knoten Verdacht haben (Lifeguard). ' +
    'Frag, was ein Fehlalarm kostet. In Consul, wo {gaveUp} von {others} Knoten irrten, fehlt ein gesunder ' +
    'Server für Sekunden. In Redis folgt ein Failover. In Dynamo kostet er fast nichts, also genügt eine ' +
    'halbe Sekunde Timeout. Dynamo erhält hier eine Anfrage pro Sekunde; ohne Clients braucht der letzte ' +
    'Knoten zwei bis drei Minuten. Wären nur die Prozesse abgestürzt, merkte Riak es sofort an den ' +
    'geschlossenen Verbindungen.',
  next: 'Klick auf ein System, um seinen Lauf zu sehen.',
};
