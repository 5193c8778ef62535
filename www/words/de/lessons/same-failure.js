export default {
  name: 'Derselbe Ausfall überall',
  steps: {
    calm: 'Auf dreißig Maschinen läuft Consul. Gleich fällt bei dreien der Strom aus, eine vierte pausiert.',
    guess: 'Dasselbe geschieht dann anderen Systemen, jedem mit seinen eigenen Einstellungen.',
    crash: [
      'Bei Knoten 6, 17 und 25 fällt der Strom aus. Knoten 12 pausiert nur.',
      'Drei von 30 Maschinen fallen aus. Wer merkt es, und wann?',
    ],
    end: 'Wer schnell aufgibt, gibt auch Lebende auf. Jedes System hat gewählt, was es weniger kostet.',
  },
  question: 'In welchem System wissen es zuerst alle anderen?',
  options: { main: 'Consul', redis: 'Redis Cluster', cassandra: 'Cassandra', dynamo: 'Dynamo', riak: 'Riak' },
  so: 'Nach {all}. Aber {gaveUp} von {others} gaben auch die Maschine auf, die nur pausierte.',
  casts: {
    main: 'einige merken es, Gossip sagt es',
    redis: 'eine Mehrheit muss zustimmen',
    cassandra: 'jeder wartet auf Herzschläge',
    dynamo: 'jeder fragt nur, wen er braucht',
    riak: 'jeder horcht auf seine Verbindungen',
  },
  why:
    'Consul fragt andere, bevor es einen Knoten aufgibt, und lässt ihn widersprechen, aber nur für Sekunden. Redis wartet 15 Sekunden auf eine Antwort und dann auf eine Mehrheit; Cassandra wartet, bis eine so lange Stille so gut wie unmöglich ist. ' +
    'In Dynamo sagt es keiner weiter: Ein Knoten merkt es, wenn er den anderen für eine Anfrage braucht, hier eine pro Sekunde. In Riak muss eine Verbindung etwa eine Minute lang still sein.',
  teacher:
    'Frag, was ein Irrtum kostet. In Consul fehlt ein gesunder Server für ein paar Sekunden; in Redis übernimmt ein anderer seine Daten. In Dynamo kostet er fast nichts, also darf ein Knoten schon nach einer halben Sekunde urteilen. ' +
    'Ohne Kunden braucht Dynamos letzter Knoten zwei bis drei Minuten. Redis sendet pro Knoten und Sekunde {redisBytes}, Consul {consulBytes}. ' +
    'Wären nur die Programme abgestürzt und nicht die Maschinen, wüssten es bei Riak alle sofort: Ihre Verbindungen würden geschlossen.',
  next: 'Geh einen Schritt zurück und klick auf ein System, um seinen Ausfall zu sehen.',
};
