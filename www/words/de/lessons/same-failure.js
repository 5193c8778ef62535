export default {
  name: 'Fehlerdetektoren im Vergleich',
  goal: 'Vergleichen, wie fünf echte Systeme Ausfälle erkennen, und Tempo gegen Fehlalarme abwägen.',
  setup:
    'In einem Cluster mit 30 Knoten verlieren drei den Strom, und ein vierter pausiert 10 s. Ein Consul-Knoten ' +
    'prüft jede Sekunde einen anderen; Redis, Cassandra und Riak warten eine lange Stille ab; ein Dynamo-Knoten' +
    ' merkt es erst, wenn eine eigene Anfrage scheitert. Nur Consul und Redis sagen es den anderen Knoten.',
  steps: {
    calm: 'Fünf Systeme erleben dies: Knoten 6, 17 und 25 verlieren den Strom, 12 pausiert nur, für 10 s.',
    guess: 'Dynamo misst Anfragen, die anderen messen Stille. Nur Consul und Redis teilen ihre Urteile.',
    crash: [
      'In Consul scheitert eine Prüfung, ein Timeout läuft ab, und Gossip verbreitet das Urteil.',
      'In Consul wissen es nach etwa {all} alle außer Knoten 12: Prüfung, Timeout, Gossip.',
    ],
    mistake: 'Doch der Timeout ist kürzer als die Pause, also gilt Knoten 12 als tot: ein Fehlalarm.',
    request: [
      'Dynamo im selben Moment: Ein Knoten merkt es erst, wenn seine eigene Anfrage scheitert.',
      'Dynamo im selben Moment: Nur {aware} wissen von Knoten 6, jeder durch eine gescheiterte Anfrage.',
    ],
    patient: 'Cassandra wartet länger. Es verschont Knoten 12, braucht für die Abstürze aber etwa {cassandra}.',
    end: 'Redis, Cassandra und Riak warten die Pause ab, erkennen Abstürze aber später als Consul.',
  },
  question: 'In welchem System wissen es alle zuerst?',
  options: {
    main: 'Consul (6\u00a0s)',
    redis: 'Redis (15\u00a0s)',
    cassandra: 'Cassandra (≈\u00a020\u00a0s)',
    dynamo: 'Dynamo (0,5\u00a0s)',
    riak: 'Riak (60\u00a0s)',
  },
  result: 'Consul, in {all}',
  why:
    'Eine Pause sieht aus wie ein Absturz. Dynamo ist langsam, weil jeder Knoten es selbst merken muss. ' +
    'Ein Stromausfall schließt keine Verbindung, also muss Riak warten.',
  takeaway: 'Kurze Timeouts geben Fehlalarme und garantieren kein Tempo.',
  labels: {
    detection: 'Bis alle außer 12 von den Ausfällen wissen',
    mistaken: 'Hielten den pausierten Knoten für tot (von\u00a026)',
    load: 'Mediane aus {runs} Läufen. Dynamo: 1 Anfrage pro Knoten und Sekunde, Timeout geschätzt.',
    main: 'Consul',
    mainTimeout: 'Timeout 6 s',
    redis: 'Redis',
    redisTimeout: 'Timeout 15 s',
    cassandra: 'Cassandra',
    cassandraTimeout: 'Timeout ≈ 20 s',
    dynamo: 'Dynamo',
    dynamoTimeout: 'Timeout 0,5 s',
    riak: 'Riak',
    riakTimeout: 'Timeout 60 s',
  },
  teacher:
    'Consuls Timeout beginnt bei 35 s und sinkt auf 6 s, sobald drei Knoten Verdacht haben (Lifeguard). Frag, was ' +
    'ein Fehlalarm kostet. In Consul, wo {gaveUp} von {others} Knoten irrten, fehlt ein gesunder Server für ' +
    'Sekunden. In Redis folgt ein Failover. In Dynamo kostet er fast nichts, also genügt eine halbe Sekunde Timeout. ' +
    'Dynamo erhält hier eine Anfrage pro Sekunde; ohne Clients braucht der letzte Knoten zwei bis drei Minuten. ' +
    'Wären nur die Prozesse abgestürzt, merkte Riak es sofort an den geschlossenen Verbindungen. Redis wartet auf ' +
    'den nächsten Ping, den Timeout und die Mehrheit: zusammen {redis}. Riak prüft alle 15 s und gibt nach vier ' +
    'Prüfungen ohne Nachricht auf: {riak}.',
  next: 'Das ist Cassandra. {openCard} Knoten 1 und wähle Anhalten. Wann gilt er als tot?',
  nextAnswer:
    'Meist nach 20 bis 30 s. Jeder Knoten entscheidet allein, sobald die Stille seit dem letzten ihm bekannten Heartbeat φ über die Schwelle treibt.',
};
