export default {
  name: 'Dynamo: Hinted Handoff',
  goal: 'Einen Schreibzugriff zu Dynamos Replikaten verfolgen und bestimmen, wann er sein Quorum erreicht.',
  setup:
    'Die Präferenzliste eines Warenkorbs beginnt mit den Knoten 2, 3, 4, 5 und 7; die ersten N = 3 speichern ihn. ' +
    'Ein Schreibzugriff gelingt, sobald W = 2 Knoten ihn gespeichert haben. Knoten 3 und 4 stürzen ab, dann fügt der ' +
    'Kunde Suppe hinzu.',
  steps: {
    ring: 'Dynamo speichert einen Warenkorb auf N = 3 Knoten: den ersten drei seiner Präferenzliste.',
    write: 'Knoten 2 fügt Pizza hinzu und antwortet dem Kunden, sobald W = 2 sie haben: ein Schreibquorum.',
    read: 'Lesen wartet auf R = 2 der 3. Unter je zweien ist einer, der geschrieben hat: R + W > N.',
    guess: 'Zwei der drei Replikate stürzen ab. Zum Schreiben braucht es weiter W = 2 Kopien.',
    fallback: 'Der Client liest den Korb, bevor er Suppe hinzufügt. Ohne 3 und 4 fragt Knoten 2 nun 5 und 7.',
    hint: '5 und 7 heben die Daten für 3 und 4 als Hints auf. Diese zählen für W: ein Sloppy Quorum.',
    stale: 'Der Preis: Starten 3 und 4 jetzt neu und 2 stürzt ab, liest der Kunde einen Korb ohne Suppe.',
    handoff: 'Zurückgespult, Knoten 2 läuft noch. Die Übergabe: 5 und 7 liefern ihre Hints ab und löschen sie.',
    end: 'Knoten 3 und 4 haben die Suppe, die während ihres Ausfalls hinzukam.',
  },
  question: 'Der Kunde fügt Suppe hinzu. Was wird aus dem Zugriff?',
  options: {
    refused: 'Er wird abgelehnt',
    waits: 'Er wartet auf Neustart',
    succeeds: 'Er gelingt',
  },
  why:
    'Per Gossip kennt jeder Knoten den Ring und damit die Präferenzliste. Hints auf deren nächsten Knoten zählen für ' +
    'W. Bis zur Übergabe garantiert R + W > N kein aktuelles Ergebnis.',
  takeaway: 'Hints halten das Schreiben am Laufen.',
  labels: {
    replica: 'Replikat',
    fallback: 'Ersatz',
    omitted: 'Knoten 6 und 8 sind unbeteiligt',
    lost: 'verloren',
    read: 'Lesen',
    forThree: 'Hint für 3',
    forFour: 'Hint für 4',
    retry: 'Wiederholung',
    add: 'hinzufügen',
    done: 'fertig',
    ack: 'Ack',
    acks: 'Kopien',
    key: 'hash(Korb)',
    list: 'Präferenzliste',
    client: 'Kunde',
    get: 'Korb lesen',
    cart: 'Korb: {value}',
  },
  teacher:
    'Das ist Amazons Dynamo (2007) mit N = 3 und R = W = 2. Ein Hint zählt für W mit, daher heißt das Quorum ' +
    '„sloppy“: Ein Lesezugriff kann einen neuen Wert verfehlen. Das veraltete Lesen ist ein Nebenlauf, in dem ' +
    'Knoten 2 abstürzt. Knoten 1 steht für den Kunden: Er leitet jede Anfrage an das erste Replikat weiter, das ' +
    'antwortet. Wie Knoten 6 und 8 liegt auch er auf dem Ring, doch dort ist nur die Präferenzliste gezeichnet, der ' +
    'Reihe nach, aber nicht maßstäblich. Echte Knoten haben je viele Tokens. Gossip verbreitet nur die ' +
    'Ringmitgliedschaft, die ein Absturz nicht ändert. DynamoDB ist ein anderes System: Es wählt Leader und nutzt ' +
    'kein Gossip.',
  next: '{click} Knoten 3, um ihn auszuschalten, und drück „In den Warenkorb“. Wer behält den Hint?',
  nextAnswer:
    'Knoten 5. Er folgt in der Präferenzliste direkt auf die drei Replikate und ist daher der Ersatz für Knoten 3.',
};
