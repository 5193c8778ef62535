export default {
  name: 'Dynamo: Hinted Handoff',
  goal: 'Einen Schreibzugriff durch Dynamos Ring verfolgen und bestimmen, wann er sein Quorum erreicht.',
  setup:
    'Acht Knoten bilden einen Ring; die Knoten 2, 3 und 4 speichern einen Warenkorb. Ein Schreibzugriff gelingt, ' +
    'sobald zwei Knoten ihn gespeichert haben. Knoten 3 und 4 stürzen ab, dann fügt der Kunde Suppe hinzu.',
  steps: {
    ring: 'Konsistentes Hashing weist den Warenkorb „lunch“ den drei Knoten nach seinem Hash zu.',
    write: 'Knoten 1 leitet eine Pizza-Bestellung weiter. Knoten 2 speichert sie und schreibt an 3 und 4.',
    quorum: 'Knoten 2 antwortet nach dem ersten Ack. Mit seiner Kopie sind es zwei: ein Quorum.',
    read: 'Knoten 3 liest seine Kopie und die erste Antwort. Da 2 + 2 > 3, überlappen die Quoren.',
    guess: 'Zwei der drei Replikate stürzen ab, und das Quorum bleibt bei zwei Kopien.',
    hint: 'Die nächsten laufenden Knoten, 5 und 7, speichern Hints: Kopien für einen anderen Knoten.',
    sloppy: 'Der Hint auf Knoten 5 zählt als zweite Kopie, und Knoten 2 antwortet: ein Sloppy Quorum.',
    rule: 'Die Regel: Knoten 5 ist nicht das Zielreplikat, speichert einen Hint für 3 und bestätigt.',
    back: 'Knoten 3 und 4 starten neu. In ihren Körben fehlt noch die Suppe.',
    stale: 'Der Preis: Nun überlappen die Quoren nicht. Die Suppe kommt fürs Lesen zu spät.',
    handoff: 'Die Übergabe: Knoten 5 und 7 liefern ihre Hints an Knoten 3 und 4.',
    end: 'Knoten 3 und 4 haben die Suppe, die während ihres Ausfalls hinzukam.',
  },
  question: 'Der Kunde fügt Suppe hinzu. Was wird aus dem Zugriff?',
  options: {
    refused: 'Er wird abgelehnt',
    waits: 'Er wartet auf Neustart',
    succeeds: 'Er gelingt',
  },
  why: 'Hints zählen zum Quorum. Der Preis: Bis zur Übergabe kann beim Lesen von 3 und 4 die Suppe fehlen.',
  takeaway: 'Hints halten das Schreiben am Laufen.',
  labels: {
    needed: 'Schreibquorum: 2 Kopien',
    handoff: 'Übergabe',
    read: 'lesen',
    addPizza: '+ Pizza',
    addSoup: '+ Suppe',
    write: 'schreiben',
    ack: 'Ack',
    done: 'fertig',
    firstHint: 'schreiben für Knoten 3',
    delivered: 'Hint übergeben',
  },
  teacher:
    'Das ist Amazons Dynamo (2007) mit N = 3 und R = W = 2. Ein Hint zählt für W mit, daher heißt das Quorum ' +
    '„sloppy“: Ein Lesezugriff kann einen neuen Wert verfehlen. Das veraltete Lesen ist ein Nebenlauf, der ' +
    'endet, kurz bevor die späte Antwort von Knoten 2 Read Repair auslöst. ' +
    'Jeder Knoten hat hier ein Token, in richtiger ' +
    'Reihenfolge, aber nicht maßstäblich; echte Knoten haben viele. Gossip verbreitet nur die ' +
    'Ringmitgliedschaft, die ein Absturz nicht ändert. DynamoDB ist ein anderes System: Es wählt Leader und ' +
    'nutzt kein Gossip.',
  next: 'Beende Knoten 2, 3 und 4. Wer speichert nun?',
};
