export default {
  name: 'Consul: Service Discovery',
  goal: 'Unterscheiden, was bei der Suche nach einem Dienst Consuls Gossip leistet und was der Katalog der Server.',
  setup:
    'Acht Consul-Agenten prüfen einander und verbreiten per Gossip, wer lebt. Drei sind Server und beantworten ' +
    'Anfragen aus einem Katalog, der den Dienst „api“ auf den Knoten 4 und 8 führt. Knoten 8 stürzt ab, und ' +
    'Knoten 6 fragt sofort nach „api“.',
  steps: {
    lookup: [
      'Knoten 6 braucht den Dienst „api“. Er fragt einen Server, wo der läuft.',
      'Drei Consul-Knoten, die Server, führen einen Katalog aller Dienste. Knoten 6 fragt nach „api“.',
    ],
    guess: 'Knoten 8 stürzt ab. Gleich danach fragt Knoten 6 noch einmal.',
    stale: ['Knoten 6 fragt noch einmal.', 'Knoten 8 ist abgestürzt, steht aber noch in der Antwort.'],
    suspect: [
      'Im Hintergrund pingen alle Knoten einander. Achte auf Knoten 2.',
      'Alle pingen einander. Knoten 2 erhält kein Ack, verbreitet den Verdacht und startet einen Timer.',
    ],
    dead: [
      'Der Timer beginnt lang, denn Knoten 2 allein kann irren. Ein lebender Knoten widerspräche.',
      'Auch andere Pings scheitern, ein Irrtum ist also unwahrscheinlich: Statt 24 s genügen 4 s.',
    ],
    copy: 'Der Leader hört „8 tot“ und markiert dessen „api“ als „critical“ (gestört). Raft kopiert das.',
    gone: ['Knoten 6 fragt ein drittes Mal.', 'Die nächste Antwort nennt nur noch Knoten 4.'],
    end: 'Nach {probe} scheiterte ein Ping, dann lief der kürzeste Timeout: {delay} veraltete Antworten.',
  },
  question: 'Welche Knoten nennt die Antwort?',
  options: {
    both: 'Knoten 4 und 8',
    survivor: 'Nur Knoten 4',
    none: 'Keinen',
  },
  why:
    'Server antworten aus dem Katalog, ohne den Knoten zu prüfen. Der Leader kopiert Änderungen mit Raft: Anders als ' +
    'bei Gossip gelten sie erst, wenn sich die Server einig sind.',
  takeaway: 'Gossip weiß, wer lebt; der Katalog weiß, was wo läuft.',
  labels: {
    catalog: 'Katalog',
    survivor: 'api auf 4',
    victim: 'api auf 8',
    leader: 'Leader',
    runsApi: 'hat „api“',
    query: 'wo ist „api“?',
    suspected: 'verdächtigt',
    dead: 'tot',
    entry: '8 {value}',
    raft: 'Raft: 8 {value}',
    suspicion: 'Verdacht',
    delay: '{delay}',
    stale: 'veraltete Antworten',
    survives: 'bleibt in den Antworten',
    dropped: 'gilt zu Unrecht als tot',
  },
  teacher:
    'Auf jedem Knoten läuft ein Consul-Agent mit Gossip, doch nur die Server führen den Katalog. Sie ' +
    'replizieren ihn mit Raft; zum Schreiben ist ihre Mehrheit nötig. Die Suche arbeitet hier wie Consuls ' +
    'DNS-Schnittstelle: Jeder Server antwortet aus seiner Kopie und lässt kritische Instanzen weg. Gossip ' +
    'erkennt nur den Ausfall eines Agenten; fällt allein der Dienst aus, meldet das der Health Check seines ' +
    'Agenten den Servern. Das Modell hat keine solchen Checks. Die Bühne zeigt nur die wichtigen Nachrichten; ' +
    'vor dem Verdacht lässt Knoten 2 auch andere Knoten 8 pingen.',
  slider: {
    label: 'Kürzester Timeout (s)',
    result: 'Mit {value} s sind Antworten {delay} lang veraltet. Ein Knoten mit 6 s Pause {fate}.',
  },
  next: 'Zieh den Regler auf den kürzesten Timeout, den ein nur pausierter Knoten übersteht.',
  nextAnswer:
    '3 s auf diesem Regler. Ein kürzerer Timeout berichtigt die Antworten früher, läuft aber ab, bevor der ' +
    'pausierte Knoten dem Verdacht widersprechen kann.',
};
