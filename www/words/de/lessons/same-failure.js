export default {
  name: 'Fehlerdetektoren im Vergleich',
  steps: {
    calm: 'Drei von 30 Knoten verlieren gleich den Strom. Ein vierter pausiert 10 s.',
    guess: 'Fünf Systeme erleben denselben Ausfall, jedes mit seinen Standardwerten.',
    crash: [
      'In Consul verlieren Knoten 6, 17 und 25 den Strom. Knoten 12 pausiert nur.',
      'Consul ist am schnellsten, erklärt aber auch den pausierten Knoten für tot.',
    ],
    cost: 'Auch bei der Bandbreite unterscheiden sich die fünf Systeme stark.',
    end: 'Kein Fehlerdetektor ist schnell und zugleich unfehlbar.',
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
    'Eine Pause sieht aus wie ein Absturz. Consul und Dynamo urteilen vor ihrem Ende, die anderen warten. ' +
    'Dynamo ist trotzdem langsam, weil es Urteile nicht weitergibt.',
  takeaway: 'Kürzere Timeouts bedeuten mehr Fehlalarme.',
  table: [
    ['System', 'Erklärt für tot nach', 'Sagt es weiter?'],
    ['Consul', 'einigen Sekunden Verdacht', 'ja'],
    ['Redis', '15 s Stille, mit Mehrheit', 'ja'],
    ['Cassandra', 'etwa 18 fehlenden Heartbeats', 'nein'],
    ['Dynamo', 'einer zufälligen, gescheiterten Anfrage', 'nein'],
    ['Riak', 'etwa einer Minute Stille', 'nein'],
  ],
  labels: {
    traffic: 'Gesendete Bytes pro Knoten',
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
