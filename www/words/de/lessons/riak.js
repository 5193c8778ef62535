export default {
  name: 'Riak: Plumtree-Broadcast',
  goal: 'Beschreiben, wie Plumtree einen Broadcast-Baum aufbaut, und die Folgen eines Absturzes vorhersagen.',
  setup:
    'Sechs Knoten senden Updates der Cluster-Metadaten über einen Baum aus Eager-Verbindungen mit Knoten 1 als ' +
    'Wurzel. Die übrigen Verbindungen sind lazy: Sie tragen jede Sekunde nur die IDs neuer Updates. Knoten 6 ist ' +
    'eager mit Knoten 3 über ihm verbunden und lazy mit Knoten 1. Knoten 3 stürzt ab.',
  steps: {
    first: [
      'Riak verteilt die Einstellungen des Clusters, keine gespeicherten Daten, mit Plumtree.',
      'Anfangs flutet Riaks Plumtree über vorgegebene Einbahnwege: {second} neue Kopien, {duplicates} Duplikate.',
    ],
    prune: 'Wer ein Duplikat erhält, antwortet PRUNE: „Keine ganzen Updates mehr auf diesem Weg.“',
    second: [
      'Knoten 1 sendet ein zweites Update.',
      'Diese Verbindungen sind nun lazy. Der Rest ist eager: ein Baum, ein Weg pro Knoten, {second} Kopien.',
    ],
    guess: 'Lazy-Verbindungen tragen jede Sekunde nur IDs. Gleich fällt Knoten 3 aus, und 1 schreibt.',
    announce: [
      'Das Update läuft den Baum hinab.',
      'Der Baum verfehlt Knoten 6, doch die ID erreicht ihn über eine Lazy-Verbindung: IHAVE.',
    ],
    graft: [
      'Knoten 6 fehlt dieses Update, also fordert er es an.',
      'Knoten 6 fehlt das Update, er antwortet GRAFT. Die Verbindung wird eager, Knoten 1 sendet es.',
    ],
    end: 'Der Baum hat sich um den abgestürzten Knoten herum repariert.',
  },
  question: 'Wann erhält Knoten\u00a06 dieses Update?',
  options: {
    same: 'So schnell wie zuvor',
    late: 'Mit Verzögerung',
    never: 'Nie',
  },
  why:
    'PRUNE macht eine überflüssige Verbindung lazy, GRAFT wieder eager. Riak sendet GRAFT sofort; das ' +
    'ursprüngliche Plumtree wartet erst einen Timeout ab.',
  takeaway: 'Ein Baum macht Broadcasts günstig. Lazy-Verbindungen reparieren ihn.',
  labels: {
    announce: 'IHAVE(id)',
    prune: 'PRUNE',
    graft: 'GRAFT',
  },
  teacher:
    'Riak verbreitet Cluster-Metadaten mit Plumtree (Leitão, Pereira und Rodrigues 2007). Gezählt sind nur ' +
    'Nachrichten mit dem Update. Das zweite Update bleibt in {exact} der Läufe ohne Duplikate: Ein IHAVE kann ein ' +
    'Update überholen und ein unnötiges GRAFT auslösen. Jeder Knoten beginnt zudem mit einer zufälligen ' +
    'Lazy-Verbindung; bei diesem Seed fallen sie mit denen des Flutens zusammen. Die Zuordnung der Schlüssel wird ' +
    'getrennt verbreitet, und gespeicherte Werte werden mit Merkle-Bäumen verglichen.',
  next: 'Hol Knoten 3 mit Neustart zurück. Erhält er das verpasste Update?',
  nextAnswer:
    'Ja, meist binnen etwa einer Sekunde. Ein Nachbar kündigt das Update weiter mit IHAVE an, also fordert Knoten 3 es mit GRAFT an.',
};
