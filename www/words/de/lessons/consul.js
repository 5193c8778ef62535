export default {
  name: 'Consul: Service Discovery',
  goal: 'Unterscheiden, was bei der Suche nach einem Dienst Consuls Gossip leistet und was der Katalog der Server.',
  setup:
    'Acht Consul-Agenten prüfen einander und verbreiten per Gossip, wer lebt. Drei sind Server und beantworten ' +
    'Anfragen aus einem Katalog, der den Dienst „web“ auf den Knoten 4 und 8 führt. Knoten 8 stürzt ab, und ' +
    'Knoten 6 fragt sofort nach „web“.',
  steps: {
    agents: 'Jeder Knoten hat einen Consul-Agenten, als Server oder Client, und eine Mitgliederliste.',
    catalog: 'Nur Server führen den Dienstkatalog. „web“ auf Knoten 4 ist „passing“ (gesund).',
    register: [
      'Auch Knoten 8 startet „web“ und registriert es.',
      'Auch Knoten 8 registriert „web“. Ein Server, der Leader, kopiert den Eintrag an die anderen.',
    ],
    lookup: [
      'Knoten 5 sucht „web“.',
      'Ein Agent sucht „web“ per DNS: Er fragt einen Server, der aus dem Katalog antwortet.',
    ],
    guess: 'Gleich stürzt Knoten 8 ab. Direkt danach sucht Knoten 6 nach „web“.',
    crash: 'Knoten 8 stürzt ab. Alle anderen Agenten halten ihn noch für lebendig.',
    stale: ['Knoten 6 sucht „web“.', 'Die Antwort nennt Knoten 8 noch, denn im Katalog steht weiter „passing“.'],
    suspect: [
      'Die Agenten prüfen einander weiter.',
      'Eine Probe scheitert, Gossip meldet es dem Leader. Ein Verdacht ändert den Katalog nicht.',
    ],
    dead: [
      'Knoten 8 hat einige Sekunden, um den Verdacht zu widerlegen.',
      'Sobald Knoten 8 als tot gilt, markiert der Leader ihn im Katalog als „critical“.',
    ],
    copy: [
      'Der Leader repliziert die Änderung.',
      'Die Regel des Leaders: Aus „tot“ im Gossip wird „critical“ im Katalog jedes Servers.',
    ],
    gone: [
      'Knoten 6 fragt noch einmal.',
      'Einträge mit „critical“ werden übergangen: Die Antwort nennt nur noch Knoten 4.',
    ],
    end: 'Knoten 8 blieb {delay} in den Antworten, bis er für tot erklärt wurde.',
  },
  question: 'Welche Knoten liefert die Suche?',
  options: {
    both: 'Knoten 4 und 8',
    survivor: 'Nur Knoten 4',
    none: 'Keinen',
  },
  why:
    'Server antworten aus dem Katalog, ohne den Knoten zu prüfen. Der Leader kopiert Änderungen mit dem ' +
    'Konsensprotokoll Raft, nicht per Gossip.',
  takeaway: 'Gossip weiß, wer lebt; der Katalog weiß, was wo läuft.',
  labels: {
    dnsQuery: 'RPC für eine DNS-Anfrage',
    dnsAnswer: 'Antwort',
    crashed: 'Kurz nach dem Absturz von Knoten 8',
    members: 'Mitgliederlisten von Server und Client (Auszug)',
    catalog: 'Der Katalog jedes Servers',
    survivor: 'web auf 4',
    leader: 'Leader',
    follower: 'Follower',
    victim: 'web auf 8',
    register: '„web“ eintragen',
    replicate: 'Kopie',
    client: 'Client: kein Katalog',
    server: 'Katalog des Servers',
    query: 'Wo läuft „web“?',
    result: 'Knoten',
    about: 'Sicht des Leaders auf 8',
    inList: 'Mitgliederliste',
    inCatalog: 'Katalog',
    clock: 'Zeit seit dem Absturz von Knoten 8',
    probe: 'Gossip: noch unbemerkt',
    suspicion: 'Gossip: verdächtigt',
    dead: 'Gossip: tot',
    passing: 'Katalog: passing, wird genannt',
    critical: 'Katalog: critical, entfällt',
  },
  teacher:
    'Die Server replizieren den Katalog mit Raft; zum Schreiben ist ihre Mehrheit nötig. Die Suche arbeitet ' +
    'hier wie Consuls DNS-Schnittstelle: Jeder Server antwortet aus seiner Kopie und lässt kritische Instanzen ' +
    'weg. Gossip erkennt nur den Ausfall eines Agenten; fällt allein der Dienst aus, meldet das der Health ' +
    'Check seines Agenten den Servern. Das Modell hat keine solchen Checks, und jeder Agent beginnt mit einem ' +
    'Dienst im Katalog. Die Registrierung von Knoten 8 aktualisiert also einen vorhandenen Eintrag. ' +
    'Ein echter Agent reicht DNS-Anfragen per RPC an den Server weiter.',
  slider: {
    label: 'Verdachts-Timeout (s)',
    result: 'Mit mindestens {value} s Timeout bleibt Knoten 8 für {delay} in den Antworten.',
  },
  next: 'Schalte zwei der drei Server aus. Funktioniert die Suche noch? Und das Registrieren?',
};
